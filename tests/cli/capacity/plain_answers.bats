#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# The table shows today's cluster, and each answer says what to do.
# shellcheck disable=SC2154 # helpers sets the variables

load ../helpers

# eks ZONES GROUPS: writes $eks.
eks() {
    eks=$BATS_TEST_TMPDIR/eks.yaml
    file eks.yaml <<<"{apiVersion: eksctl.io/v1alpha5, kind: ClusterConfig, metadata: {name: p},
        availabilityZones: [$1], managedNodeGroups: [$2]}"
}

# objects ITEMS: writes $dump.
objects() {
    dump=$BATS_TEST_TMPDIR/dump.json
    # shellcheck disable=SC2016 # jq has its own variables
    jq -n 'def node($name; $cpu; $gi): {apiVersion: "v1", kind: "Node", metadata: {name: $name},
            status: {allocatable: {cpu: "\($cpu)", memory: "\($gi)Gi", pods: "110"}}};
        def server: .metadata.labels["node-role.kubernetes.io/control-plane"] = "true";
        def pod($node; $mcpu; $gi): {apiVersion: "v1", kind: "Pod", metadata: {name: "\($node)-\(.)"}, spec: {nodeName: $node,
            containers: [{name: "c", resources: {requests: {cpu: "\($mcpu)m", memory: "\($gi)Gi"}}}]}};
        {apiVersion: "v1", kind: "List", items: ['"$1"']}' >"$dump"
}

@test "law: each count of a headline is in the table" {
    tests/laws/capacity_answers.py "$NINES" headline 1 20
}

@test "law: an answer without an action has enough nodes, or says what to do" {
    tests/laws/capacity_answers.py "$NINES" action 1 30
}

@test "today's cluster is a row beside the counts, the months and the alternatives" {
    # The load fills 7.2 nodes of $280.51.
    local cluster=(fleet --nodes 24 --node-type m5.2xlarge --zones 3)
    nines "${cluster[@]}" --usage 30%
    says 'Today 24 30% 31% 45% $6,732 To tolerate a node failure 9 80% 90% 120% $2,525 > To tolerate a zone outage 12 60% 65% 90% $3,366'
    nines "${cluster[@]}" --usage 30% --vary zones=2,3
    says 'Today (3 zones) 24 - 45% $6,732'
    nines "${cluster[@]}" --usage 30% --vary nodes=3,4
    says 'Today 24 9 12 45% zone outage $6,732'
    nines "${cluster[@]}" --usage 80% --growth 1%/month
    says 'today 100% - - 24 120% $6,732 > 0 100%'
}

@test "every node brings its DaemonSets, and today's nodes do not change the size of the pods" {
    local nodes

    # A t3.medium has 15 slots beside its 2 DaemonSets. So 52 pods fill 4 nodes.
    eks 'a, b' '{name: main, instanceType: t3.medium, desiredCapacity: 4}'
    sized 3 '.nodes_needed == {fit: 4, node_loss: 5, zone_loss: 8}' "$eks" --requests cpu=2,memory=6Gi,pods=52
    # An r5.xlarge holds 4 pods of 7Gi, and an m5.xlarge 4 of 3Gi.
    for nodes in 13 15 20; do
        sized 0 '.nodes_needed.fit == 13' --nodes $nodes --node-type r5.xlarge --requests cpu=25,memory=350Gi,pods=50 --survive none
    done
    sized 3 '.nodes_needed.node_loss == 10' --nodes 9 --node-type m5.xlarge --zones 1 --requests cpu=16,memory=99Gi,pods=33
    # A t3.micro has 2 such slots, and a new cluster has no DaemonSets to subtract.
    sized 0 '.nodes_needed == {fit: 6, node_loss: 7, zone_loss: 9}' --node-type t3.micro --requests cpu=1,memory=1Gi,pods=12
}

@test "a type that holds no pod is a row, beside the types that do" {
    local rivals load=(--requests "cpu=2,memory=12Gi,pods=12" --survive node)

    # A t3.medium holds 3 pods of 1Gi, and a t3.large 6.
    eks 'a, b' '{name: main, instanceType: t3.micro, desiredCapacity: 2}'
    for rivals in --node-sizes=t3.medium,t3.large --vary=nodeType=t3.medium,t3.large; do
        answers 3 '.decision | .order.nodes == 5 and ([.alternatives[].cluster.nodes] | sort) == [null, 3, 5]' \
            fleet "$eks" "${load[@]}" "$rivals"
        answers 3 '.decision.order.nodes == 5' fleet --nodes 2 --node-type t3.micro "${load[@]}" "$rivals"
    done
    answers 3 '.decision.order == null' fleet "$eks" "${load[@]}"
}

@test "tenants without a host get a new cluster of the cheapest type" {
    echo 'sync: {fromHost: {nodes: {enabled: true}}}' | file values.yaml
    nines fleet "$BATS_TEST_TMPDIR/values.yaml" --tenants 40 --node-sizes m6i.2xlarge,m6i.xlarge -o json
    jq -e '.decision | .is_new_cluster and [.alternatives[] | [.name, .chosen]] == [["m6i.xlarge", true], ["m6i.2xlarge", false]]' <<<"$out"
    # A usage is a share of the assumed nodes, so these stay.
    echo '{apiVersion: nines/v1, kind: Host, usage: 75%}' | file host.yaml
    nines fleet "$BATS_TEST_TMPDIR/values.yaml" -f "$BATS_TEST_TMPDIR/host.yaml" --tenants 4 --node-sizes m6i.xlarge -o json
    jq -e '.decision.is_new_cluster == false' <<<"$out"
}

@test "a pool's minimum is named even if no failure is asked for" {
    eks 'a, b' '{name: main, instanceType: m5.2xlarge, desiredCapacity: 6, minSize: 6}'
    nines fleet "$eks" --usage 60% --survive none --node-sizes m6a.2xlarge
    says "to run the load and keep the pools' minimum sizes"
}

@test "today's nodes compete with the typed numbers, and the JSON says which are enough" {
    local cluster=(fleet --nodes 54 --node-type r5.xlarge --usage 50%) # The load fills 27 nodes.

    answers 3 '.decision | [.alternatives[] | [.cluster.nodes, .cluster.is_enough, .chosen]] ==
        [[36, false, false], [42, true, true], [54, true, false]] and .node_sets[2].role == "today"' \
        "${cluster[@]}" --vary nodes=12,14
    answers 3 '.decision.alternatives | map(select(.chosen).cluster.nodes) == [54]' "${cluster[@]}" --vary nodes=12,13
    answers 0 '.decision.node_sets[0] | .role == "today" and .nodes == 54' "${cluster[@]}" --vary spot=25%,50%
}

@test "a range of tenants has its orders in the JSON" {
    echo 'sync: {fromHost: {nodes: {enabled: true}}}' | file values.yaml
    nines fleet "$BATS_TEST_TMPDIR/values.yaml" --nodes 3 --node-type m6i.xlarge --tenants 2..90 -o json
    valid configs/schema/nines-fleet-v1.schema.json "$BATS_TEST_TMPDIR/out"
    jq -e '.decision | .orders != [] and [.schedule[].cluster.nodes | tostring] == [.rows[].cells["nodes planned"]] and
        [.schedule[].tenants | tostring] == [.rows[].name]' <<<"$out"
}

@test "--survive none sizes for the load alone, and says what a node failure does" {
    # The load fills 4.95 nodes.
    local cluster=(--nodes 9 --node-type m6i.2xlarge --usage 55%)
    answers 0 '.decision.saving.nodes == 5' fleet "${cluster[@]}" --survive none
    answers 0 '.decision.saving.nodes == 6' fleet "${cluster[@]}" --survive none --survive node
    answers 0 '.decision.saving.nodes == 6' fleet "${cluster[@]}" --survive node --survive none
    nines fleet "${cluster[@]}" --survive none
    says "On 5 nodes, a node failure can leave pods Pending"
    says "Headroom for that takes 6 nodes"
    # It fills 9.4 nodes in month 11.
    answers 3 '.decision.orders | map([.month, .cluster.nodes]) == [[11, 10]]' \
        fleet "${cluster[@]}" --survive none --growth 6%/month
    answers 0 '.decision.order.nodes == 1' fleet --node-type 8x32Gi --requests cpu=3,memory=4Gi --survive none
    answers 3 '.decision.order.nodes == 4' fleet --nodes 3 --node-type 8x32Gi --requests cpu=30,memory=4Gi --survive none
}

@test "a single server gets no order until its load no longer fits" {
    objects '(node("s"; 8; 32) | server), (range(12) | pod("s"; 200; 1))'
    answers 3 '.decision.order == null and .sizes[0].order == null' fleet "$dump"
    nines fleet "$dump"
    says "adding workers will not help"
    says "Option Run 3 control plane nodes"
    # 12Gi exceed 32Gi in month 11.
    answers 3 '.decision.orders | map([.month, .cluster.nodes]) == [[11, 2]]' fleet "$dump" --growth 10%/month
    objects 'node("w"; 8; 32), (range(12) | pod("w"; 200; 1))'
    answers 3 '.decision.order.nodes == 2' fleet "$dump"
}

@test "a bottleneck is named only if fewer nodes would run out of something" {
    nines fleet --nodes 1 --node-type m6i.large --usage 50%
    says "COST/MO Today 1 " # The cost is the last column.
    nines fleet --nodes 3 --node-type m6i.large --usage 5% --vary zones=1,3
    says "COST/MO 1 zone never"
    # On 2 CPUs and 16 GiB the CPU runs out, and on 8 CPUs and 4 GiB the memory.
    nines fleet --requests cpu=8,memory=20Gi --node-sizes 2x16Gi=0.1/h,8x4Gi=0.1/h,64x256Gi=9/h --survive node
    grep -E '2 CPU, 16Gi .* CPU$' <<<"$out"
    grep -E '8 CPU, 4Gi .* memory$' <<<"$out"
    grep -E '64 CPU, 256Gi .* -$' <<<"$out"
}

@test "a tainted group alone gets a count, whose settings work" {
    eks 'a, b, c' '{name: system, instanceType: m5.large, desiredCapacity: 2, taints: [{key: only, effect: NoSchedule}]}'
    answers 3 '.decision.order.nodes == 3' fleet "$eks" --usage 60%
    mapfile -t settings < <(jq -r '.decision.order.set[] | "--set=\(.)"' <<<"$out")
    sized 0 '.nodes == 3' "$eks" --usage 60% "${settings[@]}"
}

@test "unequal nodes run out of what they lack in total" {
    # Without the large node, 41Gi are requested of 28Gi, but only 9.4 CPUs of 16.
    objects 'node("large"; 12; 32), node("medium"; 4; 16), (node("s\(range(3))"; 4; 4) | server),
        (range(5) | pod("large"; 1000; 5)), (range(7) | pod("medium"; 500; 1)), (range(9) | pod("s\(. % 3)"; 100; 1))'
    nines fleet "$dump"
    says "run out of memory during a node failure"
}

@test "the hint on an assumed disk is for the pool that is short" {
    file host.yaml <<<'{apiVersion: nines/v1, kind: Host, zones: [a, b, c], nodePools: [
        {name: system, count: 1, capacity: {cpu: 4, memory: 16Gi}, usage: 30%, taints: [{key: system}]},
        {name: tenants, count: 2, capacity: {cpu: 16, memory: 64Gi}, usage: 5%}]}'
    file values.yaml <<<'policies: {limitRange: {enabled: true}}'
    nines fleet "$BATS_TEST_TMPDIR/values.yaml" -f "$BATS_TEST_TMPDIR/host.yaml" --tenants 20 --workload cpu=2,memory=4Gi
    says "host.nodePools[1].capacity.ephemeral-storage="
    refute says "nodePools[0]"
}

@test "a what-if says that today's nodes are enough, although their count is higher" {
    nines fleet --nodes 5 --node-type 8x32Gi --zones 3 --usage 50% --vary maxPods=110,250
    expect_code 0
    says "Your 5 nodes tolerate a zone outage: a rebuilt cluster would need 6 nodes"
}

@test "no pool's line falls while the load grows" {
    eks 'a, b, c' '{name: steady, instanceType: m5.large, desiredCapacity: 1, maxSize: 9},
        {name: cheap, instanceType: m5.large, desiredCapacity: 2, maxSize: 9, spot: true}'
    nines fleet "$eks" --usage 55% --growth 10%/month --charts "$BATS_TEST_TMPDIR"
    awk '/^# labels/ { exit } /^#/ { n = 0 } /^[0-9]+ [0-9]+ [0-9]+ [0-9.]+$/ { fell += $2 < n; n = $2; points++ }
        END { exit fell || points < 26 }' "$BATS_TEST_TMPDIR/capacity.dat"
}

@test "the details name no share of what the load does not specify" {
    nines fleet --nodes 6 --node-type m5.xlarge --usage 50% -v
    says "Requested: 50% of CPU, 50% of memory."
}
