/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Which settings show that an etcd has no peers. */
#include <criterion/criterion.h>
#include <string.h>

#include "models/readers/apps/app_etcd.h"

#define OBJECTS                                                                        \
    "[{kind: Deployment, spec: {template: {spec: {containers: [{image: etcd, %s}],"    \
    "  volumes: [{configMap: {name: seen}}]}}}},"                                      \
    " {kind: ConfigMap, metadata: {name: seen}, data: {%s}}]"

static const struct {
    bool lacks_peers;
    const char *container, *config;
} rows[] = {
    {true, "", ""},
    {true, "command: [/bin/etcd, --initial-cluster-token=a]", ""},
    {true, "args: [--initial-cluster, 'a=http://a:2380']", ""},
    {true, "args: ['--initial-cluster=$(NAME)=http://$(IP):2380']", ""},
    {true, "command: [sh, -c, 'exec etcd --name=a']", ""},
    {true, "envFrom: [{configMapRef: {name: seen}}]", "ETCD_NAME: a"},
    {true, "args: [--config-file=/a]", "a: \"listen-client-urls: http://a\\n\""},
    {false, "args: ['--initial-cluster=a=http://a:2380,b=http://b:2380']", ""},
    {false, "args: ['--initial-cluster=$(PEERS)']", ""},
    {false, "args: [--discovery-srv=example.org]", ""},
    {false, "args: [--initial-cluster-state=existing]", ""},
    {false, "args: [--config-file=/a]", ""},
    {false, "command: [/scripts/setup.sh]", ""},
    {false, "command: [sh, -c, '. /peers; etcd']", ""},
    {false, "command: [sh, -c, 'etcd $FLAGS']", ""},
    {false, "env: [{name: ETCD_INITIAL_CLUSTER, valueFrom: {secretKeyRef: {}}}]", ""},
    {false, "envFrom: [{configMapRef: {name: unseen}}]", ""},
    {false, "envFrom: [{configMapRef: {name: seen}}]", "ETCD_DISCOVERY: 'http://a'"}};

Test(etcd_peers, only_visible_settings_make_an_etcd_standalone)
{
    struct sim_arena arena;

    sim_arena_init(&arena);
    for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++) {
        const char *text =
            sim_arena_printf(&arena, OBJECTS, rows[i].container, rows[i].config);
        struct ha_app_objects objects;
        struct ha_docs docs;

        cr_assert_eq(ha_docs_parse(&arena, "row", text, strlen(text), &docs, NULL), 0);
        ha_app_index(&objects, &arena, docs.doc[0]);
        cr_expect_eq(ha_etcd_lacks_peers(&arena, &objects, docs.doc[0]->item[0]),
                     rows[i].lacks_peers, "%s", text);
    }
    sim_arena_clear(&arena);
}
