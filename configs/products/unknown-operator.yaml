# SPDX-License-Identifier: GPL-3.0-or-later
# For a custom resource with storage and a number of pods that no other file describes.
# `item` is the map that has them. `child` has the `ending` of its name, the key and the
# number of its pods (`key`, `replicas`), and the `labels` that its own rules select.
apiVersion: nines/v1
kind: Product
name: unknown-operator
title: any other operator of a store
source: a guess, from the keys that most operators use
operator:
  - group: any other
    kind: with replicas and storage
    objects:
      - kind: StatefulSet
        metadata: {name: $(metadata.name)$(child.ending)}
        nines: {guessed: true, keys: {replicas: $(child.key), resources: $key(item.resources)}}
        spec:
          replicas: $(child.replicas|=1)
          podManagementPolicy: Parallel
          template:
            metadata:
              labels:
                $with: child.labels
                nines/resource: $(metadata.name)
                nines/store: $(metadata.name)$(child.ending)
            spec:
              containers: [{name: main, image: unknown, resources: $(item.resources), readinessProbe: {}}]
              priorityClassName: $(item.priorityClassName)
              nodeSelector: $(item.nodeSelector)
              tolerations: $(item.tolerations)
              topologySpreadConstraints: $(item.topologySpreadConstraints)
              affinity:
                nodeAffinity: $(item.affinity.nodeAffinity)
                podAntiAffinity: $(item.affinity.podAntiAffinity)
          volumeClaimTemplates:
            - metadata: {name: data}
              spec:
                storageClassName: "$(item.storageClassName|item.storageClass|item.storage.storageClassName|\
                  item.storage.storageClass|item.storage.class|item.persistence.storageClassName|\
                  item.persistence.storageClass|item.dataVolumeClaimSpec.storageClassName|\
                  item.volumeClaimTemplate.spec.storageClassName|\
                  item.storage.volumeClaimTemplate.spec.storageClassName|\
                  item.volumeSpec.persistentVolumeClaim.storageClassName)"
      - kind: Service
        metadata: {name: $(metadata.name)}
        nines: {guessed: true, addresses: [$(metadata.name)-]}
        spec: {selector: {nines/resource: $(metadata.name)}}
