/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Memory pressure: a node runs short of memory, and its kubelet evicts pods until there
 * is enough. Disruption budgets do not count.
 *
 * Which pod goes first depends on its requests and its priority. Models above this one
 * give each pod the probability that it is among them (workloads/host/evictions.c).
 *
 * Leaves out: disks that are full; the taint that keeps new pods without requests off
 * the node for 5 minutes.
 *
 * Sources: Kubernetes documentation, "Node-pressure Eviction"; configs/catalog, row
 * node.pressure.rate.
 */
#include "models/infra/failures/pod_eviction.h"

static bool applies(const struct ha_infra_spec *spec)
{
    for (uint32_t p = 0; p < spec->n_pods && spec->pod_pressure != NULL; p++) {
        if (spec->pod_pressure[p] > 0) {
            return true;
        }
    }
    return false;
}

static void plan(struct ha_fm_plan *fm, struct ha_builder *b,
                 const struct ha_infra_spec *spec)
{
    ha_pod_eviction_plan(fm, b, spec, spec->pod_pressure);
}

static void strike(struct ha_infra *w, uint32_t pod)
{
    ha_pod_eviction_strike(w, pod, HA_FM_NODE_PRESSURE);
}

const struct ha_fm_code ha_fm_node_pressure = {
    .applies = applies,
    .plan = plan,
    .strike = strike,
};
