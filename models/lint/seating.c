/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Lint runs for every design that is loaded, so this must be cheap on a host with
 * thousands of nodes. Of equal nodes, only as many are kept as the pods can use.
 */
#include "models/lint/seating.h"

#include <string.h>

#include "models/design/pods/label_checks.h"
#include "models/design/pods/workload_pods.h"
#include "models/kube/kube_plan.h"
#include "models/lint/lint_pods.h"
#include "models/scheduler/matches.h"
#include "models/specs/old_labels.h"
#include "sim/memory.h"

/* The nodes of the host, then those that an autoscaler can add. */
static void choose_nodes(struct ha_seating *s, const struct ha_host *from)
{
    struct ha_host *host = &s->design.host;
    uint32_t *n_added =
        sim_arena_calloc(&s->arena, from->n_groups + 1, sizeof(*n_added));
    uint32_t enough = HA_SCHED_LEVELS;
    uint32_t n_equal = 0;

    for (uint32_t w = 0; w < s->design.n_workloads; w++) {
        enough += s->design.workload[w]->replicas;
    }
    host->node = sim_arena_calloc(&s->arena, from->n_nodes + from->n_spares,
                                  sizeof(*host->node));
    host->n_nodes = host->n_spares = 0;
    for (uint32_t n = 0; n < from->n_nodes; n++) {
        n_equal = ha_host_repeats_node(from, n) ? n_equal + 1 : 0;
        if (n_equal < enough || ha_design_binds_node(&s->design, from->node[n].name)) {
            host->node[host->n_nodes++] = from->node[n];
        }
    }
    s->n_now = host->n_nodes;
    for (uint32_t n = 0; n < from->n_spares; n++) {
        const uint32_t g = from->spare[n].group;

        if (n_added[g] < enough &&
            from->group[g].count + n_added[g] < from->group[g].max) {
            host->node[host->n_nodes++] = from->spare[n];
            n_added[g]++;
        }
    }
}

/* A node that is only full now, or that waits for other pods, accepts the pod later.
 * One that lacks the label of a spread constraint never does. */
static bool is_accepted(const struct ha_seating *s,
                        const struct ha_sched_node_verdict *row)
{
    const struct ha_host *host = &s->design.host;

    return row->plugin == HA_SCHED_NONE || row->plugin == HA_SCHED_INTER_POD_AFFINITY ||
           (row->plugin == HA_SCHED_POD_TOPOLOGY_SPREAD && !row->is_unresolvable) ||
           (row->plugin == HA_SCHED_NODE_RESOURCES_FIT &&
            (host->load.is_known || host->n_tenants > 1));
}

/* A volume that exists can be replaced. A fix says so where it must be. */
static bool is_held(const struct ha_workload *w,
                    const struct ha_sched_node_verdict *row)
{
    return w->bound != NULL && (row->plugin == HA_SCHED_VOLUME_BINDING ||
                                row->plugin == HA_SCHED_VOLUME_ZONE);
}

/* Static pods and pods with volumes differ in the nodes that they can use. */
static const bool *find_nodes(struct ha_seating *s, const struct ha_workload *w)
{
    const uint32_t n_pods = w->node != NULL || w->has_volume ? w->replicas : 1;
    bool *accepts = sim_arena_calloc(&s->arena, s->design.host.n_nodes, sizeof(bool));

    for (uint32_t i = 0; i < n_pods && i < w->replicas; i++) {
        const struct ha_sched_verdict *v = ha_sched_place(
            s->tenant.sched, s->state, s->tenant.rendered.first[w->index] + i);

        for (uint32_t n = 0; v->pre_filter == HA_SCHED_NONE && n < v->n_nodes; n++) {
            accepts[n] =
                accepts[n] || is_accepted(s, &v->node[n]) || is_held(w, &v->node[n]);
        }
    }
    return accepts;
}

enum turn { WITH_VOLUME, ORDINARY, LAST, N_TURNS };

/* Pods with existing volumes have the least choice, so they come first. */
static enum turn turn_of(const struct ha_rendered_pod *p, uint32_t last)
{
    if (ha_workload_bound_volume(p->workload, p->ordinal) != NULL) {
        return WITH_VOLUME;
    }
    return (last >> p->workload->index & 1) != 0 ? LAST : ORDINARY;
}

/* A spread constraint may count nodes, zones or anything else. If it refuses a node
 * that has the capacity, the pod lacks nodes that it allows, and not always zones. */
static const char *short_of(const struct ha_sched *sched,
                            const struct ha_sched_verdict *refused)
{
    bool is_spread = false;
    bool is_full = false;

    for (uint32_t i = 0; refused->pre_filter == HA_SCHED_NONE && i < refused->n_nodes;
         i++) {
        is_spread |= refused->node[i].plugin == HA_SCHED_POD_TOPOLOGY_SPREAD;
        is_full |= refused->node[i].plugin == HA_SCHED_NODE_RESOURCES_FIT;
    }
    return is_spread && !is_full ? "nodes that its placement rules allow"
                                 : ha_tenant_short_of(sched, refused);
}

static void place_pods(struct ha_seating *s, uint32_t last)
{
    const struct ha_sched *sched = s->tenant.sched;
    const uint32_t n = s->tenant.rendered.n_pods;

    for (uint32_t i = 0; i < N_TURNS * n; i++) {
        const uint32_t pod = i % n;

        if (turn_of(&s->tenant.rendered.pod[pod], last) != i / n) {
            continue;
        }
        struct ha_sched_attempt attempt = ha_sched_try(sched, s->state, pod, false);

        if (attempt.node == HA_SCHED_NONE) {
            s->pending = (int32_t)pod;
            s->short_of = short_of(sched, &attempt.verdict);
            s->message = ha_sched_message(&s->arena, sched, &attempt.verdict, NULL);
            return;
        }
        ha_tenant_commit(&s->tenant, s->state, &attempt, 0);
        s->n_placed++;
    }
}

void ha_seating_open(struct ha_seating *s, const struct ha_design *design)
{
    ha_seating_open_in_order(s, design, 0);
}

void ha_seating_open_in_order(struct ha_seating *s, const struct ha_design *design,
                              uint32_t last)
{
    const struct ha_sched_options options = {.k8s_minor = design->host.k8s_minor};

    *s = (struct ha_seating){.design = *design, .pending = HA_SCHED_NONE};
    sim_arena_init(&s->arena);
    choose_nodes(s, &design->host);
    /* The model of the design reports why objects are refused. */
    s->is_known =
        ha_tenant_open(&s->tenant, &s->arena, &s->design, &options, NULL) == 0;
    if (!s->is_known) {
        return;
    }
    s->state = sim_arena_alloc(&s->arena, ha_sched_state_bytes(s->tenant.sched));
    ha_sched_state_init(s->tenant.sched, s->state);
    for (uint32_t w = 0; w < design->n_workloads; w++) {
        s->accepts[w] = find_nodes(s, design->workload[w]);
    }
    place_pods(s, last);
}

void ha_seating_release(struct ha_seating *s)
{
    sim_arena_clear(&s->arena);
}

void ha_seating_place_today(struct ha_seating *s)
{
    ha_sched_state_init(s->tenant.sched, s->state);
    for (uint32_t n = s->n_now; n < s->design.host.n_nodes; n++) {
        ha_sched_node_set(s->tenant.sched, s->state, n, 0);
    }
    s->n_placed = 0;
    place_pods(s, 0);
}

bool ha_seating_fits(const struct ha_design *design, bool with_spares)
{
    struct ha_design today = *design;
    struct ha_seating s;

    today.host.n_spares = with_spares ? design->host.n_spares : 0;
    ha_seating_open(&s, &today);
    ha_seating_release(&s);
    return s.pending == HA_SCHED_NONE;
}

const struct ha_kube_pod *ha_seating_pod(const struct ha_seating *s,
                                         const struct ha_workload *w)
{
    static const struct ha_kube_pod without_rules;

    return s->is_known && w->replicas > 0
               ? &s->tenant.objects.pod[s->tenant.rendered.first[w->index]]
               : &without_rules;
}

bool ha_seating_keeps_apart(const struct ha_seating *s, const struct ha_workload *w,
                            const struct ha_affinity_term *term)
{
    const struct ha_tenant *t = &s->tenant;

    for (uint32_t n = 0; n < s->design.host.n_nodes; n++) {
        if (s->accepts[w->index][n] && ha_labels_get(&t->objects.node[n].meta.labels,
                                                     term->topology_key) == NULL) {
            return false;
        }
    }
    for (uint32_t i = 0; i < w->replicas; i++) {
        if (!ha_sched_term_selects(t->sched, term, t->rendered.first[w->index] + i)) {
            return false;
        }
    }
    return true;
}

bool ha_seating_is_apart(const struct ha_seating *s, const struct ha_workload *w,
                         const char *key)
{
    const struct ha_affinity_terms terms = ha_seating_pod(s, w)->anti_affinity;

    for (uint32_t i = 0; i < terms.n; i++) {
        const char *own = ha_label_today(terms.item[i].topology_key);

        if ((key == NULL || strcmp(own, key) == 0) &&
            ha_seating_keeps_apart(s, w, &terms.item[i])) {
            return true;
        }
    }
    return false;
}

/* `n_nodes` has the count of each of n units. */
static void compare_units(struct ha_units *units, const uint32_t *n_nodes, uint32_t n)
{
    units->least_nodes = units->most_nodes;
    for (uint32_t u = 0; u < n; u++) {
        if (n_nodes[u] > 0 && n_nodes[u] < units->least_nodes) {
            units->least_nodes = n_nodes[u];
        }
    }
    for (uint32_t u = 0; u < n; u++) {
        units->n_larger += n_nodes[u] > units->least_nodes;
    }
}

static struct ha_units count_units(const struct ha_seating *s,
                                   const struct ha_workload *w, struct ha_level level,
                                   bool skips_spot)
{
    const struct ha_host *host = &s->design.host;
    const uint32_t n_all = ha_count_units(host, level);
    uint32_t *n_nodes = sim_alloc(n_all + 1, sizeof(*n_nodes));
    struct ha_units units = {};

    for (uint32_t n = 0; s->is_known && n < host->n_nodes; n++) {
        const uint32_t unit = ha_unit_of(host, level, n);
        const bool exists = n < s->n_now; /* The nodes that exist come first. */

        if (!s->accepts[w->index][n] ||
            (skips_spot && ha_kube_is_spot(host->node[n].object))) {
            continue;
        }
        if (unit == HA_NO_UNIT) {
            units.has_safe_node = true;
            continue;
        }
        units.n += n_nodes[unit] == 0;
        units.n_now += n_nodes[unit] == 0 && exists;
        units.n_nodes++;
        units.n_nodes_now += exists;
        if (++n_nodes[unit] > units.most_nodes) {
            units.most_nodes = n_nodes[unit];
        }
    }
    compare_units(&units, n_nodes, n_all);
    sim_free(n_nodes);
    return units;
}

struct ha_units ha_units_of(const struct ha_seating *s, const struct ha_workload *w,
                            struct ha_level level)
{
    return count_units(s, w, level, false);
}

struct ha_seats ha_seating_count(const struct ha_seating *s,
                                 const struct ha_workload *workload, bool skips_spot)
{
    const struct ha_units zones = count_units(s, workload, ha_zone_level, skips_spot);

    return (struct ha_seats){.n_nodes = zones.n_nodes,
                             .n_zones = zones.n,
                             .n_nodes_now = zones.n_nodes_now,
                             .n_most = zones.most_nodes,
                             .n_even = zones.least_nodes * zones.n + zones.n_larger};
}

/* A copy of the state, in which this pod has no node. */
static void *state_without(struct ha_seating *s, uint32_t pod)
{
    const size_t n_bytes = ha_sched_state_bytes(s->tenant.sched);
    void *state = memcpy(sim_arena_alloc(&s->arena, n_bytes), s->state, n_bytes);

    ha_sched_unbind(s->tenant.sched, state, pod);
    return state;
}

/* Do the hard rules in this list count the old pods against a new one? A rule with
 * matchLabelKeys does not. Of several, the one over nodes is the narrowest. */
static bool counts_old_pods(const struct ha_workload *w, const char *list)
{
    const struct ha_yaml *rules = ha_yaml_at(w->pod_template, list);
    const struct ha_yaml *narrowest = NULL;

    for (uint32_t i = 0; i < ha_yaml_count(rules); i++) {
        const char *mode = ha_yaml_text_at(rules->item[i], "whenUnsatisfiable");
        const char *key = ha_yaml_text_at(narrowest, "topologyKey");

        if (strcmp(mode, "ScheduleAnyway") != 0 &&
            strcmp(key, HA_LINT_NODE_LABEL) != 0) {
            narrowest = rules->item[i];
        }
    }
    return narrowest != NULL &&
           ha_yaml_count(ha_yaml_get(narrowest, "matchLabelKeys")) == 0;
}

bool ha_seating_repels_more(struct ha_seating *s, const struct ha_workload *w)
{
    const bool is_apart = counts_old_pods(w, "spec." HA_LINT_APART);
    const bool is_spread = counts_old_pods(w, "spec.topologySpreadConstraints");

    if (!s->is_known || s->pending != HA_SCHED_NONE || !(is_apart || is_spread)) {
        return false;
    }
    const struct ha_sched *sched = s->tenant.sched;
    const uint32_t pod = s->tenant.rendered.first[w->index];
    void *state = state_without(s, pod);

    ha_sched_add_copy(sched, state, pod,
                      (uint32_t)ha_sched_pod_node(sched, s->state, pod));
    const struct ha_sched_verdict *v = ha_sched_place(sched, state, pod);
    bool is_repelled = false;

    for (uint32_t n = 0; v->pre_filter == HA_SCHED_NONE && n < v->n_nodes; n++) {
        is_repelled |= is_apart && v->node[n].plugin == HA_SCHED_INTER_POD_AFFINITY;
        is_repelled |= is_spread && v->node[n].plugin == HA_SCHED_POD_TOPOLOGY_SPREAD;
    }
    return is_repelled && v->n_best == 0;
}

/* The Node object stays, as in a drain or in the first minutes after a failure. */
const char *ha_seating_lose(struct ha_seating *s, uint32_t pod)
{
    const struct ha_sched *sched = s->tenant.sched;
    const struct ha_workload *w = s->tenant.rendered.pod[pod].workload;
    const uint32_t node = (uint32_t)ha_sched_pod_node(sched, s->state, pod);

    if (w->node != NULL ||
        (w->has_volume && ha_tenant_binding(&s->tenant, pod) == HA_SCHED_ON_NODE)) {
        return NULL;
    }
    void *state = state_without(s, pod);

    ha_sched_node_set(sched, state, node,
                      ha_sched_node_flags(sched, state, node) | HA_SCHED_CORDON);
    const struct ha_sched_attempt attempt = ha_sched_try(sched, state, pod, false);

    return attempt.node == HA_SCHED_NONE ? short_of(sched, &attempt.verdict) : NULL;
}
