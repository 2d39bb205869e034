/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The report: its title, the list of its sections, and those sections that are a few
 * sentences and a chart. The order is that of a design review: the decision, then its
 * reasons, then how sure it is. Every choice comes from the decision.
 */
#include "cli/views/report_view.h"

#include <string.h>
#include <time.h>

#include "cli/views/advice_view.h"
#include "models/inputs/input_range.h"
#include "cli/views/recovery_view.h"

#define MOST_NAMES 3 /* in the title */

const struct plot_picture *cli_report_chart(const struct cli_report_answer *a,
                                            const char *name)
{
    for (uint32_t i = 0; i < a->n_charts; i++) {
        if (strcmp(a->chart[i].name, name) == 0 && a->chart[i].picture.has_finding) {
            return &a->chart[i].picture;
        }
    }
    return NULL;
}

void cli_report_add_picture(struct cli_document *doc,
                            const struct plot_picture *picture)
{
    if (picture != NULL) {
        cli_figure(doc, "", picture->wide, picture->narrow);
    }
}

const char *cli_report_row_name(struct cli_document *doc,
                                const struct ha_advice_row *row)
{
    return cli_text(doc, "%s%s", row->title, row->is_fixed ? " with the fixes" : "");
}

static const struct ha_advice_row *chosen_of(const struct cli_report_answer *a)
{
    return &a->compared.decision->row[a->compared.decision->chosen];
}

/* ---- the title ---- */

/* "prod", "three or five", or "prod with 3 replicas or 5 replicas" for variants of one
 * design, whose targets are named after what varies. */
static void add_names(struct cli_document *doc, const struct cli_report_answer *a)
{
    const struct ha_comparison *c = a->compared.comparison;
    const struct ha_target *first = c->finding[0].target;

    cli_title(doc, "Availability review: ");
    if (first->has_design && strcmp(first->name, first->design.name) != 0) {
        cli_add(doc, "%s%s ", first->design.name, c->n <= MOST_NAMES ? " with" : ",");
    }
    for (uint32_t i = 0; i < c->n && c->n <= MOST_NAMES; i++) {
        cli_add(doc, "%s%s",
                i == 0         ? ""
                : i + 1 < c->n ? ", "
                               : " or ",
                ha_row_title(a->compared.decision, &doc->arena,
                             c->finding[i].target->name));
    }
    if (c->n > MOST_NAMES) {
        cli_add(doc, "%u designs", c->n);
    }
}

void cli_report_title(struct cli_document *doc, const struct cli_report_answer *a)
{
    const time_t now = time(NULL);
    struct tm day;
    char date[64] = "";

    if (a->title != NULL && a->title[0] != '\0') {
        cli_title(doc, "%s", a->title);
    } else if (a->is_cluster) {
        cli_title(doc, "Capacity review: %s",
                  a->nodes->focus->variant->target->design.name);
    } else {
        add_names(doc, a);
    }
    if (!a->compared.effort->is_reproducible && localtime_r(&now, &day) != NULL) {
        strftime(date, sizeof(date), "%d %B %Y", &day);
    }
    if (date[0] != '\0' || a->author != NULL) {
        cli_below(doc, "%s%s%s", date + (date[0] == '0'),
                  date[0] != '\0' && a->author != NULL ? ", " : "",
                  a->author != NULL ? a->author : "");
        doc->last->is_quiet = true;
    }
}

/* ---- what reduces the downtime ---- */

static void add_gains(struct cli_document *doc, const struct cli_report_answer *a)
{
    const struct plot_picture *chart = cli_report_chart(a, "steps");

    if (chart != NULL) {
        cli_heading(doc, "Gains and costs");
        cli_report_add_picture(doc, chart);
    }
}

/* ---- which failures are tolerated ---- */

/* The titles of the charts are the verdicts. */
static void add_survival(struct cli_document *doc, const struct cli_report_answer *a)
{
    const struct ha_survival *survival = &chosen_of(a)->survival;

    if (survival->n_placements == 0) {
        return;
    }
    cli_heading(doc, "Fault tolerance");
    cli_paragraph(
        doc,
        "Each failure was simulated on %u placements of the pods, each after a "
        "drain. A failover within a minute is no outage.",
        survival->n_placements)
        ->role = CLI_QUIET;
    cli_report_add_picture(doc, cli_report_chart(a, "survival"));
    cli_report_add_picture(doc, cli_report_chart(a, "failover"));
    cli_report_add_picture(doc, cli_report_chart(a, "topology"));
    cli_add_region_loss(doc, chosen_of(a)->finding.target);
}

/* ---- the SLO ---- */

static void add_slo(struct cli_document *doc, const struct cli_report_answer *a)
{
    const struct ha_decision *decision = a->compared.decision;
    const struct ha_advice_row *row = chosen_of(a);
    const struct ha_window_words periods =
        ha_slo_words(&decision->slo, row->finding.result->year_s);
    const double bad_s =
        ha_window_quantile(ha_focus(&row->finding), decision->slo.sure);

    if (!decision->slo.is_asked || !row->met_share.is_known) {
        return;
    }
    cli_heading(doc, "The SLO");
    cli_paragraph(doc, "%s", cli_report_row_name(doc, row))->role = CLI_STRONG;
    cli_add(doc, " keeps the error budget (%s for %s%%) in %s of %s.",
            ha_about(ha_slo_budget(&decision->slo, row->finding.result->year_s), 3).s,
            decision->slo.text, ha_of_100_sure(row->met_share).s, periods.plural);
    if (bad_s > 0) {
        cli_add(doc, " The worst %.4g%% of %s have %s of downtime or more.",
                100 * (1 - decision->slo.sure), periods.plural, ha_about(bad_s, 2).s);
    }
    cli_add_slo_rule(doc, decision, a->compared.effort);
}

/* ---- how sure ---- */

static void add_certainty(struct cli_document *doc, const struct cli_report_answer *a)
{
    const struct ha_advice_row *row = chosen_of(a);
    struct ha_input_range range;

    ha_input_range(&row->finding, &range);
    if (range.left_out != NULL) {
        cli_paragraph(doc, "%s", range.left_out);
    }
    if (!range.downtime_s.is_known || row->is_unreliable) {
        return;
    }
    cli_heading(doc, "Uncertainty");
    cli_paragraph(doc, "With the assumed failure rates, ");
    cli_add(doc, "%s", cli_report_row_name(doc, row))->role = CLI_STRONG;
    cli_add(doc,
            " is down for %s per year (%.0f%% confidence interval). But the rates are "
            "estimates: ",
            ha_duration_interval(row->downtime_s).s,
            100 * row->finding.result->confidence);
    cli_add(doc, "the real downtime may be %s.", ha_input_range_words(&range).s);
    cli_report_add_picture(doc, cli_report_chart(a, "inputs"));
}

/* ---- the whole ---- */

/* The sections after the first page. Each adds its heading, or nothing when it has
 * nothing to say. Together they fit on five pages of A4
 * (tests/cli/report_layout.bats). */
static void (*const sections[])(struct cli_document *,
                                const struct cli_report_answer *) = {
    cli_report_capacity, add_gains,           cli_report_fixes,
    add_survival,        cli_report_what_ifs, add_slo,
    cli_report_outage,   add_certainty,       cli_report_appendix};

static void document(struct cli_document *doc, const void *answer)
{
    cli_report_title(doc, answer);
    cli_report_decision(doc, answer);
    for (size_t i = 0; i < sizeof(sections) / sizeof(*sections); i++) {
        sections[i](doc, answer);
    }
    struct cli_block *second_page = doc->first;

    while (second_page->kind != CLI_HEADING) {
        second_page = second_page->next;
    }
    second_page->starts_page = true;
}

const struct cli_view cli_report_view = {.document = document};
