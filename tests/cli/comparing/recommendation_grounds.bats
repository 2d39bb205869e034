#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# What a recommendation may rest on, and what stands beside it (docs/choosing.md).
# shellcheck disable=SC2154 # helpers.bash sets out, code and schemas

load ../helpers

setup() {
    NINES=$(realpath "$NINES")
    root=$PWD
    cd "$BATS_TEST_TMPDIR" || return
    echo 'controlPlane: {statefulSet: {image: {repository: loft-sh/vcluster-oss}}}' >oss.yaml
    echo 'controlPlane: {coredns: {enabled: true}}' >default.yaml
    cat >two-zones.yaml <<'END'
{apiVersion: nines/v1, kind: Host, zones: [a, b],
 nodePools: [{count: 4, capacity: {cpu: 8, memory: 32Gi}, price: 100/month}]}
END
    cat >etcd.yaml <<'END'
controlPlane:
  statefulSet: {highAvailability: {replicas: 3}}
  backingStore: {etcd: {deploy: {enabled: true, statefulSet: {highAvailability: {replicas: 3}}}}}
END
}

# is FILTER: the exported JSON satisfies it.
is() {
    jq -e "$1" json >/dev/null || { jq -c '.advice // .' json; return 1; }
}

ask() {
    nines "$@" -j 1 --export json=json
}

@test "replicas of the default store are compared on one that can be shared" {
    ask compare default.yaml --replicas 1,3 --years 2 --method crude
    expect_code 0
    valid "$root/$schemas/nines-compare-v1.schema.json" json
    is '.advice.other_store | test("embedded etcd")'
    is '[.designs[].design.about | test("SQLite")] == [true, false]'
    ask compare oss.yaml --vary replicas=3,5 --precision 50%
    expect_code 0
    is '.advice.other_store | test("deployed etcd")'
    is '.advice.set | index("controlPlane.backingStore.etcd.deploy.enabled=true")'
    ask sweep oss.yaml replicas=1,3 --years 2 --method crude
    valid "$root/$schemas/nines-sweep-v1.schema.json" json
    is '[.cells[].state] == ["done", "done"]'
    out_has "$(jq -r .other_store json)"
}

@test "a store that the user varies is not replaced" {
    ask sweep default.yaml replicas=3 store=database.embedded,etcd.deploy --years 1
    is '.other_store == null and [.cells[].state] == ["refused", "done"]'
    ask compare default.yaml --replicas 3 --vary store=database.embedded,etcd.deploy --years 1
    is '(.left_out | contains("SQLite")) and all(.designs[].design.name; test("embedded etcd") | not)'
}

@test "every compared design gets an address that moves" {
    echo '{apiVersion: nines/v1, kind: ControlPlane, zones: [a, b, c], loadBalancer: {failover: none}}' >fixed.yaml
    ask compare fixed.yaml --replicas 3,5 --years 20
    is '[.advice.summary.rows[].fixes | select(. != []) | index("fixed-address") != null] == [true, true]'
}

@test "a dearer design is recommended only for a gain that is not noise" {
    mark_statistics
    # A larger CPU request only costs money. Three nodes instead of one save hours.
    ask compare default.yaml --vary controlPlane.statefulSet.resources.requests.cpu=900m,200m --precision 10%
    is '.advice.design | test("200m")'
    echo '{apiVersion: nines/v1, kind: ControlPlane, catalog: on-prem, nodes: 1, zones: [a]}' >servers.yaml
    ask compare servers.yaml --replicas 1,3 --precision 10%
    is '.advice | .design == "3 nodes" and .steps[0].saved_min_per_year.low > 60'
}

@test "the address of a single controller stays when nodes are added" {
    cat >k0s.yaml <<'END'
apiVersion: k0sctl.k0sproject.io/v1beta1
kind: Cluster
spec: {hosts: [{role: controller, ssh: {address: 192.0.2.10}}]}
END
    ask run k0s.yaml --precision 20%
    is '.advice.set == ["nodes=3", "loadBalancer.failover=null"]'
    is '[.advice.new_warnings[].rule] == ["quorum-zone"]'
}

@test "an undecided SLO is no reason to pay for more replicas" {
    mark_statistics
    ask compare etcd.yaml -f two-zones.yaml --replicas 3,7 --slo 99.95 --method crude --years 30
    is '.advice | .start.verdict == "undecided" and .design == "3 replicas" and .rule == "cheapest-undecided"'
    ask compare default.yaml --replicas 1,3 --slo 99.9 --method crude --years 20
    is '.advice | .start.verdict == "undecided" and .design == "1 replica"'
}

@test "plan does not pass over a cheaper design because it is undecided" {
    mark_statistics
    echo 'controlPlane: {backingStore: {etcd: {embedded: {enabled: true}}}}' >embedded.yaml
    # 92% of the years are within the budget in two zones, and 95% in three.
    ask plan embedded.yaml -f two-zones.yaml --vary replicas=3 --vary zones=2,3 --slo 99.95 --sure 92% \
        --set host.whatIf.nodes=4,catalog.zone.major.rate=0.1/y
    is '.advice | .design == "3 replicas" and .verdict != "met" and .known_to_meet.design == "replicas: 3, zones: 3"'
}

@test "plan leaves a saving that needs a migration as an option" {
    mark_statistics
    ask plan etcd.yaml --slo 99 --vary allReplicas=1,3 --precision 20% --survive none
    expect_code 0
    is '.advice | .design == "3 replicas" and .rule == "cheapest-without-migration"'
    is '.advice | .cheaper_option.migration != null and .cheaper_option.cost_usd_per_month < .cost_usd_per_month'
}

@test "plan recommends no migration that misses the SLO too" {
    ask plan default.yaml --slo 99.9999 --vary replicas=1,3 --vary store=database.embedded,etcd.embedded --precision 20%
    expect_code 3
    is '.advice | .design == "1 replica" and .rule == "cheapest-without-migration"'
    is '.advice.cheaper_option == null'
    tr -s ' \n' ' ' <<<"$out" | grep 'Option Choosing .* per year. Changing the datastore requires a new virtual cluster'
}

@test "a short run that cannot measure a fix does not recommend a cause instead" {
    nines report default.yaml --years 3 --method biased -j 1 -O report.html
    expect_code 0
    grep -i 'Run 3 replicas .*does not measure the gain' report.html
}

@test "the named cause is one whose fix removes the outage" {
    nines run etcd.yaml -f two-zones.yaml --years 1
    out_has "one zone holds at least half of"
    for name in web api; do
        cat <<END
---
{apiVersion: v1, kind: Service, metadata: {name: $name}, spec: {selector: {app: $name}, ports: [{port: 80}]}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: $name}, spec: {selector: {matchLabels: {app: $name}},
 template: {metadata: {labels: {app: $name}}, spec: {containers: [
  {name: main, image: example.org/$name, env: [{name: API_URL, value: "http://api"}]}]}}}}
END
    done >single.yaml
    nines run single.yaml --service web --years 1
    out_has "among other causes"
}

@test "a finding without a fix is work by hand while much downtime is avoidable" {
    mark_statistics
    ask run "$root/configs/reviews/shop.yaml" --years 1
    is '.advice | (.is_near_floor | not) and .by_hand == "single-replica"'
    ask run "$root/configs/designs/guide-corrected.yaml" --precision 20%
    is '.advice | .is_near_floor and .by_hand == null'
}

@test "all commands and formats agree on the verdict, the recommended design and its cost" {
    "$root/tests/laws/agreeing_answers.py" "$NINES" 4 4
}

@test "a run that is too short to show a gain says so if it keeps a single point of failure" {
    local short=(compare --control-plane k3s --years 1 --method crude)
    local warning="too short to rank"
    nines "${short[@]}" --nodes 1 --replicas 1,3 --survive none
    [[ $out == *"keep 1 node"*"$warning"* ]]
    nines "${short[@]}" --nodes 3 --replicas 3,5
    [[ $out == *"keep 3 nodes"* && $out != *"$warning"* ]]
}

@test "a run that is too short to rank the designs does not choose a single point of failure" {
    for plane in k3s kubeadm; do
        answers 0 '.advice.design == "3 nodes"' compare --control-plane $plane --zones 1 --replicas 1,3 \
            --years 1 --method crude
    done
}

@test "a short run names the fix for the zone outage that is required" {
    echo '{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 3,
  selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}},
  spec: {nodeSelector: {topology.kubernetes.io/zone: a}, containers: [{name: c, image: web}]}}}}' >web.yaml
    for years in 2 30; do
        ask run web.yaml -f "$root/configs/reviews/eks.yaml" --survive zone --years $years --method crude
        expect_code 3
        is '.advice.summary.headline | test("web to run in all zones")'
    done
}
