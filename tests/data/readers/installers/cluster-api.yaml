# 5 control-plane nodes in 2 zones of AWS, and 4 workers.
apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata: {name: blue}
spec:
  controlPlaneRef: {kind: KubeadmControlPlane, name: blue-cp}
  infrastructureRef: {kind: AWSCluster, name: blue}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta1
kind: KubeadmControlPlane
metadata: {name: blue-cp}
spec:
  replicas: ${COUNT:=5}
  version: v1.33.2
  machineTemplate:
    infrastructureRef: {kind: AWSMachineTemplate, name: blue}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSCluster
metadata: {name: blue}
spec: {network: {vpc: {availabilityZoneUsageLimit: 2}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata: {name: blue}
spec: {template: {spec: {instanceType: c6i.4xlarge}}}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata: {name: blue-md}
spec:
  clusterName: blue
  replicas: 4
  template:
    spec:
      failureDomain: a
      infrastructureRef: {kind: AWSMachineTemplate, name: blue}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: cni}
