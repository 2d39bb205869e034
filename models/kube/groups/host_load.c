/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Pods of other tenants come and go, so the free capacity of the nodes changes all the
 * time. It matters only when a pod of the design looks for a node. So no timer runs for
 * other pods: before a pod is placed, the load of each node is drawn (other_pods.c of
 * models/scheduler has the levels).
 *
 * The loads then stay for a while (HA_PURPOSE_HOST_LOAD), because pods that are placed
 * soon after each other meet one and the same host: if one node is emptier than all
 * others, it gets several of them. When the time is over and a pod still finds no node,
 * the loads are drawn again. Otherwise they are forgotten.
 *
 * A large group of idle nodes has rows for a few of them only (groups/idle_nodes.c).
 * The scheduler takes the emptiest node, so each row without pods stands for the
 * emptiest node of its share of the group.
 *
 * A machine that joins, and a node after its drain, is empty until the next draw.
 *
 * Leaves out: pods of other tenants that a drain or a failure moves make the other
 * nodes fuller; they may take the place that a pod of the design has just left.
 */
#include "models/kube/kube.h"

#include <math.h>

/* The odds of each level for the emptiest of n nodes. */
static void find_odds(double n, double odds[HA_SCHED_LEVELS])
{
    for (int i = 0; i < HA_SCHED_LEVELS; i++) {
        odds[i] = pow(1 - i / (double)HA_SCHED_LEVELS, n) -
                  pow(1 - (i + 1) / (double)HA_SCHED_LEVELS, n);
    }
}

static bool runs_pods(const struct ha_kube *k, uint32_t node)
{
    for (uint32_t p = 0; p < k->plan->n_pods; p++) {
        if (ha_pod_is_bound(k, p) && k->pod[p].node == node) {
            return true;
        }
    }
    return false;
}

static uint32_t draw_level(struct ha_kube *k, uint32_t node)
{
    const uint32_t choice = k->plan->load_choice + node;
    const uint32_t group = k->plan->node_group[node];
    double odds[HA_SCHED_LEVELS];

    if (k->infra.machine[node].is_spare != 0) {
        return HA_SCHED_EMPTY;
    }
    if (k->plan->group[group].n_counted == 0 || runs_pods(k, node)) {
        return sim_choose(k->run, choice, HA_SCHED_LEVELS, NULL);
    }
    find_odds(1 + (double)k->plan->group[group].n_counted / k->plan->group_row[group].n,
              odds);
    return sim_choose(k->run, choice, HA_SCHED_LEVELS, odds);
}

/* Never by chance: a typical drill orders it, to have the loads of `nines place`. */
static bool keeps_loads(struct ha_kube *k)
{
    static const double odds[] = {1, 0};

    return k->plan->keep_choice != HA_NEVER &&
           sim_choose(k->run, k->plan->keep_choice, 2, odds) == 1;
}

static void draw(struct ha_kube *k)
{
    const bool is_kept = keeps_loads(k);

    for (uint32_t n = 0; !is_kept && n < k->plan->n_nodes; n++) {
        ha_sched_set_others(k->plan->sched, k->sched_state, n, draw_level(k, n));
    }
    sim_arm(k->run, ha_purpose_slot(k, HA_PURPOSE_HOST_LOAD, 0),
            k->plan->delay.host_load);
}

void ha_host_load_meet(struct ha_kube *k)
{
    if (ha_sched_has_others(k->plan->sched) &&
        !sim_is_armed(k->run, ha_purpose_slot(k, HA_PURPOSE_HOST_LOAD, 0))) {
        draw(k);
    }
}

bool ha_host_load_evict(struct ha_kube *k, uint32_t pod)
{
    const struct ha_sched *sched = k->plan->sched;
    if (!ha_sched_has_others(sched) ||
        ha_sched_objects(sched)->pod[pod].priority <= 0) {
        return false;
    }
    uint32_t first =
        sim_choose(k->run, k->plan->place_choice + pod, k->plan->n_nodes, NULL);
    return ha_sched_evict_others(sched, k->sched_state, pod, first);
}

void ha_host_load_clear(struct ha_kube *k, uint32_t node)
{
    ha_host_load_meet(k);
    if (ha_sched_has_others(k->plan->sched)) {
        ha_sched_set_others(k->plan->sched, k->sched_state, node, HA_SCHED_EMPTY);
    }
}

void ha_host_load_fire(struct ha_kube *k)
{
    for (uint32_t p = 0; p < k->plan->n_pods; p++) {
        if (ha_pod_has(k, p, HA_POD_UNPLACEABLE)) {
            draw(k);
            ha_mark_pod(&k->infra, p, HA_DIRTY_POD);
            return;
        }
    }
}
