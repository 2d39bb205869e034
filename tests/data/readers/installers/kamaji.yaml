# 3 API servers, one in each zone, on a PostgreSQL database.
apiVersion: kamaji.clastix.io/v1alpha1
kind: TenantControlPlane
metadata: {name: team}
spec:
  dataStore: pg
  controlPlane:
    deployment:
      replicas: 3
      resources:
        apiServer: {requests: {cpu: 250m, memory: 512Mi}}
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule}
    service: {serviceType: LoadBalancer}
---
apiVersion: kamaji.clastix.io/v1alpha1
kind: DataStore
metadata: {name: pg}
spec: {driver: PostgreSQL}
