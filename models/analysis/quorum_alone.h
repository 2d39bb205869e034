/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A control plane's store without the rest of its design. */
#ifndef HA_QUORUM_ALONE_H
#define HA_QUORUM_ALONE_H

#include "models/workloads/workload_world.h"

/* Returns the plan's design with this quorum as its only program and service. The copy
 * lives in the arena, and points into the original. Returns NULL if the other workloads
 * bear on how often the quorum is lost. */
const struct ha_design *ha_quorum_alone(const struct ha_world_plan *plan,
                                        const struct ha_program *quorum,
                                        struct sim_arena *arena);

#endif
