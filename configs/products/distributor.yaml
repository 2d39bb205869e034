# SPDX-License-Identifier: GPL-3.0-or-later
# It finds the ingesters by gossip, so no manifest names that dependency.
apiVersion: nines/v1
kind: Product
name: distributor
title: distributors of Loki, Tempo or Mimir
recognise:
  images: [loki, grafana-loki, tempo, grafana-tempo, mimir, grafana-mimir, cortex]
  marks: ["component=distributor ", "-target=distributor "]
behaviour: replicas
traits: [mayBeDeployment, disposableData]
store: ingesters
cluster: [mainImage=]
scaling: {safe: true, source: 'Grafana, "Scaling out Grafana Mimir"'}
source: grafana/dskit ring/ring.go
