/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * One parameter varied: a row for each value, with the downtime a year and its
 * interval. The green dots are the part of the downtime that the design can change.
 * Without them, seven minutes saved look small beside 47 that no design changes.
 */
#include <math.h>

#include "plots/sweep_charts.h"
#include "plots/time_axis.h"

#define ROW_PX    34
#define MOST_NAME 40

static void put_value(FILE *dat, struct sim_estimate e)
{
    if (e.is_known && e.value > 0) {
        fprintf(dat, " %.9g %.9g %.9g", e.value, fmax(e.low, e.value / 10), e.high);
    } else {
        fputs(" NaN NaN NaN", dat);
    }
}

/* "49.4 min  (47.4-51.5)  SLO missed" */
static void cell_words(const struct ha_cell *cell, const struct ha_slo *slo, char *text,
                       size_t size)
{
    static const char *const verdict[] = {[HA_SLO_MET] = "  SLO met",
                                          [HA_SLO_MISSED] = "  SLO missed",
                                          [HA_SLO_OPEN] = ""};
    const struct sim_estimate down = ha_scaled(cell->unavailability, cell->year_s);

    if (cell->state < HA_CELL_DONE) {
        snprintf(text, size, "%s", cell->state == HA_CELL_REFUSED ? "refused" : "");
    } else if (!(down.value > 0)) {
        snprintf(text, size, "none seen, below %s", ha_about(down.high, 2).s);
    } else {
        snprintf(text, size, "%s  (%s)%s", ha_duration(down).s,
                 ha_duration_range(down).s,
                 slo->is_asked ? verdict[ha_cell_judge(slo, cell)] : "");
    }
}

static void put_row(FILE *dat, const struct ha_sweep *sweep, uint32_t i)
{
    const struct ha_cell *cell = ha_sweep_cell(sweep, i, 0);
    const struct ha_slo *slo = &sweep->slo;
    struct plot_chart_level level;
    char text[320];

    fprintf(dat, "%u", i + 1);
    if (plot_cell_level(cell, &level)) {
        fprintf(dat, " %.9g %.9g %.9g %d %d", level.value, level.low, level.high,
                level.is_limit,
                slo->is_asked && ha_cell_judge(slo, cell) == HA_SLO_MISSED);
        put_value(dat, ha_scaled(cell->changeable_s, 1 / cell->year_s));
    } else {
        fputs(" NaN NaN NaN 0 0 NaN NaN NaN", dat);
    }
    fputc(' ', dat);
    plot_chart_text(dat, ha_short(sweep->space.parameter[0].shown[i], MOST_NAME).s);
    fputc(' ', dat);
    cell_words(cell, slo, text, sizeof(text));
    plot_chart_text(dat, text);
    fputc('\n', dat);
}

/* Margins for the values of the parameter on the left and the texts on the right. */
static void set_margins(const struct ha_sweep *sweep, struct plot_chart *chart)
{
    const struct ha_parameter *p = &sweep->space.parameter[0];
    int left = ha_text_width(ha_short(p->name, MOST_NAME).s);
    int right = 0;

    for (uint32_t i = 0; i < p->values.n; i++) {
        const int width = ha_text_width(ha_short(p->shown[i], MOST_NAME).s);
        char text[320];

        cell_words(ha_sweep_cell(sweep, i, 0), &sweep->slo, text, sizeof(text));
        left = width > left ? width : left;
        right = ha_text_width(text) > right ? ha_text_width(text) : right;
    }
    chart->left = (int)ceil(left * CHART_PX_PER_CHAR) + 30;
    chart->right = (int)ceil(right * CHART_PX_PER_CHAR) + 16;
}

static bool find_range(const struct ha_sweep *sweep, double *least, double *most,
                       double *year_s)
{
    *least = HUGE_VAL;
    *most = 0;
    for (uint32_t i = 0; i < sweep->cells.n; i++) {
        const struct ha_cell *cell = &sweep->cells.cell[i];
        struct plot_chart_level level;

        if (!plot_cell_level(cell, &level)) {
            continue;
        }
        *year_s = cell->year_s;
        *least = fmin(*least, level.low);
        *most = fmax(*most, level.high);
        if (cell->changeable_s.is_known && cell->changeable_s.value > 0) {
            *least = fmin(*least,
                          fmax(cell->changeable_s.low, cell->changeable_s.value / 10) /
                              cell->year_s);
        }
    }
    return *most > 0;
}

bool plot_sweep_line(const void *subject, struct plot_chart *chart, FILE *gp, FILE *dat)
{
    const struct ha_sweep *sweep = ((const struct plot_sweep *)subject)->sweep;
    const struct ha_parameter *p = &sweep->space.parameter[0];
    struct plot_axis axis;
    double least;
    double most;
    double year_s = 1;

    if (!find_range(sweep, &least, &most, &year_s) ||
        !plot_sweep_headline(sweep, chart)) {
        return false;
    }
    set_margins(sweep, chart);
    chart->top = 92;
    chart->bottom = 52;
    chart->height = chart->top + chart->bottom + ROW_PX * (int)p->values.n;
    snprintf(chart->note, sizeof(chart->note), "%.79s", ha_short(p->name, MOST_NAME).s);
    axis = plot_axis_for(least, most);
    fprintf(gp, "rows = %u\n", p->values.n);
    plot_axis_put(gp, &axis, year_s, chart->width - chart->left - chart->right);
    fputs("# row unavailability low high is_limit is_bad changeable low high value "
          "text\n",
          dat);
    for (uint32_t i = 0; i < p->values.n; i++) {
        put_row(dat, sweep, i);
    }
    return true;
}
