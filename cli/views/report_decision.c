/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The first page of a report: the decision, its key figures, the designs side by side,
 * and the facts that it rests on. */
#include <string.h>

#include "cli/views/advice_view.h"
#include "cli/views/report_view.h"
#include "cli/views/steps_view.h"
#include "models/advice/verdict.h"
#include "models/design/reading_words.h"
#include "models/design/host.h"
#include "models/design/sites.h"
#include "models/fleet/fleet_load.h"

#define MOST_ROWS       16
#define ROWS_WITH_CHART 8 /* a longer table leaves no room for the chart */
#define MOST_HARMFUL    2
#define MOST_ZONE_NAMES 5

/* Returns the requirement that the advised design misses, or that only a step meets;
 * NULL if there is none. */
static const char *missed_words(struct cli_document *doc,
                                const struct ha_advice *advice)
{
    const struct ha_advice_row *chosen = &advice->row[advice->chosen];
    const char *loss = ha_survives_words(advice->wishes.path.survive);
    const struct ha_requirements demand = ha_advice_demand(advice);
    const char *remedy = chosen->lacks_loss ? cli_remedy_words(doc, advice) : NULL;

    if (ha_judge_row(&demand, &advice->row[advice->start]).all == HA_SLO_OPEN &&
        advice->words.guess != NULL) {
        return "Undecided: the requirements are met only if a guess is right.";
    }
    if (remedy != NULL) {
        return cli_text(doc, "The loss of %s can stop the service. %s", loss, remedy);
    }
    if (chosen->lacks_loss) {
        return cli_text(doc, "The loss of %s can stop the service%s.", loss,
                        chosen->is_fixed ? ", also after the advised steps" : "");
    }
    if (chosen->lacks_recovery) {
        return "The required recovery from the loss of a region is missed.";
    }
    if (advice->slo.is_asked && chosen->verdict == HA_SLO_MISSED) {
        return cli_text(doc, "The SLO of %s %% is missed%s.", advice->slo.text,
                        chosen->is_fixed ? ", also after the advised steps" : "");
    }
    return advice->row[advice->start].lacks_loss
               ? cli_text(doc, "As written, the loss of %s can stop the service.", loss)
               : NULL;
}

static void add_answer(struct cli_document *doc, const struct ha_advice *advice)
{
    const char *missed = missed_words(doc, advice);
    const char *const more[] = {advice->words.unread,  advice->words.guess,
                                advice->words.verdict, advice->words.others,
                                advice->words.beyond,  advice->words.caveat};

    if (missed != NULL) {
        cli_paragraph(doc, "%s", missed)->role = CLI_BAD;
        cli_add(doc, " %s", advice->words.decision)->role = CLI_STRONG;
    } else {
        cli_paragraph(doc, "%s", advice->words.decision)->role = CLI_STRONG;
    }
    doc->last->is_answer = true;
    for (size_t i = 0; i < sizeof(more) / sizeof(*more); i++) {
        if (more[i] != NULL) {
            cli_add(doc, " %s", more[i]);
        }
    }
}

/* ---- key figures ---- */

/* Returns a figure of a row in words; NULL if it is not known. */
typedef const char *figure_fn(struct cli_document *doc, const struct ha_advice *advice,
                              const struct ha_advice_row *row);

static const char *downtime(struct cli_document *doc, const struct ha_advice *advice,
                            const struct ha_advice_row *row)
{
    double years;

    if (!row->downtime_s.is_known) {
        return NULL;
    }
    if (ha_advice_is_same(advice, row)) {
        return "same";
    }
    return ha_none_seen(row->finding.result, ha_focus(&row->finding), &years)
               ? "none seen"
               : cli_text(doc, "%s", ha_duration(row->downtime_s).s);
}

static const char *good_periods(struct cli_document *doc,
                                const struct ha_advice *advice,
                                const struct ha_advice_row *row)
{
    (void)advice;
    return row->met_share.is_known ? cli_text(doc, "%s %%", ha_of_100(row->met_share).s)
                                   : NULL;
}

static const char *bad_year(struct cli_document *doc, const struct ha_advice *advice,
                            const struct ha_advice_row *row)
{
    const double downtime_s = ha_window_quantile(ha_focus(&row->finding), 0.95);

    (void)advice;
    return downtime_s >= 0 ? cli_text(doc, "%s", ha_about(downtime_s, 2).s) : NULL;
}

static const char *zone_loss(struct cli_document *doc, const struct ha_advice *advice,
                             const struct ha_advice_row *row)
{
    const struct ha_stops *stops = &row->survival.any_zone.service[row->finding.focus];

    (void)advice;
    return stops->n > 0 ? cli_text(doc, "%s", ha_stops_words(stops).s) : NULL;
}

static const char *cost(struct cli_document *doc, const struct ha_advice *advice,
                        const struct ha_advice_row *row)
{
    return advice->has_prices ? cli_text(doc, "%s", ha_money(row->usd_month).s) : NULL;
}

/* The figure of the advised design, and below it that of the design that it
 * replaces. */
static void add_figure(struct cli_document *doc, const struct cli_report_answer *a,
                       const char *label, figure_fn *figure)
{
    const struct ha_advice *advice = a->compared.advice;
    const struct ha_advice_row *before = a->replaced;
    const char *value = figure(doc, advice, &advice->row[advice->chosen]);
    const char *value_before = before != NULL ? figure(doc, advice, before) : NULL;

    if (value != NULL) {
        cli_row(doc, label, value);
    }
    if (value != NULL && value_before != NULL && strcmp(value, value_before) != 0) {
        cli_cell(doc, "%s: %s",
                 before->written == advice->today ? "as written"
                                                  : ha_short(before->title, 32).s,
                 value_before);
    }
}

static void add_figures(struct cli_document *doc, const struct cli_report_answer *a)
{
    const struct ha_advice *advice = a->compared.advice;
    const struct ha_window_words periods =
        ha_slo_words(&advice->slo, advice->row[0].finding.result->year_s);

    cli_block(doc, CLI_VALUES)->is_answer = true;
    add_figure(doc, a,
               cli_text(doc, "%s a year",
                        ha_loss_title(&advice->row[0].finding.target->design)),
               downtime);
    if (advice->slo.is_asked) {
        add_figure(doc, a,
                   cli_text(doc, "%s at %s %%", periods.title, advice->slo.text),
                   good_periods);
    } else {
        add_figure(doc, a, "Worst year in 20", bad_year);
    }
    add_figure(doc, a, "A zone loss stops it", zone_loss);
    add_figure(doc, a,
               cli_report_leads_with_nodes(a) ? "Cost a month, each" : "Cost a month",
               cost);
}

/* ---- facts ---- */

static void add_fact(struct cli_document *doc, const char *label, const char *sentence)
{
    if (sentence != NULL) {
        cli_row(doc, label)->role = CLI_STRONG;
        cli_cell(doc, "%s", sentence);
    }
}

/* The mistake whose step saves most, also if that step is left to the user. */
static void add_worst_mistake(struct cli_document *doc, const struct ha_advice *advice)
{
    const struct ha_step *worst = NULL;

    for (const struct ha_step *s = advice->path.first; s != NULL; s = s->next) {
        if (s->finding != NULL && s->service == NULL &&
            (s->state == HA_STEP_ADVISED ||
             (s->state <= HA_STEP_UNNEEDED && ha_step_gains(s, HA_WORTH_FRAC))) &&
            (worst == NULL || s->saved_s.value > worst->saved_s.value)) {
            worst = s;
        }
    }
    if (worst != NULL) {
        add_fact(doc, "Worst mistake",
                 cli_place_words(&doc->arena, ha_step_finding(worst)));
        cli_add(doc, ": %s.", ha_step_finding(worst)->why);
    }
}

static void add_by_hand(struct cli_document *doc, const struct ha_advice *advice)
{
    for (const struct ha_step *s = advice->path.first; s != NULL; s = s->next) {
        if (ha_step_is_error_by_hand(s)) {
            add_fact(doc, "Fix by hand", cli_place_words(&doc->arena, s->finding));
            cli_add(doc, ": %s.", s->finding->why);
            if (s->way != NULL) {
                cli_add(doc, " Use %s.", s->way);
            }
            return;
        }
    }
}

static void add_harmful(struct cli_document *doc, const struct ha_advice *advice)
{
    uint32_t n = 0;

    for (const struct ha_step *step = advice->path.first;
         step != NULL && n < MOST_HARMFUL; step = step->next) {
        if (step->state == HA_STEP_HARMFUL) {
            cli_row(doc, "Do not")->role = CLI_BAD;
            cli_cell(doc, "%s: %s.", step->name, step->why_not);
            n++;
        }
    }
}

static void add_other_gain(struct cli_document *doc, const struct cli_report_answer *a)
{
    const struct ha_advice *advice = a->compared.advice;
    const struct ha_lint_price *best = NULL;
    const char *name = NULL;

    for (const struct ha_step *step = advice->path.first; step != NULL;
         step = step->next) {
        const struct ha_lint_price *price = cli_report_other_price(a, step);

        if (price != NULL && ha_step_is_advised(step) &&
            (best == NULL || price->saved_s.value > best->saved_s.value)) {
            best = price;
            name = step->rule;
        }
    }
    if (best != NULL) {
        add_fact(doc, "Other gain",
                 cli_text(doc, "The fix for %s saves %s a year of \"%s\".", name,
                          ha_duration(best->saved_s).s,
                          ha_service_words(best->service)));
    }
}

static void add_load(struct cli_document *doc, const struct ha_design *design)
{
    const struct ha_host *host = &design->host;

    if (design->host.is_dedicated) {
        cli_add(doc, " Nothing else runs on them.");
    } else if (host->n_tenants > 1) {
        cli_add(doc, " It is to carry %u %ss like this one.", host->n_tenants,
                design->nouns.tenant);
    } else if (host->has_usage) {
        cli_add(doc, " Other pods request %.0f %% of it.", 100 * ha_host_usage(host));
    } else {
        cli_add(doc, " Its load is not given, so it is taken as empty.");
    }
}

static void add_host(struct cli_document *doc, const struct ha_target *target)
{
    const struct ha_design *design = &target->design;
    const struct ha_host *host = &design->host;
    const uint32_t n_independent = ha_sites_count_independent(design);

    add_fact(doc, "Host",
             host->is_default && !design->host.is_dedicated ? "Assumed: " : "");
    cli_add(doc, "%u %s%s in %u zone%s", host->n_nodes, design->nouns.node,
            cli_plural(host->n_nodes), host->n_zones, cli_plural(host->n_zones));
    for (uint32_t i = 0; i < host->n_zones && host->n_zones <= MOST_ZONE_NAMES; i++) {
        cli_add(doc, "%s%s%s", i == 0 ? " (" : ", ", host->zone[i].name,
                i + 1 == host->n_zones ? ")" : "");
    }
    if (n_independent > 0) {
        cli_add(doc, ", %u of them independent", n_independent);
    }
    cli_add(doc, ", with %s failure rates.", design->catalog.name);
    add_load(doc, design);
}

/* What an answer about an application rests on, and its second measure. */
static void add_application(struct cli_document *doc, const struct ha_advice *advice)
{
    const struct ha_finding *f = &advice->row[advice->chosen].finding;
    const struct ha_design *design = &f->target->design;
    const struct sim_estimate failed = ha_focus(f)->failed_share;

    if (failed.is_known && advice->n_designs == 1) { /* else it is below the table */
        add_fact(
            doc, "Failed requests",
            cli_text(
                doc,
                "%s a year, with the share that goes to dead pods while others serve.",
                ha_duration(ha_downtime_s(f->result, failed)).s));
    }
    add_fact(
        doc, "Read as",
        cli_text(doc, "%s needs %s.", design->main->name,
                 ha_reading_words(&doc->arena, ha_main_program(design, design->main))));
    for (int kind = 0; kind < HA_N_NOTE_KINDS; kind++) {
        const struct ha_words clauses = cli_note_clauses(doc, design->notes, kind);

        for (uint32_t i = 0; i < clauses.n; i++) {
            if (i == 0) {
                add_fact(doc, ha_note_title(kind), clauses.word[i]);
            } else {
                cli_line(doc, "%s", clauses.word[i]);
            }
            cli_add(doc, i + 1 < clauses.n ? ";" : ".");
        }
    }
}

static void add_facts(struct cli_document *doc, const struct cli_report_answer *a)
{
    const struct ha_advice *advice = a->compared.advice;
    const struct ha_finding *f = &advice->row[advice->chosen].finding;

    cli_block(doc, CLI_VALUES);
    add_worst_mistake(doc, advice);
    add_by_hand(doc, advice);
    add_harmful(doc, advice);
    add_other_gain(doc, a);
    add_fact(doc, "What remains", advice->words.gap);
    add_fact(doc, "How sure", advice->words.range);
    if (advice->words.range != NULL && advice->words.doubt != NULL) {
        cli_add(doc, " %s", advice->words.doubt);
    }
    if (f->target->design.has_reading) {
        add_application(doc, advice);
    }
    if (f->target->has_design) {
        add_host(doc, f->target);
    } else if (f->target->about[0] != '\0') {
        add_fact(doc, "System", f->target->about);
    }
}

/* ---- what limits the answer ---- */

static void add_terms(struct cli_document *doc, const struct cli_compare_answer *a)
{
    const struct ha_advice *advice = a->advice;
    const struct ha_finding *f = &advice->row[advice->chosen].finding;

    cli_paragraph(doc, "Downtime means: %s.", cli_report_downtime_words(doc, f));
    doc->last->is_quiet = true;
    if (advice->words.rule != NULL) {
        cli_add(doc, " %s", advice->words.rule);
    }
    if (advice->has_prices) {
        cli_add(doc, " Cost: %s.", cli_cost_words(f->target));
    }
    if (advice->n_designs > 1) {
        cli_add(doc, " Chosen: %s.", advice->words.reason);
    }
}

static void add_cautions(struct cli_document *doc,
                         const struct cli_report_answer *report)
{
    const struct cli_compare_answer *a = &report->compared;
    const struct ha_advice *advice = a->advice;
    const struct ha_finding *f = &advice->row[advice->chosen].finding;

    if (a->is_stopped || f->result->is_partial) {
        cli_paragraph(doc, "Partial")->role = CLI_BAD;
        cli_add(doc, ": %s.", cli_why_partial(a->effort, a->is_stopped));
    }
    if (ha_focus(f)->is_flagged) {
        cli_paragraph(doc, "Unreliable estimate")->role = CLI_BAD;
        cli_add(doc, ": %s.", ha_focus(f)->why);
    }
    struct ha_design design = advice->row[advice->today].finding.target->design;

    if (cli_report_leads_with_nodes(report)) {
        ha_fleet_drop_warning(&design);
    }
    cli_add_warnings(doc, &design);
}

/* The page has room for one chart. The steps give way to the nodes, and then stand in
 * a table on the next page. */
void cli_report_decision(struct cli_document *doc, const struct cli_report_answer *a)
{
    const struct ha_advice *advice = a->compared.advice;
    const bool has_nodes = cli_report_leads_with_nodes(a);
    const struct plot_picture *nodes =
        has_nodes ? cli_report_chart(a, "capacity") : NULL;
    const struct plot_picture *steps =
        nodes == NULL ? cli_report_chart(a, "steps") : NULL;
    const struct plot_picture *causes = cli_report_chart(a, "causes");

    if (has_nodes) {
        cli_report_nodes(doc, a);
        cli_report_add_picture(doc, nodes);
    }
    add_answer(doc, advice);
    cli_add_survive_verdict(doc, advice);
    add_cautions(doc, a);
    add_figures(doc, a);
    cli_report_add_picture(doc, steps);
    if (advice->n_designs > 1) {
        cli_add_advice_table(doc, advice, MOST_ROWS);
    }
    add_terms(doc, &a->compared);
    add_facts(doc, a);
    if (causes != NULL && (has_nodes || steps != NULL || advice->n > ROWS_WITH_CHART)) {
        cli_heading(doc, "Causes");
    }
    cli_report_add_picture(doc, causes);
}
