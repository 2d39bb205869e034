/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Preemption: a pod of another tenant finds no node, has a higher priority, and takes
 * the place of a pod of the design.
 *
 * It happens only on full nodes. Models above this one give each pod the share of time
 * in which it can be hit (models/workloads/host/evictions.c).
 *
 * Sources: Kubernetes documentation, "Pod Priority and Preemption"; configs/catalog,
 * row pod.preemption.rate.
 */
#include "models/infra/failures/pod_eviction.h"

static bool applies(const struct ha_infra_spec *spec)
{
    for (uint32_t p = 0; p < spec->n_pods && spec->pod_preempted != NULL; p++) {
        if (spec->pod_preempted[p] > 0) {
            return true;
        }
    }
    return false;
}

static void plan(struct ha_fm_plan *fm, struct ha_builder *b,
                 const struct ha_infra_spec *spec)
{
    ha_pod_eviction_plan(fm, b, spec, spec->pod_preempted);
}

static void strike(struct ha_infra *w, uint32_t pod)
{
    ha_pod_eviction_strike(w, pod, HA_FM_POD_PREEMPTION);
}

const struct ha_fm_code ha_fm_pod_preemption = {
    .applies = applies,
    .plan = plan,
    .strike = strike,
};
