/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * One figure for each design of a comparison. Its total is fitted to all studies and
 * pairs before any step is tried (models/analysis/fitted_totals.h). So the rows, their
 * differences and the steps all begin with the same figures.
 */
#include <math.h>

#include "models/advice/estimates/estimates_internal.h"
#include "models/analysis/fitted_totals.h"

#define SHARP_FRAC 0.2 /* of a difference: an interval as narrow is good enough */

static_assert(HA_MOST_DESIGNS < HA_MOST_FITTED, "with the design of the files");

static struct sim_service_result *service_of(const struct ha_candidate *d)
{
    return &d->written.answer.result.service[d->written.focus];
}

/* Returns true if the table is going to show a variant of the user's design only with
 * its fixes. Its figure without them then decides nothing. */
static bool is_outdone(const struct ha_estimates *e, const struct ha_candidate *d)
{
    const struct ha_candidate *start = &e->design[e->start_design];

    return e->recommends && e->all->runner.policy.budget != NULL && d != start &&
           ha_has_same_files(&d->written.request, &start->written.request) &&
           ha_has_grave_fix(&d->root->lint);
}

/* Where two totals leave a difference vague, it is measured like a step, unless the
 * table is not going to show them both. */
static void sharpen(struct ha_estimates *e, struct ha_difference *d)
{
    const struct ha_candidate *before = &e->design[d->a];
    const struct ha_candidate *after = &e->design[d->b];
    const double year_s = before->written.answer.result.year_s;
    const double level_s = service_of(before)->unavailability.value * year_s;
    const struct sim_estimate rough_s = ha_scaled(d->found.difference, year_s);
    const bool is_aside = is_outdone(e, before) || is_outdone(e, after);

    if (e->all->is_direct || !(level_s > 0) || before->root->lint.design == NULL ||
        (d->is_sure && is_aside) ||
        (d->is_sure &&
         ha_half_width(rough_s) <=
             fmax(HA_SMALL_FRAC * level_s, SHARP_FRAC * fabs(rough_s.value)))) {
        return;
    }
    const struct sim_estimate more_s =
        ha_estimate_less(sim_estimate_exact(0),
                         ha_waypoint_gain(e->all, before->root, after->root, level_s,
                                          is_aside ? HA_FOR_FIGURE : HA_SHARP));

    if (more_s.is_known &&
        (!d->is_sure || ha_half_width(more_s) < ha_half_width(rough_s))) {
        ha_difference_take(d, more_s, year_s);
    }
}

/* A difference that comes from an unreliable study says nothing. Between designs that
 * are far apart, it is no surer than the larger total, which it would only add noise
 * to. So it confirms the totals, and they stay those that `run` prints. */
static struct ha_fit_pair pair_of(struct ha_estimates *e, struct ha_difference *d)
{
    const double base = service_of(&e->design[d->a])->unavailability.value;
    const double other = service_of(&e->design[d->b])->unavailability.value;
    const bool is_far = d->is_sure && fmax(base, other) > FAR_APART * fmin(base, other);

    if (is_far) {
        return (struct ha_fit_pair){
            d->a, d->b, ha_estimate_moved(d->found.difference, other - base)};
    }
    sharpen(e, d);

    struct ha_fit_pair pair = {d->a, d->b, d->found.difference};

    pair.more.is_known &= d->is_sure;
    return pair;
}

static void take_totals(struct ha_difference *d, const struct ha_fit_total *total)
{
    struct sim_comparison *found = &d->found;
    const double base = total[d->a].total.value;
    const double other = total[d->b].total.value;

    if (!total[d->a].is_fitted || !total[d->b].is_fitted) {
        return;
    }
    found->difference = ha_estimate_moved(found->difference, other - base);
    found->verdict = ha_verdict_of(found->difference);
    found->ratio = d->is_measured || !(found->ratio.value > 0)
                       ? ha_estimate_plus(sim_estimate_exact(1),
                                          ha_scaled(found->difference, 1 / base))
                       : ha_scaled(found->ratio, other / base / found->ratio.value);
    found->ratio.low = fmax(found->ratio.low, 0);
}

void ha_estimates_fit(struct ha_estimates *e, struct ha_comparison *c)
{
    struct ha_fit_total total[HA_MOST_FITTED];
    struct ha_fit_pair pair[HA_MOST_FITTED];
    uint32_t n_pairs = 0;

    /* Plain runs of equal length are their own pairs, and systems differ by factors. */
    if (e->n_designs < 2 || !c->target[0].has_design ||
        (e->all->is_direct && e->all->runner.study.method == SIM_METHOD_CRUDE)) {
        return;
    }
    for (uint32_t i = 0; i < e->n_designs; i++) {
        struct ha_candidate *d = &e->design[i];

        d->root = ha_waypoint_of(e->all, &d->written);
        total[i] = (struct ha_fit_total){.total = service_of(d)->unavailability,
                                         .is_unreliable = service_of(d)->is_flagged};
    }
    for (; n_pairs < c->n_differences; n_pairs++) {
        pair[n_pairs] = pair_of(e, &c->difference[n_pairs]);
    }
    if (e->n_designs > c->n) { /* the design of the files */
        const struct ha_finding files = ha_variant_finding(&e->design[c->n].written);
        struct ha_difference d = ha_difference_of(c->n, &files, 0, &c->finding[0]);

        pair[n_pairs++] = pair_of(e, &d);
    }
    ha_totals_fit(total, e->n_designs, pair, n_pairs);
    for (uint32_t i = 0; i < e->n_designs; i++) {
        if (total[i].is_fitted) {
            ha_service_move(service_of(&e->design[i]), total[i].total, HA_MOVE_BY_FIT);
            e->design[i].root->twin->fitted_s =
                total[i].total.value * e->design[i].written.answer.result.year_s;
        }
    }
    for (uint32_t i = 0; i < c->n_differences; i++) {
        take_totals(&c->difference[i], total);
    }
}
