/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The view of the tenant's rows, and functions about one pod that several files need.
 */
#include "models/vcluster/dependencies.h"
#include "models/vcluster/tenant.h"

void ha_vc_find_others(struct ha_vc *v, uint32_t pod)
{
    v->pod[pod].lacks_names =
        ha_vc_needs_names(v->plan, pod) && !ha_infra_host_dns_is_up(&v->k->infra);
}

bool ha_vc_takeover_fails(struct ha_vc *v, struct ha_kube *k, uint32_t pod)
{
    const double p = v->plan->takeover_fails_p;
    const double weight[2] = {p, 1.0 - p};

    if (!(p > 0) || sim_choose(v->run, v->plan->takeover_choice, 2, weight) != 0) {
        return false;
    }
    ha_kube_hang(k, pod);
    return true;
}

bool ha_replica_serves(const struct ha_vc *v, uint32_t pod)
{
    return ha_replica_is_up(v, pod) && v->pod[pod].is_failing == 0 &&
           v->pod[pod].is_reachable && ha_store_is_usable(v, pod);
}

uint32_t ha_extras_down_for(const struct ha_vc *v, uint32_t service)
{
    uint32_t bits = 0;

    if (v->common->extras_down == 0) {
        return 0;
    }
    for (uint32_t i = 0; i < v->plan->extras->n; i++) {
        if (((uint32_t)v->common->extras_down >> i & 1u) != 0 &&
            (v->plan->extras->item[i].services >> service & 1u) != 0) {
            bits |= UINT32_C(1) << i;
        }
    }
    return bits;
}
