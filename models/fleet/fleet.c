/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Places a fleet on its host.
 *
 * Every design has a scheduler of its own, compiled for the objects of one virtual
 * cluster, and a state of the host. Whatever is placed with one of them is a load in
 * the states of the others. The designs take turns in the ratio of their numbers, as if
 * the fleet had grown evenly.
 *
 * Leaves out: what the tenants run in their virtual clusters (`usage:` of the host says
 * how much that is); preemption between virtual clusters; extended resources such as
 * GPUs; affinity to pods of other namespaces.
 */
#include "models/fleet/fleet.h"

#include <string.h>

static int check_hosts(uint32_t n_designs, const struct ha_design *const *design,
                       struct sim_err *err)
{
    const struct ha_host *first = &design[0]->host;

    for (uint32_t i = 1; i < n_designs; i++) {
        const struct ha_host *host = &design[i]->host;
        bool is_same = host->n_nodes == first->n_nodes;

        for (uint32_t n = 0; is_same && n < host->n_nodes; n++) {
            is_same = strcmp(host->node[n].name, first->node[n].name) == 0;
        }
        if (!is_same) {
            return sim_err_set(err, SIM_ERR_USAGE,
                               "%.80s and %.80s have different hosts: a fleet runs on "
                               "one",
                               design[0]->name, design[i]->name);
        }
    }
    return 0;
}

static int open_kind(struct ha_fleet *f, const struct ha_design *design,
                     uint32_t n_wanted, struct sim_err *err)
{
    const struct ha_sched_options options = {design->host.k8s_minor, false};
    struct ha_fleet_kind *kind = &f->kind[f->n_kinds++];
    const int code = ha_tenant_open(&kind->tenant, &f->arena, design, &options, err);

    if (code != 0) {
        return code;
    }
    kind->n_wanted = n_wanted;
    kind->queue = ha_tenant_queue(&f->arena, &kind->tenant.objects);
    kind->state = sim_arena_alloc(&f->arena, ha_sched_state_bytes(kind->tenant.sched));
    ha_sched_state_init(kind->tenant.sched, kind->state);
    return 0;
}

/* The design that is furthest behind its share of the fleet; NULL: all are done. */
static struct ha_fleet_kind *next_kind(struct ha_fleet *f)
{
    struct ha_fleet_kind *next = NULL;

    for (uint32_t k = 0; k < f->n_kinds; k++) {
        struct ha_fleet_kind *kind = &f->kind[k];

        if (kind->n_placed < kind->n_wanted && kind->short_of == NULL &&
            (next == NULL || (uint64_t)kind->n_placed * next->n_wanted <
                                 (uint64_t)next->n_placed * kind->n_wanted)) {
            next = kind;
        }
    }
    return next;
}

/* The pods of a new virtual cluster are loads for the other designs, too. */
static void tell_others(struct ha_fleet *f, const struct ha_fleet_kind *kind,
                        const struct ha_seat *seat)
{
    for (uint32_t p = 0; p < kind->tenant.objects.n_pods; p++) {
        const struct ha_sched_load load = ha_sched_pod_load(kind->tenant.sched, p);

        for (uint32_t k = 0; k < f->n_kinds; k++) {
            if (&f->kind[k] != kind) {
                ha_sched_add_load(f->kind[k].tenant.sched, f->kind[k].state,
                                  (uint32_t)seat[p].node, &load, 1);
            }
        }
    }
}

static void fill(struct ha_fleet *f, uint64_t seed)
{
    struct ha_fleet_kind *kind;

    while ((kind = next_kind(f)) != NULL) {
        struct ha_fleet_member *member = &f->member[f->n];
        const struct ha_sched_verdict *refused;

        member->kind = (uint32_t)(kind - f->kind);
        member->seat = sim_arena_calloc(&f->arena, kind->tenant.objects.n_pods,
                                        sizeof(*member->seat));
        refused = ha_tenant_add(&kind->tenant, kind->state, f->n, kind->queue, &seed,
                                member->seat);
        if (refused != NULL) {
            kind->short_of = ha_tenant_short_of(kind->tenant.sched, refused);
            kind->message =
                ha_sched_message(&f->arena, kind->tenant.sched, refused, NULL);
            continue;
        }
        tell_others(f, kind, member->seat);
        kind->n_placed++;
        f->n++;
    }
}

int ha_fleet_place(struct ha_fleet *f, uint32_t n_designs,
                   const struct ha_design *const *design, const uint32_t *n_wanted,
                   uint64_t seed, struct sim_err *err)
{
    uint64_t n = 0;
    int code = check_hosts(n_designs, design, err);

    memset(f, 0, sizeof(*f));
    if (code != 0) {
        return code;
    }
    sim_arena_init(&f->arena);
    f->n_nodes = design[0]->host.n_nodes;
    for (uint32_t i = 0; i < n_designs && code == 0; i++) {
        code = open_kind(f, design[i], n_wanted[i], err);
        n += n_wanted[i];
    }
    if (code != 0) {
        ha_fleet_release(f);
        return code;
    }
    f->member = sim_arena_calloc(&f->arena, n + 1, sizeof(*f->member));
    fill(f, seed);
    return 0;
}

void ha_fleet_release(struct ha_fleet *f)
{
    sim_arena_clear(&f->arena);
}

/* ---- the load of a host ---- */

static void add_usage(struct ha_node_usage *usage, const struct ha_sched_load *load)
{
    usage->amount[0] += load->amount[1];
    usage->amount[1] += load->amount[2];
    usage->amount[2] += load->amount[0];
}

/* What the fleet requests of each node, without the last virtual cluster of a kind. */
static const struct ha_node_usage *find_usage(struct ha_fleet *f, uint32_t kind)
{
    struct ha_node_usage *usage =
        sim_arena_calloc(&f->arena, f->n_nodes, sizeof(*usage));
    bool is_left_out = false;

    for (uint32_t m = f->n; m > 0; m--) {
        const struct ha_fleet_member *member = &f->member[m - 1];
        const struct ha_tenant *tenant = &f->kind[member->kind].tenant;

        if (member->kind == kind && !is_left_out) {
            is_left_out = true;
            continue;
        }
        for (uint32_t p = 0; p < tenant->objects.n_pods; p++) {
            const struct ha_sched_load load = ha_sched_pod_load(tenant->sched, p);

            add_usage(&usage[member->seat[p].node], &load);
        }
    }
    return usage;
}

void ha_fleet_unload(struct ha_design *design)
{
    for (uint32_t n = 0; n < design->host.n_nodes; n++) {
        struct ha_host_node *node = &design->host.node[n];

        node->object = node->bare != NULL ? node->bare : node->object;
        node->bare = NULL;
    }
}

void ha_fleet_load(struct ha_fleet *f, uint32_t kind, struct ha_design *design)
{
    ha_fleet_unload(design);
    if (f->n < 2) {
        return;
    }
    for (uint32_t n = 0; n < design->host.n_nodes; n++) {
        design->host.node[n].bare = design->host.node[n].object;
    }
    ha_host_add_usage(&design->arena, &design->host, find_usage(f, kind));
}

int ha_fleet_load_host(struct ha_design *design, struct sim_err *err)
{
    const struct ha_design *const designs[] = {design};
    const uint32_t n_wanted[] = {design->host.n_tenants};
    struct ha_fleet fleet;
    int code;

    if (design->host.n_tenants < 2 || design->owns_host) {
        return 0;
    }
    code = ha_fleet_place(&fleet, 1, designs, n_wanted, 1, err);
    if (code != 0) {
        return code;
    }
    if (fleet.n < design->host.n_tenants) {
        ha_design_warn(design, "the host has room for %u of its %u virtual clusters",
                       fleet.n, design->host.n_tenants);
    }
    ha_fleet_load(&fleet, 0, design);
    ha_fleet_release(&fleet);
    return 0;
}
