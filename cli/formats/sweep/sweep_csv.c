/* SPDX-License-Identifier: GPL-3.0-or-later */
/* One row for each cell, with a column for each parameter and each measure, as
 * spreadsheets and data frames want it. An unknown number is empty. */
#include "cli/formats/sweep/sweep_formats.h"

static void put_estimate(FILE *out, struct sim_estimate e, double factor)
{
    const double number[] = {e.value, e.low, e.high};

    for (size_t i = 0; i < 3; i++) {
        fputc(',', out);
        if (e.is_known) {
            cli_csv_number(out, number[i] * factor);
        }
    }
}

static void put_cell(FILE *out, const struct cli_sweep_view *v, const struct ha_cell *c)
{
    fprintf(out, ",%s", cli_cell_state(c));
    put_estimate(out, c->unavailability, c->year_s / 60);
    put_estimate(out, c->changeable_s, 1.0 / 60);
    put_estimate(out, c->outages_per_year, 1);
    put_estimate(out, c->slo_met_share, 1);
    fprintf(out, ",%s,", cli_cell_verdict(v, c));
    if (c->has_cost) {
        cli_csv_number(out, c->cost_usd_month);
    }
    fputc(',', out);
    cli_csv_text(out, c->cause);
    fputc(',', out);
    cli_csv_text(out, c->why);
    fputs("\r\n", out);
}

void cli_sweep_csv(FILE *out, const struct cli_sweep_view *v)
{
    const struct ha_sweep *sweep = v->sweep;

    for (uint32_t i = 0; i < sweep->space.n; i++) {
        fputs(i > 0 ? "," : "", out);
        cli_csv_text(out, sweep->space.parameter[i].name);
    }
    fputs(",state,downtime_min_per_year,downtime_low,downtime_high,"
          "changeable_min_per_year,changeable_low,changeable_high,"
          "outages_per_year,outages_low,outages_high,"
          "slo_met_share,slo_met_low,slo_met_high,verdict,cost_usd_per_month,"
          "largest_changeable_cause,why\r\n",
          out);
    for (uint32_t i = 0; i < sweep->cells.n; i++) {
        for (uint32_t k = 0; k < sweep->space.n; k++) {
            fputs(k > 0 ? "," : "", out);
            cli_csv_text(out, ha_sweep_value(sweep, i, k));
        }
        put_cell(out, v, &sweep->cells.cell[i]);
    }
}
