apiVersion: helm.cattle.io/v1
kind: HelmChart
metadata: {name: blue}
spec:
  chart: loft/vcluster
  valuesContent: |
    {controlPlane: {backingStore: {etcd: {embedded: {enabled: true}}}}}
  set: {controlPlane.statefulSet.highAvailability.replicas: 5}
