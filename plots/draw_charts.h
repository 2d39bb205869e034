/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Charts of a comparison: downtime by design, nines ladder, downtime by root cause,
 * distribution over years. Each is written as SVG (for light and dark pages) and PNG,
 * with its gnuplot file and data.
 */
#ifndef PLOT_DRAW_CHARTS_H
#define PLOT_DRAW_CHARTS_H

#include "models/variants/comparison.h"
#include "plots/layout.h"
#include "sim/err.h"

/* Names of the charts in the order of a report, NULL at the end: NAME.svg ... */
extern const char *const plot_chart_names[];

/* Makes the directory (and its parents) unless it exists. Errors: SIM_ERR_IO. */
int plot_charts_prepare(const char *dir, struct sim_err *err);

/* Fills a chart about any subject, as plot_chart_writer does for a comparison. */
typedef bool (*plot_chart_fill)(const void *subject, struct plot_chart *chart, FILE *gp,
                                FILE *dat);

/* Writes the charts' common style.gp into the directory. Errors: SIM_ERR_IO. */
int plot_style_write(const char *dir, struct sim_err *err);

/* Draws the chart with the template plots/NAME.gp; its name and subline are set. Draws
 * nothing when `fill` returns false. Errors: as plot_charts_draw. */
int plot_chart_draw(struct plot_chart *chart, plot_chart_fill fill, const void *subject,
                    const char *dir, struct sim_err *err);

/* Writes all charts into the directory; their width is CHART_WIDTH or
 * CHART_PHONE_WIDTH. Errors: SIM_ERR_TOOL (gnuplot is missing or failed), SIM_ERR_IO.
 * No half-written picture remains. */
int plot_charts_draw(const struct ha_comparison *c, const char *dir, int width,
                     struct sim_err *err);

#endif
