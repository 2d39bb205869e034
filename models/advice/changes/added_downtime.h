/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The downtime that a change adds, as the check on pull requests measures it. */
#ifndef HA_ADDED_DOWNTIME_H
#define HA_ADDED_DOWNTIME_H

#include "models/advice/steps/waypoint.h"

/* Returns the seconds a year that `now` has more than `old`, whose downtime is
 * `level_s`. `rough_s` is what their totals say, and may be unknown. The interval lies
 * above 0 only if the addition is confirmed. */
struct sim_estimate ha_added_downtime(struct ha_waypoints *all, struct ha_waypoint *old,
                                      struct ha_waypoint *now, double level_s,
                                      struct sim_estimate rough_s);

/* Returns `old` with the fixes for hanging rollouts that `now` no longer needs; `old`
 * itself if there are none. */
struct ha_waypoint *ha_with_mended_rollouts(struct ha_waypoints *all,
                                            struct ha_waypoint *old,
                                            const struct ha_waypoint *now);

#endif
