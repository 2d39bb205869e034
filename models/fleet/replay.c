/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The scheduler and the autoscaler after a loss, for all pods of a host. A pod that
 * finds no room may preempt others (victims.c).
 */
#include "models/fleet/replay.h"

#include <string.h>

#include "models/fleet/victims.h"
#include "models/host/listed_pods.h"
#include "models/scheduler/moved_pods.h"
#include "sim/memory.h"

static const struct ha_sched *sched_of(const struct ha_replay *r, uint32_t kind)
{
    return r->fleet->kind[kind].growing->sched;
}

static void set_flags(struct ha_replay *r, uint32_t node, uint32_t flags)
{
    for (uint32_t k = 0; k < r->fleet->n_kinds; k++) {
        ha_sched_node_set(sched_of(r, k), r->state[k], node, flags);
    }
}

static void add_load(struct ha_replay *r, uint32_t node,
                     const struct ha_sched_load *load, int by)
{
    for (uint32_t k = 0; k < r->fleet->n_kinds; k++) {
        ha_sched_add_load(sched_of(r, k), r->state[k], node, load, by);
    }
    r->is_changed[node] = true;
    ha_victims_forget(r->fleet, node);
}

void ha_replay_init(struct ha_replay *r, struct ha_fleet *f, const bool *is_lost)
{
    *r = (struct ha_replay){.fleet = f, .is_lost = is_lost, .seed = 1};
    sim_arena_init(&r->arena);
    r->n_nodes = ha_sched_n_nodes(sched_of(r, 0));
    r->seat = sim_arena_calloc(&r->arena, f->n + 1, sizeof(struct ha_seat *));
    r->is_preempted =
        sim_arena_calloc(&r->arena, f->first_pod[f->n_nodes] + 1, sizeof(bool));
    r->moved_to = sim_arena_calloc(&r->arena, f->n_others + 1, sizeof(uint32_t));
    r->last_placed = sim_arena_calloc(&r->arena, r->n_nodes, sizeof(uint32_t));
    r->is_changed = sim_arena_calloc(&r->arena, r->n_nodes, sizeof(bool));
    for (uint32_t k = 0; k < f->n_kinds; k++) {
        const size_t bytes = ha_sched_state_bytes(sched_of(r, k));

        r->state[k] = sim_arena_alloc(&r->arena, bytes);
        memcpy(r->state[k], f->kind[k].growing_state, bytes);
    }
    for (uint32_t n = 0; n < f->n_nodes; n++) {
        if (is_lost[n]) {
            set_flags(r, n,
                      ha_sched_node_flags(sched_of(r, 0), r->state[0], n) |
                          HA_SCHED_TAINT_FLAG(UNREACHABLE) |
                          HA_SCHED_TAINT_FLAG(UNREACHABLE_EXEC));
        }
    }
}

void ha_replay_release(struct ha_replay *r)
{
    sim_free(r->queue);
    sim_arena_clear(&r->arena);
}

struct ha_seat *ha_replay_seats(struct ha_replay *r, uint32_t member)
{
    if (r->seat[member] == NULL) {
        const struct ha_fleet_member *m = &r->fleet->member[member];
        const size_t bytes =
            r->fleet->kind[m->kind].tenant.objects.n_pods * sizeof(struct ha_seat);

        r->seat[member] = sim_arena_alloc(&r->arena, bytes);
        memcpy(r->seat[member], m->seat, bytes);
    }
    return r->seat[member];
}

void ha_replay_evict(struct ha_replay *r, struct ha_fleet_pod pod, double evicted_s)
{
    if (r->n == r->capacity) {
        r->capacity = 2 * r->capacity + 64;
        r->queue = sim_realloc(r->queue, r->capacity, sizeof(*r->queue));
    }
    const uint32_t order =
        ha_tenant_draw(pod.pod == HA_SCHED_NONE ? &pod.seed : &r->seed, UINT32_MAX);

    r->queue[r->n++] =
        (struct ha_replay_pod){.pod = pod, .evicted_s = evicted_s, .order = order};
    add_load(r, pod.node, pod.load, -1);
    if (pod.source != NULL) {
        r->moved_to[pod.number] = HA_FLEET_EVICTED;
    }
    if (pod.pod != HA_SCHED_NONE) {
        ha_replay_seats(r, (uint32_t)pod.member)[pod.pod].node = HA_SCHED_NONE;
    }
}

static void bind(struct ha_replay *r, uint32_t i, uint32_t node)
{
    struct ha_replay_pod *entry = &r->queue[i];

    add_load(r, node, entry->pod.load, 1);
    if (entry->pod.source != NULL) {
        r->moved_to[entry->pod.number] = node + 1;
    }
    if (entry->pod.pod != HA_SCHED_NONE) {
        ha_replay_seats(r, (uint32_t)entry->pod.member)[entry->pod.pod].node =
            (int32_t)node;
    }
    entry->pod.node = node;
    entry->is_placed = true;
    entry->next = r->last_placed[node];
    r->last_placed[node] = i + 1;
}

/* ---- a pod of a design ---- */

/* A virtual cluster whose pods are pods in the state, so that its rules apply. */
struct visit {
    const struct ha_tenant *tenant;
    void *state;
    struct ha_seat *seat;
    uint32_t pod;
};

/* The old objects of waiting pods are being deleted: spread constraints do not count
 * them. */
static struct visit enter(struct ha_replay *r, const struct ha_fleet_pod *pod)
{
    const struct visit v = {
        ha_fleet_tenant_of(r->fleet, pod), r->state[r->fleet->member[pod->member].kind],
        ha_replay_seats(r, (uint32_t)pod->member), (uint32_t)pod->pod};

    ha_tenant_enter(v.tenant, v.state, v.seat);
    for (uint32_t p = 0; p < v.tenant->objects.n_pods; p++) {
        const int32_t node = v.seat[p].node;

        if (node != HA_SCHED_NONE && (uint32_t)node < r->fleet->n_nodes &&
            r->is_lost[node]) {
            ha_sched_set_terminating(v.tenant->sched, v.state, p, true);
        }
    }
    return v;
}

static void leave(const struct visit *v)
{
    ha_tenant_leave(v->tenant, v->state, v->seat);
}

/* Lists the nodes that only lack room for the pod, as candidates for preemption.
 * Returns their number. */
static uint32_t list_full_nodes(struct ha_replay *r, const struct visit *v,
                                uint32_t *node)
{
    const struct ha_sched_verdict *refused =
        ha_sched_place(v->tenant->sched, v->state, v->pod);
    const uint32_t first = ha_tenant_draw(&r->seed, r->n_nodes);
    uint32_t n_full = 0;

    for (uint32_t i = 0; i < r->n_nodes; i++) {
        const uint32_t at = (first + i) % r->n_nodes;

        if (refused->node[at].plugin == HA_SCHED_NODE_RESOURCES_FIT) {
            node[n_full++] = at;
        }
    }
    return ha_sched_keep_allowed(v->tenant->sched, v->state, v->pod, node, n_full,
                                 HA_MOST_CANDIDATES);
}

/* ---- placing ---- */

static int32_t find_for_design(struct ha_replay *r, uint32_t i, bool may_preempt)
{
    const struct visit v = enter(r, &r->queue[i].pod);
    const struct ha_sched_best best =
        ha_sched_find_best(v.tenant->cache, v.state, v.pod);
    int32_t found = ha_tenant_choose(best, &r->seed);
    uint32_t *node = NULL;
    uint32_t n = 0;

    if (found == HA_SCHED_NONE && may_preempt && best.has_full_node &&
        r->queue[i].pod.priority > r->fleet->least_priority &&
        !v.tenant->objects.pod[v.pod].never_preempts) {
        node = sim_alloc(r->n_nodes, sizeof(*node));
        n = list_full_nodes(r, &v, node);
    }
    leave(&v);
    if (n > 0) {
        struct ha_contest contest = ha_contest_open(r, i);
        bool goes_on = true;

        for (uint32_t k = 0; k < n && goes_on; k++) {
            goes_on = ha_contest_compare(&contest, node[k]);
        }
        found = ha_contest_evict(&contest);
    }
    sim_free(node);
    return found;
}

static bool is_at_least(const struct ha_sched_load *a, const struct ha_sched_load *b)
{
    return a->amount[0] >= b->amount[0] && a->amount[1] >= b->amount[1] &&
           a->amount[2] >= b->amount[2];
}

struct ha_fleet_view ha_replay_view(const struct ha_replay *r)
{
    return (struct ha_fleet_view){r->fleet, sched_of(r, 0), r->state[0], r->moved_to};
}

/* Has `a` all the nodes of `b` to choose from? */
static bool is_as_free(const struct ha_replay *r, const struct ha_fleet_pod *a,
                       const struct ha_fleet_pod *b)
{
    if (a->source != NULL || b->source != NULL) {
        return a->source != NULL && b->source != NULL && a->source->tie == HA_UNTIED &&
               a->source->peers.group == 0 &&
               a->source->reach.may == b->source->reach.may;
    }
    return a->member != HA_SCHED_NONE
               ? ha_sched_is_in_class(sched_of(r, 0), b->node, HA_SCHED_UNTAINTED)
               : b->member == HA_SCHED_NONE &&
                     ha_sched_taint_class(sched_of(r, 0), a->node) ==
                         ha_sched_taint_class(sched_of(r, 0), b->node);
}

/* The priority below which a plain pod may evict others. Only a dump tells it. */
static int32_t evicts_below(const struct ha_fleet_pod *pod)
{
    return pod->source != NULL && !pod->source->never_preempts ? pod->priority
                                                               : INT32_MIN;
}

static int32_t find_for_plain(struct ha_replay *r, uint32_t i, bool may_preempt)
{
    const struct ha_fleet_view v = ha_replay_view(r);
    struct ha_fleet_pod pod = r->queue[i].pod; /* preemption moves the queue */
    /* This first test spares most pods the look at their source. */
    const bool outranks_any = pod.priority > r->fleet->least_priority;
    const bool preempts =
        may_preempt && outranks_any && evicts_below(&pod) > r->fleet->least_priority;

    if (r->too_large.load != NULL && is_at_least(pod.load, r->too_large.load) &&
        is_as_free(r, &r->too_large, &pod) &&
        (!preempts || evicts_below(&pod) <= evicts_below(&r->too_large))) {
        return HA_SCHED_NONE;
    }
    /* The parts get no entries, so the pod still counts once. A node that the
     * autoscaler only tries must stay empty. */
    int32_t found = may_preempt ? ha_fleet_find_room(&v, &pod, &r->gaps)
                                : ha_fleet_find_node(&v, &pod, NULL);

    while (found == HA_FLEET_CUT) {
        add_load(r, r->gaps.part.node, r->gaps.part.load, 1);
        r->queue[i].pod = pod;
        found = ha_fleet_find_room(&v, &pod, &r->gaps);
    }
    if (found == HA_SCHED_NONE && preempts) {
        struct ha_contest contest = ha_contest_open(r, i);

        ha_fleet_visit_allowed(&v, &pod, ha_contest_compare, &contest);
        found = ha_contest_evict(&contest);
    }
    if (found == HA_SCHED_NONE) {
        r->too_large = pod;
    }
    return found;
}

static bool place(struct ha_replay *r, uint32_t i, bool may_preempt)
{
    const int32_t node = r->queue[i].pod.pod == HA_SCHED_NONE
                             ? find_for_plain(r, i, may_preempt)
                             : find_for_design(r, i, may_preempt);

    if (node != HA_SCHED_NONE) {
        bind(r, i, (uint32_t)node);
    }
    return node != HA_SCHED_NONE;
}

bool ha_replay_place(struct ha_replay *r, uint32_t i)
{
    return place(r, i, true);
}

/* Places entry i after a node was added for it. A coarse piece has filled all gaps of
 * its pool by then, so neither it nor the next ones need to look at another node. */
static bool place_on_new(struct ha_replay *r, uint32_t i, uint32_t node)
{
    const uint32_t class = ha_sched_taint_class(sched_of(r, 0), r->queue[i].pod.node);

    if (!r->fleet->is_coarse || class >= HA_GAP_CLASSES) {
        return place(r, i, false);
    }
    if (!ha_sched_is_in_class(sched_of(r, 0), node, class)) {
        return false;
    }
    r->gaps.last[class] = node;
    r->gaps.is_only[class] = true;
    bind(r, i, node);
    return true;
}

/* The first absent node of each group is tried. The search begins at a random node, so
 * that the groups grow alike. */
bool ha_replay_grow(struct ha_replay *r, uint32_t i, const bool *group_is_out)
{
    const struct ha_host *host = &r->fleet->kind[0].growing->design->host;
    const uint32_t n_spares = r->n_nodes - r->fleet->n_nodes;
    const uint32_t first = n_spares > 0 ? ha_tenant_draw(&r->seed, n_spares) : 0;
    uint32_t tried_group = 0;

    for (uint32_t k = 0; k < n_spares; k++) {
        const uint32_t node = r->fleet->n_nodes + (first + k) % n_spares;
        const uint32_t group = host->node[node].group;

        if (group == tried_group || group_is_out[group] ||
            ha_sched_node_flags(sched_of(r, 0), r->state[0], node) != 0) {
            continue;
        }
        tried_group = group;
        r->too_large.load = NULL;
        set_flags(r, node, HA_SCHED_NODE_PRESENT);
        if (place_on_new(r, i, node)) {
            r->n_added++;
            return true;
        }
        set_flags(r, node, 0);
    }
    return false;
}

/* Would a new node take a design's pod, as in ha_fleet_lacks_room? Not if Kubernetes
 * would never replace that pod after a failure. */
static bool suits_new_node(struct ha_replay *r, const struct visit *v,
                           const struct ha_fleet_pod *pod)
{
    struct ha_fleet *f = r->fleet;
    const struct ha_sched *sched = v->tenant->sched;
    const bool is_node = r->failed != UINT32_MAX;

    if (ha_tenant_pod_waits(v->tenant, v->pod) || ha_fleet_is_daemon(f, pod) ||
        ha_fleet_is_tied_to_node(f, pod) || ha_fleet_reach(f, pod)->lists_nodes) {
        return false;
    }
    const uint32_t lost = is_node ? ha_sched_node_flags(sched, v->state, r->failed) : 0;
    uint32_t *node = sim_alloc(f->n_nodes, sizeof(*node));
    uint32_t n_like = 0;

    if (is_node) {
        ha_sched_node_set(sched, v->state, r->failed, HA_SCHED_NODE_PRESENT);
    }
    for (uint32_t n = 0; n < f->n_nodes; n++) {
        if (ha_sched_is_open(sched, v->state, n, HA_SCHED_ANY_CLASS) &&
            ha_sched_could_hold(sched, n, pod->load) && ha_fleet_is_copied(f, n)) {
            node[n_like++] = n;
        }
    }
    const bool does = ha_sched_allows_new_node(sched, v->state, v->pod, node, n_like);

    if (is_node) {
        ha_sched_node_set(sched, v->state, r->failed, lost);
    }
    sim_free(node);
    return does;
}

bool ha_replay_lacks_room(struct ha_replay *r, uint32_t i, struct ha_refusal *why)
{
    const struct ha_fleet_pod *pod = &r->queue[i].pod;
    struct sim_arena *arena = &r->fleet->arena;
    const struct ha_fleet_view view = ha_replay_view(r);

    if (pod->pod == HA_SCHED_NONE) {
        const bool lacks_room = ha_fleet_lacks_room(&view, pod, r->is_zone, r->failed);

        if (lacks_room &&
            why != NULL) { /* it may have become free since the pod's turn */
            *why = (struct ha_refusal){HA_SHORT_OF_MATCHES, "", NULL};
            (void)ha_fleet_find_node(&view, pod, why);
        }
        return lacks_room;
    }
    const struct visit v = enter(r, pod);
    const bool lacks_room =
        !ha_fleet_needs_control_plane(r->fleet, pod) &&
        (ha_sched_find_best(v.tenant->cache, v.state, v.pod).has_full_node ||
         ha_fleet_is_stranded(&view, pod, r->is_zone) || suits_new_node(r, &v, pod));

    if (lacks_room && why != NULL) {
        *why = ha_tenant_refusal(v.tenant, arena,
                                 ha_sched_place(v.tenant->sched, v.state, v.pod));
    }
    leave(&v);
    return lacks_room;
}
