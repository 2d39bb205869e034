/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The parts of a table on a slide. A table spans the chart between its margins. It has
 * quiet headings, a thin rule above each row, and a pale band behind the recommended
 * row. The caller chooses the places of the columns:
 *
 *     plot_title(chart, title, subtitle);
 *     plot_foot(chart, foot);
 *     plot_table_begin(chart);
 *     chart->top += room for the headings;
 *     plot_table_heading(chart, x, PLOT_LEFT, width_px, "Design");
 *     y = plot_table_row(chart, height_px, is_recommended, name);    for each row
 *     plot_cell_put(chart, x, y, &cell);
 *     plot_table_end(chart);
 *
 * Bars and other pictures in the rows are boxes (plot_box_put).
 */
#ifndef PLOT_SLIDE_TABLE_H
#define PLOT_SLIDE_TABLE_H

#include "plots/layout.h"

#define PLOT_PAD_PX 12 /* from the edge of a table to its texts */

/* A text with a smaller note below it, such as "3 replicas" and "current". */
struct plot_cell {
    struct plot_font font;
    struct plot_lines lines;
    const char *note; /* may be NULL */
    unsigned note_color;
};

/* Returns the width of a cell with its note. */
double plot_cell_px(const struct plot_chart *chart, const struct plot_cell *cell);

/* Returns the height of a cell with its note. */
double plot_cell_height_px(const struct plot_cell *cell);

/* Places a cell around the height y. Its font says how it is aligned to x. */
void plot_cell_put(struct plot_chart *chart, double x, double y,
                   const struct plot_cell *cell);

/* Chooses the template boxes.gp, and begins its data. */
void plot_table_begin(struct plot_chart *chart);

/* Returns the lines of a heading, which are about equally long. */
struct plot_lines plot_heading_lines(const struct plot_chart *chart, double width_px,
                                     const char *text);

/* Places a heading so that it ends above chart->top. */
void plot_table_heading(struct plot_chart *chart, double x, enum plot_align align,
                        double width_px, const char *text);

/* Begins a row at chart->top, and moves that down. Returns the row's middle. */
double plot_table_row(struct plot_chart *chart, double height_px, bool is_recommended,
                      const char *name);

/* Gives the chart its height. A slide grows only if its rows have overrun its room. */
void plot_table_end(struct plot_chart *chart);

#endif
