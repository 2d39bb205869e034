# SPDX-License-Identifier: GPL-3.0-or-later
# A node without node.roles has all roles; an empty list means none.
# The copies of an index stay in one data tier, so each tier counts alone (Elastic, "Data tiers").
apiVersion: nines/v1
kind: Product
name: elasticsearch
title: Elasticsearch or OpenSearch
recognise:
  - {images: [elasticsearch, elasticsearch-oss, opensearch], marks: ["node.roles=*data"],
     unless: [discovery.type=single-node]}
  - {images: [elasticsearch, elasticsearch-oss, opensearch],
     unless: [node.roles=, node.data=false, discovery.type=single-node]}
behaviour: copies
voters: # Elastic, "Zen Discovery" (6.8). Version 7 ignores the setting.
  if: {unless: ["image=elasticsearch* tag=7", "image=opensearch"]}
  setting: [minimum_master_nodes=]
joining: # Elastic, "Discovery": by default, a node looks only on its own host
  missing: {unless: [seed_hosts, seed_providers, unicast, hosts_provider, CLUSTER_HOSTS=,
                     DISCOVERY_SERVICE=]}
traits: [holdsState, seesExit, opensAlone]
store: elasticsearch
cluster: [k8s.elastic.co/cluster-name=, " cluster.name=", SEARCH_CLUSTER_NAME=]
releases: true
copies:
  count: {setting: [number_of_replicas=], default: 1, plus: 1}
  needs: 1
  # The rest of the word tells warm, cold and frozen apart. All other nodes are one group,
  # in which a tier of one pod is a doubt.
  shard: ["node.roles=*data_w", "node.roles=*data_col", "node.roles=*data_f", mainImage=]
  votes:
    - marks: ["node.roles=*master", "node.roles=*cluster_manager"]
    - unless: [node.roles=, node.master=false]
  knowsZones: {marks: ["awareness.attributes=*zone", "awareness.attributes=*az", " zoneAwareness"]}
  zoneSetting: set cluster.routing.allocation.awareness.attributes to zone, and node.attr.zone
    to the zone of each node (with ECK, zoneAwareness in each node set)
failover: {range: [32s, 33s]}
scaling:
  safe: {marks: [k8s.elastic.co/cluster-name=, seed_hosts, unicast.hosts, CLUSTER_HOSTS=]}
  source: Elastic, "Adding nodes to your cluster" and "Nodes orchestration"
source: three checks of 10 s; elastic/elasticsearch discovery-cluster-formation-settings.md
