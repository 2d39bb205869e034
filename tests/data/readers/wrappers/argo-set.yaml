apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: teams}
spec:
  goTemplate: true
  generators:
    - list:
        elements:
          - {team: red, size: "1"}
          - {team: blue, size: "5"}
  template:
    metadata: {name: "{{ .team }}"}
    spec:
      source:
        chart: vcluster
        helm:
          values: |
            controlPlane:
              statefulSet: {highAvailability: {replicas: {{ .size }}}}
              {{- if ne .size "1" }}
              backingStore: {etcd: {embedded: {enabled: true}}}
              {{- end }}
