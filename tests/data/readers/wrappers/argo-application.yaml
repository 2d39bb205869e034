# The parameter wins over the values. The second Application installs another chart.
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: blue, namespace: argocd}
spec:
  source:
    repoURL: https://charts.example.org
    chart: vcluster
    targetRevision: 0.35.0
    helm:
      releaseName: blue-vc
      values: |
        controlPlane:
          statefulSet:
            highAvailability:
              replicas: 3
          backingStore:
            etcd:
              embedded:
                enabled: true
      parameters:
        - name: controlPlane.statefulSet.highAvailability.replicas
          value: "5"
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: cache, namespace: argocd}
spec:
  source: {repoURL: "https://charts.example.org", chart: redis, targetRevision: 20.1.0}
