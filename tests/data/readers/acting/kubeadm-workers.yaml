# SPDX-License-Identifier: GPL-3.0-or-later
{apiVersion: controlplane.cluster.x-k8s.io/v1beta1, kind: KubeadmControlPlane, metadata: {name: head}, spec: {version: v1.33.0}}
---
{apiVersion: cluster.x-k8s.io/v1beta1, kind: Cluster, metadata: {name: shop}, spec: {controlPlaneRef: {name: head}}}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachinePool
metadata: {name: pool}
spec:
  clusterName: shop
  replicas: 3
  template: {metadata: {}, spec: {version: v1, infrastructureRef: {kind: AWSMachinePool, name: pool}}}
---
{apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSMachinePool, metadata: {name: pool}, spec: {awsLaunchTemplate: {instanceType: m6i.large}}}
---
{apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kind: KubeadmConfig, metadata: {name: gpu}, spec: {joinConfiguration: {nodeRegistration: {taints: [{key: gpu, effect: NoSchedule}]}}}}
---
controlPlane: {}
#> KubeadmControlPlane version: v1.33.0 => v1.31.0
#! MachineDeployment clusterName: clusterName: shop => clusterName: other
#> MachineDeployment replicas: replicas: 3 => replicas: 4
#> MachineDeployment failureDomains: clusterName: shop => failureDomains: [a, b]
#> MachineDeployment template.metadata.labels: metadata: {} => metadata: {labels: {node-role.kubernetes.io/db: ""}}
#> MachineDeployment template.spec.failureDomain: version: v1, => failureDomain: b,
#> MachineDeployment template.spec.infrastructureRef: AWSMachinePool, name: pool => AWSMachinePool, name: other
#> MachineDeployment template.spec.bootstrap: version: v1, => bootstrap: {configRef: {kind: KubeadmConfig, name: gpu}},
#> AWSMachinePool availabilityZones: awsLaunchTemplate => availabilityZones: [a, b], awsLaunchTemplate
#> AWSMachinePool awsLaunchTemplate: m6i.large => m6i.xlarge
#> AWSMachinePool minSize: awsLaunchTemplate => minSize: 2, awsLaunchTemplate
#> AWSMachinePool maxSize: awsLaunchTemplate => maxSize: 4, awsLaunchTemplate
#> ProviderMachine rootVolume.size: m6i.large => m6i.large, rootVolume: {size: 20}
#> ProviderMachine osDisk.diskSizeGB: m6i.large => m6i.large, osDisk: {diskSizeGB: 20}
#> ProviderMachine rootDeviceSize: m6i.large => m6i.large, rootDeviceSize: 20
#> ProviderMachine diskGiB: m6i.large => m6i.large, diskGiB: 20
