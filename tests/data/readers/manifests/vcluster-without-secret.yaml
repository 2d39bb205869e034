apiVersion: apps/v1
kind: StatefulSet
metadata: {name: blue, namespace: tenants}
spec:
  replicas: 3
  template:
    spec:
      volumes: [{name: vcluster-config, secret: {secretName: vc-config-blue}}]
      containers: [{name: syncer, image: "ghcr.io/loft-sh/vcluster-pro:0.35.0"}]
