/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * What the downtime depends on. Always: how far it may be off because nobody knows the
 * failure rates exactly. With --sensitivity:
 *
 *   - which rates and durations are worth finding out: the downtime at both ends of the
 *     range of each
 *   - for components: how much downtime would disappear if they never failed
 *   - for rates and durations: how much the downtime changes when they are 1 % higher
 *
 * The tables show only effects whose sign is certain, the largest first. JSON has all
 * of them, with all measures.
 */
#include <math.h>
#include <string.h>

#include "cli/console/color.h"
#include "cli/formats/formats.h"
#include "cli/formats/grid.h"
#include "models/inputs/input_range.h"
#include "models/text/estimate_text.h"

#define NAME_WIDTH     42
#define INPUT_WIDTH    32
#define MOST_ROWS      8
#define LEAST_SHOWN    1e-4 /* of the downtime: smaller effects are not worth a row */
#define PERCENT_WIDTH  8
#define INTERVAL_WIDTH 18

/* A table of a value in per cent, its interval and a remark. */
static void begin_table(struct cli_grid *grid, const char *title, const char *what)
{
    cli_grid_init(grid, 3);
    grid->title_role = CLI_STRONG;
    grid->label.least = NAME_WIDTH;
    grid->column[0] = (struct cli_column){.least = PERCENT_WIDTH, .is_right = true};
    grid->column[1] = (struct cli_column){.least = INTERVAL_WIDTH, .role = CLI_QUIET};
    grid->column[2].role = CLI_QUIET;
    cli_grid_row(grid, title);
    cli_grid_set(grid, 0, what);
}

/* Prints the table unless it has a title only. */
static void end_table(FILE *out, struct cli_grid *grid)
{
    if (grid->n_rows > 1) {
        fputc('\n', out);
        cli_grid_print(out, grid, 2, CLI_GRID_WHOLE);
    }
    cli_grid_release(grid);
}

/* Adds a row. Increases get a plus sign when `is_change`. */
static void add_row(struct cli_grid *grid, const char *name, struct sim_estimate e,
                    bool is_change, const char *remark)
{
    const double step = ha_step(100 * e.value, 100 * ha_half_width(e));
    char text[sizeof(struct ha_name) + 2];

    snprintf(text, sizeof(text), "  %s", ha_short(name, 60).s);
    cli_grid_row(grid, text);
    snprintf(text, sizeof(text), "%s%s %%", is_change && e.value > 0 ? "+" : "",
             ha_rounded(100 * e.value, step).s);
    cli_grid_set(grid, 0, text);
    snprintf(text, sizeof(text), "%s to %s %%", ha_rounded(100 * e.low, step).s,
             ha_rounded(100 * e.high, step).s);
    cli_grid_set(grid, 1, text);
    cli_grid_set(grid, 2, remark);
}

static bool is_sure(struct sim_estimate e)
{
    return e.is_known && (e.low > 0 || e.high < 0) && fabs(e.value) >= LEAST_SHOWN;
}

/* If a component never failed, downtime would shrink by its criticality. */
static void print_components(FILE *out, const struct sim_service_result *s)
{
    struct cli_grid grid;

    begin_table(&grid, "If this never failed", "downtime");
    for (uint32_t i = 0; i < s->n_components && grid.n_rows <= MOST_ROWS; i++) {
        const struct sim_component_result *c = &s->component[i];
        const struct sim_estimate less = {.value = -c->criticality.value,
                                          .low = -c->criticality.high,
                                          .high = -c->criticality.low,
                                          .is_known = c->criticality.is_known};
        char starts[64] = "";

        if (!is_sure(less)) {
            continue;
        }
        if (c->trigger_share.value >= LEAST_SHOWN) {
            snprintf(starts, sizeof(starts), "starts %.20s %% of outages",
                     ha_of_100(c->trigger_share).s);
        }
        add_row(&grid, c->name, less, true, starts);
    }
    const bool has_rows = grid.n_rows > 1;

    end_table(out, &grid);
    if (has_rows) {
        fputs("  A part that breaks because of an outage gets a share too.\n", out);
    }
}

/* For models that do not name components: the failures that start outages. */
static void print_triggers(FILE *out, const struct sim_service_result *s)
{
    struct cli_grid grid;

    if (s->n_components == 0 || s->component[0].broken_share.is_known) {
        return;
    }
    begin_table(&grid, "Failures that start outages", "share");
    for (uint32_t i = 0; i < s->n_components && grid.n_rows <= MOST_ROWS; i++) {
        const struct sim_estimate e = s->component[i].trigger_share;

        if (!is_sure(e)) {
            continue;
        }
        add_row(&grid, s->component[i].name, e, false, "");
    }
    end_table(out, &grid);
}

static void print_elasticities(FILE *out, const struct sim_service_result *s)
{
    struct cli_grid grid;

    begin_table(&grid, "If this were 1 % higher", "downtime");
    for (uint32_t i = 0; i < s->n_elasticities && grid.n_rows <= MOST_ROWS; i++) {
        const struct sim_estimate e = s->elasticity[i].unavailability;
        const struct sim_estimate change = ha_scaled(e, 0.01);

        if (!is_sure(change)) {
            continue;
        }
        add_row(&grid, s->elasticity[i].name, change, true, "");
    }
    end_table(out, &grid);
}

void cli_run_inputs(FILE *out, const struct cli_run_view *view)
{
    struct ha_input_range range;
    char text[700];

    ha_input_range(&view->finding, &range);
    if (range.downtime_s.is_known) {
        snprintf(text, sizeof(text),
                 "Failure rates are estimates, and the simulation takes them as exact. "
                 "The real downtime may be %s.",
                 ha_input_range_words(&range).s);
        fputc('\n', out);
        cli_put_folded(out, 2, text);
    }
}

/* "0.1 to 2 1/cluster-yr" */
static void add_input(struct cli_grid *grid, const struct ha_input *input,
                      const struct ha_param_value *value)
{
    char text[200];

    snprintf(text, sizeof(text), "  %s", ha_param_key(input->param));
    cli_grid_row(grid, text);
    snprintf(text, sizeof(text), "%.3g to %.3g", value->lo, value->hi);
    cli_grid_set(grid, 0, text);
    cli_grid_set(grid, 1, ha_param_unit(input->param));
    snprintf(text, sizeof(text), "%s to %s", ha_about(input->at_low_s, 2).s,
             ha_about(input->at_high_s, 2).s);
    cli_grid_set(grid, 2, text);
}

static void print_inputs(FILE *out, const struct cli_run_view *view)
{
    const struct ha_catalog *catalog = &view->finding.target->design.catalog;
    struct ha_input_range range;
    struct cli_grid grid;

    ha_input_range(&view->finding, &range);
    cli_grid_init(&grid, 3);
    grid.title_role = CLI_STRONG;
    grid.label.least = INPUT_WIDTH;
    grid.column[0].is_right = true;
    cli_grid_row(&grid, "Worth finding out");
    cli_grid_set(&grid, 0, "range");
    cli_grid_set(&grid, 2, "downtime a year");
    for (uint32_t i = 0; i < range.n && i < MOST_ROWS; i++) {
        add_input(&grid, &range.input[i], &catalog->value[range.input[i].param]);
    }
    end_table(out, &grid);
    if (range.n > 0) {
        fputs("  Your own incidents narrow these ranges: nines help calibrate\n", out);
    }
}

void cli_run_sensitivity(FILE *out, const struct cli_run_view *view)
{
    const struct sim_service_result *s = ha_focus(&view->finding);

    if (!view->effort->is_sensitivity) {
        return;
    }
    print_inputs(out, view);
    if (s->n_components == 0 && s->n_elasticities == 0) {
        fprintf(out, "\n  Sensitivity unknown: %s.\n",
                s->n_outages > 0 || strcmp(view->finding.result->method, "exact") == 0
                    ? "this method does not give it; use --method crude or biased"
                    : "no outage was seen");
        return;
    }
    print_components(out, s);
    print_triggers(out, s);
    print_elasticities(out, s);
}
