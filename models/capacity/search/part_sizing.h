/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Sizes one pool, or several that share pods. */
#ifndef HA_PART_SIZING_H
#define HA_PART_SIZING_H

#include "models/capacity/search/size_trial.h"

/* The sizes of one part. */
struct ha_part_sizes {
    struct ha_size_test test[HA_N_RESERVES];     /* that each needed size has passed */
    struct ha_size_trial *needed[HA_N_RESERVES]; /* NULL if no size has the reserve */
    struct ha_size_trial *order, *least;         /* for the largest reserve */
};

/* Fills s->load, beginning with the trial `t` of today's nodes. A pool's requests are
 * known once all pods have a node. Returns false if they never have. */
bool ha_find_load(struct ha_size_search *s, const struct ha_size_trial *t);

/* Sizes the part whose pools have a bit each. The load must be known. */
struct ha_part_sizes ha_size_part(struct ha_size_search *s, uint64_t pools,
                                  const struct ha_reserves *today);

/* Returns true if ha_capacity_mistake finds one in any of the tenants' designs. */
bool ha_request_has_mistake(const struct ha_capacity_request *request);

#endif
