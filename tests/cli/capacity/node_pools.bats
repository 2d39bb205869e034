#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# fleet answers by node pool: the order, the spare nodes, and the autoscaler's maximum.
# shellcheck disable=SC2154 # helpers sets the variables

load ../helpers

POOLS=configs/reviews/pools-host.yaml
SCALES='iam: {withAddonPolicies: {autoScaler: true}}'
BATCH='name: batch, instanceType: m5.2xlarge, labels: {pool: batch}'

# eks GROUPS REPLICAS CPU [RULES]: runs fleet for one Deployment on these node groups.
eks() {
    file eks.yaml <<<"{apiVersion: eksctl.io/v1alpha5, kind: ClusterConfig,
  metadata: {name: c, region: eu-west-1}, managedNodeGroups: [$1]}"
    file app.yaml <<<"{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: $2,
  selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}},
  spec: {containers: [{name: c, image: web, resources: {requests: {cpu: $3}}}], ${4:-}}}}}"
    files=("$BATS_TEST_TMPDIR/app.yaml" -f "$BATS_TEST_TMPDIR/eks.yaml")
    nines fleet "${files[@]}"
}

@test "each pool's count is the least by plain arithmetic, and the order passes" {
    tests/laws/pool_counts.py "$NINES" 1 20
}

@test "the order names its pool, and spare nodes are only a saving" {
    nines fleet $POOLS
    says "Add 3 nodes to the search pool"
    says "> search r6i.xlarge 3 83% 4 6 6 3 62% 3"
    says "apps m6i.2xlarge 6 21% 3 3 6 - 31%"
    says "Total - 9 - 7 9 12 3"
    says "scale down the apps pool from 6 to 3"
    answers 3 '.sizes[0] | .order.nodes == 12 and .nodes_needed.zone_loss == 9' fleet $POOLS
    valid configs/schema/nines-fleet-v1.schema.json "$BATS_TEST_TMPDIR/out"
}

@test "a what-if names the pool that is short, and its order replaces nodes of another type" {
    local slides=$BATS_TEST_TMPDIR/slides

    nines fleet $POOLS --node-sizes m6a.2xlarge --charts "$slides"
    says "Too few nodes today: the search pool runs out of CPU"
    says "then replace the 6 nodes in the apps pool with 3 m6a.2xlarge nodes"
    grep -q '<desc>The plan calls for 9 nodes, saving .373/mo' "$slides/changes.svg"
    grep -q 'Scale the search pool from 3 to 6' "$slides/changes.svg"
    pdftotext -layout "$slides/changes.pdf" - | grep -E '^ *2 +Replace the 6 nodes'
    # The counts are for a zone outage, although today's pool lacks room in a node failure too.
    answers 3 '.decision.headroom | .pool == "search" and .reserve == "zone_loss"' \
        fleet $POOLS --node-sizes m6a.2xlarge
}

@test "the details of a growth list only the months in which nodes are added" {
    # The pool needs 3 nodes up to 67%, 6 up to 133%, and then 9. It reaches 163% in month 12.
    nines fleet $POOLS --set 'host.nodePools[1].usage=52%' --growth 10%/month -v
    [ "$(sed -n '/^Schedule/,/^$/p' <<<"$out" | awk 'NR > 3 && NF { printf "%s ", $(1 + ($1 == ">")) }')" = "now 3 10 12 " ]
}

@test "growth names the pool that runs out first, and the month of its maximum" {
    # The pool is 63% full in month 2, and passes two thirds in month 3.
    nines fleet $POOLS --set 'host.nodePools[1].usage=52%' --growth 10%/month
    says "Add 3 nodes to the search pool"
    says "before month 3 to cover a zone outage:"
    says "The maximum for the search pool is 3 nodes, but the plan calls for 6 before month 3, and 9 later."
}

@test "a group with fewer nodes than zones grows into all of them, also from zero" {
    # A node holds two pods. So ten need five nodes, or three in each of two zones.
    for n in 0 1 2 4; do
        eks "{name: base, desiredCapacity: 3}, {$BATCH, desiredCapacity: $n}" 10 3 'nodeSelector: {pool: batch}'
        says "Add $((9 - n)) nodes to the batch pool"
        says "batch pool from $n to 9 nodes (3 per zone)"
        nines fleet "${files[@]}" --years 1 --method crude -o json
        nines fleet "${files[@]}" --set "$(jq -r '.decision.order.set | join(",")' <<<"$out")"
        expect_code 0
    done
}

@test "after a part of the order, the rest is ordered" {
    for n in 0 3; do
        eks "{name: base, desiredCapacity: 3}, {$BATCH, desiredCapacity: $n}" 10 3 'nodeSelector: {pool: batch}'
        nines fleet "${files[@]}" --set host.whatIf.addNodes.batch=$((2 - n / 3))
        says "Add 3 nodes to the batch pool"
        nines fleet "${files[@]}" --set host.whatIf.minNodes.batch=4,host.usage=0%
        says "scale down the batch pool from 12 to 9"
    done
}

@test "equal pools grow alike, although their pods alternate in the dump" {
    jq -n '{apiVersion: "v1", kind: "List", items: [
        (range(6) | {apiVersion: "v1", kind: "Node", metadata: {name: "n\(.)", labels: {pool: "p\(. % 2)"}},
            status: {allocatable: {cpu: "4", memory: "16Gi", pods: "110"}}}),
        (range(12) | {apiVersion: "v1", kind: "Pod", metadata: {name: "p\(. + 10)"}, spec: {
            nodeName: "n\(. % 6)", nodeSelector: {pool: "p\(. % 2)"},
            containers: [{name: "c", resources: {requests: {cpu: "1"}}}]}})]}' | file dump.json
    # Two nodes hold 8 pods. Six pods become 7.9 in month 8, and 8.2 in month 9.
    nines fleet "$BATS_TEST_TMPDIR/dump.json" --growth 3.5%/month
    says "before month 9:"
    answers 3 '.growth.months[12].pools | map(.nodes_to_add) == [1, 1]' \
        fleet "$BATS_TEST_TMPDIR/dump.json" --growth 3.5%/month
}

@test "no slide shows a shortage that the autoscaler makes up for" {
    eks "{$BATCH, desiredCapacity: 3, maxSize: 6, $SCALES}" 6 3
    nines fleet "${files[@]}" --charts "$BATS_TEST_TMPDIR"
    expect_code 4
    [ -s "$BATS_TEST_TMPDIR/capacity.svg" ]
    [ ! -e "$BATS_TEST_TMPDIR/headroom.svg" ]
}

@test "a group that is at its maximum has it named" {
    eks "{$BATCH, desiredCapacity: 3, maxSize: 3, $SCALES}" 10 3
    says "The maximum for the batch pool is 3 nodes, but the plan calls for 9."
}

@test "an order above maxSize says so without an autoscaler too, and one within it does not" {
    eks "{$BATCH, desiredCapacity: 3, maxSize: 8}" 10 3
    # The load fills 3.9 nodes, but whole pods take 5. An outage leaves 5 of 3 + 3 + 2, and 4 of 7.
    says "The maximum for the batch pool is 8 nodes, but the plan calls for 9 to keep the zones equal; 8 are also enough."
    eks "{$BATCH, desiredCapacity: 3, maxSize: 7}" 10 3
    says "The maximum for the batch pool is 7 nodes, but the plan calls for 9."
    # A what-if is held against the same maximum, although its zones begin with more nodes.
    eks "{$BATCH, desiredCapacity: 9, maxSize: 9}" 12 3
    nines fleet "${files[@]}" --vary zones=3,4 --set host.usage=0%
    says "Use 4 zones: you need 8 nodes"
    refute says maximum
    eks "{$BATCH, desiredCapacity: 3, maxSize: 9}" 10 3
    refute says maximum
}

@test "pods with a choice grow the larger pool, unless only another one holds them" {
    local groups="{name: base, instanceType: m5.xlarge, desiredCapacity: 6}, {$BATCH, desiredCapacity: 3}"
    eks "$groups" 10 3 # two zones hold 4 + 4 of them today
    says "Add 3 nodes to the base pool"
    eks "$groups" 4 6
    says "Add 3 nodes to the batch pool"
    eks "$groups" 4 9
    says "Adding nodes of the main worker type will not help: web-0 does not fit on a new node (not enough CPU)."
}

@test "equal groups in different zones grow together" {
    eks "$(printf '{name: ng-%s, desiredCapacity: 1, availabilityZones: [eu-west-1%s]},' a a b b c c)" 3 1
    says "Add 3 nodes across 3 pools"
    says "keeps all zones equal" # Five nodes would leave three for the three pods.
    says "Scale the ng-a pool from 1 to 2 nodes; scale the ng-b pool from 1 to 2 nodes; scale the ng-c pool from 1 to 2 nodes:"
}

@test "no count makes a pool in one zone zone-tolerant" {
    eks "{name: base, desiredCapacity: 3}, {$BATCH, availabilityZones: [eu-west-1a]}" 2 1 'nodeSelector: {pool: batch}'
    expect_code 3
    says "Not zone-tolerant: the pods in the batch pool have no eligible node in another zone."
}

@test "the pool of a design's StatefulSet keeps a node through a failure" {
    file host.yaml <<<'{apiVersion: nines/v1, kind: Host, zones: [room], nodePools: [
  {name: general, count: 3}, {name: own, count: 3, labels: {pool: own}, taints: [{key: own}]}]}'
    file values.yaml <<<'controlPlane: {statefulSet: {scheduling: {nodeSelector: {pool: own}, tolerations: [{key: own}]}}}'
    answers 3 '.sizes[0].pools[0] | .name == "own" and .nodes_needed.fit == 1 and .nodes_needed.node_loss == 2' \
        fleet "$BATS_TEST_TMPDIR/values.yaml" -f "$BATS_TEST_TMPDIR/host.yaml" --tenants 2 --years 1 --method crude
}

# strays N: ten pods of 1 CPU, of which N are on a node that the dump lacks.
strays() {
    jq -n --argjson n "$1" '{apiVersion: "v1", kind: "List", items: [
        (range(3) | {apiVersion: "v1", kind: "Node", metadata: {name: "n\(.)"},
            status: {allocatable: {cpu: "4", memory: "16Gi", pods: "110"}}}),
        (range(10) | {apiVersion: "v1", kind: "Pod", metadata: {name: "p\(.)"}, spec: {
            nodeName: (if . < $n then "gone" else "n\(. % 3)" end),
            containers: [{name: "c", resources: {requests: {cpu: "1"}}}]}})]}' | file dump.json
    nines fleet "$BATS_TEST_TMPDIR/dump.json"
}

@test "a few pods on an unlisted node are Pending, and many are refused" {
    strays 2 # the other eight alone would fit on two nodes
    says "You need 4 nodes"
    says "pods on unlisted nodes are Pending"
    strays 6
    expect_code 2
    err_has "a pod runs on node gone"
}

@test "the slide compares node types by their cost" {
    nines fleet $POOLS --node-sizes m6i.large,m6i.8xlarge --charts "$BATS_TEST_TMPDIR" -o json
    jq -e '.decision.node_sets | INDEX(.name) | .["m6i.8xlarge"].usd_per_month > 2 * .["m6i.large"].usd_per_month' <<<"$out"
    grep -q '>Cost/mo<' "$BATS_TEST_TMPDIR/capacity.svg"
}

@test "a pool has the GPUs of its type, and all copies of an application share them" {
    local gpu='Deployment/web.spec.template.spec.containers[0].resources.limits.nvidia\.com/gpu=1'

    # Four pods need four nodes with one GPU each, or two in each of two zones.
    eks '{name: gpu, instanceType: g6e.2xlarge, desiredCapacity: 3}' 4 1
    nines fleet "${files[@]}" --set "$gpu"
    says 'You need 6 nodes'
    says 'You need 6 nodes ($9,827/mo)' # at the list price of $2.24208/h
    sized 3 '.nodes_needed.zone_loss == 18' "${files[@]}" --set "$gpu" --tenants 3
    sized 3 '.nodes_needed.zone_loss == 6' "${files[@]}" --set "$gpu" --tenants 3 --set host.whatIf.nodeType=g5.12xlarge
}

@test "a node that is too small for a pod counts like one that its selector excludes" {
    local groups="{name: small, instanceType: m5.large, desiredCapacity: 3}, {$BATCH, desiredCapacity: 3}"

    for rule in '' 'nodeSelector: {pool: batch}'; do
        eks "$groups" 3 7 "$rule"
        says 'Add 3 nodes to the batch pool'
        # With zonal volumes, the pods of a failed zone wait for it.
        sed -i 's/Deployment/StatefulSet/; s/replicas: 3,/& volumeClaimTemplates: [{metadata: {name: data}}],/' "${files[0]}"
        nines fleet "${files[@]}"
        says 'Enough nodes: your 6'
        # A pool in one zone leaves its pods no node at all.
        eks "${groups%\}}, availabilityZones: [eu-west-1a]}" 2 7 "$rule"
        expect_code 3
    done
}

@test "an application that does not fit is not said to request nothing" {
    eks "{$BATCH, desiredCapacity: 3}" 4 3
    nines fleet "${files[@]}" --tenants 2 -v --years 1 --method crude
    says 'Requested by the pods that fit: 53% of CPU' # The add-ons add 400m.
}

@test "no count rests on assumed nodes beside a cluster that nines cannot read" {
    eks "{$BATCH}" 2 1
    for group in kops.k8s.io/v1alpha2 provisioning.cattle.io/v1; do
        file other.yaml <<<"{apiVersion: $group, kind: Cluster, metadata: {name: c}}"
        nines fleet "${files[0]}" -f "$BATS_TEST_TMPDIR/other.yaml" --tenants 1
        expect_code 2
        err_has 'other.yaml:1:'
    done
    nines run "${files[0]}" -f "$BATS_TEST_TMPDIR/other.yaml" --years 1
    expect_code 2
    nines fleet "${files[@]}" -f "$BATS_TEST_TMPDIR/other.yaml" --set harmless=Cluster/c
    says 'Enough nodes'
}

@test "a pool whose nodes are too small for a pod neither explains its shortage nor shares it" {
    local small='{name: small, instanceType: m5.large, desiredCapacity: 6}'

    eks "$small, {$BATCH, desiredCapacity: 3}" 3 '3, memory: 20Gi'
    says 'runs out of memory during a node failure'
    eks "$small, {name: gpu, instanceType: g5.xlarge, desiredCapacity: 3, availabilityZones: [eu-west-1a]}" \
        3 '1}, limits: {nvidia.com/gpu: 1'
    says 'Add 1 node to the gpu pool'
    says 'pods in the gpu pool have no eligible node in another zone'
}

@test "pools with unequal zones shrink to equal ones, so the cheaper alternative wins" {
    # The pods request 15.2 CPUs. With 6 + 3 nodes, two of three zones have 19.5.
    file eks.yaml <<<"{apiVersion: eksctl.io/v1alpha5, kind: ClusterConfig,
  metadata: {name: c, region: us-east-1}, managedNodeGroups: [
    {name: system, instanceType: m5.large, desiredCapacity: 3, minSize: 3},
    {name: apps, instanceType: m5.xlarge, desiredCapacity: 5, minSize: 3}]}"
    answers 3 '.decision.alternatives | map([.chosen, .cluster.nodes]) == [[false, 10], [true, 9]]' \
        fleet "$BATS_TEST_TMPDIR/eks.yaml" --set host.usage=60% --vary zones=2,3
}

@test "the pools of a dump are named by a plain label too" {
    for n in web-1 web-2 db-1 db-2; do
        echo "--- {apiVersion: v1, kind: Node, metadata: {name: $n, labels: {node-pool: ${n%-*}}},
  status: {allocatable: {cpu: 4, memory: 16Gi, pods: 110}}}"
    done | file nodes.yaml
    answers 0 '[.sizes[0].pools[].name] | sort == ["db", "web"]' \
        fleet "$BATS_TEST_TMPDIR/nodes.yaml" --set host.usage=20%
}

@test "an order for a cluster of one node does not blame that node for an outage" {
    eks "{$BATCH, desiredCapacity: 1}, {name: idle, desiredCapacity: 0, taints: [{key: a, effect: NoSchedule}]}" 1 1
    file one.yaml <<<'{sync: {toHost: {ingresses: {enabled: true}}}}'
    nines fleet "$BATS_TEST_TMPDIR/one.yaml" -f "$BATS_TEST_TMPDIR/eks.yaml" --tenants 2 --years 0.1 --method crude
    says "outage, because the control plane has one replica"
    says "idle m5.large 0 - - - "
    says "1 node in 1 zone with no other workloads except DaemonSets"
}

@test "a slide says that the pass rests on the autoscaler, and shortens a long list of pools" {
    local slides=$BATS_TEST_TMPDIR/slides

    eks "{$BATCH, desiredCapacity: 3, maxSize: 9, $SCALES}" 6 3
    nines fleet "${files[@]}" --charts "$slides"
    grep -q '<desc>Enough nodes, but only with the autoscaler: pods wait' "$slides/capacity.svg"
    eks "{$BATCH}, $(printf '{name: search-%s, desiredCapacity: 1, availabilityZones: [eu-west-1%s]},' a a b b c c)" 3 1
    nines fleet "${files[@]}" --charts "$slides"
    grep -qF 'search-a + 2 more' "$slides/capacity.svg"
    refute grep -q autoscaler "$slides/capacity.svg"
}

@test "an order says that it leaves another pool to its autoscaler" {
    # Both pools are 80% full, so neither can lose one of its three nodes.
    for most in 3 1; do
        file host.yaml <<<"{apiVersion: nines/v1, kind: Host, zones: [a, b, c], usage: 80%, nodePools: [
  {name: apps, count: 1}, {name: jobs, count: 1, maxCount: $most, taints: [{key: jobs, effect: NoSchedule}]}]}"
        nines fleet "$BATS_TEST_TMPDIR/host.yaml"
        says "Scale the apps pool"
        [ "$(grep -c "relies on its autoscaler: pods in the jobs pool wait" <<<"$out")" = $((most > 1)) ]
        nines fleet "$BATS_TEST_TMPDIR/host.yaml" --growth 1%/month
        [ "$(grep -c "jobs .* autoscales" <<<"$out")" = $((most > 1)) ]
    done
}

@test "a count above today's nodes, which are enough, stands beside the plan" {
    # The load fills 2.5 nodes. Of 2 + 2 + 1 nodes, a zone outage leaves 3.
    nines fleet --nodes 5 --node-type 8x32Gi --zones 3 --usage 50%
    expect_code 0
    says "Today 5 50% 62% 83%"
    says "To tolerate a zone outage 6 42% 50% 62%"
}

@test "an AWS type has the same pod slots in flags and in an eksctl file" {
    # An m5.large has 29 slots, of which DaemonSets take 2. So 56 pods fill 3 nodes.
    local counts='.nodes_needed == {fit: 3, node_loss: 4, zone_loss: 6}'

    eks "{name: a, instanceType: m5.large, desiredCapacity: 3}" 56 10m
    sized 3 "$counts" "${files[@]}"
    sized 3 "$counts" "${files[0]}" --nodes 3 --node-type m5.large
}

@test "a star on N+1 alone is no warning about the order, and the slide explains no absent star" {
    eks "{$BATCH, desiredCapacity: 6}" 4 1
    nines fleet "${files[@]}" --charts "$BATS_TEST_TMPDIR/slides"
    says "At the N+1 node count (*)"
    refute grep -rF 'N+1 node count' "$BATS_TEST_TMPDIR/slides"
    refute grep -F '* A failure' "$BATS_TEST_TMPDIR/slides/capacity.svg"
}

@test "a what-if without an order names another pool that must grow" {
    eks "{name: base, desiredCapacity: 3, taints: [{key: base, effect: NoSchedule}]}, {$BATCH, desiredCapacity: 3}" 10 3 'nodeSelector: {pool: batch}'
    nines fleet "${files[@]}" --vary spot=0%,50% --usage 80% # Two of three nodes hold 67%.
    says "The node counts exclude the base pool, where more nodes are needed."
    nines fleet "${files[@]}" --vary spot=0%,50% --usage 30%
    refute says "counts exclude"
}

@test "a weakness of the design is not blamed on one share of spot nodes" {
    nines fleet configs/designs/single-replica.yaml --nodes 6 --node-type m6i.xlarge --tenants 2 --vary spot=0%,50%
    says "Warning More nodes do not prevent an outage"
}

@test "a row is not blamed for another pool, and says if its headroom needs the autoscaler" {
    eks "{name: apps, desiredCapacity: 3}, {name: search, desiredCapacity: 3, taints: [{key: search, effect: NoSchedule}]}" 1 1m
    # At 95%, each pool needs two nodes in each zone.
    nines fleet "${files[2]}" --usage 95% --vary maxNodes=4,5
    expect_code 3
    says "Too few nodes outside the apps pool: the search pool runs out of"
    [ "$(grep -c 'zone outage (autoscaled)' <<<"$out")" = 2 ]
    nines fleet "${files[2]}" --usage 95% --vary nodes=2,3
    says "Too few nodes outside the apps pool: the search pool runs out of"
    refute says "(autoscaled)"
}

@test "a maximum without an autoscaler is named as an assumption" {
    eks "{name: apps, desiredCapacity: 3, maxSize: 9}" 1 1m
    says "No autoscaler;"
    nines fleet "${files[2]}" --usage 60% --vary maxNodes=2,3
    refute says "o autoscaler"
    eks "{name: apps, desiredCapacity: 3, maxSize: 3}" 1 1m
    refute says "o autoscaler"
    eks "{name: apps, desiredCapacity: 3, maxSize: 9, iam: {withAddonPolicies: {autoScaler: true}}}" 1 1m
    refute says "o autoscaler"
}

@test "an assumed node size is named even if the load is unknown" {
    nines fleet tests/data/readers/installers/kubespray.ini
    expect_code 4
    says "The figures assume 4 CPUs and 16Gi of memory per node"
    nines fleet tests/data/readers/installers/kubespray.ini --node-type 8x32Gi
    refute says "The figures assume"
}

@test "an empty pool beside a single node gets its count" {
    # Two pods of 3 CPUs fit on one node of 8, so N+1 is 2.
    eks "{name: base, desiredCapacity: 1}, {$BATCH, desiredCapacity: 0, minSize: 0, maxSize: 6}" 2 3 'nodeSelector: {pool: batch}'
    nines fleet "${files[@]}" --survive node
    says "Scale the batch pool from 0 to 2 nodes"
}

@test "a specified load that is bound by pod slots names its assumption on DaemonSets" {
    nines fleet --node-type 2x4Gi --requests cpu=1,memory=1Gi,pods=1000
    says "No DaemonSets"
    nines fleet --node-type 2x4Gi --requests cpu=50,memory=1Gi,pods=100
    refute says DaemonSets
}

@test "a what-if names the other pools also if only their smaller groups must grow" {
    local group='usage: 60%, capacity: {cpu: 8, memory: 32Gi}, taints: [{key: j, effect: NoSchedule}]'
    file host.yaml <<<"{apiVersion: nines/v1, kind: Host, zones: [a, b, c], nodePools: [
  {name: apps, count: 2, usage: 30%, capacity: {cpu: 8, memory: 32Gi}}, {name: ja, count: 2, zones: [a], $group},
  {name: jb, count: 1, zones: [b], $group}, {name: jc, count: 1, zones: [c], $group}]}"
    nines fleet "$BATS_TEST_TMPDIR/host.yaml" --vary nodes=2,3
    says "The node counts exclude the ja + jb + jc pools"
}

@test "each cell shows the resource that is fullest in its failure" {
    # A node offers 1,780m of CPU and 11 pod slots, of which the agent takes 900m and one. With 24 pods
    # of 50m, 4, 3 and 2 nodes are at 67%, 73% and 84% of the CPU, but 64%, 82% and 118% of the slots.
    eks "{name: base, instanceType: m5.large, desiredCapacity: 4, maxPodsPerNode: 13,
  availabilityZones: [eu-west-1a, eu-west-1b]}" 24 50m
    cat >>"${files[0]}" <<<'---
{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: agent}, spec: {
  selector: {matchLabels: {app: agent}}, template: {metadata: {labels: {app: agent}},
  spec: {containers: [{name: c, image: agent, resources: {requests: {cpu: 900m}}}]}}}}'
    nines fleet "${files[@]}" --set host.addons=null
    says "Today 4 67% CPU 82% pod slots 118% pod slots"
}

@test "a schedule shows the pool that is short today, and the nodes that each row adds" {
    # The search pool is 83% full, and a zone outage leaves two of its three nodes.
    nines fleet configs/designs/guide-corrected.yaml -f $POOLS --tenants 10..30 --workload cpu=1
    says "10 (today) 9 - 124%"
    tr -d '>' <<<"$out" | sed 's/(today)//' | awk '/apps [0-9]+, search [0-9]+ +\$/ {
        if (n && $2 > n) { n_steps++; if ($3 != $2 - n) exit 1 }
        n = $2 } END { if (n_steps < 2) exit 1 }'
}

@test "nodes in two zones are not said to cover an outage that takes etcd's majority" {
    local slides=$BATS_TEST_TMPDIR/slides

    nines fleet configs/designs/guide-corrected.yaml --zones 2 --nodes 4 --node-type m5.xlarge \
        --tenants 12 --charts "$slides"
    says "to cover a node failure:"
    says "Not sized for a zone outage"
    says "Option Spread the nodes across three zones"
    pdftotext -l 1 "$slides/slides.pdf" - | tr '\n' ' ' | grep -F "three zones are needed"
}
