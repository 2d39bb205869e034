/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Where the pods of other tenants go when their node is lost.
 *
 * Of these pods only the requests are known. They are assumed to be pods of Deployments
 * with priority 0 and without placement rules, which tolerate the loss of a node for
 * 300 s. They move to nodes that have the taints and the HA_SELECTION_LABEL of their
 * own node, and the emptier nodes get more. First come, first served; a pod with a
 * higher priority evicts them. Those that a dump shows to be mobile go to untainted
 * nodes when their own are full. The overhead of a node, such as the pods of
 * DaemonSets, does not move.
 *
 * A fleet moves them pod by pod (ha_sched_place_load). A simulation and `nines place`
 * know their sum for each node, and move sums (ha_sched_move_others).
 */
#ifndef HA_MOVED_PODS_H
#define HA_MOVED_PODS_H

#include <string.h>

#include "models/scheduler/scheduler.h"

/* The default of the admission plugin DefaultTolerationSeconds. */
#define HA_OTHERS_TOLERATE_S 300.0

/* These stand for all classes without taints, and for all classes. */
#define HA_SCHED_UNTAINTED UINT32_MAX
#define HA_SCHED_ANY_CLASS (UINT32_MAX - 1)

/* Nodes with equal NoSchedule and NoExecute taints and equal HA_SELECTION_LABEL have
 * one class; 0: they have neither. A cordon makes no difference. */
uint32_t ha_sched_taint_class(const struct ha_sched *sched, uint32_t node);

bool ha_sched_is_in_class(const struct ha_sched *sched, uint32_t node,
                          uint32_t taint_class);

/* May this pod evict pods of priority 0? */
bool ha_sched_preempts_others(const struct ha_sched *sched, uint32_t pod);

/* Of the n nodes in `node`, keeps the first `most` that all filters but that of
 * resources accept for this unbound pod. Returns their number. */
uint32_t ha_sched_keep_allowed(const struct ha_sched *sched, const void *state,
                               uint32_t pod, uint32_t *node, uint32_t n, uint32_t most);

/* Would those filters accept the pod on a new node that is like one of these n, but has
 * no pods? */
bool ha_sched_allows_new_node(const struct ha_sched *sched, const void *state,
                              uint32_t pod, const uint32_t *node, uint32_t n);

/* For a claim that a pod uses on this node: if the objects lack the claim or its
 * volume, binds it to the node's zone, or to all zones if it is shared, and returns
 * true. Call it before any pod is placed. */
bool ha_sched_claim_assume(const struct ha_sched *sched, void *state, uint32_t claim,
                           uint32_t node);

/* ---- pod by pod ---- */

/* What a node has free of all that one load requests. Preemption works on this copy. */
struct ha_sched_space {
    int64_t amount[4], volumes; /* as in the load */
    const char *device;         /* NULL if no device limits the load */
    int64_t n_devices;
};

struct ha_sched_space ha_sched_space_for(const struct ha_sched *sched,
                                         const void *state, uint32_t node,
                                         const struct ha_sched_load *load);

/* Gives a part of the space to another load (by = 1), or takes it back (by = -1). */
static inline void ha_sched_space_fill(struct ha_sched_space *space,
                                       const struct ha_sched_load *other, int by)
{
    for (int k = 0; k < 4; k++) {
        space->amount[k] -= by * other->amount[k];
    }
    space->volumes -= by * other->volumes;
    if (space->device != NULL && other->device != NULL &&
        strcmp(space->device, other->device) == 0) {
        space->n_devices -= by * other->n_devices;
    }
}

/* As ha_sched_load_lacks, for the load whose space this is. */
static inline enum ha_sched_resource
ha_sched_space_lacks(const struct ha_sched_space *space,
                     const struct ha_sched_load *load)
{
    static const enum ha_sched_resource resource[] = {
        HA_SCHED_OF_PODS, HA_SCHED_OF_CPU, HA_SCHED_OF_MEMORY, HA_SCHED_OF_STORAGE};

    for (int k = 0; k < 4; k++) {
        if (load->amount[k] > 0 && load->amount[k] > space->amount[k]) {
            return resource[k];
        }
    }
    if (load->volumes > space->volumes) {
        return HA_SCHED_OF_VOLUMES;
    }
    return load->n_devices > space->n_devices ? HA_SCHED_OF_DEVICES
                                              : HA_SCHED_N_RESOURCES;
}

/* The first resource of which the node has too little for this load, or
 * HA_SCHED_N_RESOURCES when it fits. */
enum ha_sched_resource ha_sched_load_lacks(const struct ha_sched *sched,
                                           const void *state, uint32_t node,
                                           const struct ha_sched_load *load);

/* The resource of which a load requests the largest multiple of what a node offers when
 * only its DaemonSets run there. */
struct ha_sched_excess {
    enum ha_sched_resource resource;
    double times; /* above 1 if even the empty node is too small */
};

/* `margin_frac` of the node's CPU and memory must stay free. */
struct ha_sched_excess ha_sched_excess_on(const struct ha_sched *sched, uint32_t node,
                                          const struct ha_sched_load *load,
                                          double margin_frac);

bool ha_sched_loads_are_equal(const struct ha_sched_load *a,
                              const struct ha_sched_load *b);

/* Returns how much of a resource the load requests. */
int64_t ha_sched_load_amount(const struct ha_sched_load *load,
                             enum ha_sched_resource resource);

/* As ha_sched_find_share, but only for n nodes, beginning with node `first`. */
struct ha_sched_share ha_sched_share_of(const struct ha_sched *sched, const void *state,
                                        enum ha_sched_resource resource, uint32_t first,
                                        uint32_t n);

/* Has the node a taint that says that it is not Ready, or unreachable? */
bool ha_sched_is_down(const struct ha_sched *sched, const void *state, uint32_t node);

/* Is the node there, of this taint class, and neither cordoned nor lost? */
bool ha_sched_is_open(const struct ha_sched *sched, const void *state, uint32_t node,
                      uint32_t taint_class);

/* The open nodes of a class that `allows` accepts, unless that is NULL. */
struct ha_sched_scope {
    uint32_t taint_class;
    bool (*allows)(const void *context, uint32_t node);
    const void *context;
};

bool ha_sched_is_in_scope(const struct ha_sched *sched, const void *state,
                          uint32_t node, const struct ha_sched_scope *scope);

/* Is every node in this class? It needs `places_loads`. */
bool ha_sched_class_has_all(const struct ha_sched *sched, uint32_t taint_class);

/* The node of a scope that kube-scheduler gives a pod, or HA_SCHED_NONE. The random
 * number `draw` decides among equally good nodes. It needs `places_loads`. */
int32_t ha_sched_place_load(const struct ha_sched *sched, const void *state,
                            const struct ha_sched_load *load,
                            const struct ha_sched_scope *scope, uint64_t draw);

/* ---- as sums ---- */

/* How many real nodes a node stands for. */
struct ha_sched_weight {
    double up, lost;
    double may_join; /* machines like it that an autoscaler can add */
};

struct ha_sched_move {
    struct ha_sched_weight (*weigh)(const void *context, uint32_t node);
    const void *context;
    double arrived_frac;        /* of the pods of the lost nodes, 0 to 1 */
    const double *staying_frac; /* of cpu, memory and pods: does not move; or NULL */
};

/* Puts the load of the lost nodes on the others, as far as they have room. Replaces an
 * earlier move. Returns false when some of it finds no room. May be called in a run. */
bool ha_sched_move_others(const struct ha_sched *sched, void *state,
                          const struct ha_sched_move *move);

/* Takes the moved load away. */
void ha_sched_unmove_others(const struct ha_sched *sched, void *state);

#endif
