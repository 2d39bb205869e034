/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The charts of an audit: the ranking, and the map of dependencies. */
#ifndef PLOT_AUDIT_CHARTS_H
#define PLOT_AUDIT_CHARTS_H

#include "models/audit/audit.h"
#include "plots/draw_charts.h"

/* Draws both for a page, as plot_subjects_svg does. */
[[nodiscard]] int plot_audit_pictures(const struct ha_audit *audit,
                                      struct sim_arena *arena,
                                      struct plot_picture *ranking,
                                      struct plot_picture *map, struct sim_err *err);

/* Writes both as slides of the deck. */
void plot_audit_draw(const struct ha_audit *audit, struct plot_deck *deck);

/* Lays out the map for a struct ha_audit. */
bool plot_dependencies(const void *subject, struct plot_chart *chart);

#endif
