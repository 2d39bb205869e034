# yaml-language-server: $schema=../schema/nines-scenario-v1.schema.json
# SPDX-License-Identifier: GPL-3.0-or-later
#
# How long Kubernetes, etcd and vCluster need to recover, with their defaults. Each
# scenario breaks one thing. The expected ranges hold 90 % of the recoveries. They were
# computed from the constants in the sources of Kubernetes 1.32, of its CSI drivers and of
# client-go, not with this program.
#
#     nines trace --scenario configs/scenarios/failover-times.yaml --repeat 100
#
# Where a pod moves, images are on every node, and disks are attached as fast as the
# drivers promise. Without these lines of `set`, the failure data decide.
apiVersion: nines/v1
kind: Scenario
name: a container crashes
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
steps:
  - {do: pod-crash, target: etcd-0}
measure:
  - {until: running, of: etcd-0, expect: {atLeast: 2s, atMost: 10s}}
---
apiVersion: nines/v1
kind: Scenario
name: a node reboots within 100 s
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
steps:
  - {do: node-crash, target: etcd-0, for: 100s}
measure:
  - {until: running, of: etcd-0, expect: {atLeast: 107s, atMost: 145s}}
---
apiVersion: nines/v1
kind: Scenario
name: a node is back after 1000 s
about: The pod was evicted meanwhile. It is deleted, and created anew when the node is back.
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
set:
  - catalog.image.cached_prob=1
  - catalog.volume.attach.stuck_prob=0
  - catalog.volume.attach=off
  - catalog.volume.detach=off
steps:
  - {do: node-crash, target: etcd-0, for: 1000s}
measure:
  - {until: running, of: etcd-0, expect: {atLeast: 1012s, atMost: 1050s}}
---
apiVersion: nines/v1
kind: Scenario
name: a node is dead for good, and nobody deletes its Node object
about: A StatefulSet never replaces a pod whose node may still run it.
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
watch: 7d
steps:
  - {do: node-crash, target: etcd-0, for: 365d}
measure:
  - {until: running, of: etcd-0, expect: never}
---
apiVersion: nines/v1
kind: Scenario
name: a machine is deleted, and its disk follows (EBS)
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
set:
  - catalog.image.cached_prob=1
  - catalog.volume.attach.stuck_prob=0
  - catalog.volume.attach=off
  - catalog.volume.detach=off
steps:
  - {do: hardware-loss, target: etcd-0}
measure:
  - {until: running, of: etcd-0, expect: {atLeast: 470s, atMost: 502s}}
---
apiVersion: nines/v1
kind: Scenario
name: a machine is deleted, and its disk follows (GCE persistent disk)
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
set:
  - catalog.image.cached_prob=1
  - catalog.volume.attach.stuck_prob=0
  - catalog.volume.attach=off
  - catalog.volume.detach=off
  - host.storageClasses[0].name=disk
  - host.storageClasses[0].like=gce-pd
steps:
  - {do: hardware-loss, target: etcd-0}
measure:
  - {until: running, of: etcd-0, expect: {atLeast: 472s, atMost: 609s}}
---
apiVersion: nines/v1
kind: Scenario
name: a machine is deleted, and its disk follows (Azure disk)
about: A slow attachment misses a check of the kubelet, whose next one comes 2 min later.
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
set:
  - catalog.image.cached_prob=1
  - catalog.volume.attach.stuck_prob=0
  - catalog.volume.attach=off
  - catalog.volume.detach=off
  - host.storageClasses[0].name=disk
  - host.storageClasses[0].like=azure-disk
steps:
  - {do: hardware-loss, target: etcd-0}
measure:
  - {until: running, of: etcd-0, expect: {atLeast: 590s, atMost: 745s}}
---
apiVersion: nines/v1
kind: Scenario
name: a dead node gets the out-of-service taint after 5 min (EBS)
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
set:
  - host.outOfService=true
  - catalog.image.cached_prob=1
  - catalog.volume.attach.stuck_prob=0
  - catalog.volume.attach=off
  - catalog.volume.detach=off
steps:
  - {do: node-crash, target: etcd-0, for: 1d}
measure:
  - {until: running, of: etcd-0, expect: {atLeast: 360s, atMost: 387s}}
---
apiVersion: nines/v1
kind: Scenario
name: a dead node gets the out-of-service taint after 5 min (GCE persistent disk)
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
set:
  - host.outOfService=true
  - catalog.image.cached_prob=1
  - catalog.volume.attach.stuck_prob=0
  - catalog.volume.attach=off
  - catalog.volume.detach=off
  - host.storageClasses[0].name=disk
  - host.storageClasses[0].like=gce-pd
steps:
  - {do: node-crash, target: etcd-0, for: 1d}
measure:
  - {until: running, of: etcd-0, expect: {atLeast: 367s, atMost: 396s}}
---
apiVersion: nines/v1
kind: Scenario
name: a dead node gets the out-of-service taint after 5 min (Azure disk)
about: A slow attachment misses a check of the kubelet, whose next one comes 2 min later.
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
set:
  - host.outOfService=true
  - catalog.image.cached_prob=1
  - catalog.volume.attach.stuck_prob=0
  - catalog.volume.attach=off
  - catalog.volume.detach=off
  - host.storageClasses[0].name=disk
  - host.storageClasses[0].like=azure-disk
steps:
  - {do: node-crash, target: etcd-0, for: 1d}
measure:
  - {until: running, of: etcd-0, expect: {atLeast: 385s, atMost: 640s}}
---
apiVersion: nines/v1
kind: Scenario
name: a dead node is repaired automatically after 10 min, by another one
about: A new machine joins; then the disk follows as after a deletion. EKS does so.
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
set:
  - host.autorepair=true
  - catalog.node.autorepair.delay=600s
  - catalog.image.cached_prob=1
  - catalog.volume.attach.stuck_prob=0
  - catalog.volume.attach=off
  - catalog.volume.detach=off
steps:
  - {do: node-crash, target: etcd-0, for: 1d}
measure:
  - {until: running, of: etcd-0, expect: {atLeast: 1215s, atMost: 1381s}}
---
apiVersion: nines/v1
kind: Scenario
name: a dead node is repaired automatically after 10 min, in place
about: >-
  The new machine has the name of the old one, as on GKE and AKS. The disk is still assigned
  to that name, so nobody waits until it is detached.
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
set:
  - host.autorepair=true
  - host.repairInPlace=true
  - catalog.node.autorepair.delay=600s
  - catalog.image.cached_prob=1
  - catalog.volume.attach.stuck_prob=0
  - catalog.volume.attach=off
  - catalog.volume.detach=off
steps:
  - {do: node-crash, target: etcd-0, for: 1d}
measure:
  - {until: running, of: etcd-0, expect: {atLeast: 787s, atMost: 984s}}
---
apiVersion: nines/v1
kind: Scenario
name: a pod of a Deployment, whose node is dead
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
set:
  - host.kubernetes=1.32
  - catalog.image.cached_prob=1
  - catalog.volume.attach.stuck_prob=0
  - catalog.volume.attach=off
  - catalog.volume.detach=off
steps:
  - {do: node-crash, target: API replica, for: 1d}
measure:
  - {until: replicas-running, of: API replica, expect: {atLeast: 350s, atMost: 372s}}
---
apiVersion: nines/v1
kind: Scenario
name: a node with an etcd member is drained (EBS)
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
set:
  - catalog.image.cached_prob=1
  - catalog.volume.attach.stuck_prob=0
  - catalog.volume.attach=off
  - catalog.volume.detach=off
steps:
  - {do: planned-drain, target: etcd-0}
measure:
  - {downtime: etcd-0, expect: {atLeast: 14s, atMost: 34s}}
---
apiVersion: nines/v1
kind: Scenario
name: a node with an etcd member is drained (GCE persistent disk)
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
set:
  - catalog.image.cached_prob=1
  - catalog.volume.attach.stuck_prob=0
  - catalog.volume.attach=off
  - catalog.volume.detach=off
  - host.storageClasses[0].name=disk
  - host.storageClasses[0].like=gce-pd
steps:
  - {do: planned-drain, target: etcd-0}
measure:
  - {downtime: etcd-0, expect: {atLeast: 21s, atMost: 49s}}
---
apiVersion: nines/v1
kind: Scenario
name: a node with an etcd member is drained (Azure disk)
about: A slow attachment misses a check of the kubelet, whose next one comes 2 min later.
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
set:
  - catalog.image.cached_prob=1
  - catalog.volume.attach.stuck_prob=0
  - catalog.volume.attach=off
  - catalog.volume.detach=off
  - host.storageClasses[0].name=disk
  - host.storageClasses[0].like=azure-disk
steps:
  - {do: planned-drain, target: etcd-0}
measure:
  - {downtime: etcd-0, expect: {atLeast: 33s, atMost: 275s}}
---
apiVersion: nines/v1
kind: Scenario
name: a zone is down for an hour, and its disks with it
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
set:
  - catalog.image.cached_prob=1
  - catalog.volume.attach.stuck_prob=0
  - catalog.volume.attach=off
  - catalog.volume.detach=off
steps:
  - {do: zone-outage, target: etcd-0, for: 1h}
measure:
  - {until: running, of: etcd-0, expect: {atLeast: 3610s, atMost: 3660s}}
---
apiVersion: nines/v1
kind: Scenario
name: the leading controller-manager is lost (lease 15/10/2 s)
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
steps:
  - {do: pod-crash, target: controller-manager leader}
measure:
  - {until: controller-manager-leader, expect: {atLeast: 14s, atMost: 19s}}
---
apiVersion: nines/v1
kind: Scenario
name: the leading syncer is lost with its node (lease 60/40/15 s)
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
steps:
  - {do: node-crash, target: syncer leader, for: 1d}
measure:
  - {until: syncer-leader, expect: {atLeast: 54s, atMost: 91s}}
---
apiVersion: nines/v1
kind: Scenario
name: a dead node leaves the endpoints of the Service
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
steps:
  - {do: node-crash, target: API replica, for: 1d}
measure:
  - {until: endpoint-removed, of: API replica, expect: {atLeast: 43s, atMost: 55s}}
---
apiVersion: nines/v1
kind: Scenario
name: Kubernetes 1.31 and older notice a dead node 10 s earlier
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
set: [host.kubernetes=1.31]
steps:
  - {do: node-crash, target: API replica, for: 1d}
measure:
  - {until: endpoint-removed, of: API replica, expect: {atLeast: 33s, atMost: 45s}}
---
apiVersion: nines/v1
kind: Scenario
name: a pod is deleted and starts on its node again (local disk)
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
set:
  - catalog.image.cached_prob=1
  - host.storageClasses[0].name=disk
  - host.storageClasses[0].like=local
steps:
  - {do: delete-pod, target: etcd-0}
measure:
  - {until: running, of: etcd-0, expect: {atLeast: 3s, atMost: 10s}}
---
apiVersion: nines/v1
kind: Scenario
name: a machine is deleted while its disk is not mounted (EBS)
about: >-
  The pod has just been created anew. Nothing on the machine uses the disk yet, so it is free
  without the 6 minutes of a forced detach.
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
set:
  - catalog.image.cached_prob=1
  - catalog.volume.attach.stuck_prob=0
  - catalog.volume.attach=off
  - catalog.volume.detach=off
steps:
  - {do: delete-pod, target: etcd-0}
  - {at: 6s, do: hardware-loss, target: etcd-0}
measure:
  - {until: running, of: etcd-0, expect: {atLeast: 105s, atMost: 150s}}
---
apiVersion: nines/v1
kind: Scenario
name: a machine is deleted while its disk is not mounted (GCE persistent disk)
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
set:
  - catalog.image.cached_prob=1
  - catalog.volume.attach.stuck_prob=0
  - catalog.volume.attach=off
  - catalog.volume.detach=off
  - host.storageClasses[0].name=disk
  - host.storageClasses[0].like=gce-pd
steps:
  - {do: delete-pod, target: etcd-0}
  - {at: 6s, do: hardware-loss, target: etcd-0}
measure:
  - {until: running, of: etcd-0, expect: {atLeast: 113s, atMost: 155s}}
---
apiVersion: nines/v1
kind: Scenario
name: a machine is deleted while its disk is not mounted (Azure disk)
about: A slow attachment misses checks of the kubelet, which come every 2 min.
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
set:
  - catalog.image.cached_prob=1
  - catalog.volume.attach.stuck_prob=0
  - catalog.volume.attach=off
  - catalog.volume.detach=off
  - host.storageClasses[0].name=disk
  - host.storageClasses[0].like=azure-disk
steps:
  - {do: delete-pod, target: etcd-0}
  - {at: 6s, do: hardware-loss, target: etcd-0}
measure:
  - {until: running, of: etcd-0, expect: {atLeast: 130s, atMost: 390s}}
---
apiVersion: nines/v1
kind: Scenario
name: Kubernetes 1.34 evicts the pods of a dead node 5 s earlier
design: [../designs/guide-corrected.yaml, ../hosts/three-zones.yaml]
set:
  - host.kubernetes=1.34
  - catalog.image.cached_prob=1
steps:
  - {do: node-crash, target: API replica, for: 1d}
measure:
  - {until: replicas-running, of: API replica, expect: {atLeast: 345s, atMost: 367s}}
