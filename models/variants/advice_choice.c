/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The rule that chooses a row (docs/choosing.md), and whether it would choose another
 * design with other failure rates.
 *
 * Other rates are not simulated. The downtime of a row follows from its causes
 * (models/inputs/input_range.c). Periods that miss the SLO are taken to arrive as a
 * Poisson process whose rate is proportional to the downtime. That is close for the
 * rate of the largest cause, and rough for durations.
 */
#include <math.h>

#include "models/inputs/input_range.h"
#include "models/variants/advice_steps.h"

#define EQUAL_FRAC 0.01 /* downtimes that differ by less are equal */
/* A search gives up a present design that is good enough only to save this share of its
 * price. Changing a running control plane has a cost, too. */
#define WORTH_FRAC (1.0 / 3)

/* What the rule knows about a row. */
struct offer {
    double downtime_s;
    enum ha_verdict verdict;
    bool is_good; /* it meets the SLO; if none does, it is near the least downtime */
};

struct choice {
    uint32_t row;
    enum ha_advice_reason reason;
};

const char *ha_advice_reason_key(enum ha_advice_reason reason)
{
    static const char *const key[] = {[HA_ADVICE_ONLY] = "only-design",
                                      [HA_ADVICE_MEETS] = "cheapest-that-meets",
                                      [HA_ADVICE_MATCHES] = "matches-one-that-meets",
                                      [HA_ADVICE_NEAR_BEST] = "cheapest-near-best",
                                      [HA_ADVICE_PRESENT] = "present-is-enough"};

    return key[reason];
}

/* ---- the order of rows ---- */

/* Without prices, the number of pods stands for the price. */
static double price_of(const struct ha_advice *a, const struct ha_advice_row *row)
{
    const struct ha_target *target = row->finding.target;
    double n_pods = 0;

    for (uint32_t i = 0; target->has_design && i < target->design.n_workloads; i++) {
        n_pods += target->design.workload[i]->replicas;
    }
    return a->has_prices ? row->usd_month : n_pods;
}

static bool is_less(double a_s, double b_s)
{
    return a_s * (1 + EQUAL_FRAC) < b_s;
}

static bool are_equal(double a_s, double b_s)
{
    return !is_less(a_s, b_s) && !is_less(b_s, a_s);
}

/* Is row i preferred to row k? The cheaper one is. At one price, a fixed row is
 * preferred to the mistakes that it corrects, unless it is clearly worse. */
static bool is_preferred(const struct ha_advice *a, const struct offer *offer,
                         uint32_t i, uint32_t k)
{
    const struct ha_advice_row *x = &a->row[i];
    const struct ha_advice_row *y = &a->row[k];
    const double more = price_of(a, x) - price_of(a, y);
    const bool has_mistakes_x = !x->is_fixed && x->fixes.n > 0;
    const bool has_mistakes_y = !y->is_fixed && y->fixes.n > 0;

    if (fabs(more) >= HA_LEAST_USD) {
        return more < 0;
    }
    if (has_mistakes_x != has_mistakes_y) {
        const struct ha_advice_row *clean = has_mistakes_x ? y : x;
        const struct ha_advice_row *faulty = has_mistakes_x ? x : y;

        return (clean->downtime_s.low > faulty->downtime_s.high) == has_mistakes_x;
    }
    if (!are_equal(offer[i].downtime_s, offer[k].downtime_s)) {
        return offer[i].downtime_s < offer[k].downtime_s;
    }
    return x->fixes.n < y->fixes.n;
}

/* ---- the rule ---- */

/* Is an undecided row as good as one that meets the SLO? Then chance has separated
 * their verdicts, and that is no reason to pay more. */
static bool matches_a_met_row(const struct ha_advice *a, const struct offer *offer,
                              uint32_t i)
{
    for (uint32_t k = 0; offer[i].verdict == HA_SLO_OPEN && k < a->n; k++) {
        if (offer[k].verdict == HA_SLO_MET &&
            !is_less(offer[k].downtime_s, offer[i].downtime_s) &&
            a->row[i].met_share.high >= a->row[k].met_share.value) {
            return true;
        }
    }
    return false;
}

/* Marks the rows that are good enough. Returns true if that means to meet the SLO. */
static bool mark_good(const struct ha_advice *a, struct offer *offer, bool is_search)
{
    double least_s = HUGE_VAL;
    bool is_any_met = false;

    for (uint32_t i = 0; i < a->n; i++) {
        least_s = fmin(least_s, offer[i].downtime_s);
        is_any_met = is_any_met || offer[i].verdict == HA_SLO_MET;
    }
    for (uint32_t i = 0; i < a->n; i++) {
        offer[i].is_good =
            is_any_met ? offer[i].verdict == HA_SLO_MET ||
                             (!is_search && matches_a_met_row(a, offer, i))
                       : offer[i].downtime_s <= least_s * (1 + HA_ADVICE_NEAR_FRAC);
    }
    return is_any_met;
}

/* The preferred good row among the first n; a->n when there is none. */
static uint32_t find_preferred(const struct ha_advice *a, const struct offer *offer,
                               uint32_t n)
{
    uint32_t best = a->n;

    for (uint32_t i = 0; i < n; i++) {
        if (offer[i].is_good && (best == a->n || is_preferred(a, offer, i, best))) {
            best = i;
        }
    }
    return best;
}

/* Is a good proposal of a search reason enough to give up the present design? It must
 * be clearly better and no dearer, or much cheaper without a new licence. */
static bool is_worth_a_change(const struct ha_advice *a, const struct offer *offer,
                              uint32_t present)
{
    const struct ha_advice_row *now = &a->row[present];

    for (uint32_t i = 0; i < a->n; i++) {
        const struct ha_advice_row *row = &a->row[i];
        const bool is_better =
            offer[i].downtime_s * (1 + HA_ADVICE_NEAR_FRAC) < offer[present].downtime_s;
        const bool needs_licence = row->licensed != NULL && now->licensed == NULL;

        if (offer[i].is_good && row->written != 0 &&
            ((is_better && row->usd_month <= now->usd_month) ||
             (!needs_licence && row->usd_month <= (1 - WORTH_FRAC) * now->usd_month))) {
            return true;
        }
    }
    return false;
}

static struct choice choose(const struct ha_advice *a, struct offer *offer,
                            bool is_search)
{
    if (a->n == 1) {
        return (struct choice){0, HA_ADVICE_ONLY};
    }
    const bool is_met = mark_good(a, offer, is_search);
    const uint32_t best = find_preferred(a, offer, a->n);
    const uint32_t present = find_preferred(a, offer, a->row[1].written == 0 ? 2 : 1);

    if (is_search && present < a->n && present != best &&
        !is_worth_a_change(a, offer, present)) {
        return (struct choice){present, HA_ADVICE_PRESENT};
    }
    if (!is_met) {
        return (struct choice){best, HA_ADVICE_NEAR_BEST};
    }
    return (struct choice){best, offer[best].verdict == HA_SLO_MET ? HA_ADVICE_MEETS
                                                                   : HA_ADVICE_MATCHES};
}

/* An estimate that cannot be trusted counts with the upper end of its interval. A model
 * that ends with its first loss counts with the rate of that loss. */
static struct offer offer_of(const struct ha_advice_row *row)
{
    const struct sim_service_result *s = ha_focus(&row->finding);

    if (row->is_too_dear) {
        return (struct offer){HUGE_VAL, HA_SLO_MISSED, false};
    }
    if (!row->downtime_s.is_known) {
        return (struct offer){s->mttff_s.is_known ? 1 / s->mttff_s.value : HUGE_VAL,
                              row->verdict, false};
    }
    return (struct offer){s->is_flagged ? row->downtime_s.high : row->downtime_s.value,
                          row->verdict, false};
}

/* ---- other failure rates ---- */

static struct offer offer_at(const struct ha_advice *a, const struct ha_advice_row *row,
                             const struct ha_input_range *range, enum ha_param param,
                             bool is_high)
{
    struct offer offer = offer_of(row);

    for (uint32_t i = 0; i < range->n; i++) {
        const struct ha_input *input = &range->input[i];
        const double factor =
            (is_high ? input->at_high_s : input->at_low_s) / row->downtime_s.value;

        if (input->param == param && !row->is_too_dear) {
            const struct sim_estimate met = row->met_share;

            offer.downtime_s *= factor;
            offer.verdict =
                a->slo.is_asked
                    ? ha_slo_judge(&a->slo,
                                   (struct sim_estimate){
                                       pow(met.value, factor), pow(met.low, factor),
                                       pow(met.high, factor), met.is_known})
                    : HA_SLO_OPEN;
        }
    }
    return offer;
}

/* Rows with equal downtimes, here and at the best estimates, differ in their verdicts
 * only by chance. */
static bool are_twins(const struct ha_advice *a, const struct offer *offer, uint32_t i,
                      uint32_t k)
{
    return are_equal(offer[i].downtime_s, offer[k].downtime_s) &&
           are_equal(a->row[i].downtime_s.value, a->row[k].downtime_s.value);
}

static void find_doubt(struct ha_advice *a, struct offer *offer, bool is_search)
{
    struct ha_input_range *range = sim_arena_calloc(&a->arena, a->n, sizeof(*range));

    for (uint32_t i = 0; i < a->n; i++) {
        ha_input_range(&a->row[i].finding, &range[i]);
    }
    const struct ha_input_range *own = &range[a->chosen];

    a->doubt.is_checked = own->n > 0;
    for (uint32_t end = 0; end < 2 * own->n && !a->doubt.changes; end++) {
        const enum ha_param param = own->input[end / 2].param;
        const bool is_high = end % 2 == 0;

        for (uint32_t i = 0; i < a->n; i++) {
            offer[i] = offer_at(a, &a->row[i], &range[i], param, is_high);
        }
        const uint32_t row = choose(a, offer, is_search).row;

        if (a->row[row].written != a->today && !are_twins(a, offer, row, a->chosen)) {
            a->doubt = (struct ha_advice_doubt){true, true, param, is_high, row};
        }
    }
}

/* ---- all of it ---- */

/* Designs on different hosts also differ in the price of their nodes. */
static void fill_prices(struct ha_advice *a)
{
    double least_host = HUGE_VAL;

    a->has_prices = true;
    for (uint32_t i = 0; i < a->n; i++) {
        const struct ha_cost *cost = &a->row[i].finding.target->cost;

        a->has_prices = a->has_prices && cost->is_known;
        least_host = fmin(least_host, cost->host);
    }
    for (uint32_t i = 0; a->has_prices && i < a->n; i++) {
        a->row[i].usd_month =
            ha_cost_among(&a->row[i].finding.target->cost, least_host);
    }
}

void ha_advice_choose(struct ha_advice *a, bool is_search)
{
    struct offer *offer = sim_arena_calloc(&a->arena, a->n, sizeof(*offer));

    fill_prices(a);
    for (uint32_t i = 0; i < a->n; i++) {
        offer[i] = offer_of(&a->row[i]);
    }
    const struct choice choice = choose(a, offer, is_search);
    const struct ha_advice_row *chosen = &a->row[choice.row];
    const bool is_fix_rejected =
        choice.row + 1 < a->n && chosen[1].written == choice.row;

    a->chosen = choice.row;
    a->today = chosen->written;
    a->reason = choice.reason;
    if (!is_fix_rejected) {
        a->fixes = chosen->fixes;
    }
    for (uint32_t i = 0; i < a->n; i++) {
        if (i != a->chosen) {
            ha_compare(&chosen->finding, &a->row[i].finding, &a->row[i].against);
        }
    }
    if (a->n_designs > 1) {
        find_doubt(a, offer, is_search);
    }
}
