/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The node whose loss hurts a service most: one without which it is down at once; else
 * the one with most members of its quorum; else the only one of its zone, which a pod
 * with a volume cannot leave; else the one with most pods.
 */
#ifndef HA_WORST_NODE_H
#define HA_WORST_NODE_H

#include "models/drills/drill.h"

#define HA_NO_WORST_NODE UINT32_MAX

/* `drained` is a node that is already gone, or HA_NO_WORST_NODE. Returns
 * HA_NO_WORST_NODE when no pod runs on another node. */
uint32_t ha_worst_node(const struct ha_drill *drill, const struct ha_kube *k,
                       uint32_t service, uint32_t drained);

/* The services, as bits, that have no majority or no replica left without these two
 * nodes. Each may be HA_NO_WORST_NODE. */
uint32_t ha_lacking_services(const struct ha_kube *k, uint32_t node, uint32_t other);

/* The pods whose process runs on the node. */
uint32_t ha_count_pods_on(const struct ha_kube *k, uint32_t node);

#endif
