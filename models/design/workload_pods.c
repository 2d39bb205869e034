/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A DaemonSet wants a pod on each node that fits its nodeSelector and its required node
 * affinity, and whose taints it tolerates. Whether the pod has room there is for the
 * scheduler to say.
 *
 * Sources: k8s pkg/controller/daemon (NodeShouldRunDaemonPod, and
 * AddOrUpdateDaemonPodTolerations); argo-rollouts docs/features/specification.md.
 */
#include "models/design/workload_pods.h"

#include <string.h>

#include "models/design/fingerprint.h"
#include "models/design/host.h"
#include "models/design/selector.h"
#include "models/text/short_list.h"

#define REQUIRED "requiredDuringSchedulingIgnoredDuringExecution"

bool ha_workload_is_static(const struct ha_workload *w)
{
    return w->node != NULL && !w->is_daemonset;
}

uint32_t ha_daemonset_n_nodes(const struct ha_workload *w)
{
    uint32_t n = 0;

    while (w->node[n] != NULL) {
        n++;
    }
    return n;
}

static bool is_second(const struct ha_workload *w, uint32_t ordinal)
{
    return w->is_daemonset && ordinal >= w->replicas &&
           ordinal >= ha_daemonset_n_nodes(w);
}

const char *ha_workload_pod_node(const struct ha_workload *w, uint32_t ordinal)
{
    if (w->node == NULL) {
        return NULL;
    }
    return w->node[is_second(w, ordinal) ? ordinal - ha_daemonset_n_nodes(w) : ordinal];
}

const char *ha_workload_pod_name(struct sim_arena *arena, const struct ha_workload *w,
                                 uint32_t ordinal)
{
    if (w->node == NULL) {
        return sim_arena_printf(arena, "%s-%u", w->name, ordinal);
    }
    return sim_arena_printf(arena, "%s-%s%s", w->name, ha_workload_pod_node(w, ordinal),
                            is_second(w, ordinal) ? "-surge" : "");
}

const struct ha_bound_volume *ha_workload_bound_volume(const struct ha_workload *w,
                                                       uint32_t ordinal)
{
    return w->bound != NULL && ordinal < w->replicas && w->bound[ordinal].claim != NULL
               ? &w->bound[ordinal]
               : NULL;
}

bool ha_has_local_volume(const struct ha_host *host, const struct ha_workload *w)
{
    const struct ha_storage_class *class =
        w->has_volume ? ha_host_class(host, w->storage_class) : NULL;

    return class != NULL && class->provisioner == HA_STORAGE_LOCAL;
}

bool ha_drains_surge(const struct ha_design *design)
{
    bool surges = design->host.drain_surges;

    for (uint32_t w = 0; w < design->n_workloads; w++) { /* as in kube_plan.c */
        surges = surges && !ha_has_local_volume(&design->host, design->workload[w]);
    }
    return surges;
}

bool ha_design_binds_node(const struct ha_design *design, const char *node)
{
    for (uint32_t k = 0; k < design->n_workloads; k++) {
        const struct ha_workload *w = design->workload[k];

        for (uint32_t i = 0; w->bound != NULL && i < w->replicas; i++) {
            for (uint32_t n = 0; n < w->bound[i].n_nodes; n++) {
                if (strcmp(w->bound[i].node[n], node) == 0) {
                    return true;
                }
            }
        }
    }
    return false;
}

/* The two built-in classes: k8s pkg/apis/scheduling/types.go. */
int32_t ha_workload_priority(const struct ha_workload *w)
{
    const char *name = ha_yaml_text_at(w->pod_template, "spec.priorityClassName");
    int64_t written;

    if (w->priority.is_known) {
        return w->priority.value;
    }
    if (ha_yaml_int(ha_yaml_at(w->pod_template, "spec.priority"), &written)) {
        return (int32_t)written;
    }
    if (strcmp(name, "system-node-critical") == 0) {
        return 2000001000;
    }
    if (strcmp(name, "system-cluster-critical") == 0) {
        return 2000000000;
    }
    return w->priority.ordinary + (name[0] != '\0' ? HA_GUESSED_PRIORITY : 0);
}

/* ---- revisions ---- */

static bool lists_key(const struct ha_yaml *rules, const char *path, const char *key)
{
    for (uint32_t i = 0; i < ha_yaml_count(rules); i++) {
        const struct ha_yaml *keys = ha_yaml_at(rules->item[i], path);

        for (uint32_t k = 0; k < ha_yaml_count(keys); k++) {
            if (strcmp(ha_yaml_text(keys->item[k], ""), key) == 0) {
                return true;
            }
        }
    }
    return false;
}

static bool is_used(const struct ha_workload *w, const char *key)
{
    const struct ha_yaml *spec = ha_yaml_get(w->pod_template, "spec");
    const struct ha_yaml *apart = ha_yaml_at(spec, "affinity.podAntiAffinity");

    return lists_key(ha_yaml_get(spec, "topologySpreadConstraints"), "matchLabelKeys",
                     key) ||
           lists_key(ha_yaml_get(apart, REQUIRED), "matchLabelKeys", key) ||
           lists_key(
               ha_yaml_get(apart, "preferredDuringSchedulingIgnoredDuringExecution"),
               "podAffinityTerm.matchLabelKeys", key);
}

/* Without a written constraint, the scheduler spreads the pods that their ReplicaSet
 * selects, and that selector has the hash (k8s pkg/scheduler/framework/plugins/helper,
 * DefaultSelector). Pods that a vCluster syncs have no ReplicaSet on the host. */
static bool has_default_spread(const struct ha_workload *w)
{
    return w->replicas > 1 && w->synced_by == NULL &&
           ha_yaml_count(
               ha_yaml_at(w->pod_template, "spec.topologySpreadConstraints")) == 0;
}

const char *ha_workload_revision(struct sim_arena *arena, const struct ha_workload *w,
                                 uint32_t ordinal)
{
    const bool is_later =
        ordinal >= 2 * w->replicas && ha_workload_revision_key(w) != NULL;

    return sim_arena_printf(arena, "%s%u", is_later ? "b" : "a", w->index);
}

/* A Rollout may take its template from a Deployment. */
const char *ha_workload_revision_key(const struct ha_workload *w)
{
    const bool is_rollout = strcmp(ha_yaml_text_at(w->object, "kind"), "Rollout") == 0;

    if (w->is_statefulset || w->is_daemonset) {
        return NULL;
    }
    if (is_used(w, HA_ROLLOUT_HASH)) {
        return HA_ROLLOUT_HASH;
    }
    if (has_default_spread(w)) {
        return is_rollout ? HA_ROLLOUT_HASH : HA_DEPLOYMENT_HASH;
    }
    return !is_rollout && is_used(w, HA_DEPLOYMENT_HASH) ? HA_DEPLOYMENT_HASH : NULL;
}

/* ---- DaemonSets ---- */

struct ha_yaml *ha_daemonset_tolerations(struct sim_arena *arena,
                                         const struct ha_workload *w)
{
    static const char *const added[][2] = {
        {"not-ready", "NoExecute"},      {"unreachable", "NoExecute"},
        {"disk-pressure", "NoSchedule"}, {"memory-pressure", "NoSchedule"},
        {"pid-pressure", "NoSchedule"},  {"unschedulable", "NoSchedule"}};
    const struct ha_yaml *given = ha_yaml_at(w->pod_template, "spec.tolerations");
    struct ha_yaml *list = ha_yaml_new_list(arena);

    for (size_t i = 0; i < sizeof(added) / sizeof(added[0]); i++) {
        struct ha_yaml *item = ha_tree_add_map(arena, list);

        ha_tree_set_text(arena, item, "key",
                         sim_arena_printf(arena, "node.kubernetes.io/%s", added[i][0]));
        ha_tree_set_text(arena, item, "operator", "Exists");
        ha_tree_set_text(arena, item, "effect", added[i][1]);
    }
    for (uint32_t i = 0; i < ha_yaml_count(given); i++) {
        ha_yaml_append(arena, list, given->item[i]);
    }
    return list;
}

static bool is_empty_or_equal(const struct ha_yaml *toleration,
                              const struct ha_yaml *taint, const char *key)
{
    const char *text = ha_yaml_text_at(toleration, key);

    return text[0] == '\0' || strcmp(text, ha_yaml_text_at(taint, key)) == 0;
}

static bool tolerates(const struct ha_yaml *list, const struct ha_yaml *taint)
{
    bool does = strcmp(ha_yaml_text_at(taint, "effect"), "PreferNoSchedule") == 0;

    for (uint32_t i = 0; i < ha_yaml_count(list) && !does; i++) {
        const struct ha_yaml *item = list->item[i];

        does = is_empty_or_equal(item, taint, "key") &&
               is_empty_or_equal(item, taint, "effect") &&
               (strcmp(ha_yaml_text_at(item, "operator"), "Exists") == 0 ||
                strcmp(ha_yaml_text_at(item, "value"),
                       ha_yaml_text_at(taint, "value")) == 0);
    }
    return does;
}

/* What a template asks of a node. */
struct demands {
    struct ha_selector labels;
    struct ha_node_terms terms; /* none: any node */
    const struct ha_yaml *tolerations;
};

static bool meets(struct sim_arena *arena, const struct ha_host_node *node,
                  const struct demands *d)
{
    const struct ha_yaml *taints = ha_yaml_at(node->object, "spec.taints");
    struct ha_labels labels = {0, NULL};
    bool does =
        d->labels.n + d->terms.n == 0 ||
        (ha_labels_read(arena, ha_yaml_at(node->object, "metadata.labels"), &labels,
                        NULL) == 0 &&
         ha_selector_matches(&d->labels, &labels) &&
         (d->terms.n == 0 || ha_node_terms_match(&d->terms, &labels, node->name)));

    for (uint32_t i = 0; i < ha_yaml_count(taints); i++) {
        does = does && tolerates(d->tolerations, taints->item[i]);
    }
    return does;
}

static int read_demands(struct sim_arena *arena, const struct ha_yaml *spec,
                        struct demands *d, struct sim_err *err)
{
    const struct ha_yaml *terms =
        ha_yaml_at(spec, "affinity.nodeAffinity." REQUIRED ".nodeSelectorTerms");
    struct ha_labels labels = {0, NULL};
    int code = ha_labels_read(arena, ha_yaml_get(spec, "nodeSelector"), &labels, err);

    code = code != 0 ? code : ha_node_terms_read(arena, terms, false, &d->terms, err);
    if (code == 0) {
        ha_selector_add_labels(arena, &d->labels, &labels);
    }
    return code;
}

/* Returns whether a requirement is left. */
static bool drop_places_of(struct ha_selector *s, bool *names_nodes)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < s->n; i++) {
        const char *name = strrchr(s->item[i].key, '/');
        const bool is_node = strcmp(s->item[i].key, "metadata.name") == 0 ||
                             (name != NULL && strcmp(name, "/hostname") == 0);

        *names_nodes |=
            is_node && s->item[i].op == HA_OP_IN && s->item[i].n_values == 1;
        if (!is_node && (name == NULL || strcmp(name, "/zone") != 0)) {
            s->item[n++] = s->item[i];
        }
    }
    s->n = n;
    return n > 0;
}

/* Leaves out the demands for zones and nodes. Returns whether one named a node. */
static bool drop_places(struct demands *d)
{
    bool names_nodes = false;

    (void)drop_places_of(&d->labels, &names_nodes);
    for (uint32_t i = 0; i < d->terms.n; i++) {
        (void)drop_places_of(&d->terms.item[i].fields, &names_nodes);
        d->terms.n =
            drop_places_of(&d->terms.item[i].labels, &names_nodes) ? d->terms.n : 0;
    }
    return names_nodes;
}

/* Returns what drop_places does, if `is_anywhere`. */
static bool mark_nodes(const struct ha_yaml *spec, const struct ha_host *host,
                       bool is_anywhere, bool has_any_taint, bool *does)
{
    struct sim_arena arena;

    sim_arena_init(&arena);
    struct ha_yaml *any = ha_yaml_new_list(&arena);
    struct demands d = {.tolerations =
                            has_any_taint ? any : ha_yaml_get(spec, "tolerations")};
    const bool is_valid = read_demands(&arena, spec, &d, NULL) == 0;
    const bool names_nodes = is_valid && is_anywhere && drop_places(&d);

    ha_tree_set_text(&arena, ha_tree_add_map(&arena, any), "operator", "Exists");
    for (uint32_t n = 0; n < host->n_nodes + host->n_spares; n++) {
        does[n] = is_valid && meets(&arena, ha_host_node_at(host, n), &d);
    }
    sim_arena_clear(&arena);
    return names_nodes;
}

const bool *ha_spec_nodes(struct sim_arena *arena, const struct ha_yaml *spec,
                          const struct ha_host *host)
{
    const uint32_t n = host->n_nodes + host->n_spares;
    bool *may = sim_arena_calloc(arena, n, sizeof(*may));

    (void)mark_nodes(spec, host, false, false, may);
    for (uint32_t i = 0; i < n; i++) {
        may[i] &=
            !ha_is_true_at(ha_host_node_at(host, i)->object, "spec.unschedulable");
    }
    return may;
}

struct ha_matcher {
    const struct ha_host *host;
    struct ha_intern rules; /* ha_spec_reach_id of the specs so far */
    const bool **may;       /* by rules; it has room up to the next power of two */
};

struct ha_matcher *ha_matcher_new(struct sim_arena *arena, const struct ha_host *host)
{
    struct ha_matcher *m = sim_arena_calloc(arena, 1, sizeof(*m));

    m->host = host;
    ha_intern_init(&m->rules, arena);
    return m;
}

const bool *ha_matcher_nodes(struct ha_matcher *m, const struct ha_yaml *spec)
{
    const uint64_t rules = ha_spec_reach_id(spec);
    const uint32_t n_known = m->rules.n;
    const uint32_t at = ha_intern(&m->rules, &rules, sizeof(rules));

    if (at < n_known) {
        return m->may[at];
    }
    m->may = ha_with_room(m->rules.arena, m->may, at, sizeof(*m->may));
    m->may[at] = ha_spec_nodes(m->rules.arena, spec, m->host);
    return m->may[at];
}

bool ha_matcher_is_mobile(struct ha_matcher *m, const struct ha_yaml *spec)
{
    const bool *may = ha_matcher_nodes(m, spec);
    const bool *is_plain = ha_matcher_nodes(m, NULL);

    for (uint32_t n = 0; may != is_plain && n < m->host->n_nodes; n++) {
        if (is_plain[n] && !may[n]) {
            return false;
        }
    }
    return true;
}

void ha_spec_selects(const struct ha_yaml *spec, const struct ha_host *host, bool *does)
{
    (void)mark_nodes(spec, host, true, true, does);
}

struct ha_spec_reach ha_spec_reach(struct sim_arena *arena, const struct ha_yaml *spec,
                                   const struct ha_host *host)
{
    const size_t n = host->n_nodes + host->n_spares;
    bool *may = sim_arena_calloc(arena, 2 * n, sizeof(*may));

    (void)mark_nodes(spec, host, false, false, may);
    return (struct ha_spec_reach){may, may + n,
                                  mark_nodes(spec, host, true, false, may + n)};
}

uint64_t ha_spec_reach_id(const struct ha_yaml *spec)
{
    const uint64_t rules[] = {
        ha_fingerprint_tree(ha_yaml_get(spec, "nodeSelector")),
        ha_fingerprint_tree(ha_yaml_get(spec, "tolerations")),
        ha_fingerprint_tree(ha_yaml_at(spec, "affinity.nodeAffinity"))};

    return ha_fingerprint_bytes(rules, sizeof(rules));
}

int ha_daemonset_find_nodes(struct sim_arena *arena, struct ha_workload *w,
                            const struct ha_host *host, struct sim_err *err)
{
    const char **name =
        sim_arena_calloc(arena, host->n_nodes + host->n_spares + 1, sizeof(*name));
    struct demands d = {.tolerations = ha_daemonset_tolerations(arena, w)};
    uint32_t n = 0;
    const int code = read_demands(arena, ha_yaml_get(w->pod_template, "spec"), &d, err);

    if (code != 0) {
        return code;
    }
    for (uint32_t i = 0; i < host->n_nodes; i++) {
        if (meets(arena, &host->node[i], &d)) {
            name[n++] = host->node[i].name;
        }
    }
    w->replicas = n;
    for (uint32_t i = 0; i < host->n_spares; i++) {
        if (meets(arena, &host->spare[i], &d)) {
            name[n++] = host->spare[i].name;
        }
    }
    w->node = name;
    return 0;
}
