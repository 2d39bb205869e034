/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The closing slide of the deck for a design. */
#ifndef PLOT_DESIGN_CHANGES_H
#define PLOT_DESIGN_CHANGES_H

#include "models/advice/decision.h"
#include "plots/chart_files.h"

/* Adds the pages of `changes` to the deck, unless there is nothing to change or to warn
 * of. With has_nodes, the deck already says how many nodes are needed. Errors: as
 * plot_chart_draw. */
int plot_design_changes_draw(const struct ha_decision *decision, bool has_nodes,
                             struct plot_deck *deck, struct sim_err *err);

#endif
