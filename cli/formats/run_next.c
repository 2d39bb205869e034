/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * What to do after an answer: correct the worst mistakes in the design, then run other
 * commands. These have the files and overrides of this one, so that they can be pasted.
 * More replicas do not help against a zone outage, and a design on SQLite cannot have
 * more than one.
 */
#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "cli/console/color.h"
#include "cli/console/command_line.h"
#include "cli/console/error.h"
#include "cli/formats/formats.h"
#include "models/analysis/cause_ranking.h"
#include "models/variants/mistakes.h"
#include "models/text/estimate_text.h"

#define WIDE          0.2    /* relative half-width of an interval */
#define MOST_SEARCHED 5000.0 /* years; a search takes a few seconds */
#define SET_HA        " --set-for ha:controlPlane."

void cli_put_design_command(FILE *out, const char *command,
                            const struct cli_input *input)
{
    const struct ha_design_request request = cli_input_request(input);

    cli_put_commands(out, command);
    cli_put_design(out, &request);
}

static void put_purpose(FILE *out, const char *purpose)
{
    fprintf(out, "   %s# %s%s\n", cli_color_on(out, CLI_QUIET), purpose,
            cli_color_off(out, CLI_QUIET));
}

static void propose_compare(FILE *out, const struct cli_run_view *v)
{
    const struct ha_store *store = v->finding.target->design.vcluster.store;
    struct cli_input input = *v->input;

    input.replicas = 0; /* compare takes a list of them */
    cli_put_design_command(out, "nines compare", &input);
    if (v->effort->slo_text != NULL) {
        fprintf(out, " --slo %s", v->effort->slo_text);
    }
    if (store->is_in_replica && !store->is_etcd) {
        fputs(SET_HA "backingStore.etcd.embedded.enabled=true" SET_HA
                     "statefulSet.highAvailability.replicas=3",
              out);
        put_purpose(out, "compare with three replicas and embedded etcd");
    } else {
        fputs(" --replicas 1,3,5", out);
        put_purpose(out, v->finding.target->design.vcluster.is_standalone
                             ? "compare numbers of nodes"
                             : "compare numbers of replicas");
    }
}

/* Can --set give the host more zones? Not when it is a list of single nodes. */
static bool may_add_zones(const struct ha_design *d)
{
    return d->host.n_zones == 1 && d->vcluster.cp->replicas > 2 &&
           (d->vcluster.is_standalone ||
            (d->host.n_nodes > 0 && d->host.node[0].group != 0));
}

static void propose_zones(FILE *out, const struct cli_run_view *v)
{
    const struct ha_design *d = &v->finding.target->design;
    const bool is_standalone = d->vcluster.is_standalone;
    char set[256];

    cli_put_design_command(out, "nines compare", v->input);
    snprintf(set, sizeof(set), "three-zones:%szones={%s,zone-2,zone-3}",
             is_standalone ? "" : "host.", d->host.zone[0].name);
    fputs(" --set-for ", out);
    cli_put_word(out, set);
    if (!is_standalone) {
        fputs(" --set-for three-zones:host.nodePools[0].zones=null", out);
    }
    put_purpose(out, "compare with three zones");
}

static void propose_place(FILE *out, const struct cli_run_view *v, bool is_zone)
{
    cli_put_design_command(out, "nines place", v->input);
    if (is_zone) {
        fputs(" --without ", out);
        cli_put_word(out, v->finding.target->design.host.zone[0].name);
    }
    put_purpose(out, is_zone ? "what the loss of a zone does"
                             : "see where the pods run, and why");
}

/* `trace` replays histories of ten years. Does this run consist of them, and of few
 * enough for a search? */
static bool is_replayed(const struct sim_result *r)
{
    const uint32_t n = r->n_services > 0 ? r->service[0].n_parts : 0;

    return strcmp(r->method, "crude") == 0 && n > 0 && r->simulated_years == 10.0 * n &&
           r->simulated_years <= MOST_SEARCHED;
}

static void propose_trace(FILE *out, const struct cli_run_view *v)
{
    cli_put_design_command(out, "nines trace", v->input);
    fprintf(out, " --seed %" PRIu64 " --worst", v->effort->seed);
    if (is_replayed(v->finding.result)) {
        fprintf(out, " --years %.0f", v->finding.result->simulated_years);
        put_purpose(out, "see the longest outage of this run, step by step");
    } else {
        put_purpose(out, "see the longest outage in 100 years, step by step");
    }
}

/* The simulation ends when the judged service is precise. Another one may not be. */
void cli_propose_service(FILE *out, const struct ha_finding *finding, uint32_t n,
                         const struct cli_effort *effort)
{
    const char *widest = NULL;
    double width = WIDE;

    for (uint32_t at = 0; at < n * finding->result->n_services; at++) {
        const struct ha_finding *f = &finding[at % n];
        const struct sim_service_result *s = &f->result->service[at / n];
        const double relative = sim_estimate_relative_half_width(s->unavailability);

        if (s != ha_focus(f) && s->unavailability.value > 0 && relative > width) {
            width = relative;
            widest = s->name;
        }
    }
    if (widest != NULL && !(effort->years > 0) && !finding->result->is_partial) {
        fprintf(out, "  %sTo narrow the interval of \"%s\": --service %s%s\n",
                cli_color_on(out, CLI_QUIET), ha_service_words(widest), widest,
                cli_color_off(out, CLI_QUIET));
    }
}

void cli_put_advice(FILE *out, const char *before, const struct ha_finding *finding,
                    uint32_t n)
{
    struct ha_cause_rows rows;
    uint32_t i = 0;

    ha_causes_rank(finding, n, &rows);
    while (i < rows.n && !ha_cause_is_shared(rows.row[i].name)) {
        i++;
    }
    if (i < rows.n && *ha_cause_advice(rows.row[i].name) != '\0') {
        fprintf(out, "%sMore replicas do not prevent a %s: %s.\n", before,
                rows.row[i].name, ha_cause_advice(rows.row[i].name));
    }
}

/* ---- mistakes in the design ---- */

static bool is_priced(const struct ha_lint_finding *f)
{
    return f->price != NULL && f->price->is_known;
}

void cli_mistakes_print(FILE *out, const struct ha_target *target, uint32_t n,
                        uint32_t focus)
{
    struct ha_mistakes list;
    char text[640];

    ha_mistakes_list(&list, target, n);
    if (list.n == 0) {
        return;
    }
    fprintf(out, "\n  %sMistakes in the design%s%s\n", cli_color_on(out, CLI_STRONG),
            cli_color_off(out, CLI_STRONG),
            focus != 0 ? " (prices are downtime of the API, unless they name a service)"
                       : "");
    for (uint32_t i = 0; i < list.n && i < CLI_TABLE_MISTAKES; i++) {
        ha_lint_place(list.of[i], text, sizeof(text));
        fputs("    ", out);
        ha_put_line(out, text, strlen(text));
        fputs("\n      ", out);
        ha_put_line(out, list.of[i]->why, strlen(list.of[i]->why));
        if (is_priced(list.of[i])) {
            fprintf(out, "\n      %s",
                    cli_lint_price(list.of[i]->price, text, sizeof(text)));
        }
        fputc('\n', out);
    }
    fputs(n > 1 ? "    Correct them before you pay for another design: most fixes are "
                  "free.\n    "
                : "    ",
          out);
    if (list.n > CLI_TABLE_MISTAKES) {
        fprintf(out, "%u more, and how to correct them: ", list.n - CLI_TABLE_MISTAKES);
    } else {
        fputs("How to correct them: ", out);
    }
    cli_put_commands(out, "nines lint");
    cli_put_design(out, &target[list.target[0]].request);
    fputc('\n', out);
}

const char *cli_lint_money(const struct ha_lint_price *price, struct ha_text *text)
{
    *text = ha_money(fabs(price->cost_usd_month));
    return price->has_cost && fabs(price->cost_usd_month) >= 0.005 ? text->s : NULL;
}

const char *cli_lint_price(const struct ha_lint_price *price, char *text, size_t size)
{
    const struct sim_estimate saved = price->saved_s;
    const char *service = "";
    struct ha_text usd;
    size_t n;

    if (!price->is_known) {
        snprintf(text, size, "price unknown%s%s", *price->why_not != '\0' ? ": " : "",
                 price->why_not);
        return text;
    }
    if (strcmp(price->service, "api-read") != 0) {
        service = ha_service_words(price->service);
    }
    if (price->verdict == SIM_VERDICT_BETTER) {
        n = (size_t)snprintf(text, size, "costs %s a year (%s)", ha_duration(saved).s,
                             ha_duration_interval(saved).s);
    } else if (price->verdict == SIM_VERDICT_WORSE) {
        n = (size_t)snprintf(text, size, "the fix adds %s a year or more",
                             ha_about(-saved.high, 2).s);
    } else {
        n = (size_t)snprintf(text, size, "costs 0 to %s a year",
                             ha_about(saved.high, 2).s);
    }
    n += (size_t)snprintf(text + n, size - n, "%s%s%s%s", *service != '\0' ? ", " : "",
                          service, price->assumes != NULL ? ", " : "",
                          price->assumes != NULL ? price->assumes : "");
    if (cli_lint_money(price, &usd) != NULL) {
        snprintf(text + n, size - n, "; the fix %s %s a month",
                 price->cost_usd_month > 0 ? "costs" : "saves", usd.s);
    } else if (price->has_cost) {
        snprintf(text + n, size - n, "; the fix is free");
    }
    return text;
}

void cli_mistakes_html(FILE *out, const struct ha_target *target, uint32_t n)
{
    struct ha_mistakes list;
    char text[640];

    ha_mistakes_list(&list, target, n);
    if (list.n == 0) {
        return;
    }
    fputs("<h2>Mistakes in the design</h2>\n<ul>\n", out);
    for (uint32_t i = 0; i < list.n; i++) {
        const struct ha_lint_finding *f = list.of[i];

        fputs("<li>", out);
        ha_xml_text(out, ha_lint_place(f, text, sizeof(text)));
        fprintf(out, " (%s): ", ha_severity_name(f->rule->severity));
        ha_xml_text(out, f->why);
        if (is_priced(f)) {
            fputs(". It ", out);
            ha_xml_text(out, cli_lint_price(f->price, text, sizeof(text)));
            fputc('.', out);
        }
        fputs("</li>\n", out);
    }
    fputs("</ul>\n<p><code>nines lint</code> prints how to correct them.</p>\n", out);
}

void cli_mistakes_markdown(FILE *out, const struct ha_target *target)
{
    struct ha_mistakes list;
    char text[640];

    ha_mistakes_list(&list, target, 1);
    if (list.n == 0) {
        return;
    }
    fputs("\nMistakes in the design (`nines lint` prints how to correct them):\n\n",
          out);
    for (uint32_t i = 0; i < list.n; i++) {
        const struct ha_lint_finding *f = list.of[i];

        fprintf(out, "- **%s** ", ha_severity_name(f->rule->severity));
        cli_markdown_text(out, ha_lint_place(f, text, sizeof(text)));
        fputs(": ", out);
        cli_markdown_text(out, f->why);
        if (is_priced(f)) {
            fputs(". It ", out);
            cli_markdown_text(out, cli_lint_price(f->price, text, sizeof(text)));
        }
        fputc('\n', out);
    }
}

/* ---- run ---- */

/* Is a zone outage the largest cause that a design can change? */
static bool is_zone_first(const struct ha_finding *finding)
{
    struct ha_cause_rows rows;
    uint32_t i = 0;

    ha_causes_rank(finding, 1, &rows);
    while (i < rows.n && ha_cause_is_shared(rows.row[i].name)) {
        i++;
    }
    return i < rows.n && ha_cause_is_of_zones(rows.row[i].name);
}

void cli_run_next(FILE *out, const struct cli_run_view *v)
{
    if (v->is_quiet || v->input == NULL || !v->finding.target->has_design) {
        return;
    }
    const struct ha_design *design = &v->finding.target->design;
    const bool is_zone = is_zone_first(&v->finding);

    cli_mistakes_print(out, v->finding.target, 1, v->finding.focus);
    fputs("\n  Next: ", out);
    if (is_zone && may_add_zones(design)) {
        propose_zones(out, v);
    } else {
        propose_compare(out, v);
    }
    fputs("        ", out);
    propose_place(out, v, is_zone && design->host.n_zones > 1);
    fputs("        ", out);
    propose_trace(out, v);
}
