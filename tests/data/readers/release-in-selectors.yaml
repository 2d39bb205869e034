# The spread over zones works only for the release "prod".
controlPlane:
  backingStore: {etcd: {embedded: {enabled: true}}}
  statefulSet:
    highAvailability: {replicas: 3}
    scheduling:
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: {release: prod, app: vcluster}
