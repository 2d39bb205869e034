/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The picture of the chart `capacity` for a single load. */
#ifndef PLOT_NODE_SETS_H
#define PLOT_NODE_SETS_H

#include "models/capacity/words/capacity_summary.h"
#include "plots/layout.h"

/* Lays out a table of the decision's sets of nodes, below the chart's title. */
void plot_node_sets(const struct ha_capacity_summary *summary,
                    struct plot_chart *chart);

/* Does the set's count have a "*"? It has none that the decision does not explain. */
bool plot_set_has_star(const struct ha_capacity_summary *summary,
                       const struct ha_node_set *s);

#endif
