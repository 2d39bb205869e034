/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Describes a cluster with more or fewer nodes, as settings that a user can type.
 *
 * Sizes are counted in steps from today. One step adds a node to each zone of a pool,
 * and a negative step removes one. If a pool's zones differ, its smaller zones grow
 * first. Arrays of steps are in the order of the pools.
 */
#ifndef HA_HOST_SCALE_H
#define HA_HOST_SCALE_H

#include "models/capacity/node_pools.h"

/* How far each pool of a cluster can shrink and grow. */
struct ha_host_scale {
    const struct ha_design *design;
    const struct ha_pools *pools;
    /* True for each pool that can be resized. Steps for other pools are ignored. */
    bool can_grow[HA_MOST_POOLS];
    /* The number of steps to each pool's smallest size, which is 0 or negative. */
    int32_t least_steps[HA_MOST_POOLS];
    /* The most steps that all pools can take together before the cluster exceeds
     * HA_MOST_NODES. */
    int32_t most_steps;
    /* The number of nodes that are added if every resizable pool grows by one step. */
    uint32_t step_nodes;
    uint32_t n_growing; /* The number of nodes that the resizable pools have today. */
    /* True if the first pool is resized with whatIf.nodes instead of
     * whatIf.addNodes. */
    bool sets_workers;
    bool
        has_empty_zone; /* True if the first pool can grow into a zone without nodes. */
    uint32_t n_worker_zones; /* The zones in which whatIf.nodes sets the workers. */
};

/* Returns how far the pools can be resized in the cluster that runs `fleet`. If
 * `takes_all` is false, a pool other than the workers can grow only if it holds pods
 * and the design may use it. */
struct ha_host_scale ha_host_scale_of(struct sim_arena *arena,
                                      const struct ha_design *design,
                                      const struct ha_fleet *fleet, bool takes_all);

struct ha_settings {
    uint32_t n;
    const char **item; /* PATH=VALUE, as --set takes them */
};

/* Returns the settings that change pool i by steps[i]. Unless `type` is NULL, they also
 * give the workers that instance type. New nodes bring no load of their own. */
struct ha_settings ha_host_scale_settings(struct sim_arena *arena,
                                          const struct ha_host_scale *scale,
                                          const int32_t *steps, const char *type);

/* Returns the settings of `first`, and then those of `second`. */
struct ha_settings ha_settings_join(struct sim_arena *arena, struct ha_settings first,
                                    struct ha_settings second);

/* Applies the result of ha_host_scale_settings without reading the input again. It
 * fills *design with a copy of `today` on the resized cluster, and `today` must outlive
 * that copy. This works only if the input is a cluster dump without a design or whatIf
 * settings. Returns false, with nothing to release, if a setting is refused. */
bool ha_host_scale_apply(struct ha_design *design, const struct ha_design *today,
                         struct ha_settings settings);

#endif
