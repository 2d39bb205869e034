/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What kube-scheduler makes of the pods of a design: the facts that rules about nodes
 * and zones need. */
#ifndef HA_SEATING_H
#define HA_SEATING_H

#include "models/fleet/tenant_pods.h"
#include "models/lint/unit_levels.h"

/* It must not be moved. */
struct ha_seating {
    struct sim_arena arena;
    /* The design with fewer equal nodes, and with those that an autoscaler can add. */
    struct ha_design design;
    struct ha_tenant tenant;
    bool is_known; /* false: the scheduler refuses the objects; nothing below is set */
    void *state;   /* with all pods that found a node */
    const bool *accepts[HA_MOST_WORKLOADS]; /* by node: may pods run there at all? */
    uint32_t n_now; /* the first nodes of `design` exist; an autoscaler adds the rest */
    uint32_t n_placed;
    int32_t pending;                /* first pod without node, or HA_SCHED_NONE */
    const char *short_of, *message; /* of that pod */
};

/* Places the pods in the order of the workloads, as a simulation does. */
void ha_seating_open(struct ha_seating *seating, const struct ha_design *design);

/* As ha_seating_open, but the workloads with these bits come after all others. */
void ha_seating_open_in_order(struct ha_seating *seating,
                              const struct ha_design *design, uint32_t last);

/* Frees the scheduler, its states and its messages. */
void ha_seating_release(struct ha_seating *seating);

/* Removes the nodes that do not exist yet, and places the pods again. */
void ha_seating_place_today(struct ha_seating *seating);

/* Does every pod find a node? The spares are the nodes that an autoscaler may add. */
bool ha_seating_fits(const struct ha_design *design, bool with_spares);

/* The first pod of a workload, with its rules as the scheduler has parsed them. A
 * workload without pods, or one that the scheduler refuses, has a pod without rules. */
const struct ha_kube_pod *ha_seating_pod(const struct ha_seating *seating,
                                         const struct ha_workload *workload);

/* Does this anti-affinity term of the workload's pod keep all its pods apart? It must
 * select each of them, and each node that accepts them must have its topologyKey. */
bool ha_seating_keeps_apart(const struct ha_seating *seating,
                            const struct ha_workload *workload,
                            const struct ha_affinity_term *term);

/* Has the pod such a term with this topologyKey? NULL stands for any key. */
bool ha_seating_is_apart(const struct ha_seating *seating,
                         const struct ha_workload *workload, const char *key);

/* The units that have a node which accepts the pods of a workload. */
struct ha_units {
    uint32_t n, n_nodes;              /* with those that an autoscaler can add */
    uint32_t n_now, n_nodes_now;      /* without them */
    uint32_t least_nodes, most_nodes; /* in one unit */
    uint32_t n_larger;                /* units with more than the least */
    bool has_safe_node; /* No single unit takes this node down: it has two feeds. */
};

struct ha_units ha_units_of(const struct ha_seating *seating,
                            const struct ha_workload *workload, struct ha_level level);

/* The same for nodes and zones. */
struct ha_seats {
    uint32_t n_nodes, n_zones;
    uint32_t n_nodes_now; /* without those that an autoscaler can add */
    uint32_t n_most;      /* in one zone */
    uint32_t n_even; /* pods that fit with one a node, and evenly over these zones */
};

/* Counts these nodes; with `skips_spot`, only those that are no spot machines. */
struct ha_seats ha_seating_count(const struct ha_seating *seating,
                                 const struct ha_workload *workload, bool skips_spot);

/* What a pod is short of when its node is lost; NULL if another node takes it, or if it
 * cannot move by its nature. All pods must have a node. */
const char *ha_seating_lose(struct ha_seating *seating, uint32_t pod);

/* Does anti-affinity or a hard spread leave no node for the extra pod of a rollout? */
bool ha_seating_repels_more(struct ha_seating *seating,
                            const struct ha_workload *workload);

#endif
