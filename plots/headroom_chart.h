/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The chart `headroom`: what pods request, against what a failure leaves of each
 * pool. */
#ifndef PLOT_HEADROOM_H
#define PLOT_HEADROOM_H

#include "plots/layout.h"

/* Lays out the chart for a struct ha_capacity_decision. Returns false if no pod
 * requests anything, or if no number of nodes is enough. */
bool plot_headroom_fill(const void *decision, struct plot_chart *chart);

#endif
