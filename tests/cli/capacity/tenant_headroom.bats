#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# The load of lost nodes moves, and nines fleet finds the number of nodes for it.

load ../helpers

guide=configs/designs/guide-corrected.yaml
quick=(--method crude --years 1 -j 1)
critical=controlPlane.statefulSet.scheduling.priorityClassName=system-cluster-critical
dns=controlPlane.coredns

# fleet ARG...: the answer as JSON, checked against its schema by the first test.
fleet() {
    nines fleet "$@" "${quick[@]}" -o json
}

# holds FILTER: true of the first size of the last answer.
holds() {
    [ "$(jq ".sizes[0] | $1" <<<"$out")" = true ] || { echo "not $1: $out $err"; return 1; }
}

# The flags of the advice for a zone, in the array `advice`.
read_advice() {
    mapfile -t advice < <(jq -r "${1:-.sizes[0]}"'.capacity.zone_loss.set[] | "--set", .' "$BATS_TEST_TMPDIR/out")
}

host() {
    printf 'apiVersion: nines/v1\nkind: Host\n%s\n' "$1" | file host.yaml
    host=(-f "$BATS_TEST_TMPDIR/host.yaml")
}

@test "the usage of a lost zone needs room, and the advice gives it" {
    fleet $guide --set host.usage=75% --tenants 1 --node-sizes 8x32Gi,2x16Gi=0.1/h
    expect_code 3
    valid $schemas/nines-fleet-v1.schema.json "$BATS_TEST_TMPDIR/out"
    holds '.zones[0] | .pods_without_room > 0 and .needed_share.cpu > 1.125'
    holds '.nodes_needed.zone_loss == 12 and .capacity.zone_loss.usd_per_month > 1.33 * .usd_per_month'
    holds '[.node_sizes[].nodes_needed.zone_loss] == [6, 24]'
    holds '.node_sizes[1].capacity.zone_loss.usd_per_month / 24 / 73.05 | . > 0.999 and . < 1.001'
    read_advice '.sizes[0].node_sizes[0]'
    local large=("${advice[@]}")
    read_advice
    fleet $guide --set host.usage=75% --tenants 1 "${advice[@]}"
    expect_code 0
    holds '.nodes == 12'
    fleet $guide --set host.usage=75% --tenants 1 "${large[@]}"
    expect_code 4 # The load is 75% of an assumed size.
    fleet $guide --set host.usage=75% --tenants 1 "${large[@]}" --nodes 9 --node-type 4x16Gi
    expect_code 0
    holds '.nodes == 6'
}

@test "node sizes: a limit that is only a default is named, and so is a size that is too small" {
    nines fleet -v $guide --tenants 30 --node-sizes 64x256Gi,1x1Gi "${quick[@]}"
    grep -Eq '64 CPU, 256Gi .* ephemeral storage$' <<<"$out"
    out_has "The figures assume 100Gi of ephemeral storage per node"
    grep -Eq '1 CPU, 1Gi .* never +- +- +memory$' <<<"$out"
}

@test "the verdict comes first, and names the mistake of the design" {
    nines fleet -v configs/designs/guide.yaml --set 'host.nodePools[0].count=8' --tenants 20 "${quick[@]}"
    expect_code 3
    [[ $(head -1 <<<"$out") == "Not zone-tolerant: "*" down during a zone outage." ]]
    head -2 <<<"$out" | grep -q '^Cause: .*labelSelector (guide.yaml:60)'
    fleet configs/designs/guide.yaml --set 'host.nodePools[0].count=8' --tenants 20
    holds '.nodes_needed.zone_loss == null and .capacity.zone_loss.nodes > 0 and .designs[0].mistake == "no-selector"'
}

@test "a host in one zone is judged by its nodes; a quorum in two zones fails" {
    nines fleet -v $guide --set 'host.zones={a}' --set 'host.nodePools[0].count=5' --tenants 2 "${quick[@]}"
    expect_code 0
    out_has "only node failures are evaluated"
    nines fleet -v $guide --set 'host.zones={a,b}' --set 'host.nodePools[0].count=5' --tenants 2 "${quick[@]}"
    expect_code 3
    head -1 <<<"$out" | grep 'three zones are needed'
    fleet $guide --set 'host.zones={a,b}' --set 'host.nodePools[0].count=5' --set host.usage=60% --tenants 2
    expect_code 3
}

@test "a host without room for one virtual cluster gets its number of nodes, too" {
    fleet $guide --set host.usage=99% --tenants 1
    expect_code 3
    holds '.placed == 0 and .nodes_needed.fit == 11' # Ten nodes would each have less than 500m free.
}

@test "virtual clusters that run today are not counted twice" {
    fleet $guide --set host.usage=60% --tenants 9
    holds '.placed < 9'
    fleet $guide --set host.usage=60% --tenants 9 --running 9
    holds '.placed == 9 and (.requested_share.cpu - 0.6 | fabs) < 0.002'
}

@test "those that run in a pool of their own are taken out of that pool" {
    host 'nodePools:
  - {name: gpu, count: 3, usage: 50%, taints: [{key: gpu}]}
  - {name: main, count: 3, usage: 60%}'
    fleet $guide "${host[@]}" --tenants 9 --running 9
    # The 40 % that are free hold 6.6 more. Taken out of both pools, far fewer would.
    holds '.placed == 9 and .designs[0].more_fit >= 5'
}

@test "virtual clusters among the pods of a real cluster are not counted twice" {
    # Each of five requests what one of the design does, 2140m, in three pods.
    jq -n '{apiVersion: "v1", kind: "List", items: [
        (range(6) | {apiVersion: "v1", kind: "Node",
            metadata: {name: "n\(.)", labels: {"kubernetes.io/hostname": "n\(.)", "topology.kubernetes.io/zone": "z\(. % 3)"}},
            status: ({cpu: "4", memory: "16Gi", pods: "110", "ephemeral-storage": "100Gi"} | {capacity: ., allocatable: .})}),
        (range(15) | {apiVersion: "v1", kind: "Pod",
            metadata: {name: "p\(.)", namespace: "t\(. / 3 | floor)", labels: {app: "vcluster", release: "t\(. / 3 | floor)"}},
            spec: {nodeName: "n\(. % 6)", containers: [{name: "c", resources: {requests: {cpu: "\([714, 713, 713][. % 3])m"}}}]}})]}' |
        file dump.json
    local live=("$guide" -f "$BATS_TEST_TMPDIR/dump.json")
    for n in 5 8; do
        fleet "${live[@]}" --tenants $n
        holds ".placed == $n and (.requested_share.cpu - $n * 2.14 / 24 | fabs) < 0.002"
    done
    fleet "${live[@]}" --tenants 5 --release t2
    holds '(.requested_share.cpu - 5 * 2.14 / 24 | fabs) < 0.002'
    fleet "${live[@]}" --tenants 5 --running 0
    holds '(.requested_share.cpu - 10 * 2.14 / 24 | fabs) < 0.002'
}

@test "the workloads of tenants need room, and move" {
    fleet $guide --tenants 4
    holds '.requested_share.cpu < 0.25 and .passes'
    fleet $guide --tenants 4 --workload cpu=5,memory=2Gi,pods=10
    expect_code 3
    holds '.placed == 4 and .requested_share.cpu > 0.8 and .zones[0].other_pods_without_room > 0'
    fleet $guide --tenants 4 --workload cpu=50,pods=1
    holds '.placed == 0 and .nodes_needed.fit == null'
}

@test "an autoscaler adds nodes after its delay, up to its limit" {
    host 'usage: 85%
assumeAutoscaling: true
nodePools: [{count: 4, maxCount: 8}]'
    fleet $guide "${host[@]}" --tenants 1
    expect_code 0
    holds 'all(.zones[]; .nodes_added >= 3 and .nodes_added <= 4 and .last_pod_placed_s > 450)'
    local usual_s
    usual_s=$(jq '.sizes[0].zones[0].last_pod_placed_s' <<<"$out")
    fleet $guide "${host[@]}" --tenants 1 --set catalog.node.provision=30m # a median; the mean counts
    holds ".zones[0].last_pod_placed_s | . > $usual_s + 1500 and . < $usual_s + 2100"
    fleet $guide "${host[@]}" --tenants 1 --set 'host.nodePools[0].maxCount=5'
    expect_code 3
    holds 'all(.zones[]; .nodes_added == 2 and .pods_without_room > 0)'
}

@test "pools with other taints are sized on their own, and single nodes get extra ones" {
    host 'nodePools:
  - {name: gpu, count: 1, usage: 50%, taints: [{key: gpu}]}
  - {name: main, count: 1}'
    fleet $guide "${host[@]}" --tenants 20
    holds '.capacity.zone_loss.set == ["host.whatIf.nodes=5"]'
    host 'nodePools:
  - {name: gpu, count: 1, usage: 80%, taints: [{key: gpu}]}
  - {name: main, count: 3}'
    fleet $guide "${host[@]}" --tenants 2
    holds '.nodes_needed.zone_loss == 12 and .capacity.zone_loss.set == ["host.whatIf.nodes=2", "host.whatIf.addNodes.gpu=1"]'
    read_advice
    fleet $guide "${host[@]}" --tenants 2 "${advice[@]}"
    expect_code 0
    host 'usage: 70%
nodes: [{name: x, zone: a}, {name: y, zone: b}, {name: z, zone: c}]'
    fleet $guide "${host[@]}" --tenants 1
    holds '.nodes_needed.zone_loss == 6'
    read_advice
    fleet $guide "${host[@]}" --tenants 1 "${advice[@]}"
    expect_code 0
}

@test "growth: each reserve ends at the count that is named" {
    fleet $guide --set host.usage=20% --tenants 4..20 --charts "$BATS_TEST_TMPDIR/charts"
    valid $schemas/nines-fleet-v1.schema.json "$BATS_TEST_TMPDIR/out"
    grep -q 'zone-tolerant: ' "$BATS_TEST_TMPDIR/charts/capacity.svg"
    grep -Eq '<desc>Add nodes before you reach [0-9]+ virtual clusters: the assumed 9 nodes .* up to [0-9]+ virtual clusters<' \
        "$BATS_TEST_TMPDIR/charts/capacity.svg"
    jq -r '.growth.most_virtual_clusters | to_entries[] | "\(.key) \(.value)"' "$BATS_TEST_TMPDIR/out" | file ends
    [ "$(wc -l <"$BATS_TEST_TMPDIR/ends")" -eq 3 ]
    while read -r reserve n; do
        fleet $guide --set host.usage=20% --tenants "$n,$((n + 1))"
        jq -e "[.sizes[].reserves.$reserve] == [true, false]" "$BATS_TEST_TMPDIR/out"
    done <"$BATS_TEST_TMPDIR/ends"
}

@test "what is wrong with the flags of capacity" {
    for bad in "--tenants 9..3" "--tenants 1..2..3" "--tenants 1,2..3" "--running x" "--workload gpu=1" \
        "--workload cpu=x" "--node-sizes 8" "--node-sizes 8x" "--node-sizes 8x32Gi=1"; do
        # shellcheck disable=SC2086 # a flag and its value
        nines fleet $guide --set host.tenants=2 $bad
        expect_code 2
        [ -z "$out" ]
    done
}

@test "sweep says when not all tenants fit" {
    nines sweep $guide --set host.tenants=20 nodes=3,6 "${quick[@]}"
    [ "$(grep -c 'the host cluster fits' <<<"$out")" -eq 1 ]
    out_has "Note for nodes=3: the host cluster fits 15 of its 20"
}

@test "formats for programs do not hide that not all tenants fit" {
    local full=("$guide" --set host.tenants=20)
    for words in "place -o json" "trace --lose zone=a -o json" "run -o csv ${quick[*]}" \
        "sweep replicas=3,5 -o csv ${quick[*]}" "compare --replicas 3,5 -o csv ${quick[*]}"; do
        # shellcheck disable=SC2086 # a command and its flags
        nines $words "${full[@]}"
        err_has "warning: the host cluster fits 15 of its 20"
    done
}

@test "as many more fit as the answer for fewer says" {
    local large=("$guide" --set 'host.nodePools[0].count=25' --set host.usage=60%) n
    fleet "${large[@]}" --tenants 7
    n=$(jq '.sizes[0] | .placed + .designs[0].more_fit' <<<"$out")
    fleet "${large[@]}" --tenants $((n + 1))
    holds ".placed == $n"
}

@test "a host on which the fleet only just fits can be simulated" {
    host 'usage: 40%
tenants: 4
tenantWorkload: {requests: {cpu: 1, memory: 4Gi}}
nodePools: [{count: 1, capacity: {cpu: 8, memory: 32Gi}}]'
    fleet $guide "${host[@]}"
    holds '.reserves.fit and .designs[0].more_fit == 0'
    nines trace $guide "${host[@]}" --lose zone=a
    expect_code 0
}

@test "a share of usage that is rounded does not cost a step" {
    # 13.34 % of 27 nodes is a few millicores less than 20 % of 18.
    fleet $guide --set "$critical" --set host.usage=20% --set 'host.nodePools[0].count=6' \
        --tenants 12 --workload cpu=3,memory=2Gi
    holds '.nodes_needed.zone_loss == 27'
}

@test "a design that fails is not told to take a host so small that it spreads the pods" {
    fleet configs/designs/guide.yaml --tenants 2 --set host.usage=0% --node-sizes 16x64Gi
    holds '.nodes == 9 and .nodes_needed == {fit: 3, node_loss: 3, zone_loss: null}'
    holds '.capacity.zone_loss.is_enough == false and .node_sizes[0].nodes_needed.zone_loss == null'
    fleet configs/designs/guide.yaml --tenants 2 --set 'host.nodePools[0].count=1'
    holds '.capacity.zone_loss.nodes == 3 and .nodes_needed.zone_loss == null and .other_placements.with_one_down == 0'
}

@test "a mistake that one placement happens to survive is named" {
    local seed
    for seed in $(seq 20); do
        nines fleet -v configs/designs/guide.yaml --tenants 1 --seed "$seed" "${quick[@]}"
        if [[ $out == "Enough nodes"* ]]; then break; fi
    done
    expect_code 0
    tr -s ' \n' ' ' <<<"$out" | grep -E "takes one virtual cluster down in [0-9]+ of [0-9]+ other simulated placements"
    out_has "[no-selector]"
}

# Drills of 16 in which DNS is still down 30 min after the loss of the zone of its pod.
dns_stays_down() {
    local seed n=0
    for seed in $(seq 16); do
        nines trace $guide --set $dns.deployment.replicas=1 --set $dns.deployment.resources.requests.cpu=200m \
            "$@" --lose zone=a --for 1h --service dns --seed "$seed" -o json
        n=$((n + $(jq '[.outages[] | select(.service == "dns" and .duration_s > 1800)] | length' <<<"$out")))
    done
    echo $n
}

@test "in a drill, a full host leaves a pod Pending; a priority or an autoscaler helps" {
    [ "$(dns_stays_down --set host.usage=50%)" -eq 0 ]
    [ "$(dns_stays_down --set host.usage=85%)" -ge 2 ]
    [ "$(dns_stays_down --set host.usage=85% --set $dns.priorityClassName=system-cluster-critical \
        --set sync.fromHost.priorityClasses.enabled=true)" -eq 0 ]
    [ "$(dns_stays_down --set host.usage=85% --set 'host.nodePools[0].maxCount=9')" -le 1 ]
}

@test "the pods that stay Pending are those of a real kube-scheduler" {
    local case sets n=0
    while read -r case; do
        host "$(jq -r '"usage: {cpu: \(.others * .other_mcpu)m, memory: \(.others * 256)Mi, pods: \(.others)}
nodePools: [{count: 3, allocatable: {cpu: 4, memory: 16Gi}}]"' <<<"$case")"
        sets=(--set "controlPlane.statefulSet.resources.requests.cpu=$(jq .api_mcpu <<<"$case")m"
            --set "$dns.deployment.resources.requests.cpu=$(jq .dns_mcpu <<<"$case")m")
        if [ "$(jq .critical <<<"$case")" = true ]; then sets+=(--set "$critical"); fi
        if [ "$(jq .spread <<<"$case")" = true ]; then sets+=(-f tests/data/zone_loss/spread.yaml); fi
        fleet tests/data/zone_loss/vcluster.yaml "${host[@]}" "${sets[@]}" --tenants "$(jq .tenants <<<"$case")"
        # Only API pods have rules.
        holds ".zones[0] | .without_room_by_priority
            + [{priority: 2000000000, pods: .pods_refused_by_rules} | select(.pods > 0)]
            == $(jq -c .pending <<<"$case")"
        n=$((n + 1))
    done < <(jq -c '.cases[]' tests/data/zone_loss/recorded.json)
    [ "$n" -eq 5 ]
}

# Each host takes over a CPU second. `make soak-advice` tries 30.
@test "random hosts: the advised count passes, one step less fails, and all commands agree" {
    tests/laws/random_fleets.py "$NINES" "$BATS_TEST_TMPDIR" 1 "${RANDOM_FLEETS:-5}"
}

@test "the report of a host with tenants has a section on capacity" {
    nines report $guide --set host.tenants=6 --precision 20% -j 1 --out "$BATS_TEST_TMPDIR/r.html"
    expect_code 0
    grep -q '>Capacity<' "$BATS_TEST_TMPDIR/r.html"
    grep -q 'zone-tolerant: ' "$BATS_TEST_TMPDIR/r.html"
}

@test "the chart of the nodes agrees with fleet at each count" {
    load=(--set host.usage=20% --workload "cpu=2,memory=4Gi")
    fleet $guide "${load[@]}" --tenants 1..16 --charts "$BATS_TEST_TMPDIR"
    # The line has the first and the last count of each step.
    drawn=$(sed -n '/^# line/,/^$/p' "$BATS_TEST_TMPDIR/capacity.dat" |
        awk '/^[0-9]/ { while (n < $1) print ++n, $2 }')
    fleet $guide "${load[@]}" --tenants "$(seq -s, 16)"
    [ "$drawn" = "$(jq -r '.sizes[] | "\(.virtual_clusters) \(.capacity.zone_loss.nodes)"' <<<"$out")" ]
    (($(cut -d' ' -f2 <<<"$drawn" | uniq | wc -l) > 3))
}

# eks CLUSTER GROUP [LIST]: an eksctl file with these fields, and one group of three nodes.
eks() {
    file eks.yaml <<<"{apiVersion: eksctl.io/v1alpha5, kind: ClusterConfig, metadata: {name: c}, $1,
        ${3:-managedNodeGroups}: [{name: g, desiredCapacity: 3, $2}]}"
    eks=$BATS_TEST_TMPDIR/eks.yaml
}

# holds_pods N [FLAGS]: a node of that file has N pod slots.
holds_pods() {
    nines fleet "$eks" --set host.usage.pods=1 "${@:2}" -o json
    holds "1 / .requested_share.pods | round == $1"
}

@test "prefix delegation raises the pod limit of a managed group; other CNI settings are named" {
    json='addons: [{name: vpc-cni, configurationValues: "{\"env\":{\"ENABLE_PREFIX_DELEGATION\":\"true\"}}"}]'
    yaml='addons: [{name: vpc-cni, configurationValues: "env:\n  ENABLE_PREFIX_DELEGATION: \"true\""}]'
    for row in m5.large:110 m5.8xlarge:250 t3.micro:34 t2.large:35; do
        eks "$json" "instanceType: ${row%:*}"
        holds_pods "${row#*:}"
    done
    eks "$yaml" 'instanceType: m5.large'
    holds_pods 110
    eks "$yaml" 'maxPodsPerNode: 50'
    holds_pods 50
    eks "${yaml/true/false}" 'instanceType: m5.large'
    holds_pods 29
    eks "$yaml" 'instanceType: m5.large' nodeGroups
    holds_pods 29
    for cluster in "$yaml" 'addonsConfig: {disableDefaultAddons: true}' \
        'addons: [{name: vpc-cni, configurationValues: "{"}]'; do
        eks "$cluster" 'instanceType: m5.large' nodeGroups
        nines fleet "$eks"
        tr -s ' \n' ' ' <<<"$out" | grep -F "VPC CNI's default pod limit"
    done
}

@test "another type keeps prefix delegation, and a configured pod limit" {
    local prefixes='kubernetesNetworkConfig: {ipFamily: IPv6}' from to
    for from in m5.large m5.4xlarge m5.8xlarge t2.large; do
        eks "$prefixes" "instanceType: $from"
        for to in c5.large:110 c5.9xlarge:250 t3.micro:34 t2.xlarge:44 64x128Gi:250; do
            holds_pods "${to#*:}" --set "host.whatIf.nodeType=${to%:*}"
        done
    done
    eks 'addons: []' 'instanceType: m5.xlarge, maxPodsPerNode: 58' # which is its usual limit
    holds_pods 58 --set host.whatIf.nodeType=m5.4xlarge
}

@test "the slide names the cheapest type, and has one bar for the current one" {
    eks 'addons: []' 'instanceType: m5.xlarge'
    nines fleet "$eks" --set host.usage.cpu=50%,host.usage.memory=10% --node-sizes m5.xlarge,c5.xlarge --charts "$BATS_TEST_TMPDIR"
    out_has "Switch to c5.xlarge: you need 3 nodes"
    grep -q '<desc>Switch to c5.xlarge: you need 3 nodes' "$BATS_TEST_TMPDIR/capacity.svg"
    [ "$(grep -c ' rule "m5.xlarge"' "$BATS_TEST_TMPDIR/capacity.dat")" = 1 ]
}

@test "a count that is not tolerant has a cause, also if only many tenants share nodes" {
    host 'zones: [a]
catalog: on-prem
nodePools: [{count: 8, capacity: {cpu: 8, memory: 32Gi}}]'
    file ha.yaml <<<'controlPlane: {backingStore: {etcd: {embedded: {enabled: true}}}, statefulSet: {
  highAvailability: {replicas: 3}, resources: {requests: {cpu: 500m, memory: 1Gi}},
  scheduling: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: topology.kubernetes.io/zone,
    whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: vcluster}}}]}}}'
    nines fleet "$BATS_TEST_TMPDIR/ha.yaml" "${host[@]}" --tenants 25 --workload cpu=2,memory=6Gi
    tr -s ' \n' ' ' <<<"$out" | grep -E 'do not prevent an outage, because .*share a node'
}

@test "a Node without ephemeral storage has none, and the answer says so" {
    file node.yaml <<<'{apiVersion: v1, kind: Node, metadata: {name: a}, status: {allocatable: {cpu: 8, memory: 32Gi, pods: 110}}}'
    file dev.yaml <<<'sync: {toHost: {ingresses: {enabled: true}}}'
    nines fleet "$BATS_TEST_TMPDIR/dev.yaml" -f "$BATS_TEST_TMPDIR/node.yaml" --tenants 1
    out_has "ephemeral-storage unless"
}
