/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Which pools share pods? */
#ifndef HA_SHARED_PODS_H
#define HA_SHARED_PODS_H

#include "models/capacity/pools/node_pools.h"

/* Sets is_shared, has_tenants, mates, span and part for each pool, and for the nodes in
 * no pool. `leader` is by node, with those of the autoscaler. Returns, for each pod of
 * the fleet, whether it needs room in its own pool after any failure. */
const bool *ha_pools_relate(struct ha_pool_use *use, const struct ha_pools *pools,
                            struct ha_fleet *fleet, const uint32_t *leader);

#endif
