/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Keeps the texts of one row of a chart from touching. The first to come has its place,
 * so a chart offers the most important texts first. */
#ifndef PLOT_TEXT_ROW_H
#define PLOT_TEXT_ROW_H

#include <stdint.h>

#define PLOT_MOST_ROW_TEXTS 100

/* It starts as zeros. */
struct plot_text_row {
    uint32_t n;
    double left[PLOT_MOST_ROW_TEXTS], right[PLOT_MOST_ROW_TEXTS];
};

/* Takes the place of a text. Returns false if another text is in the way. */
bool plot_text_row_claim(struct plot_text_row *row, double left, double width_px);

#endif
