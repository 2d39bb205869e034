/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The spaces have two to eight designs each, so that exhaustive search takes seconds. A
 * design whose true share of years is within the borderline band (ha_slo_band) may be
 * left undecided.
 */
#include "tests/support/plan_cases.h"

#include <stdio.h>
#include <string.h>

#define SLO       "99.99"
#define PRECISION 0.05

#define EMBEDDED "configs/designs/embedded-etcd.yaml"
#define GUIDE    "configs/designs/guide.yaml"
#define FIXED    "configs/designs/guide-corrected.yaml"
#define SINGLE   "configs/designs/single-replica.yaml"
#define KUBEADM  "configs/designs/kubeadm-3-nodes-1-zone.yaml"

const struct plan_space plan_space[] = {
    {.name = "embedded etcd", .file = EMBEDDED, .vary = {"replicas=1,3"}},
    {.name = "single replica",
     .file = SINGLE,
     .vary = {"store=database.embedded,etcd.embedded", "replicas=1,3"}},
    {.name = "guide", .file = GUIDE, .vary = {"replicas=1,2", "members=1,3"}},
    {.name = "guide, on-prem",
     .file = FIXED,
     .catalog = "on-prem",
     .vary = {"replicas=1,2,3"}},
    {.name = "one zone or three",
     .file = EMBEDDED,
     .vary = {"replicas=1,3", "zones=1,3"}},
    {.name = "azure", .file = EMBEDDED, .catalog = "azure", .vary = {"replicas=1,2,3"}},
    {.name = "few nodes",
     .file = FIXED,
     .set = {"host.nodePools[0].count=1"},
     .vary = {"replicas=1,3", "nodes=1,2"}},
    {.name = "busy region",
     .file = EMBEDDED,
     .set = {"host.regionProfile=busy"},
     .vary = {"store=etcd.embedded,database.external", "replicas=1,3"}},
    {.name = "kubeadm", .file = KUBEADM, .vary = {"replicas=1,3", "zones=1,3"}},
    {.name = "careful changes",
     .file = EMBEDDED,
     .set = {"host.opsMaturity=high"},
     .vary = {"replicas=1,2,3"}},
};
const uint32_t plan_n_spaces = sizeof(plan_space) / sizeof(plan_space[0]);

static uint32_t count(const char *const *text)
{
    uint32_t n = 0;

    while (n < 4 && text[n] != NULL) {
        n++;
    }
    return n;
}

static struct ha_plan plan_of(const struct plan_space *space, double sure)
{
    struct ha_plan plan = {
        .request = {.n_files = 1,
                    .file = &space->file,
                    .n_sets = count(space->set),
                    .set = space->set,
                    .catalog = space->catalog},
        .n_vary = count(space->vary),
        .vary = space->vary,
        .has_fixes = true,
        .top = 1,
        .runner = ha_runner_default(),
    };
    struct sim_err err;

    (void)ha_slo_read(SLO, &plan.runner.slo, &err);
    plan.runner.slo.sure = sure;
    plan.runner.slo.ignores_mean = true; /* as with --sure */
    plan.runner.study.precision = PRECISION;
    return plan;
}

/* Simulates one design of the list. A design that cannot run keeps no SLO. */
static bool simulate(const struct ha_plan *plan, uint32_t i, struct plan_truth *truth)
{
    const struct ha_design_request request = plan->design[i].variant.request;
    struct sim_study study = plan->runner.study;
    struct ha_target target;
    struct sim_result result;
    struct sim_err err;

    truth->share[i] = truth->unavailability[i] = sim_estimate_exact(0);
    if (ha_target_load(&request, &target, &err) != 0) {
        return true;
    }
    study.window_s = SIM_YEAR_S;
    study.budget_s = ha_slo_budget(&plan->runner.slo, SIM_YEAR_S);
    study.seed = 7;
    study.confidence = 0.999;
    study.precision = PRECISION * 0.6; /* else few cases are clear */
    if (sim_study_run(target.model, &study, &result, &err) != 0) {
        ha_target_release(&target);
        return false;
    }
    truth->share[i] = result.service[0].slo_met_share;
    truth->unavailability[i] = result.service[0].unavailability;
    sim_result_release(&result);
    ha_target_release(&target);
    return true;
}

bool plan_find_truth(const struct plan_space *space, struct plan_truth *truth)
{
    struct ha_plan plan = plan_of(space, 0.95);
    struct sim_err err;
    bool is_good;

    if (ha_plan_load(&plan, &err) != 0) {
        fprintf(stderr, "%s: %s\n", space->name, err.message);
        return false;
    }
    is_good = plan.n <= PLAN_MOST_SPACE;
    truth->n = plan.n;
    for (uint32_t i = 0; i < plan.n && is_good; i++) {
        is_good = simulate(&plan, i, truth);
    }
    ha_plan_release(&plan);
    return is_good;
}

/* Compares what was found with the truth. */
static void judge(const struct ha_plan *plan, const struct plan_truth *truth,
                  double sure, struct plan_check *check)
{
    const uint32_t found = plan->n_found > 0 ? plan->found[0] : plan->n;
    const double usd = found < plan->n ? plan->design[found].usd_month : 1e300;
    const double band_end = sure + ha_slo_band(&plan->runner.slo);

    if (found < plan->n && truth->share[found].high < sure) {
        check->holds = false;
        snprintf(check->why, sizeof(check->why), "the design found misses the SLO");
    }
    for (uint32_t i = 0; i < plan->n; i++) {
        const struct sim_estimate share = truth->share[i];
        const bool is_cheaper = plan->design[i].usd_month < usd - 0.005;

        if (is_cheaper && share.low >= sure &&
            (plan->design[i].state != HA_PLAN_OPEN || share.low >= band_end)) {
            check->holds = false;
            snprintf(check->why, sizeof(check->why), "a cheaper one meets it: %.100s",
                     plan->design[i].variant.name);
        }
        if ((is_cheaper || i == found) && share.low < sure && share.high >= sure) {
            check->is_clear = false;
        }
    }
}

struct plan_check plan_check(const struct plan_space *space,
                             const struct plan_truth *truth, double sure)
{
    struct plan_check check = {.holds = true, .is_clear = true};
    struct ha_plan plan = plan_of(space, sure);
    struct sim_err err;

    if (ha_plan_load(&plan, &err) != 0) {
        snprintf(check.why, sizeof(check.why), "%.190s", err.message);
        check.holds = false;
        return check;
    }
    if (ha_plan_search(&plan, &err) != 0 || plan.n != truth->n) {
        snprintf(check.why, sizeof(check.why), "the search failed");
        check.holds = false;
    } else {
        judge(&plan, truth, sure, &check);
        snprintf(check.found, sizeof(check.found), "%.110s",
                 plan.n_found == 0 ? "none"
                 : plan.design[plan.found[0]].variant.name[0] == '\0'
                     ? "as it is"
                     : plan.design[plan.found[0]].variant.name);
    }
    ha_plan_release(&plan);
    return check;
}
