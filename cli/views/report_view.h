/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The view of `nines report` and `compare --report`. */
#ifndef CLI_REPORT_VIEW_H
#define CLI_REPORT_VIEW_H

#include "cli/views/compare_view.h"
#include "models/drills/outage_summary.h"

#define CLI_MOST_CHARTS 16

/* A chart as SVG, for screen and paper, and for phones. */
struct cli_picture {
    const char *wide, *narrow;
};

/* The longest outage in some years of the first design. */
struct cli_report_outage {
    bool is_found;
    bool is_of_design; /* outages that strike every design were left out */
    double searched_years;
    uint64_t year, number;
    struct ha_outage_summary summary;
    struct cli_picture picture;
};

struct cli_report_answer {
    struct cli_compare_answer compared;
    const char *author; /* may be NULL */
    int argc;           /* the command line, to repeat it */
    char **argv;
    uint32_t n_charts;
    struct cli_picture chart[CLI_MOST_CHARTS];
    struct cli_report_outage outage;
};

extern const struct cli_view cli_report_view;

/* Adds the first page: for one design a paragraph, for several the one to take, what it
 * costs, and a table. A reader who stops there knows the answer. */
void cli_report_decision(struct cli_document *doc,
                         const struct cli_compare_answer *answer);

#endif
