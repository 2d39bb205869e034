# SPDX-License-Identifier: GPL-3.0-or-later
# A query over all data needs one replica of each shard; a write also needs Keeper.
apiVersion: nines/v1
kind: Product
name: clickhouse
title: ClickHouse
recognise: {images: [clickhouse, clickhouse-server], unless: ["component=keeper "]}
behaviour: copies
joining: # Replicas find each other only through Keeper or ZooKeeper.
  missing: {unless: ["keeper*"]}
traits: [holdsState]
store: clickhouse
copies: {count: all, needs: 1, shard: [altinity.com/shard=, " shard="]}
source: ClickHouse/ClickHouse mergetree-family/replication.md, skip_unavailable_shards
note: is assumed to replicate each table to all pods of its shard
