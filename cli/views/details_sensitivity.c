/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The section that `nines run --sensitivity` adds. It shows:
 *
 *   - which rates and durations are worth finding out: the downtime at both ends of the
 *     range of each
 *   - for components: how much downtime would disappear if they never failed
 *   - for rates and durations: how much the downtime changes when they are 1 % higher
 *
 * These tables show only effects whose sign is certain, the largest first. JSON has all
 * of them, with all measures.
 */
#include <math.h>
#include <string.h>

#include "cli/views/details.h"
#include "models/advice/closing/listed_rows.h"
#include "models/inputs/input_amounts.h"

#define MOST_ROWS   8
#define LEAST_SHOWN 1e-4 /* of the downtime: smaller effects are not worth a row */

/* A table of a value in per cent, its interval and a remark. */
static void begin_effects(struct cli_document *doc, const char *title, const char *what)
{
    cli_block(doc, CLI_TABLE);
    doc->last->column[0].least = 42;
    doc->last->column[1] = (struct cli_column){.least = 8, .is_right = true};
    doc->last->column[2].least = 18;
    cli_row(doc, title)->role = CLI_STRONG;
    cli_cell(doc, "%s", what);
}

/* Adds a row if the sign of the effect is certain and the table has room. Increases get
 * a plus sign when `is_change`. Returns whether it did. */
static bool add_effect(struct cli_document *doc, const char *name,
                       struct sim_estimate e, bool is_change)
{
    if (!(e.is_known && (e.low > 0 || e.high < 0) && fabs(e.value) >= LEAST_SHOWN) ||
        doc->last->n_rows > MOST_ROWS) {
        return false;
    }
    const double step = ha_step(100 * e.value, 100 * ha_half_width(e));

    cli_item(doc, "  %s", ha_short(name, 60).s);
    cli_cell(doc, "%s%s%%", is_change && e.value > 0 ? "+" : "",
             ha_rounded(100 * e.value, step).s);
    cli_cell(doc, "%s to %s%%", ha_rounded(100 * e.low, step).s,
             ha_rounded(100 * e.high, step).s)
        ->role = CLI_QUIET;
    return true;
}

/* If a component never failed, downtime would shrink by its criticality. */
static void add_components(struct cli_document *doc, const struct sim_service_result *s)
{
    begin_effects(doc, "If this never failed", "downtime");
    for (uint32_t i = 0; i < s->n_components; i++) {
        const struct sim_component_result *c = &s->component[i];
        const struct sim_estimate less = {-c->criticality.value, -c->criticality.high,
                                          -c->criticality.low, c->criticality.is_known};

        if (add_effect(doc, c->name, less, true) &&
            c->trigger_share.value >= LEAST_SHOWN) {
            cli_cell(doc, "starts %s%% of outages", ha_of_100(c->trigger_share).s)
                ->role = CLI_QUIET;
        }
    }
    if (doc->last->n_rows > 1) {
        cli_below(doc, "A part that breaks because of an outage gets a share too.");
    }
    /* Models that do not name components know the failures that start outages. */
    if (s->n_components > 0 && !s->component[0].broken_share.is_known) {
        begin_effects(doc, "Failures that start outages", "share");
        for (uint32_t i = 0; i < s->n_components; i++) {
            add_effect(doc, s->component[i].name, s->component[i].trigger_share, false);
        }
    }
}

static void add_inputs(struct cli_document *doc, const struct ha_finding *finding)
{
    struct ha_input_range range;

    ha_input_range(finding, &range);
    cli_table(doc, "Worth measuring", "range", "", "downtime per year");
    doc->last->row->cell->span->role = CLI_STRONG;
    doc->last->column[0].least = 32;
    doc->last->column[1].is_right = true;
    for (uint32_t i = 0; i < range.n && i < MOST_ROWS; i++) {
        const struct ha_input *input = &range.input[i];
        const struct ha_param_value *value =
            &finding->target->design.catalog.value[input->param];

        cli_item(doc, "  %s", ha_param_key(input->param));
        if (doc->is_page) {
            cli_cell(doc, "%s", ha_input_span(input->param, value->lo, value->hi).s);
            cli_cell(doc, "%s", "");
        } else {
            cli_cell(doc, "%.3g to %.3g", value->lo, value->hi);
            cli_cell(doc, "%s", ha_param_unit(input->param));
        }
        cli_cell(doc, "%s to %s", ha_about(input->at_low_s, 2).s,
                 ha_about(input->at_high_s, 2).s);
    }
    if (range.n > 0) {
        cli_below(doc, "Your own incidents narrow these ranges: nines help calibrate");
    }
}

void cli_details_sensitivity(struct cli_document *doc,
                             const struct cli_details *details)
{
    const struct ha_closed_answer *a = details->decision->answer;
    const struct ha_finding *finding =
        &ha_source_row(details->decision, a->asked)->finding;
    const struct sim_service_result *s = ha_focus(finding);

    if (!details->effort->is_sensitivity) {
        return;
    }
    if (a->n_rows > 1) {
        cli_paragraph(doc, "These figures are for %s, without fixes.", a->asked->name);
    }
    if (ha_regions_of(finding->target->model) != NULL) {
        cli_paragraph(doc,
                      "--sensitivity has no effect with regions: use nines sweep.");
        return;
    }
    add_inputs(doc, finding);
    if (s->n_components == 0 && s->n_elasticities == 0) {
        cli_paragraph(doc, "Sensitivity unknown: %s.",
                      s->n_outages > 0 || strcmp(finding->result->method, "exact") == 0
                          ? "this method does not give it; use --method crude or biased"
                          : "no outage was seen");
        return;
    }
    add_components(doc, s);
    begin_effects(doc, "If this were 1% higher", "downtime");
    for (uint32_t i = 0; i < s->n_elasticities; i++) {
        add_effect(doc, s->elasticity[i].name,
                   ha_scaled(s->elasticity[i].unavailability, 0.01), true);
    }
}
