/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The nodes that the user runs, now and after each order. Whatever an answer says that
 * the user runs or pays comes from this schedule. */
#ifndef HA_NODE_SCHEDULE_H
#define HA_NODE_SCHEDULE_H

#include "models/capacity/search/capacity_search.h"

/* The cluster that runs from one load on. */
struct ha_period {
    uint32_t month; /* It is 0 unless the load grows by the month. */
    const struct ha_capacity *load;
    /* The nodes by pool, their price, and how full that load makes them. Its `n` is 0
     * if no cluster holds the load. */
    struct ha_nodes_needed size;
    bool is_order; /* True if the nodes change when the period begins. */
};

struct ha_schedule {
    /* The first load has a period, and so have the last one and each with an order.
     * So has a load whose higher count is left to the autoscaler. */
    uint32_t n;
    struct ha_period *period;
    uint32_t n_orders;
    const struct ha_period *next, *last; /* the first and the last order; or NULL */
    bool has_months;
    double usd_year; /* the price of the months 0 to 11; or 0 */
};

struct ha_alternative;

/* Returns the schedule of an alternative, which lives in the arena. With `is_resized`,
 * it begins with an order for the least cluster, and otherwise on the alternative's own
 * nodes. */
struct ha_schedule ha_schedule_of(struct sim_arena *arena,
                                  const struct ha_alternative *row, bool is_resized);

#endif
