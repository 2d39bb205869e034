/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The chart of `nines fleet`: how many are down after the loss of a zone. */
#ifndef PLOT_FLEET_H
#define PLOT_FLEET_H

#include "models/drills/fleet_study.h"
#include "plots/chart_files.h"

struct plot_fleet {
    uint32_t
        n; /* sizes of the fleet: one has a curve for each zone, more have one each */
    const struct ha_fleet_case *c;
    uint64_t seed;
};

/* Writes fleet.svg, .png, .pdf and their sources into an existing directory. Errors:
 * SIM_ERR_TOOL, SIM_ERR_IO. */
int plot_fleet_draw(const struct plot_fleet *fleet, const char *dir,
                    struct sim_err *err);

#endif
