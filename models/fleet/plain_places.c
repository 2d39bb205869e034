/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Chooses a node for a plain pod: one that belongs to the load of the host, and not to
 * a design. The scheduler has no objects for these pods, because a dump can hold tens
 * of thousands. This file applies their rules, and the scheduler checks the requests
 * and scores the nodes.
 *
 * A pod that is only a part of a sum (`usage`) has no known rules. It stays in its
 * pool: on nodes with the taints and the fence (load_pools.h) of its own node. A Pod of
 * a dump tries that pool first, and then every node that its rules allow
 * (listed_pods.h).
 *
 * kube-scheduler prefers the emptiest node, and takes any of several equally good
 * ones. So do these pods. Nothing is packed, because no real cluster packs.
 *
 * If a usage names no number of pods, their size is made up, and must decide nothing.
 * So one that fits nowhere is cut to fill the gaps. Each part keeps the pod's ratio of
 * CPU to memory, because a node that lacks either is of no use to real pods. Beside
 * virtual clusters, whose pods have real sizes and need gaps, the pods stay whole.
 *
 * A pod that finds no node after a failure lacks room if a node that it may use is
 * full, or if a new node would take it, as a design's pod does. The new node is like
 * one that remains, or like the only one that has failed. Otherwise the pod waits, and
 * no nodes are bought for it. A pool that has no node left is too small.
 *
 * A failed zone still counts for a spread constraint, as in kube-scheduler. A failed
 * node does not, because it is assumed to be replaced.
 */
#include <math.h>
#include <string.h>

#include "models/fleet/fleet.h"
#include "models/host/listed_pods.h"
#include "models/host/node_edit.h"
#include "models/scheduler/moved_pods.h"
#include "models/text/shown_values.h"
#include "sim/check.h"

/* Pods are rounded to millicores, so a full node has up to this share of one resource
 * left. Any part may fill that, or else a load that fits exactly would not. */
#define SLIVER_FRAC 0.02

#define FULL_FRAC 0.9 /* Nodes with more requests than this are called full. */

/* A Pod of a dump that asks for a node, with the number of its peers in each zone. Its
 * peers are the pods that its anti-affinity or spread counts.
 * The numbers by node are in fleet->n_peers_on. */
struct asking {
    const struct ha_fleet_view *v;
    const struct ha_fleet_pod *pod;
    const struct ha_host_node *node;
    int64_t in_zone[HA_MOST_ZONES], least_in_zone, least_on_node;
};

/* Adds the running peers to the counts (`by` is 1), or takes them away again (-1). */
static void count_peers(struct asking *a, int by)
{
    const struct ha_fleet *f = a->v->fleet;
    const uint32_t group = a->pod->source->peers.group;

    for (uint32_t i = f->last_peer[group]; i > 0; i = f->other[i - 1].next_peer) {
        const struct ha_fleet_pod *peer = &f->other[i - 1];
        const uint32_t moved = a->v->moved_to != NULL ? a->v->moved_to[i - 1] : 0;

        if (moved == HA_FLEET_EVICTED) {
            continue;
        }
        const uint32_t node = moved > 0 ? moved - 1 : peer->node;

        f->n_peers_on[node] += by;
        a->in_zone[a->node[node].zone] += by;
        SIM_CHECK(f->n_peers_on[node] >= 0);
    }
}

/* Counts the peers, and finds the emptiest node and zone, from which a skew is
 * measured. The caller must end with count_peers(a, -1). */
static void begin(struct asking *a, const struct ha_fleet_view *v,
                  const struct ha_fleet_pod *pod)
{
    const struct ha_fleet *f = v->fleet;
    const struct ha_peer_rules *peers = &pod->source->peers;

    *a = (struct asking){v,   pod,       f->kind[0].growing->design->host.node,
                         {0}, INT32_MAX, INT32_MAX};
    count_peers(a, 1);
    if (peers->node_skew == 0 && peers->zone_skew == 0) {
        return;
    }
    int64_t floor_in_zone = INT32_MAX; /* No zone has fewer, so the search can stop. */

    for (uint32_t z = 0; z < f->kind[0].growing->design->host.n_zones; z++) {
        floor_in_zone = a->in_zone[z] < floor_in_zone ? a->in_zone[z] : floor_in_zone;
    }
    for (uint32_t n = 0;
         n < f->n_nodes && (a->least_on_node > 0 || a->least_in_zone > floor_in_zone);
         n++) {
        const int64_t in_zone = a->in_zone[a->node[n].zone];

        if (!pod->source->reach.may[n] ||
            (in_zone >= a->least_in_zone && f->n_peers_on[n] >= a->least_on_node)) {
            continue;
        }
        const bool is_open =
            ha_sched_is_open(v->sched, v->state, n, HA_SCHED_ANY_CLASS);

        if (is_open && f->n_peers_on[n] < a->least_on_node) {
            a->least_on_node = f->n_peers_on[n];
        }
        if ((is_open || !peers->skips_lost_zones) && in_zone < a->least_in_zone) {
            a->least_in_zone = in_zone;
        }
    }
}

/* May the pod run on a node like this one, in its zone? */
static bool allows_kind(const struct asking *a, uint32_t n)
{
    const struct ha_other_pod *source = a->pod->source;
    const struct ha_peer_rules *peers = &source->peers;
    const uint32_t origin = a->v->fleet->origin[n];
    const uint32_t zone = a->node[n].zone;

    return source->reach.may[origin] &&
           (source->tie != HA_TIED_TO_ZONE || source->zone < 0 ||
            zone == (uint32_t)source->zone) &&
           (source->tie != HA_TIED_TO_NODE || source->node < 0 ||
            n == (uint32_t)source->node) &&
           (!peers->is_one_per_zone || a->in_zone[zone] == 0) &&
           (peers->zone_skew == 0 ||
            a->in_zone[zone] - a->least_in_zone < peers->zone_skew);
}

/* May the pod run on this very node, beside the peers that it has? */
static bool allows(const void *context, uint32_t n)
{
    const struct asking *a = context;
    const struct ha_peer_rules *peers = &a->pod->source->peers;
    const int64_t n_on = a->v->fleet->n_peers_on[n];

    return allows_kind(a, n) && (!peers->is_one_per_node || n_on == 0) &&
           (peers->node_skew == 0 || n_on - a->least_on_node < peers->node_skew);
}

/* The pool of a pod. The workloads of virtual clusters use all untainted nodes, and so
 * do the pods of a node that is not Ready, whose taints say nothing of its pool. */
static uint32_t own_class(const struct ha_fleet *f, const struct ha_fleet_pod *pod)
{
    if (pod->member != HA_SCHED_NONE ||
        (pod->node < f->n_nodes && ha_fleet_is_down(f, pod->node))) {
        return HA_SCHED_UNTAINTED;
    }
    return ha_sched_taint_class(f->kind[0].growing->sched, pod->node);
}

static bool may_cut(const struct ha_fleet *f, const struct ha_fleet_pod *pod)
{
    return f->is_plain && ha_fleet_is_made_up(pod);
}

/* What a pod is short of if its rules allow it no node at all. */
static const char *name_rule(const struct ha_fleet_view *v,
                             const struct ha_other_pod *pod)
{
    bool has_match = false;

    for (uint32_t n = 0; n < v->fleet->n_nodes && !has_match; n++) {
        has_match = pod->reach.may[n] &&
                    ha_sched_is_open(v->sched, v->state, n, HA_SCHED_ANY_CLASS);
    }
    if (!has_match) {
        return HA_SHORT_OF_MATCHES;
    }
    if (pod->peers.is_one_per_node) {
        return pod->peers.has_host_port ? HA_SHORT_OF_HOST_PORTS
                                        : HA_SHORT_OF_ANTI_AFFINITY;
    }
    if (pod->tie != HA_UNTIED) {
        return HA_SHORT_OF_VOLUME_ZONE;
    }
    return pod->peers.zone_skew > 0 ? HA_SHORT_OF_SPREAD : HA_SHORT_OF_MATCHES;
}

/* Most pods have no rule but their selectors, and many may use every node. */
static bool selects(const void *context, uint32_t n)
{
    const struct asking *a = context;

    return a->pod->source->reach.may[a->v->fleet->origin[n]];
}

/* Returns the nodes of a class that a pod's rules allow. Only a pod with rules needs
 * the counts of `a`. The caller must end with close_scope. */
static struct ha_sched_scope open_scope(struct asking *a, const struct ha_fleet_view *v,
                                        const struct ha_fleet_pod *pod, uint32_t class)
{
    const struct ha_other_pod *source = ha_rules_of(pod);
    struct ha_sched_scope scope = {class, NULL, a};

    a->v = v;
    a->pod = pod;
    if (source != NULL && (source->tie != HA_UNTIED || source->peers.group != 0)) {
        begin(a, v, pod);
        scope.allows = allows;
    } else if (source != NULL && !source->reach.allows_all) {
        scope.allows = selects;
    }
    return scope;
}

static void close_scope(struct asking *a, const struct ha_sched_scope *scope)
{
    if (scope->allows == allows) {
        count_peers(a, -1);
    }
}

int32_t ha_fleet_find_node(const struct ha_fleet_view *v,
                           const struct ha_fleet_pod *pod, struct ha_refusal *why)
{
    const uint32_t class = own_class(v->fleet, pod);
    const uint64_t draw = ha_tenant_next(&(uint64_t){~pod->seed});
    struct asking a;
    struct ha_sched_scope scope = open_scope(&a, v, pod, class);
    int32_t node = ha_sched_place_load(v->sched, v->state, pod->load, &scope, draw);

    if (node == HA_SCHED_NONE && pod->source != NULL) {
        scope.taint_class = HA_SCHED_ANY_CLASS;
        if (!ha_sched_class_has_all(v->sched, class)) {
            node = ha_sched_place_load(v->sched, v->state, pod->load, &scope, draw);
        }
    }
    if (node == HA_SCHED_NONE && why != NULL) {
        *why = ha_plain_refusal(v->sched, &v->fleet->arena, v->state, pod->load, &scope,
                                may_cut(v->fleet, pod));
        if (pod->source != NULL && strcmp(why->short_of, HA_SHORT_OF_MATCHES) == 0) {
            why->short_of = name_rule(v, pod->source);
        }
    }
    close_scope(&a, &scope);
    return node;
}

/* ---- a pod without a node ---- */

/* Of a usage, only pods whose number is known take a slot. */
bool ha_fleet_is_made_up(const struct ha_fleet_pod *pod)
{
    return pod->source == NULL && pod->load->amount[0] == 0;
}

struct ha_fleet_pod ha_fleet_resized(struct ha_fleet *f, struct ha_fleet_pod pod,
                                     int64_t mcpu, int64_t bytes)
{
    struct ha_sched_load *load = sim_arena_alloc(&f->arena, sizeof(*load));

    SIM_CHECK(pod.source == NULL && mcpu >= 0 && bytes >= 0);
    *load = (struct ha_sched_load){.amount = {pod.load->amount[0], mcpu, bytes},
                                   .scored = {mcpu, bytes}};
    pod.load = load;
    return pod;
}

/* Writes the CPU and memory that node n can take of a pod's requests to `taken`. */
static void measure_gap(const struct ha_fleet_view *v, uint32_t n, const int64_t *asked,
                        int64_t *taken)
{
    double gap[2];
    double sliver[2];
    double frac = 1;

    for (enum ha_sched_resource r = 0; r <= HA_SCHED_OF_MEMORY; r++) {
        const struct ha_sched_share s = ha_sched_share_of(v->sched, v->state, r, n, 1);

        gap[r] = fmax((double)(s.all - s.used), 0);
        sliver[r] = SLIVER_FRAC * (double)s.all;
        frac = asked[r] > 0 ? fmin(frac, gap[r] / (double)asked[r]) : frac;
    }
    for (int r = 0; r < 2; r++) {
        const double part = frac * (double)asked[r];

        taken[r] =
            llround(gap[r] - part < sliver[r] ? fmin(gap[r], (double)asked[r]) : part);
    }
}

/* Once a pod has been cut, its pool has only gaps left. The later pods then fill these
 * one after the other, so that none of them has to look at all nodes. */
int32_t ha_fleet_find_room(const struct ha_fleet_view *v, struct ha_fleet_pod *pod,
                           struct ha_gaps *gaps)
{
    const uint32_t class = own_class(v->fleet, pod);
    const uint32_t n_nodes = may_cut(v->fleet, pod) ? ha_sched_n_nodes(v->sched) : 0;
    const int64_t *asked = pod->load->scored;
    uint32_t *last = &gaps->last[class % HA_GAP_CLASSES];
    const int32_t best =
        n_nodes > 0 && *last > 0 ? HA_SCHED_NONE : ha_fleet_find_node(v, pod, NULL);
    const uint32_t n_tried =
        class < HA_GAP_CLASSES && gaps->is_only[class] ? n_nodes > 0 : n_nodes;
    int64_t taken[2];

    for (uint32_t i = 0; i < n_tried && best == HA_SCHED_NONE; i++) {
        const uint32_t n = (*last + i) % n_nodes;

        if (!ha_sched_is_open(v->sched, v->state, n, class)) {
            continue;
        }
        if (ha_sched_load_lacks(v->sched, v->state, n, pod->load) ==
            HA_SCHED_N_RESOURCES) {
            *last = n_nodes + n;
            return (int32_t)n;
        }
        measure_gap(v, n, asked, taken);
        if (taken[0] + taken[1] > 0) {
            gaps->part = ha_fleet_resized(v->fleet, *pod, taken[0], taken[1]);
            gaps->part.node = n;
            *pod = ha_fleet_resized(v->fleet, *pod, asked[0] - taken[0],
                                    asked[1] - taken[1]);
            *last = n + 1;
            return HA_FLEET_CUT;
        }
    }
    return best;
}

/* Only the scheduler of a pod's own design knows its devices. */
static const struct ha_tenant *tenant_for(const struct ha_fleet *f,
                                          const struct ha_fleet_pod *pod)
{
    return pod->pod != HA_SCHED_NONE ? ha_fleet_tenant_of(f, pod) : f->kind[0].growing;
}

const struct ha_spec_reach *ha_fleet_reach(struct ha_fleet *f,
                                           const struct ha_fleet_pod *pod)
{
    const struct ha_tenant *t = ha_fleet_tenant_of(f, pod);
    const struct ha_workload *w = t->rendered.pod[pod->pod].workload;
    struct ha_spec_reach *reach = &f->kind[f->member[pod->member].kind].reach[w->index];

    if (reach->may == NULL) {
        *reach = ha_spec_reach(&f->arena, ha_yaml_get(w->pod_template, "spec"),
                               &t->design->host);
    }
    return reach;
}

bool ha_fleet_may_use(struct ha_fleet *f, const struct ha_fleet_pod *pod, uint32_t node)
{
    const struct ha_tenant *t = tenant_for(f, pod);

    if (!ha_sched_could_hold(t->sched, node, pod->load)) {
        return false;
    }
    if (pod->source != NULL) {
        return pod->source->reach.may_anywhere[f->origin[node]];
    }
    if (pod->pod == HA_SCHED_NONE) {
        return ha_sched_is_in_class(t->sched, node, own_class(f, pod));
    }
    return ha_fleet_reach(f, pod)->may_anywhere[node];
}

/* Is node n open to a pod, even if it is too small for it? */
static bool is_selected(const struct ha_fleet_view *v, struct ha_fleet_pod pod,
                        uint32_t n)
{
    static const struct ha_sched_load nothing;

    pod.load = &nothing;
    return ha_sched_is_open(v->sched, v->state, n, HA_SCHED_ANY_CLASS) &&
           ha_fleet_may_use(v->fleet, &pod, n);
}

/* Returns what the closest node lacks if a pod is too large for all that it may use,
 * with only their DaemonSets on them. Otherwise it returns NULL. */
static const char *name_misfit(const struct ha_fleet_view *v,
                               const struct ha_fleet_pod *pod)
{
    const struct ha_tenant *t = tenant_for(v->fleet, pod);
    struct ha_closest_node closest = {};

    for (uint32_t n = 0; n < ha_sched_n_nodes(v->sched) && !may_cut(v->fleet, pod);
         n++) {
        if (is_selected(v, *pod, n)) {
            ha_closest_add(&closest, t->sched, n, pod->load,
                           t->design->host.margin_frac);
        }
    }
    return closest.short_of;
}

/* Returns the share of node n above which it counts as full for a pod. Whoever types a
 * large pod checks the count against the sum of the requests, so all of it counts. */
static double full_frac(const struct ha_fleet *f, const struct ha_fleet_pod *pod,
                        uint32_t n)
{
    const bool is_typed = pod->source != NULL && pod->source->arrival != HA_POD_STAYS;

    return is_typed && ha_fleet_is_large_for(f, pod->load, f->origin[n]) ? 1
                                                                         : FULL_FRAC;
}

bool ha_fleet_finds_no_gap(const struct ha_fleet_view *v,
                           const struct ha_fleet_pod *pod, const int64_t *asked)
{
    double spare[] = {-(double)asked[0], -(double)asked[1]};

    for (uint32_t n = 0; n < ha_sched_n_nodes(v->sched); n++) {
        if (!ha_sched_is_open(v->sched, v->state, n, HA_SCHED_ANY_CLASS) ||
            !ha_fleet_may_use(v->fleet, pod, n)) {
            continue;
        }
        /* With room here, a rule keeps it out; or else it lacks a slot or a device. */
        if (ha_sched_load_lacks(v->sched, v->state, n, pod->load) >
            HA_SCHED_OF_MEMORY) {
            return false;
        }
        for (enum ha_sched_resource r = 0; r <= HA_SCHED_OF_MEMORY; r++) {
            const struct ha_sched_share share =
                ha_sched_share_of(v->sched, v->state, r, n, 1);

            spare[r] +=
                full_frac(v->fleet, pod, n) * (double)share.all - (double)share.used;
        }
    }
    return spare[0] > 0 && spare[1] > 0 && name_misfit(v, pod) == NULL;
}

const char *ha_fleet_name_shortage(const struct ha_fleet_view *v,
                                   const struct ha_fleet_pod *pod, const int64_t *asked,
                                   const char *short_of)
{
    const char *misfit = short_of != NULL ? name_misfit(v, pod) : NULL;
    int64_t spare[] = {-asked[0], -asked[1]};

    if (misfit != NULL) {
        return misfit;
    }
    if (short_of == NULL || !ha_is_among(short_of, "cpu|memory")) {
        return short_of;
    }
    for (uint32_t n = 0; n < ha_sched_n_nodes(v->sched); n++) {
        if (!is_selected(v, *pod, n)) {
            continue;
        }
        for (enum ha_sched_resource r = 0; r <= HA_SCHED_OF_MEMORY; r++) {
            const struct ha_sched_share share =
                ha_sched_share_of(v->sched, v->state, r, n, 1);

            spare[r] += share.all - share.used;
        }
    }
    if ((spare[0] < 0) == (spare[1] < 0)) {
        return short_of;
    }
    return ha_short_of_resource[spare[0] < 0 ? HA_SCHED_OF_CPU : HA_SCHED_OF_MEMORY];
}

/* What the volume of a pod, or its kind of workload, ties it to. */
static enum ha_tie tie_of(const struct ha_fleet *f, const struct ha_fleet_pod *pod)
{
    if (pod->pod == HA_SCHED_NONE) {
        return pod->source != NULL ? pod->source->tie : HA_UNTIED;
    }
    const struct ha_tenant *t = ha_fleet_tenant_of(f, pod);
    const struct ha_rendered_pod *own = &t->rendered.pod[pod->pod];
    const enum ha_sched_binding binding = own->claim != NULL
                                              ? ha_tenant_binding(t, (uint32_t)pod->pod)
                                              : HA_SCHED_ANYWHERE;

    if (binding == HA_SCHED_ON_NODE || own->workload->node != NULL) {
        return HA_TIED_TO_NODE;
    }
    return binding == HA_SCHED_IN_ZONE ? HA_TIED_TO_ZONE : HA_UNTIED;
}

bool ha_fleet_is_tied_to_node(const struct ha_fleet *f, const struct ha_fleet_pod *pod)
{
    return tie_of(f, pod) == HA_TIED_TO_NODE;
}

bool ha_fleet_is_stranded(const struct ha_fleet_view *v, const struct ha_fleet_pod *pod,
                          bool is_zone)
{
    for (uint32_t n = 0; n < ha_sched_n_nodes(v->sched); n++) {
        if (ha_sched_is_open(v->sched, v->state, n, HA_SCHED_ANY_CLASS) &&
            ha_fleet_may_use(v->fleet, pod, n)) {
            return false;
        }
    }
    return tie_of(v->fleet, pod) < (is_zone ? HA_TIED_TO_ZONE : HA_TIED_TO_NODE);
}

bool ha_fleet_is_copied(const struct ha_fleet *f, uint32_t n)
{
    const struct ha_host_node *node = &f->kind[0].growing->design->host.node[n];

    return node->is_worker || !ha_node_is_control_plane(node->object);
}

bool ha_fleet_lacks_room(const struct ha_fleet_view *v, const struct ha_fleet_pod *pod,
                         bool is_zone, uint32_t failed)
{
    bool is_allowed = false;
    struct asking a;

    if (ha_fleet_needs_control_plane(v->fleet, pod)) {
        return false;
    }
    if (pod->source == NULL) {
        return true;
    }
    if (pod->source->tie == HA_TIED_TO_NODE) {
        return false;
    }
    const struct ha_peer_rules *peers = &pod->source->peers;

    begin(&a, v, pod);
    for (uint32_t n = 0; n < v->fleet->n_nodes && !is_allowed; n++) {
        const bool is_open =
            ha_sched_is_open(v->sched, v->state, n, HA_SCHED_ANY_CLASS);

        if ((!is_open && n != failed) || !allows_kind(&a, n) ||
            !ha_sched_could_hold(v->sched, n, pod->load)) {
            continue;
        }
        const bool is_full =
            is_open && (!peers->is_one_per_node || v->fleet->n_peers_on[n] == 0);

        is_allowed = is_full || (!pod->source->reach.lists_nodes &&
                                 ha_fleet_is_copied(v->fleet, n));
    }
    count_peers(&a, -1);
    return is_allowed || ha_fleet_is_stranded(v, pod, is_zone);
}

/* Does no worker accept this part of the usage? */
static bool is_aside(const struct ha_fleet *f, const struct ha_fleet_pod *pod)
{
    const struct ha_tenant *t = f->kind[0].growing;
    const struct ha_host_node *node = t->design->host.node;

    for (uint32_t n = 0; n < f->n_nodes; n++) {
        if (node[n].is_worker && ha_sched_is_in_class(t->sched, n, own_class(f, pod))) {
            return false;
        }
    }
    return true;
}

bool ha_fleet_needs_control_plane(const struct ha_fleet *f,
                                  const struct ha_fleet_pod *pod)
{
    const struct ha_host_node *node = &f->kind[0].growing->design->host.node[pod->node];

    if (pod->source != NULL) {
        return pod->source->needs_control_plane;
    }
    if (pod->pod == HA_SCHED_NONE) {
        /* The cheapest tests come first, because this runs for every pod. */
        return pod->member == HA_SCHED_NONE && !node->is_worker &&
               ha_node_is_control_plane(node->object) && is_aside(f, pod);
    }
    if (!ha_node_is_control_plane(node->object)) {
        return false;
    }
    const struct ha_tenant *t = ha_fleet_tenant_of(f, pod);

    return ha_spec_needs_control_plane(
        ha_yaml_get(t->rendered.pod[pod->pod].workload->pod_template, "spec"),
        &t->design->host);
}

void ha_fleet_visit_allowed(const struct ha_fleet_view *v,
                            const struct ha_fleet_pod *pod,
                            bool (*visit)(void *context, uint32_t node), void *context)
{
    struct asking a;
    const struct ha_sched_scope scope = open_scope(&a, v, pod, HA_SCHED_ANY_CLASS);

    SIM_CHECK(pod->source != NULL);
    for (uint32_t n = 0; n < ha_sched_n_nodes(v->sched); n++) {
        if (ha_sched_is_in_scope(v->sched, v->state, n, &scope) && !visit(context, n)) {
            break;
        }
    }
    close_scope(&a, &scope);
}
