/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Which changes of unread input keep a change from passing. */
#include <criterion/criterion.h>

#include "models/advice/changes/review.h"
#include "tests/support/design_support.h"

#define OBJECT(version, kind, metadata, rest)                                          \
    "--- {apiVersion: " version ", kind: " kind ", metadata: {" metadata "}, " rest    \
    "}\n"
#define PODS(kind, spec, pod)                                                          \
    OBJECT("apps/v1", kind, "name: web, namespace: shop",                              \
           "spec: {" spec " template: {metadata: {labels: {app: web}}, spec: "         \
           "{containers: [{name: a, image: a}], " pod "}}}")
#define WEB(pod) PODS("Deployment", "", pod)
#define DISKS(replicas, class)                                                         \
    PODS("StatefulSet",                                                                \
         "replicas: " replicas ", volumeClaimTemplates: [{metadata: {name: a}}, "      \
         "{metadata: {name: b}, spec: {storageClassName: " class "}}],",               \
         "")
#define POLICY(metadata, spec)                                                         \
    OBJECT("networking.k8s.io/v1", "NetworkPolicy", "name: " metadata,                 \
           "spec: {" spec "}")
#define DENY        POLICY("deny", "podSelector: {}")
#define OPEN        POLICY("open", "ingress: [{}]")
#define FROM(peer)  POLICY("some", "ingress: [{from: [{" peer "}]}]")
#define RULE(rest)  OBJECT("a.io/v1", "Rule", "name: r", rest)
#define PLACES(key) "nodeSelector: {zone: " key "}"
#define SPACE(zone)                                                                    \
    OBJECT("v1", "Namespace",                                                          \
           "name: shop, annotations: {openshift.io/node-selector: " zone "}", "")
#define LUN(name)     "{name: " name ", iscsi: {lun: 0}}"
#define VALUES(class) "{controlPlane: {statefulSet: {runtimeClassName: " class "}}}"

static const struct {
    const char *before, *after;
    uint32_t n_harms;
} rows[] = {
    /* an object */
    {WEB(""), WEB("") DENY, 1},
    {WEB("") DENY, WEB(""), 0},
    {WEB("") DENY, DENY PODS("Deployment", "replicas: 3,", ""), 0},
    {WEB("") DENY, WEB("") POLICY("deny, labels: {a: b}", "podSelector: {}"), 0},
    {WEB("") DENY, WEB("") POLICY("deny", "policyTypes: [Egress]"), 1},
    {WEB("") FROM("podSelector: {}"), WEB("") FROM("ipBlock: {}"), 1},
    {WEB("") RULE("a: 1, " PLACES("a")), WEB("") RULE(PLACES("'a'") ", a: 1"), 0},
    {WEB("") RULE(PLACES("a")), WEB("") RULE(PLACES("b")), 1},
    {WEB("") RULE("match: a, image: 'a:1', " PLACES("a")),
     WEB("") RULE("match: a, image: 'a:2', " PLACES("a")), 0},
    {WEB("") SPACE("a"), WEB("") SPACE("b"), 1},
    /* what is harmless, or matters only for capacity */
    {WEB(""), WEB("") OPEN, 0},
    {WEB(""), WEB("") POLICY("deny, namespace: other", "podSelector: {}"), 0},
    {WEB("") RULE("title: a"), WEB("") RULE("title: b"), 0},
    {WEB(""), WEB("") RULE("spec: {containers: [{name: a, image: a}]}"), 0},
    /* policies add up */
    {WEB("") DENY OPEN, WEB("") DENY, 1},
    {WEB("") DENY, WEB("") DENY OPEN, 0},
    {WEB("") DENY FROM("podSelector: {}"), WEB("") DENY, 1},
    /* a field */
    {WEB(""), WEB("schedulerName: a") DENY, 2},
    {WEB("schedulerName: a"), WEB("schedulerName: b"), 1},
    {WEB("schedulerName: a"), PODS("Deployment", "replicas: 3,", "schedulerName: a"),
     0},
    {WEB("volumes: [" LUN("a") "]"), WEB("volumes: [{name: t}, " LUN("a") "]"), 0},
    {WEB("volumes: [" LUN("a") "]"), WEB("volumes: [" LUN("a") ", " LUN("b") "]"), 1},
    {DISKS("1", "a"), DISKS("2", "a"), 0},
    {DISKS("1", "a"), DISKS("1", "b"), 1},
    {VALUES("a"), VALUES("a"), 0},
    {VALUES("a"), VALUES("b"), 1}};

static void load(struct ha_design *design, const char *name, const char *text)
{
    const char *path = design_test_file(name, text);
    const struct ha_design_request request = {.n_files = 1, .file = &path};
    struct sim_err err = {};

    cr_assert_eq(ha_design_load(&request, design, &err), 0, "%s: %s", text,
                 err.message);
}

Test(unread_changes, only_a_new_or_altered_entry_is_a_harm)
{
    static struct ha_design before;
    static struct ha_design after;

    for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++) {
        struct ha_review review = {.arena = &after.arena};
        uint32_t n = 0;

        load(&before, "old.yaml", rows[i].before);
        load(&after, "new.yaml", rows[i].after);
        for (const struct ha_change_harm *harm =
                 ha_review_unread(&review, &before.account, &after.account, false);
             harm != nullptr; harm = harm->next) {
            n += harm->kind == HA_CHANGE_UNREAD_INPUT;
        }
        cr_expect_eq(n, rows[i].n_harms, "row %zu: %u", i, n);
        ha_design_release(&before);
        ha_design_release(&after);
        design_test_clean();
    }
}
