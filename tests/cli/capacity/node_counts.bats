#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# The counts of fleet are those that a planner would order. Each one is worked out beside its test.
# shellcheck disable=SC2154,SC2016 # helpers.bash sets out; jq has variables

load ../helpers

setup() {
    tmp=$BATS_TEST_TMPDIR
    dump=$tmp/dump.json
    file host.yaml <<<'{apiVersion: nines/v1, kind: Host, zones: [a, b, c],
        nodePools: [{count: 3, capacity: {cpu: 8, memory: 32Gi}}]}'
    file tenant.yaml <<<'controlPlane:
  backingStore: {etcd: {embedded: {enabled: true}}}
  statefulSet:
    highAvailability: {replicas: 3}
    resources: {requests: {cpu: 500m, memory: 2Gi}}
    scheduling:
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule,
           labelSelector: {matchLabels: {app: vcluster}}}'
    file web.yaml <<<'{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 24,
        selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {
        containers: [{name: web, image: example/web, resources: {requests: {cpu: "1"}}}]}}}}'
}

# objects ITEMS: writes $dump. A node has 8 CPUs, and lies in the zone of its first letter.
objects() {
    jq -n 'def node($name): {apiVersion: "v1", kind: "Node", spec: {providerID: "aws:///z/i"},
            metadata: {name: $name, labels: {"kubernetes.io/hostname": $name,
                "topology.kubernetes.io/zone": $name[:1], "node.kubernetes.io/instance-type": "m5.2xlarge"}},
            status: {allocatable: {cpu: "8", memory: "32Gi", pods: "110", "ephemeral-storage": "99Gi"}}};
        def pod($app; $node; $cpu): {apiVersion: "v1", kind: "Pod", status: {phase: "Running"},
            spec: {nodeName: $node, containers: [{name: "c", image: "example/web", resources: {requests: {cpu: $cpu}}}]},
            metadata: {name: "\($app)-\($node)-\(.)", namespace: "shop", labels: {app: $app}}};
        def claim($name): .spec.volumes = [{name: "data", persistentVolumeClaim: {claimName: $name}}];
        def down: .spec.taints = [{key: "node.kubernetes.io/unreachable", effect: "NoSchedule"}];
        def six: range(6) as $i | "a\($i)" as $n | node($n), pod("big"; $n; "5"), (range(4) | pod("web"; $n; "500m"));
        {apiVersion: "v1", kind: "List", items: ['"$1"']}' | file dump.json
}

@test "an added node is empty, but a count holds when the pods are spread again" {
    objects six # each of six nodes has 7 CPUs requested, so one empty node is N+1 today
    # Spread anew, a node has no gap for a large pod if it has over 3 CPUs of small ones.
    sized 3 '.nodes_needed.node_loss > 7 and .order.nodes == .nodes_needed.node_loss' "$dump"
    sized 0 .passes "$dump" --set host.whatIf.nodes=7
    sized 0 .passes "$dump" --set host.whatIf.nodes=7 --set host.whatIf.maxPods=5
    # 6.4 CPUs hold a large pod and two small ones. If five large pods come first, the last one
    # needs nine more nodes, so that one of them has only two small pods.
    sized 3 '.nodes_needed | .fit > 7 and .fit <= 14 and .node_loss > .fit' "$dump" --set host.margin=20%
    # 42 CPUs fill three nodes of 16. On four, the emptiest has under 11, so a large pod fits.
    sized 3 '.node_sizes[0].nodes_needed | (.fit | IN(3, 4)) and (.node_loss | IN(4, 5))' "$dump" --node-sizes m5.4xlarge
    # 30 pods fill eight nodes of four. If five large pods come first, the small ones may fill six more.
    sized 3 '.nodes_needed | .fit >= 8 and .fit <= 12 and .node_loss > .fit' "$dump" --set host.whatIf.maxPods=4
}

@test "a cluster whose own control plane can fail has headroom, and does not tolerate" {
    local control='.metadata.labels["node-role.kubernetes.io/control-plane"] = ""'
    local workers='node("a1", "b1", "c1"), pod("web"; "a1"; "1")'

    objects "$workers, (node(\"a9\", \"b9\", \"c9\") | $control)"
    nines fleet "$dump"
    out_has "tolerate a zone outage"
    objects "$workers, (node(\"a8\", \"a9\", \"b9\") | $control)"
    nines fleet "$dump"
    out_has "have headroom for a zone outage"
    out_has "A zone outage can take down the cluster's own control plane."
    objects "$workers, (node(\"a9\") | $control)"
    nines fleet "$dump"
    expect_code 0
    out_has "A node failure can take down the cluster's own control plane."
    out_has "More workers"
}

@test "Longhorn's instance managers stay with their nodes, and need no room elsewhere" {
    for row in InstanceManager:0 ReplicaSet:3; do
        objects '("a1", "a2") as $n | node($n), (pod("disks"; $n; "5")
            | .metadata.ownerReferences = [{kind: "'"${row%:*}"'", name: "m", controller: true}])'
        sized "${row#*:}" '.capacity != null' "$dump"
    done
}

@test "pods that are Pending only beside a margin say so" {
    objects six
    nines fleet "$dump" --set host.margin=20% --set host.whatIf.nodes=7 -v
    expect_code 3
    tr '\n' ' ' <<<"$out" | grep -F "given the 20% safety margin"
}

@test "a zone whose only worker is not Ready grows with the others" {
    objects '(node("a1") | down), node("b1", "c1"), (range(6) | pod("web"; "b1", "c1"; "1"))'
    sized 3 '.nodes_needed.zone_loss == 6' "$dump"
    # Of twelve nodes one is down. A new type replaces it.
    sized 0 '.requested_share.cpu == 12 / 88' "$dump" --set host.whatIf.nodes=4
    sized 0 '.requested_share.cpu == 0.25 and (.usd_per_month | round) == 1683' "$dump" \
        --set host.whatIf.nodeType=m5.4xlarge
    objects '(node("a1") | down), node("a2", "b1", "b2"), (0 | pod("web"; "b1"; "1"))'
    sized 0 '.requested_share.cpu == 1 / 16' "$dump" --set host.whatIf.nodes=1
}

@test "the slide on headroom says how many nodes its capacity comes from" {
    objects '(node("a1") | down), node("b1", "c1"), (range(2) | pod("web"; "b1", "c1"; "1"))'
    nines fleet "$dump" --charts "$tmp"
    grep -qF '>3 nodes (2 Ready)<' "$tmp/headroom.svg"
}

@test "a drain is named as the shortage, although the failure of another node stops more" {
    file one.yaml <<<'controlPlane: {statefulSet: {highAvailability: {replicas: 1}}}'
    file eks.yaml <<<'{apiVersion: eksctl.io/v1alpha5, kind: ClusterConfig, metadata: {name: c, version: "1.31"},
        addons: [{name: vpc-cni}, {name: coredns}, {name: kube-proxy}, {name: aws-ebs-csi-driver},
            {name: eks-pod-identity-agent}],
        managedNodeGroups: [{name: prod, instanceType: m7i.xlarge, desiredCapacity: 10}]}'
    nines fleet "$tmp/one.yaml" -f "$tmp/eks.yaml" --tenants 40 --workload cpu=500m,memory=1Gi --survive node
    says "run out of CPU during a node drain"
}

@test "N+1 has room for the StatefulSet pods of a drained node, unless they are tied to it" {
    # A node holds 15 members. A zone has 45, which fill three nodes.
    local fleet=("$tmp/tenant.yaml" -f "$tmp/host.yaml" --tenants 45)
    sized 3 '.nodes_needed == {fit: 9, node_loss: 12, zone_loss: 12}' "${fleet[@]}"
    nines fleet "${fleet[@]}"
    says "during a node drain"
    sized 3 '.worst_node.pods_without_room == 15' "${fleet[@]}"
    sized 0 '.reserves.node_loss and .worst_node.pods_waiting == 15' "${fleet[@]}" \
        --set 'host.storageClasses[0].name=local' --set 'host.storageClasses[0].provisioner=rancher.io/local-path'
    nines fleet "$tmp/tenant.yaml" -f "$tmp/host.yaml" --tenants 2 --set host.whatIf.nodes=1
    expect_code 0
}

@test "a running pod whose volume or rules allow no other node gets a new one" {
    local db='def db($n): (node($n) | .spec.taints = [{key: "db", effect: "NoSchedule"}] | .metadata.labels.pool = "db"),
        (0 | pod("db"; $n; "5") | claim($n) | .spec += {nodeSelector: {pool: "db"}, tolerations: [{operator: "Exists"}]});'
    objects "$db"'node("a1", "b1", "c1"), db("a2", "b2", "c2")'
    sized 3 '[.pools[].nodes_needed.node_loss] == [1, 6]' "$dump"
    nines fleet "$dump"
    says "shop/db-a2-0 has a zonal volume"
    objects '("a1", "b1", "c1") | node(.), (pod("web"; .; "1") | .spec.affinity.podAntiAffinity
        .requiredDuringSchedulingIgnoredDuringExecution = [{topologyKey: "kubernetes.io/hostname", labelSelector: {}}])'
    sized 3 '.nodes_needed.zone_loss == 6 and .worst_node.pods_without_room == 1' "$dump"
    # The pod can move today, so no saving takes the second node of its zone.
    objects 'node("a1", "a2", "b1", "b2"), (0 | pod("db"; "a1"; "1") | claim("db"))'
    nines fleet "$dump"
    says "shop/db-a1-0 has a zonal volume"
    refute out_has Saving
    # A second node in the zone must have the room.
    objects "$db"'node("a1"), db("a2", "a3")'
    sized 3 '.worst_node.pods_without_room == 1' "$dump"
    objects "$db"'node("a1", "a3"), db("a2")' # one of the two empty workers can go, but db needs a second node
    sized 3 '.nodes_needed.node_loss == 3' "$dump"
}

@test "the nodes that are removed are the emptiest in the scarcest resource" {
    # Only the pods of a3 fit beside others, and they request the most CPU.
    objects 'def gi($n): .spec.containers[0].resources.requests.memory = "\($n)Gi"; node("a1", "a2", "a3", "a4"),
        (0 | (pod("jvm"; "a1", "a2", "a4"; "1") | gi(24)), (pod("web"; "a3"; "2") | gi(6), (gi(6) | .metadata.name = "api")))'
    nines place "$dump" --set host.whatIf.nodes=3 --without a3
    err_has a3
    nines place "$dump" --set host.whatIf.nodes=3 --without a4
    [ "$code" != 2 ]
}

@test "a cordoned node is named" {
    objects '(node("a1") | .spec.unschedulable = true), node("a2", "a3"), (0 | pod("web"; "a1", "a2"; "5"))'
    nines fleet "$dump"
    out_has "The cordon on a1 stays"
    objects '(node("a1") | .spec.unschedulable = true), node("a2", "a3", "a4"), (0 | pod("web"; "a2"; "1"))'
    answers 0 '.decision.saving == null' fleet "$dump" # It would keep a1, and remove a4.
}

@test "place --headroom begins with the verdict of fleet on an installer's file" {
    local input verdict
    for input in tests/data/readers/installers/{talconfig,eksctl}.yaml "$tmp/host.yaml"; do
        nines place "$input" --set host.usage=95% --headroom
        verdict=$(head -1 <<<"$out")
        [[ $verdict == "Too few nodes"* ]]
        sized 3 ".nodes == $(grep -o '[0-9]* nodes run' <<<"$verdict" | cut -d' ' -f1)" "$input" --set host.usage=95%
    done
}

@test "a count on which the drills fail gets a star and its cause, and does not rise" {
    # A node holds one member. Ten tenants fill ten in each zone, and a drain takes one more.
    local files=("$tmp/tenant.yaml" -f "$tmp/host.yaml" --set host.tenants=10 --set 'host.nodePools[0].capacity.memory=4Gi')
    sized 3 '.nodes_needed.zone_loss == null and [.capacity[].nodes] == [30, 33, 33]' "${files[@]}"
    nines fleet "${files[@]}"
    says "cause an outage: with so few nodes, replicas may share a node or stay Pending"
}

@test "an undecided verdict gets a star, with its own cause" {
    mkdir "$tmp/app"
    sed '/scheduling:/,$d' "$tmp/tenant.yaml" | file lucky.yaml
    nines fleet "$tmp/lucky.yaml" -f "$tmp/host.yaml" --tenants 3
    out_has "your 9 nodes have headroom for a zone outage"
    says "can share a zone"
    nines place "$tmp/lucky.yaml" -f "$tmp/host.yaml" --headroom
    out_has "your 9 nodes have headroom for a zone outage"
    nines place "$tmp/tenant.yaml" -f "$tmp/host.yaml" --headroom
    out_has "your 9 nodes tolerate a zone outage"
    sed 's/replicas: 24/replicas: 12/' "$tmp/web.yaml" >"$tmp/app/web.yaml"
    printf 'apiVersion: v1\nkind: Service\nspec: [\n' >"$tmp/app/broken.yaml"
    nines fleet "$tmp/app" -f "$tmp/host.yaml"
    says "it is undecided whether"
    says "broken.yaml:"
}

@test "the pods of resized nodes spread, so that a drained member finds room" {
    # Six nodes of 16 CPUs get 9 each. Packed, one in each zone would be full.
    objects '("a", "b", "c") as $z | range(4) | "\($z)\(.)" as $n | node($n), (range(9) | pod("web"; $n; "500m"))'
    sized 0 '.node_sizes[0].capacity.zone_loss.nodes == 6' "$tmp/tenant.yaml" -f "$dump" --node-sizes m5.4xlarge
}

@test "an assumed node size stands in the head, and assumed nodes are not yours" {
    nines fleet "$tmp/tenant.yaml" --tenants 2
    out_has "the assumed 9 nodes"
    [[ $out != *your* ]]
    sed 's/, memory: 32Gi//' "$tmp/host.yaml" | file half.yaml
    nines fleet "$tmp/half.yaml" --set host.usage=50% --charts "$tmp"
    out_has "The figures assume 8 CPUs and 16Gi of memory per node"
    pdftotext -raw "$tmp/capacity.pdf" - | xargs -d '\n' | grep '8 CPUs and 16Gi of memory per node'
    nines fleet tests/data/readers/installers/talconfig.yaml --set host.usage=0%
    out_has "control plane stays up" # Only its workers are judged.
    out_has "The figures assume 4 CPUs and 16Gi of memory per node"
    objects six
    for input in "$tmp/host.yaml" "$dump"; do
        nines fleet "$input" --set host.whatIf.nodes=7,host.usage=0%
        [[ $out != *"Gi of memory per node"* ]]
    done
}

@test "no failure is described if the load does not fit" {
    sed -i 's/replicas: 3/replicas: 1/' "$tmp/tenant.yaml"
    nines fleet "$tmp/tenant.yaml" -f "$tmp/host.yaml" --tenants 50 --set host.whatIf.nodes=1
    out_has "More nodes do not prevent an outage"
    [[ $out != *" fails"* ]]
}

@test "each month of a large dump gets the count that its requests take" {
    # 160 nodes hold 320 pods of 4 CPUs. So a load of 1% takes 1.6 nodes.
    objects 'range(160) | "a\(.)" as $n | node($n), (range(2) | pod("web"; $n; "4"))'
    answers 3 '.growth.months | length == 13 and all((320 * .load_factor | ceil / 2 | ceil) as $n |
        .nodes_needed | .fit == $n and .node_loss == $n + 1)' fleet "$dump" --growth 3%/month
}

@test "a cause is named only if its fix works" {
    # Two zones keep 16 of 24 pods, and 18 of 27.
    local fleet=("$tmp/web.yaml" -f "$tmp/host.yaml")
    sized 0 '.nodes_needed.zone_loss == null and (.designs[0] | .mistake == null and
        .replicas_needed == {workload: "web", replicas: 27})' "${fleet[@]}" --set workloads.web.needs=18
    nines fleet "${fleet[@]}" --set workloads.web.needs=18
    says "web needs 18 of its 24 pods; keeping that many during a zone outage requires at least 27 replicas."
    says "More nodes do not prevent an outage, because web needs"
    sized 0 '.designs[0].replicas_needed.replicas == 25' "${fleet[@]}" --set workloads.web.needs=24
}

@test "a count is not tolerant if a system outside the cluster fails with the zone" {
    sed -i 's|etcd: {embedded: {enabled: true}}|database: {external: {enabled: true, dataSource: "mysql://db.example.com/x"}}|' "$tmp/tenant.yaml"
    local files=("$tmp/tenant.yaml" -f "$tmp/host.yaml" --set host.externalDatabase.standby=false)
    sized 0 '.nodes_needed.zone_loss == null' "${files[@]}" --tenants 3
    nines fleet "${files[@]}" --tenants 3
    out_has "have headroom for a zone outage"
    says "without a standby"
    nines place "${files[@]}" --without a
    out_has "without a standby"
}

@test "place takes the unlisted claim of a running pod for a zonal disk" {
    objects 'node("a1", "a2", "b1"), (0 | pod("db"; "a1"; "1") | claim("db")), (0 | pod("web"; "a2"; "6"))'
    answers 0 '.without.pods[0].node == "a2"' place "$dump" --without a1
    answers 3 '[.without.pods[].result] | sort == ["bound", "pending"]' place "$dump" --without a
    nines place "$dump" --without a1
    out_has "is a zonal disk"
    nines place "$dump" --set host.whatIf.nodes=1 --set host.margin=20%
    [[ $out != *"not found"* ]]
    # A claim that is used in two zones is no disk. That of a Pending pod may really be missing.
    objects 'node("a1", "b1"), (0 | pod("web"; "a1", "b1"; "1") | claim("files"))'
    nines place "$dump" --without a
    expect_code 0
    objects 'node("a1"), (0 | pod("new"; ""; "1") | claim("new") | .status.phase = "Pending")'
    nines place "$dump"
    out_has 'persistentvolumeclaim "new" not found'
}

@test "the closing line of an older cluster-info dump is skipped" {
    objects six
    for end in 'standard output\n' 'standard output' '/tmp/out\r\n'; do
        { cat "$dump"; printf 'Cluster info dumped to %b' "$end"; } | file info.txt
        sized 3 '.nodes == 6 and .requested_share.cpu == 7 / 8' "$tmp/info.txt"
    done
}

@test "a row says how many nodes its what-if makes" {
    nines compare "$tmp/tenant.yaml" -f "$tmp/host.yaml" --vary zones=3,4 --set host.whatIf.nodes=3 --years 1 -j 1
    out_has "4 zones (12 nodes)"
    [[ $out != *"(9 nodes)"* ]]
}

@test "the slides of an application and of one zone show what was asked" {
    nines fleet "$tmp/web.yaml" -f "$tmp/host.yaml" --years 1 --charts "$tmp" -o json
    [ "$(jq -c '[.growth.points[].virtual_clusters]' <<<"$out")" = '[1]' ]
    objects 'six | if .kind == "Pod" then .metadata.ownerReferences = [{kind: "ReplicaSet", name: .metadata.labels.app}] else . end'
    nines fleet "$dump" --charts "$tmp" -o json
    [ "$(awk '$6 == "zone" { printf "%s ", $7 }' "$tmp/capacity.dat" | tr -d '"')" = \
        "$(jq -r '.decision.higher_priority | "6 \(.nodes) \(.order_without.nodes) "' <<<"$out")" ]
    nines fleet "$tmp/web.yaml" --growth 5%/month
    err_has "--vary replicas"
}

@test "law: a what-if that adds nodes equals the dump with those Nodes" {
    tests/laws/capacity_laws.py "$NINES" added 1 8
    tests/laws/capacity_laws.py "$NINES" added 101 101 # the order of empty nodes must not matter
}

@test "law: run does not miss on a count that fleet calls tolerant" {
    tests/laws/capacity_laws.py "$NINES" tolerated 1 6
}

@test "law: a change of type asks for no more nodes than an even dump of that type needs" {
    tests/laws/capacity_laws.py "$NINES" resized 1 12
}

@test "law: an answer that says enough orders no nodes, and a star has a cause" {
    tests/laws/capacity_laws.py "$NINES" enough 1 12
}

@test "law: a capacity slide has the screen's headline and the JSON's numbers" {
    tests/laws/capacity_laws.py "$NINES" slide 1 5
}

@test "law: the count is near that of an independent scheduler" {
    tests/laws/capacity_laws.py "$NINES" least 1 20
}

@test "pause pods with a negative priority are spare room, and other pods are load" {
    # spare IMAGE PRIORITY: two nodes, each with 3 CPUs of load and 4 of such a pod
    spare() {
        objects '("a1", "a2") | node(.), pod("web"; .; "3"),
            (pod("spare"; .; "4") | .spec.priority = '"$2"' | .spec.containers[0].image = "'"$1"'")'
    }
    for image in registry.k8s.io/pause:3.10 pause mirror:5000/pause@sha256:0a; do
        spare $image -10
        sized 0 '.nodes_needed | .fit == 1 and .node_loss == 2' "$dump"
    done
    nines fleet "$dump"
    says "ause pods count as spare capacity"
    nines place "$tmp/web.yaml" -f "$dump" --set host.margin=0% --headroom
    out_has "ause pods"
    for other in "pause 0" "example/batch -10" "pause/pause-api:1 -10"; do
        spare "${other% *}" "${other#* }"
        sized 3 '.nodes_needed | .fit == 2 and .node_loss == 3' "$dump"
    done
}

# Four workers with 1 CPU requested of each, and a tainted node with a pod that selects it.
two_pools() {
    objects '(range(4) | "a\(.)" | node(.), pod("web"; .; "1")),
        (node("agpu") | .metadata.labels.gpu = "yes" | .spec.taints = [{key: "gpu", effect: "NoSchedule"}]),
        (pod("ml"; "agpu"; "5") | .spec += {nodeSelector: {gpu: "yes"}, tolerations: [{operator: "Exists"}]})'
}

@test "the workers shrink while another pool grows" {
    two_pools # N+1 takes two nodes of each kind
    sized 3 '.nodes_needed.node_loss == 4' "$dump"
    nines fleet "$dump" -v
    out_has "Add 1 node to the agpu pool"
    out_has "action, add: --set host.whatIf.addNodes.agpu=1"
    out_has "scale down the workers pool from 4 to 2"
    sized 0 '.nodes == 4 and .nodes_needed.node_loss == 4' "$dump" \
        --set host.whatIf.nodes=2 --set host.whatIf.addNodes.agpu=1
}

@test "a cheaper type leads the screen and the slide, and is counted without other pools" {
    two_pools
    nines fleet "$dump" --node-sizes c5.2xlarge --charts "$tmp" -v
    out_has "Switch to c5.2xlarge in the workers pool: you need 2 nodes"
    out_has "Scale the agpu pool from 1 to 2 nodes"
    out_has "--set host.whatIf.nodeType=c5.2xlarge"
    grep -q '<desc>Switch to c5.2xlarge in the workers pool' "$tmp/capacity.svg"
    grep -q 'You need 2 nodes' "$tmp/capacity.svg"
    nines fleet "$dump" --node-sizes c5.2xlarge --set host.whatIf.addNodes.agpu=1
    says 'Replace the 4 nodes in the workers pool with 2 c5.2xlarge nodes: -$625/mo vs. the initial 6 nodes.'
    [[ $out != *nough* ]]
    nines fleet "$dump" --node-sizes r5.2xlarge
    out_has "Keep m5.2xlarge in the workers pool:"
    out_has "Too few nodes today: the agpu pool"
}

@test "pods that are Pending without a failure count as load" {
    # 18 pods of 1 CPU: two nodes hold 16.
    objects '(("a1", "a2") as $n | node($n), (range(8) | pod("web"; $n; "1"))),
        (range(2) | pod("new"; "none"; "1") | del(.spec.nodeName) | .status.phase = "Pending")'
    answers 3 '.sizes[0] | .reserves.fit == false and .nodes_needed.fit == 3' fleet "$dump"
}

# requesting KIND NAME CPU: a workload with one pod, or one on each node.
requesting() {
    echo "--- {apiVersion: apps/v1, kind: $1, metadata: {name: $2}, spec: {selector: {matchLabels: {app: $2}},
        template: {metadata: {labels: {app: $2}}, spec: {
        containers: [{name: c, image: example/$2, resources: {requests: {cpu: $3}}}]}}}}"
}

@test "an application that no design can hold counts whole, and is not copied in part" {
    objects 'node("a1"), node("a2"), node("a3")'
    for i in $(seq 40); do requesting Deployment "w$i" 60m; done | file many.yaml
    # 40 x 60m of 24 CPUs
    sized 0 '(.requested_share.cpu - 0.1 | fabs) < 0.001 and .designs[0].more_fit == null' "$tmp/many.yaml" -f "$dump"
    valid "$schemas/nines-fleet-v1.schema.json" "$tmp/out"
    nines fleet "$tmp/many.yaml" -f "$dump" --tenants 2
    expect_code 2
    err_has "too many workloads (40)"
}

@test "the DaemonSets of manifests take room on each node, and only a drain moves a StatefulSet's pod" {
    objects 'node("a1"), node("a2")'
    { requesting StatefulSet db 5; requesting StatefulSet log 5; requesting DaemonSet agent 1; } | file sets.yaml
    sized 3 '.pools[0].resources.cpu | [.requested, .available.fit, .available.node_loss] == [10, 14, 7]' \
        "$tmp/sets.yaml" -f "$dump"
    nines fleet "$tmp/sets.yaml" -f "$dump" --service db -v --years 1
    tr -s ' \n' ' ' <<<"$out" | grep 'is drained, 1 pod of .* stays Pending'
}

@test "large pods keep their size among more workloads than a design can hold" {
    objects 'node("a1", "a2", "b1", "b2", "c1", "c2")'
    for i in $(seq 40); do requesting Deployment "w$i" $((i > 34 ? 5000 : 10))m; done | file many.yaml
    # A node holds one of the six large pods, so two zones must have six nodes.
    sized 3 '[.zones[].pods_without_room] == [2, 2, 2]' "$tmp/many.yaml" -f "$dump"
    nines fleet "$tmp/many.yaml" -f "$dump"
    out_has "You need 9 nodes"
    answers 0 '.headroom | ([.losses[] | select(.zone).podsPending] == [2, 2, 2]) and
        (.virtualClusters | has("more") and .more == null)' place "$tmp/many.yaml" -f "$dump" --headroom
}

# among_many ITEMS: writes many.yaml, with 40 tiny workloads before these.
among_many() {
    jq -n 'def app($name; $n; $cpu): {apiVersion: "apps/v1", kind: "Deployment", metadata: {name: $name},
            spec: {replicas: $n, selector: {matchLabels: {app: $name}}, template: {metadata: {labels: {app: $name}},
                spec: {containers: [{name: "c", image: "example/web", resources: {requests: {cpu: $cpu}}}]}}}};
        def pod: .spec.template.spec;
        def rule($app; $key): {requiredDuringSchedulingIgnoredDuringExecution:
            [{labelSelector: {matchLabels: {app: $app}}, topologyKey: $key}]};
        {apiVersion: "v1", kind: "List", items: [app("w\(range(40))"; 1; "1m"), ('"$1"')]}' | file many.yaml
}

# fits_on CODE N ITEMS: among many workloads, these need N nodes. The zones differ by one at most.
fits_on() {
    among_many "$3"
    sized "$1" ".nodes_needed.fit == $2" "$tmp/many.yaml" -f "$dump" --service w0
}

@test "rules and devices count among more workloads than a design can hold" {
    local node='"kubernetes.io/hostname"' zone='"topology.kubernetes.io/zone"' five='app("x"; 5; "1m")'

    objects 'node("a1", "b1", "c1") | .status.allocatable["nvidia.com/gpu"] = "1"'
    fits_on 0 1 "$five"
    fits_on 3 5 "$five | pod.affinity.podAntiAffinity = rule(\"x\"; $node)"
    fits_on 3 5 "$five | pod.containers[0].ports = [{containerPort: 80, hostPort: 80}]"
    fits_on 3 5 "$five | pod.containers[0].ports = [{containerPort: 80}] | pod.hostNetwork = true"
    sed -i 's/: true/: True/' "$tmp/many.yaml"
    sized 3 '.nodes_needed.fit == 5' "$tmp/many.yaml" -f "$dump" --service w0
    fits_on 3 5 "$five | pod.containers[0].resources.limits[\"nvidia.com/gpu\"] = 1"
    fits_on 3 null "$five | pod.affinity.podAntiAffinity = rule(\"x\"; $zone)"
    fits_on 3 null "$five | pod.nodeSelector.disk = \"ssd\""
    # 12 CPUs need two nodes in zone b.
    fits_on 3 5 "app(\"x\", \"y\"; 15; \"400m\") | pod.nodeSelector[$zone] = \"b\""
    # The pod of w39 must be placed too, or x would stay Pending.
    fits_on 0 1 "app(\"x\"; 1; \"5\") | pod.affinity.podAffinity = rule(\"w39\"; $node)"

    among_many 'range(40) as $i | app("x\($i)"; 1; "1m") | pod.containers[0].resources.limits["nvidia.com/gpu"] = 1'
    nines fleet "$tmp/many.yaml" -f "$dump"
    expect_code 2
    err_has "too many large or constrained pods"
}

@test "a load that exceeds today's nodes counts among more workloads than a design can hold" {
    objects 'node("a1", "b1", "c1")'
    fits_on 3 6 'app("x"; 100; "400m")' # 40 CPUs
    # 28 CPUs fit on the nine assumed nodes of 4, but not on the six of two zones.
    among_many 'app("x"; 140; "200m")'
    sized 3 '.nodes_needed.fit == 8 and (.reserves.zone_loss | not)' "$tmp/many.yaml" --service w0 --tenants 1
}

@test "node types for a growing fleet get the same counts with and without charts" {
    local asked=(fleet "$tmp/tenant.yaml" -f "$tmp/host.yaml" --tenants 10 --growth 10%/month --node-sizes m5.xlarge)

    nines "${asked[@]}"
    rows=$(grep -A3 'NOW  ' <<<"$out")
    nines "${asked[@]}" --charts "$tmp/charts"
    [ "$(grep -A3 'NOW  ' <<<"$out")" = "$rows" ]
}

@test "the refusal of a small node type names it" {
    objects 'node("a1", "b1", "c1")'
    among_many 'app("x\(range(40))"; 1; "600m")'
    nines fleet "$tmp/many.yaml" -f "$dump" --node-sizes m5.4xlarge,m5.large
    expect_code 2
    err_has "omit the node type m5.large"
}

@test "a LimitRange gives its default requests to the containers of its namespace that have none" {
    local row

    objects 'node("a1", "b1", "c1")'
    { requesting Deployment bare 1 | sed 's/requests: {cpu: 1}//'; requesting Deployment own 1; } |
        sed 's/metadata: {name:/metadata: {namespace: shop, name:/' | file two.yaml
    for row in '3 shop Container defaultRequest: {cpu: 2}, default: {cpu: 3}' \
        '4 shop Container default: {cpu: 3}, max: {cpu: 4}' '5 shop Container max: {cpu: 4}, min: {cpu: 1}' \
        '2 shop Container min: {cpu: 1}' '1 shop Pod min: {cpu: 1}' '1 other Container max: {cpu: 4}'; do
        read -r cpus space type amounts <<<"$row"
        file range.yaml <<<"{apiVersion: v1, kind: LimitRange, metadata: {name: r, namespace: $space},
            spec: {limits: [{type: $type, $amounts}]}}"
        sized 0 ".pools[0].resources.cpu.requested == $cpus" "$tmp/two.yaml" -f "$tmp/range.yaml" -f "$dump"
    done
    # Such pods are large among many workloads too.
    fits_on 3 5 '(app("x"; 5; "1") | del(pod.containers[0].resources)), {apiVersion: "v1", kind: "LimitRange",
        metadata: {name: "r"}, spec: {limits: [{type: "Container", default: {cpu: 5}}]}}'
}

@test "another node type brings its pod limit also to Nodes without a providerID" {
    objects 'node("a1", "b1", "c1") | del(.spec.providerID) | .status.allocatable.pods = "58"'
    requesting Deployment tiny 1m | sed 's/spec: {selector/spec: {replicas: 100, selector/' | file tiny.yaml
    # An m5.large holds 29 pods, so three do not hold 100.
    nines fleet "$tmp/tiny.yaml" -f "$dump" --node-sizes m5.large -o json
    jq -e '.sizes[0].node_sizes[0].nodes_needed.fit == 4' "$tmp/out"
}

@test "a what-if lists the Pending pods in the order of the input" {
    objects '(("a2", "a1") as $n | node($n), (1 | pod("z", "a"; $n; "3")))'
    answers 3 '[.pods[].pod[:6]] == ["shop/z", "shop/a"]' place "$dump" --set host.whatIf.nodes=1 --headroom
}

@test "more large pods than a design can hold get no count of nodes" {
    objects 'node("a1", "b1", "c1")'
    for i in $(seq 40); do requesting Deployment "w$i" 5; done | file many.yaml
    nines fleet "$tmp/many.yaml" -f "$dump"
    expect_code 2
    err_has "many.yaml:118:"
    err_has "those of w40 would be excluded"
}

@test "the cause of an outage is in a workload that the service needs" {
    objects 'node("a1", "b1", "c1")'
    { requesting Deployment other 100m; requesting StatefulSet db 100m | sed s,example/db,postgres:16,; } | file two.yaml
    nines fleet "$tmp/two.yaml" -f "$dump" --service db
    says ": db has one replica"
}
