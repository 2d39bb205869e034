/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * What `nines run` adds when asked. `-o wide`: one row per service with all measures,
 * and how the result was found, in the layout of kubectl: upper-case heads, no boxes,
 * two spaces between columns. `--verbose`: the method, and what was set in vain.
 */
#include "cli/formats/formats.h"
#include "cli/formats/grid.h"
#include "models/readers/chart/no_effect.h"
#include "models/text/estimate_text.h"

static const char *estimate_text(struct ha_text *text, struct sim_estimate e,
                                 struct ha_text value, struct ha_text interval)
{
    if (!e.is_known) {
        snprintf(text->s, sizeof(text->s), "-");
    } else if (e.low == e.high) {
        *text = value;
    } else {
        snprintf(text->s, sizeof(text->s), "%.30s (%.45s)", value.s, interval.s);
    }
    return text->s;
}

static void add_duration(struct cli_grid *grid, uint32_t column, struct sim_estimate e)
{
    struct ha_text text;

    cli_grid_set(grid, column,
                 estimate_text(&text, e, ha_duration(e), ha_duration_interval(e)));
}

static void add_service(struct cli_grid *grid, const struct sim_result *r,
                        const struct sim_service_result *s)
{
    const struct sim_estimate rate = s->outages_per_year;
    const struct sim_estimate met = s->slo_met_share;
    struct ha_text text;
    double years;

    cli_grid_row(grid, s->name);
    if (ha_none_seen(r, s, &years)) {
        snprintf(text.s, sizeof(text.s), "over %.60s",
                 ha_availability(s->unavailability.high).s);
        cli_grid_set(grid, 0, text.s);
        cli_grid_set(grid, 1, "none seen");
        return;
    }
    cli_grid_set(grid, 0, ha_availability(s->unavailability.value).s);
    add_duration(grid, 1, ha_downtime_s(r, s->unavailability));
    cli_grid_set(
        grid, 2,
        estimate_text(&text, rate, ha_frequency(rate), ha_frequency_interval(rate)));
    add_duration(grid, 3, s->mean_outage_s);
    cli_grid_set(grid, 4,
                 estimate_text(&text, met, ha_of_100(met), ha_of_100_interval(met)));
    add_duration(grid, 5, ha_downtime_s(r, s->failed_share));
    add_duration(grid, 6, s->mttff_s);
}

void cli_run_wide(FILE *out, const struct ha_finding *finding)
{
    static const char *const head[] = {
        "AVAILABILITY", "DOWNTIME/YR",        "OUTAGES/YR",          "MEAN OUTAGE",
        "SLO MET, %",   "FAILED REQUESTS/YR", "TIME TO FIRST OUTAGE"};
    const uint32_t n = sizeof(head) / sizeof(head[0]);
    const struct sim_result *r = finding->result;
    struct cli_grid grid;

    cli_grid_init(&grid, n);
    cli_grid_row(&grid, "SERVICE");
    for (uint32_t m = 0; m < n; m++) {
        cli_grid_set(&grid, m, head[m]);
    }
    for (uint32_t i = 0; i < r->n_services; i++) {
        add_service(&grid, r, &r->service[i]);
    }
    fputc('\n', out);
    cli_grid_print(out, &grid, 2, CLI_GRID_WHOLE);
    cli_grid_release(&grid);
    fprintf(out, "\n  method %s: %s\n", r->method, r->reason);
    fprintf(out, "  %s replications, %s events\n",
            ha_count((double)r->n_replications).s, ha_count((double)r->n_events).s);
}

/* What the user set in vain. */
static void print_no_effect(FILE *out, const struct ha_target *target)
{
    const struct ha_no_effect *row = NULL;

    if (!target->has_design) {
        return;
    }
    while (row = ha_no_effect_next(&target->design, row), row != NULL) {
        fprintf(out, "\n  No effect here: %s: %s.", row->path, row->why);
    }
    fputc('\n', out);
}

void cli_run_verbose(FILE *out, const struct ha_finding *finding)
{
    if (finding->result->reason[0] != '\0') {
        fprintf(out, "\n  Method: %s.\n", finding->result->reason);
    }
    print_no_effect(out, finding->target);
}
