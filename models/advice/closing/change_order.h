/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The order in which the user must make the recommended changes. */
#ifndef HA_CHANGE_ORDER_H
#define HA_CHANGE_ORDER_H

#include "models/lint/lint.h"

/* Changes are made by rising rank. Those of one rank keep the order of the path. */
enum ha_change_rank {
    /* Any other change restarts the pods, which loses their data without volumes. */
    HA_VOLUMES_FIRST,
    /* Without a readiness probe, the rollout of any other change can lose the
     * quorum. */
    HA_PROBE_BEFORE_ROLLOUTS,
    HA_QUOTA_BEFORE_PODS, /* The API server refuses pods that exceed the quota. */
    /* A new pod's volume binds where the pod first runs, and no later rule moves it. */
    HA_PLACEMENT_BEFORE_GROWTH,
    /* A rule that needs further nodes or zones stands between them and the pods. */
    HA_HOSTS_BEFORE_PLACEMENT,
    HA_PLACEMENT_ON_NEW_HOSTS,
    HA_MAJOR_CHANGE,
    /* Machines are removed only when no client depends on their addresses. */
    HA_REMOVAL_LAST,
    HA_MINOR_CHANGE,
    HA_N_CHANGE_RANKS
};

enum ha_change_role { HA_MINOR_FIX, HA_MAJOR_FIX, HA_QUOTA_RAISE, HA_DESIGN_SWITCH };

/* The fixes whose place in the order matters. */
enum ha_change_aim {
    HA_OTHER_AIM,
    HA_ADDS_VOLUMES,
    HA_PROTECTS_ROLLOUTS, /* It gives the members of a quorum a readiness probe. */
    HA_SPREADS_PODS,
    HA_AVOIDS_SPOT
};

/* What is known about one change, and about the whole way to the final design. */
struct ha_change_evidence {
    enum ha_change_role role;
    enum ha_change_aim aim;
    /* Today's pods of the workload that the change fixes, and today's workers. */
    uint32_t n_pods, n_workers;
    bool adds_pods;   /* That workload has more pods in the end. */
    bool has_volumes; /* Its pods have volumes in the end. */
    bool moves_store, adds_zones, adds_nodes, adds_spot;
    bool brings_hosts; /* This change adds the nodes or zones that a rule waits for. */
    bool removes_machines; /* A control plane has fewer machines of its own. */
};

/* Gathers the evidence on one change on the way from the design `now` to the design
 * `last`, which has all changes. `f` is the finding that it fixes, or NULL. */
struct ha_change_evidence ha_change_evidence_of(const struct ha_design *now,
                                                const struct ha_design *last,
                                                enum ha_change_role role,
                                                const struct ha_lint_finding *f);

enum ha_change_rank ha_rank_change(struct ha_change_evidence e);

#endif
