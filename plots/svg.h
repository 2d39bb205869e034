/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Adapts the SVG of gnuplot to light and dark pages. */
#ifndef PLOT_SVG_H
#define PLOT_SVG_H

#include "sim/err.h"

/* This CSS scales any font so that its digits are as wide as those of Arial. */
#define PLOT_ARIAL_WIDTH "font-size-adjust:ch-width 0.556"

/*
 * Rewrites the SVG at `path`: colours as #rrggbb, a style element with the palette for
 * dark pages, role="img", a description for screen readers, and common sans-serif
 * fonts. Errors: SIM_ERR_IO; SIM_ERR_TOOL when the SVG is incomplete (full disk).
 */
int plot_svg_adapt(const char *path, const char *description, struct sim_err *err);

#endif
