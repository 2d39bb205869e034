/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * `nines.sweep/v1`: cells in the order of the values, the last parameter fastest. It
 * has no times, so a sweep that was interrupted and went on ends with equal bytes.
 *
 * When memory runs out, a part is NULL, and so is all that contains it. cli_tree_write
 * then ends the process.
 */
#include <math.h>

#include "cli/formats/json_tree.h"
#include "cli/formats/sweep/sweep_formats.h"
#include "models/text/version.h"

#define CONFIDENCE 0.95 /* of sim_study_default */

static json_t *number(double value)
{
    return isfinite(value) ? json_real(value) : json_null();
}

static json_t *estimate(struct sim_estimate e, double factor)
{
    return e.is_known
               ? json_pack("{s:o, s:o, s:o, s:f}", "estimate", number(e.value * factor),
                           "low", number(e.low * factor), "high",
                           number(e.high * factor), "confidence", CONFIDENCE)
               : json_null();
}

/* Appends an item. The array becomes NULL when that fails. */
static void append(json_t **array, json_t *item)
{
    if (json_array_append_new(*array, item) != 0) {
        json_decref(*array);
        *array = NULL;
    }
}

static json_t *values_json(const struct ha_sweep *sweep, uint32_t cell)
{
    json_t *list = json_array();

    for (uint32_t i = 0; i < sweep->space.n; i++) {
        append(&list, cli_tree_text(ha_sweep_value(sweep, cell, i)));
    }
    return list;
}

static json_t *text_or_null(const char *text)
{
    return text[0] != '\0' ? cli_tree_text(text) : json_null();
}

static json_t *cell_json(const struct cli_sweep_view *v, uint32_t cell)
{
    const struct ha_cell *c = &v->sweep->cells.cell[cell];

    return json_pack(
        "{s:o, s:s, s:o, s:o, s:o, s:o, s:o, s:o, s:o, s:o, s:o, s:o, s:b, s:o}",
        "values", values_json(v->sweep, cell), "state", cli_cell_state(c), "why",
        text_or_null(c->why), "downtime_min_per_year",
        estimate(c->unavailability, c->year_s / 60), "changeable_min_per_year",
        estimate(c->changeable_s, 1.0 / 60), "outages_per_year",
        estimate(c->outages_per_year, 1), "slo_met_share",
        estimate(c->slo_met_share, 1), "verdict", text_or_null(cli_cell_verdict(v, c)),
        "cost_usd_per_month", c->has_cost ? number(c->cost_usd_month) : json_null(),
        "largest_changeable_cause", text_or_null(c->cause), "method",
        text_or_null(c->method), "simulated_years",
        c->state >= HA_CELL_DONE ? number(c->simulated_years) : json_null(), "partial",
        c->is_partial, "note", text_or_null(c->note));
}

static json_t *parameters_json(const struct ha_sweep *sweep)
{
    json_t *list = json_array();

    for (uint32_t i = 0; i < sweep->space.n; i++) {
        const struct ha_parameter *p = &sweep->space.parameter[i];
        json_t *values = json_array();

        for (uint32_t k = 0; k < p->values.n; k++) {
            append(&values, cli_tree_text(p->shown[k]));
        }
        json_array_append_new(
            list,
            json_pack("{s:o, s:o}", "name", cli_tree_text(p->name), "values", values));
    }
    return list;
}

void cli_sweep_json(FILE *out, enum cli_format format, const struct cli_sweep_view *v)
{
    const struct ha_sweep *sweep = v->sweep;
    const struct ha_slo *slo = &v->effort->slo;
    json_t *cells = json_array();
    json_t *object;

    for (uint32_t i = 0; i < sweep->cells.n; i++) {
        append(&cells, cell_json(v, i));
    }
    object = json_pack(
        "{s:s, s:s, s:I, s:{s:o, s:o}, s:o, s:{s:b, s:f, s:f}, s:o, s:o}", "schema",
        "nines.sweep/v1", "version", HA_VERSION, "seed", (json_int_t)v->effort->seed,
        "design", "name", cli_tree_text(sweep->design->name), "about",
        cli_tree_text(sweep->about), "service", cli_tree_text(v->service), "slo",
        "asked", slo->is_asked, "target", slo->target, "sure", slo->sure, "parameters",
        parameters_json(sweep), "cells", cells);
    cli_tree_write(out, object, format);
    json_decref(object);
}
