apiVersion: nines/v1
kind: Catalog
extends: on-prem
entries:
  rack.fail.rate: {value: 0.03, range: [0.01, 0.1], unit: 1/rack-yr}
  rack.fail.duration: 1h
  net.loss.inter_zone: 1e-5
