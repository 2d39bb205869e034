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
 * Lost nodes. Their pods move to the other nodes (moved_pods.h of models/scheduler).
 * That too matters only when a pod of the design is placed. A pod that is evicted with
 * them has a random place in their queue. A shorter toleration puts it before them; so
 * does a priority, because it would evict them. Every other pod comes after them. The
 * moved load stays in the state only while a pod waits for room.
 *
 * Leaves out: pods that a drain moves make the other nodes fuller.
 */
#include "models/kube/kube.h"

#include <math.h>

#include "models/kube/kube_delays.h"
#include "models/scheduler/moved_pods.h"

#define QUEUE_PLACES 8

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
bool ha_host_load_is_kept(struct ha_kube *k)
{
    static const double odds[] = {1, 0};

    return k->plan->keep_choice != HA_NEVER &&
           sim_choose(k->run, k->plan->keep_choice, 2, odds) == 1;
}

static void draw(struct ha_kube *k)
{
    const bool is_kept = ha_host_load_is_kept(k);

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
    if (!ha_sched_has_others(sched) || !ha_sched_preempts_others(sched, pod)) {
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
            ha_host_load_follow(k);
            ha_mark_pod(&k->infra, p, HA_DIRTY_POD);
            return;
        }
    }
}

/* ---- lost nodes ---- */

static bool is_lost(const struct ha_kube *k, uint32_t node)
{
    return k->infra.machine[node].is_spare == 0 &&
           (k->node[node].phase == HA_NODE_IS_GONE ||
            ha_node_has(k, node, HA_MARK_NO_EXECUTE | HA_MARK_OUT_OF_SERVICE));
}

static bool has_lost_nodes(const struct ha_kube *k)
{
    for (uint32_t n = 0; ha_sched_has_others(k->plan->sched) && n < k->plan->n_nodes;
         n++) {
        if (is_lost(k, n)) {
            return true;
        }
    }
    return false;
}

static double count_counted(const struct ha_kube *k, uint32_t zone)
{
    return k->plan->has_counted ? k->plan->infra.n_counted[zone] : 0;
}

/* The share of the counted nodes of a zone that are out. */
static double counted_out_frac(const struct ha_kube *k, uint32_t zone)
{
    const uint32_t *n = k->zone[zone].n_in_phase;

    if (count_counted(k, zone) == 0) {
        return 0;
    }
    return ha_idle_not_ready(k, zone, n[HA_NODE_IS_READY], n[HA_NODE_IS_NOT_READY]) /
           count_counted(k, zone);
}

bool ha_host_load_stops_autoscaler(const struct ha_kube *k)
{
    double n_all = 0;
    double n_out = 0;

    if (!ha_sched_has_others(k->plan->sched)) {
        return false;
    }
    for (uint32_t z = 0; z < k->plan->n_zones; z++) {
        const uint32_t *n = k->zone[z].n_in_phase;
        const double n_counted = count_counted(k, z);

        n_all += n[HA_NODE_IS_READY] + n[HA_NODE_IS_NOT_READY] + n_counted;
        n_out += n[HA_NODE_IS_NOT_READY] + n_counted * counted_out_frac(k, z);
    }
    return ha_kube_autoscaler_halts(n_out, n_all);
}

/* A row stands for itself and for its share of the rest of its group. A machine of the
 * autoscaler counts as one that may join, also after it has joined. */
static struct ha_sched_weight weigh(const void *context, uint32_t node)
{
    const struct ha_kube *k = context;
    const uint32_t g = k->plan->node_group[node];
    const uint32_t zone = k->plan->infra.node_zone[node];
    const struct ha_node_group *group = &k->plan->group[g];
    const struct ha_group_rows *rows = &k->plan->group_row[g];
    /* The pods of a node that is NotReady are about to be evicted. */
    const bool is_out =
        k->infra.machine[node].is_spare == 0 && k->node[node].phase != HA_NODE_IS_READY;
    struct ha_sched_weight w = {.up = k->node[node].phase == HA_NODE_IS_READY,
                                .lost = is_out};

    if (g == 0) {
        return w;
    }
    const double n_rows = rows->n + rows->n_spares;
    const double n_extra = ha_spares_count_extra(k, g);
    const double out_frac = counted_out_frac(k, zone);

    w.up *= n_extra > 0 ? group->count / (group->count + n_extra) : 1;
    w.up += group->n_counted * (1 - out_frac) / n_rows;
    w.lost += group->n_counted * out_frac / n_rows;
    if (group->max > group->count && ha_infra_zone_can_provision(&k->infra, zone) &&
        !ha_host_load_stops_autoscaler(k)) {
        w.may_join = (group->max - group->count + group->n_unlisted) / n_rows;
    }
    return w;
}

static void move(struct ha_kube *k, double arrived_frac)
{
    const struct ha_sched_move how = {weigh, k, arrived_frac, k->plan->staying_frac};

    (void)ha_sched_move_others(k->plan->sched, k->sched_state, &how);
}

/* Does this pod replace one that was evicted from a lost node? */
static bool was_evicted(const struct ha_kube *k, uint32_t pod)
{
    const struct ha_kube_workload *load = ha_kube_workload_of(k, pod);

    for (uint32_t p = load->first_pod; p < load->first_pod + load->n_pods; p++) {
        if (ha_pod_is_bound(k, p) && ha_pod_has(k, p, HA_POD_TERMINATING) &&
            is_lost(k, k->pod[p].node)) {
            return !ha_pod_has(k, pod, HA_POD_UNPLACEABLE);
        }
    }
    return false;
}

/* The share of the pods of lost nodes that are placed before this pod. */
static double find_ahead_frac(struct ha_kube *k, uint32_t pod)
{
    double tolerated_s = 0;

    if (ha_sched_preempts_others(k->plan->sched, pod)) {
        return 0;
    }
    if (!was_evicted(k, pod)) {
        return 1;
    }
    (void)ha_sched_tolerates(k->plan->sched, pod, HA_SCHED_TAINT_FLAG(UNREACHABLE_EXEC),
                             &tolerated_s);
    if (tolerated_s != HA_OTHERS_TOLERATE_S) {
        return tolerated_s < HA_OTHERS_TOLERATE_S ? 0 : 1;
    }
    return (sim_choose(k->run, k->plan->place_choice + pod, QUEUE_PLACES, NULL) + 0.5) /
           QUEUE_PLACES;
}

void ha_host_load_compete(struct ha_kube *k, uint32_t pod)
{
    ha_host_load_meet(k);
    if (has_lost_nodes(k)) {
        move(k, find_ahead_frac(k, pod));
    }
}

static bool waits_for_room(const struct ha_kube *k)
{
    for (uint32_t p = 0; k->head->n_pending > 0 && p < k->plan->n_pods; p++) {
        if (k->pod[p].stage == HA_POD_PENDING && ha_pod_has(k, p, HA_POD_UNPLACEABLE)) {
            return true;
        }
    }
    return false;
}

void ha_host_load_follow(struct ha_kube *k)
{
    if (waits_for_room(k) && has_lost_nodes(k)) {
        move(k, 1);
    } else {
        ha_sched_unmove_others(k->plan->sched, k->sched_state);
    }
}
