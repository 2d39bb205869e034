/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Designs compared without any command line: the runner is handed in ready. */
#include "models/variants/comparison.h"

#include <criterion/criterion.h>

static struct ha_comparison comparison; /* large */

static struct ha_runner fifty_years(void)
{
    struct ha_runner runner = ha_runner_default();

    runner.study.method = SIM_METHOD_CRUDE;
    runner.study.years = 50;
    return runner;
}

/* Loads reliability systems. */
static struct ha_comparison *load(const char *const *file, uint32_t n)
{
    struct ha_comparison *c = &comparison;
    struct sim_err err;

    c->n_targets = n;
    c->baseline = n;
    for (uint32_t i = 0; i < n; i++) {
        const struct ha_design_request request = {.n_files = 1, .file = &file[i]};

        cr_assert_eq(ha_target_load(&request, &c->target[i], &err), 0, "%s",
                     err.message);
    }
    return c;
}

static const char *const systems[] = {"tests/data/systems/stress.json",
                                      "tests/data/systems/stress-crew.json",
                                      "tests/data/systems/zone.json"};

Test(comparison, each_design_differs_from_the_one_before_or_from_the_baseline)
{
    struct ha_comparison *c = load(systems, 3);
    struct sim_err err;

    cr_assert_eq(ha_comparison_check(c, &err), 0);
    cr_assert_eq(ha_comparison_play(c, fifty_years(), &err), 0);
    cr_assert_eq(c->n, 3);
    cr_assert_eq(c->n_differences, 2);
    cr_assert_eq(c->difference[1].a, 1);
    ha_comparison_release(c);

    c = load(systems, 3);
    c->baseline = 2;
    cr_assert_eq(ha_comparison_play(c, fifty_years(), &err), 0);
    cr_assert_eq(c->n_differences, 2);
    cr_assert_eq(c->difference[1].a, 2);
    cr_assert_eq(c->difference[1].b, 1);
    ha_comparison_release(c);
}

Test(comparison, after_a_request_to_stop_no_other_design_is_begun)
{
    struct ha_comparison *c = load(systems, 2);
    struct ha_runner runner = fifty_years();
    volatile sig_atomic_t stop = 1;
    struct sim_err err;

    runner.study.stop = &stop;
    cr_assert_eq(ha_comparison_play(c, runner, &err), 0);
    cr_assert_eq(c->n, 1);
    cr_assert(c->finding[0].result->is_partial);
    cr_assert_eq(c->n_differences, 0);
    ha_comparison_release(c);
}
