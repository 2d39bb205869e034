/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Completes a design with the fewest zones, nodes and members that it needs to tolerate
 * the given failures.
 *
 * "Members" are those of a quorum, such as etcd's. An "outside system" runs outside the
 * cluster, as a load balancer does.
 */
#ifndef HA_COMPLETION_H
#define HA_COMPLETION_H

#include "models/advice/steps/path.h"

/* A quorum needs three zones to tolerate a zone outage, because one of two zones holds
 * at least half of the members. */
#define HA_QUORUM_ZONES 3

struct ha_completion {
    /* ---- the input, which the caller fills ---- */
    struct ha_path *path;
    /* The design to complete. It does not have to fit on today's nodes. */
    struct ha_variant seed;
    uint32_t seed_ix; /* The caller's index for it. */
    /* The failures to tolerate. If there are none, the design only gets enough
     * nodes. */
    struct ha_tolerance needed;
    /* The minimum number of zones. A design with one pod gets no further ones. */
    uint32_t least_zones;
    /* The settings that the user varies, whose values must not change. */
    struct ha_words varied;
    bool keeps_size; /* If true, no workload may get more replicas. */
    /* If true, the design gets enough on-demand nodes for the members of its
     * quorums. */
    bool avoids_spot;

    /* ---- the results, which ha_complete fills ---- */
    /* The seed's design, loaded with plenty of nodes so that it fits. */
    const struct ha_design *before;
    /* The completed design, which is the seed with further settings. */
    struct ha_variant variant;
    /* The loaded form of `variant` (steps/waypoint.h), before any free fixes are
     * applied. */
    struct ha_waypoint *root;
    /* The added settings that no patch can apply, such as those for zones, nodes and
     * outside systems. */
    struct ha_words by_hand;
    bool changes_zones, changes_nodes;
    /* If true, the control plane has a replica more than counting calls for. */
    bool has_spare_replica;
    /* The `rule` of the first change that was made (see struct ha_step). */
    const char *rule;
    /* The name of a further manual fix, such as "let web run in all zones", or NULL. */
    const char *manual;
    /* Describes a new outside system, such as "a managed load balancer", or is
     * NULL. */
    const char *outside;
    /* The members of each failure domain that grows, such as "3 hypervisors". */
    struct ha_words members;
};

/* Completes c->seed, and fills the results. Returns false if no number of zones, nodes
 * or members is enough. It only simulates single failures, and does not estimate the
 * downtime. */
bool ha_complete(struct ha_completion *c);

/* Returns true if a quorum of the design has more members than there are nodes for
 * them. */
bool ha_is_crowded(const struct ha_waypoint *w);

/* Returns true if the members of a quorum may run on spot nodes, and the other nodes
 * are too few for them. */
bool ha_lacks_on_demand(const struct ha_waypoint *w);

/* Returns a copy of a variant without some of its own settings. A setting is dropped if
 * the same key is also set in `left`, or by a later setting of the variant. */
struct ha_variant ha_variant_without(struct sim_arena *arena,
                                     const struct ha_variant *variant,
                                     struct ha_words left);

#endif
