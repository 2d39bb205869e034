# A small GKE cluster with a spot pool.
apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: Node
  metadata: {name: main-b0, labels: {kubernetes.io/hostname: main-b0, topology.kubernetes.io/zone: europe-west1-b, node.kubernetes.io/instance-type: e2-standard-4, cloud.google.com/gke-nodepool: main}}
  spec: {providerID: 'gce://acme/europe-west1-b/main-b0'}
  status: {allocatable: {cpu: 3920m, memory: 13591Mi, pods: "110", ephemeral-storage: 47Gi}}
- apiVersion: v1
  kind: Node
  metadata: {name: main-b1, labels: {kubernetes.io/hostname: main-b1, topology.kubernetes.io/zone: europe-west1-b, node.kubernetes.io/instance-type: e2-standard-4, cloud.google.com/gke-nodepool: main}}
  spec: {providerID: 'gce://acme/europe-west1-b/main-b1'}
  status: {allocatable: {cpu: 3920m, memory: 13591Mi, pods: "110", ephemeral-storage: 47Gi}}
- apiVersion: v1
  kind: Node
  metadata: {name: main-b2, labels: {kubernetes.io/hostname: main-b2, topology.kubernetes.io/zone: europe-west1-b, node.kubernetes.io/instance-type: e2-standard-4, cloud.google.com/gke-nodepool: main}}
  spec: {providerID: 'gce://acme/europe-west1-b/main-b2'}
  status: {allocatable: {cpu: 3920m, memory: 13591Mi, pods: "110", ephemeral-storage: 47Gi}}
- apiVersion: v1
  kind: Node
  metadata: {name: main-c0, labels: {kubernetes.io/hostname: main-c0, topology.kubernetes.io/zone: europe-west1-c, node.kubernetes.io/instance-type: e2-standard-4, cloud.google.com/gke-nodepool: main}}
  spec: {providerID: 'gce://acme/europe-west1-c/main-c0'}
  status: {allocatable: {cpu: 3920m, memory: 13591Mi, pods: "110", ephemeral-storage: 47Gi}}
- apiVersion: v1
  kind: Node
  metadata: {name: main-c1, labels: {kubernetes.io/hostname: main-c1, topology.kubernetes.io/zone: europe-west1-c, node.kubernetes.io/instance-type: e2-standard-4, cloud.google.com/gke-nodepool: main}}
  spec: {providerID: 'gce://acme/europe-west1-c/main-c1'}
  status: {allocatable: {cpu: 3920m, memory: 13591Mi, pods: "110", ephemeral-storage: 47Gi}}
- apiVersion: v1
  kind: Node
  metadata: {name: main-c2, labels: {kubernetes.io/hostname: main-c2, topology.kubernetes.io/zone: europe-west1-c, node.kubernetes.io/instance-type: e2-standard-4, cloud.google.com/gke-nodepool: main}}
  spec: {providerID: 'gce://acme/europe-west1-c/main-c2'}
  status: {allocatable: {cpu: 3920m, memory: 13591Mi, pods: "110", ephemeral-storage: 47Gi}}
- apiVersion: v1
  kind: Node
  metadata: {name: main-d0, labels: {kubernetes.io/hostname: main-d0, topology.kubernetes.io/zone: europe-west1-d, node.kubernetes.io/instance-type: e2-standard-4, cloud.google.com/gke-nodepool: main}}
  spec: {providerID: 'gce://acme/europe-west1-d/main-d0'}
  status: {allocatable: {cpu: 3920m, memory: 13591Mi, pods: "110", ephemeral-storage: 47Gi}}
- apiVersion: v1
  kind: Node
  metadata: {name: spot-b0, labels: {kubernetes.io/hostname: spot-b0, topology.kubernetes.io/zone: europe-west1-b, node.kubernetes.io/instance-type: e2-standard-4, cloud.google.com/gke-nodepool: spot, cloud.google.com/gke-spot: "true"}}
  spec: {providerID: 'gce://acme/europe-west1-b/spot-b0'}
  status: {allocatable: {cpu: 3920m, memory: 13591Mi, pods: "110", ephemeral-storage: 47Gi}}
- apiVersion: v1
  kind: Node
  metadata: {name: spot-b1, labels: {kubernetes.io/hostname: spot-b1, topology.kubernetes.io/zone: europe-west1-b, node.kubernetes.io/instance-type: e2-standard-4, cloud.google.com/gke-nodepool: spot, cloud.google.com/gke-spot: "true"}}
  spec: {providerID: 'gce://acme/europe-west1-b/spot-b1'}
  status: {allocatable: {cpu: 3920m, memory: 13591Mi, pods: "110", ephemeral-storage: 47Gi}}
- apiVersion: v1
  kind: Node
  metadata: {name: spot-c0, labels: {kubernetes.io/hostname: spot-c0, topology.kubernetes.io/zone: europe-west1-c, node.kubernetes.io/instance-type: e2-standard-4, cloud.google.com/gke-nodepool: spot, cloud.google.com/gke-spot: "true"}}
  spec: {providerID: 'gce://acme/europe-west1-c/spot-c0'}
  status: {allocatable: {cpu: 3920m, memory: 13591Mi, pods: "110", ephemeral-storage: 47Gi}}
- apiVersion: v1
  kind: Node
  metadata: {name: spot-c1, labels: {kubernetes.io/hostname: spot-c1, topology.kubernetes.io/zone: europe-west1-c, node.kubernetes.io/instance-type: e2-standard-4, cloud.google.com/gke-nodepool: spot, cloud.google.com/gke-spot: "true"}}
  spec: {providerID: 'gce://acme/europe-west1-c/spot-c1'}
  status: {allocatable: {cpu: 3920m, memory: 13591Mi, pods: "110", ephemeral-storage: 47Gi}}
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: {name: standard-rwo, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
  provisioner: pd.csi.storage.gke.io
  parameters: {type: pd-balanced}
  volumeBindingMode: WaitForFirstConsumer
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: {name: premium-rwo, annotations: {storageclass.kubernetes.io/is-default-class: "false"}}
  provisioner: pd.csi.storage.gke.io
  parameters: {type: pd-ssd}
  volumeBindingMode: WaitForFirstConsumer
