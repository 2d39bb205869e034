#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# The steps of the advice, on designs where free fixes alone are bad advice.
# shellcheck disable=SC2154,SC2016 # helpers.bash sets out and code; jq has variables too

load ../helpers

setup() {
    NINES=$(realpath "$NINES")
    schemas=$PWD/$schemas
    cp tests/data/steps/*.yaml "$BATS_TEST_TMPDIR"
    cd "$BATS_TEST_TMPDIR" || return 1
}

ask() {
    nines "$@" -j 1 --export json=json
}

is() {
    jq -e "$1" json >/dev/null || { jq .advice json; return 1; }
}

adds_up() {
    is '.advice | ([.steps[] | select(.advised) | .saved_min_per_year.estimate] | add // 0) as $gain |
        (.start.downtime_min_per_year.estimate - $gain - .downtime_min_per_year.estimate | fabs) < 0.01'
}

@test "a fix whose interval includes zero is not said to add downtime" {
    command -v helm >/dev/null || skip "helm is not installed"
    helm template shop "$BATS_TEST_DIRNAME/../../../docs/shop-chart" >shop.yaml
    ask lint shop.yaml
    is '.findings[] | select(.rule == "short-prestop") | .price |
        .saved_min_per_year.estimate < 0 and .saved_min_per_year.high > 0 and .verdict != "worse"'
    refute grep 'it adds' <<<"$out"
}

@test "a fix that does harm is in no patch, and has its reason" {
    mark_statistics
    ask run -v tenant.yaml -f two-halls.yaml
    adds_up
    valid "$schemas/nines-result-v1.schema.json" json
    out_has "Not recommended: spread etcd across zones, because it adds "
    is '.advice.steps[] | select(.title == "spread etcd across zones") |
        .advised == false and .state == "harmful" and .saved_min_per_year.high < 0'
    is '[.advice.set[] | select(test("etcd.*topologySpread"))] == []'
    is '.services[0].changeable_min_per_year.estimate as $most |
        all(.advice.steps[]; .saved_min_per_year.estimate <= $most)'
    is '.advice.steps[] | select(.rule == "quorum-zone") | .advised == false and .cost_usd_per_month == null'

    nines lint tenant.yaml -f two-halls.yaml --fix --rules shared-zone
    err_has "shared-zone is not in the diff, because it adds "
    [ "$(grep -c '^+.*topologySpreadConstraints' <<<"$out")" = 1 ]
    nines lint tenant.yaml -f two-halls.yaml --fix --rules shared-zone --no-price
    err_has "the fixes were not simulated"
    [ "$(grep -c '^+.*topologySpreadConstraints' <<<"$out")" = 2 ]
}

@test "a single pod gets its second replica before it is spread" {
    nines run tickets.yaml --set workloads.seats.scales=true --precision 30%
    [[ $out == *"1. Run 2 replicas of seats"*"Spread seats across zones"* ]]
}

@test "the largest gain comes first although it costs money, and --write gives it" {
    ask run tickets.yaml --usage 40% --write --set workloads.seats.scales=true
    adds_up
    [[ $err == "Run 2 replicas of seats: "*" per month (currently "* ]]
    is '.advice.steps[0] | .rule == "single-replica" and .advised and .cost_usd_per_month > 5 and
        .saved_min_per_year.low > 5 and .survives == "zone"'
    is '.advice.steps[] | select(.rule == "replicas") | .advised == false'
    cp json before
    nines run tickets.yaml --usage 40% --seed 7 --method biased -o json
    jq -e --slurpfile old before '$old[0].advice as $a |
        (.services[0].downtime_min_per_year.estimate / $a.downtime_min_per_year.estimate | . > 0.85 and . < 1.15) and
        (.design.cost_usd_per_month.pods - $a.cost_usd_per_month | fabs) < 0.01' <<<"$out"
    is '.advice.set | index("Deployment/seats.spec.replicas=2")'
}

@test "with an SLO only what meets it is bought, and a larger gain is still shown" {
    ask run -v tickets.yaml --slo 99.9 --precision 30%
    expect_code 0
    out_has "Optional: run 2 replicas of seats."
    is '.advice.steps[] | select(.rule == "single-replica") | .state == "not-needed"'
    ask run -v tickets.yaml --slo 99.9 --precision 30% --survive zone --usage 40%
    expect_code 3
    out_has "Requirement to tolerate a zone outage: not met"
    is '.advice.survive == {loss: "zone", met: false, met_after_steps: true, verdict: "missed"}'
    is '[.advice.steps[] | select(.state == "advised") | .rule] == ["single-replica"]'
}

@test "--survive decides the exit code, also when no step is tried" {
    ask run tickets.yaml --years 1 --survive node
    expect_code 3
    is 'all(.advice.steps[]; .advised == false and .saved_min_per_year == null)'
    ask run tickets.yaml --years 1 --survive node --set Deployment/seats.spec.replicas=2 --usage 40%
    expect_code 0
    ask run tickets.yaml --years 1 --survive none
    expect_code 0
    nines run "$OLDPWD/$stress" --survive zone
    expect_code 2
    err_has "has no nodes and no zones"
}

@test "compare and plan agree on 3 or 5 nodes, and name the third room" {
    mark_statistics
    ask compare -v servers.yaml --replicas 3,5 --slo 99.9 --precision 5%
    adds_up
    out_has "Recommendation: keep 3 nodes" # a third room would miss this SLO too
    grep -E '^Option .* three zones' <<<"$out"
    is '.advice.steps[] | select(.rule == "quorum-zone") | .cost_usd_per_month == null and .saved_min_per_year.low > 10'
    design=$(jq .advice.design json)
    ask plan -v servers.yaml --vary replicas=3,5 --slo 99.9 --precision 5%
    grep -E '^Option .* three zones' <<<"$out"
    is ".advice.design == $design"
}

@test "plan keeps the survival of a zone unless it is waived, and says what the cheapest gives up" {
    mark_statistics
    corrected=$OLDPWD/configs/designs/guide-corrected.yaml
    ask plan "$corrected" --slo 99.5 --vary allReplicas=1,3 --precision 10% --patch cheap.yaml
    expect_code 0
    [[ $out == "Recommendation: keep 3 replicas"* ]]
    out_has "It gives up what the current design tolerates: a zone outage."
    is '.gives_up == "zone" and .advice.design == "3 replicas"'
    grep -q 'replicas: 1' cheap.yaml
    ask plan "$corrected" --slo 99.5 --vary allReplicas=1,3 --precision 10% --survive none
    is '.advice | .design == "3 replicas" and .cheaper_option.design == "allReplicas: 1"'
    ask plan "$OLDPWD/configs/designs/embedded-etcd.yaml" --slo 99.5 --vary replicas=1,3 --precision 10% --survive none
    adds_up
    is '.advice.steps[0] | .rule == "design" and .cost_usd_per_month < 0 and .saved_min_per_year.high < 0'
    ask plan "$corrected" --slo 99.5 --vary allReplicas=1,3 --precision 10% --survive zone
    is '.gives_up == null and (.overlay | test("replicas: 1") | not)'
}

@test "on a full host, the nodes that survive a zone are a step with a price" {
    file full.yaml <<'END'
{apiVersion: nines/v1, kind: Host, zones: [a, b, c], usage: 94%,
 nodePools: [{count: 2, capacity: {cpu: 4, memory: 16Gi}, price: 100/month}]}
END
    echo 'lint: {ignore: [{rule: no-priority, reason: no classes}, {rule: no-room, reason: rare}]}' >.nines.yaml
    ask run -v "$OLDPWD/configs/designs/embedded-etcd.yaml" -f full.yaml --survive zone --precision 20%
    expect_code 3
    is '.advice.steps[] | select(.rule == "nodes") | .advised and .cost_usd_per_month > 290 and .survives == "zone"'
    out_has "By hand; --set simulates it:  host.whatIf.nodes=3"
}

@test "--step applies only what it names, and refuses what the design does not need" {
    nines lint tenant.yaml --fix --step no-budget,shared-zone:tenant-etcd
    expect_code 0
    [ "$(grep -c '^+.*topologySpreadConstraints' <<<"$out")" = 1 ]
    out_has "maxUnavailable: 1"
    refute out_has podAntiAffinity
    nines lint tenant.yaml --fix --step controlPlane.statefulSet.highAvailability.replicas=2
    out_has "+      replicas: 2"
    nines lint tenant.yaml --fix --step single-replica
    expect_code 2
    err_has 'the design has no fix "single-replica"'
    nines lint tenant.yaml --step no-budget
    expect_code 2
}

@test "compare begins at the files, also when no row is their design" {
    ask compare tickets.yaml --service tickets --replicas seats=2,3 --precision 20% --write \
        --set workloads.seats.scales=true
    adds_up
    is '.advice.start.name == "1 replica (your files)" and .advice.design == "2 replicas"'
    is '[.designs[].design.name] == ["2 replicas", "3 replicas"]'
    grep -A4 'name: seats' tickets.yaml | grep 'replicas: 2'
}

@test "a run of given years lists the free fixes untried, and names the largest cause first" {
    ask run -v tight.yaml --years 2
    is '.advice | .fixes == ["low-memory-limit"] and (.set | length == 1 and (.[0] | test("limits.memory=")))'
    is '[.advice.steps[] | [.state, .advised]] | unique == [["not-tried", false]]'
    head -1 <<<"$out" | grep -i 'memory'
    out_has "Next: nines lint -f tight.yaml"
    ask run -v tight.yaml --years 20 --set controlPlane.statefulSet.resources.limits.memory=4Gi
    head -1 <<<"$out" | grep '3 replicas'
}

# chain N REPLICAS: an application of N services that need each other.
chain() {
    awk -v n="$1" -v replicas="$2" -f "$BATS_TEST_DIRNAME/../../bench/chains.awk" >chain.yaml
}

@test "single pods of one chain are one step, and so are the fixes of one rule" {
    chain 3 1
    ask run chain.yaml
    is '.advice.steps[0] | .rule == "single-replica" and .advised and .survives == "zone" and
        (.title | startswith("run 2 replicas of 3 workloads"))'
    is '[.advice.steps[] | select(.rule == "no-readiness-probe") | .title] == ["add a TCP readiness probe to 3 workloads"]'
    is '.advice | .downtime_min_per_year.estimate < 11 and .start.downtime_min_per_year.estimate > 25'
    adds_up
    nines lint chain.yaml --fix --step single-replica:front+s3
    [ "$(grep -c '^+ *replicas: 2' <<<"$out")" = 2 ]
}

@test "among the fixes of one rule, the one that harms and the one that gains are found" {
    mark_statistics
    chain 3 2
    ask lint chain.yaml -f two-halls.yaml --set workloads.s3.needs=2 --set Deployment/s3.spec.replicas=3 \
        --set catalog.release.rate=off --rules shared-zone
    out_has "not recommended: spread s3 across zones"
    nines lint chain.yaml -f two-halls.yaml --set workloads.s3.needs=2 --set Deployment/s3.spec.replicas=3 \
        --set catalog.release.rate=off --rules shared-zone --fix
    [ "$(sed -n 's/^+ *app: //p' <<<"$out" | xargs)" = "front s2" ]
    ask run chain.yaml -f "$OLDPWD/configs/hosts/only-node-crashes.yaml" --set workloads.s3.needs=2
    is '[.advice.steps[] | select(.rule == "replicas" and .advised) | .title] == ["run 3 replicas of s3"]'
}

@test "the choice names the guess that moves the difference, not one that hits both designs" {
    mark_statistics
    # Five nodes gain only in the outages that take a part of a room, so those are made frequent.
    # With --survive none, no third room is proposed. Five nodes run already, or they would need a requirement.
    ask compare two-rooms.yaml --baseline '5 nodes' --replicas 3,5 --survive none --precision 5% --set catalog.zone.major.rate=2/y \
        --set 'catalog.zone.major.node_frac.value=0.5,catalog.zone.major.node_frac.range={0.4,1}'
    is '.advice | .design == "5 nodes" and .changes_with == {input: "zone.major.node_frac", end: "high", design: "3 nodes"}'
    ask compare two-rooms.yaml --baseline '5 nodes' --replicas 3,5 --survive none --precision 5% --set catalog.zone.major.rate=2/y \
        --set catalog.zone.major.node_frac=1
    is '.advice.design == "3 nodes"'
}

@test "the failover of a single store is a step with its gain, its way and its rank, in run and lint" {
    chain 2 2
    store=(--set Deployment/s2.spec.replicas=1 --set 'Deployment/s2.spec.template.spec.containers[0].image=redis:7.4'
        -f "$OLDPWD/configs/hosts/only-node-crashes.yaml")
    ask run -v chain.yaml "${store[@]}"
    valid "$schemas/nines-result-v1.schema.json" json
    [[ $out == "Recommendation: set up failover for s2"* ]]
    is '.advice.decision | test("^Set up failover for s2. Until then: ")'
    adds_up
    is '.advice.steps[] | select(.rank == 1) | .title == "set up failover for s2" and .state == "by-hand" and
        .workloads == ["s2"] and .set == [] and .cost_usd_per_month == null and (.remedy | test("Sentinel"))'
    gain=$(jq '.advice.steps[] | select(.rank == 1) | .saved_min_per_year.estimate' json)
    with=$(jq .advice.downtime_min_per_year.estimate json)
    ask lint chain.yaml "${store[@]}"
    is ".findings[] | select(.rule == \"single-replica\") | .price.saved_min_per_year.estimate / $gain | . > 0.9 and . < 1.1"
    ask run chain.yaml "${store[@]}" --set 'services.front.dependsOn={}'
    is "($with - .advice.downtime_min_per_year.estimate) / $gain | . > 0.85 and . < 1.15"
}

@test "a product file gives the way to a failover" {
    chain 1 1
    cat >ledger.yaml <<'END'
apiVersion: nines/v1
kind: Product
name: ledger
recognise: {images: [front]}
traits: [holdsState, mayBeDeployment]
remedy: the standby mode of Ledger
END
    ask run chain.yaml -f ledger.yaml --years 1
    is '.advice.steps[] | select(.rule == "single-replica") | .remedy == "the standby mode of Ledger" and .rank == null'
}

@test "the one-line decision prices the cluster if the advice adds nodes" {
    echo 'controlPlane: {statefulSet: {highAvailability: {replicas: 1}}}' >"$BATS_TEST_TMPDIR/v.yaml"
    nines run "$BATS_TEST_TMPDIR/v.yaml" --nodes 1 --node-type 8x32Gi --zones 1 --catalog homelab --fix
    # Three nodes at $22 each.
    [[ $err == "Add two nodes"*", \$66 per month for the whole cluster"* ]]
}
