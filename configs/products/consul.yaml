# SPDX-License-Identifier: GPL-3.0-or-later
# The means are those of 20,000 elections by the rules of hashicorp/raft.
apiVersion: nines/v1
kind: Product
name: consul
title: Consul
recognise:
  images: [consul, consul-enterprise]
  marks: [server=true, bootstrap_expect, "component=server ", " -server="]
  moreMarks: [server=true, bootstrap_expect, " -server=", "app=consul ", "name=consul "]
behaviour: quorum
members: [bootstrap_expect=]
joining: # Consul, "Join parameters": by default, an agent joins no other
  missing: {unless: ["join*"]}
traits: [holdsState, readinessNeedsPeers]
failover:
  range: [4s, 15s]
  mean: 9.9s
  meanOfFive: 9.2s
  timeoutSettings: [{setting: [raft_multiplier=], default: 5}]
source: 0.8 to 3 x raft_multiplier; hashicorp/raft raft.go
