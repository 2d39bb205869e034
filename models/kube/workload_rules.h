/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Whether the workloads of a plan can keep each other's pods from a node. */
#ifndef HA_WORKLOAD_RULES_H
#define HA_WORKLOAD_RULES_H

#include "models/kube/kube_plan.h"
#include "models/scheduler/own_rules.h"

/* Fills rules[w] for each workload that has pods. Returns true if only its own rules
 * can keep a pod from a node: no rule joins two workloads, no webhook admits pods, no
 * autoscaler changes the nodes, and each node has room for all pods that can gather
 * there. */
bool ha_workload_rules_read(const struct ha_kube_plan *plan,
                            struct ha_own_rules *rules);

#endif
