# The wiki uses only db-rw. No manifest names db-ro.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: db, namespace: wiki}
spec:
  instances: 2
  storage: {size: 5Gi}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: wiki, namespace: wiki}
spec:
  replicas: 1
  selector:
    matchLabels: {app: wiki}
  template:
    metadata:
      labels: {app: wiki}
    spec:
      containers:
      - name: main
        image: example/wiki:1
        readinessProbe:
          tcpSocket: {port: 8080}
        env:
        - {name: DATABASE_URL, value: 'postgres://db-rw:5432/wiki'}
---
apiVersion: v1
kind: Service
metadata: {name: wiki, namespace: wiki}
spec:
  selector: {app: wiki}
  ports:
  - {port: 8080}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: wiki, namespace: wiki}
spec:
  ingressClassName: nginx
  rules:
  - host: wiki.example.org
    http:
      paths:
      - path: /
        pathType: Prefix
        backend:
          service:
            name: wiki
            port: {number: 8080}
