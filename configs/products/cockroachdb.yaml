# SPDX-License-Identifier: GPL-3.0-or-later
# No chart sets --locality by itself, and spreading the pods does not spread the copies.
apiVersion: nines/v1
kind: Product
name: cockroachdb
title: CockroachDB
recognise:
  images: [cockroach, cockroachdb]
  marks: [--join=, "cockroach start ", " start --"]
  unless: [start-single-node]
behaviour: copies
joining: # Cockroach Labs, "cockroach start"
  missing: {unless: ["join*"]}
traits: [holdsState, readinessNeedsPeers]
store: cockroachdb
releases: true
copies:
  count: 3
  needs: majority
  knowsZones: {marks: ["--locality=*zone", "--locality=*az=", "--locality=*$", --locality-file]}
  zoneSetting: start each node with --locality=zone=ZONE, the zone of its node
failover: {range: [3s, 6s], guess: true}
scaling: {safe: true, source: 'Cockroach Labs, "Cluster Scaling"'}
source: an estimate, for "a few seconds" in cockroachdb/docs architecture/replication-layer.md
