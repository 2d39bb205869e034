/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The view of `nines fleet`. */
#ifndef CLI_FLEET_VIEW_H
#define CLI_FLEET_VIEW_H

#include "cli/views/capacity_view.h"
#include "models/drills/fleet_study.h"

struct cli_fleet_answer {
    uint32_t n; /* sizes of the fleet */
    const struct ha_fleet_case *c;
    const struct ha_node_sizes *sizes;
    const struct ha_growth *growth; /* or NULL */
};

extern const struct cli_view cli_fleet_view;

/* Adds the first screen (fleet_screen.c). `c` is the largest fleet. */
void cli_fleet_screen(struct cli_document *doc, const struct cli_fleet_answer *a,
                      const struct ha_fleet_case *c, struct ha_notes notes);

/* Returns `nines.fleet/v1` of a cli_fleet_answer. */
json_t *cli_fleet_json(const void *answer);
/* Returns a row for each size and design of a cli_fleet_answer. */
json_t *cli_fleet_rows(const void *answer);

/* The moments after the loss of a zone that are shown; the last one is 0. */
extern const double cli_fleet_moment_s[];

#endif
