apiVersion: apps/v1
kind: StatefulSet
metadata: {name: store}
spec:
  replicas: 3
  template:
    metadata: {labels: {run: store}}
    spec:
      volumes:
        - {name: pki, hostPath: {path: /etc/pki}}
        - {name: state, hostPath: {path: /mnt/store}}
      containers:
        - name: member
          image: registry.k8s.io/etcd:3.5.21-0
          args: [--data-dir, /state/member]
          volumeMounts: [{name: pki, mountPath: /pki}, {name: state, mountPath: /state}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: plane}
spec:
  replicas: 2
  template:
    metadata: {labels: {run: plane}}
    spec: {containers: [{name: server, image: "registry.k8s.io/kube-apiserver:v1.32.0"}]}
