/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The steps of the advice in a report, each with its minutes, its price and its
 * diff. */
#include <ctype.h>
#include <math.h>
#include <string.h>

#include "cli/views/report_view.h"
#include "cli/views/steps_view.h"

#define MOST_LINES 40 /* on a page of A4, below the table */
#define LINE_WIDTH 100
#define TEXT_LINES 4 /* of a step, above its diff */

/* The place of the finding names the file, so the two lines that begin a diff are left
 * out, unless it changes several files. NULL: the step has no diff. */
static const char *hunks_of(struct cli_document *doc,
                            const struct ha_decision *decision,
                            const struct ha_step *step, const char **risk)
{
    const char *diff = step->state != HA_STEP_HARMFUL
                           ? ha_advice_diff(decision, step, &doc->arena, risk)
                           : NULL;
    const char *hunk = diff != NULL ? strstr(diff, "\n@@ ") : NULL;

    return hunk != NULL && strstr(hunk, "\n--- ") == NULL ? hunk + 1 : diff;
}

/* Paid steps that lint does not ask for are only rows of the table. */
static bool is_described(const struct ha_step *step)
{
    return step->design == NULL &&
           (step->finding != NULL || step->state < HA_STEP_HARMFUL);
}

/* Returns the first step of the appendix; at least one stands before it. */
static const struct ha_step *find_rest(struct cli_document *doc,
                                       const struct ha_decision *decision)
{
    uint32_t n_lines = 0;

    for (const struct ha_step *step = decision->path.first; step != NULL;
         step = step->next) {
        if (!is_described(step)) {
            continue;
        }
        const char *hunks = hunks_of(doc, decision, step, &(const char *){NULL});
        const bool is_first = n_lines == 0;

        n_lines += TEXT_LINES + (step->finding != NULL
                                     ? (uint32_t)strlen(step->finding->why) / LINE_WIDTH
                                     : 0);
        for (const char *c = hunks != NULL ? hunks : ""; *c != '\0'; c++) {
            n_lines += *c == '\n';
        }
        if (!is_first && n_lines > MOST_LINES) {
            return step;
        }
    }
    return NULL;
}

const struct ha_lint_price *cli_report_other_price(const struct cli_report_answer *a,
                                                   const struct ha_step *step)
{
    const struct ha_decision *decision = a->compared.decision;
    const struct ha_lint *lint = &decision->row[decision->today].waypoint->lint;

    for (uint32_t i = 0; a->other_prices != NULL && step->service != NULL &&
                         step->finding != NULL && i < lint->n;
         i++) {
        if (lint->finding[i].rule == step->finding->rule &&
            lint->finding[i].workload == step->finding->workload &&
            a->other_prices->of[i].verdict == SIM_VERDICT_BETTER) {
            return &a->other_prices->of[i];
        }
    }
    return NULL;
}

static void add_minutes(struct cli_document *doc, const struct cli_report_answer *a,
                        const struct ha_step *step)
{
    const struct ha_lint_price *other = cli_report_other_price(a, step);

    if (other != NULL) {
        cli_line(doc, "Saves %s/yr", ha_duration(other->saved_s).s)->role = CLI_GOOD;
        cli_add(doc, " of \"%s\". ", ha_service_words(other->service));
    } else if (step->service != NULL) {
        cli_line(doc, "It is for \"%s\". ", ha_service_words(step->service));
    } else if (ha_step_is_remedy(step)) {
        cli_line(doc, "Saves up to %s/yr", ha_step_time(step->saved_s.value).s)->role =
            CLI_GOOD;
        cli_add(doc, ". Use %s. ", step->way);
    } else if (step->state == HA_STEP_PRACTICE) {
        cli_line(doc, "It saves under 1%% of the downtime. ");
    } else if (step->saved_s.is_known && step->saved_s.low > 0 &&
               step->saved_s.value >= HA_SMALL_FRAC * step->level_s) {
        cli_line(doc, "Saves %s/yr", ha_step_time(step->saved_s.value).s)->role =
            CLI_GOOD;
        cli_add(doc, " (%s). ", ha_duration_interval(step->saved_s).s);
    } else {
        cli_line(doc, "%s", "");
    }
}

static void add_money(struct cli_document *doc, const struct ha_step *step)
{
    if (step->has_price && step->needs == NULL &&
        fabs(step->usd_month) >= HA_LEAST_USD) {
        cli_add(doc, "Costs %s/mo %s. ", ha_money(fabs(step->usd_month)).s,
                step->usd_month > 0 ? "more" : "less");
    } else if (step->is_setting && ha_step_is_advised(step)) {
        cli_add(doc, "Free. ");
    }
    if (step->why_not != NULL) {
        cli_add(doc, "%s: %s. ",
                step->state < HA_STEP_HARMFUL || step->state == HA_STEP_BY_HAND
                    ? "Left to you"
                    : "Not recommended",
                step->why_not)
            ->role = step->state == HA_STEP_HARMFUL ? CLI_BAD : CLI_PLAIN;
    }
}

static void add_step(struct cli_document *doc, const struct cli_report_answer *a,
                     const struct ha_step *step)
{
    const char *risk = NULL;
    const char *hunks = hunks_of(doc, a->compared.decision, step, &risk);

    cli_paragraph(doc, "%c%s", toupper((unsigned char)*step->title), step->title + 1)
        ->role = CLI_STRONG;
    cli_add(doc, "%s%s.", step->finding != NULL ? ": " : "",
            step->finding != NULL ? ha_step_finding(step)->why : "");
    add_minutes(doc, a, step);
    add_money(doc, step);
    if (risk != NULL) {
        cli_add(doc, "Written only with --step, because %s. ", risk);
    }
    if (step->finding != NULL) {
        cli_add(doc, "%s, %s", cli_place_words(&doc->arena, ha_step_finding(step)),
                step->rule)
            ->role = CLI_QUIET;
    }
    if (hunks != NULL) {
        cli_code(doc, "diff", hunks);
        return;
    }
    cli_begin_commands(doc, NULL);
    for (uint32_t i = 0; step->state != HA_STEP_HARMFUL && i < step->edits.n; i++) {
        for (uint32_t k = 0; k < step->edits.finding[i].n_fixes; k++) {
            cli_row(doc, "--set ");
            cli_put_argument(doc->more, step->edits.finding[i].fix[k]);
        }
    }
}

void cli_report_fixes(struct cli_document *doc, const struct cli_report_answer *a)
{
    const struct ha_decision *decision = a->compared.decision;
    const struct ha_step *rest = find_rest(doc, decision);
    const struct ha_step *step = decision->path.first;

    while (step != NULL && !is_described(step) && step->design == NULL) {
        step = step->next;
    }
    if (step == NULL) {
        return;
    }
    cli_heading(doc, ha_path_ranked(&decision->path, 1) != NULL ? "Recommended fixes"
                                                                : "Findings");
    cli_add_path(doc, decision);
    cli_add_apply_command(doc, decision, false);
    for (; step != rest; step = step->next) {
        if (is_described(step)) {
            add_step(doc, a, step);
        }
    }
    if (rest != NULL) {
        cli_paragraph(doc, "The appendix of the HTML file has the other fixes.");
        doc->last->is_quiet = true;
    }
}

void cli_report_more_fixes(struct cli_document *doc, const struct cli_report_answer *a)
{
    const struct ha_step *step = find_rest(doc, a->compared.decision);

    if (step != NULL) {
        cli_appendix(doc, "More fixes");
    }
    for (; step != NULL; step = step->next) {
        if (is_described(step)) {
            add_step(doc, a, step);
        }
    }
}
