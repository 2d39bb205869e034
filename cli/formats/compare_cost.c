/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Monthly cost of the designs in a comparison, and the price of each minute of downtime
 * saved. Designs on equal hosts differ in the cost of their pods and volumes. When the
 * hosts differ, the costs of whole hosts are compared.
 */
#include <math.h>

#include "cli/formats/formats.h"
#include "cli/formats/grid.h"
#include "models/text/estimate_text.h"

#define LEAST_USD 0.005 /* smaller differences count as equal */

static bool all_known(const struct ha_comparison *c)
{
    for (uint32_t i = 0; i < c->n; i++) {
        if (!c->finding[i].target->cost.is_known) {
            return false;
        }
    }
    return true;
}

/* A control plane on its own machines has no host besides them. */
static bool has_host(const struct ha_finding *finding)
{
    return !finding->target->design.vcluster.is_standalone;
}

static bool hosts_differ(const struct ha_finding *a, const struct ha_finding *b)
{
    return (has_host(a) || has_host(b)) &&
           fabs(a->target->cost.host - b->target->cost.host) >= LEAST_USD;
}

void cli_compare_cost_rows(struct cli_grid *grid, const struct ha_comparison *c)
{
    if (!all_known(c)) {
        return;
    }
    cli_grid_row(grid, "Cost per month");
    for (uint32_t i = 0; i < c->n; i++) {
        cli_grid_set(grid, i, ha_money(ha_cost_own(&c->finding[i].target->cost)).s);
    }
    for (uint32_t i = 0; i < c->n; i++) {
        if (!has_host(&c->finding[i])) {
            return;
        }
    }
    cli_grid_row(grid, "  whole host");
    for (uint32_t i = 0; i < c->n; i++) {
        cli_grid_set(grid, i, ha_money(c->finding[i].target->cost.host).s);
    }
}

/* A sentence about two designs; false when they cost the same. */
static bool print_one(FILE *out, const struct ha_comparison *c,
                      const struct ha_difference *d, bool is_first)
{
    const struct ha_finding *a = &c->finding[d->a];
    const struct ha_finding *b = &c->finding[d->b];
    const bool by_host = hosts_differ(a, b);
    const double more =
        by_host ? b->target->cost.host + b->target->cost.outside -
                      a->target->cost.host - a->target->cost.outside
                : ha_cost_own(&b->target->cost) - ha_cost_own(&a->target->cost);
    const double saved_s =
        (ha_focus(a)->unavailability.value - ha_focus(b)->unavailability.value) *
        b->result->year_s;

    if (fabs(more) < LEAST_USD) {
        return false;
    }
    fputs(is_first ? "\n" : "", out);
    fprintf(out, "%s would cost %s a month %s than %s%s", b->target->name,
            ha_money(fabs(more)).s, more > 0 ? "more" : "less", a->target->name,
            by_host ? " (whole hosts)" : "");
    if (d->found.verdict == SIM_VERDICT_NONE_SHOWN) {
        fputs(", and no difference in downtime is shown.\n", out);
        return true;
    }
    fprintf(out, " and have %s %s downtime a year", ha_about(fabs(saved_s), 2).s,
            saved_s > 0 ? "less" : "more");
    if (more > 0 && saved_s > 0 && !by_host) {
        fprintf(out, ": each minute avoided costs %s",
                ha_money(12 * more / (saved_s / 60)).s);
    }
    fputs(".\n", out);
    return true;
}

void cli_compare_cost_words(FILE *out, const struct ha_comparison *c)
{
    uint32_t n_printed = 0;

    for (uint32_t i = 0; all_known(c) && i < c->n_differences; i++) {
        n_printed += print_one(out, c, &c->difference[i], n_printed == 0);
    }
}
