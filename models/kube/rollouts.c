/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * When a roll-out begins and when it is over.
 *
 * Three kinds of planned work replace pods: a release of the user's own programs
 * (failure mode release), an upgrade of all other workloads (rollout; in a drill, of
 * all), and renewed certificates (cert_renewal) of the workloads that have some. Each
 * sets its bit in common->faults when it is due. Then all existing pods of these
 * workloads are marked as outdated, and the workload controllers replace them by their
 * rules, all workloads at once, as an upgrade of the chart does. The work is complete
 * when no pod is outdated and every replica is Ready. This clears the bit and starts
 * the timer of the next one.
 *
 * Pods with the strategy OnDelete, and those below a partition, stay as they are.
 *
 * So does the pod of a Deployment that surges although its claim is ReadWriteOnce. If
 * the new pod can mount the volume, nothing stops. Else it waits on another node until
 * something ends the old pod. A drill shows that roll-out as open. Other runs go on
 * with the roll-outs of the other workloads.
 *
 * No roll-out begins while a zone or the region is out: people wait. A drill carries
 * out its order at once.
 *
 * If two kinds are under way, a pod that one has replaced can be outdated again for
 * the other. Outages then count for the kind that comes first in fm_of.
 *
 * A roll-out that cannot finish (an unschedulable surge pod, a pod that never becomes
 * Ready) stays open, and no other of its kind begins.
 *
 * Sources: k8s pkg/controller/statefulset, pkg/controller/deployment; vCluster chart;
 * loft-sh/vcluster pkg/certs/watcher.go (patches etcd first, then at once the control
 * plane).
 */
#include "models/kube/hanging_rollouts.h"
#include "models/kube/kube.h"

#define N_KINDS 3

static const enum ha_fm fm_of[N_KINDS] = {HA_FM_ROLLOUT, HA_FM_RELEASE,
                                          HA_FM_CERT_RENEWAL};

static bool concerns(const struct ha_kube *k, uint32_t kind,
                     const struct ha_kube_workload *load)
{
    if (load->volume_surge != HA_SURGE_NONE &&
        !(load->volume_surge == HA_SURGE_WAITS && k->plan->is_drill)) {
        return false;
    }
    const bool is_meant[N_KINDS] = {!load->is_released || k->plan->is_drill,
                                    load->is_released, load->has_certificates};
    return is_meant[kind] && !load->is_on_delete;
}

uint8_t ha_rollout_cause(const struct ha_kube *k)
{
    return (uint8_t)fm_of[__builtin_ctz(k->head->rolling | 1U << (N_KINDS - 1))];
}

bool ha_rollout_hangs_on(const struct ha_kube *k, uint32_t pod)
{
    const struct ha_kube_workload *load = ha_kube_workload_of(k, pod);
    return k->head->rolling != 0 && !load->is_statefulset && !load->is_recreated &&
           (load->max_unavailable == 0 || !k->plan->is_drill) &&
           k->pod[pod].stage == HA_POD_PENDING &&
           k->pod[pod].flags == HA_POD_UNPLACEABLE;
}

bool ha_rollout_waits_for(const struct ha_kube *k, uint32_t pod)
{
    return ha_rollout_hangs_on(k, pod) &&
           ha_kube_workload_of(k, pod)->max_unavailable == 0;
}

uint32_t ha_rollout_n_kept(const struct ha_kube *k, const struct ha_kube_workload *load)
{
    const uint32_t n_wanted = ha_kube_n_wanted(k, load);
    uint32_t n_hanging = 0;
    uint32_t n_others = 0;

    for (uint32_t i = 0; k->head->rolling != 0 && i < load->n_pods; i++) {
        const bool hangs = ha_rollout_hangs_on(k, load->first_pod + i);

        n_hanging += hangs;
        n_others += !hangs && k->pod[load->first_pod + i].stage != HA_POD_ABSENT;
    }
    return n_hanging > 0 && n_others < n_wanted && !k->plan->is_drill ? n_others
                                                                      : n_wanted;
}

bool ha_rollout_waits_for_volume(const struct ha_kube *k,
                                 const struct ha_kube_workload *load)
{
    return load->volume_surge == HA_SURGE_WAITS &&
           ha_pod_has(k, load->first_pod, HA_POD_OLD);
}

static bool is_complete(const struct ha_kube *k, const struct ha_kube_workload *load)
{
    uint32_t n_ready = 0;
    for (uint32_t p = load->first_pod; p < load->first_pod + load->n_pods; p++) {
        if (k->pod[p].stage != HA_POD_ABSENT && ha_pod_has(k, p, HA_POD_OLD)) {
            return false;
        }
        n_ready += ha_pod_is_available(k, p);
    }
    return n_ready >= ha_kube_n_wanted(k, load);
}

static void outdate(struct ha_kube *k, const struct ha_kube_workload *load)
{
    k->head->revisions ^= (uint32_t)load->has_revisions << load->index;
    for (uint32_t i = load->partition; i < load->n_pods; i++) {
        if (k->pod[load->first_pod + i].stage != HA_POD_ABSENT) {
            ha_pod_set(k, load->first_pod + i, HA_POD_OLD, true);
        }
    }
}

static void begin(struct ha_kube *k, uint32_t kind)
{
    k->head->rolling |= (uint8_t)(1u << kind);
    ha_mark_all(&k->infra, HA_DIRTY_ROLLOUT);
    for (uint32_t w = 0; w < k->plan->n_workloads; w++) {
        if (concerns(k, kind, &k->plan->workload[w])) {
            outdate(k, &k->plan->workload[w]);
        }
    }
}

static void end_if_complete(struct ha_kube *k, uint32_t kind)
{
    for (uint32_t w = 0; w < k->plan->n_workloads; w++) {
        const struct ha_kube_workload *load = &k->plan->workload[w];
        if (concerns(k, kind, load) && !is_complete(k, load)) {
            return;
        }
    }
    k->head->rolling &= (uint8_t) ~(1u << kind);
    ha_infra_mend_common(&k->infra, fm_of[kind]);
}

void ha_rollout_reconcile(struct ha_kube *k)
{
    for (uint32_t kind = 0; kind < N_KINDS; kind++) {
        bool is_due = (k->infra.common->faults >> fm_of[kind] & 1) != 0;
        bool is_begun = (k->head->rolling >> kind & 1) != 0;
        if (is_due && !is_begun) {
            if (k->plan->is_drill || !ha_infra_has_large_outage(&k->infra)) {
                begin(k, kind);
            }
        } else if (is_due) {
            end_if_complete(k, kind);
        }
    }
}
