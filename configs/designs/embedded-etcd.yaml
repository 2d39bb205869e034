# vCluster values. Their schema, for an editor: nines schema values
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Three control-plane pods, each with an embedded etcd member. Compared with deployed
# etcd there are fewer pods, and the PodDisruptionBudget of the control plane also
# protects the quorum. But a pod cannot serve while its etcd member is down, and a
# restart of the pod restarts the member.
controlPlane:
  statefulSet:
    highAvailability:
      replicas: 3
    persistence:
      volumeClaim:
        size: 10Gi
    scheduling:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app: vcluster
              topologyKey: kubernetes.io/hostname
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels:
              app: vcluster
  backingStore:
    etcd:
      embedded:
        enabled: true
  coredns:
    deployment:
      replicas: 2
  advanced:
    podDisruptionBudget:
      enabled: true
      maxUnavailable: 1
