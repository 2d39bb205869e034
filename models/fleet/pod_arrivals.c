/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Gives a node to each pod of a host's usage (fleet_usage.c).
 *
 * The Pods of a dump are placed in one of two ways, pool by pool:
 *
 *   as they run   Each stays on its node, and new nodes are empty. That is how today's
 *                 cluster is judged.
 *   afresh        The pods arrive in a random order, and the scheduler spreads them.
 *                 That is how nodes are counted, and what becomes of a pool whose load
 *                 has grown, whose nodes a what-if removes or resizes, or whose large
 *                 pods get a higher priority.
 *
 * If pods are large, a count must hold in both ways (fleet.c). As they run, only the
 * Pods of removed nodes then move. A pool whose nodes get another size has no current
 * placement, but one of the same size keeps it. So the name of a type changes no count.
 *
 * The pods that --pods adds, enlarges or moves have no node in either way. They always
 * arrive in a random order, beside the Pods that stay or among those placed afresh.
 *
 * Assumed pods, which stand for a sum, are spread evenly already. But a listed pod
 * would then always arrive last, which it does not among equally small Pods of a dump.
 * So in its pool they are placed afresh too, as they are on added or resized nodes.
 *
 * Growth copies today's pods, except those of the control plane. The copies of a pool
 * are rounded to the nearest whole pod, and small pods add what is still missing. But a
 * database gets no further replica: it requests more, in the zone of its volume.
 * Pending Pods come last, after the virtual clusters.
 */
#include <math.h>
#include <string.h>

#include "models/fleet/fleet.h"
#include "models/fleet/pod_order.h"
#include "models/host/listed_pods.h"
#include "models/host/live_pods.h"
#include "models/host/node_edit.h"
#include "models/scheduler/moved_pods.h"
#include "sim/check.h"
#include "sim/memory.h"

#define MOST_REFUSED     1000 /* pods of the usage; then no more are tried */
#define SMALL_PODS       16   /* A node holds this many of a small pod. */
#define NODES_PER_RAISED 3    /* see raised_have_nodes */
#define LEAST_COPY       1e-6 /* of a pod; less is an error of rounding */

/* ---- one pod ---- */

/* Puts a pod on its node, in the scheduler of each design, and links it to its
 * peers. */
static void add_pod(struct ha_fleet *f, struct ha_fleet_pod pod)
{
    const uint32_t group = ha_rules_of(&pod) != NULL ? pod.source->peers.group : 0;

    if ((f->n_others & (f->n_others - 1)) == 0) { /* 0 or a power of two */
        f->other =
            sim_realloc(f->other, 2 * (size_t)f->n_others + 1, sizeof(*f->other));
    }
    SIM_CHECK(pod.node < f->n_nodes);
    pod.number = f->n_others;
    pod.next_peer = f->last_peer[group];
    f->other[f->n_others++] = pod;
    f->last_peer[group] = group > 0 ? f->n_others : 0;
    for (uint32_t k = 0; k < f->n_kinds; k++) {
        ha_sched_add_load(f->kind[k].tenant.sched, f->kind[k].state, pod.node, pod.load,
                          1);
    }
}

static bool is_pending(const struct ha_fleet_pod *pod)
{
    return ha_rules_of(pod) != NULL && pod->source->is_pending;
}

static bool arrives(const struct ha_fleet_pod *pod)
{
    return pod->source != NULL && pod->source->arrival != HA_POD_STAYS;
}

/* A pod that has lost the node or zone that it was tied to is free of it. A new pod is
 * free of its node, and of rules that limit the number of its kind. */
static struct ha_other_pod *freed(struct ha_fleet *f, const struct ha_other_pod *p,
                                  bool is_new)
{
    struct ha_other_pod *copy = sim_arena_alloc(&f->arena, sizeof(*copy));
    const bool leaves_node = p->tie == HA_TIED_TO_NODE && (is_new || p->node < 0);

    *copy = *p;
    if (p->arrival != HA_POD_IS_ADDED &&
        (leaves_node || (p->zone < 0 && !p->is_pending))) {
        copy->reach.may = p->reach.may_anywhere;
        copy->node = -1;
        f->n_migrated +=
            !is_new && (p->tie != HA_UNTIED ||
                        memcmp(p->reach.may, p->reach.may_anywhere, f->n_nodes) != 0);
    }
    copy->peers.is_one_per_zone &= !is_new;
    return copy;
}

/* Does a Pod need a copy that notes its new node? Most do not, which saves memory. */
static bool depends_on_place(const struct ha_other_pod *p)
{
    return p->tie != HA_UNTIED || p->node < 0 || p->zone < 0 ||
           p->peers.is_one_per_zone;
}

static void count_pending(struct ha_fleet *f, const struct ha_fleet_pod *pod,
                          const char *short_of)
{
    if (f->n_pending++ == 0) {
        f->pending_short_of = short_of;
        f->first_pending = *pod;
    }
    ha_usage_add_load(&f->pending_usage, pod->load, 1);
}

/* Finds a node for a pod, or counts it as Pending. The volumes of a workload have
 * settled its spread over the zones, so a pod that has one does not wait for its
 * peers. */
static void place_pod(struct ha_fleet *f, struct ha_fleet_pod pod, struct ha_gaps *gaps)
{
    if (f->n_pending >= MOST_REFUSED) {
        count_pending(f, &pod, NULL);
        return;
    }
    const struct ha_fleet_view v = {f, f->kind[0].tenant.sched, f->kind[0].state, NULL};
    const struct ha_other_pod *source = pod.source;
    struct ha_other_pod *copy = ha_rules_of(&pod) != NULL && depends_on_place(source)
                                    ? freed(f, source, pod.is_new || source->is_pending)
                                    : NULL;
    struct ha_refusal why = {NULL, NULL, NULL};

    if (copy != NULL && copy->tie == HA_TIED_TO_ZONE && copy->zone >= 0) {
        copy->peers.zone_skew = 0;
    }
    pod.source = copy != NULL ? copy : source;
    int32_t node = f->n_pending == 0 ? ha_fleet_find_room(&v, &pod, gaps)
                                     : ha_fleet_find_node(&v, &pod, NULL);

    while (node == HA_FLEET_CUT) {
        add_pod(f, gaps->part);
        node = ha_fleet_find_room(&v, &pod, gaps);
    }
    if (node == HA_SCHED_NONE) {
        if (f->n_pending == 0) {
            (void)ha_fleet_find_node(&v, &pod, &why);
        }
        if (!ha_fleet_needs_control_plane(f, &pod)) {
            count_pending(f, &pod, why.short_of);
        }
        return;
    }
    pod.node = (uint32_t)node;
    if (copy != NULL) {
        copy->node = node;
        copy->zone = (int32_t)f->kind[0].tenant.design->host.node[node].zone;
        copy->peers.zone_skew = source->peers.zone_skew;
    }
    add_pod(f, pod);
}

static uint32_t pool_of(const struct ha_fleet *f, const struct ha_fleet_pod *pod)
{
    return ha_sched_taint_class(f->kind->tenant.sched, pod->node);
}

/* A Pending pod that no empty node would take does not wait for room. */
static bool waits_for_room(const struct ha_host *host, const struct ha_other_pod *p)
{
    for (uint32_t n = 0;
         n < host->n_nodes + host->n_spares && p->tie != HA_TIED_TO_NODE; n++) {
        const struct ha_host_node *node = ha_host_node_at(host, n);
        const struct ha_node_usage room = ha_host_node_amounts(node, "allocatable");
        const struct ha_node_usage used = ha_host_node_amounts(node, "overhead");

        if (p->reach.may[n] && p->asked.amount[0] <= room.amount[0] - used.amount[0] &&
            p->asked.amount[1] <= room.amount[1] - used.amount[1] &&
            ha_node_devices(node, "allocatable", p->device) >= p->n_devices) {
            return true;
        }
    }
    return false;
}

bool ha_pod_is_load(const struct ha_host *host, const struct ha_fleet_pod *pod)
{
    return !is_pending(pod) || waits_for_room(host, pod->source);
}

/* Is the pod a part of the control plane's own load? Nodes without taints also run
 * ordinary pods. */
static bool is_of_control_plane(const struct ha_fleet *f, const struct ha_host *host,
                                const struct ha_fleet_pod *pod)
{
    return ha_fleet_needs_control_plane(f, pod) ||
           (!is_pending(pod) &&
            !ha_sched_is_in_class(f->kind[0].tenant.sched, pod->node,
                                  HA_SCHED_UNTAINTED) &&
            ha_node_is_control_plane(host->node[pod->node].object));
}

bool ha_fleet_is_large_for(const struct ha_fleet *f, const struct ha_sched_load *load,
                           uint32_t node)
{
    struct ha_sched_load many = *load;

    many.amount[1] *= SMALL_PODS;
    many.amount[2] *= SMALL_PODS;
    return !ha_sched_could_hold(f->kind->tenant.sched, node, &many);
}

static bool is_large(const struct ha_fleet *f, const struct ha_fleet_pod *pod)
{
    return ha_fleet_is_large_for(f, pod->load, pod->node);
}

/* ---- growth ---- */

/* What growth has done in one pool so far. */
struct growing {
    uint32_t n_seen;
    struct ha_fleet_pod last;
    double owed[2]; /* the CPU and memory of its growth that no copy has yet */
};

/* Lists the first of n copies of the last pod. Real pods come whole. A usage is only
 * cut into pods, so their copies may be resized to make its growth exact. */
static void list_copy(struct ha_fleet *f, struct growing *g, long n, bool is_resized)
{
    g->last.seed = ha_vary_seed(g->last.seed, 0);
    const struct ha_fleet_pod copy =
        is_resized ? ha_fleet_resized(f, g->last, (int64_t)fmax(g->owed[0], 0) / n,
                                      (int64_t)fmax(g->owed[1], 0) / n)
                   : g->last;

    for (int r = 0; r < 2; r++) {
        g->owed[r] -= (double)copy.load->scored[r];
    }
    ha_fleet_list_pod(f, copy);
}

/* Returns a Pod's selectors and tolerations without its other rules, if they allow it
 * another pool. Otherwise it returns NULL, as a pod of a usage has. */
static const struct ha_other_pod *wider_reach(struct ha_fleet *f,
                                              const struct ha_fleet_pod *pod)
{
    const struct ha_sched *sched = f->kind->tenant.sched;
    const bool *may = pod->source->reach.may_anywhere;

    for (uint32_t n = 0; n < f->n_nodes; n++) {
        if (may[n] && ha_sched_taint_class(sched, n) != pool_of(f, pod)) {
            struct ha_other_pod *copy = freed(f, pod->source, true);

            copy->reach.may = may;
            copy->tie = HA_UNTIED;
            copy->peers = (struct ha_peer_rules){0};
            return copy;
        }
    }
    return NULL;
}

/* Lists what the copies of a pool's real pods leave of its growth, as pods that may run
 * wherever its smallest pod may. They are small, but no smaller than that pod: a sliver
 * on every node would keep out more real pods than a whole copy does. Within one pool,
 * they are cut to fill its gaps, as the pods of a usage are. */
static void list_remainder(struct ha_fleet *f, const struct ha_host *host,
                           struct growing *g)
{
    static const struct ha_sched_load nothing;
    const struct ha_node_usage room =
        ha_host_node_amounts(&host->node[g->last.node], "allocatable");
    double n_pods = 0;

    for (int r = 0; r < 2; r++) {
        const double size =
            fmax((double)room.amount[r] / SMALL_PODS, (double)g->last.load->scored[r]);

        n_pods = fmax(n_pods, floor(g->owed[r]) / fmax(size, 1));
    }
    const struct ha_other_pod *source = wider_reach(f, &g->last);

    g->last.source = NULL;
    g->last.is_free = false;
    g->last.priority = 0;
    g->last.is_raised = false;
    g->last.load = &nothing;
    for (long n = (long)ceil(fmin(n_pods, MOST_REFUSED)); n > 0; n--) {
        list_copy(f, g, n, true);
        f->listed[f->n_listed - 1].source = source;
    }
}

/* Is it a large replica with a volume? Notebooks have volumes too, but no owner, and
 * their number does grow. Devices come only in whole pieces. */
static bool is_database(const struct ha_fleet *f, const struct ha_fleet_pod *pod)
{
    const struct ha_other_pod *p = pod->source;

    return p != NULL && p->tie != HA_UNTIED && p->n_devices == 0 && is_large(f, pod) &&
           ha_pod_is_recreated(p->object);
}

/* Lists what a database requests in addition, in parts that are no larger than it is.
 * One ever larger pod would soon outgrow any gap, and so set the count of its pool on
 * nothing but an assumption. The parts take no pod slot, and repel no replica. */
static void list_added_requests(struct ha_fleet *f, struct ha_fleet_pod pod)
{
    const int64_t *whole = pod.load->scored;
    const double more = f->load_frac - 1;
    struct ha_other_pod *source = freed(f, pod.source, true);

    source->peers = (struct ha_peer_rules){0};
    pod.source = source;
    for (int i = 0; more - i > LEAST_COPY; i++) {
        struct ha_sched_load *load = sim_arena_alloc(&f->arena, sizeof(*load));
        const int64_t mcpu = llround(fmin(more - i, 1) * (double)whole[0]);
        const int64_t bytes = llround(fmin(more - i, 1) * (double)whole[1]);

        *load = (struct ha_sched_load){{0, mcpu, bytes}, .scored = {mcpu, bytes}};
        pod.load = load;
        pod.seed = ha_vary_seed(pod.seed, 0);
        ha_fleet_list_pod(f, pod);
    }
}

/* Growth copies each pool's pods at even distances, and so pods of all sizes. */
static void add_growth(struct ha_fleet *f, const struct ha_host *host)
{
    const double more = f->load_frac - 1;
    const uint32_t n_today = f->n_listed;
    struct growing *pools = sim_arena_calloc(&f->arena, f->n_nodes + 1, sizeof(*pools));

    SIM_CHECK(more > 0);
    ha_sort_by_size(f);
    for (uint32_t i = 0; i < n_today; i++) {
        struct ha_fleet_pod pod = f->listed[i];
        struct growing *g = &pools[pool_of(f, &pod)];
        const uint32_t k = g->n_seen++;
        const double half = pod.source != NULL ? 0.5 : 0; /* to round, or round down */

        if (!ha_pod_is_load(host, &pod) || is_of_control_plane(f, host, &pod)) {
            continue;
        }
        pod.is_new = true;
        if (is_database(f, &pod)) {
            g->n_seen--;
            list_added_requests(f, pod);
            continue;
        }
        g->last = pod;
        for (int r = 0; r < 2; r++) {
            g->owed[r] += more * (double)pod.load->scored[r];
        }
        if (f->is_coarse) { /* All nodes grow alike, so the copy stays if it fits. */
            g->last.is_new = false;
            list_copy(f, g, 1, true);
            continue;
        }
        for (long n = (long)((k + 1) * more + half) - (long)(k * more + half); n > 0;
             n--) {
            list_copy(f, g, n, ha_fleet_is_made_up(&pod));
        }
    }
    for (struct growing *g = pools; g <= pools + f->n_nodes; g++) {
        const double rest = fmod(g->n_seen * more, 1);

        if (g->last.source != NULL) {
            list_remainder(f, host, g);
        } else if (g->last.is_new && rest > LEAST_COPY) {
            /* The copies of a usage were rounded down, so one more is added. */
            list_copy(f, g, 1, !host->load.has_equal_pods);
        }
    }
}

/* ---- all pods ---- */

/* Has a what-if removed the node of a running Pod, or changed it? */
static bool is_displaced(const struct ha_host *host, const struct ha_fleet_pod *pod)
{
    const struct ha_other_pod *p = pod->source;

    if (p == NULL || !ha_pod_is_in_sums(p)) {
        return false;
    }
    return p->node < 0 || (p->tie != HA_TIED_TO_NODE && host->is_reshaped &&
                           (p->is_displaced || (host->node[pod->node].is_worker &&
                                                !p->reach.may[pod->node])));
}

static bool has_new_size(const struct ha_host *host, const struct ha_fleet_pod *pod)
{
    return pod->source != NULL && pod->source->is_displaced &&
           !host->node[pod->node].has_kept_size;
}

/* Could the scheduler put a Pod on its own node again? If not, as on a cordoned node,
 * the Pod has no part in a fresh placement. */
static bool could_return(const struct ha_fleet *f, const struct ha_fleet_pod *pod)
{
    const struct ha_sched *sched = f->kind->tenant.sched;
    const struct ha_other_pod *p = pod->source;

    return p != NULL && p->tie != HA_TIED_TO_NODE && !p->needs_control_plane &&
           p->reach.may[pod->node] &&
           ha_sched_could_hold(sched, pod->node, pod->load) &&
           ha_sched_is_open(sched, f->kind->state, pod->node, HA_SCHED_ANY_CLASS);
}

/* Could each raised pod have a node of its own, even after the largest failure? It then
 * preempts whatever fills that node, so the order of arrival cannot keep it out. */
static bool raised_have_nodes(struct ha_fleet *f)
{
    int64_t *n_spare = sim_arena_calloc(&f->arena, f->n_nodes + 1, sizeof(*n_spare));
    const struct ha_sched *sched = f->kind->tenant.sched;

    for (uint32_t n = 0; n < f->n_nodes; n++) {
        n_spare[ha_sched_taint_class(sched, n)]++;
    }
    for (const struct ha_fleet_pod *pod = f->listed; pod < f->listed + f->n_listed;
         pod++) {
        if (!pod->is_raised) {
            continue;
        }
        n_spare[pool_of(f, pod)] -= NODES_PER_RAISED;
        if (n_spare[pool_of(f, pod)] < 0 || pod->source->tie != HA_UNTIED) {
            return false;
        }
    }
    return true;
}

static bool fits_retyped_node(const struct ha_fleet *f, const struct ha_fleet_pod *pod)
{
    return pod->source->node >= 0 && could_return(f, pod) &&
           ha_sched_load_lacks(f->kind->tenant.sched, f->kind->state, pod->node,
                               pod->load) == HA_SCHED_N_RESOURCES;
}

/* Does a pod stay where it is? A node that is not Ready loses all its Pods but those
 * that are tied to it. A running Pod has its devices. */
static bool keeps_node(const struct ha_fleet *f, const struct ha_host *host,
                       const struct ha_fleet_pod *pod, bool is_fresh)
{
    if (pod->is_new || pod->is_mixed_in || is_pending(pod) || arrives(pod) ||
        (is_fresh && could_return(f, pod))) {
        return false;
    }
    if (is_displaced(host, pod)) {
        return !is_fresh && fits_retyped_node(f, pod);
    }
    if (ha_fleet_is_down(f, pod->node)) {
        return pod->source != NULL && pod->source->tie == HA_TIED_TO_NODE;
    }
    return ha_sched_load_lacks(f->kind[0].tenant.sched, f->kind[0].state, pod->node,
                               pod->load) >= HA_SCHED_OF_DEVICES;
}

/* A sum does not say which of its pods would stay on the nodes of today. */
static bool has_no_place(const struct ha_design *design, uint32_t n)
{
    const struct ha_host_node *node = &design->host.node[n];
    const bool is_retyped =
        node->is_varied &&
        *ha_yaml_text_at(design->host_values, "whatIf.nodeType") != '\0';

    return design->host.n_added_nodes > 0 || (is_retyped && !node->has_kept_size);
}

/* Marks the assumed pods that arrive among the listed ones. `is_fresh` is by pool. */
static void mix_in_assumed(struct ha_fleet *f, const struct ha_design *design,
                           const bool *is_fresh)
{
    bool *has_listed = sim_arena_calloc(&f->arena, f->n_nodes + 1, sizeof(bool));
    struct ha_fleet_pod *const end = f->listed + f->n_listed;

    for (const struct ha_fleet_pod *pod = f->listed; pod < end; pod++) {
        has_listed[pool_of(f, pod)] |= pod->source != NULL;
    }
    for (struct ha_fleet_pod *pod = f->listed; pod < end; pod++) {
        const uint32_t pool = pool_of(f, pod);

        pod->is_mixed_in = pod->source == NULL && has_listed[pool] &&
                           (is_fresh[pool] || has_no_place(design, pod->node)) &&
                           ha_sched_is_open(f->kind->tenant.sched, f->kind->state,
                                            pod->node, HA_SCHED_ANY_CLASS) &&
                           !ha_fleet_needs_control_plane(f, pod);
    }
}

void ha_fleet_place_usage(struct ha_fleet *f, const struct ha_fleet_order *order,
                          uint32_t attempt)
{
    const struct ha_host *host = &order->design[0]->host;
    bool *is_fresh =
        sim_arena_calloc(&f->arena, f->n_nodes + 1, sizeof(bool)); /* by pool */
    uint32_t n_moving = 0;
    struct ha_gaps gaps = {0};

    ha_give_seeds(f);
    if (f->load_frac > 1) {
        add_growth(f, host);
    }
    const bool preempts = f->raised != NULL && raised_have_nodes(f);

    for (uint32_t i = 0; i < f->n_listed && host->load.listed != NULL; i++) {
        if (order->is_fresh || f->load_frac > 1 || f->listed[i].is_raised ||
            is_displaced(host, &f->listed[i])) {
            is_fresh[pool_of(f, &f->listed[i])] |=
                attempt != HA_AS_THEY_RUN || has_new_size(host, &f->listed[i]);
            f->needs_luck |=
                is_large(f, &f->listed[i]) && !(f->listed[i].is_raised && preempts);
        }
    }
    if (host->load.listed != NULL && host->load.has_assumed && f->n_listed > 0) {
        mix_in_assumed(f, order->design[0], is_fresh);
    }
    for (uint32_t i = 0; i < f->n_listed; i++) {
        struct ha_fleet_pod pod = f->listed[i];
        const bool is_shuffled =
            is_fresh[pool_of(f, &pod)] || arrives(&pod) || pod.is_mixed_in;

        f->needs_luck |= arrives(&pod) && !pod.is_raised && is_large(f, &pod);
        pod.seed = ha_vary_seed(pod.seed, is_shuffled ? attempt : 0);
        if (keeps_node(f, host, &pod, is_fresh[pool_of(f, &pod)])) {
            add_pod(f, pod);
        } else {
            f->listed[n_moving++] = pod;
        }
    }
    f->n_kept = f->n_others;
    f->n_listed = n_moving;
    ha_sort_by_arrival(f);
    for (uint32_t i = 0; i < n_moving; i++) {
        if (i + HA_PODS_AHEAD < n_moving) {
            ha_prefetch_pod(&f->listed[i + HA_PODS_AHEAD]);
        }
        if (f->listed[i].is_new || !is_pending(&f->listed[i])) {
            place_pod(f, f->listed[i], &gaps);
        }
    }
}

void ha_fleet_place_pending(struct ha_fleet *f, const struct ha_host *host)
{
    for (uint32_t i = 0; i < f->n_listed; i++) {
        const struct ha_fleet_pod *pod = &f->listed[i];

        if (pod->is_new || !is_pending(pod)) {
            continue;
        }
        if (!waits_for_room(host, pod->source)) {
            f->unplaceable = pod;
        } else if (!is_of_control_plane(f, host, pod)) {
            f->n_new++;
            place_pod(f, *pod, &(struct ha_gaps){0});
        }
    }
}
