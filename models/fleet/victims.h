/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Preemption among the pods of a fleet. */
#ifndef HA_VICTIMS_H
#define HA_VICTIMS_H

#include "models/fleet/replay.h"

enum { HA_MOST_CANDIDATES = 100 };

/* What it takes to preempt on one node. */
struct ha_victim_cost {
    uint32_t round; /* 0: none */
    uint32_t n_victims;
    int32_t top_priority;
};

/* The search for the node on which entry i of the queue preempts. */
struct ha_contest {
    struct ha_replay *r;
    uint32_t i;
    struct ha_victim *victim; /* room to work in */
    uint32_t n_compared;
    int32_t best;
    struct ha_victim_cost least;
};

/* The caller must end with ha_contest_evict. */
struct ha_contest ha_contest_open(struct ha_replay *r, uint32_t i);

/* Enters a node in the contest `context`. Returns false once it has enough of them. */
bool ha_contest_compare(void *context, uint32_t node);

/* Evicts the victims on the best node, and returns that node; or HA_SCHED_NONE. */
int32_t ha_contest_evict(struct ha_contest *c);

/* Must be called when a pod joins or leaves a node. */
void ha_victims_forget(struct ha_fleet *f, uint32_t node);

#endif
