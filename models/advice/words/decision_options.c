/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * What the user could do instead of the recommendation, and what that would cost.
 *
 * Another design is named for one of three reasons only: it is cheaper, it has
 * significantly less downtime, or it stays up if a node fails in a drain. Each sentence
 * takes its figures from the rows of the table, so a reader can check it there.
 */
#include <math.h>
#include <string.h>

#include "models/advice/advice_internal.h"
#include "models/advice/words/decision_words.h"
#include "sim/check.h"

#define TEXT(...) sim_arena_printf(&a->arena, __VA_ARGS__)
#define NAME(r)   ha_short(ha_design_words(a, (r)->row), 80).s

/* ---- steps ---- */

/* A gain whose interval includes 0 is given only as an upper bound. */
static const char *step_gain_words(struct sim_arena *arena, const struct ha_step *step)
{
    const struct sim_estimate e = step->saved_s;
    const double most_s = fmax(e.high, HA_SMALL_FRAC * step->level_s);

    if (e.low > 0 && e.value >= HA_SMALL_FRAC * step->level_s) {
        return sim_arena_printf(arena, "saves %s%s/yr",
                                step->way != NULL ? "up to " : "",
                                ha_change_time(e.value, step->level_s).s);
    }
    if (most_s > HA_WORTH_FRAC * step->level_s) {
        return "gain too small to measure";
    }
    if (most_s <= 60 && step->level_s >= 600) {
        return "saves under 1 min/yr";
    }
    return sim_arena_printf(arena, "saves under %s/yr",
                            ha_change_time(most_s, step->level_s).s);
}

static const char *step_price_words(struct sim_arena *arena, const struct ha_step *step)
{
    if (step->way != NULL) {
        return "by hand";
    }
    if (step->needs != NULL || (!step->has_price && !step->is_setting)) {
        return "cost unknown";
    }
    if (step->usd_month < HA_LEAST_USD) {
        return "free";
    }
    return sim_arena_printf(arena, "+%s/mo", ha_money(step->usd_month).s);
}

/* A size that the user has not compared may meet what the compared ones miss. */
static bool meets_requirement(const struct ha_advice *a, const struct ha_step *step)
{
    const struct ha_tolerance needed = a->wishes.path.survive;

    return a->row[a->chosen].lacks_loss && step->survives >= needed.loss &&
           (!needed.has_drain || step->survives_drain) &&
           (!ha_step_adds_region(step) || needed.loss == HA_SURVIVES_REGION);
}

/* A second region is open to every design, so only -v offers it unasked. */
bool ha_option_matters(const struct ha_advice *a, const struct ha_step *step)
{
    struct ha_waypoint *own = a->row[a->chosen].waypoint;

    if (step->state != HA_STEP_LEFT && step->state != HA_STEP_UNNEEDED) {
        return false;
    }
    if (step->needs != NULL && a->n_designs > a->n_compared &&
        !a->wishes.path.has_survive) {
        return false; /* it has a row */
    }
    return meets_requirement(a, step) ||
           (!ha_step_adds_region(step) &&
            (ha_step_gains(step, HA_WORTH_FRAC) ||
             step->survives > ha_waypoint_assures(own->owner, own)));
}

const struct ha_step *ha_first_option(const struct ha_advice *a)
{
    const struct ha_step *first = NULL;

    for (const struct ha_step *step = a->path.first; step != NULL; step = step->next) {
        if (ha_option_matters(a, step) &&
            (first == NULL || meets_requirement(a, step))) {
            first = step;
        }
    }
    return first;
}

/* A step that meets --survive is taken for that, whatever else it tolerates. */
const char *ha_step_sentence(struct sim_arena *arena, const struct ha_advice *a,
                             const struct ha_step *step, enum ha_survives before)
{
    const struct ha_tolerance needed = a->wishes.path.survive;
    const char *purpose = "";

    if (meets_requirement(a, step)) {
        purpose =
            sim_arena_printf(arena, ", to tolerate %s", ha_tolerance_words(needed));
    } else if (step->survives > before) {
        const bool reaches = before < needed.loss && needed.loss < step->survives;

        purpose =
            sim_arena_printf(arena, ", to tolerate %s",
                             ha_failure_words(reaches ? needed.loss : step->survives));
    }
    return sim_arena_printf(arena, "%s (%s; %s)%s.",
                            ha_capital(arena, ha_step_and_fix(arena, step, step->name)),
                            step_gain_words(arena, step), step_price_words(arena, step),
                            purpose);
}

/* ---- designs ---- */

/* The change in cost that the sentences print: that of the cluster, if the nodes
 * differ. */
static double more_usd(const struct ha_advice *a, const struct ha_decision_row *from,
                       const struct ha_decision_row *to)
{
    return ha_more_cost(a, from->row, to->row).usd_month;
}

/* " (+$53/mo)"; "" for an equal price. */
static const char *money_words(struct ha_advice *a, const struct ha_advice_row *from,
                               const struct ha_advice_row *to)
{
    const struct ha_more_cost more = ha_more_cost(a, from, to);
    const char *beside = "";

    if (more.adds_site) {
        beside = more.sites;
    } else if (to->licensed != NULL && from->licensed == NULL) {
        beside = "a licence";
    }
    if (more.usd_month == 0) {
        if (more.adds_site) {
            return TEXT(" (for the price of %s)", more.sites);
        }
        return to->is_proposed && a->has_prices ? " (at the same cost)" : "";
    }
    return TEXT(" (%s%s/mo%s%s%s)", more.usd_month > 0 ? "+" : "-",
                ha_money(fabs(more.usd_month)).s,
                more.is_for_cluster ? " for the cluster" : "",
                *beside != '\0' ? ", and " : "", beside);
}

/* Is the row another design than the recommended one, which the user could choose? A
 * plan names the design that needs a migration in a sentence of its own. */
static bool is_other(const struct ha_advice *a, const struct ha_decision *d,
                     const struct ha_decision_row *r)
{
    for (uint32_t i = 0; i < a->n_designs; i++) {
        if (a->row[a->design[i].row].written == r->row->written &&
            a->design[i].migration != NULL) {
            return false;
        }
    }
    const bool is_fixed_below =
        r + 1 < d->row + d->n && r[1].row->written == r->row->written;
    /* It costs more than today's design, and still misses what is asked for. */
    const bool is_useless = r->row->lacks_loss && !d->recommended->row->lacks_loss &&
                            r->row->usd_month > d->current->row->usd_month;
    const bool is_replaced = d->recommended->row->is_proposed && !r->row->is_proposed;

    return r->row->written != d->recommended->row->written && !is_fixed_below &&
           !is_useless && !is_replaced && !r->row->is_too_dear &&
           !r->row->is_unreliable &&
           (!r->row->is_only_spot || d->recommended->row->is_only_spot);
}

/* Says why a design on spot nodes is passed over, whatever its row promises. */
static const char *spot_words(const struct ha_decision *d)
{
    for (const struct ha_decision_row *r = d->row; r < d->row + d->n; r++) {
        if (r->row->is_only_spot && !d->recommended->row->is_only_spot) {
            return "Spot nodes alone are not recommended: all may be reclaimed for "
                   "days, "
                   "which the figures leave out.";
        }
    }
    return NULL;
}

/* What the recommended design gains over the one that it replaces. */
static const char *gain_words(struct ha_advice *a, const struct ha_decision *d)
{
    const struct ha_advice_row *now = d->current->row;
    const struct sim_estimate saved_s = d->recommended->saved_s;
    const char *effect = "no significant change in downtime";

    if (saved_s.is_known && ha_verdict_of(saved_s) != SIM_VERDICT_NONE_SHOWN &&
        !now->is_unreliable) {
        effect = TEXT("%s/yr %s downtime",
                      ha_change_time(saved_s.value, now->downtime_s.value).s,
                      saved_s.value > 0 ? "less" : "more");
    }
    return TEXT("Compared with %s: %s%s.",
                d->recommended->row->is_proposed && d->current->is_current
                    ? "today"
                    : ha_short(d->current->name, 40).s,
                effect, money_words(a, now, d->recommended->row));
}

/* The failure that the recommended row tolerates, and this one does not; or NULL. */
static const char *lost_failure(const struct ha_decision *d,
                                const struct ha_decision_row *r)
{
    if (r->tolerates < d->recommended->tolerates) {
        return ha_failure_words(r->tolerates + 1);
    }
    if (ha_risk_is_none(&d->recommended->drain) && !ha_risk_is_none(&r->drain)) {
        return HA_DRAIN_WORDS;
    }
    return NULL;
}

/* Of two cheaper rows: the one that tolerates more, then the one that saves more, then
 * the one whose pods request less. Downtime comes last, as it may differ by chance. */
static bool is_better_saving(const struct ha_advice *a, const struct ha_decision *d,
                             const struct ha_decision_row *r,
                             const struct ha_decision_row *than)
{
    const double usd = more_usd(a, d->recommended, r);
    const double than_usd = more_usd(a, d->recommended, than);

    if (r->tolerates != than->tolerates) {
        return r->tolerates > than->tolerates;
    }
    if (usd != than_usd) {
        return usd < than_usd;
    }
    if (r->row->usd_month != than->row->usd_month) {
        return r->row->usd_month < than->row->usd_month;
    }
    return r->row->downtime_s.value < than->row->downtime_s.value;
}

/* The saving that gives up least; NULL if no row is cheaper. */
static const struct ha_decision_row *find_cheaper(const struct ha_advice *a,
                                                  const struct ha_decision *d)
{
    const struct ha_decision_row *best = NULL;

    for (const struct ha_decision_row *r = d->row; r < d->row + d->n; r++) {
        if (!is_other(a, d, r) || r->row->written == a->start ||
            more_usd(a, d->recommended, r) >= 0) {
            continue;
        }
        if (best == NULL || is_better_saving(a, d, r, best)) {
            best = r;
        }
    }
    return best;
}

/* Offers a saving, with what it gives up: downtime, a tolerated failure, or both. */
static const char *cheaper_words(struct ha_advice *a, const struct ha_decision *d)
{
    const struct ha_decision_row *r = find_cheaper(a, d);

    if (r == NULL) {
        return NULL;
    }
    const struct ha_advice_row *own = d->recommended->row;
    const char *lost = lost_failure(d, r);
    const char *money = money_words(a, own, r->row);
    const double level_s = own->downtime_s.value;
    const struct sim_estimate more_s =
        ha_downtime_s(own->finding.result, r->row->against.difference);

    if (r->row->against.verdict == SIM_VERDICT_WORSE &&
        strcmp(r->downtime, d->recommended->downtime) != 0) {
        return TEXT("Choosing %s%s would add %s/yr%s.", NAME(r), money,
                    ha_change_time(more_s.value, level_s).s,
                    lost != NULL ? TEXT(", and not tolerate %s", lost) : "");
    }
    if (lost != NULL) {
        return TEXT("Choosing %s would save %s/mo, but not tolerate %s.", NAME(r),
                    ha_money(-more_usd(a, d->recommended, r)).s, lost);
    }
    if (more_s.high > 0 && isfinite(more_s.high)) {
        return TEXT("Choosing %s%s would add up to %s/yr.", NAME(r), money,
                    ha_change_time(more_s.high, level_s).s);
    }
    return NULL;
}

const struct ha_decision_row *ha_decision_rival(const struct ha_advice *a,
                                                const struct ha_decision *d)
{
    const double level_s = d->recommended->row->downtime_s.value;
    const struct ha_decision_row *best = d->recommended;

    for (const struct ha_decision_row *r = d->row; r < d->row + d->n; r++) {
        if (is_other(a, d, r) && r->row->against.verdict == SIM_VERDICT_BETTER &&
            r->row->downtime_s.value <
                best->row->downtime_s.value - HA_SMALL_FRAC * level_s) {
            best = r;
        }
    }
    return best != d->recommended ? best : NULL;
}

/* The design with less downtime that the rule has passed over, and its price. */
static const char *rival_words(struct ha_advice *a, const struct ha_decision *d)
{
    const struct ha_decision_row *rival = ha_decision_rival(a, d);

    if (rival == NULL) {
        return NULL;
    }
    const struct ha_advice_row *own = d->recommended->row;
    const double level_s = own->downtime_s.value;
    const double saved_s = level_s - rival->row->downtime_s.value;

    return TEXT("Choosing %s%s would save %s%s/yr.", NAME(rival),
                money_words(a, own, rival->row),
                saved_s < HA_WORTH_FRAC * level_s ? "only " : "",
                ha_change_time(saved_s, level_s).s);
}

/* The cheapest design that tolerates this too, and gives up no other failure. */
static const char *drain_words(struct ha_advice *a, const struct ha_decision *d)
{
    const struct ha_decision_row *own = d->recommended;
    const struct ha_decision_row *best = NULL;

    for (const struct ha_decision_row *r = d->row; r < d->row + d->n; r++) {
        if (own->drain.stops.n_down > 0 && is_other(a, d, r) &&
            ha_risk_is_none(&r->drain) && r->tolerates >= own->tolerates &&
            (best == NULL || r->row->usd_month < best->row->usd_month - HA_LEAST_USD)) {
            best = r;
        }
    }
    if (best == NULL) {
        return NULL;
    }
    return TEXT("Choose %s%s to stay up if a node fails in a drain%s.", NAME(best),
                money_words(a, own->row, best->row), ha_hint(a, " (--survive drain)"));
}

/* A recommendation may be worse in one of the two columns, for example after --survive
 * none. The answer must not leave that to the table. */
static const char *rise_words(struct ha_advice *a, const char *failure,
                              const struct ha_risk *now, const struct ha_risk *then)
{
    const double now_frac = ha_risk_share(now).value;
    const double then_frac = ha_risk_share(then).value;

    if (then_frac <= now_frac || !ha_risks_differ(now, then)) {
        return NULL;
    }
    return TEXT("The recommendation raises the outage risk %s from %.0f%% to %.0f%%.",
                failure, 100 * now_frac, 100 * then_frac);
}

/* The note "Trade-off": all of these sentences that apply. */
static const char *alternatives(struct ha_advice *a, const struct ha_decision *d)
{
    const struct ha_decision_row *now = d->current;
    const struct ha_decision_row *then = d->recommended;
    const char *const sentence[] = {
        a->chosen_design != a->start_design ? gain_words(a, d) : NULL,
        spot_words(d),
        cheaper_words(a, d),
        rival_words(a, d),
        drain_words(a, d),
        rise_words(a, "for a zone failure", &now->zone, &then->zone),
        rise_words(a, "during a drain", &now->drain, &then->drain)};
    const char *text = NULL;

    for (size_t i = 0; i < sizeof(sentence) / sizeof(*sentence); i++) {
        text = ha_join(&a->arena, text, sentence[i]);
    }
    if (text == NULL && a->n_designs > 1 && a->aside.saving == NULL &&
        !then->row->lacks_loss) {
        return "No other design brings a significant improvement.";
    }
    return text;
}

/* The design of a plan that is cheaper or better, but needs a migration. */
static const char *saving_words(struct ha_advice *a, const struct ha_decision *d)
{
    const struct ha_advice_row *own = d->recommended->row;
    const struct ha_advice_row *other = a->aside.saving;
    const double usd = own->usd_month - other->usd_month;
    const double level_s = own->downtime_s.value;

    if (usd >= HA_LEAST_USD) {
        return TEXT("Choosing %s would save %s/mo, but needs a migration.",
                    other->title, ha_money(usd).s);
    }
    return TEXT("Choosing %s%s would save %s/yr, but needs a migration.", other->title,
                money_words(a, own, other),
                ha_change_time(level_s - other->downtime_s.value, level_s).s);
}

void ha_decision_find_options(struct ha_advice *a, struct ha_decision *d)
{
    if (a->aside.assumption != NULL && !a->is_for_slide) {
        d->alternatives = TEXT("To choose a design, give one value: --set %s=VALUE.",
                               a->aside.assumption);
    }
    if (!ha_advice_recommends(a)) {
        return;
    }
    SIM_CHECK(a->shown == a->row); /* the differences belong to these rows */
    d->alternatives = alternatives(a, d);
    if (ha_first_option(a) != NULL) {
        d->option_words = ha_step_sentence(&a->arena, a, ha_first_option(a),
                                           d->recommended->tolerates);
    }
    if (a->aside.saving != NULL) {
        d->saving = saving_words(a, d);
    }
}
