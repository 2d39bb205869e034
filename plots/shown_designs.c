/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plots/shown_designs.h"

#include <string.h>

#define MOST_NAME 44 /* columns of a name in a headline */

/* Rows of a lower rank are chosen first. */
static int rank_of(const struct plot_designs *d, uint32_t i)
{
    const struct ha_advice *a = d->advice;

    if (&a->row[i] == d->advised || &a->row[i] == d->before) {
        return 0;
    }
    for (uint32_t k = 0; k < a->n; k++) {
        if (a->row[k].is_fixed && a->row[k].written == i) {
            return 2;
        }
    }
    return 1;
}

struct plot_designs plot_designs_choose(const struct ha_advice *a, uint32_t most)
{
    struct plot_designs d = {.advice = a,
                             .advised = &a->row[a->chosen],
                             .before = &a->row[a->keeps ? a->today : 0]};
    uint32_t room[3] = {0}; /* by rank */

    for (uint32_t i = 0; i < a->n; i++) {
        room[rank_of(&d, i)]++;
    }
    for (int rank = 0; rank < 3; rank++) {
        room[rank] = room[rank] < most ? room[rank] : most;
        most -= room[rank];
    }
    for (uint32_t i = 0; i < a->n; i++) {
        if (room[rank_of(&d, i)] > 0) {
            room[rank_of(&d, i)]--;
            d.row[d.n++] = &a->row[i];
        }
    }
    return d;
}

void plot_designs_subline(const struct plot_designs *d, struct plot_chart *chart,
                          const char *text)
{
    char line[800];

    snprintf(line, sizeof(line), "%s %u of the %u options are shown.", text, d->n,
             d->advice->n);
    plot_subline(chart, d->n < d->advice->n ? line : text);
}

struct plot_row plot_design_row(const struct plot_designs *d,
                                const struct ha_advice_row *row)
{
    const bool is_advised = row == d->advised && d->advice->n > 1;

    return (struct plot_row){.name = plot_words("%s%s%s", ha_short(row->design, 60).s,
                                                row->is_fixed ? ", fixed" : "",
                                                is_advised ? " (advised)" : ""),
                             .is_bold = is_advised};
}

struct ha_name plot_design_words(const struct ha_advice_row *row)
{
    const bool is_list =
        strpbrk(row->design, ",:") != NULL; /* "replicas: 1, zones: 3" */

    return plot_words("%s%s%s%s", is_list ? "“" : "",
                      ha_short(row->design, MOST_NAME).s, is_list ? "”" : "",
                      row->is_fixed ? " (fixed)" : "");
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
    return downtime_s.value > 0 ? ha_duration(downtime_s)
                                : (struct ha_text){"none seen"};
}
