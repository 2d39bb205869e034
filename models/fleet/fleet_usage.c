/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Turns what already runs on a host into a list of pods.
 *
 * The Pods of a dump are taken one by one, because a sum hides that a large pod fits
 * nowhere. Usage that is known only as a sum is cut into equal pods. DaemonSet pods
 * never move, so they remain their nodes' overhead. If neither the size nor the number
 * of those pods matters, each node's sum stays one piece, which is far quicker to
 * place.
 *
 * The fleet places its virtual clusters itself. Those that run today (`tenantsInUsage`)
 * would then count twice, so they are taken out of the usage first. Of a dump, whole
 * Pods go (replaced_pods.c). Of a sum, running_tenants.c estimates their share.
 *
 * pod_arrivals.c places the pods that this file lists.
 */
#include <math.h>
#include <string.h>

#include "models/design/design_host.h"
#include "models/host/listed_pods.h"
#include "models/fleet/fleet.h"
#include "models/fleet/running_tenants.h"
#include "models/scheduler/moved_pods.h"
#include "models/text/capped.h"
#include "sim/memory.h"
#include "models/fleet/replaced_pods.h"

/* ---- the Pods of a dump ---- */

static const struct ha_other_pods *dump_of(const struct ha_host *host)
{
    static const struct ha_other_pods none;

    return host->load.listed != NULL ? host->load.listed : &none;
}

/* Takes the Pods of the running tenants out of `rest`. Returns whether they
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

        if (ha_pod_is_in_sums(p) && f->fate[at] == HA_POD_OF_TENANT) {
            const uint32_t n = ha_pod_home(host, p);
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

void ha_fleet_list_pod(struct ha_fleet *f, struct ha_fleet_pod pod)
{
    if ((f->n_listed & (f->n_listed - 1)) == 0) { /* 0 or a power of two */
        f->listed =
            sim_realloc(f->listed, 2 * (size_t)f->n_listed + 1, sizeof(*f->listed));
    }
    pod.number = f->n_listed;
    f->listed[f->n_listed++] = pod;
}

static bool is_free(const struct ha_other_pod *p)
{
    const bool has_place = !p->is_pending && p->node >= 0 && p->zone >= 0;
    const bool has_rules =
        !p->reach.allows_all || p->tie != HA_UNTIED || p->peers.group != 0;

    return has_place && !has_rules;
}

static void list_pod(struct ha_fleet *f, const struct ha_sched_load *load,
                     uint32_t node, const struct ha_other_pod *source, bool is_raised)
{
    struct ha_fleet_pod pod = {.load = load,
                               .member = HA_SCHED_NONE,
                               .pod = HA_SCHED_NONE,
                               .node = node,
                               .source = source,
                               .is_raised = is_raised};

    if (source != NULL) {
        pod.priority = is_raised ? f->raised->priority : source->priority;
        pod.is_free = is_free(source);
    }
    const bool arrives = source != NULL && source->arrival != HA_POD_STAYS;

    if (f->is_ignored == NULL || !f->is_ignored[arrives ? source->sized_with : node]) {
        ha_fleet_list_pod(f, pod);
    }
}

/* Takes what the Pods of each node request out of `rest`. A what-if may have spread
 * that load over other nodes, so the remainder is scaled to that of the whole pool. */
static void keep_unlisted(struct ha_fleet *f, ha_usage_sums *of_pods,
                          ha_usage_sums *rest)
{
    struct {
        ha_usage_sums net, gross;
    } *pool = sim_arena_calloc(&f->arena, f->n_nodes + 1, sizeof(*pool));

    for (int r = 0; r < HA_HOST_RESOURCES; r++) {
        for (uint32_t n = 0; n < f->n_nodes; n++) {
            const uint32_t i = ha_sched_taint_class(f->kind->tenant.sched, n);

            pool[i].net[r] += rest[n][r] - of_pods[n][r];
            rest[n][r] = fmax(rest[n][r] - of_pods[n][r], 0);
            pool[i].gross[r] += rest[n][r];
        }
        for (uint32_t n = 0; n < f->n_nodes; n++) {
            const uint32_t i = ha_sched_taint_class(f->kind->tenant.sched, n);

            rest[n][r] *= fmax(pool[i].net[r], 0) / fmax(pool[i].gross[r], 1);
        }
    }
}

/* Lists the Pods of the dump. Afterwards `rest` holds
 * only the usage that no Pod explains. */
static void list_dump(struct ha_fleet *f, const struct ha_host *host,
                      ha_usage_sums *rest)
{
    const struct ha_other_pods *dump = dump_of(host);
    /* Pods run on these nodes, so a dump that lists no disks was only shortened. */
    const bool has_disks =
        ha_yaml_at(host->node->object, "status.allocatable.ephemeral-storage") != NULL;
    ha_usage_sums *of_pods =
        sim_arena_calloc(&f->arena, f->n_nodes + 1, sizeof(*of_pods));
    const struct ha_sched_load *load = NULL; /* Equal neighbours share it. */

    for (uint32_t at = 0; at < dump->n; at++) {
        const struct ha_other_pod *p = &dump->pod[at];

        if (f->fate[at] != HA_POD_KEPT) {
            continue;
        }
        const uint32_t n = ha_pod_home(host, p);
        const int64_t *asked = p->asked.amount;

        for (int r = 0; r < HA_HOST_RESOURCES && ha_pod_is_in_sums(p); r++) {
            of_pods[p->node >= 0 ? (uint32_t)p->node : n][r] += (double)asked[r];
        }
        const int64_t storage =
            has_disks ? ha_capped_product(asked[2], p->storage_bytes) : 0;
        const struct ha_sched_load own = {{asked[2], asked[0], asked[1], storage},
                                          0,
                                          {asked[0], asked[1]},
                                          p->device,
                                          p->n_devices};

        if (load == NULL || !ha_sched_loads_are_equal(load, &own)) {
            load = memcpy(sim_arena_alloc(&f->arena, sizeof(own)), &own, sizeof(own));
        }
        list_pod(f, load, n, p, f->raised != NULL && f->raised->is_raised[at]);
    }
    if (host->load.has_assumed) {
        keep_unlisted(f, of_pods, rest);
    } else {
        memset(rest, 0, f->n_nodes * sizeof(*rest));
    }
}

/* ---- all pods of the usage ---- */

/* A what-if may leave 2.4 pods on each node. A node then gets 2 or 3 of them with their
 * requests, so that no pod changes its size or its pool. */
static void keep_pod_sizes(struct ha_fleet *f, const struct ha_host *host,
                           ha_usage_sums *rest)
{
    double *dealt = sim_arena_calloc(&f->arena, f->n_nodes, sizeof(*dealt));

    for (uint32_t n = 0; n < f->n_nodes; n++) {
        const double n_pods = rest[n][2];
        uint32_t first = 0; /* The first node of a pool keeps its count. */

        if (n_pods <= 0) {
            continue;
        }
        while (strcmp(host->node[first].pool, host->node[n].pool) != 0) {
            first++;
        }
        for (int r = 0; r <= 2; r++) {
            rest[n][r] *= (round(dealt[first] + n_pods) - round(dealt[first])) / n_pods;
        }
        dealt[first] += n_pods;
    }
}

/* Cuts each node's usage into pods. The amounts are rounded as a running total, so that
 * their sum stays exact. Equal pods share one size, which that sum gives. */
static void list_sums(struct ha_fleet *f, ha_usage_sums *rest, bool are_equal)
{
    struct ha_plain_pods *pods = sim_arena_calloc(&f->arena, f->n_nodes, sizeof(*pods));
    struct ha_sched_load *equal = sim_arena_calloc(&f->arena, 1, sizeof(*equal));
    ha_usage_sums all = {0};

    for (uint32_t n = 0; n < f->n_nodes; n++, pods++) {
        struct ha_node_usage sum;

        for (int r = 0; r < HA_HOST_RESOURCES; r++) {
            sum.amount[r] = llround(all[r] + rest[n][r]) - llround(all[r]);
            all[r] += rest[n][r];
        }
        *pods = ha_plain_pods_of(&sum, false);
        if (f->is_coarse && pods->n > 0) {
            *pods = (struct ha_plain_pods){
                1, .last = {{0, sum.amount[0], sum.amount[1]},
                            .scored = {sum.amount[0], sum.amount[1]}}};
        }
        for (int64_t i = are_equal ? sum.amount[2] : pods->n; i > 0; i--) {
            const struct ha_sched_load *own = i > 1 ? &pods->each : &pods->last;

            list_pod(f, are_equal ? equal : own, n, NULL, false);
        }
    }
    equal->amount[0] = 1;
    for (int r = 0; r < 2; r++) {
        equal->amount[r + 1] = equal->scored[r] =
            llround(all[r]) / llround(fmax(all[2], 1));
    }
}

/* Does the size of the pods decide nothing? That is so if they may be cut, and all
 * nodes of a pool have one size and one usage. No order then packs better than another,
 * and a node that an autoscaler adds holds any piece. */
static bool is_fluid(struct ha_fleet *f, const struct ha_host *host)
{
    const struct ha_tenant *all = f->kind->growing;
    struct node_traits {
        struct ha_node_usage size, usage;
    } *last = sim_arena_calloc(&f->arena, all->objects.n_nodes + 1, sizeof(*last));
    bool is = f->is_plain && host->load.listed == NULL && !host->load.has_equal_pods;

    for (uint32_t n = 0; n < all->objects.n_nodes && is; n++) {
        const struct ha_host_node *node = &all->design->host.node[n];
        struct node_traits *peer = &last[ha_sched_taint_class(all->sched, n)];
        const struct node_traits own = {ha_host_node_amounts(node, "allocatable"),
                                        n < f->n_nodes ? f->taken[n] : peer->usage};

        is = own.usage.amount[2] == 0 && node->rounded_off[2] == 0 &&
             (peer->size.amount[0] == 0 || memcmp(peer, &own, sizeof(own)) == 0);
        *peer = own;
    }
    return is;
}

/* Takes what no Pod shows of the running tenants out of `rest`, the usage that is only
 * a sum. `all` is the whole usage, and gives `taken`. */
static void take_out_sums(struct ha_fleet *f, const struct ha_host *host,
                          uint64_t n_wanted, ha_usage_sums *all, ha_usage_sums *rest)
{
    for (uint32_t n = 0; n < f->n_nodes; n++) {
        for (int r = 0; r < HA_HOST_RESOURCES; r++) {
            all[n][r] -= rest[n][r];
        }
    }
    for (uint32_t k = 0; k < f->n_kinds && f->n_in_usage > 0; k++) {
        const double share = f->kind[k].n_wanted / (double)n_wanted;
        const double n_planes =
            host->load.is_placed ? f->kind[k].n_unmatched : share * f->n_in_usage;

        ha_fleet_take_out(f, &f->kind[k], n_planes, share * f->n_unsynced, rest);
    }
    for (uint32_t n = 0; n < f->n_nodes; n++) {
        for (int r = 0; r < HA_HOST_RESOURCES; r++) {
            f->taken[n].amount[r] -= llround(all[n][r] + rest[n][r]);
        }
    }
}

void ha_fleet_list_usage(struct ha_fleet *f, const struct ha_design *design,
                         uint64_t n_wanted)
{
    const struct ha_host *host = &design->host;
    const uint32_t n_running = ha_host_tenants_in_usage(design);
    ha_usage_sums *before =
        sim_arena_calloc(&f->arena, 2 * (size_t)f->n_nodes, sizeof(ha_usage_sums));
    ha_usage_sums *rest = before + f->n_nodes;
    const bool is_exact = f->is_plain || host->load.has_equal_pods;

    f->n_in_usage = n_running < n_wanted ? n_running : (uint32_t)n_wanted;
    if (host->load.listed != NULL && f->fate == NULL) {
        ha_fleet_claim_pods(f, host, n_wanted);
    }
    f->last_peer =
        sim_arena_calloc(&f->arena, dump_of(host)->n_groups + 1, sizeof(uint32_t));
    f->taken = sim_arena_calloc(&f->arena, f->n_nodes, sizeof(*f->taken));
    for (uint32_t n = 0; n < f->n_nodes; n++) {
        f->taken[n] = ha_host_node_load(host->node[n]);
        for (int r = 0; r < HA_HOST_RESOURCES; r++) {
            before[n][r] = (double)f->taken[n].amount[r] +
                           (is_exact ? (double)host->node[n].rounded_off[r] : 0);
        }
    }
    f->is_coarse = f->shows_no_pods && is_fluid(f, host);
    const bool has_synced = take_out_pods(f, host, before);

    f->n_unsynced = f->n_in_usage - (has_synced ? f->n_recognised : 0);
    memcpy(rest, before, f->n_nodes * sizeof(ha_usage_sums));
    if (host->load.listed != NULL) {
        list_dump(f, host, rest);
    }
    take_out_sums(f, host, n_wanted, before, rest);
    if (f->is_plain && host->is_reshaped && !host->load.is_placed &&
        !host->load.has_equal_pods) {
        keep_pod_sizes(f, host, rest);
    }
    list_sums(f, rest, host->load.has_equal_pods);
}
