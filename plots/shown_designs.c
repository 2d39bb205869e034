/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plots/shown_designs.h"

#include <math.h>
#include <string.h>

#define MOST_NAME 44 /* columns of a name in a headline */

/* The advised row and what the user has are always shown. */
struct plot_designs plot_designs_choose(const struct ha_advice *a, uint32_t most)
{
    struct plot_designs d = {
        .advice = a, .advised = &a->row[a->chosen], .before = &a->row[a->start]};
    uint32_t room = most - 1 - (d.before != d.advised);

    for (const struct ha_advice_row *row = a->row; row < a->row + a->n; row++) {
        const bool is_needed = row == d.advised || row == d.before;

        d.n_all += !row->is_aside;
        d.n_unreliable += !row->is_aside && row->is_unreliable;
        if (is_needed || (room > 0 && !row->is_aside && !row->is_unreliable)) {
            room -= !is_needed;
            d.row[d.n++] = row;
        }
    }
    return d;
}

void plot_designs_subline(const struct plot_designs *d, struct plot_chart *chart,
                          const char *text)
{
    char line[800];

    snprintf(line, sizeof(line), "%s %u of the %u options are shown%s.", text, d->n,
             d->n_all,
             d->n_unreliable > 0 ? "; unreliable estimates are left out" : "");
    plot_subline(chart, d->n < d->n_all ? line : text);
}

struct plot_row plot_design_row(const struct plot_designs *d,
                                const struct ha_advice_row *row)
{
    const bool is_advised = row == d->advised && d->advice->n > 1;

    return (struct plot_row){.name = plot_words("%s%s%s", ha_short(row->title, 60).s,
                                                row->is_fixed ? " + fixes" : "",
                                                is_advised ? " (advised)" : ""),
                             .is_bold = is_advised};
}

struct ha_name plot_design_words(const struct ha_advice_row *row)
{
    const bool is_list =
        strpbrk(row->title, ",:") != NULL; /* "replicas: 1, zones: 3" */

    return plot_words("%s%s%s%s", is_list ? "“" : "", ha_short(row->title, MOST_NAME).s,
                      is_list ? "”" : "", row->is_fixed ? " and the fixes" : "");
}

struct ha_name plot_design_against(const struct ha_advice_row *row,
                                   const struct ha_advice_row *other)
{
    if (row != other && row->written == other->written) {
        return plot_words("%s", row->is_fixed ? "with the fixes" : "as written");
    }
    return plot_words("with %s", plot_design_words(row).s);
}

unsigned plot_verdict_color(const struct ha_advice_row *row)
{
    return row->verdict == HA_SLO_MISSED ? CHART_BAD_INK : CHART_INK;
}

struct ha_text plot_downtime_words(struct sim_estimate downtime_s)
{
    return downtime_s.value > 0 ? ha_about(downtime_s.value, 2)
                                : (struct ha_text){"none seen"};
}

struct ha_name plot_price_words(double usd_month, bool is_known)
{
    if (!is_known || fabs(usd_month) < HA_LEAST_USD) {
        return plot_words("%s", is_known ? "free" : "price unknown");
    }
    return plot_words("%s a month %s", ha_money(fabs(usd_month)).s,
                      usd_month > 0 ? "more" : "less");
}
