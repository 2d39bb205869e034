# SPDX-License-Identifier: GPL-3.0-or-later
# It learns the shards from the config servers, so no manifest names that dependency.
apiVersion: nines/v1
kind: Product
name: mongos
title: routers of MongoDB
priority: 2
recognise:
  images: [mongodb, mongo, mongodb-sharded, mongodb-community-server,
           mongodb-enterprise-server, percona-server-mongodb]
  marks: [--configdb, SHARDING_MODE=mongos, " configDB="]
behaviour: replicas
traits: [mayBeDeployment, disposableData]
store: mongodb-shards
scaling: {safe: true, source: 'MongoDB, "Number of mongos and Distribution"'}
source: mongodb.com/docs/manual/core/sharded-cluster-query-router
