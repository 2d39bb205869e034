#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# A few large pods buy no nodes if a higher priority is enough, and growth adds only its own load.
# shellcheck disable=SC2154 # helpers sets the variables

load ../helpers

# made POOLS: writes $dump. A pool lists the CPUs of the Pods on each of its nodes, which have 16.
made() {
    dump=$BATS_TEST_TMPDIR/dump.json
    PYTHONPATH=tests/oracle python3 -B -c "from real_orders import dump; print(dump($1))" >"$dump"
}

# One pod of 12 CPUs and 88 of 1 CPU fill 6.25 nodes. Spread, the small pods leave a gap of 12
# only if there are at most 4 on a node, which takes 22 other nodes. So N+1 is over 12.
ONE_LARGE='apps=[[12]] + [[1] * 8] * 11'

@test "a higher priority leads the answer, on the screen and in the JSON" {
    made "$ONE_LARGE"
    answers 3 '.decision | .order == null and .claims[0].kind == "raise_priority" and
        [.rows[] | select(.recommended).cells.nodes] == ["12"] and
        [.alternatives[] | [.current, .chosen]] == [[false, true], [true, false]] and
        (.higher_priority | .is_recommended and .nodes_without == .order_without.nodes and .nodes_without > 12 and
        .nodes == 12 and .workloads == ["default/job12000"] and .pods == 1 and .priority == 1)' \
        fleet "$dump" --survive node
    valid configs/schema/nines-fleet-v1.schema.json "$BATS_TEST_TMPDIR/out"
    without=$(jq .decision.higher_priority.order_without.nodes <<<"$out")
    nines fleet "$dump" --survive node
    expect_code 3
    [[ $out = "Raise the priority of default/job12000: your 12 nodes"* ]]
    says "otherwise need $without."
    says "would preempt other pods"
    says "COST/MO > Today, with a higher priority 12 "
    says "Without a higher priority $without "
}

@test "a priority that still takes more nodes has a row beside today's" {
    made 'apps=[[12]] + [[1] * 16] * 11' # 188 CPUs fill 11.75 nodes.
    nines fleet "$dump" --survive node
    says "COST/MO Today 12 "
    says "> With a higher priority 13 "
}

@test "the printed priority gives the promised count" {
    made "$ONE_LARGE"
    jq '(.items[] | select(.metadata.name | startswith("job12000"))).spec.priority = 1' "$dump" | file raised.json
    answers 0 '.decision.higher_priority == null and .sizes[0].nodes_needed.node_loss == 8' \
        fleet "$BATS_TEST_TMPDIR/raised.json" --survive node
}

@test "a priority is sized for each month, and the slides have both counts" {
    made "$ONE_LARGE"
    # In a year, the load fills 12.5 nodes.
    answers 3 '.decision.higher_priority | .nodes == 14 and .nodes_without > 22 and
        (.schedule | first.cluster.nodes == 12 and last.cluster.nodes == 14)' \
        fleet "$dump" --survive node --growth 100%/year
    nines fleet "$dump" --survive node --charts "$BATS_TEST_TMPDIR"
    grep -q '<desc>Raise the priority of default/job12000' "$BATS_TEST_TMPDIR/capacity.svg"
    grep -q '>without it<' "$BATS_TEST_TMPDIR/capacity.svg"
    grep -q PriorityClass "$BATS_TEST_TMPDIR/changes.svg"
    # The sums fit, but the cluster does not pass as it is.
    grep -q 'Without a higher priority, a large pod' "$BATS_TEST_TMPDIR/headroom.svg"
}

@test "many large pods, or pods that never preempt, get no priority" {
    made 'apps=[[12, 1]] * 7 + [[1] * 8] * 2' # Nearly a quarter of them are large.
    answers 3 '.decision.higher_priority == null' fleet "$dump" --survive node
    made "$ONE_LARGE"
    jq '(.items[] | select(.kind == "Pod")).spec.preemptionPolicy = "Never"' "$dump" | file never.json
    answers 3 '.decision.higher_priority == null' fleet "$BATS_TEST_TMPDIR/never.json" --survive node
}

# advises EDIT: succeeds if the dump still gets a priority after that edit of its Pods.
advises() {
    jq 'def large: .items[] | select(.metadata.name | startswith("job12000"));
        def small: .items[-1] | select(.kind == "Pod");
        def synced: .metadata.labels["vcluster.loft.sh/managed-by"] = "team";
        def in_set: .metadata.annotations["vcluster.loft.sh/owner-set-kind"] = "ReplicaSet"; '"$1" "$dump" | file edited.json
    nines fleet "$BATS_TEST_TMPDIR/edited.json" --survive node -o json
    [ "$(jq '.decision | has("higher_priority")' <<<"$out")" = true ]
}

@test "a priority is advised only if it can be set, and all its victims are recreated" {
    made "$ONE_LARGE"
    advises .
    refute advises 'large.metadata.ownerReferences = []'
    refute advises 'large |= (synced | in_set)'
    refute advises 'small.metadata.ownerReferences = []'
    refute advises 'small.metadata.ownerReferences[0].kind = "Workflow"'
    refute advises 'small |= synced'
    advises 'small |= (synced | in_set)'
    advises 'small |= (.metadata.ownerReferences = [] | .spec.priority = 1)'
}

@test "a priority is tried for a rival type" {
    made 'apps=[[12]] + [[1] * 8] * 11'
    jq '(.items[] | select(.kind == "Node").status[]) |= (objects |= (.cpu = "128" | .memory = "512Gi"))' "$dump" | file roomy.json
    answers 0 '.decision.higher_priority | .nodes == 8 and .nodes_without > 12' \
        fleet "$BATS_TEST_TMPDIR/roomy.json" --survive node --node-sizes 16x64Gi=0.7/h
}

@test "a number of nodes that passes only on today's placement says so" {
    made "$ONE_LARGE"
    nines fleet "$dump" --survive node --vary nodes=5,11
    grep -E '^> 5 nodes per zone .* \(if pods stay\) ' <<<"$out"
    [ "$(grep -c 'if pods stay' <<<"$out")" = 1 ]
    says "A higher priority for default/job12000 would lower the node count"
}

@test "nodes that are replaced get no warning on where their pods stay" {
    made 'apps=[[12]] * 3 + [[1] * 8] * 3 + [[]] * 3'
    answers 0 '.sizes[0].nodes_needed.zone_loss > 9' fleet "$dump"
    nines fleet "$dump" --node-sizes c6a.12xlarge
    says "Switch to c6a.12xlarge"
    refute says "pods stay"
}

@test "a slight growth copies no database" {
    made 'data=[[7]] * 3'
    answers 0 '.decision.orders == [] and (.growth.months[12].pools[0].resources.cpu.requested - 21.21 | fabs) < 0.005' \
        fleet "$dump" --growth 1%/year
}

@test "a database grows in its requests, in the zone of its volume" {
    # Each zone has two nodes of 64Gi, and two databases that request 48Gi. One node holds 133% of that.
    jq -n 'def pod($app; $gi; $node): {apiVersion: "v1", kind: "Pod",
            metadata: {name: "\($app)-\(.)", ownerReferences: [{kind: "StatefulSet", name: $app}]},
            spec: {nodeName: "n\($node)", volumes: [{name: "data", persistentVolumeClaim: {claimName: "\($app)-\(.)"}}],
                containers: [{name: "c", resources: {requests: {cpu: "2", memory: "\($gi)Gi"}}}]}};
        {apiVersion: "v1", kind: "List", items: [(range(3) | pod("postgres"; 28; .), pod("kafka"; 20; . + 3)),
            (range(6) | {apiVersion: "v1", kind: "Node", status: {allocatable: {cpu: "8", memory: "64Gi", pods: "110"}},
                metadata: {name: "n\(.)", labels: {"topology.kubernetes.io/zone": "z\(. % 3)"}}})]}' | file data.json
    answers 0 '.decision.orders == [] and .growth.headroom_up_to == 133' fleet "$BATS_TEST_TMPDIR/data.json" --growth 10%/year
    answers 3 '.decision.orders | map([.month, .cluster.nodes]) == [[9, 9]]' fleet "$BATS_TEST_TMPDIR/data.json" --growth 50%/year
}

@test "law: a slight growth adds its share of the load, rounded to a pod" {
    tests/laws/capacity_answers.py "$NINES" growth 1 8
}

@test "a priority does not lead the answer if a tenant stays down even with it" {
    made "$ONE_LARGE"
    file db.yaml <<<'{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 1,
  selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}},
  spec: {containers: [{name: db, image: db, resources: {requests: {cpu: 1}},
  volumeMounts: [{name: d, mountPath: /d}]}]}}, volumeClaimTemplates: [
  {metadata: {name: d}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}}'
    answers 3 '.decision.higher_priority | .is_recommended == false and .nodes == 8' \
        fleet "$BATS_TEST_TMPDIR/db.yaml" -f "$dump" --tenants 1 --survive node --years 1 --method crude -j 1
}

@test "the headroom is that of the pool that the question is about" {
    made 'core=[[1] * 5] * 4, users=[[1] * 10] * 4'
    jq '(.items[] | select(.kind == "Pod").spec) |= (.nodeSelector = {"eks.amazonaws.com/nodegroup": (.nodeName | split("-")[0])})' \
        "$dump" | file selected.json
    answers 0 '.decision.headroom.pool == "core"' fleet "$BATS_TEST_TMPDIR/selected.json" --survive node --pool core --node-sizes 8x32Gi=0.9/h
}

@test "a workload that the dump lacks gets a hint that works" {
    local flag

    made "$ONE_LARGE"
    for flag in --replicas=web=2,3 --replicas=2,3 --set=Deployment/web.spec.replicas=3; do
        nines fleet "$dump" "$flag"
        expect_code 2
        [[ $err = *"kubectl get nodes,all -A"* || $err = *":replicas=3,5"* ]]
    done
    answers 3 '.decision.alternatives | length > 1' fleet "$dump" --vary job12000:replicas=3,5
}

@test "the failure of an emptier node counts if its pods find no room" {
    # The other nodes have 5 CPUs free each; in the last case, only two of them do.
    made 'apps=[[5]] + [[1] * 11] * 11'
    answers 0 '.sizes[0].reserves.node_loss' fleet "$dump" --survive node
    made 'apps=[[6]] + [[1] * 11] * 11'
    answers 3 '.sizes[0].reserves.node_loss == false' fleet "$dump" --survive node
    made 'apps=[[3, 3, 3]] + [[1] * 11] * 2 + [[1] * 14] * 9'
    answers 3 '.sizes[0].reserves.node_loss == false' fleet "$dump" --survive node
}

# The pods request 900 + 360 CPUs, which fill 79 nodes, so a zone outage takes at least 120.
# The large pods need gaps, which add several steps.
@test "a large pool's count passes and the next smaller one fails, on any number of threads" {
    made 'apps=[[.25] * 20] * 180'
    question=(fleet "$dump" --pods 'web:replicas=180,cpu=2,memory=4Gi')
    answers 0 '.sizes[0].nodes_needed | .zone_loss > 123 and .fit > 79' "${question[@]}" -j 1
    alone=$out
    answers 0 true "${question[@]}" -j 2
    [ "$out" = "$alone" ]
    each=$(jq '.sizes[0].nodes_needed.zone_loss / 3' <<<"$out")
    answers 0 true "${question[@]}" --set host.whatIf.nodes="$each"
    answers 3 true "${question[@]}" --set host.whatIf.nodes=$((each - 1))
}

# Both clusters grow beyond 100 nodes. No priority lets two pods of 9 CPUs share a node.
@test "the months on the first screen are those of a full study, whether a priority leads or not" {
    local brief
    while read -r leads pools; do
        made "$pools"
        nines fleet "$dump" --growth 4%/month
        brief=$out
        nines fleet "$dump" --growth 4%/month --export json="$BATS_TEST_TMPDIR/all.json"
        diff <(echo "$brief") <(echo "$out")
        jq -e --argjson leads "$leads" '(.decision.higher_priority.is_recommended == true) == $leads
            and .sizes[-1].nodes_needed.zone_loss > 100' "$BATS_TEST_TMPDIR/all.json"
    done <<CASES
true apps=[[9]] * 2 + [[1] * 5] * 73
false apps=[[9] + [.1] * 5] * 60
CASES
}
