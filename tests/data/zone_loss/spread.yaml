# One API pod in each zone, for the cases of record.py with `spread`.
controlPlane:
  statefulSet:
    scheduling:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: {app: vcluster}
