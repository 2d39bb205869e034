/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Turns what already runs on a host into the pods of a fleet, and places them.
 *
 * The Pods of a dump are taken one by one, because a sum hides that a large pod fits
 * nowhere. Each stays on its node, unless a what-if has removed or resized that node.
 * Those are placed again, the largest first. Usage that is known only as a sum is cut
 * into equal pods. DaemonSet pods never move, so they remain their nodes' overhead.
 *
 * The fleet places its virtual clusters itself. Those that run today (`tenantsInUsage`)
 * would then count twice, so they are taken out of the usage first. If the dump shows
 * their Pods, exactly these go. Otherwise running_tenants.c estimates their share.
 *
 * Pending Pods and growth come last, after the virtual clusters. Growth copies today's
 * pods, except those of the control plane.
 */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "models/design/listed_pods.h"
#include "models/design/node_edit.h"
#include "models/design/pod_resources.h"
#include "models/fleet/fleet.h"
#include "models/fleet/running_tenants.h"
#include "models/scheduler/moved_pods.h"
#include "sim/check.h"
#include "sim/memory.h"

#define MOST_REFUSED   1000      /* pods of the usage; then no more are tried */
#define LEAST_COPY     1e-6      /* of a pod; less is an error of rounding */
#define BYTES_PER_MCPU (4 << 20) /* of a general-purpose machine */

/* ---- the Pods of a dump ---- */

static const struct ha_other_pods *dump_of(const struct ha_host *host)
{
    static const struct ha_other_pods none;

    return host->others != NULL ? host->others : &none;
}

/* Is it a pod of a virtual cluster that the fleet places itself? */
static bool is_replaced(const struct ha_fleet *f, const struct ha_other_pod *p)
{
    return p->tenant > 0 && p->tenant <= f->n_recognised &&
           (!p->is_workload || f->kind[0].tenant.workload.n > 0);
}

/* Its node; or a stand-in that it may use, preferably a worker, and in its zone. */
static uint32_t home_of(const struct ha_host *host, const struct ha_other_pod *p)
{
    uint32_t home = 0;
    int best = 0;

    for (uint32_t n = 0; p->node < 0 && n < host->n_nodes && best < 7; n++) {
        const int rank = 4 * p->reach.may_anywhere[n] + 2 * host->node[n].is_worker +
                         ((int32_t)host->node[n].zone == p->zone);

        if (rank >= best) {
            best = rank;
            home = n;
        }
    }
    return p->node >= 0 ? (uint32_t)p->node : home;
}

/* Takes the Pods of the recognised virtual clusters out of `rest`. Returns whether they
 * have workloads. */
static bool take_out_pods(const struct ha_fleet *f, const struct ha_host *host,
                          ha_usage_sums *rest)
{
    const struct ha_other_pods *dump = dump_of(host);
    ha_usage_sums of_workers = {0};
    ha_usage_sums all = {0};
    bool has_workloads = false;

    for (uint32_t at = 0; at < dump->n; at++) {
        const struct ha_other_pod *p = &dump->pod[at];

        if (!p->is_pending && is_replaced(f, p)) {
            const uint32_t n = home_of(host, p);
            const bool is_spread = host->is_spread && host->node[n].is_worker;
            double *from = is_spread ? of_workers : rest[n];

            for (int r = 0; r < HA_HOST_RESOURCES; r++) {
                from[r] -= (double)p->asked.amount[r];
            }
            has_workloads |= p->is_workload;
        }
    }
    for (int r = 0; r < HA_HOST_RESOURCES; r++) {
        for (uint32_t n = 0; n < f->n_nodes; n++) {
            all[r] += host->node[n].is_worker ? rest[n][r] : 0;
        }
        for (uint32_t n = 0; n < f->n_nodes; n++) {
            const double share =
                host->node[n].is_worker ? rest[n][r] / fmax(all[r], 1) : 0;

            rest[n][r] = fmax(rest[n][r] + share * of_workers[r], 0);
        }
    }
    return has_workloads;
}

/* A Pod is no load if the fleet places it itself, as a part of a design. */
static bool is_load(const struct ha_fleet *f, const struct ha_host *host,
                    const struct ha_other_pod *p)
{
    return !is_replaced(f, p) &&
           (host->own_pods == NULL ||
            ha_intern_find(host->own_pods, &p->id, sizeof(p->id)) < 0);
}

static void list_pod(struct ha_fleet *f, const struct ha_sched_load *load,
                     uint32_t node, const struct ha_other_pod *source)
{
    if ((f->n_listed & (f->n_listed - 1)) == 0) { /* 0 or a power of two */
        f->listed =
            sim_realloc(f->listed, 2 * (size_t)f->n_listed + 1, sizeof(*f->listed));
    }
    f->listed[f->n_listed] =
        (struct ha_fleet_pod){.load = load,
                              .member = HA_SCHED_NONE,
                              .pod = HA_SCHED_NONE,
                              .priority = source != NULL ? source->priority : 0,
                              .node = node,
                              .number = f->n_listed,
                              .source = source};
    f->n_listed++;
}

/* Lists the Pods of the dump. Taking out virtual clusters has shrunk each node's usage
 * from `before` to `rest`, and its Pods shrink in that ratio. Afterwards `rest` holds
 * only the usage that no Pod explains. */
static void list_dump(struct ha_fleet *f, const struct ha_host *host,
                      ha_usage_sums *before, ha_usage_sums *rest)
{
    const struct ha_other_pods *dump = dump_of(host);
    /* Pods run on these nodes, so a dump that lists no disks was only shortened. */
    const bool has_disks =
        ha_yaml_at(host->node->object, "status.allocatable.ephemeral-storage") != NULL;
    ha_usage_sums listed = {0};
    ha_usage_sums all = {0};

    for (uint32_t at = 0; at < dump->n; at++) {
        const struct ha_other_pod *p = &dump->pod[at];

        if (!is_load(f, host, p)) {
            continue;
        }
        const uint32_t n = home_of(host, p);
        struct ha_sched_load *load = sim_arena_alloc(&f->arena, sizeof(*load));
        int64_t asked[HA_HOST_RESOURCES];

        for (int r = 0; r < HA_HOST_RESOURCES; r++) {
            const double part = (double)p->asked.amount[r] *
                                (before[n][r] > 0 ? rest[n][r] / before[n][r] : 1);

            asked[r] = p->asked.amount[r];
            if (p->is_pending) {
                continue;
            }
            if (part != (double)asked[r]) { /* rounded so that the sum stays exact */
                asked[r] = (int64_t)(round(listed[r] + part) - round(listed[r]));
            }
            listed[r] += part;
        }
        const int64_t storage = has_disks ? asked[2] * p->storage_bytes : 0;

        *load = (struct ha_sched_load){{asked[2], asked[0], asked[1], storage},
                                       0,
                                       {asked[0], asked[1]},
                                       p->device,
                                       p->n_devices};
        list_pod(f, load, n, p);
    }
    for (int r = 0; r < HA_HOST_RESOURCES && host->others != NULL; r++) {
        for (uint32_t n = 0; n < f->n_nodes; n++) {
            all[r] += rest[n][r];
        }
        for (uint32_t n = 0; n < f->n_nodes; n++) {
            rest[n][r] *=
                host->has_unlisted_usage ? fmax(1 - listed[r] / fmax(all[r], 1), 0) : 0;
        }
    }
}

/* ---- all pods of the usage ---- */

/* Fills f->listed with the usage that is left without the running virtual clusters, and
 * f->taken with what these request of each node. */
static void list_usage(struct ha_fleet *f, const struct ha_host *host,
                       uint64_t n_wanted)
{
    ha_usage_sums *before =
        sim_arena_calloc(&f->arena, 2 * (size_t)f->n_nodes, sizeof(ha_usage_sums));
    ha_usage_sums *rest = before + f->n_nodes;

    f->taken = sim_arena_calloc(&f->arena, f->n_nodes, sizeof(*f->taken));
    for (uint32_t n = 0; n < f->n_nodes; n++) {
        f->taken[n] = ha_host_node_load(host->node[n]);
        for (int r = 0; r < HA_HOST_RESOURCES; r++) {
            before[n][r] = (double)f->taken[n].amount[r];
        }
    }
    const uint32_t n_planes = f->n_in_usage - f->n_recognised;
    const uint32_t n_workloads =
        take_out_pods(f, host, before) ? n_planes : f->n_in_usage;

    memcpy(rest, before, f->n_nodes * sizeof(ha_usage_sums));
    for (uint32_t k = 0; k < f->n_kinds && f->n_in_usage > 0; k++) {
        const double share = f->kind[k].n_wanted / (double)n_wanted;

        ha_fleet_take_out(f, &f->kind[k], share * n_planes, share * n_workloads, rest);
    }
    for (uint32_t i = 0; i < f->n_nodes * HA_HOST_RESOURCES; i++) {
        f->taken[i / HA_HOST_RESOURCES].amount[i % HA_HOST_RESOURCES] -=
            llround(rest[i / HA_HOST_RESOURCES][i % HA_HOST_RESOURCES]);
    }
    list_dump(f, host, before, rest);
    for (uint32_t n = 0; n < f->n_nodes; n++) {
        const struct ha_node_usage sum = {
            {llround(rest[n][0]), llround(rest[n][1]), llround(rest[n][2])}};
        struct ha_plain_pods *pods = sim_arena_alloc(&f->arena, sizeof(*pods));

        *pods = ha_plain_pods_of(&sum, false);
        for (uint32_t i = pods->n; i > 0; i--) {
            list_pod(f, i > 1 ? &pods->each : &pods->last, n, NULL);
        }
    }
}

/* Pods of a dump come first: those that have less choice, then the larger ones. */
static int by_turn(const void *left, const void *right)
{
    const struct ha_fleet_pod *pod[] = {left, right};
    int64_t key[2][3] = {{0}};

    for (int i = 0; i < 2; i++) {
        const struct ha_other_pod *p = pod[i]->source;

        if (p != NULL) {
            key[i][0] = 1 + p->tie;
            key[i][1] = p->asked.amount[0] + p->asked.amount[1] / BYTES_PER_MCPU;
        }
        key[i][2] = -(int64_t)pod[i]->number;
    }
    int k = 0;

    while (k < 2 && key[0][k] == key[1][k]) {
        k++;
    }
    return (key[0][k] < key[1][k]) - (key[0][k] > key[1][k]);
}

/* Puts a pod on its node, in the scheduler of each design, and links it to its
 * peers. */
static void add_pod(struct ha_fleet *f, struct ha_fleet_pod pod)
{
    const uint32_t group = pod.source != NULL ? pod.source->peers.group : 0;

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
    return pod->source != NULL && pod->source->is_pending;
}

/* Does a pod stay where it is? A resized node loses all its Pods but those that are
 * tied to it. So does a node that is not Ready. A running Pod has its devices. */
static bool keeps_node(const struct ha_fleet *f, const struct ha_host *host,
                       const struct ha_fleet_pod *pod)
{
    const struct ha_other_pod *p = pod->source;

    if (p != NULL && p->node < 0) {
        return false;
    }
    if (ha_fleet_is_down(f, pod->node)) {
        return p != NULL && p->tie == HA_TIED_TO_NODE;
    }
    if (p != NULL && p->tie != HA_TIED_TO_NODE && host->is_reshaped &&
        (p->is_displaced ||
         (host->node[pod->node].is_worker && !p->reach.may[pod->node]))) {
        return false;
    }
    return ha_sched_load_lacks(f->kind[0].tenant.sched, f->kind[0].state, pod->node,
                               pod->load) >= HA_SCHED_OF_DEVICES;
}

/* A pod that has lost the node or zone that it was tied to is free of it. A new pod is
 * free of its node, and of rules that limit the number of its kind. */
static struct ha_other_pod *freed(struct ha_fleet *f, const struct ha_other_pod *p,
                                  bool is_new)
{
    struct ha_other_pod *copy = sim_arena_alloc(&f->arena, sizeof(*copy));
    const bool leaves_node = p->tie == HA_TIED_TO_NODE && (is_new || p->node < 0);

    *copy = *p;
    if (leaves_node || (p->zone < 0 && !p->is_pending)) {
        copy->reach.may = p->reach.may_anywhere;
        copy->node = -1;
        f->n_migrated +=
            !is_new && (p->tie != HA_UNTIED ||
                        memcmp(p->reach.may, p->reach.may_anywhere, f->n_nodes) != 0);
    }
    copy->peers.is_one_per_zone &= !is_new;
    return copy;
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

/* Finds a node for a pod, or counts it as Pending. `is_new` says that it does not run
 * today, and `is_packed` that it goes on the fewest nodes. */
static void place_pod(struct ha_fleet *f, struct ha_fleet_pod pod, bool is_new,
                      bool is_packed)
{
    if (f->n_pending >= MOST_REFUSED) {
        count_pending(f, &pod, NULL);
        return;
    }
    const struct ha_fleet_view v = {f, f->kind[0].tenant.sched, f->kind[0].state, NULL};
    struct ha_other_pod *copy =
        pod.source != NULL ? freed(f, pod.source, is_new) : NULL;
    struct ha_refusal why = {NULL, NULL, NULL};

    pod.source = copy;
    struct ha_refusal *wanted = f->n_pending == 0 ? &why : NULL;
    const int32_t node = copy == NULL ? ha_fleet_find_node(&v, &pod, pod.node, wanted)
                                      : (is_packed ? ha_fleet_pack : ha_fleet_spread)(
                                            &v, &pod, f->n_others, wanted);

    if (node == HA_SCHED_NONE) {
        if (!ha_fleet_needs_control_plane(f, &pod)) {
            count_pending(f, &pod, why.short_of);
        }
        return;
    }
    pod.node = (uint32_t)node;
    if (copy != NULL) {
        copy->node = node;
        copy->zone = (int32_t)f->kind[0].tenant.design->host.node[node].zone;
    }
    add_pod(f, pod);
}

void ha_fleet_place_usage(struct ha_fleet *f, const struct ha_design *design,
                          uint64_t n_wanted)
{
    const struct ha_host *host = &design->host;
    const uint32_t n_running = ha_host_tenants_in_usage(design);
    const uint32_t n_shown = dump_of(host)->n_tenants;

    f->n_in_usage = n_running < n_wanted ? n_running : (uint32_t)n_wanted;
    f->n_recognised = n_shown < f->n_in_usage ? n_shown : f->n_in_usage;
    f->last_peer =
        sim_arena_calloc(&f->arena, dump_of(host)->n_groups + 1, sizeof(uint32_t));
    list_usage(f, host, n_wanted);
    if (host->others != NULL && f->n_listed > 1) {
        qsort(f->listed, f->n_listed, sizeof(*f->listed), by_turn);
    }
    bool *is_kept = sim_arena_calloc(&f->arena, f->n_listed + 1, sizeof(bool));

    for (uint32_t i = 0; i < f->n_listed; i++) {
        is_kept[i] = keeps_node(f, host, &f->listed[i]);
        if (is_kept[i]) {
            add_pod(f, f->listed[i]);
        }
    }
    ha_fleet_begin_packing(f);
    for (uint32_t i = 0; i < f->n_listed; i++) {
        const struct ha_fleet_pod *pod = &f->listed[i];

        /* The pods of a node that is down today go where kube-scheduler puts them. */
        if (!is_kept[i] && !is_pending(pod)) {
            place_pod(f, *pod, false, f->is_packed && !ha_fleet_is_down(f, pod->node));
        }
    }
    ha_fleet_end_displacing(f);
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

/* Adds a part of a pod that stands for a usage. */
static void place_part(struct ha_fleet *f, struct ha_fleet_pod pod, double part)
{
    struct ha_sched_load *load = sim_arena_alloc(&f->arena, sizeof(*load));

    SIM_CHECK(pod.source == NULL && part < 1);
    *load = *pod.load;
    for (int r = 0; r < 2; r++) {
        load->amount[r + 1] = load->scored[r] =
            (int64_t)(part * (double)load->scored[r]);
    }
    pod.load = load;
    place_pod(f, pod, true, true);
}

/* Growth copies each pool's pods at even distances, and so pods of all sizes. Real pods
 * come whole. A usage is only cut into pods, so it gets back what rounding takes. */
void ha_fleet_place_more(struct ha_fleet *f, const struct ha_host *host)
{
    const double more = f->load_frac - 1;
    uint32_t *n_seen = sim_arena_calloc(&f->arena, f->n_nodes + 1, sizeof(*n_seen));
    const struct ha_fleet_pod **last =
        sim_arena_calloc(&f->arena, f->n_nodes + 1, sizeof(void *));

    SIM_CHECK(more >= 0);
    for (uint32_t i = 0; i < f->n_listed; i++) {
        const struct ha_fleet_pod *pod = &f->listed[i];
        const uint32_t pool = ha_sched_taint_class(f->kind->tenant.sched, pod->node);
        const uint32_t k = n_seen[pool]++;

        if (is_pending(pod) && !waits_for_room(host, pod->source)) {
            f->unplaceable = pod;
            continue;
        }
        if (is_of_control_plane(f, host, pod)) {
            continue;
        }
        f->n_new += is_pending(pod);
        if (is_pending(pod)) {
            place_pod(f, *pod, true, false);
        }
        for (long n = lround((k + 1) * more) - lround(k * more); n > 0; n--) {
            place_pod(f, *pod, true, true);
        }
        last[pool] = pod;
    }
    for (uint32_t pool = 0; pool <= f->n_nodes; pool++) {
        const double rest = n_seen[pool] * more - round(n_seen[pool] * more);

        if (last[pool] != NULL && last[pool]->source == NULL && rest > LEAST_COPY) {
            place_part(f, *last[pool], rest);
        }
    }
}
