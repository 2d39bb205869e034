# SPDX-License-Identifier: GPL-3.0-or-later
# Measured with 4.2.5: median 7.7 s for a silent leader, 0.2 s after a crash.
apiVersion: nines/v1
kind: Product
name: rabbitmq
title: RabbitMQ quorum queues
recognise: {images: [rabbitmq]}
behaviour: quorum
joining: # RabbitMQ, "Cluster Formation and Peer Discovery"
  missing: {unless: ["cluster*", "peer_discovery*", "peers*", "join*", "seeds*"]}
traits: [holdsState, seesExit]
failover: {range: [6.4s, 10s], mean: 7.5s, resume: [0.1s, 0.5s]}
scaling:
  fixed: true
  because: existing queues keep their members, and the operator refuses to remove nodes
  source: RabbitMQ, "Quorum Queues"
source: 15 failovers of RabbitMQ 4.2.5, measured; it polls its peers every 5 s
