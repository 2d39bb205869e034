#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# Two revisions: only what is new fails, and what was not judged is said.

load ../helpers
load ../application_helpers

quick=(--years 10 --method crude -j 1)

setup() {
    NINES=$(realpath "$NINES") root=$PWD
    cd "$BATS_TEST_TMPDIR" || return
}

# part NAME REPLICAS [FIELDS OF THE CONTAINER] [FIELDS OF THE POD]
part() {
    pods Deployment "$1" "$2" "containers: [{name: a, image: 'example.com/$1:1', ${3:-}}], ${4:-}"
}

# store FIELDS [FIELDS OF THE POD]
store() {
    pods StatefulSet db 1 "containers: [{name: a, image: postgres}], ${2:-}" | sed "s/^spec: {replicas/spec: {$1 replicas/"
}

route() {
    echo "--- {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: in}, spec: {defaultBackend: {service: {name: $1}}}}"
}

# policy NAME SPEC
policy() {
    echo "--- {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: $1}, spec: {$2}}"
}

# gate CODE [FILTER]: of both commands. The filter asks the key `gate`.
gate() {
    for command in compare audit; do
        nines $command old.yaml new.yaml --fail-on worse "${quick[@]}" -o json
        expect_code "$1"
        jq -e "(.gate // .differences[0].gate) | ${2:-true}" <<<"$out"
    done
}

paste_lines() {
    nines audit old.yaml new.yaml --fail-on worse "${quick[@]}" -o markdown
    grep -A 1 '^accept:' <<<"$out" >.nines.yaml
    nines audit old.yaml new.yaml --fail-on worse "${quick[@]}"
    expect_code 2 # the placeholder is no reason
    err_has '.nines.yaml:2:'
    sed -i 's/WHY/we mean it/' .nines.yaml
}

@test "law: a broken link is worse; its repair passes, and so do tags, labels and annotations" {
    "$root/tests/laws/broken_links.py" "$NINES" 1 3 3
}

@test "lost data are worse, and a migration is no pass" {
    claims='volumeClaimTemplates: [{metadata: {name: data}, spec: {resources: {requests: {storage: 5Gi}}}}],'
    store "$claims" >old.yaml
    store '' 'volumes: [{name: data, emptyDir: {}}]' >new.yaml
    gate 3 '.harms[0].kind == "data-loss"'
    store "${claims/5Gi/9Gi}" >new.yaml
    gate 4 '.harms[0].kind == "migration"'
    volume='--- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: files}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}}'
    { store '' 'volumes: [{name: data, persistentVolumeClaim: {claimName: files}}]'; echo "$volume"; } >old.yaml
    sed 's/5Gi/9Gi/' old.yaml >new.yaml
    gate 0
    sed 's/ReadWriteOnce/ReadWriteOncePod/' old.yaml >new.yaml
    gate 4 '.harms[0].kind == "migration"'
    cp "$root/configs/designs/single-replica.yaml" old.yaml
    cp "$root/configs/designs/embedded-etcd.yaml" new.yaml
    gate 3 '.harms[0].kind == "data-loss"'
}

@test "a new error is worse, an old one is not, and a new service may have one pod" {
    part web 2 >old.yaml
    { part web 2; echo '--- {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web},
  spec: {maxUnavailable: 0, selector: {matchLabels: {app: web}}}}'; } >new.yaml
    gate 3 '.harms | map(.kind) == ["new-error"]'
    cp new.yaml old.yaml
    part worker 1 | sed '/^---$/{N;/kind: Service/d}' >>new.yaml
    gate 0 '.harms == []'
}

@test "a service that loses its route is worse, unless the route leads to another one" {
    { part web 2; part next 2; route web; } >old.yaml
    { part web 2; part next 2; } >new.yaml
    gate 3 '.harms[0].kind == "broken-link"'
    route next >>new.yaml
    gate 0
}

@test "the printed lines accept this change, and no other" {
    part web 2 >old.yaml
    part web 1 >new.yaml
    paste_lines
    gate 0 '.verdict == "worse" and .accepted != null'
    sed -i 's/web:1/web:2/' new.yaml
    gate 0
    part web 1 'resources: {requests: {cpu: 1}}' >new.yaml
    gate 3 '.accepted == null'
    echo 'accept: [{change: 1}]' >.nines.yaml
    nines audit old.yaml new.yaml
    expect_code 2
}

@test "the printed lines settle a new doubt, also for a service that the old revision lacks" {
    part web 2 >old.yaml
    part web 2 'env: [{name: DB_URL, value: "postgres://db.shop.svc:5432"}]' >new.yaml
    gate 4 '.doubts == ["services.web.dependsOn={}"]'
    paste_lines
    echo "  - {doubt: 'services.later.dependsOn={}', reason: a later change adds it}" >>.nines.yaml
    gate 0 '.accepted == null'
}

@test "new unread input is undecided, until it is accepted or declared harmless" {
    part web 2 >old.yaml
    { cat old.yaml; policy deny 'policyTypes: [Ingress]'; } >new.yaml
    gate 4 '.verdict == "undecided" and (.harms | map([.kind, .file, .line]) == [["unread-input", "new.yaml", 8]])'
    flag=$(command jq -r '.gate.harms[0].why' <<<"$out" | grep -o 'harmless=[^ ]*')
    for command in compare audit; do
        nines $command old.yaml new.yaml --fail-on worse "${quick[@]}"
        expect_code 4
        nines $command old.yaml new.yaml --fail-on worse "${quick[@]}" --set "$flag"
        expect_code 0
    done
    echo "accept: [{doubt: '$flag', reason: another chart admits the traffic}]" >.nines.yaml
    gate 0 '.harms == [] and .accepted == null'
    rm .nines.yaml
    paste_lines
    gate 0 '.verdict == "undecided" and .accepted != null'
}

@test "accepting a change of empty values accepts no other" {
    for replicas in 2 3; do # alone, and beside another change
        { part web 2; policy p 'ingress: [{}]'; } >old.yaml
        { part web $replicas; policy p 'ingress: [{from: [{podSelector: {}}]}]'; } >new.yaml
        paste_lines
        gate 0 '.verdict == "undecided" and .accepted != null'
        { part web $replicas; policy p 'ingress: []'; } >new.yaml
        gate 4 '.accepted == null'
        rm .nines.yaml
    done
    # These budgets are read, and an empty selector makes them block every drain.
    budget='--- {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: b}, spec: {maxUnavailable: 0}}'
    { part web 2; echo "$budget"; echo "${budget/name: b/name: c}"; } >old.yaml
    sed '/name: b}/s/spec: {/&selector: {}, /' old.yaml >new.yaml
    paste_lines
    gate 0 '.verdict == "worse" and .accepted != null'
    sed '/name: c}/s/spec: {/&selector: {}, /' old.yaml >new.yaml
    gate 3 '.accepted == null'
}

@test "an id that 0.18.0 printed still accepts its change, whatever empty values it has" {
    store 'volumeClaimTemplates: [{metadata: {name: data}}],' >old.yaml
    store '' 'volumes: [{name: data, emptyDir: {}}]' >new.yaml
    echo 'accept: [{change: 8bc0efa8, reason: it is a cache}]' >.nines.yaml
    gate 0 '.verdict == "worse" and .accepted != null'
}

@test "unread input that stays the same passes, also beside a new service" {
    class='--- {apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: c}, scheduling: {nodeSelector: {zone: a}}}'
    { part web 2 '' 'runtimeClassName: c'; policy deny 'podSelector: {}'; echo "$class"; } >old.yaml
    sed 's/web:1/web:2/' old.yaml >new.yaml
    gate 0 '.harms == []'
    sed 's/zone: a/zone: b/' old.yaml >new.yaml
    gate 4 '.harms | map(.kind) == ["unread-input"]'
    for row in '0|' '4|schedulerName: own'; do
        { cat old.yaml; part blog 2 '' "${row#*|}"; } >new.yaml
        nines audit old.yaml new.yaml --fail-on worse "${quick[@]}"
        expect_code "${row%|*}"
    done
}

@test "variants that differ in an unread field are undecided" {
    part web 2 >web.yaml
    nines compare web.yaml --vary Deployment/web.spec.template.spec.schedulerName=default-scheduler,own \
        --fail-on worse "${quick[@]}"
    expect_code 4
}

@test "what was not judged is said, and a changed service without an answer is undecided" {
    echo '{kind: Host, zones: [a, b, c], nodePools: [{count: 1}]}' >host.yaml
    { part web 2; part far 2 '' 'nodeSelector: {disk: none}'; } >old.yaml
    { cat old.yaml; policy open 'ingress: [{}]'; } >new.yaml
    nines audit old.yaml new.yaml -f host.yaml --fail-on worse "${quick[@]}"
    expect_code 0
    head -n 4 <<<"$out" | grep 'not evaluated: NetworkPolicy/open'
    head -n 4 <<<"$out" | grep 'Not evaluated: 1 of 2'
    { part web 2; part far 1 '' 'nodeSelector: {disk: none}'; } >new.yaml
    nines audit old.yaml new.yaml -f host.yaml --fail-on worse "${quick[@]}"
    expect_code 4
    part far 2 '' 'nodeSelector: {disk: none}' >old.yaml
    nines audit old.yaml old.yaml -f host.yaml --fail-on worse "${quick[@]}"
    expect_code 4
}

@test "a faulty or renamed revision gets a verdict, and only a file that cannot be read is refused" {
    part web 2 >old.yaml
    part web 2 | sed 's/name: web/name: store/; s/app: web/app: store/g' >new.yaml
    gate 0
    part web 2 'env: {A: b}' >new.yaml
    gate 3
    mv old.yaml sound.yaml && mv new.yaml old.yaml && mv sound.yaml new.yaml
    gate 0
    echo 'a: [' >new.yaml
    for command in compare audit; do
        nines $command old.yaml new.yaml --fail-on worse
        expect_code 2
    done
}

@test "a missed requirement is in line 1, and fails the check of both commands" {
    part web 1 >old.yaml
    for command in compare audit; do
        for format in table markdown; do
            nines $command old.yaml old.yaml --fail-on worse --survive node "${quick[@]}" -o $format
            expect_code 3
            head -n 1 <<<"$out" | grep 'not met'
        done
    done
}

@test "equal models are not simulated" {
    part web 2 >old.yaml
    sed 's/web:1/web:2/' old.yaml >new.yaml
    for command in compare audit; do # so many years would take hours
        timeout 60 "$NINES" $command old.yaml new.yaml --fail-on worse --years 100000000 --method crude -o markdown
    done
}

@test "a field of the wrong type is refused at its line" {
    for fields in 'env: {A: b}' 'envFrom: {secretRef: {name: s}}' 'args: --db=x' 'ports: [80]' 'env: [{name: A, value: [b]}]'; do
        part web 2 "$fields" >old.yaml
        nines show old.yaml
        expect_code 2
        err_has "old.yaml:5:"
    done
    part web 2 'env: {}, args: ""' >old.yaml
    nines show old.yaml
    expect_code 0
}

@test "the variables that Flux sets are applied, or no gate passes" {
    flux() {
        echo "{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: a}, spec: {path: $1, postBuild: {$2}}}
--- {apiVersion: v1, kind: ConfigMap, metadata: {name: vars}, data: {N: '1'}}" >apps/sync.yaml
        for command in audit run; do
            nines $command "${@:4}" --survive node "${quick[@]}"
            expect_code "$3"
        done
    }
    mkdir apps
    # shellcheck disable=SC2016
    part web '"${N:=3}"' '' 'topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname,
  whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: web}}}]' >apps/web.yaml
    flux ./apps 'substitute: {OTHER: "1"}' 0 apps
    flux ./apps 'substitute: {N: "1"}' 3 apps
    flux ./ 'substituteFrom: [{kind: ConfigMap, name: vars}]' 3 apps
    flux ./ 'substitute: {N: "2"}, substituteFrom: [{kind: ConfigMap, name: vars}]' 0 apps
    flux ./ 'substituteFrom: [{kind: Secret, name: absent}]' 4 apps
    flux ./overlay 'substitute: {N: "3"}' 4 apps
    sed -i 's/".{N:=3}"/3/' apps/web.yaml
    flux ./ 'substitute: {N: "1"}' 0 -f apps/web.yaml -f apps/sync.yaml # nothing to set
    # shellcheck disable=SC2016
    sed -i 's/web:1/web:${N}/' apps/web.yaml
    flux ./ 'substitute: {N: "1"}' 4 -f apps/web.yaml -f apps/sync.yaml
    mkdir cluster && mv apps/sync.yaml cluster
    echo "{kind: List, apiVersion: v1, items: [$(head -n 1 cluster/sync.yaml)]}" >list.yaml
    for setter in cluster list.yaml; do
        nines audit apps -f $setter --survive node "${quick[@]}"
        expect_code 4
    done
}

@test "a route needs the Gateway of its own namespace, also behind a ListenerSet" {
    gateway() {
        part "edge-$1" "$2" | sed "s|labels: {app: edge-$1}|labels: {app: edge-$1, $3}|"
    }
    owner='gateway.envoyproxy.io/owning-gateway'
    version='apiVersion: gateway.networking.k8s.io/v1'
    for row in "name: main|$owner-name: main, $owner-namespace: shop" "name: main|${owner}class: eg" \
        "kind: ListenerSet, name: more|$owner-name: main, $owner-namespace: shop"; do
        { part web 2; gateway a 3 "$owner-name: main, $owner-namespace: blog"; gateway b 1 "${row#*|}"
            echo "--- {$version, kind: Gateway, metadata: {name: main, namespace: shop}, spec: {gatewayClassName: eg}}
--- {$version, kind: ListenerSet, metadata: {name: more, namespace: shop}, spec: {parentRef: {name: main}}}
--- {$version, kind: HTTPRoute, metadata: {name: r, namespace: shop}, spec: {parentRefs: [{${row%|*}}], rules: [{backendRefs: [{name: web}]}]}}"; } >old.yaml
        nines audit old.yaml --years 1 --method crude -j 1 -o json
        is '.services[] | select(.name == "web") | .needs == ["edge-b"]'
    done
}

@test "a new variable or ConfigMap value that is no string is worse" {
    part web 2 "env: [{name: N, value: '4'}, {name: V, value: 1.4.0}]" >old.yaml
    sed "s/'4'/4/" old.yaml >new.yaml
    gate 3 '.harms[0].kind == "new-error"'
    { cat old.yaml; echo '--- {apiVersion: v1, kind: ConfigMap, metadata: {name: c}, data: {A: true}}'; } >new.yaml
    gate 3 '.harms[0].kind == "new-error"'
    cp new.yaml old.yaml
    sed -i s/true/false/ new.yaml
    gate 0
}

@test "a repair does not hide a new dependency" {
    { part api 2; part ledger 1; route web; } | tee old.yaml >new.yaml
    part web 2 'env: [{name: API_URL, value: "http://apii:80"}]' >>old.yaml
    part web 2 'env: [{name: API_URL, value: "http://api:80"}, {name: LEDGER_URL, value: "http://ledger:80"}]' >>new.yaml
    nines audit old.yaml new.yaml --fail-on worse "${quick[@]}"
    expect_code 3
}

@test "a new doubt that may add downtime is undecided, also if no tolerance is lost" {
    { part web 1; part cache 1; route web; } >old.yaml
    { part web 1 'env: [{name: CACHE_URL, value: "http://cache:80"}]'; part cache 1; route web; } >new.yaml
    nines audit old.yaml new.yaml --fail-on worse --years 100 --method crude -j 1 -o json
    expect_code 4
    jq -e '.gate.doubts | length == 1' <<<"$out"
}

@test "the check refuses what a real API server refused, and passes what it accepted" {
    "$root/tests/oracle/api_refusals.py" check "$NINES"
}

@test "a request above its limit and a mount without its volume are worse, unless they are old" {
    part web 2 'resources: {requests: {memory: 1Gi}, limits: {memory: 1Gi}}' >old.yaml
    sed 's/requests: {memory: 1Gi/requests: {memory: 2Gi/' old.yaml >new.yaml
    gate 3 '.harms | map(.kind) == ["new-error"]'
    cp new.yaml old.yaml
    sed -i s/2Gi/1500Mi/ new.yaml
    gate 0
    part web 2 'volumeMounts: [{name: conf, mountPath: /etc/web}]' 'volumes: [{name: conf, emptyDir: {}}]' >old.yaml
    sed 's/conf, emptyDir/config, emptyDir/' old.yaml >new.yaml
    gate 3 '.harms | map(.kind) == ["broken-link"]'
    cp new.yaml old.yaml
    sed -i s/web:1/web:2/ new.yaml
    nines compare old.yaml new.yaml --fail-on worse "${quick[@]}"
    expect_code 0
    # No pod of either revision can start, so audit has no answer for the changed service.
    nines audit old.yaml new.yaml --fail-on worse "${quick[@]}" -o json
    expect_code 4
    jq -e '.gate.harms == []' <<<"$out"
}

@test "a key that an ExternalSecret or SealedSecret loses is worse, also in a move between them" {
    reader() {
        part web 2 'env: [{name: P, valueFrom: {secretKeyRef: {name: login, key: password}}}]'
        echo "--- {apiVersion: $1, kind: $2, metadata: {name: login}, spec: {$3}}"
    }
    reader external-secrets.io/v1 ExternalSecret 'data: [{secretKey: password}]' >old.yaml
    reader external-secrets.io/v1 ExternalSecret 'data: [{secretKey: pass}]' >new.yaml
    gate 3 '.harms[0].kind == "broken-link" and .not_judged == []'
    reader external-secrets.io/v1 ExternalSecret 'dataFrom: [{extract: {key: db}}]' >new.yaml
    gate 0 '.not_judged | length == 1'
    reader bitnami.com/v1alpha1 SealedSecret 'encryptedData: {password: AgA}' >new.yaml
    gate 0
    reader bitnami.com/v1alpha1 SealedSecret 'encryptedData: {pass: AgA}' >new.yaml
    gate 3 '.harms[0].kind == "broken-link"'
}

@test "values that vCluster or the API server refuses to change need a migration" {
    local claim='controlPlane: {statefulSet: {persistence: {volumeClaim: {%s}}}}' row

    # shellcheck disable=SC2059
    for row in "4|$(printf "$claim" 'storageClass: gp3')" "4|$(printf "$claim" 'accessModes: [ReadWriteOncePod]')" \
        "0|$(printf "$claim" 'size: 5120Mi, retentionPolicy: Delete, enabled: true')" \
        '4|sync: {toHost: {namespaces: {enabled: true, mappings: {byName: {a: b}}}}}' \
        '0|sync: {toHost: {namespaces: {enabled: false}}}' '0|privateNodes: {enabled: false}'; do
        echo 'controlPlane: {statefulSet: {highAvailability: {replicas: 1}}}' >old.yaml
        echo "${row#*|}" >new.yaml
        gate "${row%%|*}" '.harms | all(.kind == "migration" and (.why | test("refuses|does not support")))'
    done
    echo 'privateNodes: {enabled: true}' >new.yaml
    for pair in 'old.yaml new.yaml' 'new.yaml old.yaml'; do
        for command in audit compare; do
            # shellcheck disable=SC2086 # two files
            nines $command $pair --fail-on worse "${quick[@]}"
            expect_code 4
            out_has privateNodes.enabled
        done
    done
    echo 'controlPlane: {distro: {k3s: {enabled: true}}}' >old.yaml
    echo 'controlPlane: {distro: {k8s: {enabled: true}}}' >new.yaml
    for row in 0.24.1:1 0.25.0:0; do
        nines compare old.yaml new.yaml --chart-version "${row%:*}" --fail-on worse "${quick[@]}" -o json
        jq -e ".differences[0].gate.harms | length == ${row#*:}" <<<"$out"
    done
}

@test "line 1 names the service that needs the migration, and a moved workload needs none" {
    claims='volumeClaimTemplates: [{metadata: {name: data}, spec: {resources: {requests: {storage: 5Gi}}}}],'
    part api 2 'env: [{name: DB_HOST, value: db}]' | tee old.yaml >new.yaml
    store "$claims" >>old.yaml
    store "$claims" | sed 's/name: data/&, labels: {a: b}/' >>new.yaml
    nines audit old.yaml new.yaml --fail-on worse "${quick[@]}"
    expect_code 4
    head -n 1 <<<"$out" | grep ': db needs a migration'
    store '' | sed 's/{name: db}/{name: db, namespace: a}/' >old.yaml
    store "$claims" | sed 's/{name: db}/{name: db, namespace: b}/' >new.yaml
    nines audit old.yaml new.yaml "${quick[@]}" -o json
    is '.gate.harms == []'
}

@test "an alarm names the changed field, and its table has the difference of line 1" {
    part web 1 'readinessProbe: {tcpSocket: {port: 80}}' >old.yaml
    part web 1 'readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 30}' >new.yaml
    nines audit old.yaml new.yaml --fail-on worse -j 1 -o markdown
    expect_code 3
    out_has 'new.yaml:5: readinessProbe.initialDelaySeconds'
    awk -F' [|] ' 'NR == 1 { sub(/.* has /, ""); more = $0 + 0 }
        /^[|] web/ { gap = $3 - $2 - more } END { exit !(more > 1 && gap != "" && gap * gap <= 1) }' <<<"$out"
    part web 1 'readinessProbe: {httpGet: {path: /, port: 80}}' >old.yaml
    part web 1 >new.yaml
    nines audit old.yaml new.yaml "${quick[@]}"
    out_has 'Deployment/web (readinessProbe)'
}

@test "a change that loses the tolerance of a node failure during a drain is worse, and says so" {
    apart='affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [
  {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: kv}}}]}}'
    replicas() {
        part kv "$1" '' "$apart"
        echo '--- {kind: Host, zones: [a], nodePools: [{count: 4}]}'
    }
    replicas 3 >old.yaml
    replicas 2 >new.yaml
    for command in compare audit; do
        nines $command old.yaml new.yaml --fail-on worse "${quick[@]}" -o markdown
        expect_code 3
        head -n 1 <<<"$out" | grep 'no longer tolerates a node failure during a drain'
    done
    replicas 4 | sed s/kv/store/g >new.yaml
    nines audit old.yaml new.yaml --fail-on worse "${quick[@]}" -o json
    refute grep -q 'no longer tolerates' <<<"$out"
}

@test "a changed neighbour counts if a hard rule ties it to a service, and not by a soft one" {
    echo '{kind: Host, zones: [a], nodePools: [{count: 4}]}' >host.yaml
    # revision RULE REPLICAS: web keeps away from the pods of batch.
    revision() {
        part web 2 '' "affinity: {podAntiAffinity: {$1}}"
        part batch "$2"
    }
    term='{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: batch}}}'
    for row in "0|preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, podAffinityTerm: $term}]" \
        "1|requiredDuringSchedulingIgnoredDuringExecution: [$term]"; do
        revision "${row#*|}" 1 >old.yaml
        revision "${row#*|}" 4 >new.yaml
        for format in markdown json; do
            nines audit old.yaml new.yaml -f host.yaml --fail-on worse "${quick[@]}" -o $format
            ((code != 0 == ${row%%|*}))
        done
    done
}

# members N: the values of a vCluster with a deployed etcd.
members() {
    echo "controlPlane: {backingStore: {etcd: {deploy: {enabled: true, statefulSet: {highAvailability: {replicas: $1}}}}}}"
}

@test "changed values of a vCluster in a folder never pass, and the printed command judges them" {
    for name in vcluster.yaml 'dev values.yaml'; do
        rm -rf old new
        mkdir old new
        part web 2 | tee old/app.yaml >new/app.yaml
        members 3 | tee "old/$name" >"new/$name"
        nines audit old new --fail-on worse "${quick[@]}"
        expect_code 0
        echo 'sync: {toHost: {ingresses: {enabled: true}}}' >"new/$name"
        for command in compare audit; do
            nines $command old new --fail-on worse "${quick[@]}" -o json
            expect_code 4
        done
        nines audit old new --fail-on worse "${quick[@]}" -o markdown
        eval "nines $(sed -n 's/.*Run nines \(.*\) to evaluate them.*/\1/p' <<<"$out") ${quick[*]}"
        expect_code 3
        out_has 'loses data'
        nines audit old new --file-for "old:old/$name" --file-for "new:new/$name" --fail-on worse "${quick[@]}"
        expect_code 3
        rm "new/$name"
        for pair in 'old new' 'new old'; do
            # shellcheck disable=SC2086
            nines audit $pair --fail-on worse "${quick[@]}"
            expect_code 4
        done
    done
}

@test "the values of other charts in a folder raise no alarm" {
    mkdir old new
    part web 2 | tee old/app.yaml >new/app.yaml
    for values in 'replicaCount: N' 'global: {size: N}' 'controlPlane: {replicas: N}' '[N]'; do
        echo "${values/N/1}" >old/values.yaml
        echo "${values/N/2}" >new/values.yaml
        nines audit old new --fail-on worse "${quick[@]}"
        expect_code 0
        [ -z "$err" ]
    done
}

@test "a folder with only the values of a vCluster is told which file to name" {
    mkdir old new
    members 3 >old/vcluster.yaml
    members 1 >new/vcluster.yaml
    nines audit old new --fail-on worse "${quick[@]}" -o markdown
    expect_code 4
    out_has 'nines audit old/vcluster.yaml new/vcluster.yaml --fail-on worse'
    out_has 'statefulSet.highAvailability.replicas)'
    refute out_has 'Render charts'
    nines audit new
    expect_code 2
    err_has 'audit new/vcluster.yaml'
}

@test "an audit says that it cannot judge an application inside a vCluster" {
    members 3 >vcluster.yaml
    part web 2 >app.yaml
    echo '{apiVersion: nines/v1, kind: Workloads, runsIn: vcluster}' >inside.yaml
    nines audit vcluster.yaml -f app.yaml -f inside.yaml
    expect_code 2
    err_has 'an audit cannot evaluate an application inside a vCluster'
}

@test "a step that an audit leaves to the user has its warning" {
    members 1 >vcluster.yaml
    nines audit vcluster.yaml --fix -j 1 --precision 30%
    grep 'left to you: .*If etcd is already running, new members would form' <<<"$err"
}

@test "only a claim template is called one, and only a larger one is told how to grow" {
    # plain SIZE MODE
    plain() {
        part web 1 'volumeMounts: [{name: d, mountPath: /d}]' 'volumes: [{name: d, persistentVolumeClaim: {claimName: d}}]'
        echo "--- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: d}, spec: {accessModes: [$2], resources: {requests: {storage: $1}}}}"
    }
    template() {
        store "volumeClaimTemplates: [{metadata: {name: d}, spec: {resources: {requests: {storage: $1}}}}],"
    }
    plain 5Gi ReadWriteOnce >old.yaml
    for change in '2Gi ReadWriteOnce' '5Gi ReadWriteMany'; do
        plain "${change% *}" "${change#* }" >new.yaml
        nines audit old.yaml new.yaml --fail-on worse "${quick[@]}" -o markdown
        expect_code 4
        refute grep -E 'volumeClaimTemplates|To enlarge' <<<"$out"
    done
    template 5Gi >old.yaml
    template 2Gi >new.yaml
    gate 4 'tostring | test("volumeClaimTemplates") and (test("To enlarge") | not)'
    template 9Gi >new.yaml
    gate 4 'tostring | test("To enlarge")'
}

@test "an old file that cannot be parsed does not block its repair" {
    echo 'a: [' >old.yaml
    part web 2 >new.yaml
    gate 0
    nines audit new.yaml old.yaml --fail-on worse
    expect_code 2
    nines audit old.yaml new.yaml
    expect_code 2
    nines audit missing.yaml new.yaml --fail-on worse
    ((code != 0))
}

@test "downtime that a longer paired run does not confirm fails no change" {
    for n in 2 3; do
        needs=(users search prices reviews media) variables=
        for name in "${needs[@]}"; do
            part "$name" 1 'readinessProbe: {tcpSocket: {port: 80}}'
            variables+="{name: ${name^^}_URL, value: 'http://$name'}, "
        done >$n.yaml
        part web $n "readinessProbe: {tcpSocket: {port: 80}}, env: [$variables]" >>$n.yaml
    done
    nines audit 2.yaml 3.yaml --fail-on worse -j 1 --seed 4
    expect_code 0
}

@test "starting a needed workload is a repair, unless the change also weakens the service" {
    calls='env: [{name: MEDIA_URL, value: "http://media"}]'
    { part web 3 "$calls"; part media 0; } >old.yaml
    { part web 3 "$calls"; part media 1; } >new.yaml
    gate 0
    { part web 2 "$calls"; part media 1; } >new.yaml
    gate 3
    { part web 3; part media 0; } >old.yaml
    { part web 3 "$calls"; part media 1; } >new.yaml
    gate 3
}

@test "the fix for a hanging rollout is a repair, and hides no other downtime" {
    wiki() {
        part wiki 1 "volumeMounts: [{name: data, mountPath: /data}], ${1:-}" \
            'volumes: [{name: data, persistentVolumeClaim: {claimName: wiki}}]'
        echo '--- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: wiki},
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}'
    }
    quick=(--precision 15% -j 1)
    wiki >old.yaml
    wiki >new.yaml
    nines lint new.yaml --write --step stuck-rollout
    out_has Recreate
    gate 0
    wiki 'readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 120}' >new.yaml
    nines lint new.yaml --write --step stuck-rollout
    gate 3
}

@test "compare does not simulate a new image name beside a doubt" {
    { part web 3; store ''; } >old.yaml
    sed 's|example.com/web|example.com/www|' old.yaml >new.yaml
    nines compare old.yaml new.yaml --fail-on worse
    expect_code 0
    out_has 'both revisions have the same model'
}
