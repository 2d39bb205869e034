/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes the summary's sentences for -v and Markdown: the SLO, the largest cause, and
 * the caveats. They only describe the choice, which design_choice.h makes. */
#include <math.h>
#include <string.h>

#include "models/analysis/cause_ranking.h"
#include "models/design/host.h"
#include "models/design/reading_words.h"
#include "models/inputs/input_range.h"
#include "models/lint/lint_pods.h"
#include "models/lint/migration.h"
#include "models/readers/unread_cluster.h"
#include "models/text/estimate_text.h"
#include "models/advice/words/decision_words.h"
#include "models/design/app_reading.h"
#include "models/design/guess_words.h"

#define TEXT(...)  sim_arena_printf(d->arena, __VA_ARGS__)
#define NAME(text) ha_short(text, 48).s

static const struct ha_advice_row *chosen_of(const struct ha_decision *d)
{
    return &d->row[d->chosen];
}

static struct ha_window_words periods_of(const struct ha_decision *d)
{
    return ha_slo_words(&d->slo, chosen_of(d)->finding.result->year_s);
}

/* " if ledger needs a majority" */
static const char *if_other(const struct ha_decision *d,
                            const struct ha_advice_row *row)
{
    return TEXT(" if %s",
                ha_other_reading_words(d->arena, &row->finding.target->design));
}

/* ---- steps ---- */

static uint32_t count(const struct ha_decision *d, enum ha_step_state state)
{
    uint32_t n = 0;

    for (const struct ha_step *step = d->path.first; step != NULL; step = step->next) {
        n += step->state == state && step->design == NULL;
    }
    return n;
}

static const struct ha_step *first_of(const struct ha_decision *d,
                                      enum ha_step_state state)
{
    const struct ha_step *step = d->path.first;

    while (step != NULL && (step->state != state || step->design != NULL)) {
        step = step->next;
    }
    return step;
}

/* The step by hand, if it gains more than any advised one; else NULL. */
static const struct ha_step *leading_remedy(const struct ha_decision *d)
{
    const struct ha_step *first = ha_path_ranked(&d->path, 1);

    return first != NULL && ha_step_is_remedy(first) && !d->row[d->start].is_unreachable
               ? first
               : NULL;
}

/* ---- the SLO ---- */

/* "It meets 99.9 %; 99.95 % is too close to call." */
static const char *holds(const struct ha_decision *d, const char *subject)
{
    const struct ha_slo_gap *gap = &d->gap;

    if (gap->holds == NULL) {
        return "";
    }
    return TEXT(" %s meets %s%%%s.", subject, gap->holds,
                gap->perhaps != NULL ? TEXT("; %s%% is too close to call", gap->perhaps)
                                     : "");
}

static const char *verdict(const struct ha_decision *d)
{
    const struct ha_advice_row *row = chosen_of(d);
    const char *subject =
        row->is_fixed && d->n_designs == 1 && d->row[d->start].verdict != HA_SLO_MET
            ? "The recommended design"
            : "This design";
    bool is_any_open = false;

    for (uint32_t i = 0; i < d->n; i++) {
        is_any_open = is_any_open || d->row[i].verdict != HA_SLO_MISSED;
    }
    if (!d->slo.is_asked) {
        return d->gap.holds != NULL ? holds(d, d->gap.is_as_written && row->is_fixed
                                                   ? "The current design"
                                                   : "This design") +
                                          1
                                    : NULL;
    }
    if (row->verdict == HA_SLO_MET) {
        return TEXT("%s meets %s%%.", subject, d->slo.text);
    }
    if (row->verdict == HA_SLO_OPEN) {
        return TEXT("%s is %s at %s%%.%s", subject, ha_advice_verdict(row), d->slo.text,
                    holds(d, "It"));
    }
    if (d->n_designs > 1 && !is_any_open) {
        return TEXT("No design meets %s%%.%s", d->slo.text, holds(d, "This one"));
    }
    return TEXT("%s does not meet %s%%%s.%s", subject, d->slo.text,
                row->is_decided_by_guess ? if_other(d, row) : "", holds(d, "It"));
}

static const char *rule(const struct ha_decision *d)
{
    const struct ha_window_words periods = periods_of(d);
    const double budget_s =
        ha_slo_budget(&d->slo, chosen_of(d)->finding.result->year_s);
    const double sure = 100 * d->slo.sure;
    const double band = 100 * ha_slo_band(&d->slo);
    bool has_borderline = false;

    for (uint32_t i = 0; i < d->n; i++) {
        has_borderline = has_borderline || d->row[i].is_borderline;
    }
    return TEXT("%s is met when %.4g%% of %s%s stay within %s%s.",
                d->slo.is_asked ? "The SLO" : "An SLO", sure, periods.plural,
                d->slo.ignores_mean ? "" : ", and their average,",
                d->slo.is_asked
                    ? TEXT("the error budget of %s", ha_about(budget_s, 3).s)
                    : "its error budget",
                has_borderline
                    ? TEXT("; %.4g to %.4g%% is borderline", sure - band, sure + band)
                    : "");
}

/* "once in 3 years", "once a year", "2 times a year" */
static const char *rate_words(const struct ha_decision *d, double per_year)
{
    return per_year < 0.7    ? TEXT("once in %.0f years", fmax(1 / per_year, 2))
           : per_year < 1.05 ? "once a year"
                             : TEXT("%.3g times a year", per_year);
}

/* What a rarer largest cause gives; "" when that was not simulated. */
static const char *if_rarer(const struct ha_decision *d)
{
    const struct ha_slo_gap *gap = &d->gap;
    const struct ha_window_words periods = periods_of(d);
    const char *never = gap->met_if_never.is_known
                            ? TEXT("if never, %.0f%%", 100 * gap->met_if_never.value)
                            : NULL;

    if (gap->met_if_rare.is_known) {
        return TEXT(
            " If it came %s instead of %s, %.0f%% of %s would meet the SLO%s%s.",
            rate_words(d, gap->low_per_year), rate_words(d, gap->rate_per_year),
            100 * gap->met_if_rare.value, periods.plural, never != NULL ? "; " : "",
            never != NULL ? never : "");
    }
    return never != NULL ? TEXT(" Without it, %.0f%% of %s would meet the SLO.",
                                100 * gap->met_if_never.value, periods.plural)
                         : "";
}

static const char *gap(const struct ha_decision *d)
{
    const struct ha_slo_gap *gap = &d->gap;

    if (gap->cause == NULL) {
        return NULL;
    }
    const char *help = ha_cause_advice(gap->cause);
    const double all_s = fmax(chosen_of(d)->downtime_s.value, gap->shared_s);
    const int digits = chosen_of(d)->needs_third_digit ? 3 : 2;
    const struct ha_text all = ha_about(all_s, digits);
    const struct ha_text part = ha_about(gap->shared_s, digits);
    const char *shared =
        strcmp(part.s, all.s) == 0
            ? "Nearly all of this downtime is common to all designs. "
            : TEXT("About %s of the %s is common to all designs. ", part.s, all.s);

    return TEXT("%sLargest cause: %s, %s%s%s.%s", gap->shared_s > 0 ? shared : "",
                NAME(ha_cause_words(gap->cause)), ha_about(gap->cause_s, 2).s,
                *help != '\0' ? "; " : "", help, if_rarer(d));
}

/* ---- the rest ---- */

static const char *fix_first(const struct ha_decision *d)
{
    const struct ha_step *step = first_of(d, HA_STEP_ADVISED);
    char place[640];

    if ((d->path.first != NULL && d->path.first->design != NULL) ||
        leading_remedy(d) != NULL) {
        return NULL; /* the first step is another design, or has its own sentence */
    }
    step = step != NULL ? step : ha_first_untried(d);
    if (step == NULL || step->finding == NULL) {
        return NULL;
    }
    const struct ha_lint_finding *f = ha_step_finding(step);

    return TEXT("Fix first: %s, %s (%s).", ha_lint_place(f, place, sizeof(place)),
                f->why, f->rule->id);
}

static const char *range(const struct ha_decision *d)
{
    struct ha_input_range range;

    ha_input_range(&chosen_of(d)->finding, &range);
    if (!range.downtime_s.is_known) {
        return range.left_out;
    }
    const bool is_after =
        d->n_designs == 1 && count(d, HA_STEP_ADVISED) > 0 &&
        chosen_of(d)->finding.result != d->row[d->start].finding.result;

    return TEXT("Uncertainty%s: %s to %s per year (90%% range)%s%s.",
                is_after ? " after the steps" : "", ha_about(range.downtime_s.low, 2).s,
                ha_about(range.downtime_s.high, 2).s,
                range.beside != NULL ? ", including " : "",
                range.beside != NULL ? range.beside : "");
}

/* The designs were compared with their fixes, so the other winner has them too. */
static struct ha_hinted sensitivity(const struct ha_decision *d)
{
    const struct ha_sensitivity *doubt = &d->choice.sensitivity;

    if (!doubt->changes) {
        return ha_unhinted(NULL);
    }
    return ha_with_hint(d->arena,
                        TEXT("The choice depends on an unmeasured input: %s. At the %s "
                             "end of its range, use %s",
                             ha_input_words(doubt->param).s,
                             doubt->is_high ? "high" : "low",
                             ha_quoted_design(d, doubt->design)),
                        TEXT(" (%s)", doubt->setting));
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
static struct ha_hinted caveat(const struct ha_decision *d)
{
    const struct ha_advice_row *row = chosen_of(d);
    const struct ha_design *design = &row->finding.target->design;
    const struct ha_workload *varied = ha_design_varied(design);
    const struct ha_design *start = &d->row[d->start].finding.target->design;

    if (row->is_only_spot) {
        return ha_unhinted(
            "Spot nodes alone are not recommended: the provider can reclaim all of "
            "them for days, which the figures leave out. Add on-demand nodes.");
    }
    if (row->licensed != NULL &&
        (d->n_compared > 1 || d->row[d->start].licensed == NULL)) {
        return ha_unhinted(TEXT("%s Costs exclude licences.",
                                ha_store_licence(design->vcluster.store)));
    }
    if (!start->host.is_dedicated && !start->host.has_usage &&
        start->host.unloaded == NULL && start->host.n_tenants < 2 &&
        cpu_of(&design->host) < cpu_of(&start->host)) {
        return ha_with_hint(
            d->arena, "The smaller cluster is enough only if nothing else runs on it",
            ": check with --set host.usage=60%, or with nines fleet");
    }
    if (d->n_designs > 1 && design->reading != NULL && varied->why_not_more != NULL &&
        ha_main_program(design, varied)->is_assumed &&
        varied->replicas > ha_design_varied(start)->replicas) {
        return ha_unhinted(TEXT(
            "More replicas help only if the pods of %s share their data. That is an "
            "assumption: a plain database does not.",
            NAME(varied->name)));
    }
    return ha_unhinted(NULL);
}

static struct ha_hinted unpriced_site(const struct ha_decision *d)
{
    for (const struct ha_advice_row *row = d->row; row < d->row + d->n; row++) {
        const struct ha_more_cost more = ha_more_cost(d, &d->row[d->start], row);

        if (more.adds_site && !row->is_unasked) {
            return ha_with_hint(d->arena,
                                TEXT("The price of %s is not included", more.sites),
                                ": give it under \"sites\"");
        }
    }
    return ha_unhinted(NULL);
}

static struct ha_hinted unread(const struct ha_decision *d)
{
    const struct ha_app_reading *reading = chosen_of(d)->finding.target->design.reading;
    const struct ha_advice_row *written = &d->row[d->today];
    const struct ha_lint_finding *f = ha_lint_unreachable(
        &(written->is_unreachable ? written : &d->row[d->start])->waypoint->lint);

    if (f != NULL) {
        return ha_unhinted(
            TEXT("As configured, %s. The figures hold only after that fix.", f->why));
    }
    if (reading == NULL) {
        return ha_unhinted(NULL);
    }
    const char *text =
        reading->unread != NULL
            ? TEXT("The downtime is underestimated: %s.", reading->unread)
            : NULL;

    return (struct ha_hinted){ha_join(d->arena, text, reading->choice), text};
}

static struct ha_hinted join(const struct ha_decision *d, struct ha_hinted x,
                             struct ha_hinted y)
{
    return (struct ha_hinted){ha_join(d->arena, x.text, y.text),
                              ha_join(d->arena, x.plain, y.plain)};
}

void ha_summary_add_details(const struct ha_decision *d, struct ha_summary *s)
{
    const char *cluster = ha_unread_cluster(&chosen_of(d)->finding.target->design);

    s->guess = ha_doubt_sentence(d);
    s->unread = unread(d);
    if (cluster != NULL) {
        s->unread.text = ha_join(d->arena, TEXT("%s.", ha_capital(d->arena, cluster)),
                                 s->unread.text);
    }
    s->fix_first = fix_first(d);
    s->sensitivity = sensitivity(d);
    s->chosen_for = ha_choice_words(d, d->arena);
    if (d->recommends) { /* these speak of the chosen design */
        s->verdict = verdict(d);
        s->caveat = join(d, unpriced_site(d), caveat(d));
    }
    if (d->premises.question ==
        NULL) { /* else the table has another reading than these */
        s->gap = gap(d);
        s->range = range(d);
    }
    s->holds = d->gap.holds != NULL ? holds(d, "It") + 1 : NULL;
    s->rule = s->verdict != NULL ? rule(d) : NULL;
}
