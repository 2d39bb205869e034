/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The tables of `nines compare`: designs side by side, their differences, the SLO
 * verdict. They are printed as plain text, Markdown and HTML. A difference is "better"
 * or "worse" only when its interval excludes equality: that of the paired difference,
 * or of the ratio of independent estimates.
 */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "cli/console/color.h"
#include "cli/formats/formats.h"
#include "cli/formats/grid.h"
#include "models/analysis/cause_ranking.h"
#include "models/text/estimate_text.h"

#define NAME_LIST (HA_MOST_DESIGNS * sizeof(struct ha_name))

/* Each column is rounded by itself: 1 600 min may stand beside 0.021 min. */
static void add_cause_row(struct cli_grid *grid, const struct ha_comparison *c,
                          const struct ha_cause_row *row, uint32_t n,
                          struct ha_scale scale)
{
    for (uint32_t i = 0; i < c->n; i++) {
        const struct ha_finding *f = &c->finding[i];
        const struct sim_service_result *s = ha_focus(f);
        double sum_s = 0;

        for (uint32_t k = 0; k < n; k++) {
            sum_s += ha_cause_s(f, row[k].name);
        }
        if (s->n_causes > 0) {
            const struct sim_estimate largest =
                ha_downtime_s(f->result, s->cause[0].unavailability);

            cli_grid_set(grid, i, ha_in_column(sum_s, ha_column_for(largest, scale)).s);
        }
    }
}

static struct ha_scale cause_scale(const struct ha_comparison *c)
{
    double most_s = 0;

    for (uint32_t i = 0; i < c->n; i++) {
        most_s = fmax(most_s, ha_focus(&c->finding[i])->unavailability.value *
                                  c->finding[i].result->year_s);
    }
    return ha_scale_column(most_s);
}

/* Fills the grid of causes; false when there is nothing to show. */
static bool fill_causes(struct cli_grid *grid, const struct cli_compare_view *v)
{
    const struct ha_comparison *c = v->comparison;
    const struct ha_scale scale = cause_scale(c);
    struct ha_cause_rows rows;
    uint32_t n_shown;
    char label[sizeof(struct ha_name) + 2];

    ha_causes_rank(c->finding, c->n, &rows);
    if (rows.n == 0) {
        return false;
    }
    n_shown = rows.n < v->n_causes ? rows.n : v->n_causes;
    snprintf(label, sizeof(label), "Downtime by cause, %s", scale.per_year);
    cli_grid_row(grid, label);
    for (uint32_t i = 0; i < c->n; i++) {
        cli_grid_set(grid, i, c->finding[i].target->name);
    }
    for (uint32_t k = 0; k < n_shown; k++) {
        snprintf(label, sizeof(label), "  %s", ha_short(rows.row[k].name, 60).s);
        cli_grid_row(grid, label);
        add_cause_row(grid, c, &rows.row[k], 1, scale);
    }
    if (rows.n > n_shown) {
        cli_grid_row(grid, "  other causes");
        add_cause_row(grid, c, &rows.row[n_shown], rows.n - n_shown, scale);
    }
    return true;
}

static struct ha_text signed_text(struct ha_text plain, double value)
{
    struct ha_text text;

    snprintf(text.s, sizeof(text.s), "%s%.70s",
             value > 0 && strcmp(plain.s, "0") != 0 ? "+" : "", plain.s);
    return text;
}

/* Minutes wherever they are readable, so that rows have the same unit. */
static struct ha_scale difference_scale(double size_s)
{
    return size_s == 0 || (size_s >= 6 && size_s < 100 * 3600)
               ? ha_scale_column(60)
               : ha_scale_column(size_s);
}

/* The rounding step: fine enough that an interval that excludes `neutral` still does so
 * after rounding. */
static double clear_step(struct sim_estimate e, double neutral)
{
    double step = ha_step(e.value, ha_half_width(e));

    while (step > 1e-6 * fabs(e.value) &&
           ((e.low > neutral && round(e.low / step) * step <= neutral) ||
            (e.high < neutral && round(e.high / step) * step >= neutral))) {
        step /= 10;
    }
    return step;
}

/* "0.30 times", "12 times", and "1 190 times less" instead of "0.00084 times". */
static void ratio_words(struct sim_estimate ratio, struct ha_text *value,
                        struct ha_text *interval)
{
    const bool is_less = ratio.value < 0.1 && ratio.low > 0;
    const struct sim_estimate shown =
        is_less ? (struct sim_estimate){1 / ratio.value, 1 / ratio.high, 1 / ratio.low,
                                        true}
                : ratio;
    const double step = clear_step(shown, 1);

    snprintf(value->s, sizeof(value->s), "%.40s times%s",
             ha_rounded(shown.value, step).s, is_less ? " less" : "");
    snprintf(interval->s, sizeof(interval->s), "(%.30s to %.30s)",
             ha_rounded(shown.low, step).s, ha_rounded(shown.high, step).s);
}

struct cli_difference cli_difference_words(const struct ha_comparison *c,
                                           const struct ha_difference *d)
{
    const struct sim_comparison *found = &d->found;
    const struct ha_name a = ha_short(c->finding[d->a].target->name, 36);
    const struct ha_name b = ha_short(c->finding[d->b].target->name, 36);
    struct cli_difference words;

    if (!found->is_paired && found->ratio.is_known && found->ratio.value > 0) {
        snprintf(words.name, sizeof(words.name), "%s / %s", b.s, a.s);
        ratio_words(found->ratio, &words.value, &words.interval);
        return words;
    }
    const struct sim_estimate s_per_year =
        ha_downtime_s(c->finding[d->b].result, found->difference);
    const double size_s = fmax(fabs(s_per_year.value), ha_half_width(s_per_year));
    const struct ha_scale scale = difference_scale(size_s);
    const struct sim_estimate e = ha_scaled(s_per_year, 1 / scale.unit_s);
    const double step = clear_step(e, 0);

    snprintf(words.name, sizeof(words.name), "%s - %s", b.s, a.s);
    snprintf(words.value.s, sizeof(words.value.s), "%.40s %s",
             signed_text(ha_rounded(e.value, step), e.value).s, scale.per_year);
    snprintf(words.interval.s, sizeof(words.interval.s), "(%.30s to %.30s)",
             signed_text(ha_rounded(e.low, step), e.low).s,
             signed_text(ha_rounded(e.high, step), e.high).s);
    return words;
}

static void fill_difference_head(struct cli_grid *grid)
{
    cli_grid_row(grid, "Difference");
    cli_grid_set(grid, 0, "downtime");
    cli_grid_set(grid, 1, "interval");
    cli_grid_set(grid, 2, "verdict");
}

static void fill_differences(struct cli_grid *grid, const struct ha_comparison *c)
{
    for (uint32_t i = 0; i < c->n_differences; i++) {
        const struct ha_difference *d = &c->difference[i];
        const struct cli_difference words = cli_difference_words(c, d);

        cli_grid_row(grid, words.name);
        cli_grid_set(grid, 0, words.value.s);
        cli_grid_set(grid, 1, words.interval.s);
        cli_grid_set(grid, 2, sim_verdict_text(d->found.verdict));
    }
}

static void print_differences_head(FILE *out, const struct ha_comparison *c)
{
    const struct ha_difference *d = &c->difference[0];
    const double years = fmin(c->finding[d->a].result->simulated_years,
                              c->finding[d->b].result->simulated_years);

    fprintf(out, "%sDifferences%s", cli_color_on(out, CLI_STRONG),
            cli_color_off(out, CLI_STRONG));
    if (d->found.is_paired) {
        fprintf(out, ", over the same %s simulated years", ha_count(years).s);
    }
    fputc('\n', out);
}

/* "a, b and c" of the designs with a verdict; "" when there are none. */
static void name_verdicts(const struct ha_comparison *c, enum ha_verdict wanted,
                          char *text, size_t size, uint32_t *n)
{
    uint32_t left = 0;
    size_t used = 0;

    *n = 0;
    text[0] = '\0';
    for (uint32_t i = 0; i < c->n; i++) {
        left +=
            ha_slo_judge(&c->slo, ha_focus(&c->finding[i])->slo_met_share) == wanted;
    }
    for (uint32_t i = 0; i < c->n && left > 0 && used + 1 < size; i++) {
        if (ha_slo_judge(&c->slo, ha_focus(&c->finding[i])->slo_met_share) != wanted) {
            continue;
        }
        const char *joint = *n == 0 ? "" : left == 1 ? " and " : ", ";
        const int w = snprintf(text + used, size - used, "%s%s", joint,
                               ha_short(c->finding[i].target->name, 60).s);

        used += w > 0 ? (size_t)w : 0;
        (*n)++;
        left--;
    }
}

/* What can be expected to decide the verdict on the first undecided design. */
static struct ha_text advise(const struct ha_comparison *c)
{
    uint32_t i = 0;

    while (ha_slo_judge(&c->slo, ha_focus(&c->finding[i])->slo_met_share) !=
           HA_SLO_OPEN) {
        i++;
    }
    return ha_slo_advice(&c->slo, c->finding[i].result, ha_focus(&c->finding[i]),
                         fmax(c->variant[i].years, c->years));
}

static void print_slo_verdict(FILE *out, const struct cli_compare_view *v)
{
    const struct ha_comparison *c = v->comparison;
    const struct ha_slo *slo = &c->slo;
    const struct ha_window_words words =
        ha_slo_words(slo, c->finding[0].result->year_s);
    char names[NAME_LIST];
    uint32_t n;

    if (!slo->is_asked) {
        return;
    }
    fputc('\n', out);
    name_verdicts(c, HA_SLO_MET, names, sizeof(names), &n);
    if (n > 0) {
        fprintf(out, "%sSLO met:%s %s %s %s %% in at least %.4g %% of %s.\n",
                cli_color_on(out, CLI_GOOD), cli_color_off(out, CLI_GOOD), names,
                n == 1 ? "meets" : "meet", slo->text, 100 * slo->sure, words.plural);
    }
    name_verdicts(c, HA_SLO_MISSED, names, sizeof(names), &n);
    if (n > 0) {
        fprintf(out, "%sSLO missed:%s %s.\n", cli_color_on(out, CLI_BAD),
                cli_color_off(out, CLI_BAD), names);
    }
    name_verdicts(c, HA_SLO_OPEN, names, sizeof(names), &n);
    if (n > 0) {
        fprintf(out, "SLO undecided: %s. Simulate longer: %s\n", names, advise(c).s);
    }
}

static void print_notes(FILE *out, const struct cli_compare_view *v)
{
    const struct ha_comparison *c = v->comparison;
    const char *comma = "";

    for (uint32_t i = 0; i < c->n; i++) {
        const struct ha_finding *f = &c->finding[i];

        if (ha_focus(f)->is_flagged) {
            fprintf(out, "\n%sunreliable estimate:%s %s: %s\n",
                    cli_color_on(out, CLI_BAD), cli_color_off(out, CLI_BAD),
                    f->target->name, ha_focus(f)->why);
        }
    }
    for (uint32_t i = 0; i < c->n; i++) {
        if (!c->finding[i].result->is_partial) {
            continue;
        }
        if (comma[0] == '\0') {
            fprintf(out, "\n%spartial:%s %s: ", cli_color_on(out, CLI_BAD),
                    cli_color_off(out, CLI_BAD),
                    cli_why_partial(v->effort, v->is_stopped));
        }
        fprintf(out, "%s%s", comma, c->finding[i].target->name);
        comma = ", ";
    }
    if (comma[0] != '\0') {
        fputs(v->effort->max_time_s > 0 ? ". With --years the result is repeatable.\n"
                                        : ".\n",
              out);
    }
}

static void print_head(FILE *out, const struct cli_compare_view *v, bool is_long)
{
    const struct ha_comparison *c = v->comparison;
    const struct ha_finding *f = c->finding;

    for (uint32_t i = 0; i < c->n; i++) {
        fprintf(out, "%s%s%s%s%s\n", cli_color_on(out, CLI_STRONG), f[i].target->name,
                cli_color_off(out, CLI_STRONG),
                f[i].target->about[0] != '\0' ? ": " : "", f[i].target->about);
    }
    if (f[0].target->note != NULL) {
        fprintf(out, "%s\n", f[0].target->note);
    }
    cli_warnings(out, f, c->n);
    fprintf(out, "%sDowntime means: %s. Seed %llu.%s\n", cli_color_on(out, CLI_QUIET),
            ha_service_words(ha_focus(&f[0])->name),
            (unsigned long long)v->effort->seed, cli_color_off(out, CLI_QUIET));
    for (uint32_t i = 0; i < c->n; i++) {
        fprintf(out, "%s  %s: ", cli_color_on(out, CLI_QUIET), f[i].target->name);
        cli_put_method(out, &f[i]);
        fprintf(out, "%s%s%s\n", is_long ? ": " : "",
                is_long ? f[i].result->reason : "", cli_color_off(out, CLI_QUIET));
    }
    fputc('\n', out);
}

void cli_compare_table(FILE *out, enum cli_format format,
                       const struct cli_compare_view *v)
{
    const struct ha_comparison *c = v->comparison;
    const bool is_wide = format == CLI_FORMAT_WIDE;
    const int width = is_wide ? CLI_GRID_WHOLE : cli_width(out);
    struct cli_grid grid;

    print_head(out, v, v->is_verbose || is_wide);
    cli_grid_init(&grid, c->n);
    cli_compare_measures(&grid, c);
    cli_grid_print(out, &grid, 0, width);
    cli_grid_release(&grid);
    cli_propose_service(out, c->finding, c->n, v->effort);
    cli_grid_init(&grid, c->n);
    if (fill_causes(&grid, v)) {
        fputc('\n', out);
        cli_grid_print(out, &grid, 0, width);
        cli_put_advice(out, "  ", c->finding, c->n);
    }
    cli_grid_release(&grid);
    if (c->n_differences > 0) {
        fputc('\n', out);
        print_differences_head(out, c);
        cli_grid_init(&grid, 3);
        fill_differences(&grid, c);
        cli_grid_print(out, &grid, 2, CLI_GRID_WHOLE);
        cli_grid_release(&grid);
        fprintf(out, "  %s%s%s\n", cli_color_on(out, CLI_QUIET),
                c->difference[0].found.how, cli_color_off(out, CLI_QUIET));
    }
    cli_compare_cost_words(out, c);
    print_slo_verdict(out, v);
    print_notes(out, v);
    if (!v->is_quiet) {
        cli_mistakes_print(out, c->target, c->n, c->finding[0].focus);
    }
}

typedef void (*sentences)(FILE *out, const struct cli_compare_view *v);
typedef void (*escape)(FILE *out, const char *text);

static void print_advice(FILE *out, const struct cli_compare_view *v)
{
    fputc('\n', out);
    cli_put_advice(out, "", v->comparison->finding, v->comparison->n);
    cli_compare_cost_words(out, v->comparison);
}

/* Writes sentences with names in them, escaped for Markdown or HTML. */
static void put_escaped(FILE *out, const struct cli_compare_view *v, sentences write,
                        escape put)
{
    char *text = NULL;
    size_t length;
    FILE *memory = open_memstream(&text, &length);

    if (memory != NULL) {
        write(memory, v);
        fclose(memory);
        put(out, text);
        free(text);
    }
}

typedef void (*grid_printer)(FILE *out, const struct cli_grid *grid);

/* All tables of a comparison, in Markdown or HTML, with `gap` between them. */
static void put_tables(FILE *out, const struct cli_compare_view *v, grid_printer print,
                       const char *gap)
{
    const struct ha_comparison *c = v->comparison;
    struct cli_grid grid;

    cli_grid_init(&grid, c->n);
    cli_compare_measures(&grid, c);
    print(out, &grid);
    cli_grid_release(&grid);
    cli_grid_init(&grid, c->n);
    if (fill_causes(&grid, v)) {
        fputs(gap, out);
        print(out, &grid);
    }
    cli_grid_release(&grid);
    if (c->n_differences > 0) {
        fputs(gap, out);
        cli_grid_init(&grid, 3);
        fill_difference_head(&grid);
        fill_differences(&grid, c);
        print(out, &grid);
        cli_grid_release(&grid);
    }
}

void cli_compare_markdown(FILE *out, enum cli_format format,
                          const struct cli_compare_view *v)
{
    (void)format;
    cli_compare_summary(out, v);
    put_tables(out, v, cli_grid_markdown, "\n");
    put_escaped(out, v, print_advice, cli_markdown_text);
    put_escaped(out, v, print_slo_verdict, cli_markdown_text);
    put_escaped(out, v, print_notes, cli_markdown_text);
    fprintf(out, "\nseed %llu\n", (unsigned long long)v->effort->seed);
}

void cli_compare_html(FILE *out, const struct cli_compare_view *v)
{
    put_tables(out, v, cli_grid_html, "");
    fputs("<p>", out);
    put_escaped(out, v, print_advice, ha_xml_text);
    fputs("</p>\n", out);
}
