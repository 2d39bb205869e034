/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Copies pools, sizes and failures into the plain values of an answer. The arena owns
 * the copies. */
#ifndef HA_NODE_COPIES_H
#define HA_NODE_COPIES_H

#include "models/answer/node_facts.h"
#include "models/capacity/decision/alternatives.h"

/* Returns the name to print for a pool. */
const char *ha_pool_name(struct sim_arena *arena, const struct ha_pool *pool);

/* Joins the names of the pools that leader i is sized with, as in "web-a + web-b". A
 * long list becomes "search-a + 2 more". */
const char *ha_pool_group_name(struct sim_arena *arena, const struct ha_pools *all,
                               uint32_t i);

/* Names some leaders, which have a bit each. The name is NULL if there is none. */
struct ha_pool_label ha_label_of_pools(struct sim_arena *arena,
                                       const struct ha_pools *all, uint64_t pools);

/* Names pool i alone. */
struct ha_pool_label ha_label_of_pool(struct sim_arena *arena,
                                      const struct ha_pools *all, uint32_t i);

/* Lists the nodes by pool, unless that would only repeat the total. Of many pools, it
 * names the first ones and, with `names_changes`, all that differ from today. */
struct ha_node_counts ha_counts_by_pool(struct sim_arena *arena,
                                        const struct ha_pools *all,
                                        const struct ha_nodes_needed *size,
                                        bool names_changes);

/* Returns a cluster without its pools. */
struct ha_cluster_facts ha_cluster_total_of(const struct ha_nodes_needed *size);

/* Adds the pools. Returns a cluster without nodes if `size` is NULL. */
struct ha_cluster_facts ha_cluster_facts_of(struct sim_arena *arena,
                                            const struct ha_pools *all,
                                            const struct ha_nodes_needed *size);

/* The same for a size that an answer proposes for a load. It is not tolerant if two
 * zones split a quorum of that load, because it was sized only for a node failure. */
struct ha_cluster_facts ha_cluster_for_load(struct sim_arena *arena,
                                            const struct ha_pools *all,
                                            const struct ha_nodes_needed *size,
                                            const struct ha_capacity *load);

/* Returns the failure of a reserve, or a drain if only that needs the pool's count. */
struct ha_node_loss ha_limiting_failure(const struct ha_capacity *c,
                                        enum ha_reserve reserve, uint32_t pool);

struct ha_growth_stage ha_stage_of(const struct ha_period *period);

#endif
