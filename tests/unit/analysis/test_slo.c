/* SPDX-License-Identifier: GPL-3.0-or-later */
/* An undecided SLO: its advice must lead to a simulation that ends, and a run that is
 * interrupted on its way to a verdict must say so. */
#include <criterion/criterion.h>
#include <string.h>

#include "models/analysis/slo.h"
#include "models/analysis/slo_study.h"
#include "tests/support/kofn.h"

/* The advice after a result whose downtime is known to +-width; 94.9 to 95.2 % of years
 * meet the SLO, and 95 % must. */
static struct ha_text advice(double width)
{
    const struct ha_slo slo = ha_slo_default();
    const struct sim_result result = {.simulated_years = 10};
    const struct sim_service_result service = {
        .unavailability = {1e-4, 1e-4 * (1 - width), 1e-4 * (1 + width), true},
        .slo_met_share = {0.9505, 0.949, 0.952, true}};

    return ha_slo_advice(&slo, &result, &service, 0);
}

Test(slo, advice_asks_for_a_precision_that_can_be_reached)
{
    cr_assert_str_eq(advice(0.02).s, "--precision 0.5%");
    cr_assert_str_eq(advice(0.002).s, "--precision 0.12%");
}

static volatile sig_atomic_t stop_now;

/* Only the first report of a study has no simulated years. */
static void interrupt_second_study(const struct sim_progress *progress, void *context)
{
    int *n_studies = context;

    *n_studies += progress->simulated_years == 0;
    stop_now = *n_studies > 1;
}

Test(slo, an_interrupt_before_the_verdict_leaves_the_first_answer_as_partial)
{
    static struct kofn kofn;
    struct sim_study study = sim_study_default();
    struct ha_slo slo = ha_slo_default();
    struct sim_result first;
    struct ha_answer answer = {.n_looks = 0};
    struct sim_err err;
    int n_studies = 0;

    kofn_init(&kofn, 1, 1, sim_dist_exponential(1e7), sim_dist_exponential(1e3));
    study.method = SIM_METHOD_BIASED;
    study.budget_s = ha_slo_budget(&slo, kofn.model.year_s);
    cr_assert(sim_study_run(&kofn.model, &study, &first, &err) == 0);
    slo.is_asked = true;
    slo.goes_on = true;
    slo.sure = first.service[0].slo_met_share.value;
    sim_result_release(&first);
    study.needed_share = slo.sure;
    cr_assert(sim_study_run(&kofn.model, &study, &first, &err) == 0);
    study.stop = &stop_now;
    study.progress = interrupt_second_study;
    study.progress_context = &n_studies;
    cr_assert(ha_answer_improve(&answer, &kofn.model, &study, &slo, &HA_POLICY_DECIDE,
                                &err) == 0);
    cr_assert(answer.result.is_partial && !first.is_partial);
    cr_assert_eq(answer.result.n_events, first.n_events);
    sim_result_release(&first);
    ha_answer_release(&answer);
}

Test(slo, borderline_is_undecided_within_one_point)
{
    struct ha_slo slo = ha_slo_default();

    slo.is_asked = true;
    cr_assert(
        ha_slo_is_borderline(&slo, (struct sim_estimate){0.952, 0.945, 0.958, true}));
    cr_assert(
        !ha_slo_is_borderline(&slo, (struct sim_estimate){0.955, 0.945, 0.965, true}));
    cr_assert(
        !ha_slo_is_borderline(&slo, (struct sim_estimate){0.955, 0.951, 0.958, true}));
    slo.sure = 0.99;
    cr_assert(
        !ha_slo_is_borderline(&slo, (struct sim_estimate){0.99, 0.985, 0.995, true}));
}
