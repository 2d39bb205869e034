/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How many pods of a design a node group can get. */
#ifndef HA_GROUP_PODS_H
#define HA_GROUP_PODS_H

#include "models/design/design.h"
#include "models/objects/render.h"
#include "models/scheduler/scheduler.h"

#define HA_LARGE_GROUP 12 /* nodes; some of them are always idle */

/*
 * Fills pods[group]: the pods that each group gets while one zone is out, on average
 * and when n_pods[w] pods of workload w exist; 0 if it never gets one. `sched` was
 * compiled from the nodes of the host, in their order, and the pods in `rendered`.
 * Every node belongs to a group. Returns false if the pods of some workload fit
 * nowhere.
 */
bool ha_group_pods(const struct ha_host *host, const struct ha_sched *sched,
                   const struct ha_rendered *rendered, const uint32_t *n_pods,
                   double *pods);

#endif
