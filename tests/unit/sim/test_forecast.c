/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The time left of a run in rounds, as a ratio: no test here depends on the clock. */
#include <criterion/criterion.h>

#include "sim/biased/forecast.h"

/* Two rounds of equal length are to come. */
static const struct sim_bias_outlook two_rounds = {.all = 4.0, .next = 2.5};

static double left_after(struct sim_study study, struct sim_bias_outlook outlook,
                         uint32_t n_done)
{
    struct sim_bias_forecast forecast = {.study = &study, .year_s = 1.0};

    study.years = 100.0;
    sim_bias_forecast_checkpoint(&forecast, NULL, 0, outlook);
    return sim_bias_forecast_left(&forecast, forecast.most_rounds, n_done, 32);
}

Test(forecast, the_speed_of_this_round_holds_for_the_rest)
{
    cr_assert_eq(left_after((struct sim_study){.jobs = 1}, two_rounds, 8), 7.0);
    cr_assert_eq(left_after((struct sim_study){.jobs = 1}, two_rounds, 32), 1.0);
}

Test(forecast, batches_of_many_threads_end_together)
{
    cr_assert_eq(left_after((struct sim_study){.jobs = 16}, two_rounds, 8), 3.0);
    cr_assert_eq(left_after((struct sim_study){.jobs = 64}, two_rounds, 8), 1.0);
}

Test(forecast, no_time_is_named_without_a_basis)
{
    const struct sim_bias_outlook unknown = {.next = 2.5};

    cr_assert_lt(left_after((struct sim_study){.jobs = 1}, two_rounds, 1), 0.0);
    cr_assert_lt(left_after((struct sim_study){.jobs = 1}, unknown, 8), 0.0);
    cr_assert_lt(left_after((struct sim_study){.first_year = true}, two_rounds, 8),
                 0.0);
}

Test(forecast, a_run_to_a_precision_may_end_at_the_next_checkpoint_or_late)
{
    struct sim_study study = {.jobs = 1};
    struct sim_bias_forecast forecast = {.study = &study, .year_s = 1.0};

    sim_bias_forecast_checkpoint(&forecast, NULL, 0, two_rounds);
    cr_assert_eq(forecast.least_rounds, 1.0);
    cr_assert_gt(forecast.most_rounds, 3.0);
    study.years = 100.0;
    sim_bias_forecast_checkpoint(&forecast, NULL, 0, two_rounds);
    cr_assert_eq(forecast.least_rounds, forecast.most_rounds);
}
