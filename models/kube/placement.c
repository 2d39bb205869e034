/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Placement: pending pods and the scheduler.
 *
 * models/scheduler decides which node a pod gets. This file decides when the scheduler
 * is asked, and applies its answer. Creation and the first attempt together take
 * U(0.05,1) + U(0.05,1). An unschedulable pod waits without a timer until some change
 * makes a node feasible (the queueing hints of Kubernetes 1.32+ wake it then). The next
 * attempt follows after U(0,1).
 *
 * Among equally good nodes one is chosen uniformly, as kube-scheduler does.
 *
 * Preemption. If pods of the design differ in priority, an unschedulable pod may evict
 * pods of lower priority (preemption.c chooses them). The victims are deleted
 * gracefully; disruption budgets are respected if possible. The pod is nominated: it is
 * tried again when the victims are gone, and until then no pod of lower priority is
 * tried. It does not preempt again while lower-priority pods are terminating, nor
 * before some node becomes feasible.
 *
 * A node that died less than a grace period ago still looks healthy and may get pods,
 * as in a real cluster.
 *
 * Sources: k8s pkg/scheduler; KEP-4247.
 *
 * Pods of other tenants give way to pods with a priority above 0 (host_load.c), also on
 * a node that becomes Ready while the pod waits.
 *
 * Leaves out: the back-off queue (at most 10 s, and from 1.33 skipped when idle); pods
 * of other tenants as preemptors; budgets when victims are chosen.
 */
#include "models/kube/kube.h"

void ha_placement_init(struct ha_kube *k)
{
    ha_sched_state_init(k->plan->sched, k->sched_state);
    for (uint32_t v = 0; v < k->plan->n_volumes; v++) {
        uint32_t pod = k->plan->volume_pod[v];
        const struct ha_kube_workload *load = ha_kube_workload_of(k, pod);
        if (!load->is_immediate || !load->is_zonal) {
            continue;
        }
        /* round-robin over the zones: models/objects/early_volumes.c */
        k->infra.disk[v].zone =
            (uint8_t)((load->first_volume_zone + (pod - load->first_pod)) %
                      k->plan->n_zones);
    }
}

static uint16_t choose(struct ha_kube *k, uint32_t pod,
                       const struct ha_sched_verdict *v)
{
    if (v->n_feasible == 0) {
        return HA_NOWHERE;
    }
    SIM_CHECK(v->n_best > 0);
    uint32_t n_nodes = ha_idle_count_best(k, v);
    uint32_t pick = 0;
    if (n_nodes > 1 && !k->plan->takes_first_node) {
        pick = sim_choose(k->run, k->plan->place_choice + pod, n_nodes, NULL);
    }
    return (uint16_t)ha_idle_take_best(k, v, pick);
}

uint16_t ha_placement_find(struct ha_kube *k, uint32_t pod)
{
    ha_host_load_meet(k);
    return choose(k, pod, ha_sched_place(k->plan->sched, k->sched_state, pod));
}

/* ---- preemption ---- */

/* Pods of lower priority are terminating, for this pod or for another. */
static bool victims_leave(const struct ha_kube *k, uint32_t pod)
{
    const int32_t *priority = k->plan->priority;
    for (uint32_t p = 0; p < k->plan->n_pods; p++) {
        if (ha_pod_is_bound(k, p) && ha_pod_has(k, p, HA_POD_TERMINATING) &&
            !ha_pod_has(k, p, HA_POD_STUCK) && priority[p] < priority[pod]) {
            return true;
        }
    }
    return false;
}

/* Evicts pods of lower priority to make room for this one; false if none can help. */
static bool preempt(struct ha_kube *k, uint32_t pod, const struct ha_sched_verdict *v)
{
    struct ha_sched_preemption found =
        ha_sched_preempt(k->plan->sched, k->sched_state, v);
    for (uint32_t i = 0; found.node != HA_SCHED_NONE && i < found.n_victims; i++) {
        ha_kube_delete_pod(k, found.victim[i], ha_kube_pod_cause(k, pod));
    }
    return found.node != HA_SCHED_NONE && found.n_victims > 0;
}

/* A nominated pod of higher priority comes first. */
static bool yields(const struct ha_kube *k, uint32_t pod)
{
    const int32_t *priority = k->plan->priority;
    for (uint32_t p = 0; priority != NULL && p < k->plan->n_pods; p++) {
        if (k->pod[p].stage == HA_POD_PENDING && ha_pod_has(k, p, HA_POD_NOMINATED) &&
            priority[p] > priority[pod] &&
            (victims_leave(k, p) ||
             sim_is_armed(k->run, ha_purpose_slot(k, HA_PURPOSE_POD_STEP, p)))) {
            return true;
        }
    }
    return false;
}

/* ---- the queue ---- */

static void reconcile_pod(struct ha_kube *k, uint32_t pod)
{
    uint32_t slot = ha_purpose_slot(k, HA_PURPOSE_POD_STEP, pod);
    bool api = ha_infra_host_api_is_up(&k->infra) && !yields(k, pod);
    if (!ha_pod_has(k, pod, HA_POD_UNPLACEABLE)) {
        ha_arm_while(k->run, slot, api, k->plan->delay.place);
        return;
    }
    bool may_fit =
        api && (ha_sched_feasible_count(k->plan->sched, k->sched_state, pod, 1) > 0 ||
                ha_host_load_evict(k, pod));
    ha_arm_while(k->run, slot, may_fit, k->plan->delay.replace);
}

void ha_placement_reconcile(struct ha_kube *k)
{
    if (k->head->n_pending == 0) {
        return;
    }
    for (int turn = 0; turn < 2; turn++) { /* nominated pods first */
        for (uint32_t p = 0; p < k->plan->n_pods; p++) {
            if (k->pod[p].stage == HA_POD_PENDING &&
                ha_pod_has(k, p, HA_POD_NOMINATED) == (turn == 0)) {
                reconcile_pod(k, p);
            }
        }
    }
}

static void attempt(struct ha_kube *k, uint32_t pod)
{
    const struct ha_sched_verdict *v =
        ha_sched_place(k->plan->sched, k->sched_state, pod);
    uint16_t node = choose(k, pod, v);
    if (node == HA_NOWHERE) {
        ha_pod_set(k, pod, HA_POD_UNPLACEABLE, true);
        if (ha_host_load_evict(k, pod)) {
            return;
        }
        if (k->plan->priority != NULL && !victims_leave(k, pod)) {
            ha_pod_set(k, pod, HA_POD_NOMINATED, preempt(k, pod, v));
        }
        return;
    }
    ha_pod_bind(k, pod, node);
    if (ha_pod_occupies(k, pod, node) && !ha_kube_workload_of(k, pod)->is_local) {
        ha_drain_welcome(k, node);
    }
    if (k->pod[pod].stage == HA_POD_STARTING &&
        ha_infra_kubelet_works(&k->infra, node)) {
        sim_arm(k->run, ha_purpose_slot(k, HA_PURPOSE_POD_STEP, pod),
                ha_kube_workload_of(k, pod)->start_new);
    }
}

void ha_placement_fire(struct ha_kube *k, uint32_t pod)
{
    ha_host_load_compete(k, pod);
    attempt(k, pod);
    ha_host_load_follow(k);
}
