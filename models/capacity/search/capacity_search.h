/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Finds how many nodes a cluster needs, and how far its load can grow on the nodes it
 * has.
 *
 * The load is a *fleet*: some tenants (virtual clusters, or copies of an application)
 * beside the pods that run already. A *plain* cluster has only those pods. Nodes are
 * counted for three *reserves* (fleet_loss.h): all pods fit; they also fit after a node
 * failure (N+1); and they also fit after a zone outage. If the user names a failure
 * domain, the second reserve also covers the loss of any of its members.
 *
 * A *size* of the cluster is a number of nodes for each node pool. The *host* is the
 * cluster that runs the load. A *drill* simulates one given failure.
 */
#ifndef HA_CAPACITY_SEARCH_H
#define HA_CAPACITY_SEARCH_H

#include "models/answer/node_rulings.h"
#include "models/analysis/target.h"
#include "models/capacity/pools/host_scale.h"
#include "models/fleet/fleet_loss.h"
#include "sim/study.h"

#define HA_MOST_TENANTS       10000
#define HA_MOST_GROWTH_POINTS 16
#define HA_MOST_GROWTH_STEPS  24
#define HA_MOST_NODE_SIZES    8
#define HA_GROWTH_MONTHS      12

/* In a pool of at most so many nodes, the gaps that large pods leave add only a few. */
#define HA_GAPS_ADD_UP 100

/* Holds the input of a search: a load, and the cluster that should run it. */
struct ha_capacity_request {
    uint32_t n_targets;
    const struct ha_target *target; /* the tenants' designs, all on the same cluster */
    uint32_t n_wanted[HA_MOST_FLEET_DESIGNS]; /* the number of tenants of each design */
    /* The study supplies the random seed, and says whether the user has interrupted. */
    const struct sim_study *study;
    /* True if the cluster has no tenants. n_wanted[0], and every other number of
     * tenants in this file, then means a percentage of today's load. */
    bool is_plain;
    /* The designs as they run today, without the settings of --vary. If this is NULL,
     * `target` is used. */
    const struct ha_target *running;
    /* The answer for a smaller load, from which the search starts; or NULL. */
    const struct ha_capacity *before;
    /* Without that, an answer that only tells a large pool where to look; or NULL. */
    const struct ha_capacity *guide;
    /* True if the cluster is one of several alternatives, and need not exist yet. */
    bool is_alternative;
    /* True if another alternative is sized for a zone outage. So that the counts can be
     * compared, this one then is too, even if it has too few zones for its quorum. */
    bool has_zone_rival;
    /* True if only the first screen of a monthly growth is shown. The counts of a month
     * without a row are then not drilled, because nobody would see their "*". */
    bool is_brief;
    /* True if that screen shows only the largest count of each month, or none. */
    bool hides_months;
    /* The load of a plain cluster as a multiple of today's, if n_wanted[0] only rounds
     * it; or 0. */
    double load_frac;
    /* These four are as in struct ha_fleet_order. */
    enum ha_reserve survive;
    bool needs_no_spare;
    const char *domain;
    const struct ha_raised_pods *raised;
};

/* Returns a copy of the request with a total of n tenants, which are divided among the
 * designs in the same ratio as before. */
struct ha_capacity_request ha_capacity_scaled(const struct ha_capacity_request *given,
                                              uint32_t n);

/* Returns the number of tenants of all designs together. */
uint32_t ha_capacity_wanted(const struct ha_capacity_request *request);

/* Places the request's pods on its cluster. The seed decides among equally good nodes.
 * Errors: as ha_fleet_place. */
[[nodiscard]] int ha_capacity_place(struct ha_fleet *fleet,
                                    const struct ha_capacity_request *request,
                                    uint64_t seed, struct sim_err *err);

/* Lists the instance types to compare with the workers' current type. */
struct ha_node_sizes {
    uint32_t n;
    struct ha_node_size {
        const char *text; /* The type, in the syntax of whatIf.nodeType. */
        const char *name; /* The same, without a price such as "=0.77/h". */
        int64_t mcpu, bytes;
    } size[HA_MOST_NODE_SIZES];
};

/* Describes the size that the cluster needs for one reserve, such as N+1. */
struct ha_nodes_needed {
    /* The number of all nodes. It is 0 if the pods do not fit at any size, or if the
     * load is unknown. */
    uint32_t n;
    /* False if, even at this size, the reserve's failure leaves tenants down or takes
     * away all nodes of a pool. */
    bool is_enough;
    /* True if `is_enough` is set, and the designs also pass the drills of `nines
     * run`. */
    bool is_tolerant;
    bool lacks_zones; /* True if a quorum needs more zones than the cluster has. */
    struct ha_spot_eviction eviction;
    bool is_price_estimate, is_size_estimate; /* True if any node's is. */
    bool is_over_limit;       /* True if n is 0 only because of HA_MOST_NODES. */
    bool is_arm;              /* True if the workers have ARM processors. */
    double usd_month;         /* the price of all these nodes */
    double guessed_usd_month; /* the part of it that is an estimate */
    /* Names what the next smaller size runs out of, such as "cpu", or is NULL if there
     * is no smaller size. If n is 0, it names what even the largest size lacks. */
    const char *short_of;
    /* An array with the usage of each pool at this size, or NULL if n is 0. */
    const struct ha_pool_use *pool;
    uint32_t count[HA_MOST_POOLS]; /* The nodes of each leader, as in ha_size_count. */
    /* The arguments of --set that give the cluster this size. */
    struct ha_settings settings;
};

/* Holds the result of the search for one load. */
struct ha_capacity {
    uint32_t n_tenants;
    /* True if the user interrupted the search. All node counts are then 0. */
    bool is_partial;
    /* True if the input has no Pods, no usage and no design. There are no counts
     * then. */
    bool is_load_unknown;
    bool has_dump; /* True if the input has the Pods that run today. */
    /* True if the only node is also the control plane, and should tolerate a failure.
     * No number of workers would, so the cluster is sized only for its load. */
    bool is_single_server;
    /* Bit i is set if the order exceeds the maximum of leader i only to keep its zones
     * equal: it would also pass with that maximum. */
    uint64_t passes_at_maximum;
    /* Bit i is set if the load of leader i fits on one node, and only equal zones raise
     * its count above that node and its spares. Of a growth, only the first load has
     * this. */
    uint64_t passes_in_two_zones;
    /* True for each leader of whose load the input says nothing. It keeps its nodes. */
    bool is_unsized[HA_MOST_POOLS];
    /* If today's nodes pass only because an autoscaler adds more, this is the smallest
     * failure that needs it. Otherwise it is HA_RESERVE_FIT. */
    enum ha_reserve autoscaled;
    /* True if `today` lacks something, but would not if a stated load could use the
     * other pools. Nobody has said whether it can, so the verdict is undecided. */
    bool spills;
    /* True for each reserve for which `today` lacks room only because that load stays
     * in its pool. The cluster may still fail a larger reserve. */
    bool fits_by_spilling[HA_N_RESERVES];
    /* Bit i is set if the order leaves leader i as it is only because of its
     * autoscaler. */
    uint64_t left_to_autoscaler;
    /* The smallest size for each reserve. Some pools may be larger than today, and
     * others smaller. */
    struct ha_nodes_needed needed[HA_N_RESERVES];
    /* The size to plan for. Read it through ha_capacity_order. */
    struct ha_nodes_needed order;
    struct ha_nodes_needed least;     /* Read it through ha_capacity_least. */
    struct ha_spot_eviction eviction; /* on today's nodes */
    struct ha_standing today;         /* the verdict on today's nodes with this load */
    double today_usd_month;
    bool is_arm; /* True if some of today's workers have ARM processors. */
    /* True if a zone outage should be tolerated, but one of the two zones holds a
     * majority. No order would help, so the order is only for a node failure. */
    bool splits_quorum;
    const struct ha_pools *pools;
    /* The usage of each of today's pools under this load. The resource requests include
     * those of pods that do not fit. */
    const struct ha_pool_use *use;
    /* For each reserve and pool, what the pool runs out of at its next smaller size.
     * `short_of` is NULL if the pool cannot be smaller. */
    struct ha_pool_limit {
        const char *short_of;
        const char *large_pod; /* It finds no gap although the sums fit; or NULL. */
        /* After a node failure, a rule keeps it off the remaining nodes; or NULL. */
        const char *ruled_pod;
        bool is_drain; /* True if only a drain needs that step, and no node failure. */
    } limit[HA_N_RESERVES][HA_MOST_POOLS];
    /* For each leader, the first reserve that today's placement of its pods lacks room
     * for, or else HA_RESERVE_FIT; and the pod that then finds no gap, or NULL. */
    struct ha_pool_shortage {
        enum ha_reserve reserve;
        const char *large_pod;
        bool is_short; /* False if it lacks room for no reserve. */
    } shortage[HA_MOST_POOLS];
    /* If the load is unknown: the usage, in percent, up to which each pool has each
     * reserve. */
    uint8_t most_usage[HA_N_RESERVES][HA_MOST_POOLS];
    /* Names a workload for which no fresh placement had room, so that the counts are
     * for the pods where they run today; or is NULL. */
    const char *lucky;
    /* Names a workload whose pods find no node at any size of the cluster, or is
     * NULL. */
    const char *misfit;
    bool misfit_is_large; /* True if it fits an empty node, but finds no gap. */
};

/* Returns the largest reserve that the cluster can have. That is N+1 if it has only one
 * zone, and otherwise the reserve for a zone outage. */
enum ha_reserve ha_capacity_widest(const struct ha_capacity *capacity);

/* Returns the reserve that the order is for: the widest, unless the user asks for less,
 * or no number of nodes would help. */
enum ha_reserve ha_capacity_top(const struct ha_capacity *capacity);

/* Is a size enough for what was asked? No size is if two zones split a quorum, although
 * it may be enough for the reserve of ha_capacity_top. */
bool ha_size_suffices(const struct ha_capacity *capacity,
                      const struct ha_nodes_needed *size);

/* Returns the nodes by which a pool's count for that reserve rises at a time. */
uint32_t ha_capacity_step(const struct ha_capacity *capacity, uint32_t pool);

/* Returns the smallest size that has the reserve of ha_capacity_top. */
const struct ha_nodes_needed *ha_capacity_advised(const struct ha_capacity *capacity);

/* Returns the size to plan for: today's cluster plus the nodes that must be added, so
 * that no pool shrinks. For a single pool that has nodes to spare, it is the result of
 * ha_capacity_advised. */
const struct ha_nodes_needed *ha_capacity_order(const struct ha_capacity *capacity);

/* Returns the smallest size to which it is safe to shrink. It is that of
 * ha_capacity_advised, unless that takes a pool below its declared minimum, or makes
 * an eviction of the spot nodes worse. */
const struct ha_nodes_needed *ha_capacity_least(const struct ha_capacity *capacity);

/* Returns the reserve that sets a pool's count: the first that needs as many nodes in a
 * zone as the largest reserve does. */
enum ha_reserve ha_capacity_setting(const struct ha_capacity *capacity, uint32_t pool);

/* Returns how many nodes a pool must gain to reach the size of ha_capacity_order. */
uint32_t ha_capacity_added(const struct ha_capacity *capacity, uint32_t pool);

/* Does a plan hold a leader's pods only where they run today? Its count is then higher
 * by more than the rounding to equal zones. */
bool ha_rests_on_placement(const struct ha_capacity *capacity,
                           const struct ha_nodes_needed *plan, uint32_t pool);

/* Returns true if today's cluster passes with each of n loads, for the exit code. */
bool ha_capacity_passes(const struct ha_capacity *capacity, uint32_t n);

/* Returns true if today's cluster lacks headroom, and more nodes would fix that. */
bool ha_capacity_is_short(const struct ha_capacity *capacity);

/* Raises each node count of `c` to at least the count in `smaller`, which is the result
 * for a smaller load on the same cluster. Pods pack differently with each load, so a
 * larger load may happen to fit on fewer nodes, but nobody should plan on that. */
void ha_capacity_raise(struct ha_capacity *c, const struct ha_capacity *smaller);

/* Finds the smallest size for each reserve. Unless `type` is NULL, the workers get that
 * instance type. `fleet` is the request as placed on today's nodes, and `today` says
 * how failures affect that fleet. The result points into the arena and into the
 * request's design.
 * Errors: those of the readers, if the cluster cannot have this type. */
[[nodiscard]] int ha_capacity_search(struct ha_capacity *out, struct sim_arena *arena,
                                     const struct ha_capacity_request *request,
                                     struct ha_fleet *fleet,
                                     const struct ha_reserves *today, const char *type,
                                     struct sim_err *err);

/* Places the request's pods on today's nodes, and then calls ha_capacity_search. */
[[nodiscard]] int ha_capacity_find(struct ha_capacity *out, struct sim_arena *arena,
                                   const struct ha_capacity_request *request,
                                   struct sim_err *err);

/* Returns the nodes with which a new cluster starts. The search must have begun with
 * the smallest cluster that is allowed. */
uint32_t ha_capacity_of_new(const struct ha_capacity *c);

/* ---- growth (capacity_growth.c) ---- */

/* The loads that the user asks about. If that is a single load (`from` equals `to`, and
 * there is no rate), the loads from half to twice as much are studied for a chart. */
struct ha_growth_wish {
    uint32_t from, to;   /* the first and the last number of tenants */
    double monthly_frac; /* the growth in each month, such as 0.08; or 0 */
    const char *rate;    /* that growth as it was typed, such as "100%/year" */
    const struct ha_node_sizes *sizes;    /* node types to compare; or NULL */
    const struct ha_fleet_case *known[2]; /* studies with those types; or NULL */
};

/* The answers for a series of rising loads, which are called points. */
struct ha_growth {
    struct ha_growth_wish wish;
    const struct ha_design *design; /* the request's first design */
    /* The number of points. With a monthly growth rate, point[m] is the load in month
     * m. */
    uint32_t n_points;
    struct ha_capacity point[HA_MOST_GROWTH_POINTS];
    uint32_t asked; /* the index of the point with wish.to tenants */
    /* For each reserve, the largest number of tenants at which today's nodes still have
     * that reserve. The number is between 0 and HA_MOST_TENANTS. */
    uint32_t most_tenants[HA_N_RESERVES];
    /* An entry is false if the failure that this reserve covers, such as a zone outage,
     * leaves tenants down although their pods fit. */
    bool is_enough[HA_N_RESERVES];
    /* The largest reserve for which a node count was found at point[asked]. */
    enum ha_reserve aim;
    /* `step` holds the first point, and each exact load at which the node count for
     * `aim` changes. If `has_all_steps` is false, it holds at most the first load that
     * is too large for today's nodes. */
    uint32_t n_steps;
    struct ha_capacity step[HA_MOST_GROWTH_STEPS];
    bool has_all_steps;
    /* The result for the first load that is too large for today's nodes, or for an
     * earlier one with an order, if that lies within a range of tenants; or NULL. */
    const struct ha_capacity *beyond;
    /* For each node type in the wish, its result at each point. */
    struct ha_capacity *resized[HA_MOST_NODE_SIZES];
};

/* Returns the value that n reaches after `months` of compound growth, rounded to a
 * whole number. */
double ha_growth_after(uint32_t n, double monthly_frac, uint32_t months);

/* Returns a request's load_frac after `months` of growth; 0 if there is no rate. */
double ha_growth_load(double monthly_frac, uint32_t months);

/* Returns n_tenants, without the rounding that it has as a percentage. */
double ha_capacity_load(const struct ha_capacity *capacity);

/* Finds the nodes needed for each load in `wish`. The tenants are divided among the
 * designs in the same ratio as in the request. The arena owns the texts.
 * Errors: as ha_fleet_place and ha_capacity_search. */
[[nodiscard]] int ha_growth_study(struct ha_growth *out, struct sim_arena *arena,
                                  const struct ha_capacity_request *request,
                                  struct ha_growth_wish wish, struct sim_err *err);

/* Returns the first point for which today's nodes are not enough, or NULL. */
const struct ha_capacity *ha_growth_first_short(const struct ha_growth *growth);

/* Returns the first load for which nodes must be added, or NULL. With a monthly rate,
 * it is a point. An earlier one may fail for a reason that nodes do not mend. */
const struct ha_capacity *ha_growth_first_order(const struct ha_growth *growth);

/* Returns the result that the first line of the output describes. That is the first
 * load for which nodes must be added, or else the first that fails. If there is no such
 * load, it is the one that the user asked about. */
const struct ha_capacity *ha_growth_deciding(const struct ha_growth *growth);

#endif
