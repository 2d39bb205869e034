/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Drills on several threads give the result of one, also where an outage in one
 * placement bears on the next ones. */
#include <criterion/criterion.h>

#include "models/drills/survival.h"
#include "sim/threads.h"

#define GUIDE "configs/designs/guide.yaml"

static struct ha_survival study(const char *file, struct ha_survival_request request,
                                unsigned jobs)
{
    static struct ha_target target; /* large */
    const struct ha_design_request design = {.n_files = 1, .file = &file};
    struct ha_survival survival;
    struct sim_err err;

    sim_threads_grant(jobs);
    cr_assert_eq(ha_target_load(&design, &target, &err), 0, "%s", err.message);
    cr_assert_eq(ha_survival_study(&target, &request, &survival, &err), 0);
    ha_target_release(&target);
    return survival;
}

static void expect_equal(const struct ha_survival *a, const struct ha_survival *b)
{
    cr_expect_eq(a->n_placements, b->n_placements);
    cr_expect_eq(a->n_exposed, b->n_exposed);
    cr_expect_eq(a->shown.seed, b->shown.seed);
    cr_expect_eq(a->shown.age, b->shown.age);
    cr_expect_eq(a->shown.fatal_zones, b->shown.fatal_zones);
    for (uint32_t k = 0; k < a->n_losses; k++) {
        const struct ha_stops *own = &a->loss[k].service[0];
        const struct ha_stops *other = &b->loss[k].service[0];

        cr_expect_eq(own->n_down, other->n_down);
        cr_expect_eq(own->down_s, other->down_s);
        cr_expect_eq(own->pause_s, other->pause_s);
        cr_expect_eq(own->longest_s, other->longest_s);
        cr_expect_eq(a->loss[k].longest_seed, b->loss[k].longest_seed);
        cr_expect_eq(a->loss[k].longest_age, b->loss[k].longest_age);
    }
}

/* Returns the number of placements that were tried. */
static uint32_t compare_threads(const char *file, struct ha_survival_request request)
{
    struct ha_survival one = study(file, request, 1);
    const uint32_t n_placements = one.n_placements;

    cr_expect(one.n_exposed > 0);
    for (unsigned jobs = 2; jobs <= 8; jobs += 3) {
        struct ha_survival several = study(file, request, jobs);

        expect_equal(&one, &several);
        ha_survival_release(&several);
    }
    ha_survival_release(&one);
    return n_placements;
}

Test(placement_drills, threads_give_the_result_of_one)
{
    struct ha_survival_request request = ha_survival_default(HA_LOSE_ALL);

    request.n_placements = 30;
    cr_expect_eq(compare_threads(GUIDE, request), 30);
}

Test(placement_drills, placements_after_the_first_outage_do_not_count)
{
    struct ha_survival_request request = ha_survival_default(HA_LOSE_ZONES);

    request.ends_at_down = true;
    cr_expect_lt(compare_threads(GUIDE, request), request.n_placements);
}

/* The first placements take four times as long as those without a history, so other
 * threads begin the later ones before the first outage is known. */
Test(placement_drills, a_placement_that_lacks_its_history_is_played_again)
{
    struct ha_survival_request request = ha_survival_default(HA_LOSE_ALL);

    request.n_placements = 8;
    request.watch_s = HA_ODDS_WATCH_S;
    cr_expect_eq(compare_threads("tests/data/many-in-one-zone.yaml", request), 8);
}
