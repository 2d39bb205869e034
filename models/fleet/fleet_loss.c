/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * What the loss of a node or of a zone does to a fleet.
 *
 * Who is hit, whose API stops, and where the pods go, is found with the real scheduler
 * for all virtual clusters: they compete for the nodes that are left. Node after node,
 * the evicted pods of Deployments are placed again. Pods of StatefulSets and static
 * pods have no replacement while their old object exists, so they wait for their
 * node.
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
 * Leaves out: pods of other tenants that are evicted too and join the queue; the
 * autoscaler; people who act; new nodes.
 */
#include <string.h>

#include "models/fleet/fleet.h"
#include "models/kube/kube_delays.h"

#define API_PER_S 20.0

/* A pod on a lost node. */
struct lost_pod {
    uint32_t member, pod;
    uint32_t rank; /* of its node among the lost ones */
};

struct replay {
    struct ha_fleet *f;
    struct sim_arena arena;
    const bool *is_lost;   /* by node */
    struct ha_seat **seat; /* by member; NULL: not hit */
    void *state[HA_MOST_FLEET_DESIGNS];
    void *empty[HA_MOST_FLEET_DESIGNS]; /* a host without any load */
    uint32_t n_pods;
    struct lost_pod *pod; /* by rank */
    double free_s;        /* the controllers are busy until then */
    struct ha_fleet_loss out;
};

/* ---- who is hit ---- */

static struct ha_tenant_service judge(const struct ha_tenant *t,
                                      const struct ha_seat *seat, const bool *is_lost)
{
    uint32_t running[HA_MOST_WORKLOADS] = {0};

    for (uint32_t p = 0; p < t->objects.n_pods; p++) {
        running[t->rendered.pod[p].workload->index] +=
            seat[p].node != HA_SCHED_NONE && !is_lost[seat[p].node];
    }
    return ha_tenant_judge(t, running);
}

static bool is_hit(const struct ha_tenant *t, const struct ha_seat *seat,
                   const bool *is_lost)
{
    for (uint32_t p = 0; p < t->objects.n_pods; p++) {
        if (is_lost[seat[p].node]) {
            return true;
        }
    }
    return false;
}

/* Lists the pods of the lost nodes, node by node. */
static void list_pods(struct replay *r)
{
    const struct ha_fleet *f = r->f;
    uint32_t *first = sim_arena_calloc(&r->arena, f->n_nodes + 1, sizeof(uint32_t));
    uint32_t *rank = sim_arena_calloc(&r->arena, f->n_nodes, sizeof(uint32_t));
    uint32_t n_lost = 0;

    for (uint32_t n = 0; n < f->n_nodes; n++) {
        rank[n] = n_lost;
        n_lost += r->is_lost[n];
    }
    for (int pass = 0; pass < 2; pass++) { /* count, then fill */
        for (uint32_t m = 0; m < f->n; m++) {
            const struct ha_fleet_member *member = &f->member[m];
            const uint32_t n_pods = f->kind[member->kind].tenant.objects.n_pods;

            for (uint32_t p = 0; p < n_pods; p++) {
                const int32_t node = member->seat[p].node;

                if (!r->is_lost[node]) {
                    continue;
                }
                if (pass == 0) {
                    first[rank[node] + 1]++;
                } else {
                    r->pod[first[rank[node]]++] = (struct lost_pod){m, p, rank[node]};
                }
            }
        }
        for (uint32_t n = 0; n < n_lost && pass == 0; n++) {
            first[n + 1] += first[n];
        }
        if (pass == 0) {
            r->n_pods = first[n_lost];
            r->pod = sim_arena_calloc(&r->arena, r->n_pods, sizeof(*r->pod));
        }
    }
}

/* ---- eviction ---- */

/* When a pod is evicted, in seconds from the loss; negative: never. */
static double evicted_s(const struct replay *r, const struct lost_pod *lost)
{
    const struct ha_tenant *t = &r->f->kind[r->f->member[lost->member].kind].tenant;
    double tolerated_s = 0;

    if (!r->out.is_evicted || ha_tenant_pod_waits(t, lost->pod)) {
        return -1;
    }
    if (ha_sched_tolerates(t->sched, lost->pod, HA_SCHED_TAINT_FLAG(UNREACHABLE_EXEC),
                           &tolerated_s) &&
        tolerated_s < 0) {
        return -1;
    }
    return ha_kube_taint_s(&t->design->host) + lost->rank * ha_kube_taint_step_s() +
           tolerated_s;
}

static void taint(const struct replay *r, const struct ha_sched *sched, void *state)
{
    for (uint32_t n = 0; n < r->f->n_nodes; n++) {
        if (r->is_lost[n]) {
            ha_sched_node_set(sched, state, n,
                              ha_sched_node_flags(sched, state, n) |
                                  HA_SCHED_TAINT_FLAG(UNREACHABLE) |
                                  HA_SCHED_TAINT_FLAG(UNREACHABLE_EXEC));
        }
    }
}

/* Marks the lost nodes, and takes the evicted pods away. */
static void evict(struct replay *r)
{
    for (uint32_t k = 0; k < r->f->n_kinds; k++) {
        const struct ha_sched *sched = r->f->kind[k].tenant.sched;
        const size_t bytes = ha_sched_state_bytes(sched);

        r->state[k] = sim_arena_alloc(&r->arena, bytes);
        memcpy(r->state[k], r->f->kind[k].state, bytes);
        taint(r, sched, r->state[k]);
        r->empty[k] = sim_arena_alloc(&r->arena, bytes);
        ha_sched_state_init(sched, r->empty[k]);
        for (uint32_t n = 0; ha_sched_has_others(sched) && n < r->f->n_nodes; n++) {
            ha_sched_set_others(sched, r->empty[k], n, HA_SCHED_EMPTY);
        }
        taint(r, sched, r->empty[k]);
    }
    for (uint32_t i = 0; i < r->n_pods; i++) {
        if (evicted_s(r, &r->pod[i]) >= 0) {
            r->seat[r->pod[i].member][r->pod[i].pod].node = HA_SCHED_NONE;
        } else {
            r->out.n_waiting++;
        }
    }
}

/* ---- placing again ---- */

/* The old objects of waiting pods are being deleted: spread constraints do not count
 * them. */
static void enter(const struct replay *r, const struct ha_tenant *t, void *state,
                  const struct ha_seat *seat)
{
    ha_tenant_enter(t, state, seat);
    for (uint32_t p = 0; p < t->objects.n_pods; p++) {
        if (seat[p].node != HA_SCHED_NONE && r->is_lost[seat[p].node]) {
            ha_sched_set_terminating(t->sched, state, p, true);
        }
    }
}

/* Would the pod find a node if nobody else were on the host? If not, the rules of the
 * design refuse it. */
static bool fits_alone(const struct replay *r, uint32_t kind, uint32_t pod,
                       struct ha_seat *seat)
{
    const struct ha_tenant *t = &r->f->kind[kind].tenant;
    bool fits;

    enter(r, t, r->empty[kind], seat);
    fits = ha_sched_feasible_count(t->sched, r->empty[kind], pod, 1) > 0;
    ha_tenant_leave(t, r->empty[kind], seat);
    return fits;
}

static void note_time(struct replay *r, double evicted_at_s)
{
    const double starts_s = r->free_s > evicted_at_s ? r->free_s : evicted_at_s;

    r->free_s = starts_s + 1 / API_PER_S;
    if (r->out.n_moved == 0) {
        r->out.first_s = r->free_s;
    }
    r->out.last_s = r->free_s;
}

static void place(struct replay *r, const struct lost_pod *lost, uint64_t *seed)
{
    const uint32_t kind = r->f->member[lost->member].kind;
    const struct ha_tenant *t = &r->f->kind[kind].tenant;
    struct ha_seat *seat = r->seat[lost->member];
    const struct ha_sched_load load = ha_sched_pod_load(t->sched, lost->pod);
    struct ha_sched_attempt a = {.node = HA_SCHED_NONE};
    const char *short_of = NULL;
    const char *message = NULL;

    enter(r, t, r->state[kind], seat);
    a.verdict = *ha_sched_place(t->sched, r->state[kind], lost->pod);
    a.node = ha_tenant_choose(&a.verdict, seed);
    if (a.node != HA_SCHED_NONE) {
        note_time(r, evicted_s(r, lost));
        r->out.n_moved++;
        ha_tenant_commit(t, r->state[kind], &a, 0);
        for (uint32_t k = 0; k < r->f->n_kinds; k++) {
            if (k != kind) {
                ha_sched_add_load(r->f->kind[k].tenant.sched, r->state[k],
                                  (uint32_t)a.node, &load, 1);
            }
        }
    }
    if (a.node == HA_SCHED_NONE && r->out.message == NULL) {
        short_of = ha_tenant_short_of(t->sched, &a.verdict);
        message = ha_sched_message(&r->f->arena, t->sched, &a.verdict, NULL);
    }
    ha_tenant_leave(t, r->state[kind], seat);
    if (a.node != HA_SCHED_NONE) {
        return;
    }
    if (!fits_alone(r, kind, lost->pod, seat)) {
        r->out.n_refused++;
    } else if (r->out.n_no_room++ == 0) {
        r->out.short_of = short_of;
        r->out.message = message;
    }
}

/* ---- a loss ---- */

static struct ha_fleet_loss lose(struct ha_fleet *f, const bool *is_lost,
                                 const char *name, bool is_zone)
{
    struct replay r = {
        .f = f, .is_lost = is_lost, .out = {.name = name, .is_zone = is_zone}};
    uint64_t seed = 1;
    uint32_t n_lost = 0;

    for (uint32_t n = 0; n < f->n_nodes; n++) {
        n_lost += is_lost[n];
    }
    r.out.n_nodes = n_lost;
    r.out.is_evicted = n_lost < f->n_nodes;
    sim_arena_init(&r.arena);
    r.seat = sim_arena_calloc(&r.arena, f->n, sizeof(*r.seat));
    for (uint32_t m = 0; m < f->n; m++) {
        const struct ha_fleet_member *member = &f->member[m];
        const struct ha_tenant *t = &f->kind[member->kind].tenant;

        if (is_hit(t, member->seat, is_lost)) {
            const size_t bytes = t->objects.n_pods * sizeof(struct ha_seat);

            r.out.n_hit++;
            r.out.n_stopped += !judge(t, member->seat, is_lost).is_up;
            r.seat[m] = sim_arena_alloc(&r.arena, bytes);
            memcpy(r.seat[m], member->seat, bytes);
        }
    }
    list_pods(&r);
    evict(&r);
    for (uint32_t i = 0; i < r.n_pods; i++) {
        if (evicted_s(&r, &r.pod[i]) >= 0) {
            place(&r, &r.pod[i], &seed);
        }
    }
    for (uint32_t m = 0; m < f->n; m++) {
        const uint32_t kind = f->member[m].kind;

        if (r.seat[m] != NULL &&
            !judge(&f->kind[kind].tenant, r.seat[m], is_lost).is_up) {
            r.out.n_down++;
            r.out.n_down_of[kind]++;
        }
    }
    r.out.return_s = r.out.n_waiting / API_PER_S;
    sim_arena_clear(&r.arena);
    return r.out;
}

struct ha_fleet_loss ha_fleet_lose_zone(struct ha_fleet *f, const char *zone)
{
    const struct ha_host *host = &f->kind[0].tenant.design->host;
    bool *is_lost = sim_arena_calloc(&f->arena, f->n_nodes, sizeof(bool));

    for (uint32_t n = 0; n < f->n_nodes; n++) {
        is_lost[n] = strcmp(host->zone[host->node[n].zone].name, zone) == 0;
    }
    return lose(f, is_lost, zone, true);
}

struct ha_fleet_loss ha_fleet_lose_worst_node(struct ha_fleet *f)
{
    const struct ha_host *host = &f->kind[0].tenant.design->host;
    uint32_t *n_stopped = sim_arena_calloc(&f->arena, f->n_nodes, sizeof(uint32_t));
    uint32_t *n_hit = sim_arena_calloc(&f->arena, f->n_nodes, sizeof(uint32_t));
    bool *is_lost = sim_arena_calloc(&f->arena, f->n_nodes, sizeof(bool));
    uint32_t worst = 0;

    for (uint32_t m = 0; m < f->n; m++) {
        const struct ha_tenant *t = &f->kind[f->member[m].kind].tenant;
        const struct ha_seat *seat = f->member[m].seat;

        for (uint32_t p = 0; p < t->objects.n_pods; p++) {
            const int32_t node = seat[p].node;
            bool is_first = true;

            for (uint32_t k = 0; k < p; k++) {
                is_first = is_first && seat[k].node != node;
            }
            if (is_first) {
                is_lost[node] = true;
                n_hit[node]++;
                n_stopped[node] += !judge(t, seat, is_lost).is_up;
                is_lost[node] = false;
            }
        }
    }
    for (uint32_t n = 1; n < f->n_nodes; n++) {
        if (n_stopped[n] > n_stopped[worst] ||
            (n_stopped[n] == n_stopped[worst] && n_hit[n] > n_hit[worst])) {
            worst = n;
        }
    }
    is_lost[worst] = true;
    return lose(f, is_lost, host->node[worst].name, false);
}
