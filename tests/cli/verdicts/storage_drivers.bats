#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# Storage counts as redundant only if that is known.
# shellcheck disable=SC2154 # the helpers set code, out and t

load ../helpers
load ../small_designs

# class DRIVER [PARAMETERS]: writes three members of etcd on this storage.
class() {
    { etcd 3 "$(rules kv zone)"
        echo "--- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disks},
            provisioner: $1, parameters: {${2:-}}, volumeBindingMode: WaitForFirstConsumer}"
    } | file app.yaml
}

# Node a1 has the address 192.0.2.11, and node c2 has 192.0.2.32.
nodes() {
    for name in {a,b,c}{1,2}; do
        echo "--- {apiVersion: v1, kind: Node, metadata: {name: $name, labels:
            {kubernetes.io/hostname: $name, topology.kubernetes.io/zone: ${name::1}}},
            status: {allocatable: {cpu: 8, memory: 32Gi, pods: 110, ephemeral-storage: 200Gi},
            addresses: [{type: InternalIP, address: 192.0.2.$(tr abc 123 <<<"$name")}]}}"
    done | file nodes.yaml
}

@test "a quorum passes on storage that is redundant, or bound to its pod" {
    for row in ebs.csi.aws.com efs.csi.aws.com cinder.csi.openstack.org dobs.csi.digitalocean.com \
        'file.csi.azure.com skuName: Premium_ZRS' 'driver.longhorn.io numberOfReplicas: "3"' \
        'driver.longhorn.io numberOfReplicas: "1", dataLocality: strict-local' microk8s.io/hostpath; do
        read -r driver parameters <<<"$row"
        class "$driver" "$parameters"
        ends 0 "$t/app.yaml" --survive zone
    done
}

@test "one copy or an unknown driver leaves a node failure undecided" {
    for driver in csi.san.synology.com driver.longhorn.io; do
        class $driver 'numberOfReplicas: "1"'
        ends 4 "$t/app.yaml" --survive node
        says host.nfsServer=redundant
        refute out_has "stays up"
        ends 0 "$t/app.yaml" --survive node --set host.nfsServer=redundant
        ends 3 "$t/app.yaml" --survive node --set host.nfsServer=single
    done
    says "it depends on one storage node"
}

@test "storage in one zone tolerates a node failure, but no zone outage" {
    class file.csi.azure.com 'skuName: Standard_LRS'
    ends 0 "$t/app.yaml" --survive node
    ends 4 "$t/app.yaml" --survive zone
    ends 3 "$t/app.yaml" --survive zone --set host.nfsServer=single
}

@test "a spread vCluster passes on eight sound kinds of storage" {
    values '{etcd: {embedded: {enabled: true}}}'
    for driver in ebs.csi.aws.com ebs.csi.eks.amazonaws.com pd.csi.storage.gke.io disk.csi.azure.com \
        csi.hetzner.cloud rancher.io/local-path openebs.io/local \
        'driver.longhorn.io, parameters: {numberOfReplicas: "3"}'; do
        file class.yaml <<<"{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disks},
            provisioner: $driver, volumeBindingMode: WaitForFirstConsumer}"
        ends 0 "$t/values.yaml" -f "$t/class.yaml" --survive zone
    done
}

@test "a name that reveals a storage server raises its doubt, and an unknown name is said" {
    etcd 3 "$(rules kv zone)" | file app.yaml
    name='StatefulSet/kv.spec.volumeClaimTemplates[0].spec.storageClassName'
    ends 4 "$t/app.yaml" --survive node --set "$name=truenas-ssd"
    ends 3 "$t/app.yaml" --survive node --set "$name=truenas-ssd,host.nfsServer=single"
    ends 4 "$t/app.yaml" --survive zone --set "$name=ceph-rbd" --catalog on-prem
    ends 0 "$t/app.yaml" --survive zone --set "$name=gold"
    says "gold is a zonal SSD"
}

@test "leaving out the StorageClass of a well-known name never gives a pass" {
    tests/laws/named_storage.py "$NINES" 1 5
    tests/laws/named_storage.py "$NINES" 17 19
}

@test "a known driver is doubted if its volumes may all lie in one zone" {
    for row in 'rbd.csi.ceph.com|' 'kubernetes.io/cinder|availability: nova' 'kubernetes.io/gce-pd|zone: b' \
        'diskplugin.csi.alibabacloud.com|zoneId: c'; do
        class "${row%|*}" "${row#*|}"
        ends 4 "$t/app.yaml" --survive zone
    done
    ends 0 "$t/app.yaml" --survive node
    class vpc.block.csi.ibm.io 'zone: ""'
    ends 0 "$t/app.yaml" --survive zone
}

@test "a class of Rook is judged by its own pool" {
    for row in '4 fast 1 host' '4 fast 3 osd' '0 fast 2 host' '0 other 1 host'; do
        read -r expected pool size domain <<<"$row"
        class rook.rbd.csi.ceph.com 'pool: fast'
        echo "--- {apiVersion: ceph.rook.io/v1, kind: CephBlockPool, metadata: {name: $pool, namespace: rook},
            spec: {failureDomain: $domain, replicated: {size: $size}}}" >>"$t/app.yaml"
        ends "$expected" "$t/app.yaml" --survive node
        nines audit "$t/app.yaml" --survive node --years 0.1 --method crude
        expect_code "$expected"
    done
}

@test "two copies tolerate a zone outage, but a drain and a node failure can take both" {
    class io.openebs.csi-mayastor 'repl: "2"'
    ends 0 "$t/app.yaml" --survive zone
    ends 4 "$t/app.yaml" --replicas 5 --survive drain
    class io.openebs.csi-mayastor 'repl: "3"'
    ends 0 "$t/app.yaml" --replicas 5 --survive drain
}

@test "a volume of Hetzner or Cinder waits for its zone" {
    for driver in csi.hetzner.cloud cinder.csi.openstack.org; do
        class $driver
        answers 0 '.measures[0].median_s >= 7200' trace "$t/app.yaml" --replicas 1 \
            --do zone-outage=kv-0 --for 2h --repeat 3 --set host.outOfService=true
    done
}

@test "a volume that exists is judged by its own attributes" {
    for source in 'iscsi: {targetPortal: 192.0.2.4}' \
        'csi: {driver: driver.longhorn.io, volumeAttributes: {numberOfReplicas: "1"}}'; do
        class driver.longhorn.io 'numberOfReplicas: "3"'
        echo "--- {apiVersion: v1, kind: PersistentVolume, metadata: {name: pv}, spec: {$source,
            storageClassName: disks, claimRef: {name: disk-kv-1, namespace: data}}}" >>"$t/app.yaml"
        ends 4 "$t/app.yaml" --survive node
    done
}

@test "import keeps the doubt about an unknown driver, and like settles it" {
    nodes
    class org.democratic-csi.iscsi
    nines import "$t/nodes.yaml" "$t/app.yaml"
    file host.yaml <<<"$out"
    etcd 3 "$(rules kv zone)" | file app.yaml
    ends 4 "$t/app.yaml" -f "$t/host.yaml" --survive node
    says "disks performs like an SSD"
    ends 0 "$t/app.yaml" -f "$t/host.yaml" --survive node --set 'host.storageClasses[0].like=rbd'
}

@test "import keeps the zones to which a class is tied" {
    nodes
    etcd 3 "$(rules kv zone)" | file app.yaml
    for row in '4 topology.kubernetes.io b' '4 topology.gke.io c' '0 topology.kubernetes.io a,b,c'; do
        read -r expected domain zones <<<"$row"
        file class.yaml <<<"{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disks},
            provisioner: driver.longhorn.io,
            allowedTopologies: [{matchLabelExpressions: [{key: $domain/zone, values: [$zones]}]}]}"
        nines import "$t/nodes.yaml" "$t/class.yaml"
        file host.yaml <<<"$out"
        ends "$expected" "$t/app.yaml" -f "$t/host.yaml" --survive zone
    done
}

@test "fewer copies or an unknown driver never give a better verdict" {
    tests/laws/weaker_storage.py "$NINES" 1 8
}

@test "a database at a node's address fails with that node" {
    nodes
    for address in postgres://192.0.2.11:5432/blue 'mysql://kine:secret@tcp(192.0.2.11)/blue' postgres://a1/blue; do
        database "$address"
        ends 3 "$t/values.yaml" -f "$t/nodes.yaml" --survive node
        says "it depends on a store on the node a1"
    done
    answers 0 '.measures[0].median_s | round == 600' trace "$t/values.yaml" -f "$t/nodes.yaml" \
        --do node-crash=a1 --for 10m --repeat 3
    for address in 192.0.2.111:5432 192.0.2.11:5432,192.0.2.21:5432; do
        database "postgres://$address/blue"
        ends 0 "$t/values.yaml" -f "$t/nodes.yaml" --survive zone
    done
}

@test "an external etcd at the addresses of nodes needs a majority of them" {
    nodes
    for row in '3 node 11' '0 zone 11,21,31' '0 node 11,21,22' '3 zone 11,21,22'; do
        read -r expected failure members <<<"$row"
        values "{etcd: {external: {enabled: true, endpoint: '192.0.2.${members//,/:2379,192.0.2.}:2379'}}}"
        ends "$expected" "$t/values.yaml" -f "$t/nodes.yaml" --survive "$failure"
    done
}

# rook KIND SPEC: writes the pool or file system p.
rook() {
    file pool.yaml <<<"{apiVersion: ceph.rook.io/v1, kind: $1, metadata: {name: p}, spec: {$2}}"
}

@test "a Ceph pool gives the same verdicts before and after import" {
    nodes
    class rook-ceph.rbd.csi.ceph.com 'pool: p'
    etcd 3 "$(rules kv zone)" | file kv.yaml
    for row in '4 node host 1' '4 node osd 3' '0 node host 3' '4 zone host 3' '0 zone zone 3' '4 zone zone 2'; do
        read -r expected failure domain size <<<"$row"
        rook CephBlockPool "failureDomain: $domain, replicated: {size: $size}"
        ends "$expected" "$t/app.yaml" -f "$t/nodes.yaml" -f "$t/pool.yaml" --survive "$failure"
        nines import "$t/nodes.yaml" "$t/app.yaml" "$t/pool.yaml"
        file host.yaml <<<"$out"
        ends "$expected" "$t/kv.yaml" -f "$t/host.yaml" --survive "$failure"
    done
}

@test "five members on Ceph do not pass for the loss of two nodes" {
    pdb kv
    rook CephBlockPool 'failureDomain: zone, replicated: {size: 3}'
    five=("$t/app.yaml" -f "$t/pdb.yaml" -f "$t/pool.yaml" --set StatefulSet/kv.spec.replicas=5 --survive drain)
    for pool in p unseen; do
        class rook-ceph.rbd.csi.ceph.com "pool: $pool"
        ends 4 "${five[@]}"
    done
    ends 3 "${five[@]}" --set host.nfsServer=single
    ends 0 "${five[@]}" --set host.nfsServer=redundant
}

@test "CephFS is as weak as its metadata pool, or the data pool of its class" {
    wide='failureDomain: zone, replicated: {size: 3}'
    for row in '0 zone p-data0' '4 host p-data0' '4 zone p-scratch'; do
        read -r expected domain pool <<<"$row"
        class rook-ceph.cephfs.csi.ceph.com "fsName: p, pool: $pool"
        rook CephFilesystem "metadataPool: {${wide/zone/$domain}}, dataPools: [{$wide}, {name: scratch, replicated: {size: 1}}]"
        ends "$expected" "$t/app.yaml" -f "$t/pool.yaml" --survive zone
    done
}

@test "a masked address is a doubt while the input holds a store" {
    file pg.yaml <<<'{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: pg, namespace: db}, spec: {instances: 1}}'
    for row in '4 <hidden>' '3 postgres://u:any@pg-rw.db.svc/k' '0 postgres://u:any@db.example.org/k'; do
        database "${row#* }"
        ends "${row::1}" "$t/values.yaml" -f "$t/pg.yaml" --survive node
    done
    database '<hidden>'
    ends 0 "$t/values.yaml" --survive node
    store orders mysql:8 1 '' | file mysql.yaml
    ends 4 "$t/values.yaml" -f "$t/mysql.yaml" --survive node
}

@test "pods choose among free local volumes, and go nowhere else" {
    nodes
    class kubernetes.io/no-provisioner
    for name in a1 a2 b1 b2; do
        echo "--- {apiVersion: v1, kind: PersistentVolume, metadata: {name: $name}, spec: {storageClassName: disks,
            local: {path: /mnt}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions:
            [{key: kubernetes.io/hostname, operator: In, values: [$name]}]}]}}}}"
    done | file volumes.yaml
    all=("$t/app.yaml" -f "$t/nodes.yaml" -f "$t/volumes.yaml" --set StatefulSet/kv.spec.template.spec.topologySpreadConstraints=null)
    ends 0 "${all[@]}" --survive node
    ends 3 "${all[@]}" --survive zone
}
