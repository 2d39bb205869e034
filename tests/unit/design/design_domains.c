/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reading `domains:`: who belongs where, also after what-ifs, and what is refused. */
#include <criterion/criterion.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#include "models/design/identity/fingerprint.h"
#include "models/host/domains.h"
#include "models/host/node_edit.h"
#include "models/text/phrases.h"
#include "tests/support/design_support.h"

#define PLANE "apiVersion: nines/v1\nkind: ControlPlane\n"
#define HOST  "apiVersion: nines/v1\nkind: Host\ndrain: {surge: false}\n"
#define VMS   PLANE "zones: {a: [m1, m2, m3]}\n"
#define ESX   VMS "domains: [{name: hv, members: {esx1: [m1, m2], esx2: [m3]}}]\n"
#define LABELLED                                                                       \
    HOST "zones: [a]\nnodes:\n- {name: n1, labels: {r: x}}\n"                          \
         "- {name: n2, labels: {r: x}}\n- {name: n3, labels: {r: y}}\n"
#define RACK "labels: {" HA_RACK_LABEL ": r1}"

#define TEXT(...) sim_arena_printf(&arena, __VA_ARGS__)

static struct sim_arena arena;

static void done(void)
{
    ha_design_release(&design_test.design);
    design_test_clean();
    sim_arena_clear(&arena);
}

static int try(const char *text, const char *set, int32_t replicas)
{
    static int n; /* a path is read once a process */
    const char *file = design_test_file(TEXT("domains-%d.yaml", n++), text);

    ha_design_release(&design_test.design);
    return design_test_load(&file, 1, &set, set != nullptr, replicas);
}

static const struct ha_host *load(const char *text, const char *set, int32_t replicas)
{
    cr_assert_eq(try(text, set, replicas), 0, "%s: %s", text, design_test.err.message);
    return &design_test.design.host;
}

/* Returns "esx1: m1 m2; esx2: m3;" for the first domain. */
static const char *layout_of(const struct ha_host *host)
{
    const char *text = "";

    for (uint32_t m = 0; m < host->domain[0].n_members; m++) {
        text = TEXT("%s%s%s:", text, m > 0 ? " " : "", host->domain[0].member[m].name);
        for (uint32_t n = 0; n < host->n_nodes + host->n_spares; n++) {
            const struct ha_host_node *node = ha_host_node_at(host, n);
            const struct ha_members own = ha_members_of(node, 0);

            for (uint32_t i = 0; i < own.n; i++) {
                text = own.index[i] == m ? TEXT("%s %s", text, node->name) : text;
            }
        }
        text = TEXT("%s;", text);
    }
    return text;
}

static const struct {
    const char *text, *set;
    int32_t replicas;
    const char *layout;
} layouts[] = {
    {ESX, nullptr, 0, "esx1: m1 m2; esx2: m3;"},
    /* Other sizes keep the hardware, and fill its emptiest member. */
    {ESX, nullptr, 1, "esx1: m1; esx2:;"},
    {ESX, nullptr, 5, "esx1: m1 m2 a2; esx2: m3 a1;"},
    /* A count that repeats today's changes nothing. */
    {VMS "domains: [{name: hv, members: {esx1: [m1, m2, m3], esx2: []}}]",
     "domains[hv].count=2", 0, "esx1: m1 m2 m3; esx2:;"},
    {ESX, "host.domains[hv].count=3", 0, "esx1: m1; esx2: m2; hv3: m3;"},
    {ESX, "host.domains[hv].count=1", 0, "esx1: m1 m2 m3;"},
    {VMS "domains: [{name: hv, members: {hv3: [m1, m2], b: [m3]}, count: 3}]", nullptr,
     0, "hv3: m1; b: m2; hv4: m3;"},
    {ESX "witness: w\n", nullptr, 0, nullptr},
    {ESX, "witness=w", 0, "esx1: m1 m2; esx2: m3; w-hv1: w1; w-hv2:;"},
    {PLANE, "host.domains[hv].count=2", 0, "hv1: a1 a3; hv2: a2;"},
    {PLANE "zones: [a, b]\nnodes: 5\ndomains: [{name: hv, count: 2}]", nullptr, 0,
     "a-hv1: a1 a3; a-hv2: a2; b-hv1: b1; b-hv2: b2;"},
    /* A new machine has two feeds if the others have. */
    {VMS "domains: [{name: feed, members: {A: [m1, m2, m3], B: [m1, m2, m3]}}]",
     nullptr, 4, "A: m1 m2 m3 a1; B: m1 m2 m3 a1;"},
    {LABELLED, "host.domains[rack].label=r", 0, "x: n1 n2; y: n3;"},
    {LABELLED "whatIf: {nodes: 4}", "domains[rack].label=r", 0,
     "x: n1 n2; y: n3 new-a1;"},
    {LABELLED "extraNodes: 1", "domains[rack].label=r", 0, "x: n1 n2; y: n3 extra-a1;"},
    {LABELLED "whatIf: {zones: 2}", "domains[rack].label=r", 0,
     "x: n1 n2; y: n3; zone-2-rack1: new-zone-21 new-zone-23; zone-2-rack2: "
     "new-zone-22;"},
    /* A new node has a host name of its own. */
    {LABELLED "whatIf: {nodes: 4}", "domains[hv].label=kubernetes.io/hostname", 0,
     "n1: n1; n2: n2; n3: n3; new-a1: new-a1;"},
    /* A node leaves the fullest member. */
    {LABELLED "whatIf: {nodes: 2}", "domains[rack].label=r", 0, "x: n1; y: n3;"},
    /* With a count, a node may lack the label. */
    {LABELLED "- {name: n4}\n", "domains[rack].label=r,domains[rack].count=2", 0,
     "x: n1 n2; y: n3 n4;"},
    /* One file server serves all zones, also a new one. */
    {HOST "zones: [a]\nnodePools: [{count: 1}]\nwhatIf: {zones: 2}\nnfsServer: single",
     nullptr, 0, "file-server: a1 zone-21;"},
    /* Each pool is spread, and a spare comes after the nodes. */
    {HOST "zones: [a]\nnodes:\n- {name: p1, pool: p}\n- {name: q1, pool: q}\n"
          "- {name: p2, pool: p}\n- {name: q2, pool: q}\n",
     "domains[rack].count=2", 0, "rack1: p1 q1; rack2: p2 q2;"},
    {HOST "zones: [a]\nnodePools: [{count: 3, maxCount: 4}]", "domains[rack].count=2",
     0, "rack1: a1 a3; rack2: a2 a-spare1;"},
    {HOST "zones: [a, b]\nnodePools: [{count: 1}]\nwhatIf: {zones: 1, nodes: 2}",
     "domains[rack].count=2", 0, "rack1: a1; rack2: a2;"},
    /* A pool whose label names its rack grows there. */
    {HOST "zones: [a]\nnodePools:\n- {name: p, count: 2, maxCount: 3, labels: {r: x}}\n"
          "- {name: q, count: 1, labels: {r: y}}\nwhatIf: {addNodes: {p: 1}}",
     "domains[rack].label=r", 0, "x: p-a1 p-a2 p-a3; y: q-a1;"},
    /* A datastore of several zones serves a new one too. */
    {HOST "zones: [a, b]\nnodePools: [{count: 1}]\nwhatIf: {zones: 3}\n"
          "domains: [{name: array, members: {san: [a1, b1]}}]",
     nullptr, 0, "san: a1 b1 zone-31;"},
    /* The usual rack label needs no item, and its values repeat in each zone. */
    {HOST "nodes:\n- {name: n1, zone: a, " RACK "}\n- {name: n2, zone: b, " RACK "}\n"
          "- {name: n3, zone: b}\n",
     nullptr, 0, "a-r1: n1; b-r1: n2;"},
    {HOST "nodes:\n- {name: n1, zone: a, labels: {f: A}}\n"
          "- {name: n2, zone: b, labels: {f: A}}\n",
     "domains[feed].label=f", 0, "A: n1 n2;"},
};

Test(design_domains, each_node_gets_its_members, .fini = done)
{
    for (size_t i = 0; i < sizeof(layouts) / sizeof(*layouts); i++) {
        const char *rates = "domains[0].mtbf=1y,domains[0].mttr=1h";
        const bool is_implied =
            layouts[i].set == nullptr && strstr(layouts[i].text, "domains") == nullptr;
        const char *set =
            layouts[i].set != nullptr ? TEXT("%s,%s", layouts[i].set, rates) : rates;

        if (layouts[i].layout == nullptr) {
            cr_expect_neq(try(layouts[i].text, set, 0), 0, "row %zu", i);
            continue;
        }
        const char *layout = layout_of(
            load(layouts[i].text, is_implied ? nullptr : set, layouts[i].replicas));

        cr_expect_str_eq(layout, layouts[i].layout, "row %zu: %s", i, layout);
    }
}

Test(design_domains, the_numbers_and_labels_are_read, .fini = done)
{
    const struct ha_host *host =
        load(PLANE "domains:\n- {name: rack, count: 2, label: x/rack}\n"
                   "- {name: array, count: 1, effect: disks, mtbf: 3y, mttr: 6h,\n"
                   "   restartAfter: 90s, price: 400/month}\n",
             nullptr, 0);
    const struct ha_domain *rack = &host->domain[ha_host_find_domain(host, "rack")];
    const struct ha_domain *array = &host->domain[1];

    cr_expect(isnan(rack->mtbf_s) && isnan(rack->member[0].price_usd_month));
    cr_expect(isinf(rack->restart_after_s) && rack->effect == HA_DOMAIN_POWER);
    cr_expect_str_eq(ha_node_label(host->node[1].object, "x/rack"), "rack2");
    cr_expect_eq(host->node[0].members, host->node[2].members);
    cr_expect_neq(host->node[0].members, host->node[1].members);
    cr_expect(array->effect == HA_DOMAIN_DISKS && array->mttr_s == 6 * 3600);
    cr_expect(array->restart_after_s == 90 && array->member[0].price_usd_month == 400);
}

Test(design_domains, every_key_that_acts_is_in_the_fingerprint, .fini = done)
{
    static const char *const sets[] = {
        "mtbf=1y",         "mtbf=2y",
        "mttr=2h",         "effect=network",
        "restartAfter=1m", "label=x/host",
        "count=3",         "members.esx1={m1},domains[hv].members.esx2={m2,m3}"};
    uint64_t seen[sizeof(sets) / sizeof(*sets)];

    for (size_t i = 0; i < sizeof(sets) / sizeof(*sets); i++) {
        (void)load(
            ESX,
            TEXT("domains[hv].mtbf=1y,domains[hv].mttr=1h,domains[hv].%s", sets[i]), 0);
        /* The typed fingerprint does not see the trees. */
        seen[i] = ha_fingerprint_typed(&design_test.design);
        for (size_t k = 0; k < i; k++) {
            cr_expect_neq(seen[i], seen[k], "%s", sets[i]);
        }
    }
}

static const struct {
    const char *text, *message, *hint;
} faults[] = {
    {VMS "domains: [{name: rack, members: {x: [m1, m2, m4]}}]", "no node called \"m4\"",
     "m1, m2, m3"},
    {VMS "domains: [{name: rack, members: {x: [m1], y: [m2]}}]", "\"m3\" is in no rack",
     "x, y"},
    {VMS "domains: [{name: rack, members: {x: [m1, m1]}}]", "listed twice", ""},
    {VMS "domains: [{name: rack, members: {x: m1}}]", "a list of nodes", ""},
    {VMS "domains: [{name: rack, members: [m1]}]", "the nodes of each rack", ""},
    {VMS "domains: [{name: rack, members: {'x,y': [m1]}}]", "without commas", ""},
    {VMS "domains: [{name: rack, label: r, members: {x: [m1], y: [m1]}}]", "one value",
     ""},
    {PLANE "zones: [a, b]\ndomains: [{name: rack, members: {x: []}}]",
     "zone is unknown", "count"},
    {LABELLED "domains: [{name: rack, label: r, members: {x: [n1, n2, n3]}}]",
     "has the label r=y", ""},
    {LABELLED "domains: [{name: rack, label: rr}]", "no node has the label", ", r"},
    {LABELLED "- {name: n4}\ndomains: [{name: rack, label: r}]", "\"n4\" is in no rack",
     "x, y"},
    {VMS "domains: [{name: rack}]", "which nodes belong together", "count"},
    {VMS "domains: [{name: a b, count: 2, price: 1/h}]", "letters, digits", ""},
    {VMS "domains: [{name: rack, count: 2, label: a b}]", "the key of a node label",
     ""},
    {VMS "domains: [{name: rack, count: 2, label: topology.kubernetes.io/zone}]",
     "Kubernetes sets", ""},
    {VMS "domains: [{name: a, count: 2, label: x}, {name: b, count: 3, label: x}]",
     "has this label already", ""},
    {VMS "domains: [{count: 2}]", "needs a name", ""},
    {VMS "domains: [{name: zone, count: 2}]", "already uses", ""},
    {VMS "domains: [{name: a/b, count: 2}]", "letters, digits", ""},
    {VMS "domains: [{name: rack, count: 2}, {name: rack, count: 3}]", "two domains",
     ""},
    {VMS "domains: [{name: rack, count: 2, mtbf: 0s}]", "more than 0", ""},
    {VMS "domains: [{name: rack, count: 2, mttr: none}]", "more than 0", ""},
    {VMS "domains: [{}, {}, {}, {}, {}, {}, {}]", "more than 6", ""},
    {PLANE "zones: [a, b]\ndomains: [{name: rack, count: 2501}]", "limit is 5000", ""},
    {VMS "domains: [{name: rack, count: 2}]\n---\n" HOST "domains: []", "given twice",
     ""},
};

Test(design_domains, faults_have_a_place_and_the_known_names, .fini = done)
{
    for (size_t i = 0; i < sizeof(faults) / sizeof(*faults); i++) {
        const struct sim_err *err = &design_test.err;

        cr_expect_eq(try(faults[i].text, nullptr, 0), -SIM_ERR_INPUT, "row %zu", i);
        cr_expect_gt(err->line, 2, "row %zu", i);
        cr_expect_not_null(strstr(err->message, faults[i].message), "row %zu: %s", i,
                           err->message);
        cr_expect_not_null(strstr(err->hint, faults[i].hint), "row %zu: %s", i,
                           err->hint);
    }
}

Test(design_domains, any_name_has_a_plural, .fini = done)
{
    static const char *const words[][2] = {
        {"rack", "racks"}, {"switch", "switches"}, {"chassis", "chassis"},
        {"bus", "buses"},  {"array", "arrays"},    {"battery", "batteries"},
        {"box", "boxes"}};

    for (size_t i = 0; i < sizeof(words) / sizeof(*words); i++) {
        cr_expect_str_eq(ha_plural(&arena, 2, words[i][0]), words[i][1]);
        cr_expect_str_eq(ha_plural(&arena, 1, words[i][0]), words[i][0]);
    }
}
