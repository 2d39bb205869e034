/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Counts what an autoscaler's scale-in can do to the spread of a Deployment.
 *
 * nines does not know the load, so it simulates the autoscaler's minimum. But a
 * ReplicaSet chooses the pods to delete without regard to zones or spread constraints,
 * and it ranks them by their nodes only once for a whole scale-in (kubernetes issue
 * 124306; pkg/controller/replicaset, getPodsToDelete). So all pods that one zone or
 * node had at the maximum may be among those that remain. The minimum is safe if it
 * exceeds that share by the pods that the service needs.
 *
 * A StatefulSet keeps its first pods, which were spread when they were the only ones.
 */
#include "models/lint/worst_placement.h"

/* Returns the least safe minimum, or 0 if the present one is safe. A drain takes
 * `n_evicted` further pods. */
static uint32_t find_minimum(const struct ha_lint_pods *pods, const char *key,
                             uint32_t n_evicted)
{
    const struct ha_workload *w = pods->workload;
    const uint32_t share = ha_lint_share_at_most(pods, key);
    const uint32_t safe = share + n_evicted + w->replicas - ha_lint_spare_pods(pods);

    if (share == 0 || safe <= w->replicas) {
        return 0;
    }
    return safe < w->most_replicas ? safe : w->most_replicas;
}

void ha_lint_count_scale_in(struct ha_lint *lint)
{
    for (uint32_t i = 0; i < lint->design->n_workloads; i++) {
        const struct ha_workload *w = lint->design->workload[i];

        if (w->is_statefulset || w->most_replicas <= w->replicas) {
            continue;
        }
        const struct ha_lint_pods pods = ha_lint_look_at(lint, w);

        lint->safe_minimum[i].zone = find_minimum(&pods, HA_LINT_ZONE_LABEL, 0);
        if (!ha_lint_assumes_nodes(lint)) {
            lint->safe_minimum[i].node = find_minimum(&pods, HA_LINT_NODE_LABEL, 0);
            lint->safe_minimum[i].drain = find_minimum(&pods, HA_LINT_NODE_LABEL, 1);
        }
    }
}
