apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: Node
    metadata:
      name: na
      labels: {kubernetes.io/hostname: na, topology.kubernetes.io/zone: a}
    status:
      allocatable: {cpu: "16", memory: 64Gi, pods: "110", ephemeral-storage: 100Gi}
  - apiVersion: v1
    kind: Node
    metadata:
      name: nb
      labels: {kubernetes.io/hostname: nb, topology.kubernetes.io/zone: b}
    status:
      allocatable: {cpu: "16", memory: 64Gi, pods: "110", ephemeral-storage: 100Gi}
  - apiVersion: v1
    kind: Node
    metadata:
      name: nc
      labels: {kubernetes.io/hostname: nc, topology.kubernetes.io/zone: c}
    status:
      allocatable: {cpu: "16", memory: 64Gi, pods: "110", ephemeral-storage: 100Gi}
