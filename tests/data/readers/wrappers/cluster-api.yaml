apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: VCluster
metadata:
  name: ${CLUSTER_NAME}
spec:
  helmRelease:
    chart:
      name: ${CHART_NAME:=vcluster}
      version: ${CHART_VERSION:=""}
    values: "controlPlane:\n  backingStore: {etcd: {embedded: {enabled: true}}}\n  statefulSet: {highAvailability: {replicas: 5}}\n"
