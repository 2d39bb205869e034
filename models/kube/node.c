/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Node life cycle: from a machine that stopped answering to a Node that is NotReady.
 *
 * The kubelet renews its Lease every L = 10 s x U(1,1.04). The node controller checks
 * the Lease every 5 s. It sets the node's condition to Unknown when the Lease has not
 * been renewed for the grace period G (40 s up to Kubernetes 1.31, 50 s since).
 * Renewals and checks are not simulated. The delay from the failure to NotReady is
 *
 *     p - d + 5 * ceil(G / 5) + U(0.1, 1)     d ~ U(0, L), p ~ U(0, 5)
 *
 * (d: age of the last renewal, p: time to the next check; the interval between checks
 * is slightly more than 5 s). The mean is 48 s for G = 50. If the node is back before
 * that, it stays Ready.
 * A kubelet that works but finds its container runtime or network broken reports
 * NotReady with its next status, U(0,10).
 *
 * While the host API is down, no node changes its condition. When the API returns, the
 * delays start from the beginning: a controller manager without API for 10 s loses its
 * leader lease and exits, and the next one knows nothing of the time before.
 *
 * Sources: k8s pkg/controller/nodelifecycle/node_lifecycle_controller.go;
 * component-helpers apimachinery/lease; kubernetes issue 121793, pull 126287.
 *
 * Leaves out: skew between kubelets, and checks that take longer in large clusters.
 */
#include "models/kube/kube.h"

/* The node's kubelet cannot be reached: the machine or its links are down. */
static bool is_silent(const struct ha_kube *k, uint32_t node)
{
    return !ha_infra_is_reachable(&k->infra, node);
}

void ha_node_reconcile(struct ha_kube *k, uint32_t node)
{
    const struct ha_node_row *row = &k->node[node];
    bool api = ha_kube_api_is_up(k);
    bool is_ready = row->phase == HA_NODE_IS_READY;
    bool is_sick = !ha_infra_kubelet_works(&k->infra, node);
    bool silent = is_silent(k, node);
    /* The static pods of an upgraded node start when it is Ready, and the API may need
     * them. */
    bool may_return = row->phase == HA_NODE_IS_NOT_READY &&
                      ha_kubelet_is_connected(k, node) &&
                      (api || row->upkeep != HA_UPKEEP_NONE);
    ha_arm_while(k->run, ha_purpose_slot(k, HA_PURPOSE_NODE_STALE, node),
                 api && is_ready && silent, k->plan->delay.stale);
    ha_arm_while(k->run, ha_purpose_slot(k, HA_PURPOSE_NODE_REPORT, node),
                 api && is_ready && !silent && is_sick, k->plan->delay.report);
    ha_arm_while(k->run, ha_purpose_slot(k, HA_PURPOSE_NODE_BACK, node), may_return,
                 k->plan->delay.back);
}

void ha_node_fire(struct ha_kube *k, uint32_t purpose, uint32_t node)
{
    uint32_t marks = k->node[node].marks;
    switch (purpose) {
    case HA_PURPOSE_NODE_STALE:
        ha_node_update(k, node, HA_NODE_IS_NOT_READY, marks | HA_MARK_SILENT);
        break;
    case HA_PURPOSE_NODE_REPORT:
        ha_node_update(k, node, HA_NODE_IS_NOT_READY, marks);
        break;
    case HA_PURPOSE_NODE_BACK:
        /* The automation that set the out-of-service taint removes it. */
        marks &= ~(uint32_t)(HA_MARK_SILENT | HA_MARK_QUEUED | HA_MARK_OUT_OF_SERVICE);
        ha_node_update(k, node, HA_NODE_IS_READY, marks);
        break;
    default:
        SIM_CHECK(false);
    }
}
