# 3 zones. main: 4 nodes of 8 vCPU, up to 7. batch: 1 on-demand and 2 spot nodes in one zone.
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: shop, region: eu-north-1, version: 1.30}
vpc:
  subnets:
    private:
      eu-north-1a: {id: subnet-1}
      eu-north-1b: {id: subnet-2}
      third: {id: subnet-3, az: eu-north-1c}
managedNodeGroups:
  - name: main
    instanceType: m6i.2xlarge
    privateNetworking: true
    desiredCapacity: 4
    maxSize: 7
    iam: {withAddonPolicies: {autoScaler: true}}
nodeGroups:
  - name: batch
    minSize: 3
    maxSize: 30
    subnets: [subnet-3]
    taints: {batch: "yes:NoSchedule"}
    instancesDistribution:
      instanceTypes: [r5.large, t3.medium]
      onDemandBaseCapacity: 1
      onDemandPercentageAboveBaseCapacity: 0
