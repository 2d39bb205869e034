#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# An etcd that more pods cannot improve is compared with the sample cluster.
# shellcheck disable=SC2154,SC2016 # the helpers set code, out and t; $(POD) is for Kubernetes

load ../helpers
load ../small_designs

sample=configs/applications/etcd.yaml

@test "the sample has no finding, and tolerates a zone outage" {
    answers 0 '.findings == []' lint $sample --no-price
    ends 0 $sample --survive zone
}

@test "pods without peers never pass, and their replacement does" {
    tests/laws/standalone_etcd.py "$NINES" 1 6
}

@test "scales=true joins the pods of a StatefulSet, but not those of a Deployment" {
    etcd 1 "$(rules kv)" | file kv.yaml
    ends 3 "$t/kv.yaml" --replicas 3 --survive node
    ends 0 "$t/kv.yaml" --replicas 3 --survive node --set workloads.kv.scales=true
    sed -i 's/StatefulSet/Deployment/' "$t/kv.yaml"
    answers 0 '.workloads[0].needs == 3' show "$t/kv.yaml" --replicas 3 --set workloads.kv.scales=true
}

@test "the sample takes the requests and the storage class" {
    etcd 1 '' 'resources: {requests: {cpu: 6}}' | sed 's/resources: {requests: {storage/storageClassName: nfs-client, &/' | file kv.yaml
    ends 4 "$t/kv.yaml" --set StatefulSet/kv.fromSample=etcd --survive node
    ends 2 "$t/kv.yaml" --set StatefulSet/kv.fromSample=etcd --nodes 3 --node-type 4x16Gi
    err_has "Insufficient cpu"
    ends 2 "$t/kv.yaml" --set StatefulSet/other.fromSample=etcd
}

@test "one step replaces the workload, and no patch does" {
    etcd 1 '' | file kv.yaml
    answers 0 '.advice | [.summary.rows[] | [.quorum.members, .survives]] == [[1, "none"], [3, "zone"], [5, "zone"]]
        and .set == ["StatefulSet/kv.fromSample=etcd", "StatefulSet/kv.spec.replicas=3"]
        and (.steps[0].migration | test("snapshot"))' compare "$t/kv.yaml" --replicas 3,5 --precision 50%
    nines lint "$t/kv.yaml" --fix --write --step StatefulSet/kv.fromSample=etcd
    etcd 1 '' | cmp - "$t/kv.yaml"
}

@test "a doubt about a hostPath holds back the advice only if the etcd is not replaced" {
    local peers=kv-0=http://kv-0.kv:2380,kv-1=http://kv-1.kv:2380,kv-2=http://kv-2.kv:2380

    while read -r expected recommended cluster settings; do
        file kv.yaml <<<"{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: kv}, spec: {replicas: 3,
            selector: {matchLabels: {app: kv}}, template: {metadata: {labels: {app: kv}}, spec: {
            containers: [{name: a, image: etcd, args: [--data-dir=/kv, '--initial-cluster=$cluster'],
            volumeMounts: [{name: d, mountPath: /kv}]}], volumes: [{name: d, hostPath: {path: /kv}}]}}}}"
        answers "$expected" "[.advice.summary.rows[] | select(.recommended) | .quorum.members] == $recommended" \
            compare "$t/kv.yaml" --replicas 3,5 --survive zone --years 0.1 --method crude ${settings:+--set "$settings"}
    done <<ROWS
3 [3] default=http://kv:2380
3 [3] default=http://kv:2380 workloads.kv.pinned=true
3 [3] default=http://kv:2380 workloads.kv.pinned=false
4 [] $peers
ROWS
}

@test "a cluster without volumes keeps its row, beside the sample of its size" {
    nines compare tests/data/comparisons/etcd-on-empty-dir.yaml --replicas 3,5 --precision 50% --export "json=$t/answer"
    jq -e '[.advice.summary.rows[] | [.quorum.members, .survives, .recommended]]
        == [[3, "none", false], [3, "zone", true], [5, "zone", false]]' "$t/answer"
    says "1. Replace the StatefulSet etcd with a new 3-member cluster"
    refute out_has --fix
}

@test "members in separate Deployments vote together, and are replaced together" {
    for name in a b c; do
        store $name etcd 1 '' "args: ['--initial-cluster=a=http://a:2380,b=http://b:2380,c=http://c:2380']"
    done | sed 's/StatefulSet/Deployment/' | file kv.yaml
    answers 0 '.services[0].served_by | length == 3' show "$t/kv.yaml"
    answers 0 '[.workloads[].replicas] == [3]' show "$t/kv.yaml" --set StatefulSet/a.fromSample=etcd
    ends 0 "$t/kv.yaml" --set StatefulSet/a.fromSample=etcd --survive zone
}

@test "bare Pods and an operator's resource are refused with a command that works anywhere" {
    pod='apiVersion: v1, kind: Pod, metadata: {name: kv}, spec: {containers: [{name: a, image: etcd}]}'
    host host a 3
    for object in "$pod" "$pod, status: {}" "$pod, status: {phase: Running}" \
        'apiVersion: etcd.example.org/v1, kind: EtcdCluster, metadata: {name: kv}, spec: {size: 3}'; do
        file kv.yaml <<<"{$object}"
        ends 2 "$t/kv.yaml"
        ends 2 "$t/kv.yaml" -f "$t/host.yaml"
        err_has "nines compare $sample --replicas 3,5,7"
    done
    NINES=$(realpath "$NINES")
    cd "$t"
    answers 0 '.designs | length == 3' compare $sample --replicas 3,5,7 "${quick[@]}"
}

@test "a cluster whose data directory is on none of its mounts never passes" {
    urls='--listen-peer-urls=http://0.0.0.0:2380, --discovery-srv=kv, --name=$(POD)'
    urls+=', --initial-advertise-peer-urls=http://$(POD).kv:2380'
    urls+=', --listen-client-urls=http://0.0.0.0:2379, --advertise-client-urls=http://$(POD).kv:2379'
    while read -r expected path folder; do
        etcd 3 "$(rules kv)" "args: ['${urls//, /\', \'}', ${folder:+--data-dir=$folder}],
            volumeMounts: [{name: disk, mountPath: $path}]" | file kv.yaml
        ends "$expected" "$t/kv.yaml" --survive node
    done <<'ROWS'
0 /data /data/member
3 /data /database
3 /data
3 /default.etcd
0 /var/lib/etcd
3 /bitnami/etcd
ROWS
}

@test "a preStop hook that removes the member is a warning" {
    for row in 'true member remove 1' 'false member list'; do
        etcd 3 '' "lifecycle: {preStop: {exec: {command: [sh, -c, 'etcdctl ${row#* }']}}}" | file kv.yaml
        answers 0 "tostring | contains(\"can remove its member\") == ${row%% *}" run "$t/kv.yaml" "${quick[@]}"
    done
    etcd 3 '' "ports: []}, {name: side, image: tools,
        lifecycle: {preStop: {exec: {command: [sh, -c, 'etcdctl member remove 1']}}}" | file kv.yaml
    answers 0 'tostring | contains("can remove its member")' run "$t/kv.yaml" "${quick[@]}"
}

@test "a larger cluster gets further local volumes, but the file's own size does not" {
    etcd 3 "$(rules kv)" | sed 's/resources: {requests: {storage/storageClassName: local, &/' | file kv.yaml
    file volumes.yaml <<<'{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: local},
        provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer}'
    for n in 1 2 3; do
        echo "--- {apiVersion: v1, kind: PersistentVolume, metadata: {name: v$n}, spec: {storageClassName: local,
            capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], local: {path: /v}, nodeAffinity: {required: {nodeSelectorTerms:
            [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [m$n]}]}]}}}}"
    done >>"$t/volumes.yaml"
    ends 0 "$t/kv.yaml" -f "$t/volumes.yaml" --replicas 5 --survive node
    says "new volumes for additional members"
    sed -i 's/replicas: 3/replicas: 5/' "$t/kv.yaml"
    ends 2 "$t/kv.yaml" -f "$t/volumes.yaml"
}

@test "run also says to replace a standalone etcd, and how to keep its data" {
    store kv etcd 1 '' | sed 's/StatefulSet/Deployment/' | file kv.yaml
    nines run "$t/kv.yaml" --precision 50%
    says "Recommendation: migrate kv to a new cluster."
    says "(nines explain etcd-sample prints it) to keep its data."
    says "docs/reference/etcd-migration.md"
    says "loses its data whenever its pod is replaced"
}

@test "a single database pod loses its data, unless a volume of any kind holds it" {
    local mount='volumeMounts: [{name: d, mountPath: /var/lib/postgresql/data}]' volume

    while read -r loses volume; do
        file db.yaml <<<"{apiVersion: apps/v1, kind: Deployment, metadata: {name: db}, spec: {
            selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {
            containers: [{name: db, image: postgres, $mount}], volumes: [{name: d, $volume}]}}}}"
        answers 0 "any(.. | strings; contains(\"db loses its data\")) == $loses" run "$t/db.yaml" "${quick[@]}"
    done <<'END'
true emptyDir: {}
false nfs: {server: files, path: /db}
false persistentVolumeClaim: {claimName: db}
false hostPath: {path: /db}
END
}

@test "members in separate Deployments are one row, and one step replaces them all" {
    for name in a b c; do
        store $name etcd 1 '' "args: ['--initial-cluster=a=http://a:2380,b=http://b:2380,c=http://c:2380']"
    done | sed 's/StatefulSet/Deployment/' | file kv.yaml
    # No step is recommended while it is in doubt whether a member can rejoin.
    nines compare "$t/kv.yaml" --replicas 3,5 --precision 50% \
        --set workloads.a.scales=true,workloads.b.scales=true,workloads.c.scales=true
    says "3 members in separate workloads"
    refute grep -F '1 replica tolerates' <<<"$out"
    says "Deployment a and its peers"
    answers 0 '[.designs[].design.name] | length == (unique | length)' \
        compare "$t/kv.yaml" --vary replicas=3,5 "${quick[@]}"
}

@test "explain prints the sample as it is" {
    "$NINES" explain etcd-sample | cmp - $sample
}

@test "Bitnami's image without peers is no sketch of a cluster" {
    store kv bitnami/etcd 3 "$(rules kv)" 'volumeMounts: [{name: disk, mountPath: /bitnami/etcd}]' | file kv.yaml
    ends 3 "$t/kv.yaml" --survive node
    [ "$(tr -s ' \n' ' ' <<<"$out" | grep -o 'separate stores' | wc -l)" = 1 ]
}

@test "a pass names the peers and the data directory that nines cannot see, and only those" {
    mount='volumeMounts: [{name: disk, mountPath: /data}]'
    etcd 3 "$(rules kv)" "command: [/start.sh], $mount" | file kv.yaml
    ends 0 "$t/kv.yaml" --survive node
    says "kv pods form one cluster; the data of kv is on its volumes"

    # The last comma adds no member.
    peers=kv-0=http://kv-0.kv:2380,kv-1=http://kv-1.kv:2380,kv-2=http://kv-2.kv:2380,
    etcd 3 "$(rules kv)" "args: [--data-dir=/data, '--initial-cluster=$peers'], $mount" | file kv.yaml
    ends 0 "$t/kv.yaml" --survive node
    refute says "form one cluster"
    refute says "is on its volumes"
}

@test "a Deployment without a volume comes back empty, as fast as any other pod" {
    file kv.yaml <<<'{apiVersion: apps/v1, kind: Deployment, metadata: {name: kv}, spec: {selector: {matchLabels: {app: kv}},
        template: {metadata: {labels: {app: kv}}, spec: {containers: [{name: main, image: etcd}]}}}}'
    sed 's/image: etcd/image: web/' "$t/kv.yaml" | file web.yaml
    downtime() { "$NINES" trace "$t/$1.yaml" --lose zone=a --for 1d -o json | jq '.outages[0].duration_s'; }
    rates=(--set catalog.node.drain.rate=10/y --set catalog.rollout.rate=7/y)

    # The pod is evicted 300 s after its node is found unreachable.
    jq -en "$(downtime kv) | . > 300 and . < 420 and (. - $(downtime web) | fabs) < 10"
    ends 0 "$t/kv.yaml" "${rates[@]}"
    says "about 17 times per year from drains and rollouts alone. It comes back empty"
    "$NINES" show "$t/kv.yaml" | file reading.yaml
    ends 0 "$t/kv.yaml" -f "$t/reading.yaml"
    says "It comes back empty"
}

@test "any other store without a volume names its restores" {
    ends 0 tests/data/comparisons/etcd-on-empty-dir.yaml
    says "includes a manual restore whenever"
    file values.yaml <<<'controlPlane: {statefulSet: {persistence: {volumeClaim: {enabled: false}}}}'
    ends 0 "$t/values.yaml"
    says "includes a manual restore each time"
    ends 0 $sample
    refute says "manual restore"
}

@test "the static pod of a control plane is refused with a comparison of control planes" {
    file pod.yaml <<<'{apiVersion: v1, kind: Pod, metadata: {name: etcd, labels: {tier: control-plane}},
        spec: {containers: [{name: etcd, image: etcd}]}}'
    ends 2 "$t/pod.yaml"
    err_has "nines compare --control-plane kubeadm --replicas 3,5,7"
}

@test "a drill of a full database says that an application's totals count only reads" {
    nines trace $sample --do database-full
    says "count only reads"
}
