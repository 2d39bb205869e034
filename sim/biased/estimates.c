/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Makes estimates from tallies of excursions, and checks whether they can be trusted.
 * Only what is special to importance sampling is here. The rest is in
 * sim/measure/batches.c.
 *
 * A service is flagged for the reasons in sim/measure/batches.c, and also when
 *
 *   - the two halves of the run contradict each other;
 *   - the mean weight of complete excursions is clearly above 1, its expected value.
 *     A lower mean is normal while large weights have not occurred yet. A higher one
 *     shows a mistake in the program.
 *
 * The upper end of every interval also allows for long outages that were not seen
 * (sim_bias_unseen_s). A design that is down for a second many times a year has most of
 * its downtime in one outage of days in a century.
 *
 * An excursion that does not end within plan->most_events is stopped. The
 * downtime of its rest is unknown, and a longer simulation would not show it. So the
 * run stops when it is precise otherwise. Then every service is flagged, and every
 * interval is so wide that it claims no precision.
 */
#include "sim/biased/estimates.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/biased/learned.h"
#include "sim/biased/overlaps.h"
#include "sim/biased/weighted_counts.h"
#include "sim/core/drivers.h"
#include "sim/core/probe.h"
#include "sim/measure/interval.h"

#define FIRST_TAIL    0.50 /* tail index above which the interval is widened */
#define MAX_UNSEEN    0.10
#define UNSOUGHT      3.7  /* largest scores that other services may lack */
#define MOST_UNSOUGHT 0.06 /* their share, at most */
#define SMALL_GUESS   0.3  /* of the precision: a smaller allowance may stop */
#define FORESEEN      2.0  /* half-width, over its goal, that predicts a run's length */
#define HALVES_Z      4.0
#define EXCESS_Z      5.0
#define SHARE_PART    0.5 /* 5 % precision: the share of good years within 10 points */
#define NO_END        100.0 /* widens: 5 % become a factor of 150 */
/* A run that stops when its spread looks small stops too often at a spread that is too
 * small. Without this factor, 93.1 % of 1,080 intervals at 95 % contained the true
 * value (tests/soak). */
#define BY_LOOKING 1.06
/* A run with this part of the precision would stop at any spread. */
#define FAR_BELOW    (1.0 / 3.0)
#define BAD_HISTORY  0.85 /* the further downtime of a bad placement, over the mean */
#define STUCK_MARGIN 1.5  /* allows for the noise in the share of stuck visits */
#define UNSEEN_BRIEF 3.0  /* heaviest excursions that a count may lack: rule of three */
#define OVERDRAFT    6e5  /* events that an unreliable estimate may always take */

/* The sums of service s over all batches. */
static struct sim_batches view_of(const struct sim_bias_plan *plan,
                                  const struct sim_bias_batch *batch, uint32_t n,
                                  uint32_t s, double confidence)
{
    struct sim_batches view = {.model = plan->model,
                               .n = n,
                               .service = s,
                               .confidence = confidence,
                               .widen = 1.0};

    for (uint32_t i = 0; i < n; i++) {
        const struct sim_bias_tally *t = batch[i].tally;
        view.time_s[i] = t->time_s;
        view.sums[i] = &t->service[s].sums;
        view.n_calm += t->n_exits;
    }
    return view;
}

static double of_first(const struct sim_batches *view, uint32_t i)
{
    return sim_bias_own(view, i)->first;
}

static double of_early(const struct sim_batches *view, uint32_t i)
{
    return sim_bias_own(view, i)->early;
}

/* ---- Trust ---- */

/* The score, estimated from the batches [first, first + n). */
static struct sim_estimate score_of(const struct sim_batches *view, uint32_t first,
                                    uint32_t n)
{
    struct sim_batches part = *view;

    part.n = n;
    memcpy(part.time_s, view->time_s + first, n * sizeof *part.time_s);
    memcpy(part.sums, view->sums + first, n * sizeof *part.sums);
    return sim_batches_score(&part);
}

/* Difference between the two halves of the batches, in standard errors. */
static double halves_disagree(const struct sim_batches *view)
{
    const uint32_t half = view->n / 2;
    const struct sim_estimate a = score_of(view, 0, half);
    const struct sim_estimate b = score_of(view, half, half);

    if (!(a.value > 0.0) || !(b.value > 0.0)) {
        return HUGE_VAL;
    }
    /* Both intervals are about +-2 standard errors on the log scale. */
    const double se = 0.5 * hypot(log(a.high / a.value), log(b.high / b.value));
    return se > 0.0 ? fabs(log(a.value / b.value)) / se : 0.0;
}

/* By how many standard errors the mean weight of excursions exceeds 1. */
static double weight_excess(const struct sim_bias_batch *batch, uint32_t n_batches)
{
    double n = 0.0;
    double sum = 0.0;
    double sum2 = 0.0;

    for (uint32_t i = 0; i < n_batches; i++) {
        const struct sim_bias_tally *tally = batch[i].tally;
        n += (double)tally->n_copies;
        sum += tally->ratio_sum;
        sum2 += tally->ratio_sum2;
    }
    const double mean = sum / n;
    const double var = sum2 / n - mean * mean;
    return var > 0.0 ? (mean - 1.0) / sqrt(var / n) : 0.0;
}

/* The size of a score that may well be missing, as a share of the sum. With a Pareto
 * tail of shape k, n more scores would exceed 4^k times the largest one with a chance
 * of about one in four. */
static double unseen_share(const struct sim_health *health)
{
    if (!(health->tail_index > FIRST_TAIL)) {
        return 0.0;
    }
    return health->largest_share * pow(4.0, health->tail_index);
}

static double seen_down_s(const struct sim_batches *view)
{
    double down_s = 0.0;

    for (uint32_t i = 0; i < view->n; i++) {
        down_s += view->sums[i]->down_s;
    }
    return down_s;
}

static struct sim_bias_overlaps overlaps_of(const struct sim_bias_plan *plan,
                                            const struct sim_bias_batch *batch,
                                            uint32_t n)
{
    struct sim_bias_overlaps overlaps = {.plan = plan};

    for (uint32_t i = 0; i < n; i++) {
        sim_bias_overlaps_add(&overlaps, batch[i].learned);
    }
    return overlaps;
}

/* Downtime of the focus service that rare outages may add, as a share of what was seen.
 * The groups of first failures are independent of each other. */
static double rare_share(const struct sim_batches *view,
                         const struct sim_bias_plan *plan,
                         const struct sim_bias_batch *batch)
{
    const double seen_s = seen_down_s(view);
    double brief_s = 0.0;
    double sum2 = 0.0;

    if (view->service != plan->focus || plan->model->is_absorbing || !(seen_s > 0.0)) {
        return 0.0;
    }
    const struct sim_bias_overlaps overlaps = overlaps_of(plan, batch, view->n);

    for (uint32_t i = 0; i < view->n; i++) {
        brief_s += batch[i].learned->total->brief_s;
    }
    for (uint32_t g = 0; g <= plan->n_groups; g++) {
        struct sim_bias_group group = {0};
        for (uint32_t i = 0; i < view->n; i++) {
            group.up_s += batch[i].learned->group[g].up_s;
            group.hits += batch[i].learned->group[g].hits;
            group.n_long += batch[i].learned->group[g].n_long;
        }
        const double unseen_s = fmax(sim_bias_unseen_s(plan, &group, brief_s / seen_s),
                                     sim_bias_overlap_unseen_s(&overlaps, g));
        sum2 += unseen_s * unseen_s;
    }
    /* The interval grows by the exponential of this. With dropped outages, the share
     * can be far above 1. */
    return plan->model->min_outage_s > 0.0 ? log1p(sqrt(sum2) / seen_s)
                                           : sqrt(sum2) / seen_s;
}

/* Failures are not made frequent during an outage. One that comes lengthens it, in
 * about the share of the outages that the service is down. Few followed ones show none
 * (the rule of three). */
static double overlap_share(const struct sim_batches *view,
                            const struct sim_bias_plan *plan,
                            const struct sim_bias_batch *batch)
{
    double hits = 0.0;

    for (uint32_t i = 0; i < view->n; i++) {
        for (uint32_t g = 0; g <= plan->n_groups; g++) {
            hits += batch[i].learned->group[g].hits;
        }
    }
    return fmin(seen_down_s(view) / sim_batches_total(view, sim_batch_time),
                -log1p(-view->confidence) / hits);
}

static double skew_of(const struct sim_batches *view)
{
    const double rate = seen_down_s(view) / sim_batches_total(view, sim_batch_time);
    double excess_s[SIM_BATCHES_MAX];

    for (uint32_t i = 0; i < view->n; i++) {
        excess_s[i] = view->sums[i]->down_s - rate * view->time_s[i];
    }
    return sim_skew_factor(view->n, excess_s, view->confidence);
}

/* What the upper side of an interval of this width lacks, to be added in quadrature. It
 * must allow for skewed batches. It must also hold one more of the largest score: where
 * most scores are known means, batches agree too well to show a rare further one. */
static double upper_share(const struct sim_health *health, double width, double skew)
{
    const double upper = fmax(width * skew, health->largest_share);

    return upper > width ? sqrt(upper * upper - width * width) : 0.0;
}

/* Where the harm of a failure depends on the placement, one history in thirty may have
 * far more downtime than the rest. A third of all short runs meet none, and their
 * batches show no skew. So there is always room for one such history. Few batches play
 * only if the starts are alike, and get no more room than all would. */
static double placement_share(const struct sim_batches *view,
                              const struct sim_bias_batch *batch)
{
    double n_histories = 0.0;

    for (uint32_t i = 0; i < view->n; i++) {
        n_histories += (double)batch[i].n_visits;
    }
    return view->model->traits.wide != 0
               ? BAD_HISTORY / fmax(n_histories, SIM_BIAS_BATCHES)
               : 0.0;
}

static struct sim_belief judge(const struct sim_batches *view,
                               const struct sim_bias_plan *plan,
                               const struct sim_bias_batch *batch)
{
    struct sim_belief belief = sim_belief_begin(view);

    if (belief.health.n_hits == 0) {
        return belief;
    }
    if (plan->only_verdict) { /* an outage of days spoils only one period */
        belief.widen = BY_LOOKING;
        return belief;
    }
    const double tail = unseen_share(&belief.health);
    const struct sim_estimate e = sim_batches_score(view);
    const double width = log(e.high / e.value);
    const double upper = fmax(upper_share(&belief.health, width, skew_of(view)),
                              placement_share(view, batch));

    belief.widen *= BY_LOOKING;
    belief.unseen = hypot(fmax(tail, upper), rare_share(view, plan, batch));
    belief.unseen = hypot(belief.unseen, overlap_share(view, plan, batch));
    if (view->service != plan->focus) { /* its rare outages were not searched for */
        belief.unseen = fmax(
            belief.unseen, fmin(UNSOUGHT * belief.health.largest_share, MOST_UNSOUGHT));
    }
    sim_belief_doubt_few(&belief);
    if (tail > MAX_UNSEEN) {
        sim_belief_doubt_tail(&belief);
    }
    const double z = halves_disagree(view);
    if (z > HALVES_Z && isfinite(z)) {
        sim_belief_doubt(&belief, z / 2.0,
                         "the two halves of the run differ by %.1f standard errors", z);
    }
    const double excess = weight_excess(batch, view->n);
    if (excess > EXCESS_Z) {
        sim_belief_doubt(&belief, 2.0,
                         "the mean weight exceeds 1 by %.1f standard errors: please "
                         "report this",
                         excess);
    }
    return belief;
}

/* Factor for the width of intervals when excursions were stopped; 1: none was. */
static double widen_for_endless(const struct sim_bias_batch *batch, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        if (batch[i].tally->n_endless > 0) {
            return NO_END;
        }
    }
    return 1.0;
}

/* A model can stay unhealthy for months, as when a StatefulSet's pod fits on no node.
 * Failures that stop everything are forced only in healthy states, and the few
 * excursions that last so long mostly meet none. So the downtime of that share of the
 * time may be missing. More visits hardly change this, so the allowance does not keep a
 * run from ending. */
static double stuck_share(const struct sim_batches *view,
                          const struct sim_bias_batch *batch)
{
    double stuck_s = 0.0;

    for (uint32_t i = 0; i < view->n && view->model->traits.blanket != 0; i++) {
        stuck_s += batch[i].tally->stuck_s;
    }
    return stuck_s > 0.0
               ? STUCK_MARGIN * stuck_s / sim_batches_total(view, sim_batch_time)
               : 0.0;
}

/* Excursions are allocated by their downtime. So where one failure is enough for a
 * brief outage, such as an election, the number of outages rests on a few heavy
 * excursions. A short run that meets none of those has a low count, and batches that
 * agree on it. */
static double unseen_outages(const struct sim_batches *view,
                             const struct sim_bias_plan *plan,
                             const struct sim_bias_batch *batch)
{
    double heaviest = 0.0;
    double n_seen = 0.0;

    for (uint32_t i = 0; i < view->n; i++) {
        heaviest = fmax(heaviest, batch[i].tally->heaviest);
        n_seen += batch[i].learned->total->n_brief_alone;
    }
    return view->service == plan->focus && n_seen > 0.0 ? UNSEEN_BRIEF * heaviest : 0.0;
}

/* Judges the sums, and makes the intervals of the view as wide as that asks for. */
static struct sim_belief set_widths(struct sim_batches *view,
                                    const struct sim_bias_plan *plan,
                                    const struct sim_bias_batch *batch)
{
    const struct sim_belief belief = judge(view, plan, batch);

    view->widen = belief.widen * widen_for_endless(batch, view->n);
    view->unseen = hypot(belief.unseen, stuck_share(view, batch));
    view->unseen_outages = unseen_outages(view, plan, batch);
    return belief;
}

static void flag_endless(struct sim_result *result, const struct sim_bias_batch *batch,
                         uint32_t n)
{
    if (widen_for_endless(batch, n) > 1.0) {
        sim_batches_flag_all(result,
                             "a simulated excursion did not end and was stopped: the "
                             "rest of its downtime is missing; compare with method "
                             "crude");
    }
}

/* ---- Filling ---- */

/* Fills importance and elasticities of the focus service. Its effective sample size
 * must be filled already. */
static void fill_sense(struct sim_result *result, const struct sim_bias_plan *plan,
                       const struct sim_bias_batch *batch,
                       const struct sim_batches *view)
{
    const uint32_t n = view->n;
    struct sim_service_result *service = &result->service[plan->focus];
    /* The rule of three: the share that may be unseen after this number of outages. */
    const double unseen = -log1p(-result->confidence) / service->effective_sample_size;
    const struct sim_sense_sample sample = {
        .sums = batch[0].sense,
        .n = n,
        .effective = service->effective_sample_size,
        .unseen_down = hypot(unseen, view->unseen),
        .unseen_outages = unseen,
        .confidence = result->confidence,
        .widen = view->widen,
    };

    for (uint32_t i = 0; i < n; i++) {
        batch[i].sense[SIM_SENSE_TIME] = batch[i].tally->time_s;
    }
    sim_sense_fill(plan->sense, &sample, &result->arena, service);
}

static void fill_overlaps(struct sim_result *result, const struct sim_bias_plan *plan,
                          const struct sim_bias_batch *batch, uint32_t n)
{
    const struct sim_bias_overlaps overlaps = overlaps_of(plan, batch, n);

    for (uint32_t g = 0; g <= plan->n_groups && overlaps.time_s > 0.0; g++) {
        result->service[plan->focus].from_overlaps +=
            sim_bias_overlap_seen_s(&overlaps, g) / overlaps.time_s;
    }
}

static void set_method(struct sim_result *result, const struct sim_bias_batch *batch,
                       uint32_t n)
{
    uint64_t n_moments = 0;
    uint64_t n_copies = 0;

    for (uint32_t i = 0; i < n; i++) {
        n_moments += batch[i].tally->n_moments;
        n_copies += batch[i].tally->n_copies;
    }
    snprintf(result->method, sizeof result->method, "biased");
    if (result->reason[0] == '\0') {
        snprintf(result->reason, sizeof result->reason,
                 "importance sampling: %llu weighted excursions from %llu healthy "
                 "states",
                 (unsigned long long)n_copies, (unsigned long long)n_moments);
    }
}

void sim_bias_result_fill(struct sim_result *result, const struct sim_bias_plan *plan,
                          const struct sim_study *study,
                          const struct sim_bias_batch *batch, uint32_t n)
{
    const struct sim_model *model = plan->model;

    set_method(result, batch, n);
    sim_batches_fill_begin(result, model, n);
    for (uint32_t i = 0; i < n; i++) {
        result->simulated_years += batch[i].tally->time_s / model->year_s;
        result->n_events += batch[i].tally->n_events;
    }
    for (uint32_t s = 0; s < model->n_services; s++) {
        struct sim_batches view = view_of(plan, batch, n, s, study->confidence);
        const struct sim_belief belief = set_widths(&view, plan, batch);
        sim_batches_fill_service(result, &view, &belief);
        const bool is_timed = !plan->only_focus || s == plan->focus;
        if (!model->is_absorbing && !study->is_rough && is_timed) {
            sim_bias_fill_windows(result, &view);
        }
        if (plan->sense != NULL && s == plan->focus) {
            fill_sense(result, plan, batch, &view);
        }
    }
    fill_overlaps(result, plan, batch, n);
    sim_bias_fill_counters(result, model, batch, n, widen_for_endless(batch, n));
    flag_endless(result, batch, n);
}

void sim_bias_result_fill_new(struct sim_result *result,
                              const struct sim_bias_plan *plan,
                              const struct sim_bias_batch *batch, uint32_t n)
{
    for (uint32_t s = 0; s < plan->model->n_services; s++) {
        struct sim_batches view = view_of(plan, batch, n, s, result->confidence);
        set_widths(&view, plan, batch);
        sim_batches_fill_first_year(result, &view, of_first);
    }
    flag_endless(result, batch, n);
}

void sim_bias_result_fill_ten(struct sim_result *result,
                              const struct sim_bias_plan *plan,
                              const struct sim_bias_batch *batch, uint32_t n)
{
    const double ten_s = 10.0 * plan->model->year_s;

    for (uint32_t s = 0; s < plan->model->n_services; s++) {
        struct sim_batches view = view_of(plan, batch, n, s, result->confidence);
        struct sim_service_result *service = &result->service[s];

        set_widths(&view, plan, batch);
        service->prob_outage_5y = sim_batches_share(&view, of_early, ten_s);
        service->prob_outage_10y = sim_batches_share(&view, of_first, ten_s);
    }
    flag_endless(result, batch, n);
}

double sim_bias_spread(const struct sim_bias_plan *plan, const struct sim_study *study,
                       const struct sim_bias_batch *batch, uint32_t n)
{
    const struct sim_batches view =
        view_of(plan, batch, n, study->focus, study->confidence);

    return sim_estimate_relative_half_width(sim_batches_score(&view));
}

bool sim_bias_may_be_lucky(const struct sim_bias_plan *plan)
{
    return !plan->is_rough && !plan->only_verdict &&
           !(plan->spread < FAR_BELOW * plan->precision);
}

/* Is the interval mostly the allowance for long outages that were not seen? It then
 * contains the truth, but near its upper end. Runs that stopped here would make the
 * mean over all seeds too low. */
static bool is_mostly_guess(const struct sim_batches *view,
                            const struct sim_bias_plan *plan,
                            const struct sim_bias_batch *batch)
{
    const double spread = sim_estimate_relative_half_width(sim_batches_score(view));

    return !plan->is_rough &&
           rare_share(view, plan, batch) > fmax(spread, SMALL_GUESS * plan->precision);
}

double sim_bias_usual_growth(const struct sim_bias_plan *plan,
                             const struct sim_study *study,
                             const struct sim_bias_batch *batch, uint32_t n)
{
    struct sim_bias_batch *rest = sim_alloc(n, sizeof *rest);
    uint32_t worst = 0;
    double most = 0.0;
    double half_width;

    for (uint32_t i = 0; i < n; i++) {
        const struct sim_bias_tally *t = batch[i].tally;
        const double share = t->service[study->focus].sums.down_s / t->time_s;

        worst = share > most ? i : worst;
        most = fmax(most, share);
    }
    memcpy(rest, batch, n * sizeof *rest);
    rest[worst] = rest[n - 1];

    const struct sim_batches view =
        view_of(plan, rest, n - 1, study->focus, study->confidence);
    const struct sim_belief belief = judge(&view, plan, rest);

    (void)sim_batches_are_precise(&view, &belief, study, &half_width);
    sim_free(rest);

    const double over = fmax(half_width / sim_precision_goal(study->precision), 1.0);

    return belief.is_flagged || !(over < FORESEEN) ? HUGE_VAL : over * over;
}

double sim_bias_allowed(const struct sim_bias_plan *plan, const struct sim_study *study,
                        const struct sim_bias_batch *batch, uint32_t n, double usual)
{
    const struct sim_batches view =
        view_of(plan, batch, n, study->focus, study->confidence);
    const struct sim_belief belief = judge(&view, plan, batch);
    double granted = sim_study_grant(study);
    double half_width;

    if (belief.is_flagged && !study->is_glance) {
        granted = fmax(granted, OVERDRAFT);
    }
    (void)sim_batches_are_precise(&view, &belief, study, &half_width);

    const bool is_firm =
        !belief.is_flagged && half_width <= fmax(SIM_VAGUE_FRAC, study->precision);
    const double down = sim_batches_score(&view).value;
    const bool matters = down > study->negligible;
    const double reserve = matters && !is_firm ? study->reserve_events : 0.0;

    /* An unreliable probe leaves half of its events to sim/study/bounded.c. */
    if (sim_probe_is_slight(plan->model, study, down)) {
        usual = fmin(usual, (belief.is_flagged ? 1.0 : 2.0) * sim_probe_events(study));
    }
    return fmax(fmin(granted, usual), reserve);
}

bool sim_bias_is_precise(const struct sim_bias_plan *plan,
                         const struct sim_study *study,
                         const struct sim_bias_batch *batch, uint32_t n,
                         double *half_width)
{
    const struct sim_batches view =
        view_of(plan, batch, n, study->focus, study->confidence);
    const struct sim_belief belief = judge(&view, plan, batch);
    const bool is_good = sim_batches_are_precise(&view, &belief, study, half_width);
    const struct sim_estimate met = sim_bias_met_share(
        &view, study->is_rough ? -1.0 : study->budget_s, study->window_s);
    const double share = SHARE_PART * 0.5 * (met.high - met.low);

    *half_width = fmax(*half_width, share);
    if (study->only_verdict && met.is_known) {
        return sim_study_is_decided(study, met);
    }
    if (!belief.is_flagged &&
        sim_batches_score(&view).value * (1.0 + *half_width) < study->negligible) {
        return true;
    }
    return is_good && share <= sim_precision_goal(study->precision) &&
           !is_mostly_guess(&view, plan, batch);
}
