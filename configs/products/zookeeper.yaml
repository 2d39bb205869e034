# SPDX-License-Identifier: GPL-3.0-or-later
# Measured with 3.8.0: median 10.5 s for a silent leader, 0.6 s after a crash.
apiVersion: nines/v1
kind: Product
name: zookeeper
title: ZooKeeper
recognise:
  - images: [zookeeper, cp-zookeeper, kubernetes-zookeeper]
  - {images: [pulsar, pulsar-all], marks: ["component=zookeeper "]}
  - {images: [pulsar, pulsar-all], marks: [bin/pulsar zookeeper],
     unless: ["component=broker ", "component=bookie ", "component=proxy "]}
refuse: {marks: [":observer"]}
because: some of its servers are observers
behaviour: quorum
members: [ZOO_SERVERS=, ZOOKEEPER_SERVERS=, server.1=]
joining:
  # Without servers, the official image lists only localhost (its docker-entrypoint.sh).
  missing:
    unless: [ZOO_SERVERS=, ZOOKEEPER_SERVERS=, server.1=, server.0=, server.$, server.%,
             dynamicConfigFile, ZK_REPLICAS=, ZOOKEEPER_NODE_COUNT=, --servers=]
  later: {marks: [reconfigEnabled=true, RECONFIG_ENABLED=yes]} # "Dynamic Reconfiguration"
traits: [holdsState, seesExit, opensAlone]
failover:
  range: [9.2s, 10.2s]
  resume: [0.1s, 1s]
  timeout: 10s
  timeoutSettings:
    - {setting: [tickTime=], default: 2000}
    - {setting: [syncLimit=], default: 5}
source: tickTime x syncLimit; apache/zookeeper Learner.java
