# AKS: 3 + 2 nodes in two zones.
apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: Node
  metadata: {name: main-10, labels: {kubernetes.io/hostname: main-10, topology.kubernetes.io/zone: westeurope-1, kubernetes.azure.com/agentpool: main}}
  spec: {providerID: 'azure:///westeurope-1/main-10'}
  status: {allocatable: {cpu: 3920m, memory: 13591Mi, pods: "110", ephemeral-storage: 47Gi}}
- apiVersion: v1
  kind: Node
  metadata: {name: main-11, labels: {kubernetes.io/hostname: main-11, topology.kubernetes.io/zone: westeurope-1, kubernetes.azure.com/agentpool: main}}
  spec: {providerID: 'azure:///westeurope-1/main-11'}
  status: {allocatable: {cpu: 3920m, memory: 13591Mi, pods: "110", ephemeral-storage: 47Gi}}
- apiVersion: v1
  kind: Node
  metadata: {name: main-12, labels: {kubernetes.io/hostname: main-12, topology.kubernetes.io/zone: westeurope-1, kubernetes.azure.com/agentpool: main}}
  spec: {providerID: 'azure:///westeurope-1/main-12'}
  status: {allocatable: {cpu: 3920m, memory: 13591Mi, pods: "110", ephemeral-storage: 47Gi}}
- apiVersion: v1
  kind: Node
  metadata: {name: main-20, labels: {kubernetes.io/hostname: main-20, topology.kubernetes.io/zone: westeurope-2, kubernetes.azure.com/agentpool: main}}
  spec: {providerID: 'azure:///westeurope-2/main-20'}
  status: {allocatable: {cpu: 3920m, memory: 13591Mi, pods: "110", ephemeral-storage: 47Gi}}
- apiVersion: v1
  kind: Node
  metadata: {name: main-21, labels: {kubernetes.io/hostname: main-21, topology.kubernetes.io/zone: westeurope-2, kubernetes.azure.com/agentpool: main}}
  spec: {providerID: 'azure:///westeurope-2/main-21'}
  status: {allocatable: {cpu: 3920m, memory: 13591Mi, pods: "110", ephemeral-storage: 47Gi}}
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: {name: managed-csi, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
  provisioner: disk.csi.azure.com
  volumeBindingMode: WaitForFirstConsumer
