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
 * gracefully. The pod is nominated to their node, where it counts as present for all
 * pods of equal or lower priority. It does not preempt again while its victims are
 * terminating on a node that can take it. Otherwise an unschedulable pod is tried again
 * as soon as a preemption would help.
 *
 * A static pod needs neither the scheduler nor the API: its kubelet reads it from a
 * file. It goes to its own node whatever that node's condition and taints are, and
 * waits only while the node is closed for an upgrade.
 *
 * A node that died less than a grace period ago still looks healthy and may get pods,
 * as in a real cluster.
 *
 * Sources: k8s pkg/scheduler; KEP-4247.
 *
 * Pods of other tenants give way to pods with a higher priority (host_load.c), also on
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
        k->infra.disk[v].zone = k->plan->volume_zone[v];
    }
}

/* Returns the best node that comes at this place if the zones take their turns. */
static uint16_t take_in_turn(const struct ha_kube *k, const struct ha_sched_verdict *v,
                             uint32_t place)
{
    SIM_CHECK(place < v->n_best);
    for (uint32_t turn = 0;; turn++) {
        for (uint32_t i = 0; i < v->n_best; i++) {
            if (k->plan->node_turn[v->best[i]] == turn && place-- == 0) {
                return (uint16_t)v->best[i];
            }
        }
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
    if (k->plan->is_drill && pick < v->n_best && !ha_host_load_is_kept(k)) {
        return take_in_turn(k, v, pick);
    }
    return (uint16_t)ha_idle_take_best(k, v, pick);
}

uint16_t ha_placement_find(struct ha_kube *k, uint32_t pod)
{
    ha_host_load_meet(k);
    return choose(k, pod, ha_sched_place(k->plan->sched, k->sched_state, pod));
}

/* ---- preemption ---- */

static bool takes_pods(const struct ha_kube *k, uint32_t node)
{
    return k->node[node].phase == HA_NODE_IS_READY &&
           !ha_node_has(k, node, HA_MARK_CORDONED);
}

/* Pods of lower priority are terminating on the node to which it is nominated. */
static bool victims_leave(const struct ha_kube *k, uint32_t pod)
{
    const int32_t *priority = k->plan->priority;
    if (!ha_pod_has(k, pod, HA_POD_NOMINATED) ||
        !takes_pods(k, k->pod[pod].nominated)) {
        return false;
    }
    for (uint32_t p = 0; p < k->plan->n_pods; p++) {
        if (ha_pod_is_bound(k, p) && k->pod[p].node == k->pod[pod].nominated &&
            ha_pod_has(k, p, HA_POD_TERMINATING) && priority[p] < priority[pod]) {
            return true;
        }
    }
    return false;
}

/* Puts the nominated pods that come before this one on their nodes, in the scheduler's
 * state, or takes them away again. */
static void count_nominated(struct ha_kube *k, uint32_t pod, bool is_on)
{
    const int32_t *priority = k->plan->priority;
    for (uint32_t p = 0; priority != NULL && p < k->plan->n_pods; p++) {
        if (p == pod || !ha_pod_has(k, p, HA_POD_NOMINATED) ||
            priority[p] < priority[pod] || !takes_pods(k, k->pod[p].nominated)) {
            continue;
        }
        if (is_on) {
            ha_sched_bind(k->plan->sched, k->sched_state, p, k->pod[p].nominated);
        } else {
            ha_sched_unbind(k->plan->sched, k->sched_state, p);
        }
    }
}

/* A quick test that spares most searches for victims. */
static bool may_preempt(const struct ha_kube *k, uint32_t pod)
{
    const int32_t *priority = k->plan->priority;
    if (priority == NULL) {
        return false;
    }
    for (uint32_t p = 0; p < k->plan->n_pods; p++) {
        if (priority[p] < priority[pod] && ha_pod_is_bound(k, p) &&
            takes_pods(k, k->pod[p].node)) {
            return true;
        }
    }
    return false;
}

/* n_victims is 0 if no eviction helps. */
static struct ha_sched_preemption find_victims(const struct ha_kube *k, uint32_t pod)
{
    const struct ha_sched *sched = k->plan->sched;
    struct ha_sched_preemption found = {.node = HA_SCHED_NONE};
    if (may_preempt(k, pod)) {
        found = ha_sched_preempt(sched, k->sched_state,
                                 ha_sched_place(sched, k->sched_state, pod));
    }
    found.n_victims = found.node != HA_SCHED_NONE ? found.n_victims : 0;
    return found;
}

/* Evicts pods of lower priority to make room for this one, if that helps. */
static void preempt(struct ha_kube *k, uint32_t pod)
{
    const struct ha_sched_preemption found = find_victims(k, pod);
    for (uint32_t i = 0; i < found.n_victims; i++) {
        ha_kube_delete_pod(k, found.victim[i], ha_kube_pod_cause(k, pod));
    }
    k->pod[pod].nominated = found.n_victims > 0 ? (uint16_t)found.node : 0;
    ha_pod_set(k, pod, HA_POD_NOMINATED, found.n_victims > 0);
}

/* ---- the queue ---- */

/* The node of a static pod, or HA_NOWHERE while that node is closed. */
static uint16_t open_home(const struct ha_kube *k, uint32_t pod)
{
    const struct ha_kube_workload *load = ha_kube_workload_of(k, pod);
    const uint16_t node = load->home[pod - load->first_pod];
    const bool is_closed = k->node[node].phase == HA_NODE_IS_GONE ||
                           ha_node_has(k, node, HA_MARK_CORDONED);
    return is_closed ? HA_NOWHERE : node;
}

/* Would another attempt place an unschedulable pod, or change its nomination? */
static bool is_worth_trying(struct ha_kube *k, uint32_t pod)
{
    if (ha_kube_is_static(ha_kube_workload_of(k, pod))) {
        return open_home(k, pod) != HA_NOWHERE;
    }
    count_nominated(k, pod, true);
    const bool is_worth =
        ha_sched_feasible_count(k->plan->sched, k->sched_state, pod, 1) > 0 ||
        ha_host_load_evict(k, pod) ||
        (!victims_leave(k, pod) &&
         (ha_pod_has(k, pod, HA_POD_NOMINATED) || find_victims(k, pod).n_victims > 0));
    count_nominated(k, pod, false);
    return is_worth;
}

static void reconcile_pod(struct ha_kube *k, uint32_t pod)
{
    uint32_t slot = ha_purpose_slot(k, HA_PURPOSE_POD_STEP, pod);
    bool api = ha_infra_host_api_is_up(&k->infra);
    if (!ha_pod_has(k, pod, HA_POD_UNPLACEABLE)) {
        ha_arm_while(k->run, slot, api, k->plan->delay.place);
        return;
    }
    ha_arm_while(k->run, slot, api && is_worth_trying(k, pod), k->plan->delay.replace);
}

void ha_placement_reconcile(struct ha_kube *k)
{
    if (k->head->n_pending == 0) {
        return;
    }
    for (uint32_t p = 0; p < k->plan->n_pods; p++) {
        if (k->pod[p].stage == HA_POD_PENDING) {
            reconcile_pod(k, p);
        }
    }
}

/* Returns the scheduler's node for the pod. If there is none, it tries to make room. */
static uint16_t schedule(struct ha_kube *k, uint32_t pod)
{
    count_nominated(k, pod, true);
    uint16_t node = choose(k, pod, ha_sched_place(k->plan->sched, k->sched_state, pod));
    if (node == HA_NOWHERE && !ha_host_load_evict(k, pod) && !victims_leave(k, pod)) {
        preempt(k, pod);
    }
    count_nominated(k, pod, false);
    return node;
}

static void attempt(struct ha_kube *k, uint32_t pod)
{
    const bool is_static = ha_kube_is_static(ha_kube_workload_of(k, pod));
    const uint16_t node = is_static ? open_home(k, pod) : schedule(k, pod);
    if (node == HA_NOWHERE) {
        ha_pod_set(k, pod, HA_POD_UNPLACEABLE, true);
        /* A repeated failure sets no flag, but other tenants' pods may have moved. */
        ha_mark_pod(&k->infra, pod, HA_DIRTY_POD);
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
