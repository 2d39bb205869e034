# vCluster values. Their schema, for an editor: nines schema values
# SPDX-License-Identifier: GPL-3.0-or-later
#
# guide-complete.yaml without its mistakes. The numbers are those of the marks there.
#   [1] The control plane has no volume. So it is a Deployment, and a lost pod restarts
#       on any node.
#   [2] The spread constraint of etcd has a labelSelector, so each zone gets one member.
#   [3] The PodDisruptionBudget allows the eviction of one control-plane pod at a time.
#   [4] The cpu limits are set here, so the LimitRange does not throttle these
#       containers.
#
# The chart cannot create a PodDisruptionBudget for etcd. Without one, two drains in a
# row can break the quorum. Create it yourself, with selector app=vcluster-etcd,
# release=NAME and maxUnavailable: 1. The chart does not back up deployed etcd either.
controlPlane:
  statefulSet:
    highAvailability:
      replicas: 3
      leaseDuration: 60
      renewDeadline: 40
      retryPeriod: 15
    resources:
      requests:
        cpu: 500m
        memory: 1Gi
      limits:
        cpu: 4                 # [4]
        memory: 4Gi
    persistence:
      volumeClaim:
        enabled: auto          # [1]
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
      deploy:
        enabled: true
        statefulSet:
          highAvailability:
            replicas: 3
          resources:
            requests:
              cpu: 200m
              memory: 512Mi
            limits:
              cpu: 2           # [4]
              memory: 2Gi
          persistence:
            volumeClaim:
              enabled: true
              retentionPolicy: Retain
              size: 10Gi
          scheduling:
            podManagementPolicy: Parallel
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  - labelSelector:
                      matchLabels:
                        app: vcluster-etcd
                    topologyKey: kubernetes.io/hostname
            topologySpreadConstraints:
              - maxSkew: 1
                topologyKey: topology.kubernetes.io/zone
                whenUnsatisfiable: DoNotSchedule
                labelSelector:       # [2]
                  matchLabels:
                    app: vcluster-etcd
  coredns:
    enabled: true
    deployment:
      replicas: 2
  advanced:
    podDisruptionBudget:
      enabled: true
      maxUnavailable: 1        # [3]
policies:
  resourceQuota:
    enabled: true
    quota:
      requests.cpu: 20
      requests.memory: 40Gi
      requests.storage: 200Gi
      limits.cpu: 80
      limits.memory: 80Gi
      count/pods: 100
