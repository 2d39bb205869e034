# The ConfigMap is in the input. The Secret is not, but the model does not read its value.
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: blue, namespace: tenants}
spec:
  chartRef: {kind: OCIRepository, name: chart}
  valuesFrom:
    - {kind: ConfigMap, name: common}
    - {kind: Secret, name: login, valuesKey: name, targetPath: exportKubeConfig.context}
  values:
    controlPlane:
      statefulSet:
        highAvailability:
          replicas: ${SIZE:=5}
---
apiVersion: source.toolkit.fluxcd.io/v1
kind: OCIRepository
metadata: {name: chart, namespace: tenants}
spec: {url: "oci://registry.example.org/charts/vcluster", ref: {tag: 0.34.0}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: common, namespace: tenants}
data:
  values.yaml: |
    controlPlane:
      backingStore: {etcd: {embedded: {enabled: true}}}
      statefulSet: {highAvailability: {replicas: 3}}
