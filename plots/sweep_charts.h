/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The chart of a sweep: sweep_line for one parameter, heat_map for two. Each is written
 * as SVG and PNG, with its gnuplot file and data.
 */
#ifndef PLOT_SWEEP_CHARTS_H
#define PLOT_SWEEP_CHARTS_H

#include "models/variants/sweep.h"
#include "plots/draw_charts.h"

struct plot_sweep {
    const struct ha_sweep *sweep;
    const char *subline; /* service, seed, precision */
};

/* Draws the chart into the directory, see plot_charts_prepare. Errors: as
 * plot_charts_draw. */
int plot_sweep_draw(const struct plot_sweep *subject, const char *dir,
                    struct sim_err *err);

/* Fill the charts (plot_chart_fill); the subject is a struct plot_sweep. */
bool plot_sweep_line(const void *subject, struct plot_chart *chart, FILE *gp,
                     FILE *dat);
bool plot_heat_map(const void *subject, struct plot_chart *chart, FILE *gp, FILE *dat);

/* The downtime of a cell on a logarithmic axis. False for cells without an answer. */
bool plot_cell_level(const struct ha_cell *cell, struct plot_chart_level *level);

/* Writes the headline: the least and the most downtime, and where. False when no cell
 * has an answer. */
bool plot_sweep_headline(const struct ha_sweep *sweep, struct plot_chart *chart);

#endif
