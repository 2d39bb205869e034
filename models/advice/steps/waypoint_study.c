/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What simulations say about waypoints. */
#include <math.h>

#include "models/variants/difference.h"
#include "models/advice/steps/blind_pairs.h"
#include "models/advice/steps/path.h"
#include "models/advice/steps/waypoint.h"
#include "models/analysis/fitted_totals.h"
#include "models/analysis/cause_ranking.h"
#include "models/infra/infra.h"

/* Of the rounded downtime, which is up to 1.41 times the downtime: so under 5 % of
 * it. */
#define NOT_LARGE 0.035
/* A pair aims at this share of its gain (models/variants/difference.c). */
#define PAIR_FRAC 0.1
/* No further step gets studies in the place of a blind pair after so many events. */
#define EVENTS_FOR_STEPS 3e6

struct ha_kept_pair {
    const struct ha_waypoint *to;
    struct sim_estimate gain_s;
    struct ha_kept_pair *next;
};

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

const struct ha_variant *ha_waypoint_study(struct ha_waypoints *all,
                                           struct ha_waypoint *w, enum ha_stake stake)
{
    const enum ha_stake usual = all->runner.policy.stake;

    all->runner.policy.stake = stake;
    (void)ha_waypoint_answer(all, w);
    all->runner.policy.stake = usual;
    return w->twin->answered;
}

struct sim_estimate ha_waypoint_total(const struct ha_waypoint *w)
{
    if (w->twin->answered == NULL) {
        return sim_estimate_unknown();
    }
    const struct ha_finding f = ha_variant_finding(w->twin->answered);
    struct sim_estimate total_s = ha_downtime_s(f.result, ha_focus(&f)->unavailability);

    total_s.is_known &= !ha_focus(&f)->is_flagged;
    return total_s;
}

/* Pairs of histories do not show outages that are too rare for them. Without any in n
 * years, there are fewer than 3/n a year (95 % sure); they may last as long as the
 * longest 1 in 100. */
static double unseen_s(const struct ha_finding *f)
{
    return 3 / f->result->simulated_years *
           fmax(ha_duration_quantile(ha_focus(f), 0.99), 0);
}

struct sim_estimate ha_waypoint_studied(const struct ha_waypoint *from,
                                        const struct ha_waypoint *to)
{
    const struct ha_variant *before = from->twin->answered;
    const struct ha_variant *after = to->twin->answered;
    struct sim_comparison found;

    if (before == after || before == NULL || after == NULL) {
        return (struct sim_estimate){.is_known = from->twin == to->twin};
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

bool ha_studies_suffice(const struct ha_waypoint *from, const struct ha_waypoint *to,
                        double frac)
{
    const double from_s = ha_waypoint_total(from).value;
    const double to_s = ha_waypoint_total(to).value;
    const struct sim_estimate gain_s =
        ha_estimate_spanning(ha_waypoint_studied(from, to), from_s - to_s);

    return gain_s.is_known &&
           ha_half_width(gain_s) <=
               fmax(HA_SMALL_FRAC * fmax(from_s, to_s), frac * fabs(gain_s.value));
}

/* ---- pairs ---- */

/* If a failed zone counts towards the skew, a zone outage does its harm together with
 * a restart. The study counts no double failure then, but a pair misses it. */
static double overlaps_s(const struct ha_waypoint *w)
{
    const struct ha_finding f = ha_variant_finding(w->twin->answered);
    const struct sim_cause_result *zone =
        ha_cause_named(&f, ha_fm_row[HA_FM_ZONE_MAJOR].title);
    double share = ha_focus(&f)->from_overlaps;

    if (w->lint.counts_failed_zone && zone != NULL) {
        share = fmax(share, zone->unavailability.value);
    }
    return share * f.result->year_s;
}

/* A design without a study may suffer as much from double failures as any other. */
static struct ha_pair_side side_of(const struct ha_waypoint *w)
{
    const struct ha_variant *study = w->twin->answered;
    struct ha_pair_side side = {
        .quorum_size = w->lint.design != NULL ? ha_quorum_size(w->lint.design) : 0};

    if (study != NULL) {
        side.is_unreliable = !ha_waypoint_total(w).is_known;
        side.overlaps_s = overlaps_s(w);
        return side;
    }
    for (const struct ha_waypoint *other = w->owner->last; other != NULL;
         other = other->next) {
        if (other->answered != NULL) {
            side.overlaps_s = fmax(side.overlaps_s, overlaps_s(other));
        }
    }
    return side;
}

bool ha_waypoints_blind_pair(const struct ha_waypoint *a, const struct ha_waypoint *b,
                             double level_s)
{
    return a->twin != b->twin && ha_pair_is_blind(side_of(a), side_of(b), level_s);
}

bool ha_waypoints_may_pair(const struct ha_waypoint *a, const struct ha_waypoint *b)
{
    return ha_pair_may_move_rows(
        side_of(a), side_of(b),
        fmax(ha_waypoint_total(a).value, ha_waypoint_total(b).value));
}

static struct sim_estimate find_pair(const struct ha_waypoint *from,
                                     const struct ha_waypoint *to)
{
    struct sim_estimate gain_s = sim_estimate_unknown();

    for (const struct ha_kept_pair *p = from->twin->pairs; p != NULL; p = p->next) {
        gain_s = p->to == to->twin ? ha_narrower(gain_s, p->gain_s) : gain_s;
    }
    return gain_s;
}

bool ha_harm_is_vague(const struct ha_waypoint *from, const struct ha_waypoint *to,
                      double level_s)
{
    const struct sim_estimate paired_s = find_pair(from, to);
    const bool pair_shows_harm = paired_s.is_known && paired_s.high < 0;

    return ha_waypoints_blind_pair(from, to, level_s) && !pair_shows_harm;
}

struct sim_estimate ha_waypoint_paired(const struct ha_waypoint *from,
                                       const struct ha_waypoint *to)
{
    if (!ha_waypoints_may_pair(from, to)) {
        return sim_estimate_unknown();
    }
    return ha_narrower(find_pair(from, to),
                       ha_estimate_less(sim_estimate_exact(0), find_pair(to, from)));
}

static struct sim_estimate measure_pair(struct ha_waypoints *all,
                                        struct ha_waypoint *from,
                                        struct ha_waypoint *to, double level_s,
                                        enum ha_sharpness sharpness)
{
    /* Commands know the downtime with different precision. Rounded, it is equal in all
     * of them, and so is the gain. */
    const double total_s = exp2(round(log2(fmax(level_s, 1e-3))));
    const struct ha_difference_wish wish = {
        .total_s = total_s,
        .is_screening = sharpness == HA_SCREENING,
        .is_short = sharpness == HA_SECOND_LOOK,
        .is_step = true,
        .enough_s = sharpness == HA_SHARP_IF_LARGE ? NOT_LARGE * total_s : 0,
        .stake = HA_STAKE_CHOICE};
    struct sim_comparison found = {.is_paired = false};

    note(all, ha_difference_measure(&all->runner, &from->twin->variant,
                                    &to->twin->variant, wish, &found, &all->err));

    const struct sim_estimate gain_s = ha_estimate_less(
        sim_estimate_exact(0),
        ha_scaled(found.difference, from->variant.target->model->year_s));

    if (!wish.is_screening && !wish.is_short) {
        struct ha_kept_pair *pair = sim_arena_alloc(&all->arena, sizeof(*pair));

        *pair = (struct ha_kept_pair){to->twin, gain_s, from->twin->pairs};
        from->twin->pairs = pair;
    }
    return gain_s;
}

/* The design may well become a row, so its study is as good as that of a row. */
static void study_for_step(struct ha_waypoints *all, struct ha_waypoint *w)
{
    if (w->twin->answered != NULL || all->n_step_events >= EVENTS_FOR_STEPS) {
        return;
    }
    const struct ha_variant *study = ha_waypoint_study(all, w, HA_STAKE_ROW);

    all->n_step_events += study != NULL ? (double)study->answer.result.n_events : 0;
}

struct sim_estimate ha_waypoint_gain(struct ha_waypoints *all, struct ha_waypoint *from,
                                     struct ha_waypoint *to, double level_s,
                                     enum ha_sharpness sharpness)
{
    if (!can_simulate(all, from) || !can_simulate(all, to)) {
        return sim_estimate_unknown();
    }
    if (all->is_direct && from->twin != to->twin) {
        (void)ha_waypoint_answer(all, from);
        (void)ha_waypoint_answer(all, to);
    }
    if (all->is_direct || ha_studies_suffice(from, to, PAIR_FRAC)) {
        return ha_waypoint_studied(from, to);
    }
    const struct sim_estimate paired_s =
        measure_pair(all, from, to, level_s, sharpness);

    if (!ha_waypoints_blind_pair(from, to, level_s)) {
        return paired_s;
    }
    if (sharpness == HA_SHARP || sharpness == HA_SHARP_IF_LARGE ||
        (sharpness == HA_SHARP_IF_HARMFUL && paired_s.value < 0)) {
        study_for_step(all, from);
        study_for_step(all, to);
    }
    return ha_blind_gain(side_of(from), side_of(to), paired_s,
                         ha_waypoint_studied(from, to));
}
