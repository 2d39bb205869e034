/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The sentences of an advice. Terminal, Markdown and report print these same ones. */
#include <math.h>
#include <string.h>

#include "models/analysis/cause_ranking.h"
#include "models/design/reading_words.h"
#include "models/inputs/input_range.h"
#include "models/text/estimate_text.h"
#include "models/variants/advice_steps.h"

#define NO_GAIN 0.01 /* a smaller saving, over the downtime, is not worth its digits */
#define VAGUE   0.2  /* half-width of a difference, over the downtime */

#define TEXT(...)  sim_arena_printf(&a->arena, __VA_ARGS__)
#define NAME(text) ha_short(text, 48).s

static const struct ha_advice_row *chosen_of(const struct ha_advice *a)
{
    return &a->row[a->chosen];
}

static struct ha_window_words periods_of(const struct ha_advice *a)
{
    return ha_slo_words(&a->slo, chosen_of(a)->finding.result->year_s);
}

/* A name such as "store: embedded etcd" needs quotes inside a sentence. */
static const char *quoted(struct ha_advice *a, const char *name)
{
    const char *quote = strchr(name, ':') != NULL ? "\"" : "";

    return TEXT("%s%s%s", quote, ha_short(name, 80).s, quote);
}

/* ---- the decision ---- */

/* "48.9 min of downtime a year" */
static const char *downtime_words(struct ha_advice *a, const struct ha_advice_row *row)
{
    const struct sim_service_result *s = ha_focus(&row->finding);
    const char *service = row->finding.focus > 0 && row->finding.target->has_design
                              ? TEXT(" (%s)", ha_service_words(s->name))
                              : "";
    double years;

    if (!row->downtime_s.is_known) {
        return s->mttff_s.is_known
                   ? TEXT("%s to the first loss on average", ha_duration(s->mttff_s).s)
                   : "downtime not known";
    }
    if (ha_none_seen(row->finding.result, s, &years)) {
        return TEXT("no downtime seen%s", service);
    }
    return TEXT("%s of downtime a year%s", ha_duration(row->downtime_s).s, service);
}

static const char *decision(struct ha_advice *a)
{
    const struct ha_advice_row *row = chosen_of(a);
    const char *fixes = a->fixes.n == 1 ? "the free fix" : "the free fixes";
    const char *money =
        a->has_prices ? TEXT(", %s a month", ha_money(row->usd_month).s) : "";
    const char *gives = TEXT("%s%s", downtime_words(a, row), money);

    if (a->n_designs == 1 && row->is_fixed &&
        a->row[a->today].against.verdict == SIM_VERDICT_NONE_SHOWN &&
        row->downtime_s.value > (1 - NO_GAIN) * a->row[a->today].downtime_s.value) {
        return TEXT("Apply %s: %s, about as much as now%s.", fixes,
                    downtime_words(a, row), money);
    }
    if (a->n_designs == 1 && row->is_fixed) {
        return TEXT("Apply %s: %s instead of %s%s.", fixes, downtime_words(a, row),
                    ha_duration(a->row[a->today].downtime_s).s, money);
    }
    if (a->n_designs == 1) {
        return TEXT("%s: %s.", NAME(row->design), gives);
    }
    return TEXT("%s %s%s%s: %s.", a->keeps ? "Keep" : "Take", quoted(a, row->design),
                row->is_fixed ? " and apply " : "", row->is_fixed ? fixes : "", gives);
}

/* Of the other designs, the row that argues best against the choice: the one with the
 * least downtime. Of rows within 1 %, the first. NULL when there is none. */
static const struct ha_advice_row *find_rival(const struct ha_advice *a)
{
    const double equal = 0.01 * ha_focus(&chosen_of(a)->finding)->unavailability.value;
    const struct ha_advice_row *rival = NULL;

    for (const struct ha_advice_row *row = a->row; row < a->row + a->n; row++) {
        if (row->written != a->today && !row->is_too_dear &&
            row->against.difference.is_known &&
            (rival == NULL ||
             row->against.difference.value < rival->against.difference.value - equal)) {
            rival = row;
        }
    }
    return rival;
}

static const char *compare_with(struct ha_advice *a, const struct ha_advice_row *rival)
{
    const double more_usd = rival->usd_month - chosen_of(a)->usd_month;
    const struct sim_estimate more_s =
        ha_downtime_s(rival->finding.result, rival->against.difference);
    const char *money = fabs(more_usd) < HA_LEAST_USD
                            ? ""
                            : TEXT(", for %s a month %s", ha_money(fabs(more_usd)).s,
                                   more_usd > 0 ? "more" : "less");

    if (rival->against.verdict == SIM_VERDICT_WORSE) {
        return TEXT("The next best (%s) has %s more downtime a year%s.",
                    NAME(rival->name), ha_about(more_s.value, 2).s, money);
    }
    if (more_usd < -HA_LEAST_USD && rival->against.verdict == SIM_VERDICT_NONE_SHOWN) {
        return TEXT("The next best (%s) has about as much downtime%s.",
                    NAME(rival->name), money);
    }
    if (rival->against.verdict == SIM_VERDICT_BETTER) {
        return TEXT("The best alternative (%s) saves %s%s a year%s.", NAME(rival->name),
                    -more_s.value < HA_ADVICE_NEAR_FRAC * chosen_of(a)->downtime_s.value
                        ? "only "
                        : "",
                    ha_about(-more_s.value, 2).s, money);
    }
    return more_s.low < 0 && isfinite(more_s.low)
               ? TEXT("The best alternative (%s) saves at most %s a year%s.",
                      NAME(rival->name), ha_about(-more_s.low, 2).s, money)
               : TEXT("No other design is shown to have less downtime.");
}

/* The choice rests on the estimates. That is said where they cannot carry it. */
static const char *others(struct ha_advice *a)
{
    const struct ha_advice_row *rival = find_rival(a);

    if (rival == NULL) {
        return NULL;
    }
    const struct sim_estimate d = rival->against.difference;
    const double own = ha_focus(&chosen_of(a)->finding)->unavailability.value;

    if (rival->against.verdict == SIM_VERDICT_NONE_SHOWN &&
        ha_half_width(d) > VAGUE * own) {
        return "The simulation is too short to tell the designs apart, so this choice "
               "is unsure.";
    }
    return compare_with(a, rival);
}

static const char *reason(struct ha_advice *a)
{
    const char *cheapest = a->has_prices ? "cheapest" : "smallest";

    switch (a->reason) {
    case HA_ADVICE_MEETS:
        return TEXT("the %s design that meets the SLO", cheapest);
    case HA_ADVICE_MATCHES:
        return "as good as a design that meets the SLO, and no dearer";
    case HA_ADVICE_NEAR_BEST:
        return TEXT("the %s design within %.0f %% of the least downtime", cheapest,
                    100 * HA_ADVICE_NEAR_FRAC);
    case HA_ADVICE_PRESENT:
        return "the present design is good enough, and another one would save little";
    case HA_ADVICE_ONLY:
        break;
    }
    return "the only design";
}

/* ---- the SLO ---- */

/* "It meets 99.9 %, and perhaps 99.95 %." */
static const char *holds(struct ha_advice *a, const char *subject)
{
    const struct ha_advice_gap *gap = &a->gap;

    if (gap->holds == NULL) {
        return "";
    }
    return TEXT(" %s meets %s %%%s.", subject, gap->holds,
                gap->perhaps != NULL ? TEXT(", and perhaps %s %%", gap->perhaps) : "");
}

static const char *verdict(struct ha_advice *a)
{
    const struct ha_advice_row *row = chosen_of(a);
    const char *subject = row->is_fixed && a->n_designs == 1 ? "Fixed, it" : "It";
    bool is_any_open = false;

    for (uint32_t i = 0; i < a->n; i++) {
        is_any_open = is_any_open || a->row[i].verdict != HA_SLO_MISSED;
    }
    if (!a->slo.is_asked) {
        return a->gap.holds != NULL ? holds(a, "It") + 1 : NULL;
    }
    if (row->verdict == HA_SLO_MET) {
        return TEXT("%s meets %s %%.", subject, a->slo.text);
    }
    if (row->verdict == HA_SLO_OPEN) {
        return TEXT("%s is %s at %s %%.%s", subject, ha_advice_verdict(row),
                    a->slo.text, holds(a, "It"));
    }
    if (a->n_designs > 1 && !is_any_open) {
        return TEXT("No design meets %s %%.%s", a->slo.text, holds(a, "This one"));
    }
    return TEXT("%s misses %s %%.%s", subject, a->slo.text, holds(a, "It"));
}

static const char *rule(struct ha_advice *a)
{
    const struct ha_window_words periods = periods_of(a);
    const double budget_s =
        ha_slo_budget(&a->slo, chosen_of(a)->finding.result->year_s);
    const double sure = 100 * a->slo.sure;
    const double band = 100 * ha_slo_band(&a->slo);
    bool has_borderline = false;

    for (uint32_t i = 0; i < a->n; i++) {
        has_borderline = has_borderline || a->row[i].is_borderline;
    }
    return TEXT("%s is met when %.4g %% of %s stay within %s%s.",
                a->slo.is_asked ? "The SLO" : "An SLO", sure, periods.plural,
                a->slo.is_asked ? ha_about(budget_s, 3).s : "it",
                has_borderline
                    ? TEXT("; %.4g to %.4g %% is borderline", sure - band, sure + band)
                    : "; the average does not decide");
}

/* What a rarer largest cause gives; "" when that was not simulated. */
static const char *if_rarer(struct ha_advice *a)
{
    const struct ha_advice_gap *gap = &a->gap;
    const struct ha_window_words periods = periods_of(a);
    const char *never = gap->met_if_never.is_known ? TEXT("without any, %.0f %%",
                                                          100 * gap->met_if_never.value)
                                                   : NULL;

    if (gap->met_if_rare.is_known) {
        return TEXT(
            " With %.2g a year instead of %.2g, %.0f %% of %s meet the SLO%s%s.",
            gap->low_per_year, gap->rate_per_year, 100 * gap->met_if_rare.value,
            periods.plural, never != NULL ? "; " : "", never != NULL ? never : "");
    }
    return never != NULL ? TEXT(" Without any, %.0f %% of %s meet the SLO.",
                                100 * gap->met_if_never.value, periods.plural)
                         : "";
}

static const char *gap(struct ha_advice *a)
{
    const struct ha_advice_gap *gap = &a->gap;

    if (gap->cause == NULL) {
        return NULL;
    }
    const char *help = ha_cause_advice(gap->cause);
    const char *shared = gap->shared_s > 0 ? TEXT("No design avoids %s of it. ",
                                                  ha_about(gap->shared_s, 2).s)
                                           : "";

    return TEXT("%sLargest cause: %s, %s%s%s.%s", shared, NAME(gap->cause),
                ha_about(gap->cause_s, 2).s, *help != '\0' ? "; " : "", help,
                if_rarer(a));
}

/* ---- the rest ---- */

/* A price in the downtime of another service must not be read as that of the table. */
static const char *price_words(struct ha_advice *a, const struct ha_lint_price *price)
{
    const bool is_other =
        strcmp(price->service, ha_focus(&chosen_of(a)->finding)->name) != 0;

    return TEXT(", %s%s%s a year", is_other ? ha_service_words(price->service) : "",
                is_other ? " for " : "", ha_duration(price->saved_s).s);
}

static const char *fix_first(struct ha_advice *a)
{
    char place[640];
    uint32_t first = 0;

    while (first < a->n_fixes && a->fixes.n > 0 && !a->fix[first].is_advised) {
        first++;
    }
    if (first == a->n_fixes ||
        (a->fixes.n == 0 &&
         a->fix[first].finding->rule->severity == HA_SEVERITY_NOTE)) {
        return NULL;
    }
    const struct ha_lint_finding *f = a->fix[first].finding;
    const bool has_price = f->price != NULL && f->price->verdict == SIM_VERDICT_BETTER;

    return TEXT("Fix first%s: %s, %s (%s%s).",
                a->n_fixes > 1 ? TEXT(" (1 of %u)", a->n_fixes) : "",
                ha_lint_place(f, place, sizeof(place)), f->why, f->rule->id,
                has_price ? price_words(a, f->price) : "");
}

static const char *range(struct ha_advice *a)
{
    struct ha_input_range range;

    ha_input_range(&chosen_of(a)->finding, &range);
    if (!range.downtime_s.is_known) {
        return NULL;
    }
    return TEXT("Failure rates are estimates: the real downtime may be %s to %s.",
                ha_about(range.downtime_s.low, 2).s,
                ha_about(range.downtime_s.high, 2).s);
}

static const char *doubt(struct ha_advice *a)
{
    const struct ha_advice_doubt *doubt = &a->doubt;

    if (!doubt->changes) {
        return doubt->is_checked ? "No single rate changes the choice." : NULL;
    }
    const struct ha_name input = ha_input_words(doubt->param);

    return TEXT("The choice depends on %s%s: at the %s end of that range, take %s.",
                strncmp(input.s, "how ", 4) == 0 ? "" : "the ", input.s,
                doubt->is_high ? "high" : "low", quoted(a, a->row[doubt->row].design));
}

/* A licence, or an assumption that the differences between the designs rest on. */
static const char *caveat(struct ha_advice *a)
{
    const struct ha_advice_row *row = chosen_of(a);
    const struct ha_design *design = &row->finding.target->design;
    const struct ha_workload *judged = design->judged;

    if (row->licensed != NULL) {
        return TEXT(
            "It needs the commercial vCluster (%s), whose price is not included.",
            row->licensed);
    }
    if (a->n_designs > 1 && judged != NULL && ha_has_own_data(design, judged) &&
        ha_main_program(design, judged)->is_assumed) {
        return TEXT(
            "More replicas help only if the pods of %s share their data and each "
            "can serve alone. That is a guess: a plain database does not.",
            NAME(judged->name));
    }
    return NULL;
}

void ha_advice_put_in_words(struct ha_advice *a)
{
    a->words = (struct ha_advice_words){.decision = decision(a),
                                        .others = others(a),
                                        .verdict = verdict(a),
                                        .caveat = caveat(a),
                                        .fix_first = fix_first(a),
                                        .gap = gap(a),
                                        .range = range(a),
                                        .doubt = doubt(a),
                                        .reason = reason(a)};
    a->words.holds = a->gap.holds != NULL ? holds(a, "It") + 1 : NULL;
    a->words.rule = a->words.verdict != NULL ? rule(a) : NULL;
}
