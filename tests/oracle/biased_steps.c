/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A step that may hang, under importance sampling. One unit fails, is detected, and
 * restarts. One restart in 100,000 hangs, and these are a third of the downtime. A run
 * has a few thousand outages, so it meets none unless they are made frequent.
 *
 * The exact answer is that of an alternating renewal process. Fixed seeds; 4.5 standard
 * errors would fail for less than 1 in 10,000 other seeds.
 */
#include <criterion/criterion.h>

#include "sim/study.h"
#include "tests/support/problem.h"

/* Slots and their distributions. The state is the slot that is armed. */
enum { FAIL, DETECT, RESTART, N_STEPS };

static void start(const void *plan, struct sim_run *run)
{
    (void)plan;
    sim_arm(run, FAIL, FAIL);
}

static void fire(const void *plan, struct sim_run *run, uint32_t slot)
{
    uint8_t *next = sim_state(run);

    (void)plan;
    *next = (uint8_t)((slot + 1) % N_STEPS);
    sim_arm(run, *next, *next);
}

static bool is_calm(const void *plan, const struct sim_run *run)
{
    (void)plan;
    return *(const uint8_t *)sim_state_const(run) == FAIL;
}

static uint64_t down(const void *plan, const struct sim_run *run)
{
    return !is_calm(plan, run);
}

static struct sim_model model_of(const struct sim_dist *dist)
{
    static const char *const name[] = {"unit"};
    static const struct sim_slot slot[N_STEPS] = {
        {.id = 1, .cls = SIM_FAILURE},
        {.id = 2, .cls = SIM_RECOVERY, .cause = SIM_NO_CAUSE},
        {.id = 3, .cls = SIM_RECOVERY, .cause = SIM_NO_CAUSE}};

    return (struct sim_model){.name = "steps",
                              .n_slots = N_STEPS,
                              .slot = slot,
                              .n_dists = N_STEPS,
                              .dist = dist,
                              .n_services = 1,
                              .service = name,
                              .n_causes = 1,
                              .cause = name,
                              .state_bytes = 1,
                              .year_s = SIM_YEAR_S,
                              .start = start,
                              .fire = fire,
                              .down = down,
                              .is_calm = is_calm};
}

Test(biased_steps, a_restart_that_seldom_hangs_is_in_every_answer)
{
    const double odds[] = {1.0 - 1e-5, 1e-5};
    const struct sim_dist part[] = {sim_dist_exponential(10.0),
                                    sim_dist_exponential(1e6)};
    struct sim_arena arena;

    sim_arena_init(&arena);
    const struct sim_dist dist[N_STEPS] = {sim_dist_exponential(3e6),
                                           sim_dist_exponential(10.0),
                                           sim_dist_mixture(&arena, 2, odds, part)};
    const struct sim_model model = model_of(dist);
    const double exact = 30.0 / (3e6 + 30.0);

    for (uint64_t seed = 1; seed <= 5; seed++) {
        struct sim_study study = sim_study_default();
        struct sim_result result;
        struct sim_err err;

        study.method = SIM_METHOD_BIASED;
        study.seed = seed;
        cr_assert_eq(sim_study_run(&model, &study, &result, &err), 0, "%s",
                     err.message);
        const struct sim_estimate *u = &result.service[0].unavailability;
        cr_expect_lt(test_log_z(u, exact), 4.5, "%g, exact %g", u->value, exact);
        sim_result_release(&result);
    }
    sim_arena_clear(&arena);
}
