# SPDX-License-Identifier: GPL-3.0-or-later
# Measured with 8.8.0: 17.4 to 21.4 s, median 19.1 s.
apiVersion: nines/v1
kind: Product
name: redis-cluster
title: Redis Cluster
priority: 1
recognise:
  - images: [redis-cluster, valkey-cluster]
  - {images: [redis, valkey], marks: [cluster-enabled=yes]}
behaviour: copies
traits: [holdsState, opensAlone]
copies:
  count: {setting: [CLUSTER_REPLICAS=], default: 1, plus: 1}
  needs: 1
  masters: true
failover:
  range: [17s, 21.5s]
  timeout: 15s
  timeoutSettings: [{setting: [cluster-node-timeout], default: 15000}]
scaling:
  fixed: true
  because: nodes must be added to the cluster, or removed from it, in a step of their own
  source: bitnami/charts redis-cluster README.md
source: 10 failovers of Redis 8.8.0, measured; by cluster-node-timeout
