/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Chooses the pods that a more important one evicts after a loss (replay.c).
 *
 * Preemption follows kube-scheduler: on each node that the rules of the pod allow, all
 * pods of lower priority are removed, and put back, the most important first, while the
 * pod still fits. The node with the lowest top priority among its victims wins, then
 * the one with the fewest victims. At most 100 nodes are compared.
 * Source: k8s pkg/scheduler/framework/plugins/defaultpreemption.
 *
 * Leaves out: disruption budgets in the choice of victims; victims that are evicted for
 * anti-affinity and not for room.
 */
#include "models/fleet/victims.h"

#include "models/scheduler/moved_pods.h"
#include "sim/memory.h"

/* What it would take to preempt on each node. An entry holds only for the pods of one
 * round, which are all like `preemptor`. */
struct ha_preemptions {
    struct ha_victim_cost *as_placed; /* All losses of the fleet share these. */
    struct ha_victim_cost *changed;   /* Each holds until its node changes again. */
    uint32_t round;
    struct ha_fleet_pod preemptor;
};

void ha_victims_forget(struct ha_fleet *f, uint32_t node)
{
    if (f->preemptions != nullptr) {
        f->preemptions->changed[node].round = 0;
    }
}

struct ha_victim {
    const struct ha_fleet_pod *pod; /* valid until the queue moves */
    bool *is_gone;
};

/* Lists the pods of a node below a priority: the most important first, and among equals
 * the oldest. Most pods have one priority, so they are nearly sorted already. */
static uint32_t list_lower(struct ha_replay *r, uint32_t node, int32_t priority,
                           struct ha_victim *out)
{
    const struct ha_fleet *f = r->fleet;
    const bool is_old = node < f->n_nodes;
    const uint32_t end = is_old ? f->first_pod[node + 1] : 0;
    uint32_t n = 0;

    for (uint32_t i = is_old ? f->first_pod[node] : 0; i < end; i++) {
        if (!r->is_preempted[i] && f->pod[i].priority < priority) {
            out[n++] = (struct ha_victim){&f->pod[i], &r->is_preempted[i]};
        }
    }
    const uint32_t n_old = n;

    for (uint32_t i = r->last_placed[node]; i > 0; i = r->queue[i - 1].next) {
        struct ha_replay_pod *entry = &r->queue[i - 1];

        if (!entry->is_replaced && entry->pod.priority < priority) {
            uint32_t at = n++;

            /* An entry that comes earlier in the queue counts as older. */
            for (; at > n_old && out[at - 1].pod > &entry->pod; at--) {
                out[at] = out[at - 1];
            }
            out[at] = (struct ha_victim){&entry->pod, &entry->is_replaced};
        }
    }
    for (uint32_t i = 1; i < n; i++) {
        const struct ha_victim next = out[i];
        uint32_t at = i;

        for (; at > 0 && out[at - 1].pod->priority < next.pod->priority; at--) {
            out[at] = out[at - 1];
        }
        out[at] = next;
    }
    return n;
}

static uint32_t kind_of(const struct ha_replay *r, const struct ha_fleet_pod *pod)
{
    return pod->member != HA_SCHED_NONE ? r->fleet->member[pod->member].kind : 0;
}

/* Lists the victims on a node and returns their number; 0: evicting does not help. */
static uint32_t find_victims(struct ha_replay *r, const struct ha_fleet_pod *pod,
                             uint32_t node, struct ha_victim *victim)
{
    const uint32_t kind = kind_of(r, pod);
    const uint32_t n_lower = list_lower(r, node, pod->priority, victim);
    struct ha_sched_space space = ha_sched_space_for(
        r->fleet->kind[kind].growing->sched, r->state[kind], node, pod->load);
    uint32_t n = 0;

    for (uint32_t i = 0; i < n_lower; i++) {
        ha_sched_space_fill(&space, victim[i].pod->load, -1);
    }
    if (ha_sched_space_lacks(&space, pod->load) != HA_SCHED_N_RESOURCES) {
        return 0;
    }
    for (uint32_t i = 0; i < n_lower; i++) {
        ha_sched_space_fill(&space, victim[i].pod->load, 1);
        if (ha_sched_space_lacks(&space, pod->load) != HA_SCHED_N_RESOURCES) {
            ha_sched_space_fill(&space, victim[i].pod->load, -1);
            victim[n++] = victim[i];
        }
    }
    return n;
}

/* Begins a new round of costs, unless the pod is like that of the last round. */
static void begin_round(struct ha_replay *r, const struct ha_fleet_pod *pod)
{
    struct ha_fleet *f = r->fleet;
    struct ha_preemptions *all = f->preemptions;

    if (all == nullptr) {
        all = f->preemptions = sim_arena_alloc(&f->arena, sizeof(*all));
        all->as_placed =
            sim_arena_calloc(&f->arena, r->n_nodes, sizeof(struct ha_victim_cost));
        all->changed =
            sim_arena_calloc(&f->arena, r->n_nodes, sizeof(struct ha_victim_cost));
    } else if (pod->priority == all->preemptor.priority &&
               kind_of(r, pod) == kind_of(r, &all->preemptor) &&
               ha_sched_loads_are_equal(pod->load, all->preemptor.load)) {
        return;
    }
    all->round++;
    all->preemptor = *pod;
}

/* `victim` is only room to work in. */
static struct ha_victim_cost cost_on(struct ha_replay *r, uint32_t node,
                                     struct ha_victim *victim)
{
    struct ha_preemptions *all = r->fleet->preemptions;
    struct ha_victim_cost *cost =
        &(r->is_changed[node] ? all->changed : all->as_placed)[node];

    if (cost->round != all->round) {
        const uint32_t n = find_victims(r, &all->preemptor, node, victim);

        *cost = (struct ha_victim_cost){all->round, n,
                                        n > 0 ? victim[0].pod->priority : INT32_MAX};
    }
    return *cost;
}

/* Evicts n victims. Each eviction may move the queue, to which some of them point. */
static void evict_victims(struct ha_replay *r, const struct ha_victim *victim,
                          uint32_t n, double evicted_s)
{
    struct ha_fleet_pod *pod = sim_alloc(n, sizeof(*pod));

    for (uint32_t k = 0; k < n; k++) {
        *victim[k].is_gone = true;
        pod[k] = *victim[k].pod;
    }
    for (uint32_t k = 0; k < n; k++) {
        ha_replay_evict(r, pod[k], evicted_s);
    }
    sim_free(pod);
}

struct ha_contest ha_contest_open(struct ha_replay *r, uint32_t i)
{
    const size_t n = (size_t)r->fleet->most_pods + r->n + 1;

    begin_round(r, &r->queue[i].pod);
    return (struct ha_contest){
        r, i, sim_realloc(nullptr, n, sizeof(struct ha_victim)), /* not zeroed */
        .best = HA_SCHED_NONE, .least.top_priority = INT32_MAX};
}

bool ha_contest_compare(void *context, uint32_t node)
{
    struct ha_contest *c = context;
    const struct ha_victim_cost cost = cost_on(c->r, node, c->victim);

    if (cost.n_victims == 0) {
        return true;
    }
    if (cost.top_priority < c->least.top_priority ||
        (cost.top_priority == c->least.top_priority &&
         cost.n_victims < c->least.n_victims)) {
        c->best = (int32_t)node;
        c->least = cost;
    }
    return ++c->n_compared < HA_MOST_CANDIDATES;
}

int32_t ha_contest_evict(struct ha_contest *c)
{
    struct ha_replay *r = c->r;
    const struct ha_replay_pod entry = r->queue[c->i];

    if (c->best != HA_SCHED_NONE) {
        (void)find_victims(r, &entry.pod, (uint32_t)c->best, c->victim);
        r->n_preempted += c->least.n_victims;
        r->too_large.load = nullptr;
        evict_victims(r, c->victim, c->least.n_victims, entry.evicted_s);
    }
    sim_free(c->victim);
    return c->best;
}
