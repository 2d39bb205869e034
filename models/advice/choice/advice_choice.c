/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Which design to recommend. Each design is taken with its free fixes.
 *
 * 1. A design is out if it misses a requirement, or gives up a failure that the present
 *    design tolerates. So is one on spot machines alone, unless all designs are.
 * 2. Of the others, those are good enough that meet the SLO. If none does, those are
 *    that come within 5% of the least downtime, or of the cheapest one that does.
 * 3. The cheapest good design wins. At an equal price it is the one that tolerates
 *    more, and then the one with fewer pods.
 * 4. A change has a cost of its own. So a present design that is good enough stays,
 *    unless another one is clearly cheaper, or better at the same price.
 *
 * Noise is no advice: less downtime counts only if the 95% confidence interval of the
 * difference excludes 0.
 *
 * For other downtimes, periods that miss the SLO are taken to arrive as a Poisson
 * process whose rate is proportional to the downtime. That is close for the rate of the
 * largest cause, and rough for durations.
 */
#include <limits.h>
#include <math.h>

#include "models/advice/choice/advice_doubt.h"
#include "models/advice/advice_internal.h"
#include "models/advice/choice/advice_upheaval.h"

/* What the rule knows about a design. */
struct offer {
    const struct ha_advice_row *row;
    double downtime_s;
    double factor; /* by which that downtime has been scaled, for another input */
    enum ha_verdict verdict;
    int shortfall;
    bool gives_up_failure;
    bool is_out;    /* by the first rule, or too dear */
    bool is_beaten; /* by one with less downtime, and only therefore not good */
    bool is_good; /* it may meet the SLO; if none does, it is near the least downtime */
    bool may_meet; /* its undecided SLO is no reason to pay for another design */
};

struct choice {
    uint32_t design;
    enum ha_advice_reason reason;
};

const char *ha_advice_reason_key(enum ha_advice_reason reason)
{
    static const char *const key[] = {[HA_ADVICE_ONLY] = "only-design",
                                      [HA_ADVICE_NONE] = "no-recommendation",
                                      [HA_ADVICE_MEETS] = "cheapest-that-meets",
                                      [HA_ADVICE_MATCHES] = "matches-one-that-meets",
                                      [HA_ADVICE_NEAR_BEST] = "cheapest-near-best",
                                      [HA_ADVICE_PRESENT] = "present-is-enough",
                                      [HA_ADVICE_UNDECIDED] = "cheapest-undecided",
                                      [HA_ADVICE_IN_PLACE] =
                                          "cheapest-without-migration"};

    return key[reason];
}

/* ---- the rule ---- */

static double count_pods(const struct offer *offer)
{
    const struct ha_target *target = offer->row->finding.target;
    double n_pods = 0;

    for (uint32_t i = 0; target->has_design && i < target->design.n_workloads; i++) {
        n_pods += target->design.workload[i]->replicas;
    }
    return n_pods;
}

/* Without prices, the number of pods stands for the price. An estimated price is never
 * lower than a known one. */
static double price_of(const struct ha_advice *a, const struct offer *offer)
{
    const struct ha_target *target = offer->row->finding.target;
    double usd_month = offer->row->usd_month;

    for (uint32_t i = 0; target->cost.is_estimate && i < a->n; i++) {
        if (!a->row[i].finding.target->cost.is_estimate) {
            usd_month = fmax(usd_month, a->row[i].usd_month + 2 * HA_LEAST_USD);
        }
    }
    return a->has_prices ? usd_month : count_pods(offer);
}

static bool needs_licence(const struct offer *now, const struct offer *other)
{
    return other->row->licensed != NULL && now->row->licensed == NULL;
}

static bool is_less(double a_s, double b_s)
{
    return a_s < (1 - HA_SMALL_FRAC) * b_s;
}

static bool are_equal(double a_s, double b_s)
{
    return !is_less(a_s, b_s) && !is_less(b_s, a_s);
}

/* By how much chance alone may favour design i over design k, in seconds a year. Both
 * designs meet the same failures, so this is far less than the error of a total. */
static double noise_s(struct ha_advice *a, uint32_t i, uint32_t k)
{
    const struct ha_advice_design *better = &a->design[i];
    const struct ha_advice_design *worse = &a->design[k];
    double *known_s = &a->noise_s[i * a->n_designs + k];
    struct sim_estimate gain_s;

    if (*known_s > 0) {
        return *known_s;
    }
    if (a->waypoints.is_direct || worse->best->lint.design == NULL) {
        const struct ha_finding *own = &a->row[better->row].finding;
        struct sim_comparison found;

        ha_compare(own, &a->row[worse->row].finding, &found);
        gain_s = ha_downtime_s(own->result, found.difference);
    } else {
        gain_s = ha_waypoint_gain(&a->waypoints, worse->best, better->best,
                                  worse->downtime_s.value, HA_SHARP);
    }
    /* The totals may be joined by other pairs, which have their own errors. */
    const double apart_s =
        worse->downtime_s.value - better->downtime_s.value - gain_s.value;

    *known_s = gain_s.is_known ? hypot(gain_s.value - gain_s.low, apart_s) : HUGE_VAL;
    return *known_s;
}

/* Has design i significantly less downtime than design k, by at least this share? */
static bool is_surely_less(struct ha_advice *a, const struct offer *offer, uint32_t i,
                           uint32_t k, double frac)
{
    const struct sim_estimate better_s = a->design[i].downtime_s;
    const struct sim_estimate worse_s = a->design[k].downtime_s;

    if (!(offer[i].downtime_s < (1 - frac) * offer[k].downtime_s)) {
        return false;
    }
    if (!better_s.is_known || !worse_s.is_known || offer[k].row->is_unreliable) {
        return true; /* such offers stand for a rate or a bound, without an interval */
    }
    const double lead_s = (offer[k].downtime_s - offer[i].downtime_s) / offer[k].factor;

    return lead_s >
               hypot(better_s.high - better_s.value, worse_s.value - worse_s.low) ||
           lead_s > noise_s(a, i, k);
}

/* Is an undecided design as good as one that meets the SLO? Then chance has separated
 * their verdicts, and that is no reason to pay more. */
static bool matches_a_met_one(const struct ha_advice *a, const struct offer *offer,
                              uint32_t i)
{
    for (uint32_t k = 0; offer[i].verdict == HA_SLO_OPEN && k < a->n_designs; k++) {
        if (offer[k].verdict == HA_SLO_MET &&
            !is_less(offer[k].downtime_s, offer[i].downtime_s) &&
            offer[i].row->met_share.high >= offer[k].row->met_share.value) {
            return true;
        }
    }
    return false;
}

/* An undecided SLO is no reason to pay more. Nor is it a reason to leave a design that
 * is not known to miss the SLO, or to take one whose verdict rests on a guess. */
static bool may_meet(struct ha_advice *a, const struct offer *offer, uint32_t i)
{
    const struct offer *now = &offer[a->start_design];
    const struct ha_advice_design *d = &a->design[i];

    for (uint32_t k = 0; k < a->n_designs; k++) {
        if (!offer[k].is_out && offer[k].verdict == HA_SLO_MET &&
            price_of(a, &offer[k]) < price_of(a, &offer[i]) + HA_LEAST_USD &&
            a->design[k].migration == NULL && !needs_licence(&offer[i], &offer[k])) {
            return false; /* certainty is free */
        }
    }
    if (!a->slo.is_asked || offer[i].is_out || offer[i].verdict != HA_SLO_OPEN ||
        !offer[i].row->met_share.is_known || offer[i].row->is_unreliable) {
        return false;
    }
    if (i == a->start_design) {
        return true;
    }
    if (offer[i].row->is_decided_by_guess ||
        is_less(d->downtime_s.value, d->choice_s)) {
        return false;
    }
    /* A design that is no better than one that misses is undecided only by chance. */
    return now->is_out || (now->verdict == HA_SLO_MISSED &&
                           is_surely_less(a, offer, i, a->start_design, HA_SMALL_FRAC));
}

/* Makes those beaten designs good again that are cheaper than all good ones, unless the
 * cheapest good one surely has this share less downtime. Returns true if it does. */
static bool restore_cheaper(struct ha_advice *a, struct offer *offer, double frac)
{
    uint32_t winner = a->n_designs;
    bool is_any = false;

    for (uint32_t i = 0; i < a->n_designs; i++) {
        if (offer[i].is_good &&
            (winner == a->n_designs ||
             price_of(a, &offer[i]) < price_of(a, &offer[winner]))) {
            winner = i;
        }
    }
    for (uint32_t i = 0; i < a->n_designs; i++) {
        if (offer[i].is_beaten && !offer[i].is_good &&
            price_of(a, &offer[i]) <= price_of(a, &offer[winner]) - HA_LEAST_USD &&
            !is_surely_less(a, offer, winner, i, frac)) {
            offer[i].is_good = is_any = true;
        }
    }
    return is_any;
}

/* Leaves those good designs that are near the least downtime. A lead that may be chance
 * is no reason to pay more. Nor is a vague figure a reason to move to a design that is
 * cheaper than the present one, so such a design must be near by its estimate.
 *
 * The least of several estimates is a lucky one. It may put out three replicas and not
 * five, although five are no better than three. So the winner has to earn its price
 * against each cheaper design itself. A design that wins in its place need only be
 * significantly better, or a row of small differences would all count as none. */
static void keep_near_least(struct ha_advice *a, struct offer *offer)
{
    const double price_now = price_of(a, &offer[a->start_design]);
    uint32_t least = a->n_designs;

    for (uint32_t i = 0; i < a->n_designs; i++) {
        if (offer[i].is_good &&
            (least == a->n_designs || offer[i].downtime_s < offer[least].downtime_s)) {
            least = i;
        }
    }
    for (uint32_t i = 0; i < a->n_designs; i++) {
        offer[i].is_beaten = false;
        if (offer[i].is_good &&
            offer[least].downtime_s < (1 - HA_WORTH_FRAC) * offer[i].downtime_s) {
            const bool is_saving = price_of(a, &offer[i]) <= price_now - HA_LEAST_USD;

            offer[i].is_beaten =
                !is_saving && is_surely_less(a, offer, least, i, HA_WORTH_FRAC);
            offer[i].is_good = !is_saving && !offer[i].is_beaten;
        }
    }
    for (double frac = HA_WORTH_FRAC; restore_cheaper(a, offer, frac);) {
        frac = HA_SMALL_FRAC;
    }
}

/* Marks the designs that are good enough. Returns true if that means to meet the SLO,
 * or perhaps to meet it. Unless `migrates_freely`, a design that needs a migration is
 * good only if none with a smaller one meets as many requirements. */
static bool mark_good(struct ha_advice *a, struct offer *offer, bool migrates_freely)
{
    bool is_any_met = false;
    enum ha_upheaval least = HA_MOVES_STORE;

    for (uint32_t i = 0; i < a->n_designs; i++) {
        offer[i].may_meet = may_meet(a, offer, i);
        is_any_met |=
            offer[i].may_meet || (!offer[i].is_out && offer[i].verdict == HA_SLO_MET);
    }
    for (uint32_t i = 0; i < a->n_designs; i++) {
        offer[i].is_good =
            !offer[i].is_out && (!is_any_met || offer[i].verdict == HA_SLO_MET ||
                                 offer[i].may_meet || matches_a_met_one(a, offer, i));
        if (!migrates_freely && offer[i].is_good && ha_advice_upheaval(a, i) < least) {
            least = ha_advice_upheaval(a, i);
        }
    }
    for (uint32_t i = 0; i < a->n_designs; i++) {
        offer[i].is_good &= ha_advice_upheaval(a, i) <= least;
    }
    if (!is_any_met) {
        keep_near_least(a, offer);
    }
    return is_any_met;
}

/* Grows with the failures that a design tolerates. A zone outage weighs more than a
 * node failure during a drain. */
static int tolerance_of(struct ha_advice *a, const struct offer *offer)
{
    return 2 * (int)ha_waypoint_survives(&a->waypoints, offer->row->waypoint) +
           ha_waypoint_survives_drain(&a->waypoints, offer->row->waypoint);
}

/* Is design i better than design k, which has the same price? A tolerated failure
 * outweighs a difference of under 5% in downtime. */
static bool is_better(struct ha_advice *a, const struct offer *offer, uint32_t i,
                      uint32_t k)
{
    if (is_surely_less(a, offer, i, k, HA_WORTH_FRAC)) {
        return true;
    }
    if (is_surely_less(a, offer, k, i, HA_WORTH_FRAC)) {
        return false;
    }
    if (tolerance_of(a, &offer[i]) != tolerance_of(a, &offer[k])) {
        return tolerance_of(a, &offer[i]) > tolerance_of(a, &offer[k]);
    }
    return is_surely_less(a, offer, i, k, HA_SMALL_FRAC);
}

/* Does good design i come before good design k? */
static bool is_preferred(struct ha_advice *a, const struct offer *offer, uint32_t i,
                         uint32_t k)
{
    const double more_usd = price_of(a, &offer[i]) - price_of(a, &offer[k]);

    if (fabs(more_usd) >= HA_LEAST_USD) {
        return more_usd < 0;
    }
    return is_better(a, offer, i, k) ||
           (count_pods(&offer[i]) < count_pods(&offer[k]) &&
            !is_better(a, offer, k, i));
}

/* Is design i a reason to give up a present one that is good enough? A licence has an
 * unknown price. */
static bool is_worth_a_change(struct ha_advice *a, const struct offer *offer,
                              uint32_t i)
{
    const struct offer *now = &offer[a->start_design];
    const double price = price_of(a, &offer[i]);

    return !needs_licence(now, &offer[i]) &&
           (price <= (1 - HA_CHEAPER_FRAC) * price_of(a, now) - HA_LEAST_USD ||
            (price <= price_of(a, now) + HA_LEAST_USD &&
             is_better(a, offer, i, a->start_design)));
}

/* The cheapest good design; n_designs when there is none. */
static struct choice find_cheapest(struct ha_advice *a, struct offer *offer,
                                   bool migrates_freely)
{
    const bool is_met = mark_good(a, offer, migrates_freely);
    const struct offer *now = &offer[a->start_design];
    uint32_t best = now->is_good ? a->start_design : a->n_designs;
    bool has_cheaper = false;

    for (uint32_t i = 0; i < a->n_designs; i++) {
        if (offer[i].is_good && i != best &&
            (best == a->n_designs || is_preferred(a, offer, i, best))) {
            has_cheaper = true;
            best = !now->is_good || is_worth_a_change(a, offer, i) ? i : best;
        }
    }
    if (best == a->start_design && has_cheaper) {
        return (struct choice){best, HA_ADVICE_PRESENT};
    }
    if (!is_met || best == a->n_designs) {
        return (struct choice){best, HA_ADVICE_NEAR_BEST};
    }
    if (offer[best].verdict == HA_SLO_MET) {
        return (struct choice){best, HA_ADVICE_MEETS};
    }
    return (struct choice){best, matches_a_met_one(a, offer, best)
                                     ? HA_ADVICE_MATCHES
                                     : HA_ADVICE_UNDECIDED};
}

static bool lacks(const struct ha_advice_row *row)
{
    return row->lacks_loss || row->lacks_recovery;
}

/* How far a design is from the requirements. If none meets them all, further steps
 * begin at one that meets most. */
static int shortfall(struct ha_advice *a, const struct ha_advice_row *row)
{
    const struct ha_tolerance needed = a->wishes.path.survive;

    if (!row->lacks_loss) {
        return lacks(row) ? 1 : 0;
    }
    const int n_losses =
        (int)needed.loss - (int)ha_waypoint_assures(&a->waypoints, row->waypoint);

    return 1 + (n_losses > 0 ? n_losses : 0) +
           (needed.has_drain &&
            !ha_waypoint_survives_drain(&a->waypoints, row->waypoint));
}

/* An unreliable figure decides nothing: such a design is not chosen, and if it is the
 * present one, only a design that is surely better replaces it. */
static bool is_unproven(const struct ha_advice *a, const struct offer *offer,
                        uint32_t i)
{
    const struct ha_advice_row *now = offer[a->start_design].row;

    return i != a->start_design &&
           (offer[i].row->is_unreliable ||
            (now->is_unreliable && !lacks(now) && !now->is_too_dear &&
             offer[i].row->downtime_s.high >= now->downtime_s.low));
}

/* Losses are played only for a design that would be chosen. */
static struct choice choose(struct ha_advice *a, struct offer *offer,
                            bool migrates_freely)
{
    const bool stays = !migrates_freely && ha_advice_has_cure(a);
    bool has_on_demand = false;
    int least = INT_MAX;

    for (uint32_t i = 0; i < a->n_designs; i++) {
        has_on_demand |= !offer[i].row->is_only_spot;
    }
    for (uint32_t i = 0; i < a->n_designs; i++) {
        offer[i].is_out = offer[i].row->is_too_dear ||
                          (has_on_demand && offer[i].row->is_only_spot) ||
                          (stays && a->design[i].migration != NULL);
        offer[i].shortfall = offer[i].is_out ? INT_MAX : shortfall(a, offer[i].row);
        least = offer[i].shortfall < least ? offer[i].shortfall : least;
    }
    for (uint32_t i = 0; i < a->n_designs; i++) {
        offer[i].is_out |= offer[i].shortfall > least || is_unproven(a, offer, i);
    }
    for (;;) {
        const struct choice choice = find_cheapest(a, offer, migrates_freely);

        if (choice.design == a->n_designs) {
            return (struct choice){a->start_design, HA_ADVICE_PRESENT};
        }
        if (choice.design == a->start_design ||
            ha_path_given_up(&a->path, offer[choice.design].row->waypoint) == NULL) {
            return choice;
        }
        offer[choice.design].is_out = offer[choice.design].gives_up_failure = true;
    }
}

/* An estimate that cannot be trusted counts with the upper end of its interval. A model
 * that ends with its first loss counts with the rate of that loss. */
static struct offer offer_of(const struct ha_advice *a, uint32_t design)
{
    const struct ha_advice_design *d = &a->design[design];
    const struct ha_advice_row *row = &a->row[d->row];
    const struct sim_service_result *s = ha_focus(&row->finding);
    struct offer offer = {.row = row, .factor = 1, .verdict = row->verdict};

    if (!d->downtime_s.is_known) {
        offer.downtime_s = s->mttff_s.is_known ? 1 / s->mttff_s.value : HUGE_VAL;
    } else {
        offer.downtime_s = s->is_flagged ? d->downtime_s.high : d->choice_s;
    }
    /* Its verdict is about the reading that favours it. */
    if (is_less(d->downtime_s.value, d->choice_s) && offer.verdict == HA_SLO_MET) {
        offer.verdict = HA_SLO_OPEN;
    }
    return offer;
}

/* ---- other downtimes ---- */

static struct offer offer_at(const struct ha_advice *a, uint32_t design, double factor)
{
    struct offer offer = offer_of(a, design);
    const struct sim_estimate met = offer.row->met_share;
    const struct sim_estimate mean =
        sim_estimate_scale(ha_focus(&offer.row->finding)->unavailability, factor);

    offer.downtime_s *= factor;
    offer.factor = factor;
    if (a->slo.is_asked && fabs(factor - 1) >= HA_SMALL_FRAC) {
        offer.verdict = ha_slo_judge(
            &a->slo,
            (struct sim_estimate){pow(met.value, factor), pow(met.low, factor),
                                  pow(met.high, factor), met.is_known},
            mean);
        /* A clear miss was simulated only roughly. Its wide interval is no doubt. */
        if (offer.row->verdict == HA_SLO_MISSED &&
            ha_slo_judge(&a->slo, sim_estimate_exact(pow(met.value, factor)),
                         sim_estimate_exact(mean.value)) == HA_SLO_MISSED) {
            offer.verdict = HA_SLO_MISSED;
        }
    }
    return offer;
}

/* Designs with equal downtimes, here and at the best estimates, differ in their
 * verdicts only by chance. */
static bool are_twins(const struct ha_advice *a, const struct offer *offer, uint32_t i,
                      uint32_t k)
{
    return are_equal(offer[i].downtime_s, offer[k].downtime_s) &&
           are_equal(a->design[i].choice_s, a->design[k].choice_s);
}

uint32_t ha_advice_choice_at(struct ha_advice *a, const double *factor)
{
    struct offer *offer = sim_arena_calloc(&a->arena, a->n_designs, sizeof(*offer));

    for (uint32_t i = 0; i < a->n_designs; i++) {
        offer[i] = offer_at(a, i, factor[i]);
    }
    const uint32_t other = choose(a, offer, false).design;

    const uint32_t chosen = a->chosen_design;
    const double more_usd = price_of(a, &offer[other]) - price_of(a, &offer[chosen]);
    const bool is_needed =
        offer[other].verdict == HA_SLO_MET && offer[chosen].verdict == HA_SLO_MISSED;
    /* These verdicts are extrapolated, so an undecided one is no reason to pay more. */
    const double least_frac =
        more_usd >= HA_LEAST_USD && !is_needed ? HA_WORTH_FRAC : HA_SMALL_FRAC;

    if (are_twins(a, offer, other, chosen) ||
        (more_usd > -HA_LEAST_USD &&
         !is_surely_less(a, offer, other, chosen, least_frac))) {
        return chosen;
    }
    return other;
}

/* Returns a design of another price that other random numbers could have made the
 * choice: the gain of the dearer one is within its noise of 5%. Else NULL. */
static const char *find_tied(struct ha_advice *a, const struct offer *offer)
{
    const uint32_t chosen = a->chosen_design;

    for (uint32_t i = 0; i < a->n_designs; i++) {
        const double more_usd = price_of(a, &offer[i]) - price_of(a, &offer[chosen]);
        const uint32_t dear = more_usd > 0 ? i : chosen;
        const uint32_t cheap = more_usd > 0 ? chosen : i;
        const double lead_s = offer[cheap].downtime_s - offer[dear].downtime_s;

        if (!offer[i].is_out && a->design[i].migration == NULL &&
            fabs(more_usd) >= HA_LEAST_USD &&
            lead_s > HA_SMALL_FRAC * offer[cheap].downtime_s &&
            offer[cheap].downtime_s < FAR_APART * offer[dear].downtime_s &&
            fabs(lead_s - HA_WORTH_FRAC * offer[cheap].downtime_s) <
                noise_s(a, dear, cheap)) {
            return a->design[i].name;
        }
    }
    return NULL;
}

void ha_advice_choose(struct ha_advice *a)
{
    struct offer *offer = sim_arena_calloc(&a->arena, a->n_designs, sizeof(*offer));

    if (!ha_advice_recommends(a)) {
        a->reason = HA_ADVICE_NONE;
        return;
    }
    a->noise_s = sim_arena_calloc(&a->arena, (size_t)a->n_designs * a->n_designs,
                                  sizeof(double));
    for (uint32_t i = 0; i < a->n_designs; i++) {
        offer[i] = offer_of(a, i);
    }
    const struct choice choice = choose(a, offer, false);
    bool is_vague =
        false; /* another design may be better, for all that this run shows */

    for (uint32_t i = 0; i < a->n_designs; i++) {
        a->design[i].survives_less = offer[i].gives_up_failure;
        is_vague |=
            choice.reason == HA_ADVICE_NEAR_BEST && offer[i].is_good &&
            offer[i].downtime_s < (1 - HA_WORTH_FRAC) * offer[choice.design].downtime_s;
    }
    const uint32_t cheapest = choose(a, offer, true).design;

    a->chosen_design = choice.design;
    a->reason = choice.reason;
    a->aside.tied = choice.reason == HA_ADVICE_NEAR_BEST ? find_tied(a, offer) : NULL;
    if (price_of(a, &offer[cheapest]) <
            price_of(a, &offer[choice.design]) - HA_LEAST_USD ||
        (offer[choice.design].verdict == HA_SLO_MISSED &&
         is_surely_less(a, offer, cheapest, choice.design, HA_SMALL_FRAC))) {
        a->saving_design = cheapest;
        a->reason = a->reason == HA_ADVICE_UNDECIDED ? a->reason : HA_ADVICE_IN_PLACE;
    }
    ha_advice_find_doubt(a);
    a->doubt.is_checked &= a->doubt.changes || !is_vague;
}
