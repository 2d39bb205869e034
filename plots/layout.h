/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * What all charts share. For each chart, a function in C writes the headline, the
 * geometry, the gnuplot variables and the data; a template plots/NAME.gp draws them.
 *
 * Texts are written to the data file only (plot_chart_text). Gnuplot would execute
 * backticks in a script, so variables in scripts are numbers.
 *
 * C also computes margins and moves labels apart, because gnuplot does not fit its
 * layout to labels.
 */
#ifndef PLOT_LAYOUT_H
#define PLOT_LAYOUT_H

#include <stdio.h>

#include "models/variants/comparison.h"
#include "models/text/estimate_text.h"
#include "models/text/printable.h"

#define CHART_PX_PER_CHAR 7.3 /* of 13 px text, on the wide side of usual fonts */
#define CHART_WIDTH       900
#define CHART_PHONE_WIDTH 400 /* names above the bars, and texts below them */
#define PHONE_MARGIN_PX   32

#define CHART_NAME          40 /* columns of a name beside a bar or curve */
#define CHART_HEADLINE_NAME 22 /* in a headline, which has room for two */

#define CHART_FILLS   12
#define CHART_LEAST_U 1e-16 /* unavailability at the end of any axis */

#define CHART_SPELLED_NINES 7 /* "99.99999 %"; above: "8 nines" */

struct plot_chart {
    const char *name;   /* "downtime": plots/downtime.gp, downtime.svg ... */
    char headline[800]; /* the main result */
    char subline[320];  /* service, years, seed, version */
    char note[80];      /* label of the SLO line; may be "" */
    int width, height;  /* pixels */
    int left, right;    /* margins in pixels */
    int top, bottom;
    int more_head, more_sub; /* further lines of headline and subline, if folded */
};

/* Is there no room for names and texts beside the bars? */
bool plot_chart_is_narrow(const struct plot_chart *chart);

/* Fills the chart, writes gnuplot variables to `gp` and blocks of data, separated by
 * two empty lines, to `dat`. Returns false when there is nothing to draw. */
typedef bool (*plot_chart_writer)(const struct ha_comparison *c,
                                  struct plot_chart *chart, FILE *gp, FILE *dat);

#define PLOT_CHART(name)                                                               \
    bool plot_chart_##name(const struct ha_comparison *c, struct plot_chart *chart,    \
                           FILE *gp, FILE *dat);
#include "plots/charts.def"
#undef PLOT_CHART

/* Writes text as a double-quoted field of a data file. Gnuplot neither executes nor
 * formats text from data files, so all texts go this way. */
void plot_chart_text(FILE *out, const char *text);

/* The name of a design in charts. */
struct ha_name plot_chart_name(const struct ha_comparison *c, uint32_t design);

struct ha_name plot_chart_headline_name(const struct ha_comparison *c, uint32_t design);

/* Width of the longest design name, in pixels. */
int plot_chart_name_px(const struct ha_comparison *c);

/* Fill colour by index (modulo CHART_FILLS), as 0xRRGGBB. */
unsigned plot_chart_color(uint32_t index);

/* The unavailability of a design on a logarithmic axis. */
struct plot_chart_level {
    double value, low, high;
    bool is_limit; /* no outage was seen: all three are the upper limit */
};
struct plot_chart_level plot_chart_level(const struct ha_finding *finding);

/* The range that holds all intervals and the SLO. */
void plot_chart_range(const struct ha_comparison *c, double *least, double *most);

/* Line and text colour of a design by its index: dark enough on white, and never the
 * colour of the SLO line. */
unsigned plot_chart_line_color(uint32_t index);

/* "99.99 %" for 4 nines, "9 nines" from 8 on. */
struct ha_text plot_chart_nines_text(int nines);

/* Writes the tics of a linear axis of times: 0 to `most`, in the unit of `scale`. */
void plot_chart_time_tics(FILE *gp, double most, struct ha_scale scale);

/* Moves labels apart to at least `gap`, within [low, high]. y must be ascending. When
 * there is not enough room, the gaps become smaller. */
void plot_chart_spread(double *y, uint32_t n, double gap, double low, double high);

/* The design with the least and the one with the most downtime in the judged
 * service; where none was seen the upper limit counts. */
void plot_chart_extremes(const struct ha_comparison *c, uint32_t *best,
                         uint32_t *worst);

#endif
