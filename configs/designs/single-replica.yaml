# vCluster values. Their schema, for an editor: nines schema values
# SPDX-License-Identifier: GPL-3.0-or-later
#
# One control-plane pod with embedded SQLite on a volume: the default of `vcluster
# create`. Use it as the baseline for comparisons.
controlPlane:
  statefulSet:
    highAvailability:
      replicas: 1
    persistence:
      volumeClaim:
        enabled: auto          # SQLite needs a volume, so this is a StatefulSet
        size: 5Gi
  coredns:
    deployment:
      replicas: 1
