# SPDX-License-Identifier: GPL-3.0-or-later
# It spreads the pods softly over the zones, and makes no budget.
apiVersion: nines/v1
kind: Product
name: rabbitmq-operator
title: RabbitMQ's cluster operator
source: rabbitmq/cluster-operator internal/resource/statefulset.go
operator:
  - group: rabbitmq.com
    kind: RabbitmqCluster
    fields:
      act: >-
        replicas resources persistence affinity tolerations
        override.statefulSet.spec.template:PodTemplate
      harmless: >-
        image imagePullSecrets rabbitmq tls service secretBackend skipPostDeploySteps
        delayStartSeconds autoEnableAllFeatureFlags terminationGracePeriodSeconds
        override.service override.statefulSet.metadata
    objects:
      - kind: StatefulSet
        metadata: {name: $(metadata.name)-server}
        nines:
          product: rabbitmq
          keys:
            replicas: $key(spec.replicas)
            scheduling: $key(spec.override.statefulSet.spec.template.spec)
            also:
              $unless: spec.override.statefulSet.spec.template.spec.containers
              $value: $key(spec.override.statefulSet.spec.template.spec.containers.0.name)=rabbitmq
            resources: $key(spec.resources)
            storageClass: $key(spec.persistence.storageClassName)
        spec:
          replicas: $(spec.replicas|=1)
          podManagementPolicy: Parallel
          selector: {matchLabels: &labels {app.kubernetes.io/name: $(metadata.name)}}
          template:
            $with: spec.override.statefulSet.spec.template
            metadata:
              labels:
                <<: *labels
                app.kubernetes.io/component: rabbitmq
                app.kubernetes.io/part-of: rabbitmq
            spec:
              containers:
                - name: rabbitmq
                  image: rabbitmq
                  resources: {$or: spec.resources, requests: {cpu: 1, memory: 2Gi}}
                  readinessProbe: {initialDelaySeconds: 10, timeoutSeconds: 5}
              affinity: $(spec.affinity)
              tolerations: $(spec.tolerations)
              topologySpreadConstraints:
                - {$unless: metadata.annotations.rabbitmq.com/disable-default-topology-spread-constraints is true,
                   maxSkew: 1, topologyKey: topology.kubernetes.io/zone,
                   whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: *labels}}
          volumeClaimTemplates:
            - $unless: [spec.persistence.storage is 0, spec.persistence.storage is 0Gi]
              metadata: {name: persistence}
              spec:
                storageClassName: $(spec.persistence.storageClassName)
                resources: {requests: {storage: $(spec.persistence.storage|=10Gi)}}
      - kind: Service
        metadata: {name: $(metadata.name)}
        spec: {selector: *labels}
      - kind: Service
        metadata: {name: $(metadata.name)-nodes}
        spec: {clusterIP: None, selector: *labels}
      # internal/resource/default_user_secret.go. Only the keys that have an address.
      - kind: Secret
        metadata: {name: $(metadata.name)-default-user}
        stringData: {host: &address "$(metadata.name):5672", connection_string: *address}
