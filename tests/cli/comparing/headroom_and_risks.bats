#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# What the minutes do not show: headroom, risky steps and single points of failure.
# shellcheck disable=SC2154 # the helpers set out

load ../helpers

setup() {
    NINES=$(realpath "$NINES")
    cd "$BATS_TEST_TMPDIR" || return
    echo 'controlPlane: {statefulSet: {highAvailability: {replicas: 3}},
        backingStore: {database: {external: {enabled: true, dataSource: "postgres://db.example.com/a"}}}}' >database.yaml
    echo '{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: kv}, spec: {replicas: 3,
        podManagementPolicy: Parallel, selector: {matchLabels: {app: kv}}, template: {metadata: {labels: {app: kv}},
        spec: {volumes: [{name: data, emptyDir: {}}], containers: [{name: a, image: etcd,
        volumeMounts: [{name: data, mountPath: /data}], readinessProbe: {httpGet: {path: /health, port: 2379}}}]}}}}
--- {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: kv},
        spec: {maxUnavailable: 1, selector: {matchLabels: {app: kv}}}}' >kv.yaml
}

# host ZONES NODES USAGE: that many nodes in each zone.
host() {
    echo "{apiVersion: nines/v1, kind: Host, zones: [$1], usage: $3,
        nodePools: [{count: $2, price: 0.4/h, capacity: {cpu: 8, memory: 32Gi}}]}" >host.yaml
}

# Nine half-full nodes carry 4.5 nodes of load. After a zone outage, two zones have 3 nodes left.
@test "fewer zones do not win by giving up the headroom for a zone outage" {
    host a,b,c 3 50%
    nines compare database.yaml -f host.yaml --vary zones=2,3 --set host.whatIf.nodes=3 --precision 20%
    out_has "Recommendation: keep 3 zones"
    out_has "Choosing 2 zones (6 nodes) would give up the current headroom for a zone outage."
    refute out_has "no headroom" # Warning speaks of no other row.
    host a,b,c 3 10%
    nines compare database.yaml -f host.yaml --vary zones=2,3 --set host.whatIf.nodes=3 --precision 20%
    out_has "Recommendation: use 2 zones"
}

# The load of 5.6 nodes fits on six, but not on the five that remain after a failure.
@test "fewer nodes do not win by giving up the headroom for a node failure" {
    host a 10 56%
    nines compare database.yaml -f host.yaml --vary nodes=6,7,10 --precision 20%
    grep -E '^> 7 nodes' out
    out_has "would give up the current headroom for a node failure."
}

@test "etcd gets volumes although they save little, and only then a spread" {
    host a,b,c 3 0%
    nines run kv.yaml -f host.yaml --precision 20% --export json=answer.json
    jq -e '.advice | [.steps[] | select(.state == "advised").rule] == ["temporary-data", "shared-zone"]
        and (.summary.rows[] | select(.recommended).if_a_zone_fails.down_share) == 0' answer.json
    out_has "kv has no persistent volumes"
    refute out_has "It is risky" # The pods have volumes by then.
    nines run kv.yaml -f host.yaml --precision 20% --fix
    refute out_has topologySpreadConstraints # A plain --fix adds no volumes.
}

# Without the probe, a rollout would take the quorum of five members about once a year.
@test "a fix whose risk the volumes end is given to every size" {
    host a,b 4 0%
    sed -i -e '/^---/,$d' -e 's/, readinessProbe: .*/, ports: [{containerPort: 2379}]}]}}}}/' \
        -e 's/podManagementPolicy: Parallel, //' kv.yaml
    nines compare kv.yaml -f host.yaml --replicas 3,5 --precision 20% --export json=answer.json \
        --set workloads.kv.scales=true # Otherwise the sample cluster would replace it.
    jq -e '[.advice.summary.rows[].fixes | select(. != []) |
        index("temporary-data") < index("no-readiness-probe")] == [true, true]' answer.json
    refute out_has "It is risky"
}

@test "a risky step that changes no verdict and no figure is not recommended" {
    host a,b,c 3 0%
    nines run kv.yaml -f host.yaml --slo 99.9 --precision 20% --export json=answer.json
    refute grep -E '^(Steps|Warning +It is risky)' out
    grep -E '^Option +Add persistent volumes to kv' out
    grep -F "it gains too little to justify its risk" answer.json
}

# At home, a machine crashes 3 + 2 times a year for minutes, and its disk stalls 12 times. Its
# hardware fails 0.15 times a year, for 96 h in the median and 96 e^0.5 = 158 h on average.
@test "a load balancer's machine fails as the catalogue says, and no controller waits for it" {
    echo '{apiVersion: nines/v1, kind: ControlPlane, catalog: homelab, loadBalancer: {kind: machine}}' >proxy.yaml
    answers 0 '(.designs[0].services | map({(.name): [.causes[] | select(.name == "load balancer")]}) | add) as $of
        | ($of["api-read"][0].downtime_min_per_year / 60 | . > 20 and . < 32) and $of["control-loop"] == []
        and .advice.summary.rows[0].outcomes.control_loop_pause.median_s < 60' \
        compare proxy.yaml --vary loadBalancer.kind=machine,vip --precision 10%
}

@test "a vCluster's syncer does not wait for the load balancer of its clients" {
    echo 'controlPlane: {service: {spec: {type: LoadBalancer}}}' >exposed.yaml
    answers 0 '[.services[] | select(any(.causes[]?; .name == "load balancer" and .downtime_min_per_year > 0)).name]
        == ["api-read", "api-write"]' run exposed.yaml --years 200 --method crude
}

@test "members get no first probe unasked while their headless Service is unseen" {
    echo '{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: kv}, spec: {replicas: 3, serviceName: peers,
        podManagementPolicy: Parallel, selector: {matchLabels: {app: kv}}, volumeClaimTemplates: [{metadata: {name: data}}],
        template: {metadata: {labels: {app: kv}}, spec: {containers: [{name: a, image: bitnami/etcd,
        ports: [{containerPort: 2379}]}]}}}}' >kv.yaml
    nines lint kv.yaml --no-price --rules no-readiness-probe --fix
    refute out_has readinessProbe
    err_has publishNotReadyAddresses
    echo '--- {apiVersion: v1, kind: Service, metadata: {name: peers},
        spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: kv}}}' >>kv.yaml
    nines lint kv.yaml --no-price --rules no-readiness-probe --fix
    out_has readinessProbe
}

@test "a PDB that blocks drains is corrected once a step has added replicas" {
    host a,b,c 2 0%
    sed -i 's/replicas: 3}},/replicas: 1}}, advanced: {podDisruptionBudget: {enabled: true}},/' database.yaml
    nines compare database.yaml -f host.yaml --replicas 1,3 --precision 30%
    out_has "Relax the control plane's PDB"
    refute out_has "It is risky"
    refute out_has "refuses every eviction"
}

@test "a comparison does not relax the PDB of a single pod" {
    sed -i 's/replicas: 3}},/replicas: 1}}, advanced: {podDisruptionBudget: {enabled: true}},/' database.yaml
    answers 0 '.advice | .design == "1 replica" and all(.steps[]; .rule != "blocked-drains" or (.advised | not))' \
        compare database.yaml --replicas 1,3 --slo 99 --precision 30%
}

@test "the same nodes in fewer zones do not win without headroom for a zone outage" {
    nines compare "$BATS_TEST_DIRNAME/../../../configs/applications/web.yaml" --set host.usage=50% \
        --vary zones=2,3 --precision 30% -j 1 -o json
    jq -e '[.advice.summary.rows[] | select(.recommended) | .zones] == [3]' <<<"$out"
}
