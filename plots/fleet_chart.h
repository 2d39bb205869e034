/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The chart `fleet`: what happens to the pods when a node or a zone is lost. */
#ifndef PLOT_FLEET_H
#define PLOT_FLEET_H

#include "models/fleet/fleet_loss.h"
#include "plots/layout.h"

/* One load on the current nodes. */
struct plot_fleet {
    const struct ha_fleet *fleet;
    struct ha_reserves reserves; /* of a thorough search */
    const char *load;            /* "46 virtual clusters", "today's load" */
    const char *margin;          /* of ha_kept_free_words */
    const char *caveat;          /* or NULL */
    uint64_t seed;
};

/* Lays out the chart for a struct plot_fleet. */
bool plot_fleet_fill(const void *subject, struct plot_chart *chart);

#endif
