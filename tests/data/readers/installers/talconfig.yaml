# 3 control-plane nodes, two of them in the zone east, and 3 workers.
clusterName: attic
talosVersion: v1.11.0
kubernetesVersion: v1.31.4
endpoint: https://${VIP}:6443
nodes:
  - hostname: cp1
    ipAddress: 192.0.2.1
    controlPlane: true
    nodeLabels: {topology.kubernetes.io/zone: west}
  - hostname: cp
    ipAddress: 192.0.2.2, 192.0.2.3
    controlPlane: true
    nodeLabels: {topology.kubernetes.io/zone: east}
  - {hostname: w1, ipAddress: 192.0.2.4}
  - {hostname: w2, ipAddress: 192.0.2.5, controlPlane: false}
  - {hostname: gpu, ipAddress: 192.0.2.6, nodeTaints: {gpu: "true:NoSchedule"}}
controlPlane:
  networkInterfaces:
    - {interface: eth0, vip: {ip: "${VIP}"}}
