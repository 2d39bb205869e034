# SPDX-License-Identifier: GPL-3.0-or-later
# Measured with 2.9.10: 4.3 to 8.0 s, median 5.6 s.
apiVersion: nines/v1
kind: Product
name: nats
title: NATS JetStream
recognise:
  images: [nats]
  marks: ["jetstream={", jetstream=enable, --jetstream, " -js="]
behaviour: quorum
joining: # NATS, "Clustering": a server solicits only its routes
  missing: {unless: [routes]}
traits: [holdsState, opensAlone]
failover: {range: [4s, 9s], mean: 5.7s, meanOfFive: 5s}
source: election time-out of 4 to 9 s; nats-io/nats-server server/raft.go
