/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A sweep as plain text and in Markdown. With one parameter, and with `-o wide`, each
 * cell is a line with its interval. With two parameters, each measure is a grid; the
 * line above says how wide the intervals are.
 */
#include <string.h>

#include "cli/formats/grid.h"
#include "cli/formats/sweep/sweep_formats.h"
#include "models/text/estimate_text.h"

#define MOST_REASONS 5 /* of refused designs */

const char *cli_cell_state(const struct ha_cell *cell)
{
    static const char *const name[] = {[HA_CELL_OPEN] = "open",
                                       [HA_CELL_REFUSED] = "refused",
                                       [HA_CELL_DONE] = "done",
                                       [HA_CELL_HOPELESS] = "rough"};

    return name[cell->state];
}

const char *cli_cell_verdict(const struct cli_sweep_view *v, const struct ha_cell *cell)
{
    static const char *const name[] = {
        [HA_SLO_MET] = "met", [HA_SLO_MISSED] = "missed", [HA_SLO_OPEN] = "open"};

    return v->effort->slo.is_asked && cell->state >= HA_CELL_DONE
               ? name[ha_cell_judge(&v->effort->slo, cell)]
               : "";
}

/* ---- the text of a cell ---- */

typedef struct ha_text (*measure_fn)(const struct cli_sweep_view *v,
                                     const struct ha_cell *cell);

static struct ha_text plain(const char *words)
{
    struct ha_text text;

    snprintf(text.s, sizeof(text.s), "%.79s", words);
    return text;
}

static struct ha_text downtime(const struct cli_sweep_view *v,
                               const struct ha_cell *cell)
{
    const struct sim_estimate down = ha_scaled(cell->unavailability, cell->year_s);
    struct ha_text text;

    (void)v;
    if (!(down.value > 0)) {
        return plain("none seen");
    }
    snprintf(text.s, sizeof(text.s), "%s%.60s%s",
             cell->state == HA_CELL_HOPELESS ? "~" : "", ha_duration(down).s,
             cell->is_flagged ? " ?" : "");
    return text;
}

static struct ha_text interval(const struct cli_sweep_view *v,
                               const struct ha_cell *cell)
{
    const struct sim_estimate down = ha_scaled(cell->unavailability, cell->year_s);
    struct ha_text text;

    (void)v;
    if (!(down.value > 0)) {
        snprintf(text.s, sizeof(text.s), "below %.60s", ha_about(down.high, 2).s);
        return text;
    }
    return down.low == down.high ? plain("exact") : ha_duration_range(down);
}

static struct ha_text changeable(const struct cli_sweep_view *v,
                                 const struct ha_cell *cell)
{
    struct ha_text text;

    (void)v;
    if (!cell->changeable_s.is_known) {
        return plain("-");
    }
    snprintf(text.s, sizeof(text.s), "%.24s (%.36s)", ha_duration(cell->changeable_s).s,
             ha_duration_range(cell->changeable_s).s);
    return text;
}

static struct ha_text slo_share(const struct cli_sweep_view *v,
                                const struct ha_cell *cell)
{
    const char *verdict = cli_cell_verdict(v, cell);
    struct ha_text text;

    if (!cell->slo_met_share.is_known) {
        return plain("-");
    }
    snprintf(text.s, sizeof(text.s), "%.40s %%%s%s", ha_of_100(cell->slo_met_share).s,
             verdict[0] != '\0' ? " " : "",
             strcmp(verdict, "open") == 0 ? "undecided" : verdict);
    return text;
}

static struct ha_text cost(const struct cli_sweep_view *v, const struct ha_cell *cell)
{
    (void)v;
    return cell->has_cost ? ha_money(cell->cost_usd_month) : plain("-");
}

static struct ha_text outages(const struct cli_sweep_view *v,
                              const struct ha_cell *cell)
{
    (void)v;
    return ha_frequency(cell->outages_per_year);
}

static struct ha_text cause(const struct cli_sweep_view *v, const struct ha_cell *cell)
{
    (void)v;
    return plain(cell->cause[0] != '\0' ? ha_short(cell->cause, 30).s : "-");
}

/* ---- tables ---- */

struct measure {
    char title[64];
    measure_fn text;
    bool has_grid; /* with two parameters, in the table */
};
#define MOST_MEASURES 7

static bool has_cost(const struct ha_sweep *sweep)
{
    uint32_t i = 0;

    while (i < sweep->cells.n && !sweep->cells.cell[i].has_cost) {
        i++;
    }
    return i < sweep->cells.n;
}

static uint32_t list_measures(const struct cli_sweep_view *v, enum cli_format format,
                              struct measure *m)
{
    const struct ha_slo *slo = &v->effort->slo;
    uint32_t n = 0;

    m[n++] = (struct measure){"Downtime / year", downtime, true};
    m[n++] = (struct measure){"95 % sure", interval, false};
    m[n++] = (struct measure){"Design can change", changeable, true};
    if (slo->is_asked) {
        m[n] = (struct measure){"", slo_share, true};
        snprintf(m[n++].title, sizeof(m->title), "%s in SLO",
                 ha_slo_words(slo, SIM_YEAR_S).title);
    }
    if (has_cost(v->sweep)) {
        m[n++] = (struct measure){"Cost / month", cost, false};
    }
    if (format == CLI_FORMAT_WIDE) {
        m[n++] = (struct measure){"Outages / year", outages, false};
        m[n++] = (struct measure){"Largest changeable cause", cause, false};
    }
    return n;
}

static const char *text_of(const struct cli_sweep_view *v, const struct ha_cell *cell,
                           const struct measure *measure, struct ha_text *text)
{
    *text = cell->state == HA_CELL_REFUSED ? plain("refused")
            : cell->state == HA_CELL_OPEN  ? plain("-")
                                           : measure->text(v, cell);
    return text->s;
}

/* A line for each cell. */
static void fill_lines(const struct cli_sweep_view *v, struct cli_grid *grid,
                       const struct measure *measure, uint32_t n_measures)
{
    const struct ha_sweep *sweep = v->sweep;
    const uint32_t first = sweep->space.n - 1;
    struct ha_text text;

    cli_grid_init(grid, first + n_measures);
    cli_grid_row(grid, sweep->space.parameter[0].name);
    if (first > 0) {
        cli_grid_set(grid, 0, sweep->space.parameter[1].name);
    }
    for (uint32_t k = 0; k < n_measures; k++) {
        cli_grid_set(grid, first + k, measure[k].title);
    }
    for (uint32_t i = 0; i < sweep->cells.n; i++) {
        const struct ha_cell *cell = &sweep->cells.cell[i];

        cli_grid_row(grid, ha_sweep_value(sweep, i, 0));
        if (first > 0) {
            cli_grid_set(grid, 0, ha_sweep_value(sweep, i, 1));
        }
        for (uint32_t k = 0; k < n_measures; k++) {
            if (k == 0 || cell->state >= HA_CELL_DONE) {
                cli_grid_set(grid, first + k, text_of(v, cell, &measure[k], &text));
            }
        }
    }
}

/* A row for each value of the first parameter, a column for each of the second. */
static void fill_grid(const struct cli_sweep_view *v, struct cli_grid *grid,
                      const struct measure *measure)
{
    const struct ha_sweep *sweep = v->sweep;
    const struct ha_parameter *p = sweep->space.parameter;
    char label[2 * sizeof(struct ha_name) + 3];
    struct ha_text text;

    cli_grid_init(grid, p[1].values.n);
    snprintf(label, sizeof(label), "%s \\ %s", ha_short(p[0].name, 50).s,
             ha_short(p[1].name, 50).s);
    cli_grid_row(grid, label);
    for (uint32_t column = 0; column < p[1].values.n; column++) {
        cli_grid_set(grid, column, p[1].shown[column]);
    }
    for (uint32_t row = 0; row < p[0].values.n; row++) {
        cli_grid_row(grid, p[0].shown[row]);
        for (uint32_t column = 0; column < p[1].values.n; column++) {
            cli_grid_set(grid, column,
                         text_of(v, ha_sweep_cell(sweep, row, column), measure, &text));
        }
    }
}

static void put_table(FILE *out, enum cli_format format, struct cli_grid *grid)
{
    if (format == CLI_FORMAT_MARKDOWN) {
        cli_grid_markdown(out, grid);
    } else {
        cli_grid_print(out, grid, 0, cli_width(out));
    }
    cli_grid_release(grid);
}

static void put_tables(FILE *out, enum cli_format format,
                       const struct cli_sweep_view *v)
{
    struct measure measure[MOST_MEASURES];
    const uint32_t n = list_measures(v, format, measure);
    struct cli_grid grid;

    if (v->sweep->space.n == 1 || format == CLI_FORMAT_WIDE) {
        fputc('\n', out);
        fill_lines(v, &grid, measure, n);
        put_table(out, format, &grid);
        return;
    }
    for (uint32_t i = 0; i < n; i++) {
        if (measure[i].has_grid) {
            const bool is_plain = format != CLI_FORMAT_MARKDOWN;

            fprintf(out, "\n%s%s%s\n%s",
                    is_plain ? cli_color_on(out, CLI_STRONG) : "**", measure[i].title,
                    is_plain ? cli_color_off(out, CLI_STRONG) : "**",
                    is_plain ? "" : "\n");
            fill_grid(v, &grid, &measure[i]);
            put_table(out, format, &grid);
        }
    }
}

/* ---- sentences ---- */

static void put_text(FILE *out, enum cli_format format, const char *text)
{
    if (format == CLI_FORMAT_MARKDOWN) {
        cli_markdown_text(out, text);
    } else {
        ha_put_line(out, text, strlen(text));
    }
}

static void put_values(FILE *out, enum cli_format format, const struct ha_sweep *sweep,
                       uint32_t cell)
{
    for (uint32_t i = 0; i < sweep->space.n; i++) {
        fputs(i > 0 ? " " : "", out);
        put_text(out, format, sweep->space.parameter[i].name);
        fputc('=', out);
        put_text(out, format, ha_sweep_value(sweep, cell, i));
    }
}

/* The number of cells that are refused for the reason of `first`; 0 when one of them
 * comes before it. */
static uint32_t count_alike(const struct ha_sweep *sweep, uint32_t first)
{
    const struct ha_cell *cell = sweep->cells.cell;
    uint32_t n = 0;

    for (uint32_t i = 0; i < sweep->cells.n; i++) {
        if (cell[i].state == HA_CELL_REFUSED &&
            strcmp(cell[i].why, cell[first].why) == 0) {
            if (i < first) {
                return 0;
            }
            n++;
        }
    }
    return n;
}

static void put_refusals(FILE *out, enum cli_format format,
                         const struct ha_sweep *sweep)
{
    uint32_t n_reasons = 0;

    for (uint32_t i = 0; i < sweep->cells.n; i++) {
        const struct ha_cell *cell = &sweep->cells.cell[i];
        const uint32_t n = cell->state == HA_CELL_REFUSED ? count_alike(sweep, i) : 0;

        if (n == 0 || n_reasons++ >= MOST_REASONS) {
            continue;
        }
        fputs("\nRefused: ", out);
        put_values(out, format, sweep, i);
        if (n > 1) {
            fprintf(out, " and %u more", n - 1);
        }
        fputs(": ", out);
        put_text(out, format, cell->why);
        fputc('\n', out);
    }
    if (n_reasons > MOST_REASONS) {
        fprintf(out, "and for %u further reasons: -o csv\n", n_reasons - MOST_REASONS);
    }
}

static void put_notes(FILE *out, enum cli_format format, const struct ha_sweep *sweep)
{
    const struct ha_cell *cell = sweep->cells.cell;

    for (uint32_t i = 0; i < sweep->cells.n; i++) {
        uint32_t first = 0;

        while (strcmp(cell[first].note, cell[i].note) != 0) {
            first++;
        }
        if (first == i && cell[i].note[0] != '\0') {
            fputs("\nNote: ", out);
            put_text(out, format, cell[i].note);
            fputc('\n', out);
        }
    }
}

static void put_marks(FILE *out, const struct cli_sweep_view *v)
{
    const struct ha_sweep *sweep = v->sweep;
    uint32_t n_rough = 0;
    uint32_t n_flagged = 0;
    uint32_t n_partial = 0;
    uint32_t n_open = 0;

    for (uint32_t i = 0; i < sweep->cells.n; i++) {
        const struct ha_cell *cell = &sweep->cells.cell[i];

        n_rough += cell->state == HA_CELL_HOPELESS;
        n_flagged += cell->is_flagged;
        n_partial += cell->is_partial;
        n_open += cell->state == HA_CELL_OPEN;
    }
    if (n_rough > 0) {
        fputs("\n~ simulated only roughly: this design misses the SLO by far\n", out);
    }
    if (n_flagged > 0) {
        fputs("\n? unreliable estimate; -o csv says why\n", out);
    }
    if (n_partial > 0) {
        fprintf(
            out,
            "\n%u design%s not reach the precision: it would take too many events\n",
            n_partial, n_partial == 1 ? " does" : "s do");
    }
    for (uint32_t i = 0; i < sweep->space.n; i++) {
        if (ha_sweep_is_idle(sweep, i)) {
            fprintf(out, "\n%s does not change the availability of this design\n",
                    sweep->space.parameter[i].name);
        }
    }
    if (n_open > 0) {
        fprintf(out, "\n%s: %u of %u designs were not simulated; %s\n",
                cli_why_partial(v->effort, v->is_stopped), n_open, sweep->cells.n,
                v->is_kept ? "the same command goes on"
                           : "--store FILE.db would keep the others");
    }
}

static void put_verdict(FILE *out, enum cli_format format,
                        const struct cli_sweep_view *v)
{
    const struct ha_sweep *sweep = v->sweep;
    const struct ha_slo *slo = &v->effort->slo;
    const struct ha_cell *best = NULL;
    uint32_t n[3] = {0};

    for (uint32_t i = 0; i < sweep->cells.n; i++) {
        const struct ha_cell *cell = &sweep->cells.cell[i];

        if (cell->state < HA_CELL_DONE) {
            continue;
        }
        n[ha_cell_judge(slo, cell)]++;
        if (ha_cell_judge(slo, cell) == HA_SLO_MET &&
            (best == NULL || cell->cost_usd_month < best->cost_usd_month)) {
            best = cell;
        }
    }
    fprintf(out,
            "\nSLO %s %% in %.4g %% of %s: %u design%s meet%s it, %u miss%s it, %u "
            "undecided.\n",
            slo->text, 100 * slo->sure, ha_slo_words(slo, SIM_YEAR_S).plural,
            n[HA_SLO_MET], n[HA_SLO_MET] == 1 ? "" : "s", n[HA_SLO_MET] == 1 ? "s" : "",
            n[HA_SLO_MISSED], n[HA_SLO_MISSED] == 1 ? "es" : "", n[HA_SLO_OPEN]);
    if (best != NULL && best->has_cost) {
        fputs("The cheapest that meets it: ", out);
        put_values(out, format, sweep, (uint32_t)(best - sweep->cells.cell));
        fprintf(out, ", %s a month.\n", ha_money(best->cost_usd_month).s);
    }
}

static void put_head(FILE *out, enum cli_format format, const struct cli_sweep_view *v)
{
    const struct ha_sweep *sweep = v->sweep;
    const char *about = sweep->about != NULL ? sweep->about : "";

    if (format == CLI_FORMAT_MARKDOWN) {
        fputs("**", out);
        cli_markdown_text(out, sweep->design->name);
        fputs(about[0] != '\0' ? "**: " : "**", out);
        cli_markdown_text(out, about);
        fputs("\n\n", out);
    } else {
        fprintf(out, "%s%s%s%s%s\n", cli_color_on(out, CLI_STRONG), sweep->design->name,
                cli_color_off(out, CLI_STRONG), about[0] != '\0' ? ": " : "", about);
        if (sweep->note != NULL) {
            fprintf(out, "%s\n", sweep->note);
        }
    }
    fprintf(out, "Downtime means: %s. Seed %llu", ha_service_words(v->service),
            (unsigned long long)v->effort->seed);
    if (v->effort->years > 0) {
        fprintf(out, ", %s years each.\n", ha_count(v->effort->years).s);
    } else {
        fprintf(out, ", each within %.2g %% (95 %% sure).\n",
                100 * v->effort->precision);
    }
}

void cli_sweep_table(FILE *out, enum cli_format format, const struct cli_sweep_view *v)
{
    put_head(out, format, v);
    put_tables(out, format, v);
    put_refusals(out, format, v->sweep);
    put_notes(out, format, v->sweep);
    put_marks(out, v);
    if (v->effort->slo.is_asked) {
        put_verdict(out, format, v);
    }
}

void cli_sweep_format(FILE *out, enum cli_format format, const void *view)
{
    const struct cli_sweep_view *v = view;

    if (format == CLI_FORMAT_JSON || format == CLI_FORMAT_YAML) {
        cli_sweep_json(out, format, v);
    } else if (format == CLI_FORMAT_CSV) {
        cli_sweep_csv(out, v);
    } else {
        cli_sweep_table(out, format, v);
    }
}
