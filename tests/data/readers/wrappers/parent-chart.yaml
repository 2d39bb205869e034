monitoring: {enabled: true}
tenant:
  enabled: true
  controlPlane:
    backingStore: {etcd: {embedded: {enabled: true}}}
    statefulSet: {highAvailability: {replicas: 5}}
