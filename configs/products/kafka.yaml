# SPDX-License-Identifier: GPL-3.0-or-later
apiVersion: nines/v1
kind: Product
name: kafka
title: Kafka controllers
recognise:
  images: [kafka, cp-kafka, cp-server, kafka-native]
  marks: ["process.roles=*controller", component=controller-eligible, controller-role=true]
  unless: ["component=broker "]
behaviour: quorum
members: [quorum.voters=]
joining: # Kafka, "KRaft": controllers are found by their voters or bootstrap servers
  missing:
    - unless: [quorum.voters, quorum.bootstrap.servers, "STRIMZI*"]
    - marks: [quorum.bootstrap.servers=localhost]
traits: [holdsState]
store: kafka
cluster: [strimzi.io/cluster=]
failover: {range: [2s, 5s], mean: 2.5s, guess: true}
scaling:
  fixed: {marks: [strimzi.io/cluster=]}
  because: Strimzi does not support changing the number of controllers
  source: Strimzi, "Limitations with static controller quorums"
source: 2 s, and 1 to 3 s for a failed round, whose share is an estimate; apache/kafka QuorumConfig.java
