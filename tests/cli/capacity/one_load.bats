#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# A share, a total, --pods, tenants and a dump are one load. What it leaves unknown is never zero.
# shellcheck disable=SC2154 # helpers sets the variables

load ../helpers

setup() {
    dump=$BATS_TEST_TMPDIR/dump.yaml
}

# nodes: three nodes of 8 CPUs, one in each zone.
nodes() {
    for i in 0 1 2; do
        echo "--- {apiVersion: v1, kind: Node, metadata: {name: n$i, labels: {topology.kubernetes.io/zone: z$i}},
            status: {allocatable: {cpu: 8, memory: 32Gi, pods: 110}}}"
    done
}

# web [SPEC]: those nodes with two Pods of 2 CPUs each.
web() {
    nodes
    for i in 0 1 2 3 4 5; do
        echo "--- {apiVersion: v1, kind: Pod, metadata: {name: web-$i, namespace: shop, labels: {app: web},
            ownerReferences: [{kind: ReplicaSet, name: web}]}, status: {phase: Running}, spec: {nodeName: n$((i % 3)),
            containers: [{name: web, resources: {requests: {cpu: 2}}}], ${1:-}}}"
    done
}

# quota NAMESPACE HARD [USED]
quota() {
    echo "--- {apiVersion: v1, kind: ResourceQuota, metadata: {name: team, namespace: $1},
        spec: {hard: {$2}}, status: {used: {${3:-}}}}"
}

# exits CODE ARGUMENTS...
exits() {
    nines fleet "${@:2}"
    expect_code "$1"
}

@test "law: a share, a total and a dump of equally small pods get one decision" {
    tests/laws/one_load.py "$NINES" 1 9
}

@test "one large pod beside a specified load needs a priority, and no node" {
    for load in --usage=55% --requests=cpu=25.8,memory=94Gi; do
        answers 3 '.decision | .higher_priority.is_recommended and .higher_priority.nodes == 12' \
            fleet --nodes 12 --node-type m6i.xlarge "$load" --pods search:replicas=1,cpu=2,memory=8Gi
    done
}

@test "a request that a new workload omits is unknown, whatever else the load has" {
    chosen='[.decision.alternatives[] | select(.chosen).name]'
    types=(fleet --node-sizes "r6i.xlarge,c6i.xlarge")
    answers 4 "$chosen == [\"r6i.xlarge\"]" "${types[@]}" --pods web:replicas=40,cpu=500m
    answers 4 "$chosen == [\"r6i.xlarge\"]" "${types[@]}" --pods web:replicas=40,cpu=500m \
        --pods tiny:replicas=1,cpu=1m,memory=1Mi
    answers 0 "$chosen == [\"c6i.xlarge\"]" "${types[@]}" --pods web:replicas=40,cpu=500m,memory=0
    web | file dump.yaml
    exits 4 "$dump" --pods api:replicas=1,memory=1Gi
    says "the workload api has no CPU requests"
}

@test "added pods make no unknown load known, and are never today's" {
    nodes | file dump.yaml
    pods=(--pods "api:replicas=4,cpu=2,memory=1Gi")
    exits 4 "$dump" "${pods[@]}"
    refute grep -qi today <<<"$out"
    exits 4 "$dump" "${pods[@]}" --usage cpu=10%
    exits 0 "$dump" "${pods[@]}" --usage 0%
    # These pods alone are too many.
    exits 3 "$dump" --pods api:replicas=9,cpu=2,memory=1Gi
    refute grep -qiE 'today|currently|already' <<<"$out"
}

@test "added pods make no unknown pool known" {
    file host.yaml <<'EOF'
apiVersion: nines/v1
kind: Host
nodePools:
  - {name: apps, count: 1, usage: 10%}
  - {name: ci, count: 3, taints: [{key: ci, effect: NoSchedule}]}
EOF
    pods=(fleet "$BATS_TEST_TMPDIR/host.yaml" --pods)
    answers 4 '.decision.saving == null' "${pods[@]}" build:replicas=2,cpu=100m,memory=1Gi,pool=ci
    answers 0 true "${pods[@]}" build:replicas=2,cpu=100m,memory=1Gi
}

@test "tenants without a file size a new cluster" {
    answers 3 '.decision | .is_new_cluster and .order.nodes == 6' \
        fleet --node-type m6i.2xlarge --tenants 20 --workload cpu=1,memory=2Gi --years 1 --method crude
    nines fleet --node-type m6i.2xlarge --workload cpu=1,memory=2Gi
    says "Create 3 m6i.2xlarge nodes"
}

@test "an init container keeps its request" {
    web 'initContainers: [{name: migrate, resources: {requests: {cpu: 3}}}]' | file dump.yaml
    # Two pods of 3 CPUs fit on a node, so three nodes must be left.
    answers 3 '.decision.order.nodes == 6' fleet "$dump" --pods web:cpu=500m
}

@test "a value with a sign is a difference" {
    web | file dump.yaml
    most='.decision.changes.workloads[0].most'
    answers 3 "$most.replicas == 9" fleet "$dump" --pods web:replicas=+3
    answers 3 "$most.cpu == 3" fleet "$dump" --pods web:cpu=+1
    answers 0 "$most == {replicas: 4, cpu: 1.5, memory: 1073741824, gpu: 0}" \
        fleet "$dump" --pods web:replicas=-2,cpu=-500m,memory=+1GB
    answers 0 '.decision.changes.workloads[0] | [.least, .most | .replicas] == [5, 8]' \
        fleet "$dump" --vary web:replicas=-1,+2
    exits 2 "$dump" --pods web:replicas=-7
    exits 2 "$dump" --pods wab:replicas=+3,cpu=1
    exits 2 "$dump" --vary web:replicas=+1..+3
}

@test "a ResourceQuota that refuses the changed pods leaves no pass" {
    { web; quota shop 'pods: 7, requests.cpu: 14' 'requests.cpu: 13'; quota lab 'pods: 0'; } | file dump.yaml
    exits 0 "$dump" --pods web:replicas=7,cpu=1
    exits 4 "$dump" --pods web:replicas=8,cpu=1
    says "allows pods: 7, but its namespace would need 8"
    exits 0 "$dump" --pods web:replicas=8,cpu=1 --set host.assumeQuotasRaised=true
    # A pod that the dump lacks takes 1 CPU of the quota.
    exits 4 "$dump" --pods web:replicas=7
    exits 4 "$dump" --pods lab/api:replicas=1,cpu=1,memory=1Gi
    exits 3 "$dump" --pods web:replicas=12
    says "allows pods: 7"
    # The quota is also read beside a workload, and blames no change that takes less of it.
    {
        web
        quota shop 'pods: 4'
        echo "--- {apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: shop}, spec: {replicas: 6,
            selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web}]}}}}"
    } | file dump.yaml
    exits 0 "$dump" --pods web:replicas=5
    exits 4 "$dump" --pods web:replicas=7
}

@test "replicas=each takes room on every node, as the manifest of a DaemonSet does" {
    # A node offers 7.82 CPUs, so it holds five of these pods, or four beside the DaemonSet.
    pods=(fleet --node-type Standard_D8as_v5 --pods "a:replicas=10,cpu=1500m,memory=3Gi")
    answers 0 '.decision.order.nodes == 3' "${pods[@]}"
    answers 0 '.decision | .order.nodes == 6 and .changes.workloads[1].is_per_node' \
        "${pods[@]}" --pods logs:replicas=each,cpu=400m,memory=1Gi
    valid configs/schema/nines-fleet-v1.schema.json "$BATS_TEST_TMPDIR/out"
    echo "{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: logs}, spec: {selector: {matchLabels: {app: logs}},
        template: {metadata: {labels: {app: logs}}, spec: {containers: [{name: c, resources: {requests: {cpu: 400m}}}]}}}}" |
        file logs.yaml
    nines "${pods[@]}" "$BATS_TEST_TMPDIR/logs.yaml"
    says "6 nodes"
    refute grep -qi 'no DaemonSets' <<<"$out"

    # Two nodes are left for 12 CPUs.
    web | file dump.yaml
    exits 0 "$dump" --pods logs:replicas=each,cpu=2,memory=1Gi
    exits 3 "$dump" --pods logs:replicas=each,cpu=2100m,memory=1Gi
    exits 2 "$dump" --pods logs:replicas=each,cpu=9,memory=1Gi
    exits 2 "$dump" --pods logs:replicas=each,gpu=1
    exits 2 "$dump" --pods web:replicas=each
}

# kube-scheduler 1.34.3 placed these pods, and each zone then failed in turn. No pod stayed Pending
# on either order. With the DaemonSet on three nodes, two did in every outage.
@test "an order with a DaemonSet is the least that holds on the real scheduler" {
    pods=(fleet --node-type 8x32Gi --pods "api:replicas=10,cpu=1500m,memory=3Gi")
    answers 0 '.decision.order.nodes == 3' "${pods[@]}"
    answers 0 '.decision.order.nodes == 6' "${pods[@]}" --pods logs:replicas=each,cpu=1,memory=1Gi
}

@test "apart=node takes a node for each pod" {
    web | file dump.yaml
    answers 3 '.sizes[0].nodes_needed.fit == 6 and .decision.changes.workloads[0].is_apart' \
        fleet "$dump" --pods web:apart=node
    answers 0 '.sizes[0].nodes_needed.fit == 50' \
        fleet --node-type m6i.xlarge --survive none --pods web:replicas=50,cpu=10m,memory=10Mi,apart=node
    exits 2 "$dump" --pods web:apart=zone
}

@test "smaller nodes must save beside ordinary DaemonSets, unless the real ones are known" {
    chosen='[.decision.alternatives[] | select(.chosen).cluster.nodes]'
    today=(fleet --nodes 6 --node-type 4x16Gi=0.2/h --usage "cpu=60%,memory=17%" --node-sizes)
    answers 0 "$chosen == [6]" "${today[@]}" 2x8Gi=0.09/h
    answers 0 "$chosen == [12]" "${today[@]}" 2x8Gi=0.06/h
    answers 0 "$chosen == [12]" "${today[@]}" 2x8Gi=0.09/h --pods logs:replicas=each,cpu=50m,memory=64Mi
}
