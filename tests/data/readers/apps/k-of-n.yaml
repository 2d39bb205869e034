# One pod on each node. None is ever evicted, so the pods fail independently.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: set}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  template:
    metadata:
      labels: {app: set}
    spec:
      tolerations: [{operator: Exists, effect: NoExecute}]
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: set}
      containers:
        - {name: member, image: "rabbitmq:4"}
