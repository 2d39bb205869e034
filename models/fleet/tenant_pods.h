/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The pods of one virtual cluster, ready to be placed on the nodes of its host. */
#ifndef HA_TENANT_PODS_H
#define HA_TENANT_PODS_H

#include "models/objects/render.h"
#include "models/scheduler/attempt.h"
#include "models/workloads/service_gates.h"

/* It must not be moved: the scheduler points to the objects. */
struct ha_tenant {
    const struct ha_design *design; /* NULL: plain Kubernetes objects */
    struct ha_rendered rendered;    /* of the design; pod i is object pod i */
    struct ha_objects objects;
    const struct ha_sched *sched;
    const struct ha_gates *gates; /* of the design */
};

/* Renders the design and compiles the scheduler. Everything lands in the arena; the
 * design must outlive it. Errors: as ha_sched_compile. */
int ha_tenant_open(struct ha_tenant *tenant, struct sim_arena *arena,
                   const struct ha_design *design,
                   const struct ha_sched_options *options, struct sim_err *err);

/* The pods in queue order: higher priority first, then creation time, then the order of
 * the objects. */
const uint32_t *ha_tenant_queue(struct sim_arena *arena,
                                const struct ha_objects *objects);

/* Any of the equally good nodes, as kube-scheduler takes; HA_SCHED_NONE when no node
 * fits. The choice depends on *seed, which changes. */
int32_t ha_tenant_choose(const struct ha_sched_verdict *verdict, uint64_t *seed);

/* ha_sched_commit; and a new volume of a design can then be used where its kind of
 * storage allows it: on its node, in its zone, or everywhere. */
void ha_tenant_commit(const struct ha_tenant *tenant, void *state,
                      struct ha_sched_attempt *attempt, int64_t start_s);

/* Where a volume of this pod can be used once it exists. */
enum ha_sched_binding ha_tenant_binding(const struct ha_tenant *tenant, uint32_t pod);

/* ---- a virtual cluster among others (seats.c) ---- */

/* Where a pod of a virtual cluster is. */
struct ha_seat {
    int32_t node;        /* or HA_SCHED_NONE */
    int32_t volume_node; /* on which its volume was first used, or HA_SCHED_NONE */
};

/* The state holds the pods of all virtual clusters as loads. Makes those of one of them
 * pods again, so that its own rules apply; and makes them loads again, and notes where
 * they are. */
void ha_tenant_enter(const struct ha_tenant *tenant, void *state,
                     const struct ha_seat *seat);
void ha_tenant_leave(const struct ha_tenant *tenant, void *state, struct ha_seat *seat);

/* Places the pods of virtual cluster `number`, which become loads; `seat` is filled.
 * When a pod finds no node, the state stays as it was, and the result is the verdict
 * for that pod, valid until the next placement of the thread. Else it is NULL. */
const struct ha_sched_verdict *ha_tenant_add(const struct ha_tenant *tenant,
                                             void *state, uint32_t number,
                                             const uint32_t *queue, uint64_t *seed,
                                             struct ha_seat *seat);

/* How many more virtual clusters fit. */
struct ha_room {
    uint32_t n;
    const char *short_of; /* what the next one lacks: "cpu", "volumes per node" */
    const char *pod;      /* of the next one, that finds no node */
    const char *message;  /* of kube-scheduler */
};

/* Fills the host of a state, in which all pods are loads, with more of these virtual
 * clusters. The state is not changed. */
struct ha_room ha_tenant_room(const struct ha_tenant *tenant, struct sim_arena *arena,
                              const void *state);

/* What most of the nodes that refused a pod were short of. */
const char *ha_tenant_short_of(const struct ha_sched *sched,
                               const struct ha_sched_verdict *refused);

/* ---- is it up? ---- */

/* Can the first service, such as the API, work while running[w] pods of each workload w
 * run? */
struct ha_tenant_service ha_tenant_judge(const struct ha_tenant *tenant,
                                         const uint32_t *running);

/* Static pods and those of StatefulSets have no replacement while their old object
 * exists: on a node that is lost, but not deleted, they wait. */
bool ha_tenant_pod_waits(const struct ha_tenant *tenant, uint32_t pod);

#endif
