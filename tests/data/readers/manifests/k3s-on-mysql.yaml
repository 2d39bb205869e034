apiVersion: apps/v1
kind: Deployment
metadata: {name: plane}
spec:
  replicas: 3
  template:
    metadata: {labels: {run: plane}}
    spec:
      containers:
        - name: k3s
          image: docker.io/rancher/k3s:v1.31.2-k3s1
          command: [/bin/sh, -c]
          args: ["k3s server --datastore-endpoint='mysql://tcp(db:3306)/k3s'"]
