#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# What runs in a dump is the load, only workers are bought, and fleet, place and report agree. Figures are worked out by hand.
# shellcheck disable=SC2154,SC2016 # helpers sets the variables; jq has its own

load helpers

# objects FILE EXPRESSION: a List. Node a1 is in zone a, and has 4 CPU. `workers` are two nodes in each of three zones.
objects() {
    jq -n 'def role: "node-role.kubernetes.io/control-plane";
        def node($name): {apiVersion: "v1", kind: "Node", spec: {providerID: "gce://p/z/n"},
            metadata: {name: $name, labels: {"kubernetes.io/hostname": $name, "topology.kubernetes.io/zone": $name[:1]}},
            status: {allocatable: {cpu: "4", memory: "16Gi", pods: "110", "ephemeral-storage": "99Gi"}}};
        def six: "a1", "a2", "b1", "b2", "c1", "c2";
        def workers: node(six);
        def box($cpu): {name: "c", image: "example/web", resources: {requests: {cpu: $cpu}}};
        def pod($app; $node; $cpu): {apiVersion: "v1", kind: "Pod", spec: {nodeName: $node, containers: [box($cpu)]}, status: {},
            metadata: {name: "\($app)-\($node)-\(.)", namespace: "shop", labels: {app: $app},
                ownerReferences: [{apiVersion: "apps/v1", kind: "ReplicaSet", name: "\($app)-5d8f"}]}};
        def deployment($app; $replicas; $cpu): {apiVersion: "apps/v1", kind: "Deployment", metadata: {name: $app, namespace: "shop"},
            spec: {replicas: $replicas, selector: {matchLabels: {app: $app}},
                template: {metadata: {labels: {app: $app}}, spec: {containers: [box($cpu)]}}}};
        def meshed: six as $n | range(3) | pod("web"; $n; "500m") | .spec.containers += [box("500m") + {name: "proxy"}];
        def apart: .spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution =
            [{topologyKey: "kubernetes.io/hostname", labelSelector: {matchLabels: .metadata.labels}}];
        def servers: ("a0", "b0", "c0") as $n | (node($n) | .metadata.labels[role] = ""),
            (pod("auth"; $n; "100m") | apart | .spec += {nodeSelector: {(role): ""}, tolerations: [{operator: "Exists"}]});
        {apiVersion: "v1", kind: "List", items: ['"$2"']}' | file "$1"
}

setup() {
    tmp=$BATS_TEST_TMPDIR
    dump=$tmp/dump.json
}

# answers CODE FILTER ARGUMENTS...
answers() {
    nines "${@:3}" -o json
    expect_code "$1"
    [ "$(jq "$2" <<<"$out")" = true ] || { echo "not $2: $(jq -c . <<<"$out")"; return 1; }
}

# sized CODE FILTER ARGUMENTS...: the filter holds for the first size of fleet.
sized() {
    answers "$1" ".sizes[0] | $2" fleet "${@:3}" -j 1 --method crude --years 1
}

@test "the workloads of a dump are load, as their Pods request it" {
    objects dump.json 'workers, meshed, deployment("web"; 18; "500m"), deployment("off"; 0; "1")'
    sized 3 '.virtual_clusters == 0 and .requested_share.cpu == 0.75 and .nodes_needed.zone_loss == 9' "$dump"
    nines fleet "$dump"
    out_has "shop/web (not enough CPU)"
    out_has "75% of the CPU"
    out_has "one node in each zone"
}

@test "a running workload that is asked for requests the larger of its template and its Pods" {
    objects dump.json 'workers, meshed, deployment("web"; 18; "500m")'
    sized 3 '.virtual_clusters == 1 and .requested_share.cpu == 0.75' "$dump" --tenants 1
    sized 3 '.virtual_clusters == 1 and .requested_share.cpu == 0.75' "$dump" --service web
    sized 0 '.requested_share.cpu == 0.25' "$dump" --vary replicas=6,12
    objects dump.json 'workers, meshed, deployment("web"; 18; "1200m")'
    sized 3 '.requested_share.cpu == 0.9' "$dump" --tenants 1
    objects dump.json 'workers, meshed'
    nines fleet "$dump" --service web
    expect_code 2
}

@test "a workload in a file of its own is the design, and those of the dump stay load" {
    objects dump.json 'workers, meshed, deployment("web"; 18; "500m")'
    objects new.json 'deployment("new"; 3; "500m")'
    sized 3 '.virtual_clusters == 2 and .requested_share.cpu == 21 / 24' "$tmp/new.json" -f "$dump" --tenants 2
    answers 0 '.bindings | keys == [range(3) | "shop/new-\(.)"]' place "$tmp/new.json" -f "$dump"
}

@test "a workload without Pods is the design if none runs, and else is named" {
    objects dump.json 'workers, meshed, deployment("new"; 3; "1")'
    sized 3 '.virtual_clusters == 1 and .requested_share.cpu == 21 / 24' "$dump"
    objects dump.json 'workers, meshed, deployment("web"; 18; "500m"), deployment("new"; 3; "1")'
    nines fleet "$dump"
    out_has "without Pods (new)"
}

@test "control plane nodes and their load never grow" {
    local idle='all(.growth.months[]; .nodes_needed == {fit: 6, node_loss: 6, zone_loss: 6})'
    local three='(("a1", "b1", "c1") as $n | node($n), pod("web"; $n; "100m"))'
    for taints in '[{key: role, effect: "NoSchedule"}]' '[]'; do
        objects dump.json "$three"', (servers | select(.kind == "Node").spec.taints = '"$taints"')'
        answers 0 "$idle and .sizes[0].worst_node.pods_refused_by_rules == 1" fleet "$dump" --growth 5%/month
    done
    nines fleet "$dump"
    out_has "shop/auth runs only on control plane nodes"
}

@test "a pod that runs on a tainted control plane node does not grow, though a worker would take it" {
    objects dump.json 'workers, (node("a0") | .metadata.labels[role] = "" | .spec.taints = [{key: role, effect: "NoSchedule"}]),
        (pod("dns"; "a0"; "1") | .spec.tolerations = [{operator: "Exists"}])'
    answers 0 '[.sizes[].requested_share.cpu] == [1 / 28, 1 / 28]' fleet "$dump" --growth 10%/month
}

@test "a Pending pod that no empty node would take is named" {
    objects dump.json 'workers, pod("web"; "a1"; "1"), pod("huge"; null; "5")'
    nines fleet "$dump"
    expect_code 0
    out_has "(shop/huge)"
}

@test "in a cluster of control plane nodes alone, only the pods that ask for that role wait" {
    objects dump.json servers
    sized 0 '.nodes_needed.zone_loss == 3' "$dump"
    objects dump.json 'servers, (("a0", "b0", "c0") as $n | pod("web"; $n; "3"))'
    sized 3 '.nodes_needed.zone_loss == 6' "$dump"
}

@test "a pod that one more worker would take counts, and the screen names its rule" {
    objects dump.json 'workers, (six as $n | pod("web"; $n; "100m") | apart)'
    sized 3 '.nodes_needed.node_loss == 9 and .worst_node.short_of == "nodes (anti-affinity)"' "$dump"
    nines fleet "$dump"
    out_has "shop/web stays Pending (not enough nodes for anti-affinity)"
}

@test "terminating Pods are no load, and leave their place to those that wait for it" {
    objects dump.json 'workers, (pod("web"; "a1"; "3") | apart | .metadata.deletionTimestamp = "2026-01-01T00:00:00Z"),
        (pod("web"; null; "3") | apart)'
    sized 0 '.requested_share.cpu == 3 / 24' "$dump"
}

@test "a dump's priorities decide who stays Pending, in fleet and in place" {
    # Without zone a, db fits on b1 only in place of two pods of web.
    local cluster='node("a1", "b1"), (range(4) | pod("web"; "b1"; "1")), (pod("db"; "a1"; "2") | .spec.priority = 1000'
    objects dump.json "$cluster)"
    sized 3 '.zones[0] | .pods_preempted == 2 and .without_room_by_priority == [{priority: 0, pods: 2}]' "$dump"
    answers 0 '.headroom | .reserves.zone_loss == false and (.losses[] | select(.zone == "a") | .podsPending == 2)' \
        place "$dump" --headroom
    objects dump.json "$cluster"' | .spec.preemptionPolicy = "Never")'
    sized 3 '.zones[0] | .pods_preempted == 0 and .without_room_by_priority == [{priority: 1000, pods: 1}]' "$dump"
}

@test "a design's pod evicts placeholders of negative priority" {
    objects dump.json 'node("a1", "b1"), (("a1", "b1") as $n | pod("spare"; $n; "3500m") | .spec.priority = -1)'
    objects new.json 'deployment("new"; 2; "500m")'
    sized 3 '.zones[0] | .pods_preempted == 1 and .without_room_by_priority == [{priority: -1, pods: 2}]' "$tmp/new.json" -f "$dump"
}

@test "a what-if on a dump invents no design in place" {
    objects dump.json 'workers, meshed'
    answers 0 '.headroom | .reserves.zone_loss and .virtualClusters == null' place "$dump" --set host.whatIf.nodes=3 --headroom
    answers 3 '[.pods[].result] == [range(6) | "pending"]' place "$dump" --set host.whatIf.nodes=1
}

@test "a report on a plain cluster has the answer of fleet, and its chart" {
    objects dump.json 'workers, meshed, deployment("web"; 18; "500m")'
    nines report "$dump" --growth 5%/month -O "$tmp/page.html" --charts "$tmp/charts"
    expect_code 0
    grep -q "You need 9 nodes now" "$tmp/page.html"
    grep -q "<svg" "$tmp/page.html"
    [ -s "$tmp/charts/capacity.svg" ]
    nines report configs/designs/guide.yaml -f "$dump" --growth 5%/month -O "$tmp/page.html"
    expect_code 2
}

@test "the chart of a plain cluster begins at today's load" {
    objects dump.json 'workers, meshed'
    answers 3 '[.growth.points[].load_factor] == [1, 1.25, 1.5, 1.75, 2]' fleet "$dump" --charts "$tmp/charts"
    nines report "$dump" --node-sizes 8x32Gi -O "$tmp/page.html"
    expect_code 0
}

@test "fleet agrees with the recordings of kube-scheduler" {
    tests/oracle/zone_room.py check "$NINES" tests/oracle/zone_room.json
}

@test "the laws of capacity hold for random dumps" {
    mark_long
    tests/cli/dump_laws.py "$NINES" 1 8
}
