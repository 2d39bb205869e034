#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# A node count follows from the pool's load, and an unknown load has none.
# shellcheck disable=SC2154 # helpers sets the variables

load ../helpers

MAIN='name: main, instanceType: m5.2xlarge'
SCALES='maxSize: 30, iam: {withAddonPolicies: {autoScaler: true}}'
OWN='name: own, instanceType: r5.xlarge, desiredCapacity: 6, labels: {own: a}, taints: [{key: own, effect: NoSchedule}]'

setup() {
    tmp=$BATS_TEST_TMPDIR
    eks=$tmp/eks.yaml
}

eks() {
    file eks.yaml <<<"{apiVersion: eksctl.io/v1alpha5, kind: ClusterConfig,
  metadata: {name: c}, availabilityZones: [a, b, c], managedNodeGroups: [$1]}"
}

@test "law: the same load gets the same counts, each passes, and the next smaller one fails" {
    tests/laws/load_counts.py "$NINES" 1 12
}

@test "law: a usage in steps of 1% gets the counts of its sums, and one resource is named" {
    tests/laws/usage_steps.py "$NINES" 1 4
}

@test "a usage that grows gets the counts of its sums" {
    # Two of the three nodes hold 66.7%. The loads are 66.4% and 67.0% after a year.
    answers 0 '.sizes[-1].nodes_needed.zone_loss == 3' \
        fleet --nodes 3 --node-type m5.large --usage 37% --growth 5%/month
    answers 3 '.sizes[-1].nodes_needed.zone_loss == 6' \
        fleet --nodes 3 --node-type m5.large --usage 47% --growth 3%/month
}

@test "Pending pods are counted only if the input gives their number" {
    file host.yaml <<<'{apiVersion: nines/v1, kind: Host, zones: [a, b], usage: {cpu: 2},
  nodePools: [{count: 5, allocatable: {cpu: 4, memory: 16Gi}}]}'
    nines fleet "$tmp/host.yaml" --vary spot=50%,70%
    grep -E '^  50% spot .* 5 +all pods fit$' <<<"$out"
    grep -E '^  70% spot .* 7 +pods stay Pending$' <<<"$out"
    nines fleet "$tmp/host.yaml" --set host.whatIf.spot=70%
    says "An eviction of all spot nodes leaves some pods Pending."
}

@test "an unknown load gets no count, but a usage of 0 does" {
    eks "{$MAIN, desiredCapacity: 7}"
    for flag in -q --node-sizes=t3.small --vary=zones=2,3 --vary=nodes=1,2 --growth=5%/month; do
        answers 4 '(.decision | [.headline, .order, .saving] == ["Undecided", null, null])
            and all(.sizes[]; [.passes, .is_load_known, .nodes_needed[]] | any | not)' fleet "$eks" $flag
    done
    valid configs/schema/nines-fleet-v1.schema.json "$tmp/out"
    nines fleet "$eks" --vary nodes=1,5
    says "m5.2xlarge 7 85% 57%" # 6 or 4 of today's 7 nodes remain
    says "--usage 60%"
    sized 0 '.nodes_needed.zone_loss == 3' "$eks" --set host.usage=0%
}

@test "a pool is sized if the tenants' workloads run in it, and left alone if its load is unknown" {
    eks "{$MAIN, desiredCapacity: 18}, {$OWN}"
    file own.yaml <<<'controlPlane: {statefulSet: {scheduling: {nodeSelector: {own: a}, tolerations: [{key: own}]}}}'
    # 20 CPUs fill three nodes.
    sized 3 '.pools[] | select(.name == "main").nodes_needed == {fit: 3, node_loss: 4, zone_loss: 6}' \
        "$tmp/own.yaml" -f "$eks" --tenants 5 --workload cpu=4
    nines fleet "$eks" --set 'host.nodePools[0].usage=10%'
    says "own r5.xlarge 6 - - - -"
    says "You could scale down the main pool from 18 to 3 nodes (1 per zone), saving"
}

@test "an autoscaler needs no order, but lowers no count and allows no saving" {
    eks "{$MAIN, desiredCapacity: 6, $SCALES}" # The load fills 4.8 nodes.
    answers 4 '(.sizes[0] | .needs_autoscaler and .order == null and [.nodes_needed[]] == [5, 6, 9]) and
        (.decision | .saving == null and .reason == "pods wait for new nodes after a zone outage.")' \
        fleet "$eks" --set host.usage=80%
    nines fleet "$eks" --set host.usage=80% --node-sizes r5.2xlarge
    says "relies on its autoscaler"
    sized 0 '.needs_autoscaler == false' "$eks" --set host.usage=60%
}

@test "pools that share their pods shrink together when a zone is added" {
    # The load fills 5.5 nodes, so any two of three zones need six.
    eks '{name: old, instanceType: m5.xlarge, desiredCapacity: 5, availabilityZones: [a]},
  {name: new, instanceType: m6i.xlarge, desiredCapacity: 5, availabilityZones: [b]}'
    answers 3 '[.decision.order.pools[].nodes] == [3, 3, 3]' fleet "$eks" --set host.usage=55% --vary zones=2,3
}

@test "a count beside a type counts only nodes of that type" {
    eks "{$MAIN, desiredCapacity: 12}, {$OWN}" # The load of main fills 5.4 nodes.
    for flag in --node-sizes= --vary=nodeType=; do
        answers 0 '.decision | (.headline | test("^Switch to m6a.2xlarge .*in the main pool$")) and .order.nodes == 15
            and (.reason | startswith("you need 9 nodes"))
            and [.node_sets[] | [.nodes, .fullness[:2]]][1:] == [[9, "90"], [9, "90"]]' \
            fleet "$eks" --set host.usage=45% ${flag}m6a.2xlarge
    done
}

@test "growth gets its orders despite a single point of failure, and meets eksctl's default maxSize" {
    eks "{$MAIN, desiredCapacity: 3}"
    file one.yaml <<<'controlPlane: {statefulSet: {highAvailability: {replicas: 1}}}'
    # Two nodes hold the workloads of 3 tenants. There are 4 in month 2, and 9 in month 12.
    nines fleet "$tmp/one.yaml" -f "$eks" --tenants 3 --growth 10%/month --workload cpu=4
    says "Add nodes before month 2"
    says "the control plane has one replica"
    says "Before month 2, scale the main pool from 3 to 6 nodes"
    says "By month 10, the cluster needs 9 nodes"
    says "The maximum for the main pool is 3 nodes, but the plan calls for"
}

@test "the screen of a growth is the same if JSON is exported, which drills every month" {
    local asked=(configs/reviews/vcluster.yaml --tenants 8 --growth 5%/month --years 0.1 --method crude)

    nines fleet "${asked[@]}"
    local screen=$out
    nines fleet "${asked[@]}" --export "json=$tmp/all.json"
    [ "$out" = "$screen" ]
}

@test "the report on a cluster alone has the answer of fleet, and no virtual cluster" {
    eks "{$MAIN, desiredCapacity: 6}"
    for flags in "" "--set=host.usage=99%" "--set=host.usage=50% --vary=zones=2,3 --growth=2%/month"; do
        read -ra words <<<"$flags"
        nines fleet "$eks" "${words[@]}" -o json
        said=$(jq -r '.decision.headline' <<<"$out")
        nines report "$eks" "${words[@]}" -O "$tmp/page.html"
        expect_code 0
        grep -qF "$said:" "$tmp/page.html"
        refute grep -q 'embedded etcd' "$tmp/page.html"
    done
    file defaults.yaml <<<'{}'
    nines report "$tmp/defaults.yaml" -f "$eks" -O "$tmp/page.html" --years 0.1 --method crude -j 1
    refute grep -q 'This report has no design' "$tmp/page.html"
}

# machines PROVIDER FIELDS: four workers of Cluster API, and ten pods that each request 12Gi of disk.
machines() {
    file capi.yaml <<EOF
--- {apiVersion: controlplane.cluster.x-k8s.io/v1beta1, kind: KubeadmControlPlane, metadata: {name: c}, spec: {replicas: 3}}
--- {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineDeployment, metadata: {name: w},
  spec: {replicas: 4, template: {spec: {infrastructureRef: {kind: $1MachineTemplate, name: w}}}}}
--- {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: $1MachineTemplate, metadata: {name: w},
  spec: {template: {spec: {$2}}}}
EOF
    file app.yaml <<<'{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 10,
  selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}},
  spec: {containers: [{name: c, image: web, resources: {requests: {ephemeral-storage: 12Gi}}}]}}}}'
    nines fleet "$tmp/app.yaml" -f "$tmp/capi.yaml"
}

@test "Cluster API's default disks count, and a linked clone's is an assumption" {
    for provider in GCP Azure; do
        machines $provider '' # 30 GB hold two pods
        says "You need 6 nodes"
    done
    machines GCP 'rootDeviceSize: 60'
    expect_code 0
    machines VSphere 'diskGiB: 60'
    says "template's disk"
    machines VSphere 'diskGiB: 60, cloneMode: fullClone'
    refute says "template's disk"
}

# Three nodes that are half full hold twice today's load, and no more.
@test "growth does not round an overload away" {
    eks "{name: main, instanceType: t3.medium, desiredCapacity: 3, $SCALES}"
    for row in '0 5.9' '3 6'; do # After twelve months, the load is 199% and 201%.
        nines fleet "$eks" --set host.usage=50%,host.assumeAutoscaling=true --growth "${row#* }%/month"
        expect_code "${row% *}"
    done
}

@test "a price that is only guessed is named on the screen and on the slide" {
    file nodes.yaml <<<"{kind: NodeList, items: [$(for name in a b; do echo "{metadata: {name: $name,
        labels: {node.kubernetes.io/instance-type: odd.1}}, status: {allocatable: {cpu: 4, memory: 16Gi, pods: 110}}},"; done)]}"
    nines fleet "$tmp/nodes.yaml" --set host.usage=40% --charts "$tmp/charts"
    says "an estimated price for odd.1"
    pdftotext "$tmp/charts/slides.pdf" - | xargs -d '\n' | grep -F "an estimated price for odd.1"
}

@test "the usage that an undecided answer allows passes when it is given, and 1% more does not" {
    for row in 'm6i.2xlarge 12 0' 'm5.large 6 0' 'r5.4xlarge 3 0' 'c5.xlarge 15 0' 'm5.xlarge 9 20'; do
        read -r type count margin <<<"$row"
        eks "{name: main, instanceType: $type, desiredCapacity: $count}"
        nines fleet "$eks" --set "host.margin=$margin%"
        most=$(awk '$1 == "main" { print $NF + 0 }' <<<"$out")
        nines fleet "$eks" --set "host.margin=$margin%,host.usage=$most%"
        expect_code 0
        nines fleet "$eks" --set "host.margin=$margin%,host.usage=$((most + 1))%"
        expect_code 3
    done
}
