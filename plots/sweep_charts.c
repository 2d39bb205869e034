/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the two charts of a sweep share. */
#include "plots/sweep_charts.h"

#include <math.h>

#define NAME_WIDTH 30 /* columns of "PATH=VALUE" in a headline */

int plot_sweep_draw(const struct plot_sweep *subject, const char *dir,
                    struct sim_err *err)
{
    const bool is_line = subject->sweep->space.n == 1;
    struct plot_chart chart = {.name = is_line ? "sweep_line" : "heat_map",
                               .width = CHART_WIDTH};
    const int rc = plot_style_write(dir, err);

    snprintf(chart.subline, sizeof(chart.subline), "%s", subject->subline);
    return rc == 0 ? plot_chart_draw(&chart, is_line ? plot_sweep_line : plot_heat_map,
                                     subject, dir, err)
                   : rc;
}

bool plot_cell_level(const struct ha_cell *cell, struct plot_chart_level *level)
{
    const struct sim_estimate u = cell->unavailability;

    if (cell->state < HA_CELL_DONE || !u.is_known) {
        return false;
    }
    *level =
        (struct plot_chart_level){u.value, fmax(u.low, u.value / 10),
                                  fmin(fmax(u.high, CHART_LEAST_U), 1), !(u.value > 0)};
    if (level->is_limit) {
        level->value = level->low = level->high;
    }
    return true;
}

/* "49 min with replicas=5 zones=3" */
static void put_extreme(char *text, size_t size, const struct ha_sweep *sweep,
                        uint32_t cell)
{
    const struct ha_cell *c = &sweep->cells.cell[cell];
    const struct sim_estimate down = ha_scaled(c->unavailability, c->year_s);
    size_t used = (size_t)snprintf(text, size, "%s with",
                                   down.value > 0 ? ha_duration(down).s : "none seen");

    for (uint32_t i = 0; i < sweep->space.n && used < size; i++) {
        char pair[512];

        snprintf(pair, sizeof(pair), "%.250s=%.250s", sweep->space.parameter[i].name,
                 ha_sweep_value(sweep, cell, i));
        used += (size_t)snprintf(text + used, size - used, " %s",
                                 ha_short(pair, NAME_WIDTH).s);
    }
}

bool plot_sweep_headline(const struct ha_sweep *sweep, struct plot_chart *chart)
{
    struct plot_chart_level least = {.value = HUGE_VAL};
    struct plot_chart_level most = {.value = 0};
    struct plot_chart_level level;
    uint32_t best = 0;
    uint32_t worst = 0;
    char text[2][350];

    for (uint32_t i = 0; i < sweep->cells.n; i++) {
        if (plot_cell_level(&sweep->cells.cell[i], &level)) {
            best = level.value < least.value ? i : best;
            least = level.value < least.value ? level : least;
            worst = level.value > most.value ? i : worst;
            most = level.value > most.value ? level : most;
        }
    }
    if (!(most.value > 0)) {
        return false;
    }
    if (least.high >= most.low) {
        snprintf(chart->headline, sizeof(chart->headline),
                 "No difference in downtime shown between these designs");
        return true;
    }
    put_extreme(text[0], sizeof(text[0]), sweep, best);
    put_extreme(text[1], sizeof(text[1]), sweep, worst);
    snprintf(chart->headline, sizeof(chart->headline), "Downtime a year: %s, %s",
             text[0], text[1]);
    return true;
}
