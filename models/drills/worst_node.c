/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "models/drills/worst_node.h"

#include "models/workloads/behaviour.h"
#include "models/workloads/service_gates.h"

static bool runs_on(const struct ha_kube *k, uint32_t pod, uint32_t node)
{
    return ha_kube_process_runs(k, pod) && k->pod[pod].node == node;
}

uint32_t ha_count_pods_on(const struct ha_kube *k, uint32_t node)
{
    uint32_t n = 0;

    for (uint32_t pod = 0; pod < k->plan->n_pods; pod++) {
        n += runs_on(k, pod, node);
    }
    return n;
}

/* A pod counts from the time that its process answers until it is deleted, and a member
 * of a quorum only while it votes. */
uint32_t ha_lacking_services(const struct ha_kube *k, uint32_t node, uint32_t other)
{
    const struct ha_world v = ha_world_view(k);
    struct ha_census census = {0};

    for (uint32_t pod = 0; pod < k->plan->n_pods; pod++) {
        const uint32_t w = k->plan->pod_workload[pod];
        const uint32_t at = k->pod[pod].node;
        const bool is_placed = k->pod[pod].stage >= HA_POD_BOUND;
        const bool counts = ha_process_answers(&v, pod) && at != node && at != other &&
                            (k->pod[pod].flags & HA_POD_TERMINATING) == 0 &&
                            (v.plan->keeper[w] == NULL || v.pod[pod].is_member);

        if (ha_pod_is_wanted(&v, pod)) {
            ha_census_add(&census, w,
                          is_placed ? k->infra.plan->node_zone[at] : HA_CENSUS_NO_ZONE,
                          counts);
        }
    }
    return ha_gates_count(v.plan->gates, v.plan->design, 0, &census).all_down;
}

static bool is_alone_in_zone(const struct ha_kube *k, uint32_t node)
{
    const uint8_t *zone = k->infra.plan->node_zone;

    for (uint32_t other = 0; other < k->plan->n_own_nodes; other++) {
        if (other != node && zone[other] == zone[node]) {
            return false;
        }
    }
    return true;
}

/* How bad it is to lose both nodes; only the order of the results has a meaning. */
static uint64_t harm_of(const struct ha_drill *drill, const struct ha_kube *k,
                        uint32_t service, uint32_t node, uint32_t drained)
{
    struct ha_census census = {0};

    for (uint32_t pod = 0; pod < k->plan->n_pods; pod++) {
        const bool runs = ha_kube_process_runs(k, pod);

        ha_census_add(&census, k->plan->pod_workload[pod],
                      runs ? k->infra.plan->node_zone[k->pod[pod].node]
                           : HA_CENSUS_NO_ZONE,
                      runs && !runs_on(k, pod, node) && !runs_on(k, pod, drained));
    }
    const struct ha_tenant_service left =
        ha_gates_count(drill->plan->gates, drill->plan->design, service, &census);

    return (uint64_t)!left.is_up << 48 | (uint64_t)(UINT16_MAX - left.up) << 24 |
           (uint64_t)is_alone_in_zone(k, node) << 23 | ha_count_pods_on(k, node);
}

uint32_t ha_worst_node(const struct ha_drill *drill, const struct ha_kube *k,
                       uint32_t service, uint32_t drained)
{
    uint32_t worst = HA_NO_WORST_NODE;
    uint64_t most = 0;

    for (uint32_t pod = 0; pod < k->plan->n_pods; pod++) {
        const uint32_t node = k->pod[pod].node;

        if (!ha_kube_process_runs(k, pod) || node == drained) {
            continue;
        }
        const uint64_t harm = harm_of(drill, k, service, node, drained);

        if (harm > most) {
            most = harm;
            worst = node;
        }
    }
    return worst;
}
