# The PodDisruptionBudget that vCluster's chart cannot make for a deployed etcd.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: etcd}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: vcluster-etcd}}}
