/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Describes a cluster with more or fewer nodes, as settings that a user can type.
 *
 * A size gives each pool a number of nodes in each zone. A *step* adds one node to each
 * of a pool's zones.
 */
#ifndef HA_HOST_SCALE_H
#define HA_HOST_SCALE_H

#include "models/capacity/pools/node_pools.h"

/* The nodes of each pool in each zone, without the cordoned ones. A leader (struct
 * ha_pool) also has the nodes of the pools that it leads. */
struct ha_host_size {
    uint16_t n[HA_MOST_POOLS][HA_MOST_ZONES];
};

/* How far each pool of a cluster can shrink and grow. */
struct ha_host_scale {
    const struct ha_design *design;
    const struct ha_pools *pools;
    /* True for each pool that can be resized. Steps for other pools are ignored. */
    bool can_grow[HA_MOST_POOLS];
    /* True for each pool whose nodes must stay, because pods keep data on them. */
    bool keeps_nodes[HA_MOST_POOLS];
    struct ha_host_size today;
    /* The claim of each of a pool's zones to an odd node: the millicores of the running
     * pods that cannot leave it, and then its nodes. */
    int64_t claim[HA_MOST_POOLS][HA_MOST_ZONES];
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

/* Returns the number of nodes that pool i has in a size. */
uint32_t ha_size_count(const struct ha_host_size *size, uint32_t i);

/* Gives pool i this many nodes, in zones that differ by at most one. */
void ha_size_spread(const struct ha_host_scale *scale, struct ha_host_size *size,
                    uint32_t i, uint32_t n_nodes);

/* Gives pool i back all the nodes that it has today. */
void ha_size_keep_today(const struct ha_host_scale *scale, struct ha_host_size *size,
                        uint32_t i);

/* Returns the settings that give the cluster a size. Unless `type` is NULL, they also
 * give the workers that instance type. New nodes bring no load of their own. */
struct ha_settings ha_size_settings(struct sim_arena *arena,
                                    const struct ha_host_scale *scale,
                                    const struct ha_host_size *size, const char *type);

/* Does the same for today's cluster with steps[i] more steps in pool i. */
struct ha_settings ha_host_scale_settings(struct sim_arena *arena,
                                          const struct ha_host_scale *scale,
                                          const int32_t *steps, const char *type);

/* Returns the settings of `first`, and then those of `second`. */
struct ha_settings ha_settings_join(struct sim_arena *arena, struct ha_settings first,
                                    struct ha_settings second);

/* Applies the result of ha_size_settings without reading the input again. It
 * fills *design with a copy of `today` on the resized cluster, and `today` must outlive
 * that copy. This works only if the input is a cluster dump without a design or whatIf
 * settings. Returns false, with nothing to release, if a setting is refused. */
bool ha_host_scale_apply(struct ha_design *design, const struct ha_design *today,
                         struct ha_settings settings);

#endif
