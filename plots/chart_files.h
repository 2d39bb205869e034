/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Turns a chart into files: its data, its gnuplot script, and its pictures. */
#ifndef PLOT_CHART_FILES_H
#define PLOT_CHART_FILES_H

#include "plots/layout.h"
#include "sim/err.h"

/* Makes the directory (and its parents) unless it exists. Errors: SIM_ERR_IO. */
int plot_charts_prepare(const char *dir, struct sim_err *err);

/* Lays out a chart about a subject. Returns false when there is nothing to draw. */
typedef bool (*plot_chart_fill)(const void *subject, struct plot_chart *chart);

/* Draws a chart whose name, shape and method are set: a slide as SVG, PNG and PDF,
 * other shapes as SVG. When `fill` returns false, nothing is written and the headline
 * stays empty. Errors: SIM_ERR_TOOL (gnuplot is missing or failed), SIM_ERR_IO. No
 * half-written picture remains. */
int plot_chart_draw(struct plot_chart *chart, plot_chart_fill fill, const void *subject,
                    const char *dir, struct sim_err *err);

/* ---- the deck ---- */

#define PLOT_MOST_PAGES 16 /* six with pictures, and the pages of `changes` */

/* A directory of charts, and those of them that make up its slides.pdf. */
struct plot_deck {
    const char *dir;
    uint32_t n_pages;
    const char *page[PLOT_MOST_PAGES]; /* names of charts */
};

/* As plot_chart_draw. A chart with a finding also becomes the next page. The first
 * chart is the answer, so it needs no finding. */
int plot_slide_draw(struct plot_chart *chart, plot_chart_fill fill, const void *subject,
                    struct plot_deck *deck, struct sim_err *err);

/* Returns the names of the pages as a list. */
struct ha_name plot_deck_pages(const struct plot_deck *deck, const char *separator);

/* Writes slides.pdf and its script. The deck must have a page. Errors: as
 * plot_chart_draw; no half-written deck remains. */
int plot_deck_write(const struct plot_deck *deck, struct sim_err *err);

#endif
