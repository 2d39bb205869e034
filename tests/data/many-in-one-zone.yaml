# So many pods that most placements would need no history, but a rule gathers them in one zone.
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 30
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      nodeSelector: {topology.kubernetes.io/zone: a}
      containers:
        - {name: web, image: "nginx:1.27"}
