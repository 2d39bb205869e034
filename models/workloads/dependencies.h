/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Extra systems: a load balancer, an external etcd or a database. The user describes
 * each as reliability blocks (kind: System), and it is simulated inside this model's
 * world. While an extra system is down, the services that need it are down, and its
 * name is the root cause.
 */
#ifndef HA_DEPENDENCIES_H
#define HA_DEPENDENCIES_H

#include "models/blocks/blocks.h"
#include "models/workloads/workload_world.h"

struct ha_world_extra {
    const char *name;
    struct ha_blocks blocks;
    struct ha_blocks_at at;
};

struct ha_world_extras {
    uint32_t n;
    struct ha_world_extra item[HA_EXTRAS_MAX];
};

/* Reads the design's extra systems and reserves their slots, distributions and state
 * (moves plan->state_end). Errors: SIM_ERR_INPUT. */
int ha_extras_plan(struct ha_world_plan *plan, struct ha_builder *b,
                   const struct ha_design *design, struct sim_err *err);
/* Copies slots and distributions into the finished arrays of the builder. */
void ha_extras_place(const struct ha_world_plan *plan, struct ha_builder *b);

void ha_extras_start(struct ha_world *v);
/* A slot of purpose HA_PURPOSE_EXTRA fired; `entity` is the number of the system. */
void ha_extras_fire(struct ha_world *v, uint32_t entity, uint32_t slot);
bool ha_extras_are_calm(const struct ha_world_plan *plan, const struct sim_run *run);

#endif
