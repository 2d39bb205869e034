/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Defines the failures that a service can be required to tolerate, and tests them with
 * drills. A "drill" simulates one given failure on a "placement", which is one
 * assignment of the pods to nodes.
 */
#ifndef HA_TOLERANCE_H
#define HA_TOLERANCE_H

#include "models/drills/survival.h"

/* The largest failure that a service tolerates. Each level includes the ones before it.
 * A region outage counts as tolerated if another region takes over, however long that
 * takes. */
enum ha_survives {
    HA_SURVIVES_NONE,
    HA_SURVIVES_NODE,
    HA_SURVIVES_ZONE,
    HA_SURVIVES_REGION
};

/* Lists the failures that a service must tolerate. A node failure during a drain does
 * not fit into the order of enum ha_survives. Three members in three zones tolerate a
 * zone outage, but not a node failure during a drain. For five members in one zone, it
 * is the other way round. */
struct ha_tolerance {
    enum ha_survives loss;
    /* True if a node failure during a drain must be tolerated. `loss` is then at least
     * HA_SURVIVES_NODE. */
    bool has_drain;
};
#define HA_SURVIVES_CHOICES "none|node|zone|region|drain|zone,drain|region,drain"
#define HA_DRAIN_WORDS      "a node failure during a drain"

#define HA_GLANCE_PLACEMENTS 8

/* A cache of what a design's drills have found so far. Initialise it with zeros. */
struct ha_drilled {
    bool knows_zones, knows_node, knows_drain;
    enum ha_survives survives;
    bool survives_drain;
    /* The outage risks that ha_outage_risk has found, by enum ha_loss_kind. */
    struct sim_estimate risk[HA_LOSE_ZONES + 1];
    /* The kinds of losses, as bits, that were drilled on partly full nodes, and those
     * of them that took the service down. */
    unsigned busy_known, busy_down;
    /* If true, the drills try only a few placements, so a pass is no verdict. */
    bool is_glance;
};

/* Runs the drills for the `needed` failures, unless `known` already has their result.
 * Even if only a node failure is needed, it finds the largest tolerated failure.
 * `service` is a name, or NULL for the first service. `stop` may be NULL. */
void ha_tolerance_drill(const struct ha_target *target, const char *service,
                        const volatile sig_atomic_t *stop, struct ha_tolerance needed,
                        struct ha_drilled *known);

/* Returns the number of placements in which the service does not stay up, or UINT32_MAX
 * if the drills cannot be run. */
uint32_t ha_placements_down(const struct ha_target *target, const char *service,
                            struct ha_survival_request request);

/* Returns the share of drills in which this kind of loss takes the service down, and
 * keeps it in `known`. It is unknown if the drills cannot be run. */
struct sim_estimate ha_outage_risk(const struct ha_target *target, const char *service,
                                   const volatile sig_atomic_t *stop,
                                   enum ha_loss_kind kind, struct ha_drilled *known);

/* Does another region serve at once, whatever happens in the first one? */
bool ha_target_is_routed(const struct ha_target *target);

/* Returns the tolerance that has this index in HA_SURVIVES_CHOICES. A negative index
 * gives the tolerance "none". */
struct ha_tolerance ha_tolerance_of_choice(int index);

/* Returns the index of the choice that requires all failures of two such indices. */
int ha_join_survive_choices(int first, int second);

/* Returns the failures in words, such as "a zone outage and a node failure during a
 * drain". */
const char *ha_tolerance_words(struct ha_tolerance tolerance);

/* Returns the tolerance as --survive takes it: one of HA_SURVIVES_CHOICES. */
const char *ha_tolerance_key(struct ha_tolerance tolerance);

/* Returns "a node failure", "a zone outage" or "a region outage". */
const char *ha_failure_words(enum ha_survives failure);

/* Returns "none", "node", "zone" or "region". */
const char *ha_survives_key(enum ha_survives survives);

#endif
