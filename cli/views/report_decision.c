/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The first page of a report: the slide, and the facts that it rests on. The title of
 * the slide is text here, so that it can be searched and copied. Times have two digits,
 * an unreliable estimate has none, and the complete notes are in the appendix. */
#include "cli/views/advice_view.h"
#include "cli/views/recovery_view.h"
#include "cli/views/report_view.h"
#include "models/advice/words/decision_facts.h"
#include "models/advice/words/decision_words.h"
#include "models/design/host.h"
#include "models/design/reading_words.h"
#include "models/design/sites.h"

#define ROWS_WITH_CHART 5 /* more leave no room for the causes */
#define MOST_ZONE_NAMES 5

static bool is_reliable(const struct ha_decision *decision)
{
    return !decision->row[decision->chosen].is_unreliable &&
           !decision->row[decision->start].is_unreliable;
}

/* After the answer about the nodes, that about the design is no second headline. */
static void add_answer(struct cli_document *doc, const struct ha_summary *s,
                       bool is_first)
{
    const char *tenant = s->recommended->row->finding.target->design.nouns.tenant;

    cli_paragraph(doc, "%s",
                  is_first ? s->headline
                           : cli_text(doc, "For each %s: %s.", tenant, s->action))
        ->role = CLI_STRONG;
    doc->last->is_answer = is_first;
    if (s->reason.text != NULL) {
        cli_add(doc, " %s", s->reason.text);
    }
}

/* ---- facts ---- */

static void add_fact(struct cli_document *doc, const char *label, const char *sentence)
{
    if (sentence != NULL) {
        cli_row(doc, label)->role = CLI_STRONG;
        cli_cell(doc, "%s", sentence);
    }
}

static void add_other_gain(struct cli_document *doc, const struct cli_report_answer *a)
{
    const struct ha_decision *decision = a->compared.decision;
    const struct ha_lint_price *best = NULL;
    const char *name = NULL;

    for (const struct ha_step *step = decision->path.first; step != NULL;
         step = step->next) {
        const struct ha_lint_price *price = cli_report_other_price(a, step);

        if (price != NULL && ha_step_is_advised(step) &&
            (best == NULL || price->saved_s.value > best->saved_s.value)) {
            best = price;
            name = step->name;
        }
    }
    if (best != NULL) {
        add_fact(doc, "Other gain",
                 cli_text(doc, "%s/yr less of \"%s\": %s.",
                          ha_about(best->saved_s.value, 2).s,
                          ha_service_words(best->service), name));
    }
}

static void add_load(struct cli_document *doc, const struct ha_design *design)
{
    const struct ha_host *host = &design->host;

    if (design->host.is_dedicated) {
        cli_add(doc, " Nothing else runs on them.");
    } else if (host->n_tenants > 1) {
        cli_add(doc, " They carry %u %ss like this one.", host->n_tenants,
                design->nouns.tenant);
    } else if (host->has_usage) {
        cli_add(doc, " Other pods request %.0f%% of them.", 100 * ha_host_usage(host));
    }
}

/* A host that no file gives is among the assumptions. */
static void add_host(struct cli_document *doc, const struct ha_design *design,
                     bool is_grown)
{
    const struct ha_host *host = &design->host;
    const uint32_t n_independent = ha_sites_count_independent(design);

    if (host->is_default && !host->is_dedicated && !is_grown && !host->has_usage &&
        host->n_tenants <= 1) {
        return;
    }
    add_fact(doc, "Cluster", is_grown ? "After adding nodes: " : "");
    cli_add(doc, "%u %s%s in %u zone%s", host->n_nodes, design->nouns.node,
            cli_plural(host->n_nodes), host->n_zones, cli_plural(host->n_zones));
    for (uint32_t i = 0; i < host->n_zones && host->n_zones <= MOST_ZONE_NAMES; i++) {
        cli_add(doc, "%s%s%s", i == 0 ? " (" : ", ", host->zone[i].name,
                i + 1 == host->n_zones ? ")" : "");
    }
    if (n_independent > 0) {
        cli_add(doc, ", %u of them independent", n_independent);
    }
    cli_add(doc, ".");
    add_load(doc, design);
}

/* What an answer about an application rests on, and its second measure. */
static void add_application(struct cli_document *doc,
                            const struct ha_decision *decision)
{
    const struct ha_finding *f = &decision->shown[decision->chosen].finding;
    const struct ha_design *design = &f->target->design;
    const struct sim_estimate failed = ha_focus(f)->failed_share;

    if (failed.is_known && is_reliable(decision)) {
        add_fact(
            doc, "Failed requests",
            cli_text(
                doc,
                "%s/yr, including requests that reach dead pods while others serve.",
                ha_about(ha_downtime_s(f->result, failed).value, 2).s));
    }
    add_fact(
        doc, "Dependencies",
        cli_text(doc, "%s needs %s.", design->main->name,
                 ha_reading_words(&doc->arena, ha_main_program(design, design->main))));
}

static void add_bad_year(struct cli_document *doc, const struct ha_decision *decision)
{
    const double downtime_s =
        ha_window_quantile(ha_focus(&decision->shown[decision->chosen].finding), 0.95);

    if (!decision->slo.is_asked && downtime_s > 0 && is_reliable(decision)) {
        add_fact(doc, "A bad year",
                 cli_text(doc, "One year in 20 has %s of downtime or more.",
                          ha_about(downtime_s, 2).s));
    }
}

/* Moves the facts from the list to the page. */
static void put_facts(struct cli_document *doc, struct ha_facts *facts)
{
    for (uint32_t i = 0; i < facts->n; i++) {
        cli_row(doc, ha_fact_label(facts, i))->role =
            facts->fact[i].label == HA_LABEL_WARNING ? CLI_BAD : CLI_STRONG;
        cli_cell(doc, "%s", facts->fact[i].text);
    }
    facts->n = 0;
}

static void add_facts(struct cli_document *doc, const struct cli_report_answer *a)
{
    const struct ha_decision *decision = a->compared.decision;
    const struct ha_finding *f = &decision->shown[decision->chosen].finding;
    struct ha_facts facts = ha_facts_of(
        &doc->arena, decision,
        (struct ha_facts_wishes){.has_nodes = cli_report_leads_with_nodes(a)});

    cli_block(doc, CLI_VALUES);
    put_facts(doc, &facts);
    if (decision->premises.question ==
        NULL) { /* the steps have another reading than the table */
        add_other_gain(doc, a);
    }
    add_bad_year(doc, decision);
    if (f->target->design.has_reading) {
        add_application(doc, decision);
    }
    if (f->target->has_design) {
        add_host(doc, &f->target->design, a->on_given_host != NULL);
    } else if (f->target->about[0] != '\0') {
        add_fact(doc, "System", f->target->about);
    }
}

/* ---- what limits the answer ---- */

static void add_terms(struct cli_document *doc, const struct ha_decision *decision)
{
    const struct ha_finding *f = &decision->shown[decision->chosen].finding;

    cli_paragraph(doc, "Downtime means: %s.", plot_down_words(f).s);
    doc->last->is_quiet = true;
    if (decision->weakness != NULL) {
        cli_add(doc,
                " \"Stays up\" means that %s loses no majority and no last replica; a "
                "failover of seconds may happen. A risk is the share of pod "
                "placements in which it goes down.",
                decision->summary->subject);
    }
    if (cli_shows_recovery(decision)) {
        cli_add(doc, " RTO is the time that a recovery takes, and RPO the writes that "
                     "it loses; both hold for 95%% of the recoveries.");
    }
}

static void add_cautions(struct cli_document *doc,
                         const struct cli_report_answer *report)
{
    const struct cli_compare_answer *a = &report->compared;
    const struct ha_decision *decision = a->decision;
    const struct ha_finding *f = &decision->shown[decision->chosen].finding;

    if (a->is_stopped || f->result->is_partial) {
        cli_paragraph(doc, "Partial")->role = CLI_BAD;
        cli_add(doc, ": %s.", cli_why_partial(a->effort, a->is_stopped));
    }
    for (const struct ha_advice_row *row = decision->row;
         row < decision->row + decision->n; row++) {
        if (row->is_unreliable && cli_row_may_warn(decision, row)) {
            cli_paragraph(doc, "Unreliable estimate")->role = CLI_BAD;
            cli_add(doc,
                    " for %s, so this page gives no figure for it. The appendix says "
                    "why; a longer simulation may help.",
                    cli_report_row_name(doc, row));
            break;
        }
    }
    if (ha_focus(f)->is_flagged && !(ha_focus(f)->unavailability.value > 0)) {
        cli_paragraph(doc, "Unreliable estimate")->role = CLI_BAD;
        cli_add(doc, ": the simulation reached no outage.");
    }
}

void cli_report_decision(struct cli_document *doc, const struct cli_report_answer *a)
{
    const struct ha_decision *decision = a->compared.decision;
    const struct plot_picture *years = cli_report_chart(a, "years");
    const struct plot_picture *causes = cli_report_chart(a, "causes");

    if (cli_report_leads_with_nodes(a)) {
        cli_report_nodes(doc, a);
        cli_report_add_picture(doc, cli_report_chart(a, "capacity"));
    }
    add_answer(doc, decision->summary, !cli_report_leads_with_nodes(a));
    cli_report_add_picture(doc, cli_report_chart(a, "summary"));
    add_cautions(doc, a);
    add_facts(doc, a);
    add_terms(doc, decision);

    /* The next slides of the deck. The first page has room for at most one. */
    const bool is_full =
        cli_report_leads_with_nodes(a) || decision->summary->n > ROWS_WITH_CHART;

    if (years != NULL && is_full) {
        cli_heading(doc, "Error budget");
    }
    cli_report_add_picture(doc, years);
    if (causes != NULL && (is_full || years != NULL)) {
        cli_heading(doc, "Causes of downtime");
    }
    cli_report_add_picture(doc, causes);
}
