#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# The recommendation is a whole design: its size, zones, nodes and fixes.
# shellcheck disable=SC2154 # helpers sets the variables

load ../helpers

short=(-j 1 --years 2 --method crude)

setup() {
    NINES=$(realpath "$NINES")
    root=$PWD
    cd "$BATS_TEST_TMPDIR" || return
    file values.yaml <<END
controlPlane:
  backingStore: {etcd: {embedded: {enabled: true}}}
  statefulSet:
    highAvailability: {replicas: 3}
END
}

# host CATALOG ZONES COUNT: writes host.yaml, with so many nodes in each zone.
host() {
    file host.yaml <<END
{apiVersion: nines/v1, kind: Host, catalog: $1, zones: [$2],
 nodePools: [{count: $3, capacity: {cpu: 8, memory: 32Gi}}]}
END
}

# Runs the one command that the last run has printed.
follow() {
    [ "$(grep -c '^ *nines ' <<<"$err")" = 1 ] || { echo "$err"; return 1; }
    eval "$(grep '^ *nines ' <<<"$err") $*"
    expect_code 0
}

@test "the advice for a sample of designs agrees with the oracle of majorities" {
    mark_statistics
    "$root/tests/oracle/advised_designs.py" "$NINES" 6 8 "${short[@]}" # more: make soak-advice
}

@test "two replicas before a deployed etcd get a third one with the third zone" {
    host on-prem a,b 3
    file values.yaml <<END
controlPlane:
  backingStore: {etcd: {deploy: {enabled: true, statefulSet: {highAvailability: {replicas: 3}}}}}
  statefulSet:
    highAvailability: {replicas: 2}
END
    answers 3 '.advice | .survive.met_after_steps and
        any(.set[]; . == "controlPlane.statefulSet.highAvailability.replicas=3")' \
        run values.yaml -f host.yaml --survive zone -j 1 --precision 50%
}

@test "five members get three zones, five nodes and a spread rule" {
    host aws a,b 2
    answers 3 '(.designs | length) == 2 and (.advice.summary |
        (.headline | startswith("Use 5 replicas, add a third zone, add 1 node"))
        and [.rows[].proposed] == [false, true, true] and .rows[-1].recommended
        and (.rows[-1].cluster_usd_per_month - .rows[0].cluster_usd_per_month | . > 275 and . < 285)
        and (.until_then | startswith("Keep 3 replicas")))' \
        compare values.yaml -f host.yaml --replicas 3,5 --survive zone,drain "${short[@]}"
    valid "$root/$schemas/nines-compare-v1.schema.json" out
}

@test "the patch runs on today's cluster, and its one command gives the rest" {
    host aws a 3
    nines compare values.yaml -f host.yaml --replicas 3,5 --survive zone,drain "${short[@]}" --write
    grep 'replicas: 3' values.yaml
    refute grep topology.kubernetes.io/zone values.yaml
    follow
    host aws a,b,c 2
    nines run values.yaml -f host.yaml --survive zone,drain "${short[@]}"
    expect_code 0
}

@test "the command for the rest begins at what was written, also if members were left out" {
    host aws a,b 3
    file values.yaml <<<'controlPlane:
  backingStore: {etcd: {deploy: {enabled: true, statefulSet: {highAvailability: {replicas: 3}}}}}'
    nines compare values.yaml -f host.yaml --replicas 3,5 --survive zone,drain "${short[@]}" --write
    follow
    host aws a,b,c 2
    nines run values.yaml -f host.yaml --survive zone,drain "${short[@]}"
    expect_code 0
}

@test "the command that leaves SQLite also has the spread rule" {
    host aws a,b,c 2
    echo 'controlPlane: {coredns: {enabled: true}}' >values.yaml
    nines compare values.yaml -f host.yaml --replicas 1,3 --survive zone "${short[@]}" --write
    follow
    nines run values.yaml -f host.yaml --survive zone "${short[@]}"
    expect_code 0
}

@test "a node is added in place of two members on one node" {
    host on-prem a 4
    nines compare values.yaml -f host.yaml --replicas 3,5,7 --survive drain "${short[@]}" -o json
    jq -e '.advice | .design == "5 replicas" and (.set | index("host.whatIf.nodes=5"))' out
}

@test "a site without a price says so, and one with a price is paid for" {
    printf 'kind: ControlPlane\ncatalog: on-prem\nzones: [a, b]\n' >plane.yaml
    nines compare plane.yaml --replicas 3,5 --survive zone "${short[@]}"
    grep -Fx 'Recommendation: keep 3 nodes and add a third zone.' out
    grep -E '^> 3 nodes .* \+ 1 site$' out
    nines compare plane.yaml --replicas 3,5 --survive zone "${short[@]}" --write
    grep -Fx 'zones: [a, b]' plane.yaml
    follow --survive zone "${short[@]}"
    echo 'sites: [{zone: colo, price: 300/month}]' >>plane.yaml
    answers 3 '.advice | .set[-1] == "zones={a,b,colo}" and (.cost_usd_per_month - .start.cost_usd_per_month | round) == 300' \
        compare plane.yaml --replicas 3,5 --survive zone "${short[@]}"
}

@test "--no-fixes proposes nothing, and no proposal changes a varied value" {
    host aws a,b 2
    for question in 'plan --slo 90 --vary lease=15 --no-fixes' 'plan --slo 90 --vary zones=2' 'compare --vary zones=1,2'; do
        # shellcheck disable=SC2086 # several words
        nines $question values.yaml -f host.yaml --survive zone "${short[@]}" -o json
        # One zone has two nodes, so its three members get a third node, but no further zone.
        jq -e '.advice.summary.rows | all((.proposed | not) or (.zones == 1 and .nodes == 3))' out
    done
}

@test "a free fix that makes a failure tolerated is recommended unasked, with its migration" {
    host gcp a,b,c 2
    nines compare values.yaml -f host.yaml --replicas 3,5 "${short[@]}"
    out_has 'Recommendation: keep 3 replicas and spread the control plane across zones'
    grep '^Migration ' out
    [ "$(grep -c 'not guaranteed' out)" = 1 ]
}

@test "without a requirement, three rooms are an option, in lint as in run" {
    printf 'kind: ControlPlane\ncatalog: on-prem\n' >plane.yaml
    for command in run lint; do
        nines $command plane.yaml --slo 99.9 -j 1 -o json
        jq -e '.advice | all(.summary.rows[]; .zones == 1) and any(.steps[]; .rule == "quorum-zone" and (.advised | not))' out
    done
}

@test "the winner does not inherit the noise of a single replica" {
    mark_statistics
    host aws a,b,c 3
    echo 'controlPlane: {backingStore: {etcd: {deploy: {enabled: true, statefulSet: {highAvailability: {replicas: 3}}}}}}' >values.yaml
    for seed in 1 2; do
        nines compare values.yaml -f host.yaml --replicas 3,5 --survive zone --seed $seed -j 1 -o json
        # Five members save under a minute in three zones.
        jq -e '[.advice.summary.rows[-2:][].downtime_min_per_year.estimate] | .[0] - .[1] | fabs < 1' out
        jq -e '.advice.summary.rows[0].title == "1 replica"' out
    done
}

@test "a fix's gain does not take the noise of the current design's total" {
    mark_statistics
    nines lint "$root/configs/designs/guide.yaml" -j 1 -o json
    gain=$(jq -e '.findings[] | select(.rule == "no-selector") | .price.saved_min_per_year.estimate' out)
    nines run "$root/configs/designs/guide.yaml" --slo 99.9 --survive zone -j 1 -o json
    jq -e ".advice.steps[0].saved_min_per_year | .low < $gain and $gain < .high" out
}

@test "a size that does not fit today is proposed with the nodes that it needs" {
    host aws a 4
    cat >>values.yaml <<END
    scheduling:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: vcluster}}}
END
    # With this variable, glibc overwrites freed memory.
    MALLOC_PERTURB_=165 nines compare values.yaml -f host.yaml --replicas 3,5 --survive zone,drain "${short[@]}"
    expect_code 3
    out_has 'Recommendation: use 5 replicas, spread the nodes across 3 zones, and add 1 node'
}

@test "a plan with an undecided SLO takes the smallest size that needs no migration" {
    "$root/tests/oracle/advised_designs.py" "$NINES" 144 144 "${short[@]}"
}

@test "more zones need a migration, also where they are only an untried step" {
    host aws a 6
    nines run values.yaml -f host.yaml "${short[@]}" -o json
    jq -e '.advice.steps[] | select(.set == ["host.whatIf.zones=3"]) | .needs_migration' out
}

@test "a plan passes with the spread rule that it recommends, and not with a third zone" {
    question=(plan values.yaml -f host.yaml --slo 90 --survive zone --vary replicas=3 -j 1 --years 100 --method crude)
    host aws a,b,c 1
    nines "${question[@]}"
    expect_code 0
    grep -E '^> .* stays up ' <<<"$out"
    refute out_has Requirement
    host aws a,b 2
    nines "${question[@]}"
    expect_code 3
    out_has 'Requirement to tolerate a zone outage: met only with the recommended changes.'
}

@test "five members on four nodes go down if the shared node crashes in another's drain" {
    file etcd.yaml <<END
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: etcd}
spec:
  replicas: 5
  podManagementPolicy: Parallel
  selector: &pods {matchLabels: {app: etcd}}
  template:
    metadata: {labels: {app: etcd}}
    spec:
      containers: [{name: etcd, image: etcd, readinessProbe: {httpGet: {path: /readyz, port: 2379}}}]
      topologySpreadConstraints:
        - {topologyKey: kubernetes.io/hostname, maxSkew: 1, minDomains: 4, whenUnsatisfiable: DoNotSchedule, labelSelector: *pods}
  volumeClaimTemplates: [{metadata: {name: data}, spec: {resources: {requests: {storage: 1Gi}}}}]
---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: etcd},
 spec: {maxUnavailable: 1, selector: {matchLabels: {app: etcd}}}}
END
    for row in '2 3' '4 0'; do
        host aws a,b "${row% *}"
        nines run etcd.yaml -f host.yaml --survive drain "${short[@]}"
        expect_code "${row#* }"
    done
}

@test "each row has its write latency, and zones come with their fixes" {
    printf 'kind: ControlPlane\nloadBalancer: {kind: vip, failover: none}\n' >plane.yaml
    nines compare plane.yaml --replicas 3,5,7 --survive zone,drain "${short[@]}" -v --export json=json
    grep -E '^  Slowest 1% of writes +[0-9.]+ ms' out
    jq -e '[.advice.steps[] | select(.advised) | .title] == ["use 5 nodes and spread the nodes across 3 zones, and put the API servers behind a load balancer or virtual IP"]' json
}

@test "rounding does not separate equal rows" {
    echo '{apiVersion: nines/v1, kind: ControlPlane, catalog: on-prem, nodes: 3, zones: [a, b, c],
  etcd: {placement: external, members: 3}}' >external.yaml
    nines compare external.yaml --vary apiReplicas=2,3 --survive zone -j 1 --seed 5 --export json=json
    # With two digits, estimates on either side of 165 min would be ten minutes apart.
    # So both rows print one of the two estimates, wherever these lie.
    jq -e '[.advice.summary.rows[].downtime_min_per_year.estimate] | 160 < min and min < max and max < 170' json
    jq -e '[.advice.summary.rows[].printed_like] == ["apiReplicas: 3", null]' json
    grep -E '^. [23] API replicas' <<<"$out" | grep -oE '99[.0-9]+% +2 h [0-9]+ min' | uniq -c | grep '^ *2 '
    expect_code 0
}

# Three members need one more worker. The four tainted nodes stay as they are.
@test "new zones get no copy of a pool that the design cannot use" {
    file eks.yaml <<<'{apiVersion: eksctl.io/v1alpha5, kind: ClusterConfig, metadata: {name: c, region: eu-west-1},
        availabilityZones: [eu-west-1a], managedNodeGroups: [{name: a, instanceType: m6i.xlarge, desiredCapacity: 2},
        {name: b, instanceType: m6i.xlarge, desiredCapacity: 4, taints: [{key: b, effect: NoSchedule}]}]}'
    nines compare values.yaml -f eks.yaml --replicas 1,3 --survive zone "${short[@]}"
    tr -s ' \n' ' ' <<<"$out" | grep -F "scale the a pool from 2 to 3 nodes"
    grep '^> .* [$]1,055$' <<<"$out" # seven nodes of $140.26, and $73 for EKS
}

@test "the zone of a worker that joins the control plane is no new site" {
    file talos.yaml <<<'{clusterName: m, talosVersion: v1.9.5, endpoint: "https://api.example.org:6443", nodes: [
        {hostname: m0, ipAddress: 192.0.2.1, controlPlane: true, nodeLabels: {topology.kubernetes.io/zone: a}},
        {hostname: m1, ipAddress: 192.0.2.2, controlPlane: false, nodeLabels: {topology.kubernetes.io/zone: b}},
        {hostname: m2, ipAddress: 192.0.2.3, controlPlane: false, nodeLabels: {topology.kubernetes.io/zone: c}}]}'
    nines compare talos.yaml --replicas 1,3 --survive zone "${short[@]}"
    grep '^> 3 nodes' <<<"$out"
    refute grep -E '\+ (1|[0-9] more) site' <<<"$out"
}

@test "if both the API servers and etcd need luck, the head names etcd" {
    file values.yaml <<<'controlPlane: {statefulSet: {highAvailability: {replicas: 3}, persistence: {volumeClaim: {enabled: true}}},
        backingStore: {etcd: {deploy: {enabled: true, statefulSet: {highAvailability: {replicas: 3}}}}}}'
    nines run values.yaml --survive zone "${short[@]}"
    out_has "no hard constraint spreads etcd evenly"
}

@test "one pod in three zones has a third of the risk, wherever it moves" {
    file values.yaml <<<'controlPlane: {coredns: {deployment: {replicas: 2}},
        backingStore: {database: {external: {enabled: true, dataSource: "postgres://db.example.com/a"}}}}'
    nines compare values.yaml --replicas 1,2 "${short[@]}"
    grep -E '^. 1 replica.*[(]33%' <<<"$out"
}

@test "a spare node for a what-if is of the user's pool" {
    host aws a 1
    nines lint values.yaml -f host.yaml --set host.whatIf.zones=3 --no-price --fail-on never --rules no-room -o json
    jq -e '.findings[0].set | unique == ["host.whatIf.nodes=2"]' <<<"$out"
}

@test "a single member that may scale grows to five at once, with a price" {
    file kv.yaml <<<'{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: kv}, spec: {replicas: 1,
        selector: {matchLabels: {app: kv}}, volumeClaimTemplates: [{metadata: {name: data}}],
        template: {metadata: {labels: {app: kv}}, spec: {containers: [{name: a, image: etcd,
        args: ["--initial-cluster=kv-0=http://kv-0.kv:2380"]}]}}}}'
    nines run kv.yaml --set workloads.kv.scales=true --survive drain --precision 30% -j 1
    says 'Recommendation: run 5 kv members'
    grep -E '^> kv .* stays up +[$]' <<<"$out"
}

@test "a smaller size gets the winner's zones, and loses for the drain" {
    nines compare --control-plane kubeadm --nodes 5 --zones 2 --replicas 3,5 --precision 30% -j 1
    out_has "Choosing 3 nodes would cost less, but would not tolerate a node failure during a drain"
}

@test "a host file without storage classes does not show that volumes can move" {
    host on-prem a,b,c 2
    nines lint values.yaml -f host.yaml --no-price --rules shared-zone --fix
    out_has "first check that its volumes"
}

@test "dropping a zone deletes no tainted pool" {
    file host.yaml <<<'{apiVersion: nines/v1, kind: Host, zones: [a, b, c], usage: 30%, nodePools: [{name: apps, count: 2},
        {name: search, count: 1, zones: [c], taints: [{key: search, effect: NoSchedule}]}]}'
    nines fleet host.yaml --set host.whatIf.zones=2
    grep -E '^. search .* 30% ' <<<"$out"
}

@test "under a requirement too, a smaller size gets the winner's zones" {
    nines compare --control-plane kubeadm --nodes 5 --zones 2 --replicas 1,3 --survive zone --precision 30% -j 1
    grep '^  3 nodes .* stays up' <<<"$out"
    grep '^> 5 nodes .* stays up' <<<"$out"
}

@test "the head is about the current design, also if only one compared size fits" {
    host aws a,b,c 1
    sed -i 's/replicas: 3/replicas: 2/' values.yaml
    echo '    scheduling: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution:
        [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: vcluster}}}]}}}' >>values.yaml
    nines compare values.yaml -f host.yaml --replicas 3,5 --precision 30% -j 1
    out_has "has two members"
}

@test "a third zone keeps the number of nodes in each pool, and so the cluster's price" {
    file host.yaml <<<'{apiVersion: nines/v1, kind: Host, catalog: aws, zones: [a, b], nodePools: [
        {name: small, count: 3, price: 100/month}, {name: large, count: 1, price: 700/month}]}'
    file values.yaml <<<'controlPlane: {statefulSet: {highAvailability: {replicas: 3}},
        backingStore: {etcd: {embedded: {enabled: true}}}}'
    nines run values.yaml -f host.yaml --survive zone --precision 50% -j 1 -o json
    jq -e '.advice | (.summary.rows[-1] | .recommended and .nodes == 8 and .zones == 3) and
        (.cluster_usd_per_month - .start.cluster_usd_per_month | fabs) < 0.01' <<<"$out"
}

@test "if etcd fails a drill because a drain has wiped a member, the head says so" {
    file kv.yaml <<<'{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: kv}, spec: {replicas: 3,
        selector: {matchLabels: {app: kv}}, template: {metadata: {labels: {app: kv}},
        spec: {containers: [{name: c, image: etcd}]}}}}'
    nines run kv.yaml --survive node --years 1 --method crude
    expect_code 3
    out_has "kv has no persistent volumes"
}
