/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Pod garbage collector: removes pod objects that no kubelet will ever remove.
 *
 *   orphans         pods whose Node object was deleted. The collector finds them in its
 *                   loop of 20 s and removes them after a quarantine of 40 s:
 *                   U(0,20) + 40 + U(0,1)
 *   out of service  pods that are terminating on a node that is not Ready and has the
 *                   out-of-service taint; removed in the next loop, U(0,20)
 *
 * Any other terminating pod on a dead node stays for ever, and blocks its ordinal of a
 * StatefulSet (kubernetes issue 54368). Pending pods are removed when they are deleted
 * and need no collector.
 *
 * Sources: k8s pkg/controller/podgc/gc_controller.go; KEP-2268.
 */
#include "models/kube/kube.h"

void ha_podgc_reconcile(struct ha_kube *k, uint32_t pod)
{
    uint32_t node = k->pod[pod].node;
    bool is_orphan = ha_pod_has(k, pod, HA_POD_ORPHAN);
    bool is_outcast = ha_pod_is_bound(k, pod) &&
                      ha_pod_has(k, pod, HA_POD_TERMINATING) &&
                      k->node[node].phase == HA_NODE_IS_NOT_READY &&
                      ha_node_has(k, node, HA_MARK_OUT_OF_SERVICE);
    ha_arm_while(k->run, ha_purpose_slot(k, HA_PURPOSE_POD_GC, pod),
                 ha_kube_api_is_up(k) && (is_orphan || is_outcast),
                 is_orphan ? k->plan->delay.gc_orphan : k->plan->delay.gc_fast);
}
