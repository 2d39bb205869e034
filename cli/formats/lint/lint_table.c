/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Findings for people. The first line of each has the form FILE:LINE:COLUMN, which
 * editors and terminals open on a click.
 */
#include <math.h>
#include <string.h>

#include "cli/console/color.h"
#include "cli/console/error.h"
#include "cli/formats/formats.h"
#include "cli/formats/lint/lint_formats.h"
#include "models/lint/patch.h"
#include "models/text/estimate_text.h"
#include "models/text/printable.h"

/* ---- parts of sentences ---- */

/* The last steps of a path: three keys, or those behind the last item of a list. */
static const char *last_steps(const char *setting, const char *equals)
{
    const char *begin = equals;

    for (int dots = 0; begin > setting; begin--) {
        if (begin[-1] == '.' && (begin - 1 == setting || begin[-2] != '\\')) {
            dots++;
        }
        if (dots == 3 || begin[-1] == ']') {
            break;
        }
    }
    return begin + (*begin == '.');
}

/* How long the path above the last key is, with its dot. */
static size_t parent_length(const char *setting, const char *equals)
{
    const char *dot = equals;

    while (dot > setting &&
           (dot[-1] != '.' || (dot - 1 > setting && dot[-2] == '\\'))) {
        dot--;
    }
    return dot > setting ? (size_t)(dot - setting) : 0;
}

const char *cli_lint_fix(const struct ha_lint_finding *f, char *text, size_t size)
{
    const char *above = "";
    size_t above_length = 0;
    size_t n = 0;

    text[0] = '\0';
    for (uint32_t i = 0; i < f->n_fixes && n < size; i++) {
        const char *setting = f->fix[i];
        const char *equals = strrchr(setting, '=');
        const size_t length = parent_length(setting, equals);
        const bool is_same =
            i > 0 && length == above_length && strncmp(above, setting, length) == 0;
        const char *begin = is_same ? setting + length : last_steps(setting, equals);
        const bool is_removed = strcmp(equals, "=null") == 0;

        n += (size_t)snprintf(text + n, size - n, "%s%s%.*s%s%s", i > 0 ? ", " : "",
                              is_removed ? "remove " : "", (int)(equals - begin), begin,
                              is_removed ? "" : ": ", is_removed ? "" : equals + 1);
        above = setting;
        above_length = length;
    }
    return text;
}

/* ---- the table ---- */

static void put_finding(FILE *out, const struct cli_lint_view *v, uint32_t i)
{
    const struct ha_lint_finding *f = &v->lint->finding[i];
    const struct ha_lint_price *price = &v->prices->of[i];
    const enum cli_role role =
        price->severity == HA_SEVERITY_NOTE ? CLI_QUIET : CLI_BAD;
    char text[640];

    ha_lint_place(f, text, sizeof(text));
    ha_put_line(out, text, strlen(text));
    fprintf(out, "  %s%s%s  %s\n    ", cli_color_on(out, role),
            ha_severity_name(price->severity), cli_color_off(out, role), f->rule->id);
    ha_put_line(out, f->why, strlen(f->why));
    if (v->prices->is_simulated || *price->why_not != '\0') {
        fprintf(out, "\n    %s", cli_lint_price(price, text, sizeof(text)));
    }
    fputs("\n    fix: ", out);
    cli_lint_fix(f, text, sizeof(text));
    ha_put_line(out, text, strlen(text));
    fputs("\n\n", out);
}

static void put_ignored(FILE *out, const struct ha_lint_finding *f)
{
    char text[640];

    ha_lint_place(f, text, sizeof(text));
    ha_put_line(out, text, strlen(text));
    fprintf(out, "  ignored  %s: ", f->rule->id);
    ha_put_line(out, f->ignored, strlen(f->ignored));
    fputc('\n', out);
}

static void put_sum(FILE *out, const struct cli_lint_view *v, const uint32_t *count)
{
    const struct ha_lint_price *all = &v->prices->all;
    const uint32_t n = count[0] + count[1] + count[2];
    const char *separator = ": ";
    struct ha_text usd;

    fprintf(out, "%u finding%s", n, n == 1 ? "" : "s");
    for (int s = HA_SEVERITY_ERROR; s >= 0; s--) {
        if (count[s] > 0) {
            fprintf(out, "%s%u %s%s", separator, count[s],
                    ha_severity_name((enum ha_severity)s), count[s] == 1 ? "" : "s");
            separator = ", ";
        }
    }
    fputs(".\n", out);
    if (all->is_known && all->verdict != SIM_VERDICT_WORSE) {
        if (all->verdict == SIM_VERDICT_BETTER) {
            fprintf(out, "All fixes together save %s of API downtime a year (%s)",
                    ha_duration(all->saved_s).s, ha_duration_interval(all->saved_s).s);
        } else {
            fprintf(out, "All fixes together save 0 to %s of API downtime a year",
                    ha_about(all->saved_s.high, 2).s);
        }
        if (cli_lint_money(all, &usd) != NULL) {
            fprintf(out, " and %s%s a month", all->cost_usd_month > 0 ? "cost " : "",
                    usd.s);
        }
        fputs(".\n", out);
    }
}

void cli_lint_table(FILE *out, const struct cli_lint_view *v)
{
    uint32_t count[3] = {0, 0, 0};
    uint32_t n_ignored = 0;
    bool is_patched = false;

    for (uint32_t i = 0; i < v->lint->n; i++) {
        const uint32_t at = v->prices->order[i];

        if (v->lint->finding[at].ignored == NULL) {
            put_finding(out, v, at);
            count[v->prices->of[at].severity]++;
            is_patched |= ha_lint_is_patched(&v->lint->finding[at]);
        }
    }
    for (uint32_t i = 0; i < v->lint->n; i++) {
        if (v->lint->finding[i].ignored != NULL) {
            put_ignored(out, &v->lint->finding[i]);
            n_ignored++;
        }
    }
    if (n_ignored < v->lint->n) {
        put_sum(out, v, count);
        if (!v->is_quiet && is_patched) {
            const struct cli_list *files = &v->input->files;
            const char *folder = ha_lint_patch_folder(files->n, files->item);

            fputs("\n  Next: ", out);
            cli_put_design_command(out, "nines lint --fix", v->input);
            if (*folder != '\0') {
                fprintf(out, " | git -C %s apply --unidiff-zero\n", folder);
            } else {
                fputs(" | git apply --unidiff-zero\n", out);
            }
        }
    } else {
        fprintf(out, "%s: no findings\n", v->name);
    }
}
