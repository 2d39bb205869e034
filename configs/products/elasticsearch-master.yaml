# SPDX-License-Identifier: GPL-3.0-or-later
apiVersion: nines/v1
kind: Product
name: elasticsearch-master
title: masters of Elasticsearch or OpenSearch
priority: -1
recognise:
  - {images: [elasticsearch, elasticsearch-oss, opensearch],
     marks: ["node.roles=*master", "node.roles=*cluster_manager"],
     unless: [discovery.type=single-node]}
  - {images: [elasticsearch, elasticsearch-oss, opensearch], marks: [node.data=false],
     unless: [node.master=false]}
behaviour: quorum
voters: # Elastic, "Zen Discovery" (6.8). Version 7 ignores the setting.
  if: {unless: ["image=elasticsearch* tag=7", "image=opensearch"]}
  setting: [minimum_master_nodes=]
joining: # Elastic, "Discovery": by default, a node looks only on its own host
  missing: {unless: [seed_hosts, seed_providers, unicast, hosts_provider, CLUSTER_HOSTS=,
                     DISCOVERY_SERVICE=]}
traits: [holdsState, seesExit, opensAlone, mayBeDeployment]
store: elasticsearch
cluster: [k8s.elastic.co/cluster-name=, " cluster.name=", SEARCH_CLUSTER_NAME=]
failover: {range: [32s, 33s], resume: [0.1s, 1s]}
scaling:
  safe: {marks: [k8s.elastic.co/cluster-name=, seed_hosts, unicast.hosts, CLUSTER_HOSTS=]}
  source: Elastic, "Adding nodes to your cluster" and "Nodes orchestration"
source: three checks of 10 s; elastic/elasticsearch discovery-cluster-formation-settings.md
