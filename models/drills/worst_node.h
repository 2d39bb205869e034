/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Chooses the node to crash in a simulated failure, and finds the services that go down
 * without that node.
 */
#ifndef HA_WORST_NODE_H
#define HA_WORST_NODE_H

#include "models/drills/drill.h"

#define HA_NO_WORST_NODE     UINT32_MAX
#define HA_ALL_DRAINED_NODES (UINT32_MAX - 1)
#define HA_ALL_WORKLOADS     UINT32_MAX

/* Returns the node whose failure hurts a workload most. `drained` says which nodes to
 * skip: one node, none (HA_NO_WORST_NODE), or HA_ALL_DRAINED_NODES. Returns
 * HA_NO_WORST_NODE if the workload has no pod on any other node. */
uint32_t ha_worst_node(const struct ha_kube *k, uint32_t workload, uint32_t drained);

/* Of the nodes that have one of these duties (bits of enum ha_duty), returns the one
 * with most pods of the workload, but not `drained`. Returns HA_NO_WORST_NODE if they
 * have none. */
uint32_t ha_worst_server(const struct ha_kube *k, uint32_t workload, unsigned duties,
                         uint32_t drained);

/* Returns a bit for each service that loses its quorum or its last replica if both
 * nodes are gone. Either node may be HA_NO_WORST_NODE. */
uint32_t ha_lacking_services(const struct ha_kube *k, uint32_t node, uint32_t other);

/* Counts a workload's pods that have a running process on the node. Pass
 * HA_ALL_WORKLOADS to count the pods of all workloads. */
uint32_t ha_count_pods_on(const struct ha_kube *k, uint32_t node, uint32_t workload);

#endif
