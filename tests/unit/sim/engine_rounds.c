/* SPDX-License-Identifier: GPL-3.0-or-later */
/* When importance sampling may stop: the confirming round, and few batches. */
#include <criterion/criterion.h>

#include "sim/study.h"
#include "tests/support/kofn.h"

#define FIRST_ROUND 1.0 /* a grant of events that allows no further round */

/* How far a study went. */
struct extent {
    uint64_t n_batches;
    double years;
    double half_width; /* of the lower side, which has no allowances */
    bool is_partial;
};

static bool always(const struct sim_model *model, uint32_t service)
{
    (void)model;
    (void)service;
    return true;
}

/* Studies three components, of which two must work. */
static struct extent extent_of(struct sim_study study, double granted)
{
    struct kofn kofn;
    struct sim_result result;
    struct sim_err err = {0};

    kofn_init(&kofn, 3, 2, sim_dist_exponential(9e6), sim_dist_exponential(3e3));
    study.method = SIM_METHOD_BIASED;
    study.granted_events = granted;
    cr_assert_eq(sim_study_run(&kofn.model, &study, &result, &err), 0, "%s",
                 err.message);

    const struct sim_estimate u = result.service->unavailability;
    const struct extent extent = {result.n_replications, result.simulated_years,
                                  1 - u.low / u.value, result.is_partial};

    sim_result_release(&result);
    return extent;
}

/* The first round is narrow enough, but not by far. */
Test(engine_rounds, an_interval_near_the_precision_is_confirmed_by_a_further_round)
{
    struct sim_study study = sim_study_default();

    study.precision = 0.3;

    const struct extent first = extent_of(study, FIRST_ROUND);
    const struct extent whole = extent_of(study, 0);

    cr_assert(first.half_width > 0.3 / 3 && first.half_width < 0.23, "%g",
              first.half_width);
    cr_expect(!first.is_partial, "a grant may save the confirmation");
    cr_expect_float_eq(whole.years / first.years, 1.3, 0.05);
}

Test(engine_rounds, an_interval_far_below_the_precision_needs_no_confirmation)
{
    struct sim_study study = sim_study_default();

    study.precision = 0.9;

    const struct extent first = extent_of(study, FIRST_ROUND);

    cr_assert_lt(first.half_width, study.precision / 3, "%g", first.half_width);
    cr_expect_eq(extent_of(study, 0).years, first.years);
}

Test(engine_rounds, few_batches_that_are_not_enough_are_joined_by_all_others)
{
    struct sim_study study = sim_study_default();

    study.starts_are_alike = always;
    cr_expect_eq(extent_of(study, 0).n_batches, 32);
    study.is_glance = true; /* which keeps to its grant, however poor the estimate */
    cr_expect_eq(extent_of(study, FIRST_ROUND).n_batches, 8);
}
