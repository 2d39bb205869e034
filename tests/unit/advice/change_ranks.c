/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The order of the recommended changes, on given designs. */
#include <criterion/criterion.h>

#include "models/advice/closing/change_order.h"

#define SPREADS .role = HA_MINOR_FIX, .aim = HA_SPREADS_PODS, .n_pods = 3
#define AVOIDS  .role = HA_MINOR_FIX, .aim = HA_AVOIDS_SPOT, .n_pods = 3

Test(change_ranks, each_change_waits_for_what_it_needs)
{
    static const struct {
        const char *what;
        enum ha_change_rank rank;
        struct ha_change_evidence e;
    } rows[] = {
        {"volumes with little gain",
         HA_VOLUMES_FIRST,
         {HA_MINOR_FIX, .aim = HA_ADDS_VOLUMES}},
        {"a probe",
         HA_PROBE_BEFORE_ROLLOUTS,
         {HA_MINOR_FIX, .aim = HA_PROTECTS_ROLLOUTS}},
        {"a quota", HA_QUOTA_BEFORE_PODS, {.role = HA_QUOTA_RAISE}},
        {"a spread for new pods",
         HA_PLACEMENT_BEFORE_GROWTH,
         {SPREADS, .adds_pods = true}},
        {"a spread for a second pod",
         HA_MINOR_CHANGE,
         {HA_MINOR_FIX, HA_SPREADS_PODS, .n_pods = 1, .adds_pods = true}},
        {"a spread for a second pod with a volume",
         HA_PLACEMENT_BEFORE_GROWTH,
         {HA_MINOR_FIX, HA_SPREADS_PODS, .n_pods = 1, .adds_pods = true,
          .has_volumes = true}},
        {"a spread for new volumes",
         HA_PLACEMENT_BEFORE_GROWTH,
         {SPREADS, .moves_store = true}},
        {"a spread that fits today's nodes",
         HA_PLACEMENT_BEFORE_GROWTH,
         {SPREADS, .adds_pods = true, .adds_nodes = true, .n_workers = 4}},
        {"a spread that needs nodes",
         HA_PLACEMENT_ON_NEW_HOSTS,
         {SPREADS, .adds_pods = true, .adds_nodes = true, .n_workers = 3}},
        {"a spread that needs a zone",
         HA_PLACEMENT_ON_NEW_HOSTS,
         {SPREADS, .adds_pods = true, .adds_zones = true}},
        {"a spread alone", HA_MINOR_CHANGE, {SPREADS, .adds_spot = true}},
        {"before spot nodes come",
         HA_PLACEMENT_BEFORE_GROWTH,
         {AVOIDS, .adds_spot = true}},
        {"before pods reach spot nodes",
         HA_PLACEMENT_BEFORE_GROWTH,
         {AVOIDS, .adds_pods = true}},
        {"after on-demand nodes come",
         HA_PLACEMENT_ON_NEW_HOSTS,
         {AVOIDS, .adds_pods = true, .adds_nodes = true, .n_workers = 6}},
        {"off today's spot nodes", HA_MINOR_CHANGE, {AVOIDS}},
        {"the zone for a spread",
         HA_HOSTS_BEFORE_PLACEMENT,
         {HA_DESIGN_SWITCH, .brings_hosts = true}},
        {"more pods", HA_MAJOR_CHANGE, {HA_DESIGN_SWITCH, .adds_pods = true}},
        {"fewer machines",
         HA_REMOVAL_LAST,
         {HA_DESIGN_SWITCH, .removes_machines = true}},
        {"their address", HA_MAJOR_CHANGE, {HA_MAJOR_FIX, .removes_machines = true}},
        {"a lease", HA_MINOR_CHANGE, {HA_MINOR_FIX, .adds_pods = true}}};

    for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++) {
        cr_expect_eq(ha_rank_change(rows[i].e), rows[i].rank, "%s", rows[i].what);
    }
}

/* The store grows from 3 to 5 pods, and a new workload has taken its index. */
Test(change_ranks, the_evidence_follows_a_workload_by_its_name)
{
    static struct ha_workload three = {.name = "store", .replicas = 3};
    static struct ha_workload five = {.name = "store", .replicas = 5};
    static struct ha_workload other = {.name = "proxy", .replicas = 2};
    static const struct ha_program program[] = {
        {.workload = &other, .behaviour = "stateless"},
        {.workload = &five, .behaviour = "quorum"}};
    static const struct ha_design now = {.n_workloads = 1, .workload = {&three}};
    static const struct ha_design last = {.n_workloads = 2,
                                          .workload = {&other, &five},
                                          .n_programs = 2,
                                          .program = program};
    static const struct {
        int rule;
        uint32_t workload, n_pods;
        enum ha_change_rank rank;
    } rows[] = {{HA_LINT_temporary_data, 1, 3, HA_VOLUMES_FIRST},
                {HA_LINT_no_probe, 1, 3, HA_PROBE_BEFORE_ROLLOUTS},
                {HA_LINT_no_probe, 0, 0, HA_MINOR_CHANGE},
                {HA_LINT_no_selector, 1, 3, HA_PLACEMENT_BEFORE_GROWTH},
                {HA_LINT_wrong_selector, 1, 3, HA_PLACEMENT_BEFORE_GROWTH},
                {HA_LINT_shared_zone, 1, 3, HA_PLACEMENT_BEFORE_GROWTH},
                {HA_LINT_shared_node, 0, 0, HA_PLACEMENT_BEFORE_GROWTH},
                {HA_LINT_spot_members, 1, 3, HA_PLACEMENT_BEFORE_GROWTH},
                {HA_LINT_slow_takeover, 1, 3, HA_MINOR_CHANGE}};

    for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++) {
        const struct ha_lint_finding f = {.rule = &ha_lint_rules[rows[i].rule],
                                          .workload = rows[i].workload};
        const struct ha_change_evidence e =
            ha_change_evidence_of(&now, &last, HA_MINOR_FIX, &f);

        cr_expect_eq(e.n_pods, rows[i].n_pods, "%s", f.rule->id);
        cr_expect_eq(ha_rank_change(e), rows[i].rank, "%s", f.rule->id);
    }
}

Test(change_ranks, a_probe_comes_first_if_rollouts_would_outrun_the_pods)
{
    static struct ha_workload w = {.name = "cache",
                                   .replicas = 2,
                                   .probes = {.is_absent = true, .is_blind = true}};
    static const struct ha_program program = {.workload = &w, .behaviour = "replicas"};
    static const struct ha_design design = {
        .n_workloads = 1, .workload = {&w}, .n_programs = 1, .program = &program};
    const struct ha_lint_finding f = {.rule = &ha_lint_rules[HA_LINT_no_probe]};

    cr_expect_neq(ha_change_evidence_of(&design, &design, HA_MINOR_FIX, &f).aim,
                  HA_PROTECTS_ROLLOUTS);
    w.is_statefulset = true;
    cr_expect_eq(ha_change_evidence_of(&design, &design, HA_MINOR_FIX, &f).aim,
                 HA_PROTECTS_ROLLOUTS);
}
