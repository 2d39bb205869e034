# The front of configs/applications/patroni.yaml, on other nodes than its database.
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 2
  selector:
    matchLabels: {app: shop}
  template:
    metadata:
      labels: {app: shop}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchExpressions: [{key: app, operator: In, values: [shop, db]}]
      containers:
        - name: shop
          image: example/shop:1
          env: [{name: DATABASE_URL, value: "postgres://shop:hunter2@db:5432/shop"}]
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec:
  selector: {app: shop}
---
apiVersion: v1
kind: Service
metadata: {name: db-replicas}
spec:
  selector: {app: db, role: replica}
