/* SPDX-License-Identifier: GPL-3.0-or-later */
/* One loss on one placement of the pods. survival.h sums up many of them. */
#ifndef HA_LOSS_TRIAL_H
#define HA_LOSS_TRIAL_H

#include "models/drills/survival.h"
#include "models/drills/worst_node.h"

/* What a loss did, and how to repeat it. */
struct ha_loss_outcome {
    double downtime_s[HA_MOST_SERVICES];
    double down_s[HA_MOST_SERVICES]; /* the same, but 0 if the service stays up */
    uint32_t lost, drained;          /* nodes, or HA_NO_WORST_NODE */
    bool has_moved_pods;             /* the node was lost at the end of the drain */
    struct ha_drill_plan steps;      /* all that was ordered; none if it is too much */
};

/* A world in which a drill is under way. */
struct ha_trial {
    const struct ha_drill *drill;
    const struct ha_survival_request *request;
    struct sim_script *script;
    double from_s;    /* downtime counts from here on */
    uint32_t lacking; /* services, as bits, that have been down for lack of pods */
    struct ha_loss_outcome outcome;
};

/* Returns the placement of this seed, after one finished drain. Seed 0 is the placement
 * of `nines place`, without a drain. The caller frees its script. */
struct ha_trial ha_trial_begin(const struct ha_drill *drill,
                               const struct ha_survival_request *request,
                               uint64_t seed);

/* These play on copies of the placement. Where several nodes are tried, the outcome has
 * the longest downtime of each service, and the steps that are worst for the judged
 * one. */
struct ha_loss_outcome ha_trial_lose(const struct ha_trial *start, enum ha_fm order,
                                     uint32_t entity);
struct ha_loss_outcome ha_trial_lose_any_node(const struct ha_trial *start);
/* `worst` comes with the outcome of a node alone: the drained node may be an idle
 * one. */
void ha_trial_lose_in_drain(const struct ha_trial *start,
                            struct ha_loss_outcome *worst);

#endif
