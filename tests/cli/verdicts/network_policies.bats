#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# A network policy that may cut off a needed pod gives no pass.
# shellcheck disable=SC2154 # helpers.bash sets code and out

load ../helpers
load ../small_designs

KV='podSelector: {matchLabels: {app: kv}}'
WEB='podSelector: {matchLabels: {app: web}}'

kv() {
    etcd 3 "$(rules kv zone)" \
        'ports: [{name: client, containerPort: 2379}, {name: peer, containerPort: 2380},
            {name: metrics, containerPort: 2381}]'
}

# web: three pods that need kv.
web() {
    echo "--- {apiVersion: v1, kind: Service, metadata: {name: shop, namespace: data},
        spec: {selector: {app: web}, ports: [{port: 80}]}}
--- {apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: data},
        spec: {replicas: 3, selector: {matchLabels: {app: web}}, template: {
        metadata: {labels: {app: web}}, spec: {$(rules web zone), containers: [{name: a, image: web,
        ports: [{containerPort: 80}], env: [{name: STORE_URL, value: 'http://kv:2379'}]}]}}}}"
}

# policy NAME SPEC [NAMESPACE [KIND_AND_VERSION]]
policy() {
    echo "--- {${4:-kind: NetworkPolicy, apiVersion: networking.k8s.io/v1},
        metadata: {name: $1, namespace: ${3:-data}}, spec: {$2}}"
}

# has_unread NAMES ARGUMENTS...: these policies are unread, and no others.
has_unread() {
    nines show "${@:2}" -o json
    expect_code 0
    found=$(command jq -r '[.account[] | select(.state == "unread") | .object | sub(".*/"; "")]
        | join(" ")' <<<"$out")
    [[ $found == "$1" ]] || { echo "unread: $found; expected: $1"; cat "$t/app.yaml"; return 1; }
}

@test "a policy is unread unless it admits a quorum's peers and any client" {
    while IFS='|' read -r expected spec space; do
        { kv; policy p "$spec" "$space"; } | file app.yaml
        has_unread "$expected" "$t/app.yaml"
    done <<ROWS
p|podSelector: {}
p|policyTypes: [Ingress]
|podSelector: {}|other
|$WEB
p|podSelector: {matchLabels: {statefulset.kubernetes.io/pod-name: kv-0}}
p|podSelector: {matchExpressions: [{key: tier, operator: DoesNotExist}]}
|$KV, ingress: [{}]
|$KV, ingress: [{from: [{namespaceSelector: {}}]}]
|$KV, ingress: [{ports: [{port: 2379}, {port: peer}]}]
|$KV, ingress: [{ports: [{port: 2379, endPort: 2380}]}]
p|$KV, ingress: [{ports: [{port: 2379}]}]
p|$KV, ingress: [{ports: [{port: 2380}]}]
p|$KV, ingress: [{ports: [{port: 2379}, {port: 2380, protocol: UDP}]}]
|$KV, ingress: [{ports: [{port: 2379}]}, {ports: [{port: 2380}], from: [{$KV}]}]
p|$KV, ingress: [{ports: [{port: 2379}]}, {ports: [{port: 2380}], from: [{$WEB}]}]
p|$KV, ingress: [{from: [{$KV}]}]
p|$KV, ingress: [{from: [{ipBlock: {cidr: 10.0.0.0/8}}]}]
|$KV, policyTypes: [Egress], egress: [{}]
p|$KV, policyTypes: [Egress]
p|$KV, ingress: [{}], egress: [{to: [{$KV}]}]
p|$KV, ingress: [{}], egress: [{ports: [{port: 53}]}]
ROWS
}

@test "policies add up, and a dependency need only admit the workloads that call it" {
    local peers="{from: [{$KV}]}" name=kubernetes.io/metadata.name

    while IFS='|' read -r expected rules; do
        { web; kv; policy deny 'podSelector: {}'; policy shop "$WEB, ingress: [{ports: [{port: 80}]}]"
            policy kv "$KV, ingress: [$rules]"; } | file app.yaml
        has_unread "$expected" "$t/app.yaml"
    done <<ROWS
|$peers, {from: [{$WEB}], ports: [{port: 2379}]}
|{from: [{podSelector: {}}]}
|{from: [{namespaceSelector: {matchLabels: {$name: data}}}]}
deny kv|{from: [{namespaceSelector: {matchLabels: {$name: other}}}]}
deny kv|$peers
deny kv|$peers, {from: [{$WEB}], ports: [{port: 80}]}
deny kv|{from: [{$WEB}]}
ROWS
    { kv; policy deny 'podSelector: {}'; policy open 'ingress: [{}]' other; } | file app.yaml
    has_unread deny "$t/app.yaml"
}

@test "of another project's policy, only the selector is read" {
    local cilium='kind: CiliumNetworkPolicy, apiVersion: cilium.io/v2'
    local istio='kind: AuthorizationPolicy, apiVersion: security.istio.io/v1'

    while IFS='|' read -r expected spec space kind; do
        { kv; policy open 'ingress: [{}]'; policy p "$spec" "$space" "$kind"; } | file app.yaml
        has_unread "$expected" "$t/app.yaml"
    done <<ROWS
p|endpointSelector: {}, ingress: [{}]|data|$cilium
p|endpointSelector: {matchLabels: {'k8s:app': kv}}|data|$cilium
|endpointSelector: {matchLabels: {app: web}}|data|$cilium
p|selector: all(), ingress: [{action: Deny}]|data|kind: NetworkPolicy, apiVersion: projectcalico.org/v3
p||istio-system|$istio
||other|$istio
ROWS
}

@test "a policy may select the pods of a release whose name the values do not give" {
    values '{etcd: {embedded: {enabled: true}}}'
    for row in 'p|app: vcluster, release: prod' '|app: shop, release: prod'; do
        { cat "$t/values.yaml"; policy p "podSelector: {matchLabels: {${row#*|}}}"; } | file app.yaml
        has_unread "${row%|*}" "$t/app.yaml"
    done
}

@test "a default-deny policy is undecided in run and audit, in a file, a folder or a large dump" {
    mkdir "$t/folder"
    for row in '4|' '0|ingress: [{}]'; do
        { kv; policy p "podSelector: {}, ${row#*|}"; } | file folder/app.yaml
        { cat "$t/folder/app.yaml"; printf '#%9000000s\n' ''; } >"$t/large.yaml"
        for input in folder folder/app.yaml large.yaml; do
            ends "${row%|*}" "$t/$input" --survive zone
            nines audit "$t/$input" --survive zone "${quick[@]}"
            expect_code "${row%|*}"
        done
    done
}
