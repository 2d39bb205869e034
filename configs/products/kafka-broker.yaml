# SPDX-License-Identifier: GPL-3.0-or-later
# A dead broker leads its partitions until broker.session.timeout.ms has passed.
# Consumer groups and transactions live in topics too, so the smallest replication factor counts.
# A KafkaTopic with its own min.insync.replicas counts if it can spare fewer copies,
# and so does transaction.state.log.min.isr.
apiVersion: nines/v1
kind: Product
name: kafka-broker
title: Kafka
priority: 1
recognise:
  - images: [kafka, cp-kafka, cp-server, kafka-native]
    marks: ["process.roles=*broker", "component=broker ", broker-role=true]
  - images: [kafka, cp-kafka, cp-server, kafka-native]
    marks: [zookeeper.connect=]
    unless: ["process.roles=*controller"]
behaviour: copies
members: [quorum.voters=]
joining: # Kafka, "KRaft": controllers are found by their voters or bootstrap servers
  missing:
    - unless: [quorum.voters, quorum.bootstrap.servers, zookeeper.connect, "STRIMZI*"]
    - marks: [quorum.bootstrap.servers=localhost, zookeeper.connect=localhost]
traits: [holdsState]
store: kafka
cluster: [strimzi.io/cluster=]
releases: true
copies:
  count: {setting: [default.replication.factor=], default: 1, atMost: [replication.factor=]}
  needs: {setting: [min.insync.replicas=], default: 1}
  guess: {if: {unless: [default.replication.factor=]}, count: 3}
  votes:
    marks: ["process.roles=*controller", component=controller-eligible, controller-role=true]
    unless: ["component=broker "]
  knowsZones: {marks: [broker.rack=, rack.topologyKey=]}
  zoneSetting: set broker.rack to the zone of each broker (with Strimzi, spec.kafka.rack)
failover:
  range: [7s, 9s]
  timeout: 9s
  timeoutSettings: [{setting: [broker.session.timeout.ms=], default: 9000}]
scaling:
  safe: {marks: [strimzi.io/cluster=]} # Strimzi, "Scaling clusters by adding or removing brokers"
  fixed: {marks: [strimzi.io/controller-role=true]}
  because: Strimzi does not support changing the number of controllers
  source: Strimzi, "Limitations with static controller quorums"
source: broker.session.timeout.ms; apache/kafka KRaftConfigs.java, ReplicationConfigs.java
note: is judged by its smallest replication factor and min.insync.replicas; topics may have others
