#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# Every count comes from one kind of placement, and each pool answers for its own pods.
# shellcheck disable=SC2154,SC2016 # helpers sets the variables; jq has its own

load ../helpers

APPS='{name: apps, instanceType: t3.large, desiredCapacity: 5, volumeSize: 20}'

setup() {
    tmp=$BATS_TEST_TMPDIR
    dump=$tmp/dump.json
    eks=$tmp/eks.yaml
    tenant=$tmp/tenant.yaml
    file tenant.yaml <<<'sync: {toHost: {ingresses: {enabled: true}}}' # It has one replica.
}

eks() {
    file eks.yaml <<<"{apiVersion: eksctl.io/v1alpha5, kind: ClusterConfig,
  metadata: {name: c}, availabilityZones: [${2:-a, b, c}], managedNodeGroups: [$1]}"
}

# objects ITEMS: writes $dump. All nodes are in one zone.
objects() {
    jq -n 'def node($name; $cpu; $gi): {apiVersion: "v1", kind: "Node", metadata: {name: $name},
            status: {allocatable: {cpu: "\($cpu)", memory: "\($gi)Gi", pods: "110"}}};
        def pod($app; $node; $cpu): {apiVersion: "v1", kind: "Pod", metadata: {name: "\($app)-\($node)-\(.)"},
            spec: {nodeName: $node, containers: [{name: "c", resources: {requests: {cpu: $cpu}}}]}};
        {apiVersion: "v1", kind: "List", items: ['"$1"']}' | file dump.json
}

@test "law: equal types get equal counts, orders pass when followed, and pools stay apart" {
    tests/laws/equal_placement.py "$NINES" 1 12
}

@test "the orders hold on the recordings of kube-scheduler" {
    tests/oracle/least_nodes.py check "$NINES" tests/oracle/least_nodes.json
}

@test "a placement that passes today gets no order, although a fresh one needs more nodes" {
    # Eight small pods share a node, which leaves one empty for a large pod. Spread, they leave none.
    objects 'node("n\(range(4))"; 8; 32), (range(8) | pod("small"; "n0"; "1")), (0 | pod("large"; "n1", "n2"; "7500m"))'
    sized 0 '.order == null and .nodes_needed.node_loss > 4' "$dump"
    # A pod that never preempts would gain nothing from a higher priority.
    jq '(.items[] | select(.kind == "Pod")).spec.preemptionPolicy = "Never"' "$dump" | file never.json
    nines fleet "$BATS_TEST_TMPDIR/never.json"
    says "Enough nodes"
    says "The plan assumes that pods stay"
}

@test "a pod that needs a whole node leaves the others their count" {
    objects 'node("n\(range(4))"; 8; 32), (range(80) | pod("small"; "n0"; "100m")), (0 | pod("large"; "n1"; "8"))'
    sized 0 '.nodes_needed.node_loss == 4 or .nodes_needed.node_loss == 3' "$dump" --set host.margin=0%
    nines fleet "$dump" --charts "$tmp/c"
    says "The node counts assume that pods stay on their current nodes"
    grep -F "a large pod may not fit" "$tmp/c/headroom.svg"
}

@test "the headline names a large pod that finds no gap, but not one on full nodes" {
    objects 'node("n\(range(4))"; 8; 32), (0 | pod("small"; "n0", "n1", "n2"; "3"), pod("large"; "n3"; "6"))'
    nines fleet "$dump"
    says "your 4 nodes are not full, but their free capacity is too fragmented for a large pod of large-n3-0 during a node failure"
    objects 'node("n\(range(4))"; 8; 32), (0 | pod("small"; "n0", "n1", "n2"; "7"), pod("large"; "n3"; "6"))'
    nines fleet "$dump"
    says "run out of CPU"
}

@test "a pool of unknown load keeps its nodes in every what-if" {
    eks '{name: apps, instanceType: m5.2xlarge, desiredCapacity: 6},
  {name: gpu, instanceType: g5.12xlarge, desiredCapacity: 1, taints: [{key: gpu, effect: NoSchedule}]}'
    for flag in --node-sizes=c6i.2xlarge --vary=zones=2,3,4 --replicas=1,3; do
        answers 3 '[.decision.alternatives[].cluster.pools[] | select(.name == "gpu").nodes] | length > 1 and all(. == 1)' \
            fleet "$tenant" -f "$eks" --tenants 8 --workload cpu=4 --years 0.1 "$flag"
    done
}

@test "pools that share their pods need as many nodes in a new zone as one pool" {
    for groups in '{name: one, desiredCapacity: 4}' '{name: old, desiredCapacity: 2}, {name: new, desiredCapacity: 2}'; do
        eks "$groups" 'a, b' # The load fills 1.6 nodes.
        answers 0 '[.decision.alternatives[] | [.cluster.nodes, .chosen]] == [[4, false], [3, true]]' \
            fleet "$eks" --set host.usage=40% --vary zones=2,3
    done
}

@test "the headline says how many tenants fit, despite a single point of failure" {
    eks "$APPS"
    # Three nodes offer 3 * 1,780m, and a tenant requests 200m + 250m.
    local load=(-f "$eks" --workload "cpu=250m,memory=512Mi,pods=3" --years 0.1
        --set host.addons=null)
    nines fleet "$tenant" "${load[@]}" --tenants 1..30
    says "with up to 12 virtual clusters"
    says "Action For 13 virtual clusters, scale the apps pool from 5 to 6 nodes"
    says "the plan calls for 6 for 13 virtual clusters"
    nines fleet "$tenant" "${load[@]}" --tenants 1..8
    expect_code 3
    says "with up to 12 virtual clusters. Cause: the control plane has one replica"
}

@test "the fullness names ephemeral storage if that decides" {
    eks "$APPS"
    answers 3 '.decision.node_sets[-1].fullness | endswith("% ephemeral storage")' fleet "$tenant" -f "$eks" \
        --tenants 10 --workload pods=3,cpu=100m --set policies.limitRange.enabled=true --years 0.1
}

@test "the sums cover untainted servers, and pools that share their pods" {
    objects '(node("s\(range(3))"; 4; 16) | .metadata.labels["node-role.kubernetes.io/control-plane"] = "true"),
        node("big"; 16; 64), (0 | pod("a"; "s\(range(3))"; "2")), (range(4) | pod("b"; "big"; "2"))'
    answers 3 '.decision.headroom | .requested == 14 and .today == {nodes: 4, zones: 1, available: 28, after_failure: 12}' fleet "$dump"
    file host.yaml <<<'{apiVersion: nines/v1, kind: Host, zones: [a, b], usage: 60%,
  nodePools: [{name: old, count: 1, allocatable: {cpu: 4}}, {name: new, count: 1, allocatable: {cpu: 4}}]}'
    answers 3 '.decision.headroom | .today.nodes == 4 and .today.after_failure * 2 == .today.available' fleet "$tmp/host.yaml"
}

@test "unequal nodes are not given a new size, and a cluster on ARM needs no new images" {
    objects 'node("n0"; 8; 32), node("n1", "n2", "n3"; 8; 64), (0 | pod("a"; "n1", "n2", "n3"; "1"))'
    nines fleet "$dump"
    says "You could scale down the workers from 4 to 2 nodes."
    objects '(node("n\(range(4))"; 8; 32) | .metadata.labels["node.kubernetes.io/instance-type"] = "m7g.2xlarge"),
        (0 | pod("a"; "n1", "n2", "n3"; "1"))'
    nines fleet "$dump" --node-sizes m7g.xlarge
    says "Switch to m7g.xlarge"
    refute grep -q ARM <<<"$out"
}

@test "the most usage of an unknown load passes, and one percent more does not" {
    eks "$APPS"
    nines fleet "$eks"
    most=$(awk '$1 == "apps" { print $NF + 0 }' <<<"$out")
    sized 0 .passes "$eks" --set "host.usage=$most%"
    sized 3 '.passes | not' "$eks" --set "host.usage=$((most + 1))%"
}
