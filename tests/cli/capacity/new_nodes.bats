#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# A pod lacks room if a new node would take it. If none would, the closest one says why.
# shellcheck disable=SC2154,SC2016 # helpers sets the variables; jq has its own

load ../helpers

setup() {
    tmp=$BATS_TEST_TMPDIR
}

DEFINITIONS='def host: "kubernetes.io/hostname";
    def zone: "topology.kubernetes.io/zone";
    def among($key): {topologyKey: $key, labelSelector: {matchLabels: {app: "a"}}};
    def apart($key): .affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution = [among($key)];
    def spread($key): .topologySpreadConstraints = [among($key) + {maxSkew: 1, whenUnsatisfiable: "DoNotSchedule"}];
    def port: .containers[0].ports = [{containerPort: 80, hostPort: 80}];
    def on($names): .affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms =
        [{matchExpressions: [{key: host, operator: "In", values: $names}]}];
    def spec($cpu): {containers: [{name: "c", image: "c", resources: {requests: {cpu: $cpu, memory: "1Gi"}}}]};
    def pod($app; $n; $spec): {apiVersion: "v1", kind: "Pod", spec: ($spec + {nodeName: "n\($n)"}),
        metadata: {name: "\($app)-\($n)", namespace: "shop", labels: {app: $app}}};
    def owned($kind): .metadata.ownerReferences = [{kind: $kind, name: .metadata.labels.app, controller: true}];
    def workload($kind; $spec): {apiVersion: "apps/v1", kind: $kind, metadata: {name: "a"},
        spec: {replicas: 3, selector: {matchLabels: {app: "a"}}, template: {metadata: {labels: {app: "a"}}, spec: $spec}}};
    def node($n; $zones): {apiVersion: "v1", kind: "Node", metadata: {name: "n\($n)", labels: {(host): "n\($n)", (zone): "z\($n % $zones)"}},
        status: {allocatable: {cpu: "8", memory: "32Gi", pods: "110"}}};'

# objects FILE EXPRESSION: writes the objects of a jq expression as a list.
objects() {
    jq -n "$DEFINITIONS"' {apiVersion: "v1", kind: "List", items: ['"$2"']}' >"$tmp/$1"
}

# counts CODE N+1 ZONE-TOLERANT ARGUMENT...
counts() {
    sized "$1" ".nodes_needed | [.node_loss, .zone_loss] == [$2, $3]" "${@:4}"
}

@test "a saving keeps the node that pods with anti-affinity move to" {
    objects dump.json 'node(range(5); 1), (pod("a"; range(5); spec("500m") | apart(host)) | owned("ReplicaSet"))'
    answers 0 '.decision.saving.nodes == 3' fleet "$tmp/dump.json" --pods a:replicas=2
    answers 3 '.decision.order.nodes == 6' fleet "$tmp/dump.json"
}

@test "each rule that a new node meets gets one, in a dump and in a manifest" {
    objects nodes.json 'node(range(9); 3)'
    # Three replicas on 9 nodes in 3 zones: the rule, N+1, and the count for a zone outage.
    for row in 'apart(host) 4 6' 'port 4 6' 'apart(zone) 6 6' 'spread(zone) 6 6'; do
        read -r rule for_node for_zone <<<"$row"
        objects dump.json "node(range(9); 3), pod(\"a\"; range(3); spec(\"1\") | $rule)"
        counts 0 "$for_node" "$for_zone" "$tmp/dump.json"
        objects app.json "workload(\"Deployment\"; spec(\"1\") | $rule)"
        answers 0 ".decision.saving.nodes == $for_zone" fleet "$tmp/app.json" -f "$tmp/nodes.json" \
            --usage 1% --years 1 --method crude
    done
}

@test "a zonal volume needs a second node in its zone" {
    objects dump.json 'node(range(9); 3),
        pod("a"; 0; spec("1") | .volumes = [{name: "v", persistentVolumeClaim: {claimName: "v"}}])'
    counts 0 4 6 "$tmp/dump.json"
}

@test "no node is bought for a pod that lists its nodes, or that Kubernetes does not replace" {
    objects dump.json 'node(range(3); 1), pod("a"; range(3); spec("1") | apart(host) | on(["n0", "n1", "n2"]))'
    sized 0 '.worst_node.pods_refused_by_rules == 1' "$tmp/dump.json"
    objects nodes.json 'node(range(3); 1)'
    for workload in 'workload("StatefulSet"; spec("1") | apart(host))' \
        'workload("Deployment"; spec("1") | apart(host) | on(["n0", "n1", "n2"]))'; do
        objects app.json "$workload"
        sized 0 '.worst_node.pods_without_room == 0' "$tmp/app.json" -f "$tmp/nodes.json"
    done
}

@test "a pod that does not fit beside the DaemonSets is named" {
    objects dump.json 'node(range(4); 1), (pod("agent"; range(4); spec("500m")) | owned("DaemonSet")),
        (pod("runner"; range(4); spec("7")) | owned("ReplicaSet"))'
    nines fleet "$tmp/dump.json" --pods agent:cpu=1500m --survive none
    expect_code 3
    says "shop/runner does not fit on a new node (not enough CPU)"
}

@test "nodes without a GPU do not explain a pod that needs two" {
    file eks.yaml <<<'{apiVersion: eksctl.io/v1alpha5, kind: ClusterConfig, metadata: {name: p}, managedNodeGroups: [
        {name: system, instanceType: m6i.large, desiredCapacity: 2}, {name: gpu, instanceType: g5.xlarge, desiredCapacity: 1}]}'
    nines fleet "$tmp/eks.yaml" --pods llm:replicas=2,gpu=2,cpu=2,memory=8Gi
    expect_code 3
    says "llm does not fit on a new node (not enough GPUs)"
    objects app.json 'workload("Deployment"; spec("2") | .containers[0].resources.limits["nvidia.com/gpu"] = "2")'
    sized 3 '.designs[0].short_of == "an extended resource"' "$tmp/app.json" -f "$tmp/eks.yaml"
}

@test "a few cents do not buy burstable nodes" {
    answers 0 '[.decision.alternatives[] | select(.chosen).name] == ["e2-standard-4"]' \
        fleet --node-sizes e2-medium,e2-standard-4 --pods web:replicas=24,cpu=300m,memory=512Mi
}

@test "the slides repeat a decimal as it was typed, and call the workers so" {
    objects dump.json 'node(range(1; 3); 1), pod("a"; range(1; 3); spec("5")),
        (node(0; 1) | "node-role.kubernetes.io/control-plane" as $role |
            .metadata.labels[$role] = "" | .spec.taints = [{key: $role, effect: "NoSchedule"}])'
    nines fleet "$tmp/dump.json" --pods web:replicas=2,cpu=0.1,memory=1Gi --charts "$tmp/deck"
    grep -q 'web:replicas=2,cpu=0.1,memory=1Gi' "$tmp/deck/basis.svg"
    grep -q '2 workers in 1 zone' "$tmp/deck/headroom.svg"
}

@test "a typed DaemonSet replaces the assumed one of its name" {
    # A t3.medium has 17 pod slots.
    local full=(fleet --node-type t3.medium --survive none --pods "app:replicas=15,cpu=50m,memory=64Mi")
    local each=replicas=each,cpu=50m,memory=0
    nines "${full[@]}" --pods "aws-node:$each" --pods "kube-system/kube-proxy:$each"
    says 'You need 1 node '
    nines "${full[@]}" --pods "aws-node:$each" --pods "logs:$each"
    says 'You need 2 nodes '
}
