# SPDX-License-Identifier: GPL-3.0-or-later
# For the bench: the liveness probe gives up after 30 to 40 s, and a start takes 50 s. So
# every pod that moves crash-loops until people relax the probe.
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: keeper}
spec:
  replicas: 3
  serviceName: keeper
  selector: {matchLabels: {app: keeper}}
  template:
    metadata: {labels: {app: keeper}}
    spec:
      containers:
        - name: main
          image: zookeeper:3.9
          env: [{name: ZOO_SERVERS, value: $(SERVERS)}]
          ports: [{containerPort: 2181}]
          readinessProbe: {tcpSocket: {port: 2181}}
          livenessProbe: {tcpSocket: {port: 2181}, initialDelaySeconds: 10}
          volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
    - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}}
---
apiVersion: v1
kind: Service
metadata: {name: keeper}
spec: {selector: {app: keeper}, ports: [{port: 2181}]}
---
apiVersion: nines/v1
kind: Workloads
workloads: {keeper: {start: 50s}}
