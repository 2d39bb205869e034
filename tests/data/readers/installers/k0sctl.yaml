# 3 controllers without a load balancer. Pods run on c3 and w1; old is being removed.
apiVersion: k0sctl.k0sproject.io/v1beta1
kind: Cluster
metadata: {name: shed}
spec:
  hosts:
    - {role: controller, ssh: {address: c1}}
    - {role: controller+worker, ssh: {address: c2}}
    - {role: controller+worker, noTaints: true, openSSH: {address: c3}}
    - {role: controller, reset: true, ssh: {address: old}}
    - role: worker
      hostname: w1
      ssh: {address: 192.0.2.9}
      installFlags: ['--labels="disk=ssd,topology.kubernetes.io/zone=yard"']
  k0s: {version: v1.33.1+k0s.0}
---
apiVersion: k0s.k0sproject.io/v1beta1
kind: ClusterConfig
spec:
  storage: {type: etcd}
