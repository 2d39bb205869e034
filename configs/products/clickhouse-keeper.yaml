# SPDX-License-Identifier: GPL-3.0-or-later
apiVersion: nines/v1
kind: Product
name: clickhouse-keeper
title: ClickHouse Keeper
priority: 1
recognise:
  - mainImages: [clickhouse-keeper]
  - {images: [clickhouse, clickhouse-server], marks: ["component=keeper "]}
behaviour: quorum
members: ["</id> <hostname>", "</id><hostname>"]
joining: # ClickHouse, "ClickHouse Keeper": raft_configuration lists the quorum
  missing: {unless: [raft_configuration]}
  later: {marks: [enable_reconfiguration>true, enable_reconfiguration>1]}
traits: [holdsState, standsAlone]
store: clickhouse
failover: {range: [1s, 2s]}
source: its election time-out; ClickHouse/ClickHouse CoordinationSettings
