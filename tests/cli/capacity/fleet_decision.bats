#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# A capacity what-if is one decision: its rows, its choice, and a saving that is safe.
# shellcheck disable=SC2154 # helpers sets the variables

load ../helpers

REVIEWS=configs/reviews

setup() {
    tmp=$BATS_TEST_TMPDIR
}

# decides CODE FILTER ARGUMENTS...: the filter holds for the decision of fleet.
decides() {
    answers "$1" "def counts: [.pools[].nodes]; def sizes: [.alternatives[].cluster.nodes];
        def chosen: [.alternatives[] | select(.chosen).name]; .decision | $2" \
        fleet "${@:3}" -j 1 --method crude --years 0.1
}

host() {
    file host.yaml <<<"{apiVersion: nines/v1, kind: Host, $1}"
}

eks() {
    file eks.yaml <<<"{apiVersion: eksctl.io/v1alpha5, kind: ClusterConfig,
  metadata: {name: c}, availabilityZones: [a, b, c], managedNodeGroups: [$1]}"
}

# app REPLICAS LIMITS
app() {
    file app.yaml <<<"{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: $1,
  selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}},
  spec: {containers: [{name: c, image: web, resources: {limits: {$2}}}]}}}}"
}

# node NAME ZONE [TAINT]: a Node with four GPUs, and a Pod that holds three of them.
node() {
    echo "--- {apiVersion: v1, kind: Node, spec: {taints: [${3:+{key: $3, effect: NoSchedule\}}]},
  metadata: {name: $1, labels: {topology.kubernetes.io/zone: $2, alpha.eksctl.io/nodegroup-name: ml}},
  status: {allocatable: {cpu: 8, memory: 32Gi, pods: 50, nvidia.com/gpu: 4}}}
--- {apiVersion: v1, kind: Pod, metadata: {name: on-$1},
  spec: {nodeName: $1, containers: [{name: c, image: chat, resources: {limits: {nvidia.com/gpu: 3}}}]}}"
}

@test "what-ifs and savings have the counts of plain arithmetic, and keep their laws" {
    tests/laws/pool_what_ifs.py "$NINES" 44 48
}

@test "a third zone reaches the tainted pool, and wins against today's zones even if unlisted" {
    # Each pool's load fills 5.6 nodes.
    host 'zones: [a, b], usage: 70%, nodePools: [{name: apps, count: 4}, {name: jobs, count: 4, taints: [{key: j}]}]'
    decides 3 'sizes == [24, 18] and chosen == ["3 zones"] and (.order | counts) == [9, 9]' "$tmp/host.yaml" --vary zones=3,2
    valid configs/schema/nines-fleet-v1.schema.json "$tmp/out"
    decides 0 'sizes == [24, 18] and chosen == ["3 zones"]' "$tmp/host.yaml" --vary zones=3
    jq -e '.sizes | length == 1' <<<"$out"
}

@test "fewer zones do not win by losing a quorum, a pool or the tolerance of a zone outage" {
    decides 3 'chosen == ["3 zones"]' configs/designs/guide-corrected.yaml --tenants 2 --vary zones=1,2,3
    host 'zones: [a, b, c], usage: 10%, nodePools: [{name: apps, count: 1}, {name: system, count: 1, zones: [c]}]'
    decides 0 'sizes == [2, 4] and chosen == ["3 zones"]' "$tmp/host.yaml" --vary zones=2,3
}

@test "another type must save 2%, by a price that is known" {
    host 'usage: 50%, nodePools: [{count: 2, price: 100/month, capacity: {cpu: 4, memory: 16Gi}}]'
    decides 0 '.order == null' "$tmp/host.yaml" --node-sizes 4x17Gi=99/mo
    decides 0 '.order.usd_per_month == 6 * 97' "$tmp/host.yaml" --node-sizes 4x17Gi=97/mo
    decides 0 'chosen == []' "$tmp/host.yaml" --node-sizes 4x17Gi=97/mo,7x64Gi
}

@test "of given numbers of nodes, the fewest that are enough win" {
    decides 3 'sizes == [3, 6, 9] and chosen == ["2 nodes per zone"]' $REVIEWS/eks.yaml --vary nodes=3,1,2
}

@test "only one row is the current one, also if a value changes no simulation" {
    for values in host.margin=0%,10% host.spareNodes=1,2; do
        decides 0 '[.alternatives[].current] == [true, false]' $REVIEWS/eks.yaml --vary $values
    done
}

@test "replicas and tenants get counts and no winner, also from SQLite" {
    file sqlite.yaml <<<'controlPlane: {statefulSet: {resources: {requests: {cpu: 3}}}}'
    decides 3 'chosen == [] and [.alternatives[].current] == [true, false]' "$tmp/sqlite.yaml" --tenants 3 --replicas 1,3
    jq -e '[.sizes[].capacity.fit.nodes] == [3, 9]' <<<"$out"
    app 2 'cpu: 3'
    decides 3 'chosen == [] and sizes == [6, 12]' "$tmp/app.yaml" -f $REVIEWS/eks.yaml --set host.usage=0% --tenants 4,2
}

@test "fleet and report have one headline for the replicas of a named workload" {
    eks '{name: main, instanceType: m5.xlarge, desiredCapacity: 9}'
    app 2 'cpu: 3'
    local asked=("$tmp/app.yaml" -f "$tmp/eks.yaml" --tenants 1 --replicas 'web=2,4')

    decides 0 'sizes == [3, 6]' "${asked[@]}"
    said=$(jq -r '.decision | "\(.headline): \(.reason)"' <<<"$out")
    nines report "${asked[@]}" -O "$tmp/page.html" --method crude --years 0.1
    grep -qF "$said" "$tmp/page.html"
}

@test "a saving keeps each pool, its minimum, and the room for a spot eviction" {
    host 'usage: 10%, nodePools: [{name: user, count: 3}, {name: system, count: 1}]'
    decides 0 '(.saving | counts) == [3, 3]' "$tmp/host.yaml"
    eks '{name: main, desiredCapacity: 9, minSize: 5}'
    decides 0 '.saving.nodes == 5' "$tmp/eks.yaml" --set host.usage=10%
    decides 4 '.saving == null' "$tmp/eks.yaml" # its load is unknown
    # The load fills 3.6 nodes, so three on-demand nodes would not hold it.
    eks '{name: base, desiredCapacity: 6}, {name: spot, desiredCapacity: 6, spot: true}'
    decides 0 '.saving.pools == [{name: "spot", nodes: 3}, {name: "base", nodes: 6}]' "$tmp/eks.yaml" --set host.usage=30%
}

@test "no saving goes below a count of the table, and pools that share the usage say so" {
    eks '{name: web, instanceType: m5.xlarge, desiredCapacity: 9, minSize: 6},
  {name: api, instanceType: m5.2xlarge, desiredCapacity: 9, minSize: 6, labels: {tier: api}},
  {name: data, instanceType: r5.2xlarge, desiredCapacity: 6, labels: {tier: data}}'
    decides 0 '(.saving | counts) == [6, 6, 3]' "$tmp/eks.yaml" --set host.usage=30%
    jq -e 'all(.sizes[0].pools[]; .nodes_needed.zone_loss <= 6)' <<<"$out"
    nines fleet "$tmp/eks.yaml" --set host.usage=60% --vary spot=33%,67%
    says "stay in their pool"
    eks '{name: blue, desiredCapacity: 6}, {name: green, desiredCapacity: 6}'
    nines fleet "$tmp/eks.yaml" --set host.usage=60%
    tr -s ' \n' ' ' <<<"$out" | grep -F "can move between pools"
}

@test "each share of spot nodes has its own count of Pending pods" {
    # Each node holds 10 of the 50 pods, so three on-demand nodes leave 20 Pending.
    host 'zones: [a, b], usage: {cpu: 2, pods: 5}, nodePools: [{count: 5, allocatable: {cpu: 4, memory: 16Gi}}]'
    nines fleet "$tmp/host.yaml" --vary spot=0%,50%,70%,100%
    grep -E '^  on-demand .* - +-$' <<<"$out"
    grep -E '^  50% spot .* 5 +all pods fit$' <<<"$out"
    grep -E '^  70% spot .* 7 +20 pods stay Pending$' <<<"$out"
    grep -E '^  100% spot .* 10 +all pods stay Pending$' <<<"$out"
    nines fleet "$tmp/host.yaml" --set host.whatIf.spot=70%
    out_has "An eviction of all spot nodes leaves 20 pods Pending."
}

@test "a new zone gets a new group if today's are tied to their zones" {
    local group='instanceType: m6i.xlarge, desiredCapacity: 5, availabilityZones'

    eks "{name: in-a, $group: [a]}, {name: in-b, $group: [b]}"
    decides 3 '.order.pools | map({(.name): .nodes}) | add == {"in-a": 3, "in-b": 3, "in-a-zone-3": 3}' \
        "$tmp/eks.yaml" --set host.usage=55% --vary zones=2,3
    nines fleet "$tmp/eks.yaml" --set host.usage=55% --vary zones=2,3
    tr -s ' \n' ' ' <<<"$out" | grep -F "Add a zone; create the in-a-zone-3 pool with 3 nodes (in zone-3); \
then scale down the in-a pool from 5 to 3 nodes; scale down the in-b pool from 5 to 3 nodes:"
}

@test "an order says that it gives up a zone" {
    host 'zones: [a, b, c, d], usage: 10%, nodePools: [{count: 1}]'
    nines fleet "$tmp/host.yaml" --vary zones=3,4
    tr -s ' \n' ' ' <<<"$out" | grep -F "from 4 to 3 nodes (1 per zone); remove a zone."
}

@test "a new zone needs only one of two pools that the pods can use, but each that they select" {
    # Each load fills two nodes, so a zone outage must leave two.
    host 'zones: [a, b], usage: 45%, nodePools: [{name: one, count: 1}, {name: two, count: 1}]'
    decides 0 'sizes == [4, 3, 4]' "$tmp/host.yaml" --vary zones=2,3,4
    mapfile -t sets < <(jq -r '.decision.alternatives[1].cluster.set[] | "--set", .' <<<"$out")
    sized 0 '.nodes == 3 and .reserves.zone_loss and ([.zones[].nodes] == [1, 1, 1])' "$tmp/host.yaml" "${sets[@]}"
    host 'zones: [a, b], usage: 45%, nodePools: [{name: one, count: 1}, {name: two, count: 1, taints: [{key: t}]}]'
    decides 0 'sizes == [4, 6]' "$tmp/host.yaml" --vary zones=2,3
    # The load fills 1.8 nodes. The third node moves to the new zone.
    eks '{name: in-a, desiredCapacity: 1, availabilityZones: [a]}, {name: in-b, desiredCapacity: 1, availabilityZones: [b]},
  {name: cheap, desiredCapacity: 1, spot: true, availabilityZones: [a, b]}'
    decides 3 'sizes == [4, 3] and chosen == ["3 zones"]' "$tmp/eks.yaml" --set host.usage=60% --vary zones=2,3
}

@test "addNodes changes a pool in one zone, and no other pool stands in for it" {
    host 'zones: [a, b], usage: 0%, nodePools: [{name: all, count: 2}, {name: east, count: 1, zones: [a]}]'
    sized 0 '[.zones[].nodes] == [3, 4]' "$tmp/host.yaml" --set host.whatIf.addNodes.all@b=2
    sized 0 '[.zones[].nodes] == [5, 2]' "$tmp/host.yaml" --set host.whatIf.addNodes.east=2
    sized 0 '.nodes == 3' "$tmp/host.yaml" --set host.whatIf.addNodes.all@b=-2
    sized 0 '.nodes == 2' "$tmp/host.yaml" --set host.whatIf.addNodes.all=-2
    nines fleet "$tmp/host.yaml" --set host.whatIf.addNodes.all@c=2
    expect_code 2
    err_has 'the host has no zone "c"'
}

@test "an assumed size that sets a count is in the head with its setting, and allows no saving" {
    local row

    host 'usage: 0%, nodePools: [{count: 4, capacity: {cpu: 16, memory: 64Gi}}]'
    # Four pods fit on a node in either case, so 6 of the 12 nodes hold 16 after a zone outage.
    # Two nodes do not hold 230 pods. More pods would only make the drills slower.
    for row in '16|ephemeral-storage: 20Gi|100Gi of ephemeral storage|ephemeral-storage=100Gi' \
        '230|cpu: 1m|110 pods|pods=110'; do
        IFS='|' read -r replicas limits size setting <<<"$row"
        app "$replicas" "$limits"
        local asked=("$tmp/app.yaml" -f "$tmp/host.yaml" --set host.catalog=gcp)

        nines fleet "${asked[@]}"
        sed '/^$/q' <<<"$out" | tr '\n' ' ' | grep "The figures assume $size per node; .*capacity.${setting%=*}="
        refute out_has Saving
        nines fleet "${asked[@]}" --set "host.nodePools[0].capacity.$setting"
        out_has "from 12 to 6 nodes"
        refute out_has "The figures assume"
    done
    # If the CPUs set the count, an assumed disk does no harm.
    app 12 'cpu: 5, ephemeral-storage: 1Gi'
    decides 0 '.saving.nodes == 6' "$tmp/app.yaml" -f "$tmp/host.yaml"
    decides 0 '.saving == null' "$tmp/app.yaml" --nodes 12 --node-type m5.4xlarge # only assumed empty
    host 'usage: 0%, nodePools: [{count: 4}]'
    app 4 'cpu: 3'
    decides 0 '.saving == null and sizes == [6]' "$tmp/app.yaml" -f "$tmp/host.yaml"
}

@test "equal groups in different zones share one line of a growth" {
    eks '{name: a, desiredCapacity: 1, availabilityZones: [a]}, {name: b, desiredCapacity: 1, availabilityZones: [b]},
  {name: c, desiredCapacity: 0, availabilityZones: [c]}'
    nines fleet "$tmp/eks.yaml" --set host.usage=40% --growth 3%/month --charts "$tmp"
    out_has "Add 1 node to the c pool"
    grep -q 'a + b + c: [0-9 to]* (today: 2)' "$tmp/capacity.svg"
    grep -qF 'a + b + c: 2 to 3' "$tmp/capacity.svg"
}

@test "new pods get on-demand nodes, although the spot pool is larger" {
    eks '{name: base, desiredCapacity: 3}, {name: spot, desiredCapacity: 6, spot: true}'
    app 12 'cpu: 1'
    decides 3 '.order.pools == [{name: "spot", nodes: 6}, {name: "base", nodes: 12}]' "$tmp/app.yaml" -f "$tmp/eks.yaml"
}

@test "an eksctl group grows into all its zones, beside the DaemonSets of EKS" {
    # A t3.medium has 17 pod slots, of which 15 are free: 99 pods need 7 nodes, or else 6.
    app 99 'cpu: 10m'
    for n in 1 2; do
        eks "{name: main, instanceType: t3.medium, desiredCapacity: $n}"
        decides 3 '.order | .nodes == 12 and .set == ["host.whatIf.zones=3", "host.whatIf.nodes=4"]' "$tmp/app.yaml" -f "$tmp/eks.yaml"
    done
    decides 3 '.order.nodes == 9' "$tmp/app.yaml" -f "$tmp/eks.yaml" --set host.usage=0%
}

@test "the GPUs of running Pods are taken, in fleet and in place" {
    { node n1 a; node n2 b; node n3 c; } | file dump.yaml
    sized 3 '.requested_share.gpus == 0.75 and .nodes_needed.zone_loss == 6' "$tmp/dump.yaml"
    app 4 'nvidia.com/gpu: 1'
    sized 3 '.placed == 0 and .designs[0].short_of == "an extended resource"' "$tmp/app.yaml" -f "$tmp/dump.yaml"
    nines place "$tmp/app.yaml" -f "$tmp/dump.yaml"
    expect_code 3
    nines place "$tmp/app.yaml" -f "$tmp/dump.yaml" --replicas 3
    expect_code 0
}

@test "a node that an autoscaler removes stays in its pool, and zones keep the order of the dump" {
    for taint in karpenter.sh/disrupted ToBeDeletedByClusterAutoscaler; do
        { node n3 c; node n1 a $taint; node n2 a; } | file dump.yaml
        sized 3 '[.pools[] | [.name, .nodes]] == [["ml", 3]] and [.zones[].name] == ["c", "a"]' "$tmp/dump.yaml"
    done
}

@test "the slide of a growth has a line for each pool that must grow, with the months of the JSON" {
    nines fleet $REVIEWS/pools-host.yaml --growth 8%/month --charts "$tmp" -o json
    diff <(jq '.growth.months[].pools[1].nodes_needed.zone_loss' <<<"$out") \
        <(awk '/^# line:/ { n = 13; next } n-- > 0 { print $2 }' "$tmp/capacity.dat")
    grep -q '>search: 6 to 12 (today: 3)<' "$tmp/capacity.svg"
    refute grep -q apps "$tmp/capacity.svg"
}

@test "the slide of a growth draws the plan of pools that are left to their autoscalers" {
    host 'zones: [a, b, c], usage: 80%, nodePools: [{name: web, count: 1, maxCount: 5},
  {name: jobs, count: 1, maxCount: 5, taints: [{key: jobs}]}]'
    decides 4 '.order == null' -f "$tmp/host.yaml" --growth 1%/month --charts "$tmp"
    grep -q '>Nodes planned<' "$tmp/capacity.svg"
    grep -q '>web: 3 (today: 3)<' "$tmp/capacity.svg"
    grep -q '>jobs: 3 (today: 3)<' "$tmp/capacity.svg"
}

@test "a pool whose load fits on one node is told that two zones are enough" {
    local two='gpu pool fits on one node, so 2 nodes in two zones are enough'
    for row in 3:1:60 0:2:40 0:3:20; do
        IFS=: read -r code n usage <<<"$row"
        eks "{name: gpu, instanceType: g5.xlarge, desiredCapacity: $n, minSize: 1}"
        nines fleet "$tmp/eks.yaml" --usage "$usage%"
        expect_code "$code"
        says "$two"
    done
    nines fleet "$tmp/eks.yaml" --usage 40% # The load takes two nodes.
    refute says "$two"
    nines fleet "$tmp/eks.yaml" --usage 20% --survive node
    refute says "$two"
    eks '{name: gpu, instanceType: g5.xlarge, desiredCapacity: 3, minSize: 3}'
    nines fleet "$tmp/eks.yaml" --usage 20%
    refute says "$two"
}

@test "nodes that are enough in uneven zones come with the reason for the higher count" {
    local why='keeps all zones equal, so the workers can pass with fewer nodes'
    local five=(fleet --nodes 5 --node-type m6i.xlarge)
    nines "${five[@]}" --usage 55% # They fill 2.75 nodes, and an outage leaves 3.
    says "$why"
    nines "${five[@]}" --usage 35% --growth 4%/month
    says "$why"
    nines "${five[@]}" --usage 55% --vary nodes=1,2
    says "$why"
    for usage in 35% 70%; do # The count is 3, or the order reaches it.
        nines "${five[@]}" --usage $usage
        refute says "$why"
    done
}

@test "overloaded pools that share their pods are said to be sized together" {
    local why='sized together, at one utilization' design=(fleet "$REVIEWS/vcluster.yaml")
    nines "${design[@]}" -f "$REVIEWS/gke.yaml" --tenants 30
    says "$why"
    nines "${design[@]}" -f "$REVIEWS/gke.yaml" --tenants 2
    refute says "$why"
    host 'zones: [a, b, c], nodePools: [{name: web, count: 1}, {name: jobs, count: 1, taints: [{key: jobs}]}]'
    nines fleet configs/designs/embedded-etcd.yaml -f "$tmp/host.yaml" --tenants 30
    expect_code 3
    refute says "$why"
}
