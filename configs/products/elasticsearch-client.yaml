# SPDX-License-Identifier: GPL-3.0-or-later
# Coordinating and ingest nodes hold no data and do not vote.
apiVersion: nines/v1
kind: Product
name: elasticsearch-client
title: client nodes of Elasticsearch or OpenSearch
priority: -2
recognise:
  images: [elasticsearch, elasticsearch-oss, opensearch]
  marks: [node.roles=, node.data=false]
  unless: ["node.roles=*data", "node.roles=*master", "node.roles=*cluster_manager"]
behaviour: replicas
traits: [mayBeDeployment, disposableData]
store: elasticsearch
cluster: [k8s.elastic.co/cluster-name=, " cluster.name=", SEARCH_CLUSTER_NAME=]
scaling: {safe: true, source: 'Elastic, "Adding nodes to your cluster"'}
source: elastic.co/guide/en/elasticsearch/reference/8.14/modules-node.html
