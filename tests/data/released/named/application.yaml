# The store is in a file of another repository.
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: blue}
spec:
  sources:
    - {repoURL: "https://git.example.org/platform.git", ref: settings}
    - repoURL: https://charts.example.org
      chart: vcluster
      helm:
        valueFiles: [$settings/blue/values.yaml]
        valuesObject:
          controlPlane: {statefulSet: {highAvailability: {replicas: 5}}}
