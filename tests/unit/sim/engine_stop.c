/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Every study ends: when it is asked to stop, when its time is used up, and when the
 * model makes more events than can be played. The model itself asks to stop, at a given
 * event, so that nothing here depends on how fast the machine is.
 */
#include <criterion/criterion.h>
#include <string.h>

#include "sim/core/stop.h"
#include "sim/study.h"
#include "tests/support/kofn.h"

#define EARLY 20000   /* events: within any pilot */
#define LATE  1000000 /* after it */

static struct kofn kofn;
static void (*kofn_fire)(const void *plan, struct sim_run *run, uint32_t slot);
static volatile sig_atomic_t stop_now;
static uint64_t n_fired;
static uint64_t stop_at;

static void fire_and_stop(const void *plan, struct sim_run *run, uint32_t slot)
{
    stop_now = ++n_fired >= stop_at;
    kofn_fire(plan, run, slot);
}

/* Two of three components, of which one is down for a tenth of the time. */
static struct sim_study endless_study(enum sim_method method, uint64_t n_events)
{
    struct sim_study study = sim_study_default();

    kofn_init(&kofn, 3, 2, sim_dist_exponential(900e3), sim_dist_exponential(30e3));
    kofn_fire = kofn.model.fire;
    kofn.model.fire = fire_and_stop;
    stop_at = n_events;
    study.method = method;
    study.seed = 2385;
    study.years = 1e9;
    study.stop = &stop_now;
    return study;
}

static void check_stopped(const struct sim_study *study, const char *method)
{
    struct sim_result result;
    struct sim_err err = {0};

    cr_assert(sim_study_run(&kofn.model, study, &result, &err) == 0, "%s", err.message);
    cr_assert_str_eq(result.method, method);
    cr_assert(result.is_partial && !result.is_repeatable);
    cr_assert_lt(result.simulated_years, 1e6);
    sim_result_release(&result);
}

/* Its warm-up alone would last for ever. */
Test(engine_stop, plain_simulation_ends_within_a_history, .timeout = 60)
{
    struct sim_study study = endless_study(SIM_METHOD_CRUDE, EARLY);

    study.warmup_years = 1e9;
    study.max_time_s = 0.5; /* the grace time is a tenth of it */
    check_stopped(&study, "crude");
}

Test(engine_stop, biased_sampling_ends_before_its_years_are_over, .timeout = 60)
{
    const struct sim_study study = endless_study(SIM_METHOD_BIASED, LATE);

    check_stopped(&study, "biased");
}

Test(engine_stop, a_stop_within_the_pilot_ends_the_study, .timeout = 60)
{
    const struct sim_study study = endless_study(SIM_METHOD_AUTO, EARLY);

    check_stopped(&study, "crude");
    cr_assert_lt(n_fired, 2 * EARLY);
}

/* Whatever a driver does, a study by precision ends. */
Test(engine_stop, a_precision_out_of_reach_ends_the_study, .timeout = 60)
{
    struct sim_study study = endless_study(SIM_METHOD_BIASED, UINT64_MAX);
    struct sim_result result;
    struct sim_err err;

    study.years = 0.0;
    study.precision = 1e-9;
    study.max_events = 100000;
    cr_assert(sim_study_run(&kofn.model, &study, &result, &err) == 0);
    cr_assert(result.is_partial && result.is_repeatable);
    cr_assert_lt(n_fired, 2000000);
    sim_result_release(&result);
}

/* Precision is checked between rounds of simulation, and the last round may more than
 * double the events. Where it ends must not depend on the number of threads. */
Test(engine_stop, the_last_round_is_simulated_to_its_end, .timeout = 60)
{
    struct sim_study study = endless_study(SIM_METHOD_BIASED, UINT64_MAX);

    study.years = 0.0;
    study.precision = 1e-9;
    kofn.model.fire = kofn_fire;
    for (study.max_events = 10000; study.max_events < 200000; study.max_events *= 2) {
        struct sim_result result[2];
        struct sim_err err;

        for (uint32_t i = 0; i < 2; i++) {
            study.jobs = 1 + 3 * i;
            cr_assert(sim_study_run(&kofn.model, &study, &result[i], &err) == 0);
        }
        cr_expect_eq(result[0].n_events, result[1].n_events, "%lu events: %lu and %lu",
                     study.max_events, result[0].n_events, result[1].n_events);
        sim_result_release(&result[0]);
        sim_result_release(&result[1]);
    }
}

/* The model stops the study at its first event: "down for 0 to 100 % of the time" is no
 * answer. */
Test(engine_stop, an_interval_from_0_to_1_is_unknown)
{
    const struct sim_study study = endless_study(SIM_METHOD_BIASED, 1);
    struct sim_result result;
    struct sim_err err = {0};

    cr_assert(sim_study_run(&kofn.model, &study, &result, &err) == 0, "%s",
              err.message);
    const struct sim_estimate u = result.service[0].unavailability;

    cr_assert(!u.is_known || u.value > 0.0 || u.high < 1.0);
    sim_result_release(&result);
}

Test(engine_stop, the_exact_method_has_a_time_limit)
{
    struct sim_study study = endless_study(SIM_METHOD_EXACT, EARLY);
    struct sim_result result;
    struct sim_err err = {0};

    study.max_time_s = 1e-9;
    cr_assert_eq(sim_study_run(&kofn.model, &study, &result, &err), -SIM_ERR_TIME);
    cr_assert(strstr(err.message, "out of time") != NULL, "%s", err.message);
}

Test(engine_stop, a_tie_is_as_narrow_for_a_small_share_as_for_a_large_one)
{
    const struct sim_study few = {.needed_share = 0.2};
    const struct sim_study most = {.needed_share = 0.8};

    cr_assert(!sim_study_is_decided(&few, (struct sim_estimate){.25, .18, .32, true}));
    cr_assert(!sim_study_is_decided(&most, (struct sim_estimate){.75, .68, .82, true}));
    cr_assert(sim_study_is_decided(&few, (struct sim_estimate){.2, .19, .21, true}));
    cr_assert(sim_study_is_decided(&most, (struct sim_estimate){.8, .79, .81, true}));
}
