/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The charts of an advice (plots/charts.def): as files for slides, and as SVG for a
 * page. */
#ifndef PLOT_DRAW_CHARTS_H
#define PLOT_DRAW_CHARTS_H

#include "plots/chart_files.h"
#include "plots/shown_designs.h"

/* Adds each chart that has data to the deck's directory (plot_slide_draw). The
 * advice must have its decision; `lead` may be NULL. Errors: as plot_chart_draw. */
int plot_charts_draw(const struct ha_decision *decision, const struct plot_lead *lead,
                     struct plot_deck *deck, struct sim_err *err);

/* Adds the pages of `changes` to the deck, unless there is nothing to change or to warn
 * of (design_changes.c). With has_nodes, the deck already says how many nodes are
 * needed. */
int plot_design_changes_draw(const struct ha_decision *decision, bool has_nodes,
                             struct plot_deck *deck, struct sim_err *err);

/* A chart in a page. */
struct plot_picture {
    bool has_finding;  /* false: it has nothing to say, and the texts are NULL */
    const char *title; /* its headline, which the pictures also show */
    const char *wide,
        *narrow; /* <svg> elements, for screens and paper and for phones */
};

/* Draws the chart of this name in a temporary directory (TMPDIR), and removes that
 * again. The texts lie in the arena. The charts topology and survival need rows whose
 * losses were played. Errors: as plot_chart_draw. */
int plot_chart_svg(const struct ha_decision *decision, const char *name,
                   struct sim_arena *arena, struct plot_picture *out,
                   struct sim_err *err);

/* As plot_chart_svg, for a chart about another subject than the advice. */
int plot_subject_svg(const char *name, plot_chart_fill layout, const void *subject,
                     struct sim_arena *arena, struct plot_picture *out,
                     struct sim_err *err);

#endif
