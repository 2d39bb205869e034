#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# What counts as evidence about an application: a name does not, and a doubt needs some.

load ../helpers
load ../application_helpers

quick=(--years 1 --method crude -j 1)
spread='topologySpreadConstraints: [{maxSkew: 1, topologyKey: topology.kubernetes.io/zone,
  whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: NAME}}}]'

setup() {
    app=$BATS_TEST_TMPDIR/app.yaml
}

# part NAME REPLICAS [FIELDS OF THE CONTAINER] [FIELDS OF THE POD] [KIND]
part() {
    pods "${5:-Deployment}" "$1" "$2" "${spread/NAME/$1}, ${4:+$4,} containers: [{name: a,
  image: '${image:-example.com/$1}', readinessProbe: {tcpSocket: {port: 80}}, ${3:-}}]"
}

variable() {
    echo "env: [{name: $1, value: '$2'}]"
}

release() {
    sed "s/labels: {app: [a-z-]*\(}}, spec\)/labels: {app: $2, release: $1\1/"
}

without_service() {
    sed '$d'
}

# gate CODE [FLAGS]
gate() {
    nines run "$app" --survive node "${quick[@]}" -o json "${@:2}"
    expect_code "$1"
}

has() {
    jq -e "$1" <<<"$out" >/dev/null || { echo "not $1: $(jq -c '.other_reading // .' <<<"$out")"; return 1; }
}

resource() {
    echo "--- {apiVersion: example.org/v1, kind: $1, metadata: {name: $2}, spec: {$3}}"
}

@test "law: renaming workloads, Services and Secrets gives no other verdict" {
    tests/laws/laws.py "$NINES" rename 1 3
}

@test "the name of a Secret removes no doubt; what it is used for does" {
    secret() { echo "env: [{name: $1, valueFrom: {secretKeyRef: {name: s, key: k}}}]"; }
    volume='volumes: [{name: v, secret: {secretName: s}}]'
    while IFS='|' read -r code container pod; do
        { part web 3 "$container" "$pod"; part db 1; } >"$app"
        gate "$code" --service web || { echo "$container"; return 1; }
    done <<ROWS
4|envFrom: [{secretRef: {name: tls-settings}}]|
4|volumeMounts: [{name: v, mountPath: /etc/concert}]|$volume
0|volumeMounts: [{name: v, mountPath: /etc/certs}]|$volume
0|$(secret SECURITY_KEY)|
0|$(secret PGPASSWORD)|
4|$(secret AUTH_URL)|
ROWS
}

@test "an address is followed unless a known product explains it" {
    for row in memcached=0 example.com/pages=4; do
        { part web 3 "$(variable CACHE_URL to:80)"; image=${row%=*} part to 1; } >"$app"
        gate "${row#*=}" --service web
    done
    { part web 3 "$(variable STORE_URL to:80)"; image=example.com/feature-vector part to 1; } >"$app"
    gate 3 --service web
}

@test "a doubt needs a link: a name, a port or a release" {
    for row in LOGGER_SERVICE=shop-api:null DB_HOST=shop-janitor:'"services.web.dependsOn={janitor}"' \
        X=queue:80:'"services.web.dependsOn={janitor}"' X=queue:5672:null; do
        pair=${row%:*}
        { part web 3 "$(variable "${pair%=*}" "${pair#*=}")"; part janitor 1 | without_service; } >"$app"
        nines run "$app" --service web "${quick[@]}" -o json
        has ".other_reading.guesses[0].other == ${row##*:}"
    done
    for row in shop=4 dns=0; do
        { part web 3 'envFrom: [{secretRef: {name: s}}]' | release shop web; part sync 1 | release "${row%=*}" sync; } >"$app"
        gate "${row#*=}" --service web
    done
}

@test "a name that heads a block of its file is no address" {
    {
        part proxy 3 'volumeMounts: [{name: v}]' 'volumes: [{name: v, configMap: {name: c}}]'
        part board-web 3
        part board-cleanup 1 | without_service
        echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: c},
  data: {a.conf: "upstream board { server board-web:80; } proxy_pass http://board;"}}'
    } >"$app"
    gate 0
}

@test "a role that registers with the judged one is a doubt, in run and audit" {
    {
        image=query part query 3 | release q query
        image=query part worker 1 "$(variable DISCOVERY_URI http://query:80)" | release q worker
    } >"$app"
    gate 4 --service query
    gate 3 --service query --set "$(jq -r '.other_reading.guesses[0].other' <<<"$out")"
    nines audit "$app" --survive node --slo 1 --sure 1% "${quick[@]}" -o json
    has '.services[] | select(.name == "query") | .verdict == "undecided"'
}

@test "data of its own in each pod is a doubt at any number of pods" {
    folder='volumeMounts: [{name: v, mountPath: /data}]'
    for row in "4|$(variable DB_TYPE sqlite)" "4|$folder" "0|$folder, $(variable DB_HOST db.example.com)"; do
        part web 3 "${row#*|}" 'volumes: [{name: v, emptyDir: {}}]' >"$app"
        gate "${row%%|*}"
    done
    image=postgres:17 part web 2 >"$app"
    gate 4
    gate 0 --set workloads.web.scales=true
    gate 3 --set workloads.web.needs=2
}

@test "the disruption budget of an unknown store says how many pods it needs" {
    while read -r replicas budget other; do
        {
            part log "$replicas" '' '' StatefulSet | sed 's/^spec: {rep/spec: {volumeClaimTemplates: [{metadata: {name: data}}], rep/'
            echo "--- {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: log},
  spec: {${budget/=/: }, selector: {matchLabels: {app: log}}}}"
        } >"$app"
        nines run "$app" "${quick[@]}" -o json
        has ".other_reading.guesses[0].other == \"workloads.log.$other\""
    done <<'ROWS'
3 maxUnavailable=1 behaviour=quorum
3 minAvailable=1 behaviour=quorum
3 minAvailable=90% needs=3
5 maxUnavailable=1 needs=4
2 maxUnavailable=1 behaviour=quorum
ROWS
    head -n -2 "$app" | sed 's/replicas: 2/replicas: 3/' | file bare.yaml
    nines lint "$BATS_TEST_TMPDIR/bare.yaml" --no-price --fail-on never --rules no-budget -o json
    has '.findings | length == 1 and .[0].set == []'
}

@test "pods beyond the members that a quorum's settings count add no safety" {
    image=hashicorp/consul:1.20 part kv 1 'args: [agent, -server, -bootstrap-expect=1]' '' StatefulSet >"$app"
    gate 3 --replicas 3
    gate 0 --replicas 3 --set workloads.kv.scales=true
    nines lint "$app" --no-price --fail-on never --rules single-member -o json
    has '.findings[0].set | length == 0'
    list='kv-0=http://kv-0.kv:2380'
    for row in "3 $list" "0 $list,${list//-0/-1},${list//-0/-2}"; do
        image=etcd part kv 3 "args: ['--initial-cluster=${row#* }']" '' StatefulSet |
            sed 's/replicas: 3,/& volumeClaimTemplates: [{metadata: {name: data}}],/' >"$app"
        gate "${row%% *}"
    done
    gate 0 --replicas 7
    gate 3 --set workloads.kv.needs=3
}

@test "law: a member without a pod is no better than one whose pod is down" {
    tests/laws/listed_members.py "$NINES"
}

@test "members without pods raise a doubt, unless a what-if or another StatefulSet explains them" {
    # voters NAME PODS MEMBER...
    voters() {
        local list i=0 member

        for member in "${@:3}"; do list+="server.$((++i))=$member.${member%-*}:2888:3888;2181 "; done
        image=zookeeper:3.9 part "$1" "$2" "$(variable ZOO_SERVERS "$list")" '' StatefulSet |
            sed "s/replicas: $2,/& serviceName: $1, volumeClaimTemplates: [{metadata: {name: data}}],/"
    }
    voters kv 3 kv-{0..2} more-{0,1} >"$app"
    gate 4
    gate 3 --set workloads.kv.needs=3
    gate 0 --set workloads.kv.scales=true
    voters more 2 kv-{0..2} more-{0,1} >>"$app"
    nines run "$app" --service kv "${quick[@]}" -v
    out_has 'Recommendation'
    refute grep 'scales=true' <<<"$out"
    nines audit "$app" "${quick[@]}" -v
    refute grep 'scales=true' <<<"$out"
    for name in kv more; do
        image=consul:1.20 part $name 3 'args: [agent, -server, -bootstrap-expect=5, -retry-join=kv]' '' StatefulSet
    done >"$app"
    gate 0 --service kv
    voters kv 5 kv-{0..4} >"$app"
    gate 0 --replicas 3
    nines run "$app" --replicas 3 "${quick[@]}"
    tr -s ' \n' ' ' <<<"$out" | grep -q 'kv has 3 members'
    voters kv 4 kv-{0..4} >"$app" # the majority is 3 either way
    gate 0 --set host.usage=0% # On partly full nodes, two of the four can share one.
}

@test "an unknown resource may name its storage class in a map" {
    resource Ring ring "replicas: 3, storage: 5Gi, storageClass: {name: premium-rwo}" >"$app"
    gate 4
    nines run "$app" "${quick[@]}" -v
    out_has premium-rwo
}

@test "the placement of an unknown resource is found at any depth, and its racks share one question" {
    rack() {
        echo "{name: r$1, members: 1, storage: {capacity: 5Gi}, placement: {nodeSelector: {topology.kubernetes.io/zone: $2}}}"
    }
    resource Ring ring "racks: [$(rack 1 a), $(rack 2 b), $(rack 3 c)]" >"$app"
    gate 4 --survive zone
    has '.other_reading.guesses | length == 1'
    nines show "$app" --set workloads.ring.behaviour=quorum
    file reading.yaml <<<"$out"
    gate 0 --survive zone -f "$BATS_TEST_TMPDIR/reading.yaml"
    resource Ring ring "racks: [$(rack 1 a), $(rack 2 a), $(rack 3 c)]" >"$app"
    gate 3 --survive zone --set workloads.ring.behaviour=quorum
    nines audit "$app" --survive zone --set workloads.ring.behaviour=quorum "${quick[@]}"
    expect_code 3
}

@test "an unknown resource needs all its sections, its namesakes, and what a Ref names" {
    store=$(resource Store events 'replicas: 3, keeperRef: {name: votes}, requests: {storage: 5Gi}')
    for more in "$(resource Keeper events 'replicas: 1, storage: {size: 1Gi}')" \
        "$(resource Keeper votes 'pod: {image: keeper}, storage: {size: 1Gi}')"; do
        { part web 3 "$(variable X events-store:80)"; echo "$store"; echo "$more"; } >"$app"
        gate 3 --set workloads.events.behaviour=replicas
    done
    resource Sql sql 'keeper: {replicas: 3, requests: {storage: 5Gi}}, front: {replicas: 1}' >"$app"
    gate 3
}

@test "a Certificate has no pods" {
    { part web 3; resource Certificate web-tls 'secretName: web-tls, privateKey: {size: 256}'; } >"$app"
    nines audit "$app" --survive node "${quick[@]}"
    expect_code 0
}

@test "assumed nodes have the names, and the labels, that the input gives" {
    terms='affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms:
  [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [big]}]}]}}}'
    for pin in 'nodeSelector: {kubernetes.io/hostname: big}' 'nodeName: big' "$terms" 'nodeSelector: {gpu: "yes"}'; do
        {
            pods Deployment wiki 2 "$pin, containers: [{name: a, image: wiki}]"
            part blog 3
            [[ $pin != *gpu* ]] || echo '--- {apiVersion: v1, kind: Node, metadata: {name: big, labels: {gpu: "yes"}}}'
        } >"$app"
        nines audit "$app" --survive node "${quick[@]}" -o json
        has '.host_is_assumed and ([.services | sort_by(.name)[].verdict] == ["met", "missed"])'
    done
}

@test "a dump without Nodes has the nodes of its Pods, and owners keep their names" {
    for pod in shop-web/1 shop-web/2 shop-cart/1; do
        echo "--- {apiVersion: v1, kind: Pod, metadata: {name: ${pod/\//-}, labels: {app: ${pod%/*}},
  ownerReferences: [{kind: ReplicationController, name: ${pod%/*}}]}, status: {phase: Running},
  spec: {nodeName: only, containers: [{name: a, image: a}]}}"
    done >"$app"
    nines audit "$app" "${quick[@]}" -o json
    has '[.services | sort_by(.name)[] | [.name, .node_loss_stop_share.estimate]] == [["shop-cart", 1], ["shop-web", 1]]'
    has 'any(.services[].steps[]; .title == "add one node")'
}

@test "a folder has one version of each field, and a Kustomization lists all below it" {
    local d=$BATS_TEST_TMPDIR/repo
    mkdir -p "$d/disabled" "$d/other"
    part web 3 >"$d/web.yaml"
    class='{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: fast}, provisioner: NAME}'
    echo "${class/NAME/ebs.csi.aws.com}" >"$d/other/class.yaml"
    app=$d gate 0
    echo "${class/NAME/rancher.io/local-path}" >"$d/disabled/class.yaml"
    app=$d gate 4
    part api 3 >"$d/disabled/class.yaml"
    for row in 'web.yaml, other=4' 'web.yaml, other, disabled=0'; do
        echo "resources: [${row%=*}]" >"$d/kustomization.yaml"
        app=$d gate "${row#*=}"
    done
}

@test "an audit prints each assumption once, and marks its rows" {
    { for name in a b; do part $name 3 "$(variable DB_HOST gone)"; done; } >"$app"
    nines audit "$app" --survive node "${quick[@]}"
    [ "$(grep -c 'Assumed:' <<<"$out") $(grep -cE '^[ab] \[1\] ' <<<"$out")" = "1 2" ]
}

@test "the syncer passes budgets and node selectors on only as its settings say" {
    {
        echo '{apiVersion: nines/v1, kind: Workloads, runsIn: vcluster}
--- {apiVersion: nines/v1, kind: Host, drain: {concurrency: 2}}
--- {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web},
  spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}}'
        pods Deployment web 2 'containers: [{name: a, image: web, readinessProbe: {tcpSocket: {port: 80}}}]'
    } >"$app"
    down() {
        nines trace configs/designs/guide-corrected.yaml -f "$app" --service web -o json "$@"
        jq '.measures[] | select(.name == "web").value_s | round' <<<"$out"
    }
    [ "$(down --drain web-0 --drain web-1)" -gt 0 ]
    [ "$(down --drain web-0 --drain web-1 --set sync.toHost.podDisruptionBudgets.enabled=true)" = 0 ]
    nines lint configs/designs/guide-corrected.yaml -f "$app" --no-price --fail-on never --rules no-budget -o json
    has '[.findings[].set[] | select(contains("-etcd.") | not)] == ["sync.toHost.podDisruptionBudgets.enabled=true"]'
    zone='sync.fromHost.nodes.selector.labels.topology\.kubernetes\.io/zone=a'
    [ "$(down --lose zone=a --for 1h)" -lt 600 ]
    [ "$(down --lose zone=a --for 1h --set "$zone")" -ge 3600 ]
}

@test "old snapshot keys act, and a standalone vCluster cannot deploy etcd" {
    echo 'external: {platform: {autoSnapshot: {enabled: true, schedule: "*/15 * * * *"}}}' >"$app"
    nines run "$app" --rpo 20m "${quick[@]}"
    expect_code 0
    echo 'controlPlane: {standalone: {enabled: true}, backingStore: {etcd: {deploy: {enabled: true}}}}' >"$app"
    nines show "$app"
    expect_code 2
}

@test "an audit says once that the cluster is too full" {
    for name in a b; do part $name 3 'resources: {requests: {cpu: 200m}}'; done >"$app"
    nines audit "$app" --set host.usage=85% "${quick[@]}" -v
    [ "$(grep -c '^Add nodes first' <<<"$out") $(grep -c 'no headroom' <<<"$out")" = "1 1" ]
}

@test "a route without its controller suspects one that nothing explains" {
    {
        part web 3
        image=traefik:v3 part edge 1
        echo '--- {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web},
  spec: {ingressClassName: haproxy, defaultBackend: {service: {name: web}}}}'
    } >"$app"
    gate 4
}

@test "serial drains and a group among hosts are named" {
    part web 3 >"$app"
    nines trace "$app" --drain web-0 --drain web-1
    out_has "host.drain.concurrency"
    printf '[kube_control_plane]\na\nb\nc\n[etcd]\nkube_control_plane\n' | file hosts.ini
    nines run "$BATS_TEST_TMPDIR/hosts.ini" "${quick[@]}" -v
    out_has "as one machine"
}
