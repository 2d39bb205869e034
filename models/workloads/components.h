/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The components of a design, for measures of importance. */
#ifndef HA_COMPONENTS_H
#define HA_COMPONENTS_H

#include "models/workloads/workload_world.h"

/* Declares the components of a plan whose slots are all made. Stores in the plan what
 * the callbacks of the engine need. Memory comes from the arena of the builder. */
const struct sim_components *ha_world_components(struct ha_world_plan *plan,
                                                 const struct ha_builder *b);

#endif
