/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Renders a design as Kubernetes objects: those that the chart, the controllers and the
 * admission plugins would have created in the host's API before scheduling.
 * models/scheduler compiles these trees, `nines place` prints them, and the simulation
 * takes its pods from them in this order.
 */
#ifndef HA_RENDER_H
#define HA_RENDER_H

#include "models/design/design.h"
#include "sim/arena.h"

/* One pod as the host's API stores it before it is bound to a node. */
struct ha_rendered_pod {
    const struct ha_workload *workload;
    uint32_t ordinal;             /* within its workload, from 0 */
    const char *name;             /* StatefulSet: NAME-ordinal; else NAME-rs-ordinal */
    const struct ha_yaml *object; /* v1 Pod with admission defaults, no nodeName */
    const struct ha_yaml *claim;  /* v1 PersistentVolumeClaim, NULL without volume */
};

struct ha_rendered {
    uint32_t n_pods;
    struct ha_rendered_pod *pod;       /* workload after workload */
    uint32_t first[HA_MOST_WORKLOADS]; /* index of the first pod of each workload */
    uint32_t count[HA_MOST_WORKLOADS]; /* number of its pods */
    uint32_t n_objects;
    /* All objects, in an order that kubectl apply accepts: Nodes, StorageClasses,
     * PersistentVolumes, PriorityClasses, ResourceQuota, LimitRange, Services,
     * controllers, PodDisruptionBudget, PersistentVolumeClaims, Pods. */
    const struct ha_yaml **object;
};

/*
 * Renders a design. If `n_pods` is NULL: the pods and nodes of the design. Else all
 * that can exist during a simulation: n_pods[w] pods of workload w, and the host's
 * spare nodes after its other nodes. Never fails, because the design has been
 * validated. Trees and arrays live in `arena` and share subtrees with the design, which
 * must outlive them.
 */
void ha_render(struct sim_arena *arena, const struct ha_design *design,
               const uint32_t *n_pods, struct ha_rendered *out);

/* The index of the zone of a pod's volume, if that is known before the pod is placed:
 * the volume exists, or its class has volumeBindingMode Immediate. Else -1. */
int32_t ha_render_volume_zone(const struct ha_host *host, const struct ha_workload *w,
                              uint32_t ordinal);

#endif
