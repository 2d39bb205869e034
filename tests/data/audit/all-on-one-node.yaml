# One site without zone labels. Both pods of web run on n1, and so do the only etcd and API server.
apiVersion: v1
kind: Node
metadata:
  name: n1
  labels: {kubernetes.io/hostname: n1, kubernetes.io/os: linux, node-role.kubernetes.io/control-plane: ''}
status:
  allocatable: {cpu: '8', memory: 32Gi, pods: '110'}
---
apiVersion: v1
kind: Node
metadata:
  name: n2
  labels: {kubernetes.io/hostname: n2, kubernetes.io/os: linux}
status:
  allocatable: {cpu: '8', memory: 32Gi, pods: '110'}
---
apiVersion: v1
kind: Node
metadata:
  name: n3
  labels: {kubernetes.io/hostname: n3, kubernetes.io/os: linux}
status:
  allocatable: {cpu: '8', memory: 32Gi, pods: '110'}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop}
spec:
  replicas: 2
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - name: main
        image: example/web:1
        readinessProbe:
          tcpSocket: {port: 8080}
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: shop}
spec:
  selector: {app: web}
  ports:
  - {port: 8080}
---
apiVersion: v1
kind: Pod
metadata:
  name: web-5d-a
  namespace: shop
  labels: {app: web}
  ownerReferences:
  - {apiVersion: apps/v1, kind: ReplicaSet, name: web-5d, controller: true}
spec:
  nodeName: n1
  containers:
  - {name: main, image: 'example/x:1'}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True'}
---
apiVersion: v1
kind: Pod
metadata:
  name: web-5d-b
  namespace: shop
  labels: {app: web}
  ownerReferences:
  - {apiVersion: apps/v1, kind: ReplicaSet, name: web-5d, controller: true}
spec:
  nodeName: n1
  containers:
  - {name: main, image: 'example/x:1'}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True'}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-n1
  namespace: kube-system
  labels: {component: etcd, tier: control-plane}
  ownerReferences:
  - {apiVersion: v1, kind: Node, name: n1, controller: true}
spec:
  nodeName: n1
  containers:
  - {name: main, image: 'registry.k8s.io/etcd:1'}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True'}
---
apiVersion: v1
kind: Pod
metadata:
  name: kube-apiserver-n1
  namespace: kube-system
  labels: {component: kube-apiserver, tier: control-plane}
  ownerReferences:
  - {apiVersion: v1, kind: Node, name: n1, controller: true}
spec:
  nodeName: n1
  containers:
  - {name: main, image: 'registry.k8s.io/kube-apiserver:1'}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True'}
