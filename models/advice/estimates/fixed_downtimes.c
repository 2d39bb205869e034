/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The downtime of each design with its fixes.
 *
 * Similar designs meet the same failures, so their difference is known far better than
 * their totals. A design therefore takes the figure of its nearest neighbour plus that
 * difference, unless a study of its own is clearly more precise. Designs within 1% of
 * each other share one result, so that chance does not separate their verdicts.
 */
#include <math.h>

#include "models/advice/estimates/estimates_internal.h"

#define SHARPER     1.5  /* the ratio of two margins of error that counts */
#define LENT_FRAC   0.1  /* the widest margin of a figure that borrows a verdict */
#define BUDGET_FRAC 0.02 /* of the error budget: so little changes no verdict */

static struct sim_estimate total_s(const struct ha_variant *variant)
{
    const struct ha_finding f = ha_variant_finding(variant);

    return ha_downtime_s(f.result, ha_focus(&f)->unavailability);
}

const struct ha_variant *ha_candidate_run(const struct ha_candidate *d)
{
    return d->fixed != NULL ? d->fixed : &d->written;
}

static bool is_as_good(const struct ha_estimates *e, double a_s, double b_s)
{
    const double allowed_s = e->slo.target_miss * SIM_YEAR_S;

    return !e->all->is_direct && fabs(a_s - b_s) < HA_SMALL_FRAC * a_s &&
           (!e->slo.is_asked || fabs(a_s - b_s) < BUDGET_FRAC * allowed_s);
}

/* Do only small fixes lie between the start and `d`, which change no verdict even at
 * the ends of their interval? Periods that miss the SLO are taken to be proportional to
 * the downtime, as in ha_slo_judge_scaled. */
static bool keeps_verdict(const struct ha_estimates *e, const struct ha_candidate *d)
{
    const struct ha_finding start =
        ha_variant_finding(&e->design[e->start_design].written);
    const struct sim_estimate met = ha_focus(&start)->slo_met_share;
    const struct sim_estimate gain = ha_path_gain(&e->path);
    const double level_s = e->path.start_s.value;
    struct sim_estimate mean = ha_focus(&start)->unavailability;

    mean.low *= 1 - gain.high / level_s;
    mean.high *= 1 - gain.low / level_s;
    return e->n_compared == 1 && d->action == NULL && e->wishes.is_quick &&
           e->slo.is_asked && !e->all->is_direct && e->path.first != NULL &&
           e->path.first->state == HA_STEP_PRACTICE && d->best == e->path.here &&
           gain.is_known && gain.high < level_s &&
           ha_slo_judge(&e->slo,
                        (struct sim_estimate){
                            met.value, pow(met.low, 1 - gain.low / level_s),
                            pow(met.high, 1 - gain.high / level_s), met.is_known},
                        mean) != HA_SLO_OPEN;
}

/* Is an estimate clearly more precise than another? Rows that are joined by pairs have
 * errors in common, which is worth a somewhat wider interval. */
static bool is_sharper(struct sim_estimate e, struct sim_estimate than)
{
    return e.is_known &&
           (!than.is_known || SHARPER * ha_half_width(e) < ha_half_width(than));
}

/* Is a figure clearly less precise, for its size, than that of the current design? */
static bool is_vague(const struct ha_estimates *e, struct sim_estimate downtime_s)
{
    const struct sim_estimate start_s = e->path.start_s;

    return !(downtime_s.low > 0) || !(start_s.value > 0) ||
           is_sharper(ha_scaled(start_s, downtime_s.value / start_s.value), downtime_s);
}

/* Finds a result for d->best: its own, or that of a design with its downtime. */
static void find_answer(struct ha_estimates *e, struct ha_candidate *d)
{
    const struct ha_candidate *start = &e->design[e->start_design];

    d->answer = d->best->twin->answered;
    /* A vague figure may equal another by chance, so it borrows no verdict. */
    if (e->slo.is_asked && !keeps_verdict(e, d) &&
        ha_half_width(d->downtime_s) > LENT_FRAC * d->downtime_s.value) {
        d->answer = ha_waypoint_answer(e->all, d->best);
    }
    if (d->answer == NULL &&
        (is_as_good(e, d->downtime_s.value, e->path.start_s.value) ||
         keeps_verdict(e, d))) {
        d->answer = &start->written;
    }
    for (const struct ha_candidate *other = e->design;
         d->answer == NULL && other < e->design + e->n_designs; other++) {
        if (is_as_good(e, d->downtime_s.value, other->downtime_s.value)) {
            d->answer = other->answer;
        }
    }
    if (d->answer == NULL && (!e->wishes.is_quick || e->slo.is_asked)) {
        d->answer = ha_waypoint_answer(e->all, d->best);
    }
    d->answer = d->answer != NULL ? d->answer : ha_candidate_run(d);
}

/* Returns the design with a known downtime whose total is nearest to that of `d`. */
static const struct ha_candidate *find_nearest(const struct ha_estimates *e,
                                               const struct ha_candidate *d)
{
    const struct ha_candidate *nearest = NULL;
    double least = log(FAR_APART);

    for (const struct ha_candidate *other = e->design; other < e->design + e->n_designs;
         other++) {
        const double own_s = total_s(ha_candidate_run(d)).value;
        const double distance =
            fmin(fabs(log(own_s / total_s(ha_candidate_run(other)).value)),
                 fabs(log(own_s / other->downtime_s.value)));

        if (other->choice_s > 0 && !other->is_replaced && distance <= least) {
            nearest = other;
            least = distance;
        }
    }
    return nearest;
}

/* What the other reading of a guess adds to the downtime of `d`, beyond what it adds to
 * that of the design that the user has. */
static double guess_s(struct ha_estimates *e, const struct ha_candidate *d)
{
    const struct ha_candidate *start = &e->design[e->start_design];
    struct ha_waypoint *from = ha_waypoint_other_reading(e->all, start->best);
    struct ha_waypoint *to = ha_waypoint_other_reading(e->all, d->best);

    if (from == start->best && to == d->best) {
        return 0;
    }
    const struct sim_estimate gain =
        ha_waypoint_gain(e->all, from, to, start->downtime_s.value, HA_SHARP);

    return fmax(start->downtime_s.value - gain.value - d->downtime_s.value, 0);
}

/* A pair may be far vaguer than the study of a design, or of that design without its
 * fixes. A figure that is not vague stays: the gains must add up to it, so a step would
 * have to take the noise of the current design's total. */
static void keep_sharpest(struct ha_estimates *e, struct ha_candidate *d)
{
    struct ha_waypoint *const studied[] = {d->best, d->root};

    for (size_t i = 0; i < 2 && is_vague(e, d->downtime_s); i++) {
        const struct ha_variant *v = studied[i]->twin->answered;

        if (v == NULL || v->answer.result.service[v->focus].is_flagged ||
            !is_sharper(total_s(v), d->downtime_s)) {
            continue;
        }
        struct sim_estimate own_s =
            ha_estimate_less(total_s(v), ha_waypoint_gain(e->all, studied[i], d->best,
                                                          total_s(v).value, HA_SHARP));

        if (is_sharper(total_s(v), own_s) && !e->wishes.is_quick &&
            ha_waypoint_answer(e->all, d->best) != NULL &&
            is_sharper(total_s(d->best->twin->answered), own_s)) {
            own_s = total_s(d->best->twin->answered);
        }
        if (is_sharper(own_s, d->downtime_s)) {
            d->downtime_s = own_s;
        }
    }
}

/* Returns what further members save. Only a requirement buys them, so their gain is not
 * worth a long pair. The studies of both designs are compared instead if this one has
 * a study already, if it may meet an SLO that its neighbour leaves undecided, or if a
 * short pair is too vague to lend it the neighbour's verdict. */
static struct sim_estimate gain_of_members(struct ha_estimates *e,
                                           const struct ha_candidate *near,
                                           const struct ha_candidate *d)
{
    const double level_s = near->downtime_s.value;
    const struct ha_finding f = ha_variant_finding(near->answer);
    const bool is_undecided =
        e->slo.is_asked && ha_slo_judge_service(&e->slo, ha_focus(&f)) == HA_SLO_OPEN;
    struct sim_estimate gain_s = {.is_known = false};

    if (d->fixed == NULL && !is_undecided) {
        gain_s = ha_waypoint_gain(e->all, near->best, d->best, level_s, HA_FOR_FIGURE);
    }
    if (!gain_s.is_known || ha_half_width(gain_s) > HA_WORTH_FRAC * level_s) {
        gain_s = ha_gain_between(near->answer, ha_waypoint_answer(e->all, d->best));
    }
    /* Rows that differ only by noise show one figure. */
    if (ha_verdict_of(gain_s) == SIM_VERDICT_NONE_SHOWN) {
        gain_s.value = 0;
    }
    return gain_s;
}

/* Returns what `d` saves against a similar design. */
static struct sim_estimate gain_over(struct ha_estimates *e,
                                     const struct ha_candidate *near,
                                     const struct ha_candidate *d)
{
    const uint32_t n_near = ha_quorum_size(near->best->lint.design);

    if (e->all->runner.policy.budget != NULL && !e->wishes.is_quick &&
        d->best->twin->fitted_s == 0 && n_near > 0 &&
        ha_quorum_size(d->best->lint.design) > n_near) {
        return gain_of_members(e, near, d);
    }
    return ha_waypoint_gain(e->all, near->best, d->best, near->downtime_s.value,
                            HA_SHARP);
}

/* A size with too few nodes cannot win, and is in no table. Its fixes may well block
 * every drain, which takes millions of events to simulate precisely. */
static const struct ha_variant *study_alone(struct ha_estimates *e,
                                            const struct ha_candidate *d)
{
    struct ha_policy *policy = &e->all->runner.policy;
    const enum ha_stake usual = policy->stake;

    policy->stake = d->is_replaced ? HA_STAKE_NONE : usual;

    const struct ha_variant *answer = ha_waypoint_answer(e->all, d->best);

    policy->stake = usual;
    return answer != NULL ? answer : ha_candidate_run(d);
}

/* Gives `d` the figure of a design that differs from it only by noise, as far as its
 * own interval allows. */
static void share_figure(struct ha_candidate *d, const struct ha_candidate *from)
{
    d->downtime_s.value =
        fmin(fmax(from->downtime_s.value, d->downtime_s.low), d->downtime_s.high);
}

/* The difference to a similar design is surer than a total, unless its pair has run out
 * of events. */
static void find_downtime(struct ha_estimates *e, struct ha_candidate *d)
{
    const struct ha_candidate *near =
        d->best->lint.design != NULL && !e->all->is_direct && !d->is_replaced
            ? find_nearest(e, d)
            : NULL;

    if (near != NULL) {
        const struct sim_estimate gain_s = gain_over(e, near, d);

        d->downtime_s = ha_estimate_less(near->downtime_s, gain_s);
        keep_sharpest(e, d);
        /* A sharper interval must not bring back the noise that the gain has lost. */
        if (gain_s.is_known && gain_s.value == 0) {
            share_figure(d, near);
        }
    }
    if (near != NULL && d->downtime_s.is_known && d->downtime_s.low > 0 &&
        d->downtime_s.value > near->downtime_s.value / FAR_APART) {
        find_answer(e, d);
    } else {
        d->answer = study_alone(e, d);
        d->downtime_s = total_s(d->answer);
    }
    d->choice_s = d->downtime_s.value + guess_s(e, d);
}

void ha_estimates_fix(struct ha_estimates *e)
{
    struct ha_candidate *start = &e->design[e->start_design];

    for (struct ha_candidate *d = e->design; d < e->design + e->n_designs; d++) {
        d->fixes = ha_path_with_paid(&e->path, d->root, e->paid);
        d->best = d->fixes.to;
        if (d->fixed != NULL && d->action == NULL &&
            (d->best->variant.refusal != NULL || d->fixes.edits.n > 0 ||
             d->root->twin->answered == NULL)) {
            struct ha_waypoint *fixed = ha_waypoint_of(e->all, d->fixed);

            d->best = d->best->variant.refusal != NULL ? fixed : d->best;
        }
    }
    start->downtime_s = e->path.level_s;
    if ((e->all->is_direct || e->paid.n > 0) &&
        ha_waypoint_answer(e->all, start->best) != NULL) {
        start->downtime_s = total_s(start->best->twin->answered);
    }
    keep_sharpest(e, start);
    start->choice_s = start->downtime_s.value;
    find_answer(e, start);
    for (struct ha_candidate *d = e->design; d < e->design + e->n_designs; d++) {
        if (d != start) {
            find_downtime(e, d);
        }
    }
}

/* The path reaches its downtime by subtraction, with all the noise of its start, so the
 * row may know better. If only the figure of the chosen design is new, the rows that
 * shared the old one follow it. */
void ha_estimates_end_path(struct ha_estimates *e, uint32_t chosen)
{
    struct ha_candidate *d = &e->design[chosen];
    const bool has_moved = d->best == NULL || d->best->twin != e->path.here->twin;
    const double old_s = d->downtime_s.value;

    if (chosen != e->start_design &&
        ha_half_width(d->downtime_s) < ha_half_width(e->path.level_s)) {
        const struct sim_estimate own_s = ha_estimate_less(
            d->downtime_s, ha_waypoint_gain(e->all, d->best, e->path.here,
                                            d->downtime_s.value, HA_SHARP));

        if (own_s.is_known && own_s.low > 0 &&
            ha_half_width(own_s) < ha_half_width(e->path.level_s)) {
            ha_path_settle(&e->path, own_s);
        }
    }
    d->best = e->path.here;
    d->fixes.edits.n = 0;
    d->downtime_s = e->path.level_s;
    if (has_moved) {
        find_answer(e, d);
    }
    keep_sharpest(e, d);
    if (d->downtime_s.value != e->path.level_s.value) {
        ha_path_settle(&e->path, d->downtime_s);
    }
    for (uint32_t i = 0; i < e->n_designs && !has_moved; i++) {
        if (i != chosen && e->design[i].downtime_s.value == old_s) {
            share_figure(&e->design[i], d);
        }
    }
}
