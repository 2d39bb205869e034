/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Taint-based eviction: pods are deleted from a node with a NoExecute taint when their
 * tolerationSeconds are over (300 s by default, set at admission).
 *
 *   not tolerated            deleted at once
 *   tolerationSeconds set    deleted when they are over
 *   tolerated without limit  never deleted
 *   taint removed            eviction cancelled
 *   Node object deleted      an eviction that is scheduled takes place
 *
 * Disruption budgets are ignored. The deletion is graceful, so on a dead node the pod
 * object stays in state Terminating (kubelet.c, podgc.c). No pod of a design tolerates
 * the out-of-service taint, which is NoExecute: it deletes them at once.
 *
 * While the host API is down, no pod is evicted. Afterwards tolerationSeconds start
 * from the beginning: the controller has restarted, and counts from when it saw the
 * taint.
 *
 * Static pods stay on their node whatever taint it has: the kubelet runs them from
 * files.
 *
 * Sources: k8s pkg/controller/tainteviction;
 * plugin/pkg/admission/defaulttolerationseconds.
 */
#include "models/kube/kube.h"

void ha_eviction_reconcile(struct ha_kube *k, uint32_t pod)
{
    const struct ha_kube_workload *load = ha_kube_workload_of(k, pod);
    uint32_t slot = ha_purpose_slot(k, HA_PURPOSE_POD_EVICT, pod);
    bool is_tainted = false;
    uint32_t delay = HA_NEVER;
    if (ha_pod_has(k, pod, HA_POD_ORPHAN) && ha_pod_is_active(k, pod) &&
        ha_kube_api_is_up(k)) {
        return;
    }
    if (ha_pod_is_bound(k, pod) && ha_pod_is_active(k, pod) && ha_kube_api_is_up(k)) {
        uint32_t node = k->pod[pod].node;
        uint32_t which = ha_node_has(k, node, HA_MARK_SILENT) ? 1 : 0;
        is_tainted = ha_node_has(k, node, HA_MARK_NO_EXECUTE);
        if ((ha_node_has(k, node, HA_MARK_OUT_OF_SERVICE) && !load->is_tied) ||
            (is_tainted && load->evict_at_once[which])) {
            sim_disarm(k->run, slot);
            ha_kube_delete_pod(k, pod, ha_infra_machine_cause(&k->infra, node));
            return;
        }
        delay = load->evict[which];
    }
    ha_arm_while(k->run, slot, is_tainted && delay != HA_NEVER, delay);
}
