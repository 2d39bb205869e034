#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# Ordinary manifests as a design: how they are read, corrected, refused and simulated.

load ../helpers
load ../application_helpers

apps=tests/data/readers/apps
drills=tests/data/application-drills.yaml

@test "applications fail over as Kubernetes and their products say" {
    nines trace --scenario $drills --repeat 40
    expect_code 0
    [ "$(grep -c ': met in' "$BATS_TEST_TMPDIR/out")" -ge 23 ]
}

@test "only members vote" {
    {
        workload StatefulSet kv 3 '{name: a, image: "quay.io/coreos/etcd:v3.6"}, {name: b, image: exporter}'
        workload StatefulSet kraft 5 '{name: a, image: kafka, env: [{name: KAFKA_PROCESS_ROLES, value: controller}]}'
        workload StatefulSet broker 3 '{name: a, image: kafka, env: [{name: KAFKA_PROCESS_ROLES, value: broker}]}'
        workload StatefulSet agent 3 '{name: a, image: app}, {name: b, image: hashicorp/vault, args: [agent]}'
        workload Deployment box 2 '{name: a, image: zookeeper, command: [./start.sh]}'
        workload Deployment off 2 '{name: a, image: app, args: [--leader-elect=false]}'
        workload StatefulSet mongo 2 '{name: a, image: mongo, args: [--replSet, rs]}'
        workload StatefulSet mongo-arb 1 '{name: a, image: mongo, args: [--replSet, rs]}'
        workload StatefulSet redis 3 '{name: a, image: redis}, {name: b, image: redis-sentinel, args: [down-after-milliseconds m 60000]}'
    } | file all.yaml
    nines show "$BATS_TEST_TMPDIR/all.yaml" -o json
    is '[.workloads[] | "\(.name) \(.behaviour) \(.needs)/\(.replicas)"] == ["kv quorum 2/3", "kraft quorum 3/5",
        "broker copies 3/3", "agent replicas 1/3", "box replicas 1/2", "off replicas 1/2", "mongo quorum 2/3", "redis leader 1/3"]'
    is '.workloads[-1].failover.min_s == 59 and .workloads[3].assumed and .workloads[0].kind == "StatefulSet"'
    out_has "box has the image of ZooKeeper"
}

@test "an autoscaler's minimum counts, and --replicas changes the judged workload" {
    file hpa.yaml <<<'{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: h},
      spec: {minReplicas: 4, scaleTargetRef: {kind: Deployment, name: web}}}'
    nines show $web -f $zk -f "$BATS_TEST_TMPDIR/hpa.yaml" -o json
    is '[.workloads[].replicas] == [4, 3] and .services[0].name == "zk"'
    nines compare $web -f $zk --replicas 1,5 --service web --method crude --years 2 -j 1 -o json
    out_has "web, 1 of 5 replicas"
    nines run $web -f $zk --replicas 5 --method crude --years 2 -j 1 -o json
    out_has "zk, 3 of 5 members"
}

@test "the printed reading follows the schema and changes nothing" {
    nines show $db -f $apps/shop.yaml
    refute out_has hunter2
    cp "$BATS_TEST_TMPDIR/out" "$BATS_TEST_TMPDIR/reading.yaml"
    /usr/bin/python3 -c 'import json, sys, yaml; json.dump(yaml.safe_load(sys.stdin), sys.stdout)' <<<"$out" | file reading.json
    valid $schemas/nines-workloads-v1.schema.json "$BATS_TEST_TMPDIR/reading.json"
    nines run $db -f $apps/shop.yaml --method crude --years 5 -j 1 -o csv
    expect_code 0
    before=$out
    nines run $db -f $apps/shop.yaml -f "$BATS_TEST_TMPDIR/reading.yaml" --method crude --years 5 -j 1 -o csv
    [ "$out" = "$before" ]
}

@test "the overlay of the manual acts" {
    sed -n '/^apiVersion: nines/,/^```/p' docs/reference/applications.md | sed '/^```/d' | file overlay.yaml
    nines show $db -f $apps/shop.yaml -f "$BATS_TEST_TMPDIR/overlay.yaml" -o json
    is '.workloads[0].failover.max_s == 20 and .workloads[1].needs == 2 and (.workloads[1].assumed | not)'
}

@test "a wrong overlay is refused at its place" {
    while IFS='|' read -r text message; do
        printf 'kind: Workloads\n%s\n' "$text" | file o.yaml
        nines run $web -f $zk -f "$BATS_TEST_TMPDIR/o.yaml"
        expect_code 2
        err_has "o.yaml:2:"
        err_has "$message"
    done <<'END'
services: {web: {dependsOn: [zk]}, zk: {dependsOn: [web]}}|a circle of dependencies
services: {web: {dependsOn: [zkk]}}|there is no service "zkk"
workloads: {wbe: {needs: 1}}|there is no workload "wbe"
workloads: {zk: {needs: 1}}|cannot need 1
workloads: {web: {failover: 5s}}|has no effect
workloads: {zk: {failover: [9s, 2s]}}|the least and the most
workloads: {web: {product: etdc}}|there is no product
runsIn: vcluster|needs the values of a vCluster
END
}

@test "an unknown resource is named, and the pods of an operator are read" {
    nines run -f - <<<'{apiVersion: example.com/v1, kind: Cluster, metadata: {name: pg, namespace: shop}, spec: {size: 3}}'
    expect_code 2
    err_has "kubectl get statefulsets,deployments,services,pdb,configmaps,pvc -n shop -o yaml"
    for i in 1 2 3; do
        echo "--- {apiVersion: v1, kind: Pod, status: {phase: Running}, spec: {nodeName: n$i, containers: [{name: a, image: postgresql}]},
          metadata: {name: pg-$i, labels: {cnpg.io/podRole: instance}, ownerReferences: [{kind: Cluster, name: pg}]}}"
    done | file pods.yaml
    nines show "$BATS_TEST_TMPDIR/pods.yaml" -o json
    is '.workloads | length == 1 and .[0].replicas == 3 and .[0].product == "CloudNativePG"'
}

@test "of too many workloads, show says that it has only those of one service" {
    for i in $(seq 40); do workload Deployment "w$i" 2 '{name: a, image: app}'; done | file many.yaml
    nines show "$BATS_TEST_TMPDIR/many.yaml"
    expect_code 0
    err_has "w1 does not need 39 of the 40 workloads"
    nines show "$BATS_TEST_TMPDIR/many.yaml" --service w33 -o json
    is '[.workloads[].name] == ["w33"]'
}

@test "a dead pod fails its share of requests, and control planes take no blame" {
    # 3 pods x 10 crashes x 1/3 of the requests x 49 s
    nines run $web -f configs/hosts/only-node-crashes.yaml --method crude --years 200 -j 1 -o json \
        --set catalog.node.host_fail.rate=10/y,catalog.node.host_fail.recover=200s
    is '.services[0] | (.failed_request_share.estimate - .unavailability.estimate) * 31557600 | . > 440 and . < 540'
    nines run $web --replicas 1 --method crude --years 100 -j 1 -o json
    out_has "node crash"
    refute grep -E "change-induced|failed change" <<<"$out"
}

@test "an application inside a vCluster is not replaced while the control plane is down" {
    file inside.yaml <<<'{kind: Workloads, runsIn: vcluster}'
    file drill.yaml <<END
apiVersion: nines/v1
kind: Scenario
name: no replacement
design: [$PWD/configs/designs/single-replica.yaml, $PWD/$web, inside.yaml]
set: [Deployment/web.spec.replicas=1]
steps:
  - {at: 1m, do: volume-stall, target: API replica, for: 1h}
  - {at: 10m, do: delete-pod, target: web replica}
measure:
  - {downtime: web, expect: {atLeast: 50m, atMost: 65m}}
END
    nines trace --scenario "$BATS_TEST_TMPDIR/drill.yaml"
    expect_code 0
}

@test "so is a member of a quorum, and a leader needs the API of the vCluster" {
    file inside.yaml <<<'{kind: Workloads, runsIn: vcluster}'
    file drill.yaml <<END
apiVersion: nines/v1
kind: Scenario
name: the quorum goes on, and its container restarts, but no pod is created
design: [$PWD/configs/designs/single-replica.yaml, $PWD/$zk, inside.yaml]
steps:
  - {at: 1m, do: volume-stall, target: API replica, for: 1h}
  - {at: 10m, do: pod-crash, target: zk-1}
  - {at: 20m, do: delete-pod, target: zk-2}
measure:
  - {downtime: zk, expect: {atMost: 0s}}
  - {downtime: zk-1, expect: {atLeast: 1s, atMost: 1m}}
  - {downtime: zk-2, expect: {atLeast: 40m, atMost: 55m}}
---
apiVersion: nines/v1
kind: Scenario
name: the lock of Patroni
design: [$PWD/configs/designs/single-replica.yaml, $PWD/$db, inside.yaml]
steps:
  - {at: 1m, do: volume-stall, target: API replica, for: 1h}
measure:
  - {downtime: db, expect: {atLeast: 59m, atMost: 70m}}
END
    nines trace --scenario "$BATS_TEST_TMPDIR/drill.yaml"
    expect_code 0
    nines run configs/designs/single-replica.yaml -f $db -f "$BATS_TEST_TMPDIR/inside.yaml" \
        --service db --method crude --years 20 -j 1 -o json
    is '.services[] | select(.name == "db") | .causes | any(.name == "certificate renewal") and
        all(.name != "other" or .share < 0.05)'
}

@test "the address of a Service or of one of its pods is a dependency" {
    while read -r needs address; do
        {
            workload Deployment web 2 "{name: a, image: app, env: [{name: A, value: '$address'}]}"
            workload StatefulSet zk 3 '{name: a, image: zookeeper}'
            echo '--- {apiVersion: v1, kind: Service, metadata: {name: peers}, spec: {selector: {app: zk}}}'
        } | file app.yaml
        nines show "$BATS_TEST_TMPDIR/app.yaml" -o json
        is "any(.services[]; .depends_on == [\"peers\"]) == $needs"
    done <<'ROWS'
true peers:2181
true zk-0.peers:2181,zk-1.peers:2181
true zk://zk-12.peers.shop.svc.cluster.local
true zk-0.peers
false myzk-0.peers:2181
false other-0.peers:2181
false zk-.peers:2181
false zk-0.peerson:2181
false 0.peers:2181
ROWS
}
