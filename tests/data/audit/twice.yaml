# One controller with a Service for its metrics.
apiVersion: apps/v1
kind: Deployment
metadata: {name: backup, namespace: ops}
spec:
  replicas: 1
  selector:
    matchLabels: {app: backup}
  template:
    metadata:
      labels: {app: backup}
    spec:
      containers:
      - name: main
        image: example/backup:1
        readinessProbe:
          tcpSocket: {port: 8080}
        args: [--leader-elect]
---
apiVersion: v1
kind: Service
metadata: {name: backup-metrics, namespace: ops}
spec:
  selector: {app: backup}
  ports:
  - {port: 8080}
