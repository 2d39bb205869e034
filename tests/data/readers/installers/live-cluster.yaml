# 3 nodes without providerID. Of their 12 CPUs a vCluster requests 3, and another pod 1.2.
apiVersion: v1
kind: NodeList
items:
  - metadata: {name: rock, labels: {kubernetes.io/hostname: rock, topology.kubernetes.io/zone: a}}
    status: &status
      capacity: {cpu: "4", memory: 16Gi, pods: "110", ephemeral-storage: 100Gi}
      allocatable: {cpu: "4", memory: 16Gi, pods: "110", ephemeral-storage: 100Gi}
      nodeInfo: {kubeletVersion: v1.30.2}
  - metadata: {name: paper, labels: {kubernetes.io/hostname: paper, topology.kubernetes.io/zone: b}}
    status: *status
  - kind: Node
    metadata: {name: scissors, labels: {kubernetes.io/hostname: scissors, topology.kubernetes.io/zone: c}}
    status: *status
---
apiVersion: v1
kind: List
items:
  - kind: Pod
    metadata: {name: prod-0, namespace: prod, labels: {app: vcluster, release: prod}}
    spec: {nodeName: rock, containers: [{name: syncer, resources: {requests: {cpu: 2}}}]}
  - kind: Pod
    metadata:
      name: coredns-x-kube-system-x-prod
      namespace: prod
      labels: {k8s-app: vcluster-kube-dns, vcluster.loft.sh/managed-by: prod}
    spec: {nodeName: paper, containers: [{name: coredns, resources: {requests: {cpu: 1}}}]}
  - kind: Pod
    metadata: {name: web, namespace: shop}
    spec: {nodeName: paper, containers: [{name: web, resources: {requests: {cpu: 1200m}}}]}
