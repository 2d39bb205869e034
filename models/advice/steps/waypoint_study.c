/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What simulations say about waypoints. */
#include <math.h>
#include <string.h>

#include "models/variants/difference.h"
#include "models/advice/steps/waypoint.h"

/* Of the rounded downtime, which is up to 1.41 times the downtime: so under 5 % of
 * it. */
#define NOT_LARGE 0.035

static bool can_simulate(const struct ha_waypoints *all, const struct ha_waypoint *w)
{
    return all->rc == 0 && w->variant.refusal == NULL &&
           !sim_study_is_interrupted(&all->runner.study);
}

/* Only lack of memory is an error: the user's designs are an answer without steps. */
static void note(struct ha_waypoints *all, int rc)
{
    all->rc = rc == -(int)SIM_ERR_MEMORY ? rc : all->rc;
}

const struct ha_variant *ha_waypoint_answer(struct ha_waypoints *all,
                                            struct ha_waypoint *w)
{
    struct ha_waypoint *twin = w->twin;

    if (twin->answered == NULL && can_simulate(all, w)) {
        all->runner.began_s = 0; /* its time limit is for each design */

        const int rc = ha_runner_simulate(&all->runner, &twin->variant, 1, &all->err);

        note(all, rc);
        if (rc == 0 && !sim_study_is_interrupted(&all->runner.study)) {
            twin->answered = &twin->variant;
        }
    }
    return twin->answered;
}

/* Pairs of histories do not show outages that are too rare for them. Without any in n
 * years, there are fewer than 3/n a year (95 % sure); they may last as long as the
 * longest 1 in 100. */
static double unseen_s(const struct ha_finding *f)
{
    return 3 / f->result->simulated_years *
           fmax(ha_duration_quantile(ha_focus(f), 0.99), 0);
}

struct sim_estimate ha_gain_between(const struct ha_variant *before,
                                    const struct ha_variant *after)
{
    struct sim_comparison found;

    if (before == NULL || after == NULL) {
        return (struct sim_estimate){.is_known = false};
    }
    const struct ha_finding faulty = ha_variant_finding(before);
    const struct ha_finding fixed = ha_variant_finding(after);

    ha_compare(&fixed, &faulty, &found);

    struct sim_estimate saved_s = ha_downtime_s(faulty.result, found.difference);

    if (found.is_paired) {
        saved_s.low -= unseen_s(&faulty);
        saved_s.high += unseen_s(&faulty);
    }
    saved_s.is_known = saved_s.is_known && !ha_focus(&faulty)->is_flagged &&
                       !ha_focus(&fixed)->is_flagged;
    return saved_s;
}

static struct sim_estimate measure(struct ha_waypoints *all, struct ha_waypoint *from,
                                   struct ha_waypoint *to, double level_s,
                                   enum ha_sharpness sharpness)
{
    /* Commands know the downtime with different precision. Rounded, it is equal in all
     * of them, and so is the gain. */
    const double total_s = exp2(round(log2(fmax(level_s, 1e-3))));
    const bool may_be_small =
        sharpness == HA_SHARP_IF_LARGE || sharpness == HA_FOR_FIGURE;
    const struct ha_difference_wish wish = {
        .total_s = total_s,
        .is_screening = sharpness == HA_SCREENING,
        .is_short = sharpness == HA_SECOND_LOOK,
        .is_step = true,
        .enough_s = may_be_small ? NOT_LARGE * total_s : 0,
        .stake = sharpness == HA_FOR_FIGURE ? HA_STAKE_FIGURE : HA_STAKE_CHOICE};
    struct sim_comparison found = {.is_paired = false};

    if (!can_simulate(all, from) || !can_simulate(all, to)) {
        return found.difference;
    }
    if (from->twin == to->twin) {
        return (struct sim_estimate){0, 0, 0, true};
    }
    if (all->is_direct) {
        const struct ha_variant *before = ha_waypoint_answer(all, from);

        return ha_gain_between(before, ha_waypoint_answer(all, to));
    }
    note(all, ha_difference_measure(&all->runner, &from->twin->variant,
                                    &to->twin->variant, wish, &found, &all->err));

    const double year_s = from->variant.target->model->year_s;
    const struct sim_estimate more = found.difference;

    return (struct sim_estimate){-more.value * year_s, -more.high * year_s,
                                 -more.low * year_s, more.is_known};
}

struct sim_estimate ha_estimate_spanning(struct sim_estimate measured, double value)
{
    const double apart = value - measured.value;

    return (struct sim_estimate){
        value, value - hypot(measured.value - measured.low, apart),
        value + hypot(measured.high - measured.value, apart), measured.is_known};
}

struct sim_estimate ha_waypoint_gain(struct ha_waypoints *all, struct ha_waypoint *from,
                                     struct ha_waypoint *to, double level_s,
                                     enum ha_sharpness sharpness)
{
    const struct sim_estimate gain_s = measure(all, from, to, level_s, sharpness);

    return from->twin->fitted_s > 0 && to->twin->fitted_s > 0
               ? ha_estimate_spanning(gain_s, from->twin->fitted_s - to->twin->fitted_s)
               : gain_s;
}
