/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Names the pods that find no node. A name outlives the trial in which it was found. */
#ifndef HA_POD_NAMES_H
#define HA_POD_NAMES_H

#include "models/fleet/fleet_loss.h"

/* Names a pod's workload, such as "shop/web". Returns NULL if *pod is empty, or is only
 * a placeholder for a part of the cluster's `usage` setting. */
const char *ha_workload_words(struct sim_arena *arena, const struct ha_fleet *fleet,
                              const struct ha_fleet_pod *pod);

/* Names the first workload or pod that finds no node, such as "shop/web". Returns "a
 * pod" if no name is known. */
const char *ha_pending_workload(struct sim_arena *arena, const struct ha_fleet *fleet,
                                const struct ha_reserves *reserves);

#endif
