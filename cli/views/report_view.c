/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The report: the result in plain sentences, charts, one outage, tables, assumptions
 * with their sources, how to repeat the simulation, and what the model leaves out.
 */
#include "cli/views/report_view.h"

#include <inttypes.h>
#include <string.h>
#include <time.h>

#include "models/readers/chart/no_effect.h"
#include "models/text/shown_values.h"
#include "models/text/version.h"
#include "models/text/yaml_write.h"
#include "models/vcluster/coverage.h"

/* "prod", "three, five", or "prod: 3 replicas, 5 replicas" for variants of one design,
 * whose targets are named after what varies. */
static void add_title(struct cli_document *doc, const struct cli_report_answer *a)
{
    const struct ha_comparison *c = a->compared.comparison;
    const struct ha_target *first = c->finding[0].target;
    const time_t now = time(NULL);
    struct tm day;
    char date[64] = "";

    cli_title(doc, "Availability of ");
    if (first->has_design && strcmp(first->name, first->design.name) != 0) {
        cli_add(doc, "%s: ", first->design.name);
    }
    for (uint32_t i = 0; i < c->n; i++) {
        cli_add(doc, "%s%s", i > 0 ? ", " : "", c->finding[i].target->name);
    }
    if (!a->compared.effort->is_reproducible && localtime_r(&now, &day) != NULL) {
        strftime(date, sizeof(date), "%d %B %Y", &day);
    }
    cli_below(doc, "%s", date + (date[0] == '0'));
    doc->last->is_quiet = true;
    if (a->author != NULL) {
        cli_add(doc, "%s%s", date[0] != '\0' ? ", " : "", a->author);
    }
}

static void add_outage(struct cli_document *doc, const struct cli_report_answer *a)
{
    const struct ha_target *target = a->compared.comparison->finding[0].target;
    const struct cli_report_outage *o = &a->outage;

    cli_heading(doc, "%s: the longest outage in %.0f years%s", target->name,
                o->searched_years,
                o->is_of_design ? " that the design can change" : "");
    cli_figure(doc, "", o->picture.wide, o->picture.narrow);
    cli_paragraph(doc, "%s", o->summary.sentence[0]);
    for (int i = 1; i < HA_SUMMARY_SENTENCES; i++) {
        cli_add(doc, " %s", o->summary.sentence[i]);
    }
    cli_begin_commands(doc, NULL);
    cli_add_design_command(doc, "nines trace", target->request);
    cli_add(doc, " --seed %" PRIu64 " --year %" PRIu64 " --around %" PRIu64,
            a->compared.effort->seed, o->year, o->number);
}

/* Failure data of the first design. --set-for can change it for other designs. */
static void add_assumptions(struct cli_document *doc, const struct ha_comparison *c)
{
    const struct ha_target *target = c->finding[0].target;
    const struct ha_catalog *catalog = &target->design.catalog;

    cli_heading(doc, "Assumptions");
    cli_add_note(doc, target->note);
    for (uint32_t i = 0; i < c->n; i++) {
        cli_add_warnings(doc, &c->finding[i].target->design);
    }
    cli_appendix(doc, "Failure rates and repair times (%s)", catalog->name);
    cli_table(doc, "meaning", "value", "range (5 % to 95 %)", "source")
        ->has_long_texts = true;
    for (int i = 0; i < HA_N_PARAMS; i++) {
        const struct ha_param_value *p = &catalog->value[i];

        if (p->is_set) {
            cli_row(doc, ha_param_title((enum ha_param)i));
            cli_cell(doc, "%g %s", p->mid, ha_param_unit((enum ha_param)i));
            cli_cell(doc, "%g to %g", p->lo, p->hi);
            cli_cell(doc, "%s", p->source != NULL ? p->source : "");
        }
    }
}

static void add_repeat(struct cli_document *doc, const struct cli_report_answer *a)
{
    const struct ha_comparison *c = a->compared.comparison;

    cli_heading(doc, "How to repeat this simulation");
    cli_begin_commands(doc, NULL);
    cli_add_command(doc, "nines");
    for (int i = 0; i < a->argc; i++) {
        fputc(' ', doc->more);
        cli_put_argument(doc->more, a->argv[i]);
    }
    cli_paragraph(doc,
                  "nines %s, seed %" PRIu64
                  ". The same version, seed and files give the same numbers. Values "
                  "that the model does not read are <hidden>.",
                  HA_VERSION, a->compared.effort->seed);
    doc->last->is_quiet = true;
    for (const struct ha_finding *f = c->finding; f < c->finding + c->n; f++) {
        cli_line(doc, "%s: %s.", f->target->name, cli_method_words(doc, f));
    }
    for (const struct ha_finding *f = c->finding; f < c->finding + c->n; f++) {
        if (f->target->has_design && f->target->design.user_values != NULL) {
            cli_appendix(doc, "%s (hash %016" PRIx64 ")", f->target->name,
                         f->target->fingerprint);
            cli_code(doc, "yaml", "");
            ha_yaml_write(
                doc->more,
                ha_shown_tree(&doc->arena, f->target->design.user_values, NULL), true);
        }
    }
}

static void add_limits(struct cli_document *doc, const struct ha_design *design)
{
    const struct ha_no_effect *idle = NULL;
    uint32_t n;
    const struct ha_coverage *row = ha_coverage_rows(&n);

    cli_heading(doc, "What the model leaves out");
    cli_block(doc, CLI_LIST);
    while ((idle = ha_no_effect_next(design, idle)) != NULL) {
        cli_item(doc, "%s has no effect here: %s.", idle->path, idle->why);
    }
    for (uint32_t i = 0; i < n; i++) {
        if (row[i].state != HA_COVERAGE_DONE) {
            cli_item(doc, "%s (%s): %s", row[i].title, ha_coverage_word(row[i].state),
                     row[i].note);
        }
    }
}

static void document(struct cli_document *doc, const void *answer)
{
    const struct cli_report_answer *a = answer;
    const struct ha_comparison *c = a->compared.comparison;
    const struct ha_target *first = c->finding[0].target;

    add_title(doc, a);
    cli_report_decision(doc, &a->compared);
    for (uint32_t i = 0; i < a->n_charts; i++) {
        cli_figure(doc, "", a->chart[i].wide, a->chart[i].narrow);
    }
    if (a->outage.is_found) {
        add_outage(doc, a);
    }
    cli_heading(doc, "Results");
    cli_compare_tables(doc, &a->compared);
    cli_add_mistakes(doc, c->target, c->n, c->finding[0].focus);
    if (first->has_design) {
        add_assumptions(doc, c);
    }
    add_repeat(doc, a);
    if (first->has_design) {
        add_limits(doc, &first->design);
    }
}

const struct cli_view cli_report_view = {.document = document};
