/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "models/kube/workload_rules.h"

bool ha_workload_rules_read(const struct ha_kube_plan *plan, struct ha_own_rules *rules)
{
    uint32_t first[HA_MOST_WORKLOADS] = {0};
    uint32_t n_on_node[HA_MOST_WORKLOADS] = {0};
    bool does = !plan->has_autoscaler && !plan->has_webhooks;

    for (uint32_t w = 0; w < plan->n_workloads; w++) {
        const struct ha_kube_workload *load = &plan->workload[w];
        const struct ha_sched_workload pods = {load->first_pod, load->n_pods,
                                               load->replicas, load->max_surge};

        if (load->replicas == 0) {
            continue;
        }
        rules[w] = ha_own_rules_of(plan->sched, plan->n_own_nodes, pods);
        does &= rules[w].are_own;
        first[w] = load->first_pod;
        n_on_node[w] = load->is_tied ? 1 : rules[w].most_on_node;
    }
    return does && ha_nodes_have_room(plan->sched, first, n_on_node, plan->n_workloads);
}
