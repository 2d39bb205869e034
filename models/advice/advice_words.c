/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The sentences of an advice. Terminal, Markdown and report print these same ones. */
#include <ctype.h>
#include <math.h>
#include <string.h>

#include "models/analysis/cause_ranking.h"
#include "models/design/host.h"
#include "models/design/reading_words.h"
#include "models/inputs/input_range.h"
#include "models/lint/migration.h"
#include "models/text/estimate_text.h"
#include "models/advice/advice_internal.h"
#include "models/advice/advice_untried.h"
#include "models/advice/decision_words.h"
#include "models/design/app_reading.h"
#include "models/design/guess_words.h"

#define VAGUE 0.2 /* half-width of a difference, over the downtime */

#define TEXT(...)    sim_arena_printf(&a->arena, __VA_ARGS__)
#define TIME(time_s) ha_about(time_s, 2).s
#define NAME(text)   ha_short(text, 48).s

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

    return TEXT("%s%s%s", quote, ha_short(ha_advice_title(a, &a->arena, name), 80).s,
                quote);
}

/* " if ledger needs a majority" */
static const char *if_other(struct ha_advice *a, const struct ha_advice_row *row)
{
    return TEXT(" if %s",
                ha_other_reading_words(&a->arena, &row->finding.target->design));
}

/* ---- the decision ---- */

/* "49 min of downtime a year" */
static const char *downtime_words(struct ha_advice *a, const struct ha_advice_row *row)
{
    const struct sim_service_result *s = ha_focus(&row->finding);
    const struct ha_app_reading *reading = row->finding.target->design.reading;
    const char *service = row->finding.focus > 0 && row->finding.target->has_design
                              ? TEXT(" (%s)", ha_service_words(s->name))
                              : "";
    double years;

    if (reading != NULL && (reading->n_workloads > 1 || a->n_designs > 1)) {
        service = TEXT(" for %s", NAME(s->name));
    }
    if (!row->downtime_s.is_known) {
        return s->mttff_s.is_known
                   ? TEXT("%s to the first loss on average", ha_duration(s->mttff_s).s)
                   : "downtime not known";
    }
    if (ha_none_seen(row->finding.result, s, &years)) {
        return TEXT("no downtime seen%s", service);
    }
    return TEXT("%s of %s a year%s", TIME(row->downtime_s.value),
                ha_loss_words(&row->finding.target->design), service);
}

static uint32_t count(const struct ha_advice *a, enum ha_step_state state)
{
    uint32_t n = 0;

    for (const struct ha_step *step = a->path.first; step != NULL; step = step->next) {
        n += step->state == state && step->design == NULL;
    }
    return n;
}

static const struct ha_step *first_of(const struct ha_advice *a,
                                      enum ha_step_state state)
{
    const struct ha_step *step = a->path.first;

    while (step != NULL && (step->state != state || step->design != NULL)) {
        step = step->next;
    }
    return step;
}

/* "spread etcd over the zones, and take 2 more steps"; NULL without steps. */
static const char *steps_words(struct ha_advice *a)
{
    const struct ha_step *first = first_of(a, HA_STEP_ADVISED);
    const uint32_t n_more = count(a, HA_STEP_ADVISED) - 1;

    if (first == NULL) {
        const uint32_t n = chosen_of(a)->fixes.n;

        return n == 0                                      ? NULL
               : n == 1 && count(a, HA_STEP_PRACTICE) <= 1 ? "apply the free fix"
                                                           : "apply the free fixes";
    }
    return n_more == 0 ? first->name
                       : TEXT("%s, and take %u more step%s", first->name, n_more,
                              n_more == 1 ? "" : "s");
}

/* ", for $18 a month more" */
static const char *more_money(struct ha_advice *a, double more_usd)
{
    return fabs(more_usd) < HA_LEAST_USD
               ? ""
               : TEXT(", for %s a month %s", ha_money(fabs(more_usd)).s,
                      more_usd > 0 ? "more" : "less");
}

/* The step by hand, if it gains more than any advised one; else NULL. */
static const struct ha_step *leading_remedy(const struct ha_advice *a)
{
    const struct ha_step *first = ha_path_ranked(&a->path, 1);

    return first != NULL && ha_step_is_remedy(first) && !a->row[a->start].is_unreachable
               ? first
               : NULL;
}

static const char *decision(struct ha_advice *a)
{
    const struct ha_advice_row *row = chosen_of(a);
    const struct ha_advice_row *start = &a->row[a->start];
    const struct ha_step *remedy = leading_remedy(a);
    const char *steps = steps_words(a);
    const char *down = downtime_words(a, row);
    const char *money =
        a->has_prices ? TEXT(", %s a month", ha_money(ha_shown_cost(a, row)).s) : "";

    if (a->aside.assumption != NULL) {
        return "No recommendation: the rows differ in an assumption.";
    }
    if (a->n_designs > 1 || a->is_search) {
        return TEXT("%s %s%s%s: %s%s.", a->keeps ? "Keep" : "Use",
                    quoted(a, row->design), steps != NULL ? " and " : "",
                    steps != NULL ? steps : "", down, money);
    }
    if (remedy != NULL) {
        return TEXT("%c%s (set up by hand): that saves up to %s of the %s.",
                    toupper((unsigned char)*remedy->name), remedy->name + 1,
                    remedy->saved_s.value <
                            (1 - HA_WORTH_FRAC) * start->downtime_s.value
                        ? TIME(remedy->saved_s.value)
                        : "all",
                    downtime_words(a, start));
    }
    if (steps == NULL) {
        return TEXT("%s: %s%s.", NAME(row->design), down, money);
    }
    steps = TEXT("%c%s", toupper((unsigned char)*steps), steps + 1);
    if (start->is_unreachable) {
        return TEXT("%s: %s%s.", steps, down, money);
    }
    if (count(a, HA_STEP_ADVISED) == 0) {
        return TEXT(
            "Only minor fixes are available, which barely affect the result: %s%s.",
            down, money);
    }
    const char *more = more_money(a, row->usd_month - start->usd_month);
    const double before_s = start->downtime_s.value;
    const char *change =
        fabs(before_s - row->downtime_s.value) < HA_SMALL_FRAC * before_s
            ? ", about as much as now"
        : strcmp(TIME(before_s), TIME(row->downtime_s.value)) != 0
            ? TEXT(" instead of %s", TIME(before_s))
            : TEXT(", %s %s than now", TIME(fabs(before_s - row->downtime_s.value)),
                   before_s < row->downtime_s.value ? "more" : "less");

    return TEXT("%s: %s%s%s.", steps, down, change,
                *more == '\0' && a->has_prices ? ", at no cost" : more);
}

static uint32_t zones_of(const struct ha_advice_row *row)
{
    return row->finding.target->design.host.n_zones;
}

/* Does the step add zones that one of the compared designs has, with its price? */
static bool has_row_with_zones(const struct ha_advice *a, const struct ha_step *step)
{
    const uint32_t n = step->to->variant.target->design.host.n_zones;

    for (uint32_t i = 0; n > zones_of(chosen_of(a)) && i < a->n; i++) {
        if (zones_of(&a->row[i]) >= n) {
            return true;
        }
    }
    return false;
}

/* The largest gain that is left to the user. */
static const char *beyond(struct ha_advice *a)
{
    const struct ha_step *step = first_of(a, HA_STEP_LEFT);
    const struct ha_step *unneeded = first_of(a, HA_STEP_UNNEEDED);
    const struct ha_step *remedy = leading_remedy(a);

    if (remedy != NULL && (a->n_designs > 1 || a->is_search)) {
        return TEXT("To save more, %s, by hand: up to %s a year.", remedy->name,
                    TIME(remedy->saved_s.value));
    }
    if (step == NULL || (unneeded != NULL && unneeded->least_s > step->least_s)) {
        step = unneeded;
    }
    if (step == NULL) {
        return NULL;
    }
    const enum ha_survives advised = ha_waypoint_survives(&a->waypoints, a->path.here);

    if (ha_step_adds_region(step) && advised < HA_SURVIVES_ZONE && step->next != NULL &&
        step->next->state == HA_STEP_LEFT) {
        step = step->next; /* a zone comes before a region */
    }
    if (!ha_step_gains(step, HA_SMALL_FRAC)) {
        return step->survives <= advised || has_row_with_zones(a, step)
                   ? NULL
                   : TEXT("Optional: %s. The service then tolerates %s, "
                          "but %s.",
                          step->name, ha_failure_words(step->survives), step->why_not);
    }
    return TEXT("Optional: %s. That saves %s a year%s, but %s.%s", step->name,
                TIME(step->saved_s.value),
                step == unneeded ? more_money(a, step->usd_month) : "", step->why_not,
                step->survives > advised && advised < HA_SURVIVES_ZONE
                    ? TEXT(" Until then, %s can take the service down.",
                           ha_failure_words(advised + 1))
                    : "");
}

/* Of the other designs, the row that argues best against the choice: the one with the
 * least downtime. Of rows within 1 %, the first. NULL when there is none. */
static const struct ha_advice_row *find_rival(const struct ha_advice *a)
{
    const double equal = 0.01 * ha_focus(&chosen_of(a)->finding)->unavailability.value;
    const struct ha_advice_row *rival = NULL;

    for (uint32_t i = 0; i < a->n_designs; i++) {
        const struct ha_advice_row *row = &a->row[a->design[i].row];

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
    const char *money = more_money(a, more_usd);
    const char *name =
        TEXT("%s%s", NAME(rival->title), rival->is_fixed ? " with fixes" : "");
    const struct sim_estimate guess_s = ha_advice_other_s(rival);
    const double own_s =
        fmax(ha_advice_other_s(chosen_of(a)).value, chosen_of(a)->downtime_s.value);

    if (rival->against.verdict != SIM_VERDICT_WORSE && guess_s.is_known &&
        guess_s.low > (1 + HA_WORTH_FRAC) * own_s) {
        return TEXT("The next best (%s) has %s more downtime a year%s.", name,
                    ha_about(guess_s.value - own_s, 2).s, if_other(a, rival));
    }
    if (rival->against.verdict == SIM_VERDICT_WORSE) {
        return TEXT("The next best (%s) has %s more downtime a year%s.", name,
                    ha_about(more_s.value, 2).s, money);
    }
    if (more_usd < -HA_LEAST_USD && rival->against.verdict == SIM_VERDICT_NONE_SHOWN) {
        return TEXT("The next best (%s) has about as much downtime%s.", name, money);
    }
    if (rival->against.verdict == SIM_VERDICT_BETTER &&
        -more_s.value >= HA_SMALL_FRAC * chosen_of(a)->downtime_s.value) {
        return TEXT("The best alternative (%s) saves %s%s a year%s.", name,
                    -more_s.value < HA_WORTH_FRAC * chosen_of(a)->downtime_s.value
                        ? "only "
                        : "",
                    ha_about(-more_s.value, 2).s, money);
    }
    return -more_s.low >= HA_SMALL_FRAC * chosen_of(a)->downtime_s.value &&
                   isfinite(more_s.low)
               ? TEXT("The best alternative (%s) saves at most %s a year%s.", name,
                      ha_about(-more_s.low, 2).s, money)
               : TEXT("No other design brings a significant improvement.");
}

const struct ha_advice_row *ha_vague_rival(const struct ha_advice *a)
{
    const struct ha_advice_row *rival = find_rival(a);

    return rival != NULL && rival->against.verdict == SIM_VERDICT_NONE_SHOWN &&
                   ha_half_width(rival->against.difference) >
                       VAGUE * ha_focus(&chosen_of(a)->finding)->unavailability.value
               ? rival
               : NULL;
}

/* The choice rests on the estimates. That is said where they cannot carry it. */
static const char *others(struct ha_advice *a)
{
    const struct ha_advice_row *rival = find_rival(a);

    if (ha_vague_rival(a) != NULL) {
        return "The simulation is too short to tell the best designs apart, so this "
               "choice "
               "has low confidence.";
    }
    return rival != NULL ? compare_with(a, rival) : NULL;
}

/* ---- the SLO ---- */

/* "It meets 99.9 %; 99.95 % is too close to call." */
static const char *holds(struct ha_advice *a, const char *subject)
{
    const struct ha_advice_gap *gap = &a->gap;

    if (gap->holds == NULL) {
        return "";
    }
    return TEXT(" %s meets %s%%%s.", subject, gap->holds,
                gap->perhaps != NULL ? TEXT("; %s%% is too close to call", gap->perhaps)
                                     : "");
}

static const char *verdict(struct ha_advice *a)
{
    const struct ha_advice_row *row = chosen_of(a);
    const char *subject =
        row->is_fixed && a->n_designs == 1 && a->row[a->start].verdict != HA_SLO_MET
            ? "The recommended design"
            : "This design";
    bool is_any_open = false;

    for (uint32_t i = 0; i < a->n; i++) {
        is_any_open = is_any_open || a->row[i].verdict != HA_SLO_MISSED;
    }
    if (!a->slo.is_asked) {
        return a->gap.holds != NULL ? holds(a, a->gap.is_as_written && row->is_fixed
                                                   ? "The current design"
                                                   : "This design") +
                                          1
                                    : NULL;
    }
    if (row->verdict == HA_SLO_MET) {
        return TEXT("%s meets %s%%.", subject, a->slo.text);
    }
    if (row->verdict == HA_SLO_OPEN) {
        return TEXT("%s is %s at %s%%.%s", subject, ha_advice_verdict(row), a->slo.text,
                    holds(a, "It"));
    }
    if (a->n_designs > 1 && !is_any_open) {
        return TEXT("No design meets %s%%.%s", a->slo.text, holds(a, "This one"));
    }
    return TEXT("%s does not meet %s%%%s.%s", subject, a->slo.text,
                row->is_decided_by_guess ? if_other(a, row) : "", holds(a, "It"));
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
    return TEXT("%s is met when %.4g%% of %s%s stay within %s%s.",
                a->slo.is_asked ? "The SLO" : "An SLO", sure, periods.plural,
                a->slo.ignores_mean ? "" : ", and their average,",
                a->slo.is_asked
                    ? TEXT("the error budget of %s", ha_about(budget_s, 3).s)
                    : "its error budget",
                has_borderline
                    ? TEXT("; %.4g to %.4g%% is borderline", sure - band, sure + band)
                    : "");
}

/* "once in 3 years", "once a year", "2 times a year" */
static const char *rate_words(struct ha_advice *a, double per_year)
{
    return per_year < 0.7    ? TEXT("once in %.0f years", fmax(1 / per_year, 2))
           : per_year < 1.05 ? "once a year"
                             : TEXT("%.3g times a year", per_year);
}

/* What a rarer largest cause gives; "" when that was not simulated. */
static const char *if_rarer(struct ha_advice *a)
{
    const struct ha_advice_gap *gap = &a->gap;
    const struct ha_window_words periods = periods_of(a);
    const char *never = gap->met_if_never.is_known
                            ? TEXT("if never, %.0f%%", 100 * gap->met_if_never.value)
                            : NULL;

    if (gap->met_if_rare.is_known) {
        return TEXT(
            " If it came %s instead of %s, %.0f%% of %s would meet the SLO%s%s.",
            rate_words(a, gap->low_per_year), rate_words(a, gap->rate_per_year),
            100 * gap->met_if_rare.value, periods.plural, never != NULL ? "; " : "",
            never != NULL ? never : "");
    }
    return never != NULL ? TEXT(" Without it, %.0f%% of %s would meet the SLO.",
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
    const double all_s = fmax(chosen_of(a)->downtime_s.value, gap->shared_s);
    const struct ha_text part = ha_about(gap->shared_s, 2);
    const char *shared = strcmp(part.s, ha_about(all_s, 2).s) == 0
                             ? "Nearly all of this downtime is common to all designs. "
                             : TEXT("About %s of the %s is common to all designs. ",
                                    part.s, TIME(all_s));

    return TEXT("%sLargest cause: %s, %s%s%s.%s", gap->shared_s > 0 ? shared : "",
                NAME(ha_cause_words(gap->cause)), ha_about(gap->cause_s, 2).s,
                *help != '\0' ? "; " : "", help, if_rarer(a));
}

/* ---- the rest ---- */

static const char *fix_first(struct ha_advice *a)
{
    const struct ha_step *step = first_of(a, HA_STEP_ADVISED);
    char place[640];

    if ((a->path.first != NULL && a->path.first->design != NULL) ||
        leading_remedy(a) != NULL) {
        return NULL; /* the first step is another design, or has its own sentence */
    }
    step = step != NULL ? step : ha_advice_first_untried(a);
    if (step == NULL || step->finding == NULL) {
        return NULL;
    }
    const struct ha_lint_finding *f = ha_step_finding(step);

    return TEXT("Fix first: %s, %s (%s).", ha_lint_place(f, place, sizeof(place)),
                f->why, f->rule->id);
}

static const char *range(struct ha_advice *a)
{
    struct ha_input_range range;

    ha_input_range(&chosen_of(a)->finding, &range);
    if (!range.downtime_s.is_known) {
        return range.left_out;
    }
    const bool is_after =
        a->n_designs == 1 && count(a, HA_STEP_ADVISED) > 0 &&
        chosen_of(a)->finding.result != a->row[a->start].finding.result;

    return TEXT("Uncertainty%s: %s to %s per year (90%% range)%s%s.",
                is_after ? " after the steps" : "", ha_about(range.downtime_s.low, 2).s,
                ha_about(range.downtime_s.high, 2).s,
                range.beside != NULL ? ", including " : "",
                range.beside != NULL ? range.beside : "");
}

static const char *doubt(struct ha_advice *a)
{
    const struct ha_advice_doubt *doubt = &a->doubt;

    if (!doubt->changes) {
        return doubt->is_checked ? "The recommendation holds for each input's range."
                                 : NULL;
    }
    const struct ha_name input = ha_input_words(doubt->param);

    return TEXT("The choice depends on an unmeasured input: %s. At the %s end of its "
                "range (%s), use %s.",
                input.s, doubt->is_high ? "high" : "low", doubt->setting,
                quoted(a, doubt->design));
}

static int64_t cpu_of(const struct ha_host *host)
{
    int64_t sum = 0;

    for (uint32_t i = 0; i < host->n_nodes; i++) {
        sum += ha_host_node_amounts(&host->node[i], "allocatable").amount[0];
    }
    return sum;
}

/* A licence, or an assumption that the differences between the designs rest on. */
static const char *caveat(struct ha_advice *a)
{
    const struct ha_advice_row *row = chosen_of(a);
    const struct ha_design *design = &row->finding.target->design;
    const struct ha_workload *varied = ha_design_varied(design);
    const struct ha_design *start = &a->row[a->start].finding.target->design;

    if (row->licensed != NULL &&
        (a->n_designs > 1 || a->row[a->start].licensed == NULL)) {
        return TEXT("%s Costs exclude licences.",
                    ha_store_licence(design->vcluster.store));
    }
    if (!start->host.is_dedicated && !start->host.has_usage &&
        start->host.unloaded == NULL && start->host.n_tenants < 2 &&
        cpu_of(&design->host) < cpu_of(&start->host)) {
        return "The smaller cluster is enough only if nothing else runs on it: check "
               "with --set host.usage=60%, or with nines fleet.";
    }
    if (ha_advice_adds_site(a)) {
        return "The price of another site is not included: give it under \"sites\".";
    }
    if (a->n_designs > 1 && design->reading != NULL && varied->why_not_more != NULL &&
        ha_main_program(design, varied)->is_assumed &&
        varied->replicas > ha_design_varied(start)->replicas) {
        return TEXT(
            "More replicas help only if the pods of %s share their data. That is an "
            "assumption: a plain database does not.",
            NAME(varied->name));
    }
    return NULL;
}

static const char *unread(struct ha_advice *a)
{
    const struct ha_app_reading *reading = chosen_of(a)->finding.target->design.reading;
    const struct ha_advice_row *written = &a->row[a->today];
    const struct ha_lint_finding *f = ha_lint_unreachable(
        &(written->is_unreachable ? written : &a->row[a->start])->waypoint->lint);

    if (f != NULL) {
        return TEXT("As configured, %s. The figures hold only after that fix.", f->why);
    }
    if (reading != NULL && reading->unread != NULL) {
        return TEXT("The downtime is underestimated: %s.%s%s", reading->unread,
                    reading->choice != NULL ? " " : "",
                    reading->choice != NULL ? reading->choice : "");
    }
    return reading != NULL ? reading->choice : NULL;
}

void ha_advice_put_in_words(struct ha_advice *a)
{
    a->words = (struct ha_advice_words){.decision = decision(a),
                                        .guess = ha_advice_guess_words(a),
                                        .unread = unread(a),
                                        .others = others(a),
                                        .beyond = beyond(a),
                                        .verdict = verdict(a),
                                        .caveat = caveat(a),
                                        .fix_first = fix_first(a),
                                        .gap = gap(a),
                                        .range = range(a),
                                        .doubt = doubt(a),
                                        .reason = ha_advice_reason_words(a, &a->arena)};
    if (a->aside.assumption != NULL) { /* these speak of the chosen design */
        a->words.others = a->words.beyond = a->words.caveat = a->words.verdict = NULL;
    }
    a->words.holds = a->gap.holds != NULL ? holds(a, "It") + 1 : NULL;
    a->words.rule = a->words.verdict != NULL ? rule(a) : NULL;
}
