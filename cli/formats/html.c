/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The page of `nines report`: the result in plain sentences, charts, tables,
 * assumptions with their sources, how to repeat the simulation, and what the model
 * leaves out. It is one HTML file without scripts and network access, so that it can be
 * mailed, archived and printed. It follows the light or dark theme of the reader.
 *
 * The charts are drawn as SVG in a temporary directory (TMPDIR) and copied into the
 * page. The page is written as a whole or not at all.
 */
#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "cli/console/command_line.h"
#include "cli/console/signals.h"
#include "cli/formats/formats.h"
#include "models/readers/chart/no_effect.h"
#include "models/text/estimate_text.h"
#include "models/text/file.h"
#include "models/text/shown_values.h"
#include "models/text/version.h"
#include "models/text/yaml_write.h"
#include "models/vcluster/coverage.h"
#include "plots/draw_charts.h"
#include "plots/gnuplot.h"

/* The charts are in the page twice: for wide screens and paper, and for phones. */
enum { SCREEN, PHONE, N_FORMS };

struct report {
    const struct cli_compare_view *view;
    const char *charts[N_FORMS]; /* directories with the drawn charts */
    int argc;                    /* the command line, to repeat it */
    char **argv;
};

/* A phone has charts of its own, scrolls tables that are too wide, and has each source
 * below its value. On paper nothing scrolls or folds. */
static const char head[] =
    "<meta name=\"viewport\" content=\"width=device-width\">\n"
    "<style>\n"
    ":root{color-scheme:light dark}\n"
    "body{font:15px/1.5 Inter,Helvetica,Arial,sans-serif;max-width:900px;margin:2em "
    "auto;padding:0 1em;overflow-wrap:break-word;color:#24292f;background:#fff}\n"
    "h1{font-size:1.5em;margin-bottom:0}h2{font-size:1.15em;margin-top:2em}\n"
    "table{border-collapse:collapse;font-size:.9em;margin:1.2em 0}\n"
    "td,th{padding:.25em 1em .25em 0;text-align:left;vertical-align:top;"
    "border-bottom:1px solid #d0d7de}\n"
    "li,dd{overflow-wrap:anywhere}\n"
    "td+td,th+th{font-variant-numeric:tabular-nums}\n"
    ".answer{font-size:1.1em}.quiet{color:#5b6470}\n"
    "pre{white-space:pre-wrap;overflow-wrap:anywhere;padding:.8em;border:1px solid "
    "#d0d7de;font-size:.85em}\n"
    "figure{margin:1.5em 0}svg{width:100%;height:auto}.phone{display:none}"
    "\n.wide{overflow-x:auto}\n"
    "@media screen and (max-width:640px){.screen{display:none}.phone{display:block}"
    ".sources tr{display:grid;grid-template-columns:2fr 1fr 1fr;padding:.4em 0;"
    "border-bottom:1px solid #8b949e}.sources td,.sources th{border:0;padding:0 .5em "
    "0 0;overflow-wrap:anywhere}.sources :last-child{grid-column:1/-1}}\n"
    "@media (prefers-color-scheme:dark){body{color:#e6edf3;background:#0d1117}"
    "td,th,pre{border-color:#30363d}.quiet{color:#8b949e}}\n"
    "@media print{body{margin:0;font-size:12px;color:#24292f;background:#fff}"
    "figure{margin:.8em 0}figure,tr,.wide table{break-inside:avoid}"
    "h2{break-after:avoid}details::details-content{content-visibility:visible;"
    "block-size:auto}}\n"
    "</style>\n";

static void put_heading(FILE *out, const char *text)
{
    fputs("<h2>", out);
    ha_xml_text(out, text);
    fputs("</h2>\n", out);
}

static void put_cell(FILE *out, const char *element, const char *text)
{
    fprintf(out, "<%s>", element);
    ha_xml_text(out, text);
    fprintf(out, "</%s>", element);
}

/* ---- charts ---- */

static int put_chart(FILE *out, const struct report *report, int form, const char *name,
                     struct sim_err *err)
{
    char path[PATH_MAX + 64];
    char *text;
    const char *svg;
    int rc;

    snprintf(path, sizeof(path), "%s/%.50s.svg", report->charts[form], name);
    if (!ha_file_exists(path)) {
        return 0; /* there was nothing to draw */
    }
    rc = ha_file_read(path, &text, err);
    if (rc != 0) {
        return rc;
    }
    svg = strstr(text, "<svg");
    fprintf(out, "<figure class=\"%s\">\n%s</figure>\n",
            form == PHONE ? "phone" : "screen", svg != NULL ? svg : "");
    free(text);
    return 0;
}

/* The ladder of nines compares designs, and shows nothing new about a single one. */
static int put_charts(FILE *out, const struct report *report, struct sim_err *err)
{
    int rc = 0;

    for (size_t i = 0; rc == 0 && plot_chart_names[i] != NULL; i++) {
        const bool is_shown = report->view->comparison->n > 1 ||
                              strcmp(plot_chart_names[i], "ladder") != 0;

        for (int form = 0; rc == 0 && is_shown && form < N_FORMS; form++) {
            rc = put_chart(out, report, form, plot_chart_names[i], err);
        }
    }
    return rc;
}

/* ---- assumptions ---- */

static void put_params(FILE *out, const struct ha_catalog *catalog)
{
    fputs("<table class=\"sources\">\n<tr><th>meaning</th><th>value</th><th>range (5 % "
          "to 95 %)</th>"
          "<th>source</th></tr>\n",
          out);
    for (int i = 0; i < HA_N_PARAMS; i++) {
        const struct ha_param_value *p = &catalog->value[i];
        char text[96];

        if (!p->is_set) {
            continue;
        }
        fputs("<tr>", out);
        put_cell(out, "td", ha_param_title((enum ha_param)i));
        snprintf(text, sizeof(text), "%g %s", p->mid, ha_param_unit((enum ha_param)i));
        put_cell(out, "td", text);
        snprintf(text, sizeof(text), "%g to %g", p->lo, p->hi);
        put_cell(out, "td", text);
        put_cell(out, "td", p->source != NULL ? p->source : "");
        fputs("</tr>\n", out);
    }
    fputs("</table>\n", out);
}

/* Failure data of the first design. --set-for can change it for other designs. */
static void put_assumptions(FILE *out, const struct ha_comparison *c)
{
    const struct ha_target *target = c->finding[0].target;

    if (!target->has_design) {
        return;
    }
    put_heading(out, "Assumptions");
    if (target->note != NULL) {
        put_cell(out, "p", target->note);
    }
    for (uint32_t i = 0; i < target->design.n_warnings; i++) {
        put_cell(out, "p", target->design.warning[i]);
    }
    fprintf(out, "<details><summary>Failure rates and repair times (");
    ha_xml_text(out, target->design.catalog.name);
    fputs(")</summary>\n", out);
    put_params(out, &target->design.catalog);
    fputs("</details>\n", out);
}

/* ---- how to repeat ---- */

static void write_command(FILE *out, const void *of)
{
    const struct report *report = of;

    fputs("nines", out);
    for (int i = 0; i < report->argc; i++) {
        fputc(' ', out);
        cli_put_argument(out, report->argv[i]);
    }
}

static void write_values(FILE *out, const void *of)
{
    struct sim_arena arena;

    sim_arena_init(&arena);
    ha_yaml_write(out, ha_shown_tree(&arena, of, NULL), true);
    sim_arena_clear(&arena);
}

/* Writes several lines as <pre>. They go to memory first, to be escaped. */
static void put_lines(FILE *out, void (*write)(FILE *out, const void *of),
                      const void *of)
{
    char *text = NULL;
    size_t length;
    FILE *memory = open_memstream(&text, &length);

    if (memory != NULL) {
        write(memory, of);
        fclose(memory);
        fputs("<pre>", out);
        ha_xml_text(out, text);
        fputs("</pre>", out);
        free(text);
    }
}

static void put_designs(FILE *out, const struct ha_comparison *c)
{
    for (uint32_t i = 0; i < c->n; i++) {
        const struct ha_target *target = c->finding[i].target;

        if (!target->has_design || target->design.user_values == NULL) {
            continue;
        }
        fputs("<details><summary>", out);
        ha_xml_text(out, target->name);
        fprintf(out, " (hash %016llx)</summary>",
                (unsigned long long)target->fingerprint);
        put_lines(out, write_values, target->design.user_values);
        fputs("</details>\n", out);
    }
}

static void put_repeat(FILE *out, const struct report *report)
{
    const struct cli_compare_view *v = report->view;
    const struct ha_comparison *c = v->comparison;

    put_heading(out, "How to repeat this simulation");
    put_lines(out, write_command, report);
    fprintf(out,
            "\n<p class=\"quiet\">nines %s, seed %llu. The same version, seed and "
            "files give the same numbers. Values that the model does not read are "
            "&lt;hidden&gt;.</p>\n",
            HA_VERSION, (unsigned long long)v->effort->seed);
    for (uint32_t i = 0; i < c->n; i++) {
        fputs("<p class=\"quiet\">", out);
        ha_xml_text(out, c->finding[i].target->name);
        fputs(": ", out);
        cli_put_method(out, &c->finding[i]);
        fputs(".</p>\n", out);
    }
    put_designs(out, c);
}

static void put_no_effect(FILE *out, const struct ha_target *target)
{
    const struct ha_no_effect *row = NULL;

    while (row = ha_no_effect_next(&target->design, row), row != NULL) {
        fprintf(out, "<li>%s has no effect here: %s.</li>\n", row->path, row->why);
    }
}

static void put_limits(FILE *out, const struct ha_comparison *c)
{
    uint32_t n;
    const struct ha_coverage *row = ha_coverage_rows(&n);

    if (!c->finding[0].target->has_design) {
        return;
    }
    put_heading(out, "What the model leaves out");
    fputs("<ul>\n", out);
    put_no_effect(out, c->finding[0].target);
    for (uint32_t i = 0; i < n; i++) {
        if (row[i].state != HA_COVERAGE_DONE) {
            fputs("<li>", out);
            ha_xml_text(out, row[i].title);
            fprintf(out, " (%s): ", ha_coverage_word(row[i].state));
            ha_xml_text(out, row[i].note);
            fputs("</li>\n", out);
        }
    }
    fputs("</ul>\n", out);
}

/* "prod", "three, five", or "prod: 3 replicas, 5 replicas" for variants of one design,
 * whose targets are named after what varies. */
static void put_names(FILE *out, const struct ha_comparison *c)
{
    const struct ha_target *first = c->finding[0].target;

    if (first->has_design && strcmp(first->name, first->design.name) != 0) {
        ha_xml_text(out, first->design.name);
        fputs(": ", out);
    }
    for (uint32_t i = 0; i < c->n; i++) {
        fputs(i > 0 ? ", " : "", out);
        ha_xml_text(out, c->finding[i].target->name);
    }
}

static void put_date(FILE *out, const struct cli_compare_view *v)
{
    const time_t now = time(NULL);
    struct tm day;
    char text[64] = "";

    if (!v->effort->is_reproducible && localtime_r(&now, &day) != NULL) {
        strftime(text, sizeof(text), "%d %B %Y", &day);
    }
    fputs("<p class=\"quiet\">", out);
    fputs(text[0] == '0' ? text + 1 : text, out);
    if (v->author != NULL) {
        fputs(text[0] != '\0' ? ", " : "", out);
        ha_xml_text(out, v->author);
    }
    fputs("</p>\n", out);
}

static int write_page(FILE *out, const struct report *report, struct sim_err *err)
{
    const struct cli_compare_view *v = report->view;
    const struct ha_comparison *c = v->comparison;
    int rc;

    fputs("<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
          "<title>Availability of ",
          out);
    put_names(out, c);
    fprintf(out, "</title>\n%s</head>\n<body>\n<h1>Availability of ", head);
    put_names(out, c);
    fputs("</h1>\n", out);
    put_date(out, v);
    cli_html_answer(out, v);
    rc = put_charts(out, report, err);
    if (rc != 0) {
        return rc;
    }
    cli_report_outage(out, &c->finding[0], v->effort->seed);
    put_heading(out, "Results");
    fputs("<div class=\"wide\">\n", out);
    cli_compare_html(out, v);
    fputs("</div>\n", out);
    cli_mistakes_html(out, c->target, c->n);
    put_assumptions(out, c);
    put_repeat(out, report);
    put_limits(out, c);
    fputs("</body>\n</html>\n", out);
    return 0;
}

/* ---- the file ---- */

/* Removes a directory that holds only files. */
static void remove_directory(const char *path)
{
    DIR *dir = opendir(path);
    const struct dirent *entry;

    while (dir != NULL && (entry = readdir(dir)) != NULL) {
        char file[PATH_MAX + NAME_MAX + 2];

        snprintf(file, sizeof(file), "%s/%s", path, entry->d_name);
        if (entry->d_name[0] != '.') {
            unlink(file);
        }
    }
    if (dir != NULL) {
        closedir(dir);
    }
    rmdir(path);
}

/* Draws the charts in new directories, writes the page, and removes the directories. */
static int draw_and_write(FILE *out, const struct cli_compare_view *view, int argc,
                          char **argv, struct sim_err *err)
{
    static const int width[] = {[SCREEN] = CHART_WIDTH, [PHONE] = CHART_PHONE_WIDTH};
    const char *tmp = getenv("TMPDIR");
    char charts[N_FORMS][PATH_MAX];
    const struct report report = {view, {charts[SCREEN], charts[PHONE]}, argc, argv};
    int n = 0;
    int rc = 0;

    for (; rc == 0 && n < N_FORMS; n++) {
        snprintf(charts[n], sizeof(charts[n]), "%s/nines-XXXXXX",
                 tmp != NULL && tmp[0] != '\0' ? tmp : "/tmp");
        if (mkdtemp(charts[n]) == NULL) {
            rc = sim_err_set(err, SIM_ERR_IO, "cannot make a directory %s: %s",
                             charts[n], strerror(errno));
            break;
        }
        rc = plot_charts_draw(view->comparison, charts[n], width[n], err);
    }
    rc = rc == 0 ? write_page(out, &report, err) : rc;
    while (n-- > 0) {
        remove_directory(charts[n]);
    }
    return rc;
}

int cli_report_prepare(struct sim_err *err)
{
    static const char *const version[] = {"gnuplot", "--version", NULL};

    return plot_process_run(version, NULL, PLOT_PROCESS_LIMIT_S, err);
}

int cli_report_page(const char *page, const struct cli_compare_view *view, int argc,
                    char **argv, struct sim_err *err)
{
    struct ha_file file;
    int rc = ha_file_open(&file, page, err);

    if (rc != 0) {
        return rc;
    }
    cli_signals_hold();
    rc = draw_and_write(file.stream, view, argc, argv, err);
    cli_signals_release();
    if (rc != 0) {
        ha_file_discard(&file);
        return rc;
    }
    return ha_file_commit(&file, err);
}
