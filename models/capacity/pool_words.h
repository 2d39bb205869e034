/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The sentences about node pools, for screens, reports and slides
 * alike. All texts live in the arena. */
#ifndef HA_POOL_WORDS_H
#define HA_POOL_WORDS_H

#include "models/capacity/capacity_words.h"

/* Returns the name to print for a pool. */
const char *ha_pool_name(struct sim_arena *arena, const struct ha_pool *pool);

/* Joins the names of the pools that leader i is sized with, as in "web-a + web-b". */
const char *ha_pool_group_name(struct sim_arena *arena, const struct ha_pools *all,
                               uint32_t i);

/* Names pool i within a sentence. The only pool is "the workers", or "the pool
 * NAME". */
const char *ha_pool_words(struct sim_arena *arena, const struct ha_pools *all,
                          uint32_t i);

/* Returns the first line of the output if the cluster has several pools and some must
 * grow. An example is "Add 3 nodes to the pool search", with a reason. `when` is a
 * deadline to include, such as " before month 6". */
struct ha_capacity_words ha_order_words(struct sim_arena *arena,
                                        const struct ha_capacity *capacity,
                                        const char *when);

/* Lists the changes that lead from one cluster to another, such as "grow search from 3
 * to 6 nodes (2 per zone)". Each cluster is given by its pools and their usage, and
 * `host` has the zones of the second. Returns NULL if the two do not differ. */
const char *ha_change_words(struct sim_arena *arena, const struct ha_host *host,
                            const struct ha_pools *old_pools,
                            const struct ha_pool_use *before,
                            const struct ha_pools *pools,
                            const struct ha_pool_use *after);

/* Returns the end of a sentence that compares the price of `size` with that of an order
 * or, if `order` is NULL, of today's nodes: ": $420/mo more than your 9 nodes". Returns
 * "" if the price is the same. */
const char *ha_price_change_words(struct sim_arena *arena,
                                  const struct ha_capacity *today,
                                  const struct ha_nodes_needed *order,
                                  const struct ha_nodes_needed *size);

/* Names the pools that lose all their nodes in a zone outage, in a clause. Returns NULL
 * if none does. */
const char *ha_stranded_words(struct sim_arena *arena,
                              const struct ha_capacity *capacity);

#endif
