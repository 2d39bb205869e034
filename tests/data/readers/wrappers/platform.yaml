# The instance takes the newest 1.x version of the template, and sets one parameter.
apiVersion: management.loft.sh/v1
kind: VirtualClusterInstance
metadata: {name: blue}
spec:
  templateRef: {name: sized, version: 1.x.x}
  parameters: |
    size: 5
---
apiVersion: management.loft.sh/v1
kind: VirtualClusterTemplate
metadata: {name: sized}
spec:
  versions:
    - version: 2.0.0
      template: {helmRelease: {}}
    - version: 1.10.0
      parameters:
        - {variable: size, defaultValue: "3"}
        - {variable: durable, defaultValue: "true"}
      template:
        helmRelease:
          values: |
            controlPlane:
              proxy:
                port: {{ .Values.loft.port }}
              backingStore: {etcd: {embedded: {enabled: {{ .Values.durable }} }}}
              statefulSet:
                highAvailability:
                  replicas: {{ .Values.size | default 1 }}
    - version: 1.9.0
      template: {helmRelease: {}}
