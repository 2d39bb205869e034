/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The chart of a sweep: sweep_line for one parameter, heat_map for two. */
#ifndef PLOT_SWEEP_CHARTS_H
#define PLOT_SWEEP_CHARTS_H

#include "models/variants/parameter_words.h"
#include "models/variants/sweep.h"
#include "plots/chart_files.h"
#include "plots/levels.h"

/* Checks that at most two parameters have several values. Errors: SIM_ERR_USAGE. */
int plot_sweep_check(const struct ha_sweep *sweep, struct sim_err *err);

/* Draws the chart as a slide; `method` names service and seed. The sweep must
 * pass plot_sweep_check. Errors: as plot_slide_draw. */
int plot_sweep_draw(const struct ha_sweep *sweep, const char *method,
                    struct plot_deck *deck, struct sim_err *err);

/* Lay out the charts (plot_chart_fill); the subject is a struct ha_sweep. */
bool plot_sweep_line(const void *subject, struct plot_chart *chart);
bool plot_heat_map(const void *subject, struct plot_chart *chart);

/* Returns the downtime of a cell; zeros for one without an answer. */
struct plot_level plot_cell_level(const struct ha_cell *cell);

/* Returns "SLO met", "SLO missed" or "SLO undecided"; "" without an SLO or an
 * answer. */
const char *plot_cell_verdict(const struct ha_sweep *sweep, const struct ha_cell *cell);

/* Places the headline: the least and the most downtime, and where. False when no cell
 * has an answer. */
bool plot_sweep_headline(const struct ha_sweep *sweep, struct plot_chart *chart);

#endif
