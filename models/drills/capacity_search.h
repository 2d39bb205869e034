/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How many nodes a fleet needs, and how far it can grow on the nodes that it has. */
#ifndef HA_CAPACITY_SEARCH_H
#define HA_CAPACITY_SEARCH_H

#include "models/analysis/target.h"
#include "models/drills/host_scale.h"
#include "models/fleet/fleet_loss.h"
#include "sim/study.h"

#define HA_MOST_TENANTS       10000
#define HA_MOST_GROWTH_POINTS 16
#define HA_MOST_GROWTH_STEPS  24

struct ha_capacity_request {
    uint32_t n_targets;
    const struct ha_target *target; /* designs on one host; they are not changed */
    uint32_t n_wanted[HA_MOST_FLEET_DESIGNS];
    const struct sim_study *study; /* its seed, and whether a stop is requested */
};

/* The fewest nodes for one reserve. */
struct ha_nodes_needed {
    uint32_t n;       /* of the whole host; 0: no number of nodes gives all pods room */
    bool is_enough;   /* false: all pods have room, but virtual clusters stay down */
    double usd_month; /* of all these nodes */
    const char *short_of; /* with one step less; NULL: the host cannot be smaller */
    struct ha_settings settings; /* that give the host these nodes */
};

struct ha_capacity {
    uint32_t n_tenants;
    bool is_partial; /* a stop was requested: `needed` is empty */
    struct ha_nodes_needed needed[HA_N_RESERVES];
};

/* The price of all nodes of a host, in US dollars a month. */
double ha_nodes_usd_month(const struct ha_host *host);

/* The finding of lint that lets this design stay down after a loss, or NULL. */
const struct ha_lint_finding *ha_capacity_mistake(const struct ha_target *target);

/*
 * Searches the number of nodes for each reserve, with nodes of `size` unless that is
 * NULL. `fleet` is the request on today's host, and `today` its reserves. Texts land in
 * the arena. Errors: SIM_ERR_USAGE for a size on a host without pools.
 */
int ha_capacity_search(struct ha_capacity *out, struct sim_arena *arena,
                       const struct ha_capacity_request *request,
                       const struct ha_fleet *fleet, const struct ha_reserves *today,
                       const struct ha_node_size *size, struct sim_err *err);

/* Nodes against virtual clusters. */
struct ha_growth {
    uint32_t n_points;
    struct ha_capacity point[HA_MOST_GROWTH_POINTS];
    /* The most virtual clusters with which today's host has each reserve; 0: not even
     * one. At most HA_MOST_TENANTS. */
    uint32_t most_tenants[HA_N_RESERVES];
    bool is_enough[HA_N_RESERVES]; /* false: that counts only the room for pods */
    uint32_t today_tenants, today_nodes;
    uint32_t asked; /* the point that the user asked about */
    bool has_zones;
    const char *tenant; /* the noun of the first design */
    /* Filled by ha_growth_find_steps: the counts from which `aim` takes another number
     * of nodes, the first point among them. None if there are too many. */
    enum ha_reserve aim; /* the highest reserve that nodes give at the asked point */
    uint32_t n_steps;
    struct ha_growth_step {
        uint32_t from_tenants;
        struct ha_nodes_needed needed;
    } step[HA_MOST_GROWTH_STEPS];
};

/*
 * Studies fleets from `from` to `to` virtual clusters in all, with the designs in the
 * ratio of the request. Texts land in the arena. Errors: as ha_fleet_place.
 */
int ha_growth_study(struct ha_growth *out, struct sim_arena *arena,
                    const struct ha_capacity_request *request, uint32_t from,
                    uint32_t to, struct sim_err *err);

/* As ha_growth_study, from half of the request to twice. The request is a point. */
int ha_growth_study_around(struct ha_growth *out, struct sim_arena *arena,
                           const struct ha_capacity_request *request,
                           struct sim_err *err);

/* Searches where the nodes change between the points of a study of this request, so
 * that a chart is right at each count. Errors: as ha_fleet_place. */
int ha_growth_find_steps(struct ha_growth *growth, struct sim_arena *arena,
                         const struct ha_capacity_request *request,
                         struct sim_err *err);

#endif
