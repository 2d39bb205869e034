apiVersion: nines/v1
kind: Host
zones: [a, b, c]
nodePools:
  - {name: general, count: 1}
