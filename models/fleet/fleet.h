/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A fleet: many virtual clusters of one or several designs on one host. The scheduler
 * places all their pods; then nodes or a zone are lost, and it places them again.
 */
#ifndef HA_FLEET_H
#define HA_FLEET_H

#include "models/answer/reserve_levels.h"
#include "models/fleet/tenant_pods.h"
#include "models/host/host.h"
#include "models/host/node_matcher.h"

#define HA_MOST_FLEET_DESIGNS 8

/* For a set of node groups or taint classes. Beyond 64 of them, some share a bit. */
#define HA_BIT_OF(number) (UINT64_C(1) << (number) % 64)

/* The virtual clusters of one design. */
struct ha_fleet_kind {
    struct ha_tenant tenant;
    const struct ha_design *running; /* what those that run today are like */
    void *state; /* of the scheduler: all pods of the host are loads */
    /* The same with the nodes of the autoscaler, which are absent; for losses. */
    const struct ha_tenant *growing;
    void *growing_state;
    const uint32_t *queue;
    uint32_t n_wanted, n_placed;
    uint32_t n_unmatched; /* as in the fleet */
    /* Why the next one did not fit; NULL when all fit. */
    const char *short_of, *message, *refused_pod;
    struct ha_spec_reach reach[HA_MOST_WORKLOADS]; /* see ha_fleet_reach */
};

struct ha_fleet_member {
    uint32_t kind;
    struct ha_seat *seat; /* of each pod */
};

struct ha_other_pod;

/* What becomes of a dump's Pod (replaced_pods.c). */
enum ha_pod_fate {
    HA_POD_KEPT,
    HA_POD_OF_TENANT, /* A running tenant stands for it. */
    HA_POD_OF_DESIGN  /* The same, but the host's usage leaves it out already. */
};

/* The attempt that leaves a dump's Pods on their nodes, as far as these remain. */
#define HA_AS_THEY_RUN 0

/* A pod on the host: of a virtual cluster, of its workload, or a part of `usage`. */
struct ha_fleet_pod {
    const struct ha_sched_load *load;
    int32_t member; /* or HA_SCHED_NONE: usage */
    int32_t pod;    /* of the design; or HA_SCHED_NONE: a plain pod */
    int32_t priority;
    uint32_t node;
    /* Of the usage: its index in `other`; 1 + that of its last peer before it, or 0;
     * and the Pod of a dump, or NULL. */
    uint32_t number, next_peer;
    const struct ha_other_pod *source;
    /* Of the usage: the source of all its random choices, so that no other pod changes
     * them; and whether growth has added it. */
    uint64_t seed;
    bool is_new;
    bool is_raised; /* Its priority is higher than that of its source. */
    bool is_mixed_in; /* It is an assumed pod that arrives among the listed ones. */
    bool is_free; /* Its source runs, may use every node, and has no tie or peers. */
};

/* Returns the source of a pod, or NULL if that has no say in where the pod goes. Most
 * have none, and in a large cluster each look at a source waits for the memory. */
static inline const struct ha_other_pod *ha_rules_of(const struct ha_fleet_pod *pod)
{
    return pod->is_free ? NULL : pod->source;
}

/* The Pods of a dump that get a higher priority than they have. */
struct ha_raised_pods {
    const bool *is_raised; /* by Pod of the dump */
    int32_t priority;
    uint32_t n_pods, n_workloads;
    const char **workload; /* such as "shop/importer" */
};

/* What is placed, and how. The arrays of designs and counts are by design. */
struct ha_fleet_order {
    uint32_t n_designs;
    const struct ha_design *const *design;
    const struct ha_design *const *running; /* what those that run today are like */
    const uint32_t *n_wanted;
    double load_frac; /* the usage as a multiple of today's; at least 1 */
    uint64_t seed;
    bool has_tenants; /* The host has some, even if this order wants none. */
    bool is_fresh;    /* A dump's Pods are placed afresh, even if they could stay. */
    bool may_spill;   /* A stated load may leave its load pool (load_pools.h). */
    bool
        shows_no_pods; /* Only the verdict and the sums matter, and no count of pods. */
    bool is_only_load; /* It loads the host of a simulation, and needs no baseline. */
    /* By node, then spare: true if its usage is left out. NULL leaves out nothing. */
    const bool *is_ignored;
    /* The failure in which fresh placements are compared. Without one, the first is
     * taken, unless the verdict is about none either. */
    enum ha_reserve reserve;
    /* The failure that the verdict is about. HA_RESERVE_FIT leaves it to the zones. */
    enum ha_reserve survive;
    bool needs_no_spare; /* The verdict is about no failure, whatever `survive` says. */
    /* The name of a failure domain, or NULL. HA_RESERVE_NODE then also covers the loss
     * of any one of its members. */
    const char *domain;
    const struct ha_raised_pods *raised; /* or NULL */
};

/* It must not be moved. */
struct ha_fleet {
    struct sim_arena arena;
    uint32_t n_nodes;
    uint32_t n_kinds;
    struct ha_fleet_kind kind[HA_MOST_FLEET_DESIGNS];
    uint32_t n; /* virtual clusters that have a place */
    struct ha_fleet_member *member;
    uint32_t n_in_usage; /* virtual clusters that were taken out of the usage */
    /* Those of them whose own Pods the dump lacks, and those whose workloads it
     * lacks. */
    uint32_t n_unmatched, n_unsynced;
    const enum ha_pod_fate *fate; /* by Pod of the dump */
    struct ha_fleet *baseline; /* It must have room too (replaced_pods.c); or NULL. */
    /* Why those cannot be running on this host, as a clause; or NULL. */
    const char *contradiction;
    struct ha_node_usage *taken; /* by node: their requests */
    /* The rest of the usage, without DaemonSets, as a multiple of today's; and its pods
     * with and without a node. */
    double load_frac;
    uint32_t n_others, n_pending;
    struct ha_fleet_pod *other;
    const char *pending_short_of;
    struct ha_fleet_pod first_pending;  /* if n_pending > 0 */
    struct ha_node_usage pending_usage; /* what these pods request */
    uint32_t n_kept; /* The first so many of `other` have kept their node. */
    uint32_t n_listed;
    struct ha_fleet_pod *listed; /* those that have not kept a node */
    const bool *is_ignored;      /* as in the order; it must outlive the fleet */
    const struct ha_raised_pods *raised; /* as in the order, until pods are listed */
    /* Of a dump: Pending pods that are placed too; pods that have left the node or zone
     * they were tied to; and virtual clusters whose pods are taken out. */
    uint32_t n_new, n_migrated, n_recognised;
    const struct ha_fleet_pod *unplaceable; /* Pending, and no empty node takes it */
    uint32_t *last_peer;                    /* by group: as next_peer */
    /* By node, with those of the autoscaler: its index among the host's nodes and
     * spares; and zeros, for plain_places.c to count in. */
    uint32_t *origin;
    int64_t *n_peers_on;
    /* For the same nodes: a played zone outage has stranded one of its pods. */
    bool *has_stranded;
    /* By node: what its pods request that take no other node after it has failed, alone
     * (0) or with its zone (1). It is known once that loss has been played. */
    int64_t (*staying)[2][HA_SCHED_N_RESOURCES];
    struct ha_preemptions *preemptions; /* what victims.c has found out; or NULL */
    enum ha_reserve survive; /* as in the order */
    const char *domain;      /* likewise */
    bool needs_no_spare;     /* likewise */
    bool shows_no_pods;      /* likewise */
    bool is_plain;           /* The host has no virtual clusters. */
    bool has_fences; /* A stated load is kept from nodes that its taints allow. */
    bool is_coarse;  /* The usage of each node is one piece (fleet_usage.c). */
    bool needs_luck; /* Large Pods were placed afresh, so their order may decide. */
    /* The pods of node n are pod[first_pod[n]] to pod[first_pod[n + 1] - 1]. */
    struct ha_fleet_pod *pod;
    uint32_t *first_pod;
    uint32_t most_pods;     /* on one node */
    int32_t least_priority; /* of all these pods */
    uint64_t seed;          /* for the virtual cluster that would come next */
    double scale_up_s;      /* until the autoscaler has added a node; negative: none */
};

/*
 * Places n_wanted[i] virtual clusters of each design, in turn. Those that do not fit
 * are left out. Among equally good nodes any is taken; `seed` decides. The designs must
 * outlive the fleet. Errors: SIM_ERR_USAGE when the designs have different hosts; those
 * of ha_sched_compile. On error nothing is left to release.
 */
int ha_fleet_place(struct ha_fleet *fleet, uint32_t n_designs,
                   const struct ha_design *const *design, const uint32_t *n_wanted,
                   uint64_t seed, struct sim_err *err);

/* As ha_fleet_place, with all choices. If no virtual cluster is wanted, only the host
 * of the design matters. */
int ha_fleet_place_order(struct ha_fleet *fleet, struct ha_fleet_order order,
                         struct sim_err *err);

/* Makes one of the placements among which ha_fleet_place_order chooses, with its
 * baseline if it needs one. `attempt` is as in ha_fleet_place_usage. */
[[nodiscard]] int ha_fleet_place_once(struct ha_fleet *fleet,
                                      struct ha_fleet_order order, uint32_t attempt,
                                      struct sim_err *err);

void ha_fleet_release(struct ha_fleet *fleet);

/* Did the usage and all virtual clusters find a place? */
bool ha_fleet_fits(const struct ha_fleet *fleet);

/* How many more virtual clusters of a design fit: those that a larger fleet with this
 * seed would place. */
struct ha_room ha_fleet_room(struct ha_fleet *fleet, uint32_t kind);

/* Does the pod belong to a DaemonSet of a design? It then never leaves its node. */
bool ha_fleet_is_daemon(const struct ha_fleet *fleet, const struct ha_fleet_pod *pod);

/* Adds the requests of n pods to a sum. */
void ha_usage_add_load(struct ha_node_usage *usage, const struct ha_sched_load *load,
                       int64_t n);

/* Is the node not Ready before any loss? Then it is no capacity, and its pods need a
 * place elsewhere. */
bool ha_fleet_is_down(const struct ha_fleet *fleet, uint32_t node);

/* The tenant of a pod that is no part of `usage`, with the nodes of the autoscaler. */
const struct ha_tenant *ha_fleet_tenant_of(const struct ha_fleet *fleet,
                                           const struct ha_fleet_pod *pod);

/* ---- pods without a design (plain_places.c) ---- */

#define HA_FLEET_EVICTED UINT32_MAX

/* A fleet as it is placed, or after a loss. */
struct ha_fleet_view {
    struct ha_fleet *fleet;
    const struct ha_sched *sched;
    const void *state;
    const uint32_t *moved_to; /* by `other`: 0, HA_FLEET_EVICTED or 1 + node; or NULL */
};

/* The best node for a pod, whose seed decides among equally good ones. Else returns
 * HA_SCHED_NONE, and fills *why unless that is NULL. */
int32_t ha_fleet_find_node(const struct ha_fleet_view *v,
                           const struct ha_fleet_pod *pod, struct ha_refusal *why);

/* Does the pod stand for a usage that names no number of pods? */
bool ha_fleet_is_made_up(const struct ha_fleet_pod *pod);

/* Returns a pod that stands for a usage, with other requests. */
struct ha_fleet_pod ha_fleet_resized(struct ha_fleet *f, struct ha_fleet_pod pod,
                                     int64_t mcpu, int64_t bytes);

#define HA_GAP_CLASSES 64 /* Further classes share an entry. */

/* How far the cutting of pods into gaps has come. It begins as zeros. */
struct ha_gaps {
    /* By taint class: 0 if none of its pods has been cut. Otherwise the search for a
     * gap goes on from this node, modulo the number of nodes. */
    uint32_t last[HA_GAP_CLASSES];
    bool is_only[HA_GAP_CLASSES]; /* All other nodes of the class are full. */
    struct ha_fleet_pod part;     /* See ha_fleet_find_room. */
};

#define HA_FLEET_CUT (-2)

/* As ha_fleet_find_node, but a pod may be cut if it fits nowhere. Then it returns
 * HA_FLEET_CUT: the caller puts gaps->part on its node, and asks again for *pod, which
 * is now the rest. */
int32_t ha_fleet_find_room(const struct ha_fleet_view *v, struct ha_fleet_pod *pod,
                           struct ha_gaps *gaps);

/* Can the gaps of one placement keep this load out of nodes like this one, although
 * they are not full? */
bool ha_fleet_is_large_for(const struct ha_fleet *f, const struct ha_sched_load *load,
                           uint32_t node);

/* Is a pod without a node too large for each gap on the nodes that it may use, although
 * these are not full? `asked` has the millicores and bytes of all Pending pods. */
bool ha_fleet_finds_no_gap(const struct ha_fleet_view *v,
                           const struct ha_fleet_pod *pod, const int64_t *asked);

/* Returns what the nodes that such a pod may use run out of. That is `short_of`, the
 * pod's own reason, unless they lack only the other of CPU and memory in total. If each
 * of them is too small even when it is empty, the closest one gives the reason. */
const char *ha_fleet_name_shortage(const struct ha_fleet_view *v,
                                   const struct ha_fleet_pod *pod, const int64_t *asked,
                                   const char *short_of);

/* Calls `visit` for the nodes that the rules of a dump's pod allow, full or not, until
 * it returns false. */
void ha_fleet_visit_allowed(const struct ha_fleet_view *v,
                            const struct ha_fleet_pod *pod,
                            bool (*visit)(void *context, uint32_t node), void *context);

/* Can new nodes be like node n? Nobody buys control plane nodes for capacity. */
bool ha_fleet_is_copied(const struct ha_fleet *f, uint32_t n);

/* Does a pod that finds no node after a loss lack room? If not, it waits. `failed` is
 * the node that has failed by itself, or UINT32_MAX. */
bool ha_fleet_lacks_room(const struct ha_fleet_view *v, const struct ha_fleet_pod *pod,
                         bool is_zone, uint32_t failed);

/* Returns the nodes that the selectors and tolerations of a design's pod allow. */
const struct ha_spec_reach *ha_fleet_reach(struct ha_fleet *f,
                                           const struct ha_fleet_pod *pod);

/* Do the pod's selectors and tolerations allow a node like this one, whatever its zone
 * and name, and is it large enough? The node may be one that the autoscaler adds. */
bool ha_fleet_may_use(struct ha_fleet *f, const struct ha_fleet_pod *pod,
                      uint32_t node);

/* Does a volume, or the kind of its workload, keep a pod on one node? */
bool ha_fleet_is_tied_to_node(const struct ha_fleet *f, const struct ha_fleet_pod *pod);

/* Has a failure left the pod no such node, although its volumes
 * would let it move? Then its pool is too small, or has too few zones. */
bool ha_fleet_is_stranded(const struct ha_fleet_view *v, const struct ha_fleet_pod *pod,
                          bool is_zone);

/* Can the pod run only on control plane nodes? Nobody buys those for capacity,
 * so such a pod waits for its node, and its kind does not grow. */
bool ha_fleet_needs_control_plane(const struct ha_fleet *f,
                                  const struct ha_fleet_pod *pod);

/* ---- for fleet.c (fleet_usage.c, pod_arrivals.c) ---- */

/* Fills `listed` with the usage, without those of the n_wanted virtual clusters that
 * run today; and `taken` with what these request of each node. */
void ha_fleet_list_usage(struct ha_fleet *fleet, const struct ha_design *design,
                         uint64_t n_wanted);

/* Appends a pod to `listed`, which may move in memory. */
void ha_fleet_list_pod(struct ha_fleet *fleet, struct ha_fleet_pod pod);

/* Places the listed pods and their growth. Each attempt from 1 on gives another fresh
 * placement. */
void ha_fleet_place_usage(struct ha_fleet *fleet, const struct ha_fleet_order *order,
                          uint32_t attempt);

/* Returns false for a Pending Pod that no empty node would take. */
bool ha_pod_is_load(const struct ha_host *host, const struct ha_fleet_pod *pod);

/* Places the Pending pods of a dump. */
void ha_fleet_place_pending(struct ha_fleet *fleet, const struct ha_host *host);

/* Returns `contradiction`, once the virtual clusters are placed. */
const char *ha_fleet_find_contradiction(struct ha_fleet *fleet,
                                        const struct ha_host *host, uint64_t n_wanted);

#endif
