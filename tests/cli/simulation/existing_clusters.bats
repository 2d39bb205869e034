#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# A cluster that already runs: its priorities, volumes, budgets and machines, and drills
# that were recorded on a real control plane.

load ../helpers

data=tests/data/running

setup() {
    tmp=$BATS_TEST_TMPDIR
}

# holds FILTER ARGUMENT...: the jq filter holds for the JSON of the command.
holds() {
    nines "${@:2}" -o json
    jq -e "$1" <<<"$out" || { echo "$err"; jq -c 'del(.events)' <<<"$out" | head -c 2000; return 1; }
}

# down SERVICE LEAST MOST ARGUMENT...: its downtime in a drill, in seconds.
down() {
    holds ".measures[] | select(.name == \"$1\") | .value_s >= $2 and .value_s <= $3" trace "${@:4}"
}

# placed PREFIX NODES ARGUMENT...: the nodes of the pods with this prefix match a pattern.
placed() {
    holds "[.pods[] | select(.pod | test(\"/$1\")) | .node] | join(\" \") | test(\"^$2\$\")" place "${@:3}"
}

# volume CLAIM KEY VALUE: a bound claim, and its volume with a node affinity.
volume() {
    cat <<EOF
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $1}, spec: {volumeName: pv-$1}}
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: pv-$1}, spec: {storageClassName: zonal, nodeAffinity:
  {required: {nodeSelectorTerms: [{matchExpressions: [{key: $2, operator: In, values: [$3]}]}]}}}}
EOF
}

# ---- recordings ----

@test "recorded drills: one for each rule that the recordings corrected" {
    tests/laws/recorded_drills.py "$NINES" "$tmp" c04 c10 c23 c55 c68 c79
}

@test "recorded drills: a node fails after or during a drain, mostly on three nodes" {
    tests/laws/recorded_drills.py "$NINES" "$tmp" c10{1..9}
}

@test "recorded drills: all agree, or have their reason" {
    tests/laws/recorded_drills.py "$NINES" "$tmp"
}

# ---- priorities ----

lose_shop=(--service shop --lose node=shop-0 --for 2h)

@test "the value of a PriorityClass decides who evicts whom" {
    down shop 300 420 $data/priority.yaml "${lose_shop[@]}"
    down shop 7200 7300 $data/priority.yaml "${lose_shop[@]}" --set PriorityClass/high.value=10
    down shop 7200 7300 $data/priority.yaml "${lose_shop[@]}" --set PriorityClass/high.preemptionPolicy=Never
    nines show $data/priority.yaml --set PriorityClass/high.value=much
    expect_code 2
}

@test "a pod without a class has the globalDefault" {
    sed '/priorityClassName: high/d' $data/priority.yaml | file plain.yaml
    down shop 6000 7200 "$tmp/plain.yaml" --service shop --lose node=batch-0 --for 2h
    down shop 0 0 "$tmp/plain.yaml" --service shop --lose node=batch-0 --for 2h \
        --set PriorityClass/high.globalDefault=true
}

@test "running pods show the classes that the input lacks; else the value is called a guess" {
    sed '1,/name: low/d' $data/priority.yaml | sed 1,2d | file bare.yaml
    for pod in shop:high:1000 batch:low:10; do
        IFS=: read -r app class value <<<"$pod"
        echo "---
{apiVersion: v1, kind: Pod, metadata: {name: $app-x, labels: {app: $app}}, status: {phase: Running},
 spec: {priorityClassName: $class, priority: $value, containers: [{name: a, image: a}]}}"
    done | file pods.yaml
    down shop 300 420 "$tmp/bare.yaml" -f "$tmp/pods.yaml" "${lose_shop[@]}"
    nines trace "$tmp/bare.yaml" "${lose_shop[@]}" -v
    out_has "is not in the input, so a high value is assumed"
}

@test "two pods that lose their node both preempt" {
    holds '[.pods[] | select((.name | startswith("web")) and .works)] | length == 2' \
        trace $data/second-preemption.yaml --service web --lose node=a1 --for 1h --at 10m
}

# ---- volumes ----

@test "local volumes hold their pods, in a drill and in the verdict" {
    placed kv "b2 b2 c1" $data/kv.yaml -f $data/kv-volumes.yaml
    down kv 18000 18100 $data/kv.yaml -f $data/kv-volumes.yaml --lose node=b2 --for 5h --seed 7
    nines run $data/kv.yaml -f $data/kv-volumes.yaml --survive node --years 1 --method crude
    expect_code 3
}

@test "a further pod is free, and so are all with another storage class" {
    placed kv "b2 b2 c1 a. [a-c]." $data/kv.yaml -f $data/kv-volumes.yaml --replicas 5
    placed kv "a. b. c." $data/kv.yaml -f $data/kv-volumes.yaml \
        --set 'StatefulSet/kv.spec.volumeClaimTemplates[0].spec.storageClassName=zonal'
}

@test "zonal volumes hold their pods, whatever label names the zone, also on a large host" {
    sed 's/storageClassName: local/storageClassName: zonal/' $data/kv.yaml | file zonal.yaml
    { volume data-kv-0 topology.ebs.csi.aws.com/zone c; volume data-kv-1 topology.kubernetes.io/zone c; } | file pv.yaml
    placed kv "c. c. [ab]." "$tmp/zonal.yaml" -f "$tmp/pv.yaml"
    down kv 3600 3800 "$tmp/zonal.yaml" -f "$tmp/pv.yaml" --lose zone=c --for 1h
    sed 's/b2/b37/' $data/kv-volumes.yaml | file far.yaml
    holds '[.losses[].services[0].stops] == [0, 100, 0]' \
        trace $data/kv.yaml -f "$tmp/far.yaml" --set 'host.nodePools[0].count=40' --lose zone
}

@test "a claim alone names its node, and a name that the host lacks gets a stand-in" {
    for i in 0 1; do
        echo "---
{apiVersion: v1, kind: PersistentVolumeClaim, spec: {volumeName: pv-$i}, metadata: {name: data-kv-$i,
 annotations: {volume.kubernetes.io/selected-node: c2}}}"
    done | file claims.yaml
    placed kv "c2 c2 [ab]." $data/kv.yaml -f "$tmp/claims.yaml"
    sed 's/b2/old-1/; s/c1/old-2/' $data/kv-volumes.yaml | file old.yaml
    placed kv "a1 a1 b1" $data/kv.yaml -f "$tmp/old.yaml"
    nines place $data/kv.yaml -f "$tmp/old.yaml"
    out_has "old-1, which the host lacks"
}

@test "volumes that no claim has yet hold the pods if there is no choice" {
    sed /claimRef/d $data/kv-volumes.yaml | file free.yaml
    placed kv "b2 b2 c1" $data/kv.yaml -f "$tmp/free.yaml"
    nines place $data/kv.yaml -f "$tmp/free.yaml" --replicas 2
    out_has "that no claim is bound to are assumed to suffice on each node that has one"
}

@test "the volumes of a vCluster and of a Deployment hold too, and an audit has them" {
    { volume data-prod-etcd-0 topology.kubernetes.io/zone b; volume data-prod-etcd-2 topology.kubernetes.io/zone b; } | file pv.yaml
    placed prod-etcd "b. [ac]. b." $data/deployed.yaml --release prod -f "$tmp/pv.yaml"
    volume files kubernetes.io/hostname c1 | file files.yaml
    placed web c1 $data/one-pod.yaml -f "$tmp/files.yaml" \
        --set 'Deployment/web.spec.template.spec.volumes[0].persistentVolumeClaim.claimName=files'
    { volume data-kv-0 kubernetes.io/hostname b1; volume data-kv-1 kubernetes.io/hostname b1; } | file near.yaml
    sed /claimRef/d $data/kv-volumes.yaml | file free.yaml
    for volumes in "$tmp/near.yaml" $data/kv-volumes.yaml "$tmp/free.yaml"; do
        nines audit $data/kv.yaml -f "$volumes" --survive node --years 1 --top 0
        expect_code 3
    done
}

# ---- budgets ----

drains=(--drain a1 --drain b1)

@test "a budget beside a vCluster makes the second eviction wait" {
    sed '1,/^---/d' $data/etcd-budget.yaml | file host.yaml
    down api-read 0 5 $data/deployed.yaml -f $data/etcd-budget.yaml "${drains[@]}"
    down api-read 20 200 $data/deployed.yaml -f "$tmp/host.yaml" "${drains[@]}"
    sed 's/app: vcluster-etcd/&, release: other/' $data/etcd-budget.yaml | file other.yaml
    down api-read 0 5 $data/deployed.yaml -f "$tmp/other.yaml" "${drains[@]}"
    down api-read 20 200 $data/deployed.yaml -f "$tmp/other.yaml" --release prod "${drains[@]}"
}

@test "a budget counts beside a rendered chart, whose own budget counts once" {
    file rendered.yaml <<EOF
{apiVersion: v1, kind: Secret, metadata: {name: vc-config-prod, namespace: team, labels: {app: vcluster, release: prod}},
 data: {config.yaml: $(base64 -w0 $data/deployed.yaml)}}
---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: prod, namespace: team},
 spec: {maxUnavailable: 1, selector: {matchLabels: {app: vcluster, release: prod}}}}
EOF
    down api-read 0 5 "$tmp/rendered.yaml" -f $data/etcd-budget.yaml "${drains[@]}"
    holds '[.findings[].rule] | index("blocked-drains") | not' lint --no-price "$tmp/rendered.yaml" -f $data/etcd-budget.yaml
    sed 's/{name: etcd}/{name: etcd, namespace: other}/' $data/etcd-budget.yaml | file other.yaml
    down api-read 20 200 "$tmp/rendered.yaml" -f "$tmp/other.yaml" "${drains[@]}"
}

@test "lint sees budgets beside a vCluster" {
    rules='[.findings[].rule]'
    sed '1,/^---/d' $data/etcd-budget.yaml | file host.yaml
    holds "$rules | index(\"no-budget\")" lint --no-price $data/deployed.yaml -f "$tmp/host.yaml"
    holds "$rules | index(\"no-budget\") | not" lint --no-price $data/deployed.yaml -f $data/etcd-budget.yaml
    holds "$rules | index(\"blocked-drains\")" lint --no-price $data/deployed.yaml -f $data/etcd-budget.yaml \
        --set PodDisruptionBudget/etcd.spec.maxUnavailable=0
    sed 's/vcluster-etcd/vcluster/' $data/etcd-budget.yaml | file second.yaml
    holds "$rules | index(\"blocked-drains\")" lint --no-price $data/deployed.yaml -f "$tmp/second.yaml"
}

# ---- machines ----

# talos ENDPOINT MACHINE...: each machine is NAME:ZONE:IS_CONTROL, with the next address.
talos() {
    printf 'clusterName: lab\nendpoint: %s\nnodes:\n' "$1"
    local n=10 name zone is_control
    for machine in "${@:2}"; do
        IFS=: read -r name zone is_control <<<"$machine"
        echo "- {hostname: $name, ipAddress: 192.0.2.$((++n)), controlPlane: $is_control,"
        echo "   nodeLabels: {topology.kubernetes.io/zone: $zone}}"
    done
}

@test "zones says how many machines each zone has" {
    echo '{apiVersion: nines/v1, kind: ControlPlane, zones: {a: 3, b: 1, c: 1}}' | file cp.yaml
    placed etcd "a1 b1 c1 a2 a3" "$tmp/cp.yaml"
    placed etcd "a1 b1 c1" "$tmp/cp.yaml" --replicas 3
    placed etcd "x1 y1 x2 y2 x3" "$tmp/cp.yaml" --set 'zones={x,y}'
    placed etcd "b-etcd1 b-etcd2" "$tmp/cp.yaml" --set etcd.placement=external,etcd.zones.b=2
    down api-read 3600 3800 "$tmp/cp.yaml" --lose zone=a --for 1h
    holds '.findings[] | select(.rule == "quorum-zone")' lint --no-price "$tmp/cp.yaml"
    holds '.findings | map(.rule) | index("quorum-zone") | not' lint --no-price "$tmp/cp.yaml" --set zones.a=2,zones.b=2
    nines show "$tmp/cp.yaml" --set zones.a=many
    expect_code 2
    err_has "expected 0 to 99 machines, or a list of names"
}

@test "the machines of an installer keep their names and zones; more are its workers" {
    talos https://api.example.com:6443 m1:east:true m2:east:true m3:west:true w1:east:false w2:west:false | file talos.yaml
    placed etcd "m1 m3 m2" "$tmp/talos.yaml"
    placed etcd "m1 m3 m2 w2 w1" "$tmp/talos.yaml" --replicas 5
    down api-read 0 100 "$tmp/talos.yaml" --set 'zones.east={m1}' --set 'zones.north={m2}' --lose zone=east --for 1h
    placed etcd "m1 m2 west1" "$tmp/talos.yaml" --set nodes=2,witness=west
    holds '[.pods[] | select(.works | not) | .name] | index("etcd-m2")' trace "$tmp/talos.yaml" --lose node=east2 --at 10s
}

@test "an endpoint that is one node's address does not move" {
    for endpoint in https://192.0.2.12:6443 https://m2.example.com; do
        talos $endpoint m1:a:true m2:b:true m3:c:true | file talos.yaml
        down api-read 3600 3800 "$tmp/talos.yaml" --lose node=m2 --for 1h
    done
    talos 'https://[2001:db8::7]:6443' m1:a:true m2:b:true m3:c:true |
        sed 's|hostname: m2,|& networkInterfaces: [{addresses: ["2001:db8::7/64"]}],|' | file second.yaml
    down api-read 3600 3800 "$tmp/second.yaml" --lose node=m2 --for 1h
    down api-read 0 10 "$tmp/talos.yaml" --lose node=m3 --for 1h
    down api-read 0 100 "$tmp/talos.yaml" --lose node=m2 --for 1h --set loadBalancer.kind=vip
}

# ---- orders ----

@test "an order that cannot be carried out is refused" {
    nines trace $data/one-pod.yaml --do spot-eviction=web-0
    expect_code 2
    err_has "it needs a spot machine"
}

@test "--for leaves the notice of a spot eviction alone" {
    holds '.length_s < 3600' trace $data/one-pod.yaml --catalog aws --set 'host.nodePools[0].spot=true' \
        --do spot-eviction=a1 --for 48h
}

@test "the leader can be drained" {
    nines trace $data/deployed.yaml --drain "etcd leader" -o json
    named=$out
    nines trace $data/deployed.yaml --drain leader -o json
    expect_code 0
    [ "$(jq .events <<<"$out")" = "$(jq .events <<<"$named")" ]
}
