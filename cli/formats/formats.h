/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Output formats, one row each in formats.def. -o chooses the format on standard
 * output, --export FORMAT=FILE writes others to files. A writer gets an open stream.
 */
#ifndef CLI_FORMATS_H
#define CLI_FORMATS_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#include "cli/console/effort.h"
#include "cli/console/options.h"
#include "models/variants/comparison.h"
#include "models/variants/lint_prices.h"
#include "models/text/number_text.h"
#include "models/text/printable.h"

enum cli_format {
#define CLI_FORMAT_ROW(identifier, name, writer) CLI_FORMAT_##identifier,
#include "cli/formats/formats.def"
#undef CLI_FORMAT_ROW
    CLI_N_FORMATS
};

/* "table|wide|json|...", in the order of the numbers above. */
extern const char *const cli_format_choices;

struct cli_output {
    int format; /* enum cli_format */
    struct cli_list exports;
};

/* clang-format off */
#define CLI_ROWS_OUTPUT(out)                                                           \
    {0, NULL, CLI_OPT_HEADING, NULL, NULL, NULL, "Output"},                            \
    {'o', "output", CLI_OPT_CHOICE, &(out)->format, "FORMAT", cli_format_choices,      \
     "format on standard output (default table)"},                                     \
    {0, "export", CLI_OPT_LIST, &(out)->exports, "FORMAT=FILE", NULL,                  \
     "also write the result to FILE; repeatable"}
/* clang-format on */

/* ---- what is shown ---- */

/* What `run` prints. */
struct cli_run_view {
    struct ha_finding finding;
    const struct cli_effort *effort;
    uint32_t n_causes; /* rows shown; the rest is summed */
    bool is_quiet;
    bool is_verbose;
    bool is_stopped;               /* by Ctrl-C or a signal */
    const struct cli_input *input; /* for the commands that are proposed; may be NULL */
};

/* What `compare` and `report` print. */
struct cli_compare_view {
    const struct ha_comparison *comparison;
    const struct cli_effort *effort;
    uint32_t n_causes;
    bool is_verbose;
    bool is_stopped;
    bool is_quiet;      /* prints no mistakes and no command */
    const char *author; /* of a report; may be NULL */
};

/* ---- writing answers ---- */

/* Writes a view in one format. */
typedef void (*cli_format_fn)(FILE *out, enum cli_format format, const void *view);

void cli_run_format(FILE *out, enum cli_format format, const void *run_view);
void cli_compare_format(FILE *out, enum cli_format format, const void *compare_view);

/* The files that a command reads, and the one that it writes besides its exports. */
struct cli_touched {
    const struct cli_list *read[2]; /* files of designs; NULL: none */
    const char *written;            /* NULL: none */
};

/* Checks the output flags before the simulation. Refuses a wrong FORMAT=FILE, a missing
 * directory, a file that is written twice, a file that is also an input, and JUnit
 * without an SLO. Errors: SIM_ERR_USAGE, SIM_ERR_IO. */
int cli_output_check(const struct cli_output *output, const struct cli_touched *touched,
                     bool has_slo, struct sim_err *err);

/* Writes standard output, checks it, and writes the exports. An export is written as a
 * whole or not at all. Errors: SIM_ERR_IO. */
int cli_output_write(const struct cli_output *output, cli_format_fn write,
                     const void *view, struct sim_err *err);

/* Is the format used, on standard output or in an export? */
bool cli_output_uses(const struct cli_output *output, enum cli_format format);
#define CLI_TABLE_MISTAKES 3 /* a table lists the dearest mistakes only */
/* How many mistakes in the design `run` or `compare` lists there, at most. */
uint32_t cli_output_n_mistakes(const struct cli_output *output, bool is_quiet);

void cli_output_release(struct cli_output *output);

/* ---- the writers ---- */

/* Each writer gets the format, because one writer may serve two: JSON and YAML. */
#define CLI_FORMAT_ROW(identifier, name, writer)                                       \
    void cli_run_##writer(FILE *out, enum cli_format format,                           \
                          const struct cli_run_view *view);                            \
    void cli_compare_##writer(FILE *out, enum cli_format format,                       \
                              const struct cli_compare_view *view);
#include "cli/formats/formats.def"
#undef CLI_FORMAT_ROW

/* The rows that `-o wide` adds: every service with every measure. */
void cli_run_wide(FILE *out, const struct ha_finding *finding);
/* What --verbose adds: the method, and settings without effect. */
void cli_run_verbose(FILE *out, const struct ha_finding *finding);
/* How a result was found: "importance sampling (method biased), within 3.9 %". */
void cli_put_method(FILE *out, const struct ha_finding *finding);
/* The warnings about n designs, one line each. */
void cli_warnings(FILE *out, const struct ha_finding *finding, uint32_t n);

/* The first paragraphs of a report. */
void cli_html_answer(FILE *out, const struct cli_compare_view *view);

/* A command with the files and overrides of this one, so that it can be pasted. */
void cli_put_design_command(FILE *out, const char *command,
                            const struct cli_input *input);
/* Prints the three worst mistakes that lint finds in n designs, with their prices where
 * they are known, and the command that prints all of them with their fixes. `focus`:
 * the service that the rest of the output is about. */
void cli_mistakes_print(FILE *out, const struct ha_target *target, uint32_t n,
                        uint32_t focus);
/* All of them, as a section of a report; those of one design as a Markdown list. */
void cli_mistakes_html(FILE *out, const struct ha_target *target, uint32_t n);
void cli_mistakes_markdown(FILE *out, const struct ha_target *target);
/* The price of a finding as a part of a sentence: "costs 5.3 min a year ...". */
const char *cli_lint_price(const struct ha_lint_price *price, char *text, size_t size);
/* What its fix changes in the costs, "$2.58" without its sign; NULL for nothing. */
const char *cli_lint_money(const struct ha_lint_price *price, struct ha_text *text);
/* The flag that narrows the widest interval of the services that are not judged. */
void cli_propose_service(FILE *out, const struct ha_finding *finding, uint32_t n,
                         const struct cli_effort *effort);
/* What helps where replicas do not, for the largest such cause of n designs. `before`
 * indents the line. */
void cli_put_advice(FILE *out, const char *before, const struct ha_finding *finding,
                    uint32_t n);
/* Commands to run next, which follow from the result. */
void cli_run_next(FILE *out, const struct cli_run_view *view);

/* One sentence: is the SLO met? Nothing without --slo. */
void cli_run_verdict(FILE *out, const struct cli_run_view *view);
/* How far the downtime may be off because failure rates are not known exactly. */
void cli_run_inputs(FILE *out, const struct cli_run_view *view);
/* The tables that --sensitivity adds. */
void cli_run_sensitivity(FILE *out, const struct cli_run_view *view);
/* The tables of a comparison in HTML, and its sentences about cost. */
void cli_compare_html(FILE *out, const struct cli_compare_view *view);

/* ---- the page of `nines report` ---- */

/* Checks that gnuplot can run. Call it before the simulation. Errors: SIM_ERR_TOOL. */
int cli_report_prepare(struct sim_err *err);

/* Draws the charts and writes the page to a file, as a whole or not at all. argc and
 * argv are the command line, which the page shows. Errors: SIM_ERR_IO, SIM_ERR_TOOL. */
int cli_report_page(const char *page, const struct cli_compare_view *view, int argc,
                    char **argv, struct sim_err *err);

/* The longest outage in some years of a design, as a chart and in words. Writes nothing
 * for a system without Kubernetes, or when there was none. */
void cli_report_outage(FILE *out, const struct ha_finding *finding, uint64_t seed);

/* ---- parts of a comparison ---- */

/* The rows of the first table: downtime, SLO, outages, cost. */
struct cli_grid;
void cli_compare_measures(struct cli_grid *grid, const struct ha_comparison *c);

/* Rows with the cost of each design, and sentences about the differences in cost. They
 * add nothing when a design has no prices. */
void cli_compare_cost_rows(struct cli_grid *grid, const struct ha_comparison *c);
void cli_compare_cost_words(FILE *out, const struct ha_comparison *c);

/* How two designs differ: "b / a", "0.91 times", "(0.88 to 0.93)". */
struct cli_difference {
    char name[2 * sizeof(struct ha_name) + 3];
    struct ha_text value;
    struct ha_text interval;
};

struct cli_difference cli_difference_words(const struct ha_comparison *c,
                                           const struct ha_difference *d);

/* For the reviewer of a change, in Markdown: one line for the design before it, one for
 * the design after it, the verdict, and the mistakes that are in the new design. Writes
 * nothing for more than two designs. */
void cli_compare_summary(FILE *out, const struct cli_compare_view *view);

/* ---- text in a format ---- */

/* Writes text in Markdown, with characters that start links, HTML or cells escaped. */
void cli_markdown_text(FILE *out, const char *text);

/* Writes a CSV field as in RFC 4180, quoted when needed. A text that begins with = + -
 * @ gets an apostrophe in front: spreadsheets would take it for a formula, and formulas
 * can run programs. */
void cli_csv_text(FILE *out, const char *text);

/* Writes a number that reads back as an equal double; nothing when it is not finite. */
void cli_csv_number(FILE *out, double value);

#endif
