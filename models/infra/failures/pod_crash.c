/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Pod crash: a container's process ends by itself (bug, out of memory).
 *
 * A pod crashes at pod.crash.rate. A pod with an etcd member and nothing else crashes
 * at etcd.crash.rate. A pod with a member beside other processes crashes at the sum
 * of both rates, since either crash ends the container.
 *
 * Only running processes crash. The kubelet restarts the container
 * (models/kube/kubelet.c: at once the first time, then after 10, 20, 40 ... 300 s),
 * so the mode has no healing timer.
 *
 * Out-of-memory kills at the container's limit are included: the container restarts
 * in place, as after any crash. A limit that is too low adds to the rate
 * (models/workloads/host/memory_limit.c).
 *
 * Not modelled: crashes of many replicas at once (part of change_outage).
 *
 * Sources: configs/catalog, rows pod.crash.rate, etcd.crash.rate. No fleet statistic
 * is public: the rates are estimates with a wide range.
 */
#include <math.h>

#include "models/infra/failure.h"

static uint32_t dist_at(struct ha_builder *b, double per_year)
{
    return per_year > 0 ? ha_build_dist(b, sim_dist_exponential(SIM_YEAR_S / per_year))
                        : HA_NO_DIST;
}

/* Members of etcd and pods short of memory crash even when pod.crash.rate is off. */
static double rate(const struct ha_infra_spec *spec)
{
    const double pod = ha_catalog_rate_per_year(spec->catalog, HA_PARAM_POD_CRASH_RATE);
    double most =
        spec->pod_store != NULL
            ? ha_catalog_rate_per_year(spec->catalog, HA_PARAM_ETCD_CRASH_RATE)
            : 0;

    for (uint32_t p = 0; spec->pod_store != NULL && p < spec->n_pods; p++) {
        most = fmax(most, spec->pod_kills[p]);
    }
    return pod > 0 ? pod : most;
}

static void plan(struct ha_fm_plan *fm, struct ha_builder *b,
                 const struct ha_infra_spec *spec)
{
    if (spec->pod_store == NULL) {
        return;
    }
    double pod = ha_catalog_rate_per_year(spec->catalog, HA_PARAM_POD_CRASH_RATE);
    double etcd = ha_catalog_rate_per_year(spec->catalog, HA_PARAM_ETCD_CRASH_RATE);
    const uint32_t dist[] = {[HA_STORE_PART_NONE] =
                                 pod > 0 ? fm->strike_dist : HA_NO_DIST,
                             [HA_STORE_PART_BESIDE] = dist_at(b, pod + etcd),
                             [HA_STORE_PART_ALONE] = dist_at(b, etcd)};
    const double usual[] = {[HA_STORE_PART_NONE] = pod,
                            [HA_STORE_PART_BESIDE] = pod + etcd,
                            [HA_STORE_PART_ALONE] = etcd};
    uint32_t *own = sim_arena_calloc(b->arena, spec->n_pods, sizeof *own);
    for (uint32_t p = 0; p < spec->n_pods; p++) {
        own[p] = dist[spec->pod_store[p]];
        if (spec->pod_kills[p] > 0) {
            own[p] = dist_at(b, spec->pod_kills[p] + usual[spec->pod_store[p]]);
        }
    }
    fm->own_dist = own;
}

const struct ha_fm_code ha_fm_pod_crash = {
    .rate = rate,
    .plan = plan,
};
