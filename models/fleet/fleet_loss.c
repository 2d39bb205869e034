/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * What the loss of a node, a zone or a member of a domain does to a fleet.
 *
 * Who is hit, whose API stops, and where the pods go, is found with the real scheduler
 * for all pods of the host: they compete for the nodes that are left (replay.c). The
 * evicted pods are placed in the order of their eviction; those of one node by
 * priority, then at random. The autoscaler adds nodes for the rest. Pods of
 * StatefulSets and static pods have no replacement while their old object exists, so
 * they wait for their node. But N+1 also means that the node can be drained, and a
 * drain does move them. So when a node is lost they need room in their zone, unless
 * their volume or their rules allow no other node.
 *
 * The queue of restarts. These limits decide how long it is; delays are means:
 *   - the taint that begins an eviction comes node by node: one each 10 s in a zone
 *     (models/kube/zone_disruption.c). When all zones are lost, nothing is evicted;
 *   - tolerationSeconds of the pods, 300 s by default;
 *   - a controller creates at most API_PER_S pods a second: --kube-api-qps of
 *     kube-controller-manager, 20 by default. kube-scheduler binds more: its client is
 *     limited to 50 requests a second, and it places about 100 pods a second
 *     (kubernetes#81214).
 *
 * Leaves out: people who act; the replacement of lost machines.
 */
#include "models/fleet/fleet_loss.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "models/fleet/pod_order.h"
#include "models/fleet/replay.h"
#include "models/host/domains.h"
#include "models/host/listed_pods.h"
#include "models/kube/kube_delays.h"
#include "models/scheduler/moved_pods.h"
#include "models/text/shown_values.h"
#include "sim/check.h"

#define API_PER_S 20.0

struct loss {
    struct ha_replay replay;
    uint32_t failed; /* the other lost nodes were drained; UINT32_MAX: all fail */
    double free_s;   /* the controllers are busy until then */
    struct ha_fleet_loss out;
};

static const struct ha_host *host_of(const struct ha_fleet *f)
{
    return &f->kind[0].tenant.design->host;
}

static bool is_drained(const struct loss *l, uint32_t node)
{
    return l->failed != UINT32_MAX && node != l->failed;
}

static void add_staying(struct loss *l, const struct ha_fleet_pod *pod)
{
    const struct ha_fleet *f = l->replay.fleet;
    struct ha_fleet_loss *out = &l->out;
    const bool is_named = pod->source != NULL || (pod->pod != HA_SCHED_NONE &&
                                                  ha_fleet_needs_control_plane(f, pod));

    if (is_named && out->n_others_stay++ == 0) {
        out->stuck = *pod;
    }
    ha_usage_add_load(&out->staying, pod->load, 1);
    if (pod->node < f->n_nodes && l->replay.is_lost[pod->node] &&
        !is_drained(l, pod->node) && !ha_fleet_is_daemon(f, pod)) {
        for (enum ha_sched_resource r = 0; r < HA_SCHED_N_RESOURCES; r++) {
            f->staying[pod->node][out->is_zone][r] +=
                ha_sched_load_amount(pod->load, r);
        }
    }
}

/* ---- who is down ---- */

static struct ha_tenant_service judge(const struct ha_replay *r, uint32_t member)
{
    const struct ha_fleet *f = r->fleet;
    const struct ha_tenant *t = &f->kind[f->member[member].kind].tenant;
    struct ha_census census = {0};

    for (uint32_t p = 0; p < t->objects.n_pods; p++) {
        const int32_t node = r->seat[member][p].node;
        const bool is_new = node != HA_SCHED_NONE && (uint32_t)node >= f->n_nodes;
        const int32_t last =
            node != HA_SCHED_NONE && !is_new ? node : f->member[member].seat[p].node;

        ha_census_add(&census, t->rendered.pod[p].workload->index,
                      ha_tenant_zone(t, last),
                      is_new || (node != HA_SCHED_NONE && !r->is_lost[node]));
    }
    return ha_tenant_judge(t, &census);
}

static void count_stopped(struct loss *l)
{
    for (uint32_t m = 0; m < l->replay.fleet->n; m++) {
        if (l->replay.seat[m] != NULL) {
            l->out.n_hit++;
            l->out.n_stopped += !judge(&l->replay, m).is_up;
        }
    }
}

static void count_down(struct loss *l)
{
    const struct ha_fleet *f = l->replay.fleet;

    l->out.lacks_quorum = true;
    for (uint32_t m = 0; m < f->n; m++) {
        if (l->replay.seat[m] == NULL) {
            continue;
        }
        const struct ha_tenant_service service = judge(&l->replay, m);

        if (!service.is_up) {
            l->out.n_down++;
            l->out.n_down_of[f->member[m].kind]++;
            l->out.lacks_quorum &= service.is_quorum && service.n > 1;
        }
    }
}

/* ---- eviction ---- */

/* How long a pod stays on a node with the taint; negative: for ever. */
static double tolerated_s(const struct loss *l, const struct ha_fleet_pod *pod)
{
    const struct ha_fleet *f = l->replay.fleet;
    double seconds = 0;

    if (host_of(f)->keeps_pods ||
        (l->out.is_zone && ha_rules_of(pod) != NULL && pod->source->tie != HA_UNTIED)) {
        return -1;
    }
    if (pod->pod == HA_SCHED_NONE) {
        return HA_OTHERS_TOLERATE_S;
    }
    const struct ha_tenant *t = ha_fleet_tenant_of(f, pod);

    if (ha_tenant_pod_waits(t, (uint32_t)pod->pod)) {
        return -1;
    }
    return ha_sched_tolerates(t->sched, (uint32_t)pod->pod,
                              HA_SCHED_TAINT_FLAG(UNREACHABLE_EXEC), &seconds)
               ? seconds
               : 0;
}

static void evict_node(struct loss *l, uint32_t node, double tainted_s)
{
    const struct ha_fleet *f = l->replay.fleet;

    if (!is_drained(l, node)) {
        memset(f->staying[node][l->out.is_zone], 0, sizeof(**f->staying));
    }
    for (uint32_t i = f->first_pod[node]; i < f->first_pod[node + 1]; i++) {
        ha_prefetch_pod(&f->pod[i]);
    }
    for (uint32_t i = f->first_pod[node]; i < f->first_pod[node + 1]; i++) {
        const struct ha_fleet_pod *pod = &f->pod[i];
        const double stays_s = !l->out.is_evicted    ? -1
                               : is_drained(l, node) ? 0
                                                     : tolerated_s(l, pod);

        if (pod->pod != HA_SCHED_NONE) {
            (void)ha_replay_seats(&l->replay, (uint32_t)pod->member);
        }
        if (stays_s >= 0) {
            ha_replay_evict(&l->replay, *pod, tainted_s + stays_s);
        } else {
            l->out.n_waiting++;
            add_staying(l, pod);
        }
    }
}

static int by_turn(const void *a, const void *b)
{
    const struct ha_replay_pod *x = a;
    const struct ha_replay_pod *y = b;

    if (x->evicted_s != y->evicted_s) {
        return x->evicted_s < y->evicted_s ? -1 : 1;
    }
    if (x->pod.priority != y->pod.priority) {
        return x->pod.priority > y->pod.priority ? -1 : 1;
    }
    return (x->order > y->order) - (x->order < y->order);
}

/* Evicts the pods of the drained nodes, or those of the failed ones. */
static void evict(struct loss *l, bool drains)
{
    struct ha_replay *r = &l->replay;
    const uint32_t first = r->n;
    double tainted_s = drains ? 0 : ha_kube_taint_s(host_of(r->fleet));

    for (uint32_t n = 0; n < r->fleet->n_nodes; n++) {
        if (r->is_lost[n] && is_drained(l, n) == drains) {
            evict_node(l, n, tainted_s);
            tainted_s += ha_kube_taint_step_s();
        }
    }
    if (r->n > first + 1) {
        qsort(r->queue + first, r->n - first, sizeof(*r->queue), by_turn);
    }
}

/* ---- placing again ---- */

static void note_time(struct loss *l, double ready_s)
{
    l->free_s = fmax(l->free_s, ready_s) + 1 / API_PER_S;
    l->out.first_s = l->out.first_s > 0 ? l->out.first_s : l->free_s;
    l->out.last_s = l->free_s;
}

/* Tries each pod without a node once. Victims of preemption join the queue. */
static void place_all(struct loss *l)
{
    struct ha_replay *r = &l->replay;

    for (uint32_t i = 0; i < r->n; i++) {
        if (i + HA_PODS_AHEAD < r->n) {
            ha_prefetch_pod(&r->queue[i + HA_PODS_AHEAD].pod);
        }
        if (!r->queue[i].is_placed && ha_replay_place(r, i)) {
            note_time(l, r->queue[i].evicted_s);
        }
    }
}

/* A lost zone provides no machine. */
static const bool *find_groups_out(struct loss *l)
{
    const struct ha_host *host = &l->replay.fleet->kind[0].growing->design->host;
    bool *is_out = sim_arena_calloc(&l->replay.arena, host->n_groups, sizeof(bool));

    /* The nodes of this host include those that the autoscaler may add. */
    for (uint32_t n = 0; l->out.is_zone && n < host->n_nodes; n++) {
        is_out[host->node[n].group] =
            strcmp(host->zone[host->node[n].zone].name, l->out.name) == 0;
    }
    return is_out;
}

static void scale_up(struct loss *l)
{
    struct ha_replay *r = &l->replay;
    const bool *is_out = find_groups_out(l);

    l->out.halts_autoscaler =
        ha_kube_autoscaler_halts(l->out.n_nodes, r->fleet->n_nodes);
    for (uint32_t i = 0; i < r->n && !l->out.halts_autoscaler; i++) {
        if (!r->queue[i].is_placed && ((r->n_added > 0 && ha_replay_place(r, i)) ||
                                       ha_replay_grow(r, i, is_out))) {
            note_time(l, r->queue[i].evicted_s + r->fleet->scale_up_s);
        }
    }
}

/* ---- what is left ---- */

static void count_priority(struct ha_fleet_loss *out, int32_t priority)
{
    uint32_t i = 0;

    while (i < out->n_priorities && out->no_room_of[i].priority != priority) {
        i++;
    }
    if (i < HA_MOST_PRIORITIES) {
        out->n_priorities += i == out->n_priorities;
        out->no_room_of[i].priority = priority;
        out->no_room_of[i].n++;
    }
}

/* Is this what a full node lacks? Such a cause explains more than a placement rule. */
static bool is_resource(const char *short_of)
{
    return short_of != NULL &&
           ha_is_among(short_of,
                       "cpu|memory|pods per node|volumes per node|ephemeral storage");
}

/* Counts a pod without a node, and adds to `asked` what it would take. */
static void count_pending(struct loss *l, uint32_t i, int64_t *asked)
{
    const struct ha_fleet_pod *pod = &l->replay.queue[i].pod;
    const bool is_explained = is_resource(l->out.short_of);
    const struct ha_fleet_view v = ha_replay_view(&l->replay);
    struct ha_refusal why;

    if (!ha_replay_lacks_room(&l->replay, i, is_explained ? NULL : &why)) {
        l->out.n_refused++;
        add_staying(l, pod);
        return;
    }
    SIM_CHECK(!is_explained || l->out.n_no_room > 0);
    if (l->out.n_no_room++ == 0 || (!is_explained && is_resource(why.short_of))) {
        l->out.pending = *pod;
        l->out.short_of = why.short_of;
        l->out.message = why.message;
    }
    l->out.n_plain_no_room += pod->pod == HA_SCHED_NONE;
    l->out.is_made_up |= ha_fleet_is_made_up(pod);
    if (l->out.is_zone && ha_fleet_is_stranded(&v, pod, true)) {
        l->out.n_stranded++;
        v.fleet->has_stranded[pod->node] = true;
    }
    count_priority(&l->out, pod->priority);
    for (enum ha_sched_resource k = 0; k < HA_SCHED_N_RESOURCES; k++) {
        asked[k] += ha_sched_load_amount(pod->load, k);
    }
}

static void count_pods(struct loss *l)
{
    struct ha_replay *r = &l->replay;
    const struct ha_sched *sched = r->fleet->kind[0].growing->sched;
    int64_t asked[HA_SCHED_N_RESOURCES] = {0};

    for (uint32_t i = 0; i < r->n; i++) {
        if (r->queue[i].is_placed) {
            l->out.n_moved += !r->queue[i].is_replaced;
        } else {
            count_pending(l, i, asked);
        }
    }
    const struct ha_fleet_view v = ha_replay_view(r);

    l->out.finds_no_gap =
        l->out.n_no_room > 0 && ha_fleet_finds_no_gap(&v, &l->out.pending, asked);
    l->out.short_of =
        ha_fleet_name_shortage(&v, &l->out.pending, asked, l->out.short_of);
    for (int k = 0; k < HA_SCHED_N_RESOURCES && !r->fleet->shows_no_pods; k++) {
        const struct ha_sched_share share =
            ha_sched_find_share(sched, r->state[0], (enum ha_sched_resource)k);

        l->out.needed_frac[k] =
            share.all > 0 ? (double)(share.used + asked[k]) / (double)share.all : 0;
    }
}

/* Asks for the room that a drain would need for the pods that wait for the failed node.
 * Those that find only full nodes count as Pending. The others go on waiting. */
static void try_drain(struct loss *l)
{
    struct ha_replay *r = &l->replay;
    const struct ha_fleet *f = r->fleet;
    const uint32_t first = r->n;
    int64_t asked[HA_SCHED_N_RESOURCES] = {0};

    for (uint32_t i = f->first_pod[l->failed]; i < f->first_pod[l->failed + 1]; i++) {
        const struct ha_fleet_pod *pod = &f->pod[i];

        if (pod->pod != HA_SCHED_NONE && ha_fleet_tenant_of(f, pod)
                                             ->rendered.pod[pod->pod]
                                             .workload->is_statefulset) {
            ha_replay_evict(r, *pod, 0);
        }
    }
    const uint32_t end = r->n; /* victims of preemption follow */

    for (uint32_t i = first; i < r->n; i++) {
        if (ha_replay_place(r, i) ||
            (f->scale_up_s >= 0 && ha_replay_grow(r, i, find_groups_out(l)))) {
            continue;
        }
        if (ha_replay_lacks_room(r, i, NULL)) {
            l->out.n_waiting -= i < end;
            l->out.n_drain_no_room++;
            count_pending(l, i, asked);
        }
    }
}

/* ---- a loss ---- */

static struct ha_fleet_loss lose(struct ha_fleet *f, const bool *is_lost,
                                 uint32_t failed, const char *name, bool is_zone)
{
    struct loss l = {.failed = failed, .out = {.name = name, .is_zone = is_zone}};

    for (uint32_t n = 0; n < f->n_nodes; n++) {
        l.out.n_nodes += is_lost[n];
    }
    l.out.is_evicted = l.out.n_nodes < f->n_nodes;
    ha_replay_init(&l.replay, f, is_lost);
    l.replay.is_zone = is_zone;
    l.replay.failed = failed;
    evict(&l, true);
    place_all(&l);
    evict(&l, false);
    count_stopped(&l);
    place_all(&l);
    if (l.replay.n_preempted > 0) {
        place_all(&l); /* a victim may have left more room than was needed */
    }
    if (f->scale_up_s >= 0) {
        scale_up(&l);
    }
    count_down(&l);
    count_pods(&l);
    l.out.n_preempted = l.replay.n_preempted;
    l.out.n_added = l.replay.n_added;
    l.out.return_s = l.out.n_waiting / API_PER_S;
    if (failed != UINT32_MAX && l.out.is_evicted) {
        try_drain(&l);
    }
    ha_replay_release(&l.replay);
    return l.out;
}

/* Plays a loss. If the fleet has room, its baseline may still lack some. */
static struct ha_fleet_loss lose_both(struct ha_fleet *f, const bool *is_lost,
                                      uint32_t failed, const char *name, bool is_zone)
{
    struct ha_fleet_loss loss = lose(f, is_lost, failed, name, is_zone);

    if (f->baseline == NULL || loss.n_no_room > loss.n_stranded) {
        return loss;
    }
    f->baseline->scale_up_s = f->scale_up_s;
    const struct ha_fleet_loss base = lose(f->baseline, is_lost, failed, name, is_zone);

    if (base.n_no_room > base.n_stranded) {
        loss.n_moved = base.n_moved;
        loss.n_no_room = base.n_no_room;
        loss.n_plain_no_room = base.n_plain_no_room;
        loss.n_stranded = base.n_stranded;
        loss.n_priorities = base.n_priorities;
        memcpy(loss.no_room_of, base.no_room_of, sizeof(loss.no_room_of));
        loss.pending = base.pending;
        loss.short_of = base.short_of;
        loss.message = base.message;
        loss.finds_no_gap = base.finds_no_gap;
    }
    return loss;
}

struct ha_fleet_loss ha_fleet_lose_in_drain(struct ha_fleet *f, const bool *is_lost,
                                            uint32_t failed)
{
    return lose_both(f, is_lost, failed, host_of(f)->node[failed].name, false);
}

struct ha_fleet_loss ha_fleet_lose_zone(struct ha_fleet *f, const char *zone)
{
    const struct ha_host *host = host_of(f);
    bool *is_lost = sim_arena_calloc(&f->arena, f->n_nodes, sizeof(bool));

    for (uint32_t n = 0; n < f->n_nodes; n++) {
        is_lost[n] = strcmp(host->zone[host->node[n].zone].name, zone) == 0;
    }
    return lose_both(f, is_lost, UINT32_MAX, zone, true);
}

/* A member is no zone: a pod with a zonal volume can move to another rack. */
struct ha_fleet_loss ha_fleet_lose_member(struct ha_fleet *f, uint32_t domain,
                                          uint32_t member)
{
    const struct ha_host *host = host_of(f);
    bool *is_lost = sim_arena_calloc(&f->arena, f->n_nodes, sizeof(bool));

    for (uint32_t n = 0; n < f->n_nodes; n++) {
        is_lost[n] = ha_sole_member(&host->node[n], domain) == member;
    }
    struct ha_fleet_loss loss = lose_both(
        f, is_lost, UINT32_MAX, host->domain[domain].member[member].name, false);

    loss.domain = host->domain[domain].name;
    return loss;
}

const char *ha_fleet_loss_noun(const struct ha_fleet_loss *loss)
{
    if (loss->domain != NULL) {
        return loss->domain;
    }
    return loss->is_zone ? "zone" : "node";
}

enum ha_sched_resource ha_fleet_scarcest(const struct ha_fleet_loss *loss)
{
    int most = 0;

    for (int k = 1; k < HA_SCHED_N_RESOURCES; k++) {
        if (k != HA_SCHED_OF_STORAGE &&
            loss->needed_frac[k] > loss->needed_frac[most]) {
            most = k;
        }
    }
    return (enum ha_sched_resource)most;
}
