/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Sets the cluster with a higher priority for its large pods (raised_pods.h) against
 * the one without. */
#ifndef HA_HIGHER_PRIORITY_H
#define HA_HIGHER_PRIORITY_H

#include "models/capacity/decision/capacity_decision.h"

/* The nodes that the last load takes without the priority (0) and with it (1). */
struct ha_priority_evidence {
    uint32_t n_needed[2];  /* its count; 0 if there is none */
    uint32_t n_planned[2]; /* as ha_lasting_nodes gives them */
    bool has_rivals;       /* The user has asked about something else. */
    bool has_doubt;
    /* Even with the priority and its order, a failure leaves pods or tenants down. */
    bool still_fails;
};

enum ha_priority_role ha_priority_judge(struct ha_priority_evidence e);

struct ha_higher_priority {
    enum ha_priority_role role;
    const struct ha_raised_pods *pods;
    const struct ha_alternative *row; /* whose count the large pods raise */
    /* Its last load, without the priority (0) and with it (1); and the nodes that the
     * answer compares. */
    const struct ha_capacity *load[2];
    uint32_t n_nodes[2];
    /* The decisions without it and with it. A what-if has only the first. */
    const struct ha_capacity_decision *decision[2];
};

/* Returns the nodes of some pools, which have a bit each, that a load takes once its
 * pods have been rescheduled: those of its order, unless a count is higher. */
uint32_t ha_lasting_nodes(const struct ha_capacity *c, uint64_t pools);

/* Returns the size that has those nodes in a cluster of one pool. */
const struct ha_nodes_needed *ha_lasting_size(const struct ha_capacity *c);

/* Do some pools take fewer nodes with a priority that has been decided? */
bool ha_priority_saves(const struct ha_higher_priority *p, uint64_t pools);

/* Finds the pods of a row for which a higher priority is worth a study. `pods` is NULL
 * if there are none. */
struct ha_higher_priority ha_priority_propose(const struct ha_capacity_decision *d,
                                              const struct ha_alternative *row);

/* Will a priority probably lead the answer, if this is its last load? */
bool ha_priority_is_likely(struct sim_arena *arena, const struct ha_fleet_case *last);

/* Returns the counted nodes of a row with a priority that has been decided. */
struct ha_priced_nodes ha_raised_count(const struct ha_higher_priority *p);

/* Should the answer name this priority, rather than the best one so far? It names that
 * of the row which then costs least or, if no price decides, of the row to run. */
bool ha_priority_beats(const struct ha_higher_priority *p,
                       const struct ha_higher_priority *best);

/* Completes a proposal. `raised` is the variant of its row, studied with those pods. */
void ha_priority_decide(struct ha_higher_priority *p, struct sim_arena *arena,
                        struct ha_fleet_variant *raised);

#endif
