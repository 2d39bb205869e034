# The virtual cluster of record.py: three API pods of a Deployment, and one CoreDNS pod.
controlPlane:
  backingStore:
    database:
      external: {enabled: true, dataSource: "mysql://db/vcluster"}
  statefulSet:
    highAvailability: {replicas: 3}
    resources:
      requests: {memory: 256Mi}
  coredns:
    deployment:
      resources:
        requests: {memory: 256Mi}
        limits: {memory: 256Mi}
