# An operator makes the one pod of the ledger. It has no Deployment.
apiVersion: apps/v1
kind: Deployment
metadata: {name: site, namespace: bank}
spec:
  replicas: 3
  selector:
    matchLabels: {app: site}
  template:
    metadata:
      labels: {app: site}
    spec:
      containers:
      - name: main
        image: example/site:1
        readinessProbe:
          tcpSocket: {port: 8080}
        env:
        - {name: LEDGER_URL, value: 'http://ledger:8080'}
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels: {app: site}
---
apiVersion: v1
kind: Service
metadata: {name: site, namespace: bank}
spec:
  selector: {app: site}
  ports:
  - {port: 8080}
---
apiVersion: v1
kind: Service
metadata: {name: ledger, namespace: bank}
spec:
  selector: {app: ledger}
  ports:
  - {port: 8080}
---
apiVersion: v1
kind: Pod
metadata:
  name: ledger-1
  namespace: bank
  labels: {app: ledger}
  ownerReferences:
  - {apiVersion: apps.example.org/v1, kind: Ledger, name: ledger, controller: true}
spec:
  nodeName: n1
  containers:
  - {name: main, image: 'example/x:1'}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True'}
