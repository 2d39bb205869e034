/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The rates of failure domains, and the entries that they replace. The on-prem
 * catalogue has 0.8 crashes and 0.08 breakages of a server a year, 0.1 rack failures,
 * and 0.2 partial zone outages that each hit 33% of the nodes. */
#include <criterion/criterion.h>
#include <math.h>
#include <string.h>

#include "models/design/identity/fingerprint.h"
#include "models/design/rates/domain_rates.h"
#include "models/design/rates/named_parts.h"
#include "sim/model.h"
#include "tests/support/design_support.h"

#define ROOM                                                                           \
    "apiVersion: nines/v1\nkind: ControlPlane\ncatalog: on-prem\n"                     \
    "zones: {room: [a, b, c]}\n"
#define DOMAIN(keys) ROOM "domains: [{members: {m: [a, b], n: [c]}, name: " keys "}]\n"
#define WITH(terms)  "---\napiVersion: nines/v1\nkind: Design\noverrides: {" terms "}\n"
#define ARRAY        DOMAIN("array, effect: disks, mtbf: 3y, mttr: 6h")

/* The means of lognormal repairs: the median times exp(sigma^2 / 2). */
constexpr double RACK_H = 2.5 * 1.27762;
constexpr double CRASH_H = 480.0 / 3600 * 1.27762;

static struct sim_arena arena;
static const struct ha_design *const design = &design_test.design;

static void done(void)
{
    ha_design_release(&design_test.design);
    design_test_clean();
    sim_arena_clear(&arena);
}

TestSuite(domain_rates, .fini = done);

static int try(const char *text)
{
    static int n; /* A path is read once a process. */
    const char *file =
        design_test_file(sim_arena_printf(&arena, "rates-%d.yaml", n++), text);

    ha_design_release(&design_test.design);
    const int code = design_test_load(&file, 1, nullptr, 0, 0);

    return code != 0 ? code : ha_named_parts_check(&design, 1, &design_test.err);
}

static void load(const char *text)
{
    cr_assert_eq(try(text), 0, "%s%s", text, design_test.err.message);
}

Test(domain_rates, the_first_member_has_these_rates)
{
    static const struct {
        const char *text;
        double outages, breakages, repair_h;
    } rows[] = {
        {DOMAIN("rack"), 0.1, 0, RACK_H},
        {DOMAIN("rack") WITH("inject: rack"), 0.1, 0, RACK_H},
        {DOMAIN("rack") WITH("rack.fail.rate: 2/y"), 2, 0, RACK_H},
        {DOMAIN("rack") WITH("rack.fail.duration: off"), 0, 0, 0},
        {DOMAIN("rack") WITH("failureRate: 3x"), 0.3, 0, RACK_H},
        {DOMAIN("rack, mtbf: 4y"), 0.25, 0, RACK_H},
        {DOMAIN("rack, mttr: 7h"), 0.1, 0, 7},
        {DOMAIN("feed, mtbf: none"), 0, 0, 0},
        /* A member's time beats its domain's, and a term beats the file. */
        {DOMAIN("feed, mtbf: 4y, mttr: 7h") WITH("feed.mtbf: 2y"), 0.5, 0, 7},
        {DOMAIN("feed") WITH("feed.mtbf/m: 1y, feed.mtbf: 2y, feed.mttr: 3h"), 1, 0, 3},
        {DOMAIN("feed, mtbf: 4y, mttr: 7h") WITH("feed.mttr/m: 1h"), 0.25, 0, 1},
        {DOMAIN("feed, mtbf: 4y, mttr: 7h") WITH("feed.mttr/n: 1h"), 0.25, 0, 7},
        /* A hypervisor is a server, whatever the terms do to the nodes' entries. */
        {DOMAIN("hypervisor"), 0.8, 0.08, CRASH_H},
        {DOMAIN("hypervisor") WITH("inject: hypervisor"), 0.8, 0.08, CRASH_H},
        {DOMAIN("hypervisor") WITH("failureRate: 2x"), 1.6, 0.16, CRASH_H},
        {DOMAIN("hypervisor, mtbf: 2y"), 0.42, 0.08, CRASH_H},
        {DOMAIN("hypervisor, mtbf: 20y"), 0.005, 0.045, CRASH_H},
        {DOMAIN("hypervisor, mtbf: 2y") WITH("inject: hypervisor"), 0.42, 0.08,
         CRASH_H},
        {DOMAIN("hypervisor, mtbf: 2y, mttr: 5h") WITH("inject: hypervisor"), 0.5, 0,
         5},
        {DOMAIN("hypervisor")
             WITH("node.mtbf: 2y, node.mttr: 5h, inject: [node, hypervisor]"),
         0.5, 0, 5},
        {DOMAIN("hypervisor") WITH("node.mtbf: 30d, node.mttr: 5h"), 0.8, 0.08, 5},
        {DOMAIN("hypervisor") WITH("node.mtbf: 2y, inject: hypervisor"), 0.8, 0.08,
         CRASH_H},
        {DOMAIN("hypervisor") WITH("node.mtbf: 2y"), 0.42, 0.08, CRASH_H}};

    for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++) {
        load(rows[i].text);
        const struct ha_member_rates rates =
            ha_member_rates(&design->catalog, design->host.domain, 0);

        cr_expect_float_eq(rates.outage.per_year, rows[i].outages, 1e-9, "row %zu", i);
        cr_expect_float_eq(rates.breakage.per_year, rows[i].breakages, 1e-9, "row %zu",
                           i);
        cr_expect_float_eq(rates.outage.repair.mean_s / 3600, rows[i].repair_h, 1e-4,
                           "row %zu", i);
    }
}

Test(domain_rates, only_a_hypervisor_without_an_mttr_lets_its_nodes_be_replaced)
{
    static const struct {
        const char *text;
        bool lets_nodes_go;
    } rows[] = {{DOMAIN("hypervisor"), true},
                {DOMAIN("hypervisor, mttr: 5h"), false},
                {DOMAIN("rack"), false}};

    for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++) {
        load(rows[i].text);
        cr_expect_eq(
            ha_member_rates(&design->catalog, design->host.domain, 0).lets_nodes_go,
            rows[i].lets_nodes_go, "row %zu", i);
    }
}

#define VOLUMES(class, terms)                                                          \
    "controlPlane: {statefulSet: {persistence: {volumeClaim: {storageClass: " class    \
        "}}}}\n---\nkind: Host\ncatalog: on-prem\nnfsServer: single\nstorageClasses: " \
        "[{name: nfs, provisioner: nfs.csi.k8s.io}, {name: ebs, provisioner: "         \
        "ebs.csi.aws.com}]\noverrides: {storage.outage.rate: 2/y, " terms "}\n"

Test(domain_rates, a_file_server_acts_only_on_its_own_volumes)
{
    static const struct {
        const char *text;
        bool acts;
    } rows[] = {{VOLUMES("nfs", ""), true},
                {VOLUMES("nfs", "inject: disk"), true},
                {VOLUMES("nfs", "inject: file-server"), true},
                {VOLUMES("nfs", "inject: node"), false},
                {VOLUMES("ebs", ""), false}};

    for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++) {
        load(rows[i].text);
        cr_expect_eq(ha_domain_acts(design, design->host.domain), rows[i].acts,
                     "row %zu", i);
    }
}

Test(domain_rates, a_file_server_replaces_no_outages_that_other_volumes_feel)
{
    load(VOLUMES("nfs", ""));
    cr_expect_eq(ha_domains_replace(design, HA_PARAM_STORAGE_OUTAGE_RATE).share, 1);
    load("{controlPlane: {backingStore: {etcd: {deploy: {enabled: true, statefulSet: "
         "{persistence: {volumeClaim: {storageClass: nfs}}}}}}}}\n---\n"
         "controlPlane: {statefulSet: {persistence: {volumeClaim: {enabled: true}}}}\n"
         "---\n" VOLUMES("ebs", ""));
    cr_expect(ha_domain_acts(design, design->host.domain));
    cr_expect_eq(ha_domains_replace(design, HA_PARAM_STORAGE_OUTAGE_RATE).share, 0);
}

static bool has_note(const char *words)
{
    for (uint32_t i = 0; i < design->notes.n; i++) {
        const char *text = design->notes.note[i].text;

        if (text != nullptr && strstr(text, words) != nullptr) {
            return true;
        }
    }
    return false;
}

#define SERVER "disk: network\n" WITH("storage.outage.rate: 2/y")

Test(domain_rates, a_domain_replaces_what_it_explains_and_says_so)
{
    static const enum ha_param rates[] = {
        HA_PARAM_NODE_HOST_FAIL_RATE, HA_PARAM_NODE_HW_PERM_RATE,
        HA_PARAM_ZONE_MINOR_RATE, HA_PARAM_STORAGE_OUTAGE_RATE};
    static const struct {
        const char *text;
        double left[4];    /* of these rates */
        const char *named; /* in a note; nullptr if nothing is replaced */
    } rows[] = {
        {DOMAIN("hypervisor"), {0, 0, 0.2, 0}, "node.host_fail"},
        {DOMAIN("hypervisor, mtbf: 9y"), {0, 0, 0.2, 0}, "node.hw_perm"},
        {DOMAIN("hypervisor, mtbf: none"), {0.8, 0.08, 0.2, 0}, nullptr},
        {DOMAIN("hypervisor") WITH("inject: node"), {0.8, 0.08, 0, 0}, nullptr},
        /* The nodes fail four times a year, and their hypervisors' share is 0.88. */
        {DOMAIN("hypervisor") WITH("node.mtbf: 0.25y"), {3.12, 0, 0.2, 0}, "some node"},
        {DOMAIN("hypervisor, mtbf: 2y") WITH("node.mtbf: 0.25y"),
         {3.92, 0.08, 0.2, 0},
         nullptr},
        {DOMAIN("hypervisor, effect: network, mtbf: 2y, mttr: 1h"),
         {0.8, 0.08, 0, 0},
         "zone.minor"},
        {DOMAIN("rack"), {0.8, 0.08, 0, 0}, "replace partial zone outages"},
        {DOMAIN("feed, mtbf: 2y, mttr: 1h"), {0.8, 0.08, 0, 0}, "feed failures"},
        {DOMAIN("rack, mtbf: 100y"), {0.8, 0.08, 0.2 - 0.01 / 0.33, 0}, "some partial"},
        {DOMAIN("rack, mtbf: 1000000y"), {0.8, 0.08, 0.2, 0}, nullptr},
        /* No node depends on one feed alone. */
        {ROOM "domains: [{name: feed, members: {A: [a, b, c], B: [a, b, c]}, mtbf: 1y,"
              " mttr: 1h}]",
         {0.8, 0.08, 0.2, 0},
         nullptr},
        {ARRAY SERVER, {0.8, 0.08, 0.2, 0}, "storage.outage"},
        {ARRAY "disk: local\n" WITH("storage.outage.rate: 2/y"),
         {0.8, 0.08, 0.2, 2},
         nullptr}};

    for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++) {
        load(rows[i].text);
        const struct ha_catalog *rest =
            ha_domains_catalog(&arena, design, &design->catalog);

        for (size_t k = 0; k < sizeof(rates) / sizeof(*rates); k++) {
            cr_expect_float_eq(ha_catalog_rate_per_year(rest, rates[k]),
                               rows[i].left[k], 1e-9, "row %zu: %s", i,
                               ha_param_key(rates[k]));
        }
        cr_expect_eq(has_note("counted twice"), rows[i].named != nullptr, "row %zu", i);
        cr_expect(rows[i].named == nullptr || has_note(rows[i].named), "row %zu", i);
    }
}

Test(domain_rates, a_domain_without_effect_is_named)
{
    load(ARRAY "disk: local\n");
    cr_expect(has_note("array failures have no effect"));
    load(ARRAY);
    cr_expect(!has_note("no effect"));
    cr_expect(has_note("assumed to be on the array"));
    load(DOMAIN("array, effect: disks, mtbf: none"));
    cr_expect(!has_note("assumed to be on the array"));
    load(DOMAIN("rack, mtbf: 1y") WITH("inject: node"));
    cr_expect(has_note("the rack rates have no effect"));
}

Test(domain_rates, missing_rates_and_unknown_names_are_refused_at_their_place)
{
    static const struct {
        const char *text, *message, *hint;
        int line;
    } rows[] = {
        {DOMAIN("feed"), "no MTBF and no MTTR", "--mtbf feed=", 5},
        {DOMAIN("feed, mtbf: 1y"), "has no MTTR", "--mttr feed=", 5},
        {DOMAIN("feed, mttr: 1h"), "has no MTBF;", "--mtbf feed=", 5},
        {DOMAIN("feed, mttr: 1h") WITH("feed.mtbf/m: 1y"), "has no MTBF;", "", 5},
        {DOMAIN("rack") WITH("rak.mtbf: 1y"), "domain \"rak\"", "zone, rack", 9},
        {DOMAIN("rack") WITH("inject: [node, rak]"), "domain \"rak\"", "pod, disk", 9},
        {DOMAIN("rack") WITH("rack.mttr/o: 1h"), "rack \"o\"", "m and n", 9}};

    for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++) {
        cr_expect_eq(try(rows[i].text), -SIM_ERR_INPUT, "row %zu", i);
        cr_expect(strstr(design_test.err.message, rows[i].message), "row %zu: %s", i,
                  design_test.err.message);
        cr_expect(strstr(design_test.err.hint, rows[i].hint), "row %zu: %s", i,
                  design_test.err.hint);
        cr_expect_eq((int)design_test.err.line, rows[i].line, "row %zu", i);
    }
}

static uint64_t fingerprint_of(const char *text)
{
    load(text);
    return ha_fingerprint_typed(design);
}

Test(domain_rates, a_store_tells_rates_apart_only_where_they_act)
{
    const uint64_t racks = fingerprint_of(DOMAIN("rack"));

    cr_expect_neq(fingerprint_of(DOMAIN("rack") WITH("rack.fail.rate: 1/y")), racks);
    cr_expect_neq(fingerprint_of(DOMAIN("rack") WITH("rack.mttr/n: 1h")), racks);
    cr_expect_neq(fingerprint_of(DOMAIN("rack") WITH("inject: [node, rack]")),
                  fingerprint_of(DOMAIN("rack") WITH("inject: node")));
    cr_expect_eq(fingerprint_of(ROOM WITH("rack.fail.rate: 1/y")),
                 fingerprint_of(ROOM));
}
