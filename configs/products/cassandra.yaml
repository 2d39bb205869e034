# SPDX-License-Identifier: GPL-3.0-or-later
apiVersion: nines/v1
kind: Product
name: cassandra
title: Cassandra or ScyllaDB
recognise:
  - {images: [cassandra], marks: [SEEDS=]}
  - {images: [scylla, scylladb], marks: [SEEDS=]}
behaviour: copies
joining: # A node finds the ring through its seeds.
  missing: {marks: ["SEEDS=localhost ", "SEEDS=127.0.0.1 "]}
traits: [holdsState]
store: cassandra
cluster: [CLUSTER_NAME=]
copies:
  count: 3
  needs: majority
  guess: {if: true, needs: 1}
  zoneIsWorkload: true
  zoneSetting: give each zone a rack of its own, and use NetworkTopologyStrategy
source: apache/cassandra architecture/dynamo.adoc
note: is assumed to keep 3 copies and to need a majority; its keyspaces and clients decide
