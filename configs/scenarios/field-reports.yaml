# yaml-language-server: $schema=../schema/nines-scenario-v1.schema.json
# SPDX-License-Identifier: GPL-3.0-or-later
#
# What operators have reported, and what the sources of the programs say. Each scenario
# expects the reported outcome.
#
#     nines trace --scenario configs/scenarios/field-reports.yaml
apiVersion: nines/v1
kind: Scenario
name: one of two servers stops, and the API with it (k3s issue 5969)
design: [../designs/kubeadm-3-nodes-1-zone.yaml]
set: [distribution=k3s, nodes=2]
steps:
  - {do: node-crash, target: a2, for: 30m}
measure:
  - {downtime: api-read, expect: {atLeast: 30m, atMost: 38m}}
---
apiVersion: nines/v1
kind: Scenario
name: three and two nodes in two sites, and the larger is lost (rancher issue 30352)
design: [../designs/kubeadm-3-nodes-1-zone.yaml]
set: [nodes=5, "zones={a,b}", catalog.zone.major.node_frac=1, catalog.zone.escalate_prob=0]
steps:
  - {do: zone-outage, target: a, for: 1h}
measure:
  - {downtime: api-read, expect: {atLeast: 60m, atMost: 68m}}
---
apiVersion: nines/v1
kind: Scenario
name: with two and two nodes and a witness, the loss of either site costs seconds
design: [../designs/kubeadm-3-nodes-1-zone.yaml]
set: [nodes=4, "zones={a,b}", witness=c, catalog.zone.major.node_frac=1, catalog.zone.escalate_prob=0]
steps:
  - {do: zone-outage, target: a, for: 1h}
  - {at: 2h, do: zone-outage, target: b, for: 1h}
measure:
  - {downtime: api-read, expect: {atMost: 35s}}
---
apiVersion: nines/v1
kind: Scenario
name: without an API no pod is evicted (kubeadm issue 2188)
design: [../designs/kubeadm-3-nodes-1-zone.yaml]
steps:
  - {do: node-crash, target: a1, for: 30m}
  - {do: node-crash, target: a2, for: 30m}
measure:
  - {downtime: api-read, expect: {atLeast: 30m, atMost: 38m}}
  - {until: replicas-running, of: DNS pod, expect: {atLeast: 30m, atMost: 38m}}
---
apiVersion: nines/v1
kind: Scenario
name: a full etcd refuses writes and serves reads (kops issue 4005)
design: [../designs/kubeadm-3-nodes-1-zone.yaml]
steps:
  - {do: store-full, for: 30m}
measure:
  - {downtime: api-write, expect: {atLeast: 29m, atMost: 31m}}
  - {downtime: api-read, expect: never}
---
apiVersion: nines/v1
kind: Scenario
name: a full etcd stops k3s altogether (k3s issue 4787)
design: [../designs/kubeadm-3-nodes-1-zone.yaml]
set: [distribution=k3s]
steps:
  - {do: store-full, for: 30m}
measure:
  - {downtime: api-read, expect: {atLeast: 29m, atMost: 31m}}
---
apiVersion: nines/v1
kind: Scenario
name: k3s elects with a timeout of 5 s
design: [../designs/kubeadm-3-nodes-1-zone.yaml]
set: [distribution=k3s]
steps:
  - {do: node-crash, target: etcd leader, for: 10m}
measure:
  - {until: etcd-leader, expect: {atLeast: 4s, atMost: 10s}}
---
apiVersion: nines/v1
kind: Scenario
name: the virtual address of Talos waits for its etcd session
design: [../designs/kubeadm-3-nodes-1-zone.yaml]
set: [distribution=talos]
steps:
  - {do: node-crash, target: address leader, for: 10m}
measure:
  - {downtime: api-read, expect: {atLeast: 40s, atMost: 60s}}
---
apiVersion: nines/v1
kind: Scenario
name: the virtual address of kube-vip waits for its lease (cluster-api issue 4365)
design: [../designs/kubeadm-3-nodes-1-zone.yaml]
steps:
  - {do: node-crash, target: address leader, for: 10m}
measure:
  - {downtime: api-read, expect: {atLeast: 15s, atMost: 19s}}
---
apiVersion: nines/v1
kind: Scenario
name: the address stays on a server that has stopped (kube-vip issue 1786)
design: [../designs/kubeadm-3-nodes-1-zone.yaml]
set: [distribution=rke2, loadBalancer.failover=none, catalog.pod.restart=4m, catalog.pod.restart.sigma=0.01]
steps:
  - {do: pod-crash, target: address leader}
measure:
  - {downtime: api-read, expect: {atLeast: 230s, atMost: 5m}}
---
apiVersion: nines/v1
kind: Scenario
name: a controller-manager that is cut off is replaced as after a crash (client-go)
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
steps:
  - {do: zone-partition, target: controller-manager leader, for: 200s}
measure:
  - {until: controller-manager-leader, expect: {atLeast: 13s, atMost: 22s}}
---
apiVersion: nines/v1
kind: Scenario
name: spot machines are reclaimed together (karpenter-provider-aws issue 5400)
design: [../designs/embedded-etcd.yaml, ../hosts/three-zones.yaml]
set: ["host.nodePools[0].spot=true", catalog.node.spot_wave.node_frac=1]
steps:
  - {do: spot-wave}
measure:
  - {downtime: api-read, expect: {atLeast: 1m, atMost: 30m}}
