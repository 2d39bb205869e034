/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The chart `capacity`: nodes against months or virtual clusters. */
#ifndef PLOT_CAPACITY_H
#define PLOT_CAPACITY_H

#include "models/capacity/capacity_decision.h"
#include "plots/chart_files.h"

struct plot_capacity {
    const struct ha_capacity_decision *decision;
    struct ha_notes notes; /* the assumptions, for the foot of a slide */
};

/* Lays out the chart for a struct plot_capacity; false when no number of nodes is
 * known. */
bool plot_capacity_fill(const void *subject, struct plot_chart *chart);

#endif
