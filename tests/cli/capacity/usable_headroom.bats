#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# An answer promises only headroom that the load can use, and orders only nodes that help.
# shellcheck disable=SC2154 # helpers.bash sets out

load ../helpers

setup() {
    tmp=$BATS_TEST_TMPDIR
    quick=(--years 1 --method crude)
}

@test "headroom is partial if it holds only because tenants stay down" {
    file db.yaml <<'EOF'
{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db},
 spec: {replicas: 1, selector: {matchLabels: {app: db}},
  volumeClaimTemplates: [{metadata: {name: v}, spec: {resources: {requests: {storage: 1Gi}}}}],
  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: c, image: c,
   resources: {requests: {cpu: 1, memory: 1Gi}}, volumeMounts: [{name: v, mountPath: /v}]}]}}}}
EOF
    # A node holds 3 pods. So two nodes could run 6 tenants, but not 9.
    nines fleet "$tmp/db.yaml" --node-type 4x16Gi --tenants 9
    expect_code 3
    says "to have partial headroom for a zone outage. The headroom excludes"
    nines fleet "$tmp/db.yaml" --node-type 4x16Gi --tenants 6
    says "to have headroom for a zone outage."
    nines fleet "$tmp/db.yaml" --node-type 4x16Gi --tenants 9 --survive none
    expect_code 0
    says "db has one replica"
    refute says "still headroom"
}

@test "a quorum in two zones gets an order only for a node failure" {
    local cluster=(configs/designs/guide-corrected.yaml --nodes 6 --node-type m5.2xlarge --zones 2 "${quick[@]}")

    # At 55%, the load fills 3.3 nodes: 8 have headroom for a zone outage, and 6 for a node failure.
    answers 3 '.decision.order == null and .decision.saving == null and .sizes[0].capacity.zone_loss.nodes == 8' \
        fleet "${cluster[@]}" --usage 55% --tenants 1
    # At 90%, it fills 5.4 nodes.
    answers 3 '.decision.order.nodes == 7 and (.decision.order.is_enough | not) and .sizes[0].capacity.zone_loss.nodes == 12' \
        fleet "${cluster[@]}" --usage 90% --tenants 1
    answers 3 '.decision.order.nodes == .sizes[0].capacity.node_loss.nodes' \
        fleet configs/designs/guide-corrected.yaml --node-type m5.xlarge --zones 2 --tenants 5 "${quick[@]}"
}

@test "a what-if orders no nodes for a zone outage that none of its rows could tolerate" {
    local fleet=(fleet configs/designs/guide-corrected.yaml --nodes 4 --node-type m5.xlarge --tenants 12 "${quick[@]}")

    # The load needs 9 nodes for a node failure, and 10 for headroom in one of two zones.
    for what_if in "" --node-sizes=m5.2xlarge --vary=nodeType=m5.xlarge,m5.2xlarge; do
        answers 3 '.decision.order.nodes == 9' "${fleet[@]}" --zones 2 ${what_if:+"$what_if"}
    done
    nines "${fleet[@]:0:8}" --zones 2 --node-sizes m5.2xlarge --growth 1%/month
    says "zones are needed to keep a majority"
    # A single replica has no quorum to lose, so both rows are sized for a zone outage.
    nines "${fleet[@]:0:8}" --zones 2 --replicas 3,1
    says "10 nodes (\$1,403/mo) with 3 replicas"
}

@test "no node is given up for the minimum of an autoscaled workload" {
    file web.yaml <<'EOF'
{apiVersion: apps/v1, kind: Deployment, metadata: {name: web},
 spec: {replicas: 3, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}},
  spec: {containers: [{name: c, image: c, resources: {requests: {cpu: 1, memory: 1Gi}}}],
   topologySpreadConstraints: [{topologyKey: topology.kubernetes.io/zone, maxSkew: 1,
    whenUnsatisfiable: DoNotSchedule, nodeTaintsPolicy: Honor, labelSelector: {matchLabels: {app: web}}}]}}}}
EOF
    file hpa.yaml <<<'{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web},
        spec: {scaleTargetRef: {kind: Deployment, name: web}, minReplicas: 3, maxReplicas: 20}}'
    local cluster=(--nodes 12 --node-type m5.xlarge --usage 1% "${quick[@]}")

    answers 0 '.decision.saving.nodes < 12' fleet "$tmp/web.yaml" "${cluster[@]}"
    answers 0 '.decision.saving == null' fleet -f "$tmp/web.yaml" -f "$tmp/hpa.yaml" "${cluster[@]}"
    nines fleet -f "$tmp/web.yaml" -f "$tmp/hpa.yaml" "${cluster[@]}" --node-sizes c5.xlarge
    says "No recommendation"
    says "for 3 replicas of web, but its autoscaler allows 20"
    says "--replicas web=20"
}

@test "pools that share added pods are as full as they will be after the order" {
    file eks.yaml <<<'{apiVersion: eksctl.io/v1alpha5, kind: ClusterConfig, metadata: {name: p},
        availabilityZones: [a, b, c], managedNodeGroups: [
        {name: one, instanceType: m5.large, desiredCapacity: 2, labels: {use: one}},
        {name: two, instanceType: m5.large, desiredCapacity: 3, labels: {use: two}, spot: true}]}'
    # 10 of 15 nodes remain. With the add-ons, they have 16.9 of 19.3 CPUs requested.
    nines fleet "$tmp/eks.yaml" --pods app:replicas=30,cpu=500m,memory=1Gi
    says "from 2 to 12 nodes"
    [ "$(grep -cE '^. (one|two) .* 8[78]%$' <<<"$out")" = 2 ]
}

@test "the answer names the pod for which a nearly empty cluster needs more nodes" {
    for zone in a b c; do
        echo "--- {apiVersion: v1, kind: Node, status: {allocatable: {cpu: 8, memory: 32Gi, pods: 110}},
            metadata: {name: n$zone, labels: {topology.kubernetes.io/zone: $zone}}}"
    done | file nodes.yaml
    file pod.yaml <<<'{apiVersion: v1, kind: Pod, metadata: {name: db, namespace: shop}, spec: {nodeName: na,
        containers: [{name: c, image: c, resources: {requests: {cpu: 1, memory: 1Gi}}}],
        volumes: [{name: v, persistentVolumeClaim: {claimName: v}}]}}'
    nines fleet -f "$tmp/nodes.yaml" -f "$tmp/pod.yaml"
    expect_code 3
    says "A pod of shop/db determines how many nodes"
    says "zone of its volume. The count for a zone outage includes"
    nines fleet -f "$tmp/nodes.yaml" -f "$tmp/pod.yaml" --survive node
    says "zone of its volume. Action"
    # With 40 CPUs more, a zone outage takes more nodes than the volume does.
    nines fleet -f "$tmp/nodes.yaml" -f "$tmp/pod.yaml" --pods web:replicas=400,cpu=100m,memory=10Mi
    refute says "A pod of shop/db determines"
}
