#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# Every command that takes a zone as a failure to tolerate takes a failure domain.

load ../helpers

quick=(--years 1 --method crude -j 1)
rough=(--inject "hypervisor,array" --precision 30% -j 1)
plane=(--control-plane kubeadm --catalog on-prem --zones 1)
rack=(--domain rack=example.com/rack)

setup() {
    t=$BATS_TEST_TMPDIR
}

# nodes RACK[,ROLE]...: a Node with 4 CPUs for each word. Node i has the address 192.0.2.i.
nodes() {
    local i=0 word role

    for word in "$@"; do
        role=
        [[ $word != *,* ]] || role=", node-role.kubernetes.io/${word#*,}: 'true'"
        echo "--- {apiVersion: v1, kind: Node, metadata: {name: n$i, labels: {
            kubernetes.io/hostname: n$i, example.com/rack: ${word%,*}$role}},
            status: {addresses: [{address: 192.0.2.$i}],
                     allocatable: {cpu: 4, memory: 16Gi, pods: 110, ephemeral-storage: 200Gi}}}"
        i=$((i + 1))
    done | file nodes.yaml
}

# web NAME KEY: two pods with required anti-affinity on this label.
web() {
    file "$1" <<YAML
--- {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}}}
--- {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 2,
  selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {
  affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [
    {topologyKey: $2, labelSelector: {matchLabels: {app: web}}}]}},
  containers: [{name: a, image: nginx}]}}}}
YAML
}

# vcluster MORE: three replicas with embedded etcd, each in a rack of its own.
vcluster() {
    file values.yaml <<YAML
controlPlane: {backingStore: {etcd: {embedded: {enabled: true}}}, ${1:-}
  statefulSet: {highAvailability: {replicas: 3}, scheduling: {affinity: {podAntiAffinity: {
    requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: example.com/rack,
      labelSelector: {matchLabels: {app: vcluster}}}]}}}}}
YAML
}

@test "three machines on two hypervisors miss the requirement, and on three they meet it" {
    answers 3 '.advice | .survive.loss == "hypervisor" and (.summary.rows[0] |
        .survive_verdicts.hypervisor == "missed" and .survive_verdicts.node == "met" and
        .if_a_domain_fails.hypervisor.down_share == 0.5)' \
        run "${plane[@]}" --domain hypervisor=2 --survive hypervisor "${quick[@]}"
    valid configs/schema/nines-result-v1.schema.json "$t/out"
    answers 0 '.advice.summary.rows[0].if_a_domain_fails | .hypervisor.stays_up and
        (.rack.down_share * 100 | round) == 80' run "${plane[@]}" --domain hypervisor=3 --domain rack=2 \
        --mtbf rack=4y,rack/rack1=1y --survive hypervisor "${quick[@]}"
}

@test "a comparison recommends the hypervisors that tolerate a failure, and says why" {
    nines compare "${plane[@]}" --nodes 3 --vary hypervisor=2,3 --survive hypervisor "${quick[@]}"
    expect_code 0
    says "With 2 hypervisors, one of them holds 2 of the 3 members, so its failure takes the API down"
    grep -E '^> .*3.* stays up' <<<"$out"
    nines run "${plane[@]}" --domain hypervisor=2 --survive hypervisor "${quick[@]}" -o csv \
        --export "junit=$t/tests.xml"
    out_has "hypervisor failure,stays_up,boolean,0,"
    out_has "hypervisor failure,down_share,fraction,0.5,"
    grep -F 'message="a hypervisor failure is not tolerated: one hypervisor holds' "$t/tests.xml"
}

# 0.08 breakages a year, of 39.6 h each, are 3 h more than with a survivor.
@test "a comparison says why one hypervisor has more downtime than two" {
    nines compare "${plane[@]}" --nodes 3 --vary hypervisor=1,2,3 --inject hypervisor --precision 20% -j 1
    says "With 1 hypervisor, its failure takes the API down."
    says "With 1 hypervisor, broken hardware destroys every member's disk"
}

@test "an unknown name gets the known ones, in every command" {
    nodes r1 r2
    web app.yaml example.com/rack
    for command in run compare plan lint audit fleet; do
        more=()
        [ $command != plan ] || more=(--slo 99)
        [ $command != compare ] || more=(--replicas "2,3")
        nines $command "$t/app.yaml" -f "$t/nodes.yaml" "${rack[@]}" --survive rak "${more[@]}"
        expect_code 2
        err_has "zone|region|drain|rack"
    done
}

@test "an audit and its file take a domain, and a change must not give one up" {
    nodes r1 r1 r2 r2
    web apart.yaml example.com/rack
    web near.yaml kubernetes.io/hostname
    host=(-f "$t/nodes.yaml" "${rack[@]}" "${quick[@]}")
    answers 0 '.services[0].must_survive == "rack"' audit "$t/apart.yaml" "${host[@]}" --survive rack
    echo 'services: [{name: web, survive: rack}]' | file gates.yaml
    answers 3 '.services[0].verdict_reason == "drill"' audit "$t/near.yaml" "${host[@]}" --config "$t/gates.yaml"
    for command in compare audit; do
        nines $command "$t/apart.yaml" "$t/near.yaml" "${host[@]}" --fail-on worse
        expect_code 3
        says "a rack failure"
    done
}

@test "lint advises the spread that a required domain needs" {
    nodes r1 r1 r2 r2
    web near.yaml kubernetes.io/hostname
    answers 3 '.advice.survive | (.met | not) and .met_after_steps' \
        lint "$t/near.yaml" -f "$t/nodes.yaml" "${rack[@]}" --survive rack "${quick[@]}"
}

@test "the host's servers, an entrance or an external store in one rack give no pass" {
    design=(run "$t/values.yaml" -f "$t/nodes.yaml" "${rack[@]}" --survive rack --no-fixes "${quick[@]}")
    vcluster
    nodes r1,control-plane r2,control-plane r3,control-plane r1 r2 r3
    answers 0 '.advice.survive.met' "${design[@]}"
    nodes r1,control-plane r1,control-plane r3,control-plane r1 r2 r3
    answers 3 '.advice.start.verdict_reason == "outside-system"' "${design[@]}"
    nodes r1 r1 r2 r3
    vcluster 'service: {spec: {externalIPs: [192.0.2.0, 192.0.2.1]}},'
    answers 3 '.advice.summary.rows[0].survive_verdicts | .rack == "missed"' "${design[@]}"
    vcluster
    answers 4 '.advice.summary.rows[0].if_a_domain_fails.rack.text == "not guaranteed"' \
        "${design[@]}" --set controlPlane.backingStore.etcd.embedded.enabled=false \
        --set controlPlane.backingStore.etcd.external.enabled=true \
        --set controlPlane.backingStore.etcd.external.endpoint=etcd.example.org:2379
}

# The 26 pods of one CPU fill 7 nodes. Rack r1 has 4, so the others need 7 without it.
@test "fleet adds the nodes that cover the largest rack, and says where they go" {
    nodes r1 r1 r1 r1 r2 r2 r3
    for i in {0..25}; do
        echo "--- {apiVersion: v1, kind: Pod, metadata: {name: p$i, ownerReferences: [{kind: ReplicaSet, name: p,
            controller: true}]}, spec: {nodeName: n$((i % 7)), containers: [{name: a, resources: {requests: {cpu: 1}}}]}}"
    done >>"$t/nodes.yaml"
    answers 3 '.decision.order | .domain == "rack" and [.pools[0].members[].nodes] == [4, 4, 3]' \
        fleet "$t/nodes.yaml" "${rack[@]}" --survive rack
    valid configs/schema/nines-fleet-v1.schema.json "$t/out"
    answers 0 true fleet "$t/nodes.yaml" "${rack[@]}" --survive rack --set host.whatIf.nodes=11
    answers 3 true fleet "$t/nodes.yaml" "${rack[@]}" --survive rack --set host.whatIf.nodes=10
    answers 3 '.decision.order.nodes == 8' fleet "$t/nodes.yaml" "${rack[@]}"
}

@test "fleet refuses a domain against which no node helps" {
    for flags in "rack=1 --survive rack" "rack=3 --domain hypervisor=3 --survive rack,hypervisor" \
        "rack=3 --set host.domains[rack].effect=disks --survive rack"; do
        read -ra words <<<"$flags"
        nines fleet --nodes 9 --zones 1 --usage 50% --domain "${words[@]}"
        expect_code 2
    done
}

@test "place loses the nodes of one member" {
    nodes r1 r1 r2 r3
    web app.yaml kubernetes.io/hostname
    nines place "$t/app.yaml" -f "$t/nodes.yaml" "${rack[@]}" --without rack=r1
    expect_code 0
    says "If rack=r1 is lost now (2 nodes"
    nines place "$t/app.yaml" -f "$t/nodes.yaml" "${rack[@]}" --without rack=r9
    expect_code 2
}

@test "a required domain gets a further member, and a free one gets a machine" {
    local vms=configs/designs/two-hypervisors.yaml
    local chosen='.advice.summary.rows[] | select(.recommended)'

    run "$NINES" run $vms --survive hypervisor --precision 30% -o json
    [ "$status" = 3 ]
    jq -e '.advice.set == ["host.domains[hypervisor].count=3"]' <<< "$output"

    sed 's/esx2: \[dc3\]/&, esx3: []/' $vms > "$t/spare.yaml"
    run "$NINES" compare "$t/spare.yaml" --replicas 3,5 --survive hypervisor --precision 30% -o json
    jq -e "$chosen | .nodes == 3" <<< "$output"
    jq -e '.advice.set | index("domains[0].members.esx3[0]=dc2")' <<< "$output"
}

@test "a spare hypervisor does not hide the step to three zones" {
    sed 's/esx2: \[dc3\]/&, esx3: []/' configs/designs/two-hypervisors.yaml > "$t/spare.yaml"
    answers 3 '.advice.set == ["zones={dc,zone-2,zone-3}"]' run "$t/spare.yaml" --survive zone --precision 30%
}

@test "a witness counts as a member, so a further hypervisor is enough" {
    echo '{apiVersion: nines/v1, kind: ControlPlane, catalog: on-prem, zones: {dc: [m1, m2]},
           witness: dc, domains: [{name: hypervisor, count: 2}]}' > "$t/witness.yaml"
    run "$NINES" run "$t/witness.yaml" --survive hypervisor --precision 30% -o json
    jq -e '.advice.set == ["host.domains[hypervisor].count=3"]' <<< "$output"
}

# lab NAME MEMBERS: three VMs on these hypervisors, with their disks on one array.
lab() {
    file "$1" <<YAML
{apiVersion: nines/v1, kind: ControlPlane, catalog: on-prem, zones: {dc: [a, b, c]}, domains: [
  {name: hypervisor, members: {$2}, mtbf: 1y, mttr: 24h},
  {name: array, members: {san: [a, b, c]}, effect: disks, mtbf: 1y, mttr: 24h}]}
YAML
}

@test "moving machines cures the hypervisors, and buys no array" {
    local cells='[.if_a_domain_fails[] | .stays_up], .cost_usd_per_month'

    lab one.yaml 'x: [a, b, c], y: [], z: []'
    lab apart.yaml 'x: [a], y: [c], z: [b]'
    nines run "$t/apart.yaml" --no-fixes "${rough[@]}" -o json
    moved=$(jq -c ".advice.summary.rows[0] | [$cells]" <<<"$out")
    [[ $moved == '[[true,false],'* ]]
    answers 3 ".advice | (.set | length == 4 and all(startswith(\"domains[0].members.\"))) and
        (.summary.rows[] | select(.recommended) | [$cells]) == $moved" \
        run "$t/one.yaml" --survive hypervisor "${rough[@]}"
    answers 0 '.advice.design == "apart"' \
        compare "$t/apart.yaml" "$t/one.yaml" --survive hypervisor "${rough[@]}"
}

@test "every further member of a domain is a step, and is not shown as free" {
    lab two.yaml 'x: [a, b], y: [c]'
    nines run "$t/two.yaml" --survive hypervisor,array "${rough[@]}"
    says "use 3 hypervisors and use 3 arrays"
    says "+ hardware"
    nines run "$t/two.yaml" --survive zone "${rough[@]}"
    says "from 1 to 3 zones, from 2 to 6 hypervisors, and from 1 to 3 arrays"
}

@test "an option with further sites names the hardware that they get" {
    lab apart.yaml 'x: [a], y: [b], z: [c]'
    nines run "$t/apart.yaml" --slo 99.9 "${rough[@]}"
    says "2 more sites, each with its own hypervisor and array"
}

@test "a step says where its new machines go" {
    lab apart.yaml 'x: [a], y: [b], z: [c], v: [], w: []'
    nines run "$t/apart.yaml" --survive drain "${rough[@]}"
    says "put 1 new machine on the hypervisor v and 1 on w"
}

@test "the slides count no member whose disk stalls, and give no figure for a rare cause" {
    lab apart.yaml 'x: [a], y: [b], z: [c]'
    nines trace "$t/apart.yaml" --lose array=san --charts "$t/trace"
    grep -F '0 of 3' "$t/trace/outage.svg"
    refute grep '[12] of 3' "$t/trace/outage.svg"
    nines run "$t/apart.yaml" --no-fixes --inject hypervisor,array --mttr hypervisor=10d \
        --years 100 --method crude --charts "$t/run"
    grep -F '>under ' "$t/run/causes.svg"
}
