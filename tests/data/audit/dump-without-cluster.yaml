# What the kubectl line of the README returns for a CloudNativePG database with one instance.
apiVersion: v1
kind: Pod
metadata:
  name: pg-1
  namespace: shop
  labels: {cnpg.io/cluster: pg, cnpg.io/podRole: instance, cnpg.io/instanceRole: primary}
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: pg, controller: true}]
spec: {nodeName: n1, containers: [{name: postgres, image: "postgresql:17"}]}
status: {phase: Running}
---
apiVersion: v1
kind: Service
metadata: {name: pg-rw, namespace: shop}
spec: {selector: {cnpg.io/cluster: pg, cnpg.io/instanceRole: primary}, ports: [{port: 5432}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - name: main
          image: example.com/web:1
          readinessProbe: {httpGet: {path: /, port: 80}}
          env: [{name: DB_HOST, value: pg-rw}]
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: shop}
spec: {selector: {app: web}, ports: [{port: 80}]}
