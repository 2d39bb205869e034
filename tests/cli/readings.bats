#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# What is read from the manifests of applications: addresses, products, the judged service,
# and which workloads may get more pods. The files say their right result.

load helpers
load application_helpers

data=tests/data/applications

# shown [FLAG...]: shows the documents on stdin.
shown() {
    file app.yaml
    nines show "$BATS_TEST_TMPDIR/app.yaml" -o json "$@"
}

# needs SERVICE JSON_LIST
needs() {
    is ".services[] | select(.name == \"$1\") | .depends_on == $2"
}

judged() {
    is ".services[0].name == \"$1\""
}

# one NAME IMAGE [FIELDS]: a Deployment with one pod, and its Service.
one() {
    pods Deployment "$1" 1 "containers: [{name: a, image: '$2', ${3:-}}]"
}

names() {
    echo "env: [{name: $1, value: '$2'}]"
}

linted() {
    nines lint --no-price --fail-on never -o json "$@"
}

@test "an SRV name is an address" {
    nines show $data/srv-address.yaml -o json
    needs lookup '["archive"]'
    for address in _pg._tcp.db dnssrvnoa+_pg._tcp.db.shop.svc dns:///db:5432; do
        shown < <(one web web "$(names X $address)"; one db postgres)
        needs web '["db"]'
    done
}

@test "an address counts if an init container writes it to a shared volume" {
    nines show $data/init-writes-config.yaml -o json
    needs planner '["planner-db"]'
    init='Deployment/planner.spec.template.spec.initContainers[0]'
    for set in "$init.volumeMounts[0].readOnly=true" "$init.volumeMounts[0].mountPath=/tmp" \
        "$init.name=wait-for-db"; do
        nines show $data/init-writes-config.yaml -o json --set "$set"
        needs planner '[]'
    done
}

@test "a Service for one pod leads to its StatefulSet" {
    for pod in kv-0:'["kv-first"]' kv-store-0:'[]'; do
        shown < <(one proxy haproxy "$(names X kv-first:6379)"
            workload StatefulSet kv 3 '{name: a, image: kv}'
            echo "---
{apiVersion: v1, kind: Service, metadata: {name: kv-first},
 spec: {selector: {statefulset.kubernetes.io/pod-name: ${pod%%:*}}}}")
        needs proxy "${pod#*:}"
    done
}

@test "addresses for logs, events and scraping are no needs" {
    nines show $data/log-sidecar.yaml -o json --service shop
    needs shop '[]'
    nines show $data/events-address.yaml -o json --service deployer
    needs deployer '[]'
    while read -r image variable target needed; do
        shown --service web < <(one web "$image" "$(names "$variable" http://to:80)"; one to "$target")
        needs web "$needed" || { echo "$image $variable $target"; return 1; }
    done <<'ROWS'
web LOG_URL sink []
web PUSH_URL grafana/loki []
otel/opentelemetry-collector-contrib TARGET app []
web LOGIN_URL auth ["to"]
web EVENTS_ADDR kafka ["to"]
oauth2-proxy UPSTREAM grafana/grafana ["to"]
grafana/loki QUERIER grafana/loki ["to"]
ROWS
}

@test "two servers of one release are two stores" {
    nines show $data/two-redis.yaml -o json
    is '.services | length == 2 and all(.served_by == [.name])'
    galera() {
        echo "---
{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: shop-$1}, spec: {replicas: 3, template: {
 metadata: {labels: {app.kubernetes.io/instance: shop, app.kubernetes.io/name: $1}},
 spec: {containers: [{name: a, image: mariadb-galera}]}}}}"
    }
    shown < <(galera orders; galera users)
    is '.services | length == 2 and all(.served_by == [.name])'
}

@test "a mark does not end within a word of a command, but may within a name" {
    nines show $data/broker-as-zookeeper.yaml -o json
    is '.workloads[0] | .product == null and .needs == 1'
    for row in 'ledger serve:"own"' 'ledger serve-shell:null' 'ledger --peers-file=x:"own"'; do
        shown < <(workload StatefulSet a 3 "{name: a, image: a, args: [sh, -c, '${row%:*}']}"
            echo '---
{apiVersion: nines/v1, kind: Product, name: own, behaviour: quorum, recognise: {marks: [ledger serve, --peers]}}')
        is ".workloads[0].product == ${row#*:}"
    done
}

@test "the replication factor of any store with disks is read" {
    for row in --receive.replication-factor=3:2 --replication_factor=1:3; do
        shown --set 'StatefulSet/a.spec.volumeClaimTemplates[0].metadata.name=data' \
            < <(workload StatefulSet a 3 "{name: a, image: a, args: [${row%:*}]}")
        is ".workloads[0] | .behaviour == \"copies\" and .needs == ${row#*:}"
    done
}

@test "workers, operators and consoles are judged last" {
    nines show $data/worker-judged.yaml -o json
    judged jobs-web
    shown < <(one db-operator op; one database postgres)
    judged database
    shown < <(one db-ui page "$(names DB_HOST database)"; one database postgres)
    judged database
    shown < <(one shop-ui page "$(names API_HOST api)"; one api api)
    judged shop-ui
    shown < <(one front-end page; one orders orders "$(names DB_HOST db)"; one db postgres)
    judged front-end
    shown < <(one shop shop "$(names DB_HOST sql-proxy)"; one sql-proxy proxy)
    judged shop
}

@test "no fix doubles what must stay single, under any image name" {
    linted $data/doubled.yaml
    is '[.findings[] | select(.rule == "single-replica") | [(.message | split(" ")[0]), (.set | length)]]
        == [["events", 0], ["boards", 0], ["load-generator", 0], ["cache", 1], ["primary", 0]]'
    while IFS='|' read -r name fields fixes; do
        one "$name" own "$fields" | file app.yaml
        linted "$BATS_TEST_TMPDIR/app.yaml" --rules single-replica
        is ".findings[0].set | length == $fixes" || { echo "$name"; return 1; }
    done <<'ROWS'
orders|ports: [{containerPort: 5432}]|0
orders-proxy|ports: [{containerPort: 5432}]|1
orders|env: [{name: PGDATA, value: /x}]|0
orders|env: [{name: POSTGRES_PASSWORD, value: x}]|1
notes|env: [{name: DB, value: "sqlite:///notes"}]|0
kube-state-metrics||0
db-operator||0
db-operator|args: [--leader-elect]|1
ROWS
}

@test "what is made to scale gets more pods, and a guess names its setting" {
    claim='StatefulSet/a.spec.volumeClaimTemplates[0].metadata.name'
    while IFS='|' read -r container volume fixes; do
        workload StatefulSet a 1 "{name: a, $container}" | file app.yaml
        linted "$BATS_TEST_TMPDIR/app.yaml" --rules single-replica --set "$claim=$volume"
        is ".findings[0].set | length == $fixes" || { echo "$container"; return 1; }
    done <<'ROWS'
image: thanos, args: [store]|data|1
image: own, args: [airflow, celery, worker]|data|1
image: own|logs|1
image: own|data|0
ROWS
    out_has "workloads.a.scales=true"
}

@test "a container that an injector completes lacks no probe" {
    linted $data/injected.yaml
    is 'all(.findings[]; .rule != "no-readiness-probe")'
}
