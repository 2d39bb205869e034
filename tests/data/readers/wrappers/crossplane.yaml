apiVersion: helm.crossplane.io/v1beta1
kind: Release
metadata: {name: blue}
spec:
  forProvider:
    chart: {name: vcluster, version: 0.33.0}
    values: {controlPlane: {backingStore: {etcd: {embedded: {enabled: true}}}}}
    set: [{name: controlPlane.statefulSet.highAvailability.replicas, value: "5"}]
