/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Two parameters varied: a cell for each combination, darker with more downtime, with
 * its numbers written in it.
 *
 * The scale covers at least a factor of SPAN, so that differences within the intervals
 * do not look like differences between designs. Cells keep their colours on dark pages.
 */
#include <math.h>
#include <string.h>

#include "plots/sweep_charts.h"

#define SPAN       3.0
#define CELL_PX    56 /* height with three lines of text */
#define FLAT_PX    24 /* with one */
#define MOST_TALL  12 /* rows of that height */
#define TEXT_PX    74 /* least width of a cell with text */
#define LINE_PX    16.0
#define GAP_PX     2.0
#define MOST_NAME  30
#define REFUSED    0xC9CFD6u
#define DARK_TEXT  0x1B1F24u
#define LIGHT_TEXT 0xFEFEFEu

struct map {
    const struct ha_sweep *sweep;
    double least, most;         /* ends of the colour scale */
    double width_px, height_px; /* of a cell */
};

/* From a pale to a dark orange, evenly in the logarithm. */
static unsigned color_of(const struct map *map, double level, unsigned *text)
{
    static const double end[2][3] = {{253, 240, 228}, {140, 45, 4}};
    const double part =
        fmin(fmax(log(level / map->least) / log(map->most / map->least), 0), 1);
    unsigned color = 0;

    for (int i = 0; i < 3; i++) {
        color =
            color << 8 | (unsigned)lround(end[0][i] + part * (end[1][i] - end[0][i]));
    }
    *text = part > 0.55 ? LIGHT_TEXT : DARK_TEXT;
    return color;
}

/* The lines of text of a cell; returns their number. */
static uint32_t write_lines(const struct ha_cell *cell, const struct ha_slo *slo,
                            char line[3][96])
{
    static const char *const verdict[] = {[HA_SLO_MET] = "SLO met",
                                          [HA_SLO_MISSED] = "SLO missed",
                                          [HA_SLO_OPEN] = "SLO undecided"};
    const struct sim_estimate down = ha_scaled(cell->unavailability, cell->year_s);
    uint32_t n = 0;

    if (cell->state < HA_CELL_DONE) {
        snprintf(line[0], sizeof(line[0]), "%s",
                 cell->state == HA_CELL_REFUSED ? "refused" : "");
        return 1;
    }
    snprintf(line[n++], sizeof(line[0]), "%s",
             down.value > 0 ? ha_duration(down).s : "none seen");
    if (cell->changeable_s.is_known) {
        snprintf(line[n++], sizeof(line[0]), "design %s",
                 ha_duration(cell->changeable_s).s);
    }
    if (slo->is_asked) {
        snprintf(line[n++], sizeof(line[0]), "%s", verdict[ha_cell_judge(slo, cell)]);
    }
    return n;
}

static void put_cell(FILE *dat, const struct map *map, uint32_t row, uint32_t column)
{
    const struct ha_cell *cell = ha_sweep_cell(map->sweep, row, column);
    struct plot_chart_level level;
    unsigned text_color = DARK_TEXT;
    unsigned color = REFUSED;
    char line[3][96] = {"", "", ""};
    uint32_t n = write_lines(cell, &map->sweep->slo, line);

    if (plot_cell_level(cell, &level)) {
        color = color_of(map, level.value, &text_color);
    }
    n = map->height_px < CELL_PX ? 1 : n;
    fprintf(dat, "%u %u %u %u", column, row, color, text_color);
    for (uint32_t i = 0; i < 3; i++) {
        fprintf(dat, " %.4f ",
                row + 0.5 + LINE_PX * (i - (n - 1) / 2.0) / map->height_px);
        plot_chart_text(dat, i < n && map->width_px >= TEXT_PX ? line[i] : "");
    }
    fputc('\n', dat);
}

static void put_names(FILE *dat, const struct ha_sweep *sweep)
{
    for (uint32_t k = 0; k < 2; k++) {
        const struct ha_parameter *p = &sweep->space.parameter[k];

        fprintf(dat, "\n\n# %s\n", k == 0 ? "rows" : "columns");
        for (uint32_t i = 0; i < p->values.n; i++) {
            fprintf(dat, "%u ", i);
            plot_chart_text(dat, ha_short(p->shown[i], MOST_NAME).s);
            fputc('\n', dat);
        }
    }
}

static int widest_value(const struct ha_parameter *p)
{
    int longest = 0;

    for (uint32_t i = 0; i < p->values.n; i++) {
        const int width = ha_text_width(ha_short(p->shown[i], MOST_NAME).s);

        longest = width > longest ? width : longest;
    }
    return (int)ceil(longest * CHART_PX_PER_CHAR);
}

static bool find_scale(struct map *map)
{
    map->least = HUGE_VAL;
    map->most = 0;
    for (uint32_t i = 0; i < map->sweep->cells.n; i++) {
        struct plot_chart_level level;

        if (plot_cell_level(&map->sweep->cells.cell[i], &level)) {
            map->least = fmin(map->least, level.value);
            map->most = fmax(map->most, level.value);
        }
    }
    map->most = fmax(map->most, SPAN * map->least);
    return map->least < HUGE_VAL;
}

/* Cells without text need the ends of the colour scale. */
static void explain(const struct map *map, struct plot_chart *chart)
{
    const size_t used = strlen(chart->subline);
    char *end = chart->subline + used;

    if (map->width_px >= TEXT_PX) {
        snprintf(end, sizeof(chart->subline) - used,
                 "  ·  darker: more downtime; design: the part that it can change");
    } else {
        snprintf(end, sizeof(chart->subline) - used, "  ·  pale: %.40s, dark: %.40s",
                 ha_about(map->least * SIM_YEAR_S, 2).s,
                 ha_about(map->most * SIM_YEAR_S, 2).s);
    }
}

bool plot_heat_map(const void *subject, struct plot_chart *chart, FILE *gp, FILE *dat)
{
    const struct ha_sweep *sweep = ((const struct plot_sweep *)subject)->sweep;
    const struct ha_parameter *p = sweep->space.parameter;
    struct map map = {.sweep = sweep,
                      .height_px = p[0].values.n <= MOST_TALL ? CELL_PX : FLAT_PX};

    if (!find_scale(&map) || !plot_sweep_headline(sweep, chart)) {
        return false;
    }
    chart->left = widest_value(&p[0]) + 30;
    chart->right = 16;
    chart->top = 112;
    chart->bottom = 16;
    chart->height =
        chart->top + chart->bottom + (int)map.height_px * (int)p[0].values.n;
    map.width_px = (double)(chart->width - chart->left - chart->right) / p[1].values.n;
    explain(&map, chart);
    snprintf(chart->note, sizeof(chart->note), "%.36s  \\  %.36s",
             ha_short(p[0].name, MOST_NAME).s, ha_short(p[1].name, MOST_NAME).s);
    fprintf(gp, "rows = %u\ncolumns = %u\ngap_x = %.4f\ngap_y = %.4f\n", p[0].values.n,
            p[1].values.n, GAP_PX / 2 / map.width_px, GAP_PX / 2 / map.height_px);
    fprintf(gp, "every = %.0f\n", ceil((widest_value(&p[1]) + 10) / map.width_px));
    fputs("# column row colour text-colour, then height and text of three lines\n",
          dat);
    for (uint32_t row = 0; row < p[0].values.n; row++) {
        for (uint32_t column = 0; column < p[1].values.n; column++) {
            put_cell(dat, &map, row, column);
        }
    }
    put_names(dat, sweep);
    return true;
}
