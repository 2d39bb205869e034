# Machines in three rooms, 3 + 2 + 1, with local volumes.
apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: Node
  metadata: {name: m-a0, labels: {kubernetes.io/hostname: m-a0, topology.kubernetes.io/zone: room-a, pool: m}}
  status: {allocatable: {cpu: 3920m, memory: 13591Mi, pods: "110", ephemeral-storage: 47Gi}}
- apiVersion: v1
  kind: Node
  metadata: {name: m-a1, labels: {kubernetes.io/hostname: m-a1, topology.kubernetes.io/zone: room-a, pool: m}}
  status: {allocatable: {cpu: 3920m, memory: 13591Mi, pods: "110", ephemeral-storage: 47Gi}}
- apiVersion: v1
  kind: Node
  metadata: {name: m-a2, labels: {kubernetes.io/hostname: m-a2, topology.kubernetes.io/zone: room-a, pool: m}}
  status: {allocatable: {cpu: 3920m, memory: 13591Mi, pods: "110", ephemeral-storage: 47Gi}}
- apiVersion: v1
  kind: Node
  metadata: {name: m-b0, labels: {kubernetes.io/hostname: m-b0, topology.kubernetes.io/zone: room-b, pool: m}}
  status: {allocatable: {cpu: 3920m, memory: 13591Mi, pods: "110", ephemeral-storage: 47Gi}}
- apiVersion: v1
  kind: Node
  metadata: {name: m-b1, labels: {kubernetes.io/hostname: m-b1, topology.kubernetes.io/zone: room-b, pool: m}}
  status: {allocatable: {cpu: 3920m, memory: 13591Mi, pods: "110", ephemeral-storage: 47Gi}}
- apiVersion: v1
  kind: Node
  metadata: {name: m-c0, labels: {kubernetes.io/hostname: m-c0, topology.kubernetes.io/zone: room-c, pool: m}}
  status: {allocatable: {cpu: 3920m, memory: 13591Mi, pods: "110", ephemeral-storage: 47Gi}}
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: {name: local-path, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
  provisioner: rancher.io/local-path
  volumeBindingMode: WaitForFirstConsumer
