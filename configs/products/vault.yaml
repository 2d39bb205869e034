# SPDX-License-Identifier: GPL-3.0-or-later
# Measured with 2.0.1: median 11.2 s for a silent leader, 12.1 s after a crash.
apiVersion: nines/v1
kind: Product
name: vault
title: Vault
priority: 1
recognise:
  images: [vault, vault-enterprise, openbao]
  marks: [storage "raft", "storage={raft", "storage={ raft"]
  moreMarks: [" seal ", "seal={", VAULT_SEAL_TYPE=]
behaviour: quorum
joining: # Vault, "operator raft": with a cluster address, servers may be joined by hand
  missing:
    - unless: [retry_join, raft join, cluster_addr]
    - marks: ["cluster_addr=*//127.0.0.1", "cluster_addr=*//localhost"]
      unless: [retry_join, VAULT_CLUSTER_ADDR=]
traits: [holdsState, opensAlone]
failover:
  range: [4s, 15s]
  mean: 9.9s
  meanOfFive: 9.2s
  resume: [0.5s, 2s]
  timeoutSettings: [{setting: [performance_multiplier=], default: 5}]
source: 0.8 to 3 x performance_multiplier; hashicorp/raft raft.go
