/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * When the probes of an etcd pass, and with which options its pods can join and serve.
 * Each row changes one thing in a sound cluster. The last of two equal flags counts.
 */
#include <criterion/criterion.h>
#include <string.h>

#include "models/design/etcd/etcd_probe.h"
#include "tests/support/design_support.h"

#define MEMBERS(service)                                                               \
    "--initial-cluster=kv-0=http://kv-0." service ":2380,kv-1=http://kv-1." service    \
    ":2380,kv-2=http://kv-2." service ":2380"
#define NAMED     "'--name=$(POD)', '" MEMBERS("peers") "'"
#define PEERS     "'--listen-peer-urls=http://0.0.0.0:2380'"
#define OWN_URL   "'--initial-advertise-peer-urls=http://$(POD).peers:2380'"
#define CLIENTS   "'--listen-client-urls=http://0.0.0.0:2379'"
#define ADVERTISE "'--advertise-client-urls=http://kv:2379'"
#define SOUND     "etcd, " NAMED ", " PEERS ", " OWN_URL ", " CLIENTS ", " ADVERTISE

#define TLS             "'--listen-client-urls=https://0.0.0.0:2379', --cert-file=/a"
#define SPLIT           "'--listen-client-http-urls=http://0.0.0.0:2378'"
#define METRICS         "'--listen-metrics-urls=http://0.0.0.0:2381'"
#define SIDECAR         ", {name: proxy, image: proxy}"
#define HIDES           "clusterIP: None"
#define GET(path, port) "{httpGet: {path: '" path "', port: " #port "}}"
#define GET_TLS         "{httpGet: {path: /health, port: 2379, scheme: HTTPS}}"
#define CTL(words)      "{exec: {command: [etcdctl, " words "]}}"
#define SHELL(script)   "{exec: {command: [sh, -ec, '" script "']}}"

#define ONE_MEMBER                                                                     \
    .set = "replicas: 1, serviceName: peers",                                          \
    .command =                                                                         \
        "etcd, '--name=$(POD)', '--initial-cluster=kv-0=http://kv-0.peers:2380'"

/* A field that is nullptr has the value of the sound cluster. */
struct cluster {
    const char *flags, *command, *env, *image, *containers, *set, *peers, *file;
    const char *probe, *kind;
};

static const char *either(const char *given, const char *usual)
{
    return given != nullptr ? given : usual;
}

/* Returns the workload, which lasts until the next call, or nullptr if the design is
 * refused. */
static const struct ha_workload *load(const struct cluster *c)
{
    struct sim_arena arena;

    ha_design_release(&design_test.design);
    sim_arena_init(&arena);

    const char *text = sim_arena_printf(
        &arena,
        "--- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: kv}, spec: {%s, "
        "template: {metadata: {labels: {app: kv}}, spec: {containers: [{name: etcd, "
        "image: '%s', command: [%s, %s], env: [{name: POD, valueFrom: {fieldRef: "
        "{fieldPath: metadata.name}}}, {name: IP, valueFrom: {fieldRef: {fieldPath: "
        "status.podIP}}}, %s], ports: [{name: client, containerPort: 2379}], %s: %s, "
        "volumeMounts: [{name: files, mountPath: /in}]}%s], "
        "volumes: [{name: files, configMap: {name: files}}]}}}}\n"
        "--- {apiVersion: v1, kind: ConfigMap, metadata: {name: files}, "
        "data: {file: \"%s\"}}\n"
        "--- {apiVersion: v1, kind: Service, metadata: {name: kv}, "
        "spec: {selector: {app: kv}, ports: [{port: 2379}]}}\n"
        "--- {apiVersion: v1, kind: Service, metadata: {name: peers}, "
        "spec: {selector: {app: kv}, ports: [{port: 2380}], %s}}\n",
        either(c->set, "replicas: 3, serviceName: peers"),
        either(c->image, "etcd:v3.6.4"), either(c->command, SOUND),
        either(c->flags, ""), either(c->env, ""), either(c->kind, "readinessProbe"),
        either(c->probe, "null"), either(c->containers, ""), either(c->file, ""),
        either(c->peers, HIDES ", publishNotReadyAddresses: true"));
    const char *path = design_test_file("kv.yaml", text);
    const int code = design_test_load(&path, 1, nullptr, 0, 0);

    sim_arena_clear(&arena);
    design_test_clean();
    return code == 0 ? design_test.design.main : nullptr;
}

#define ALONE  HA_PASSES_ALONE, false
#define QUORUM HA_PASSES_WITH_QUORUM, false
#define UNSEEN HA_PASSES_WITH_QUORUM, true
#define ALL    HA_PASSES_WITH_ALL, false
#define NEVER  HA_PASSES_NEVER, false

static const struct {
    enum ha_probe_passes passes;
    bool is_unsure;
    struct cluster cluster;
} probe_rows[] = {
    {ALONE, {.probe = "{tcpSocket: {port: 2379}}"}},
    {NEVER, {.probe = "{tcpSocket: {port: 2378}}"}},
    {QUORUM, {.probe = GET("/health", client)}},
    {QUORUM, {.probe = GET("/livez", 2379)}},
    {QUORUM, {.probe = "{grpc: {port: 2379}}"}},
    {NEVER, {.probe = GET("/healthz", 2379)}},
    {NEVER, {.probe = GET("/health", 2380)}},
    {ALONE, {.probe = GET("/version", 2380)}},
    {NEVER, {.probe = GET("/health", 2381)}},
    {UNSEEN, {.probe = GET("/health", 2381), .containers = SIDECAR}},
    {NEVER, {.probe = GET("/readyz", 2379), .image = "etcd:v3.5.10"}},
    {QUORUM, {.probe = GET("/readyz", 2379), .image = "etcd:v3.5.11"}},
    {NEVER, {.probe = GET("/readyz", 2379), .image = "etcd:3.4.28-0"}},
    {QUORUM, {.probe = GET("/readyz", 2379), .image = "etcd:3.4"}},
    /* listeners */
    {QUORUM, {.flags = METRICS, .probe = GET("/readyz", 2381)}},
    {ALONE, {.flags = METRICS, .probe = GET("/livez", 2381)}},
    {ALONE, {.flags = METRICS, .probe = GET("/health?serializable=true", 2381)}},
    {NEVER, {.flags = METRICS, .probe = GET("/version", 2381)}},
    {NEVER, {.flags = METRICS, .probe = "{grpc: {port: 2381}}"}},
    {NEVER,
     {.flags = "'--listen-metrics-urls=http://127.0.0.1:2381'",
      .probe = GET("/health", 2381)}},
    {NEVER, {.flags = SPLIT, .probe = GET("/health", 2379)}},
    {QUORUM, {.flags = SPLIT, .probe = GET("/health", 2378)}},
    /* TLS */
    {NEVER, {.probe = GET_TLS}},
    {QUORUM, {.flags = TLS, .probe = GET_TLS}},
    {NEVER, {.flags = TLS, .probe = GET("/health", 2379)}},
    {NEVER, {.flags = TLS, .probe = "{grpc: {port: 2379}}"}},
    {NEVER, {.flags = TLS ", --client-cert-auth", .probe = GET_TLS}},
    {QUORUM, {.flags = TLS ", --client-cert-auth=false", .probe = GET_TLS}},
    {NEVER,
     {.flags = TLS,
      .env = "{name: ETCD_TRUSTED_CA_FILE, value: /a}",
      .probe = GET_TLS}},
    {QUORUM, {.flags = "--client-cert-auth", .probe = GET("/health", 2379)}},
    /* commands */
    {QUORUM, {.probe = CTL("endpoint, health")}},
    {ALONE, {.probe = CTL("version")}},
    {NEVER, {.flags = TLS, .probe = CTL("endpoint, health")}},
    {NEVER, {.flags = TLS ", --client-cert-auth", .probe = CTL("--cacert=/a, get, a")}},
    {QUORUM,
     {.flags = TLS ", --client-cert-auth",
      .env = "{name: ETCDCTL_CERT, value: /a}",
      .probe = CTL("get, a")}},
    {NEVER,
     {.flags = "'--listen-client-urls=http://$(IP):2379'", .probe = CTL("get, a")}},
    {QUORUM,
     {.flags = "'--listen-client-urls=http://$(IP):2379'",
      .probe = SHELL("etcdctl --endpoints=$IP:2379 get a")}},
    {UNSEEN, {.flags = TLS, .probe = SHELL(". /env; etcdctl get a")}},
    {UNSEEN, {.flags = TLS, .probe = SHELL("etcdctl $FLAGS get a")}},
    {ALL, {.probe = CTL("endpoint, health, --cluster")}},
    {ALL, {.probe = CTL("cluster-health")}},
    {ALL, {.probe = CTL("'--endpoints=a:2379,b:2379', endpoint, status")}},
    {UNSEEN, {.probe = CTL("'--endpoints=a:2379,b:2379', get, a")}},
    {ALL,
     {.env = "{name: ETCDCTL_ENDPOINTS, value: 'a:2379,b:2379'}",
      .probe = CTL("endpoint, health")}},
    {ALL,
     {.probe =
          SHELL("ETCDCTL_API=3 etcdctl endpoint health --cluster >a 2>&1 || exit 1")}},
    {ALL,
     {.probe = "{exec: {command: [/in/file]}}",
      .file = "set -e\\netcdctl endpoint health --cluster\\n"}},
    {HA_PASSES_WITH_ALL,
     true,
     {.probe = SHELL("etcdctl endpoint health --cluster | grep ok")}},
    {HA_PASSES_WITH_ALL, true, {.probe = CTL("'--endpoints=kv-0.peers:2379', get, a")}},
    {UNSEEN, {.probe = "{exec: {command: [/opt/check.sh]}}"}},
    {NEVER, {.probe = SHELL("etcdctl get a"), .image = "coreos/etcd:v3.5.7"}},
    {QUORUM, {.probe = SHELL("etcdctl get a"), .image = "coreos/etcd:v3.5.6"}},
    /* the Services of the peers */
    {NEVER, {.peers = HIDES, .probe = GET("/health", 2379)}},
    {NEVER, {.peers = "type: ClusterIP", .probe = GET("/health", 2379)}},
    {NEVER, {.peers = HIDES, .probe = GET("/health", 2379), .kind = "startupProbe"}},
    {QUORUM, {.peers = HIDES, .probe = GET("/health", 2379), .kind = "livenessProbe"}},
    {ALONE, {.peers = HIDES, .probe = "{tcpSocket: {port: 2379}}"}},
    {QUORUM, {.peers = HIDES, .probe = GET("/health", 2379), ONE_MEMBER}},
    {HA_PASSES_NEVER,
     true,
     {.peers = HIDES, .probe = "{exec: {command: [/opt/check.sh]}}"}},
    {NEVER,
     {.peers = HIDES,
      .probe = GET("/health", 2379),
      .command = "sh, -c, 'a; etcd " MEMBERS("$SET") "'"}},
    /* A sketch has no listener to compare with. */
    {QUORUM, {.command = "etcd, " NAMED, .probe = GET_TLS}}};

Test(working_etcd, a_probe_passes_by_its_request_and_the_listeners)
{
    for (size_t i = 0; i < sizeof(probe_rows) / sizeof(*probe_rows); i++) {
        const struct cluster *c = &probe_rows[i].cluster;
        const struct ha_workload *w = load(c);
        enum ha_probe_kind kind = HA_READINESS;

        cr_assert_not_null(w, "row %zu: %s", i, design_test.err.message);
        while (strcmp(ha_probe_keys[kind], either(c->kind, "readinessProbe")) != 0) {
            kind++;
        }
        cr_expect_eq(w->probes.etcd->of[kind].passes, probe_rows[i].passes,
                     "row %zu: %s", i, c->probe);
        cr_expect_eq(w->probes.etcd->of[kind].is_unsure, probe_rows[i].is_unsure,
                     "row %zu: %s", i, c->probe);
    }
}

Test(working_etcd, a_probe_that_asks_every_member_needs_them_or_is_a_doubt)
{
    static const struct {
        uint32_t needed, n_doubts;
        struct cluster cluster;
    } rows[] = {{0, 0, {.probe = CTL("endpoint, health")}},
                {3, 0, {.probe = CTL("cluster-health")}},
                {3, 0, {.probe = CTL("cluster-health"), .kind = "livenessProbe"}},
                {0, 1, {.probe = CTL("cluster-health"), .kind = "startupProbe"}},
                {0, 1, {.probe = SHELL("etcdctl cluster-health | grep ok")}},
                {0, 1, {.probe = SHELL("/opt/check.sh"), .peers = HIDES}}};

    for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++) {
        cr_assert_not_null(load(&rows[i].cluster), "row %zu", i);
        cr_expect_eq(design_test.design.program[0].needed, rows[i].needed, "row %zu",
                     i);
        cr_expect_eq(design_test.design.n_guesses, rows[i].n_doubts, "row %zu", i);
    }
}

Test(working_etcd, a_new_probe_gets_a_port_on_which_it_passes)
{
    static const struct {
        uint16_t port;
        struct cluster cluster;
    } rows[] = {{2379, {}},
                {2378, {.flags = SPLIT}},
                {0, {.flags = TLS}},
                {2381, {.flags = TLS ", " METRICS}},
                {0, {.flags = "'--listen-client-http-urls=http://localhost:2378'"}},
                {2379, {.command = "etcd, " NAMED}},
                {0, {.command = "etcd, --cert-file=/a, " NAMED}},
                {0, {.command = "/opt/start.sh"}}};

    for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++) {
        const struct ha_workload *w = load(&rows[i].cluster);

        cr_assert_not_null(w, "row %zu: %s", i, design_test.err.message);
        cr_expect_eq(w->probes.health_port, rows[i].port, "row %zu", i);
    }
}

#define WORKS nullptr

static const struct {
    const char *refusal; /* a part of the message */
    struct cluster cluster;
} option_rows[] = {
    {WORKS, {}},
    /* arguments */
    {"no flag --quota-bytes", {.flags = "--quota-bytes=1"}},
    {WORKS, {.flags = "--later, a", .image = "etcd:v3.99.0"}},
    {WORKS, {.flags = "--later=1", .image = "etcd:latest"}},
    {"no flag --enable-v2", {.flags = "--enable-v2"}},
    {WORKS, {.flags = "--enable-v2", .image = "etcd:v3.5.9"}},
    {"is no flag", {.flags = "--pre-vote, 'false'"}},
    {"blank", {.flags = "'--data-dir /data'"}},
    {"needs a value", {.flags = "--data-dir"}},
    {"both --name", {.env = "{name: ETCD_NAME, value: a}"}},
    {"bytes",
     {.command = "sh, -c, 'umask 077; exec etcd --quota-backend-bytes \"8G\" >a'"}},
    {"bytes",
     {.command = "etcd, --config-file=/in/file", .file = "quota-backend-bytes: 8G\\n"}},
    {WORKS,
     {.command = "etcd, --config-file=/in/file",
      .file = "quota-backend-bytes: 8e9\\n"}},
    /* a forced cluster */
    {"--force-new-cluster", {.flags = "--force-new-cluster"}},
    {"--force-new-cluster", {.env = "{name: ETCD_FORCE_NEW_CLUSTER, value: '1'}"}},
    {WORKS, {.flags = "--force-new-cluster=false"}},
    {WORKS, {.env = "{name: ETCD_FORCE_NEW_CLUSTER, value: t}", ONE_MEMBER}},
    {WORKS,
     {.command = "sh, -c, 'if a; then etcd; else etcd --force-new-cluster; fi'"}},
    /* addresses */
    {"--listen-client-urls is",
     {.flags = "'--listen-client-urls=http://127.0.0.1:2379'"}},
    {WORKS,
     {.flags = "'--listen-client-urls=http://127.0.0.1:2379'", .containers = SIDECAR}},
    {"--listen-client-urls is", {.command = "etcd, " NAMED ", " PEERS ", " OWN_URL}},
    {"--listen-peer-urls is",
     {.command = "etcd, " NAMED ", " OWN_URL ", " CLIENTS ", " ADVERTISE}},
    {"peer-urls is",
     {.command = "etcd, " NAMED ", " PEERS ", " CLIENTS ", " ADVERTISE}},
    {"alone", {.command = "etcd, " NAMED ", " PEERS ", " OWN_URL ", " CLIENTS}},
    {"IP address", {.flags = "'--listen-peer-urls=http://$(POD).peers:2380'"}},
    {"no certificate", {.flags = "'--listen-client-urls=https://0.0.0.0:2379'"}},
    {WORKS, {.flags = "'--listen-client-urls=https://0.0.0.0:2379', --auto-tls"}},
    {"Service kv", {.flags = "'--listen-client-urls=http://0.0.0.0:4001'"}},
    /* the list of members */
    {"pod kv-3", {.set = "replicas: 3, serviceName: peers, ordinals: {start: 1}"}},
    {"pod kv-0", {.flags = "'--name=$(UNSET)'"}},
    {"pod kv-0", {.flags = "'--name=${POD}'"}},
    {"pod kv-0", {.command = "sh, -c, 'etcd --name a-$HOSTNAME " MEMBERS("peers") "'"}},
    {WORKS, {.command = "sh, -c, 'etcd --name ${HOSTNAME} " MEMBERS("peers") "'"}},
    {WORKS,
     {.flags = "'--name=$(A)'", .env = "{name: A, valueFrom: {secretKeyRef: {}}}"}},
    {"same --name", {.flags = "--name=kv-0"}},
    {"another port", {.flags = "'--listen-peer-urls=http://0.0.0.0:7001'"}},
    {"another port",
     {.flags = "'--initial-advertise-peer-urls=https://$(POD).peers:2380'"}},
    {"DNS name", {.flags = "'" MEMBERS("peer") "'"}},
    {WORKS, {.flags = "'" MEMBERS("peers.data.svc.cluster.local") "'"}},
    {WORKS, {.flags = "'" MEMBERS("example.org") "'"}}};

Test(working_etcd, every_pod_must_be_able_to_join_and_serve)
{
    for (size_t i = 0; i < sizeof(option_rows) / sizeof(*option_rows); i++) {
        const char *expected = option_rows[i].refusal;
        const bool works = load(&option_rows[i].cluster) != nullptr;
        const char *message = works ? "" : design_test.err.message;

        cr_expect_eq(works, expected == WORKS, "row %zu: %s", i, message);
        cr_expect(expected == WORKS || (strstr(message, expected) != nullptr &&
                                        design_test.err.line > 0),
                  "row %zu: %s", i, message);
    }
}

Test(working_etcd, pre_vote_is_the_default_from_3_5_on)
{
    static const struct {
        bool lacks_prevote;
        struct cluster cluster;
    } rows[] = {{true, {.image = "etcd:v3.4.37"}},
                {false, {.image = "etcd:v3.4.37", .flags = "--pre-vote"}},
                {false, {.image = "etcd:3.5.0-0"}},
                {false, {.image = "etcd"}}};

    for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++) {
        cr_assert_not_null(load(&rows[i].cluster), "row %zu", i);
        cr_expect_eq(design_test.design.program[0].lacks_prevote, rows[i].lacks_prevote,
                     "row %zu", i);
    }
}
