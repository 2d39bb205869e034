/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A node suits a pod if it fits the nodeSelector and the required node affinity, and if
 * the pod tolerates its taints. Whether the pod has room is for the scheduler to
 * say. */
#include "models/host/node_matcher.h"

#include <string.h>

#include "models/specs/selector.h"
#include "models/text/intern.h"
#include "models/text/short_list.h"
#include "models/text/tree_hash.h"

#define REQUIRED "requiredDuringSchedulingIgnoredDuringExecution"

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
static bool drop_places_of(struct ha_selector *s, struct ha_spec_reach *reach)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < s->n; i++) {
        const char *name = strrchr(s->item[i].key, '/');
        const bool is_node = strcmp(s->item[i].key, "metadata.name") == 0 ||
                             (name != NULL && strcmp(name, "/hostname") == 0);

        if (is_node && s->item[i].op == HA_OP_IN) {
            reach->lists_nodes = true;
            reach->names_nodes |= s->item[i].n_values == 1;
        }
        if (!is_node && (name == NULL || strcmp(name, "/zone") != 0)) {
            s->item[n++] = s->item[i];
        }
    }
    s->n = n;
    return n > 0;
}

/* Leaves out the demands for zones and nodes. Returns how they named nodes. */
static struct ha_spec_reach drop_places(struct demands *d)
{
    struct ha_spec_reach reach = {};

    (void)drop_places_of(&d->labels, &reach);
    for (uint32_t i = 0; i < d->terms.n; i++) {
        (void)drop_places_of(&d->terms.item[i].fields, &reach);
        d->terms.n = drop_places_of(&d->terms.item[i].labels, &reach) ? d->terms.n : 0;
    }
    return reach;
}

/* Returns what drop_places does, if `is_anywhere`. */
static struct ha_spec_reach mark_nodes(const struct ha_yaml *spec,
                                       const struct ha_host *host, bool is_anywhere,
                                       bool has_any_taint, bool *does)
{
    struct sim_arena arena;

    sim_arena_init(&arena);
    struct ha_yaml *any = ha_yaml_new_list(&arena);
    struct demands d = {.tolerations =
                            has_any_taint ? any : ha_yaml_get(spec, "tolerations")};
    const bool is_valid = read_demands(&arena, spec, &d, NULL) == 0;
    const struct ha_spec_reach reach =
        is_valid && is_anywhere ? drop_places(&d) : (struct ha_spec_reach){};

    ha_tree_set_text(&arena, ha_tree_add_map(&arena, any), "operator", "Exists");
    for (uint32_t n = 0; n < host->n_nodes + host->n_spares; n++) {
        does[n] = is_valid && meets(&arena, ha_host_node_at(host, n), &d);
    }
    sim_arena_clear(&arena);
    return reach;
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
    struct ha_spec_reach reach = mark_nodes(spec, host, true, false, may + n);

    (void)mark_nodes(spec, host, false, false, may);
    reach.may = may;
    reach.may_anywhere = may + n;
    reach.allows_all = memchr(may, false, n) == NULL;
    return reach;
}

uint64_t ha_spec_reach_id(const struct ha_yaml *spec)
{
    const uint64_t rules[] = {
        ha_fingerprint_tree(ha_yaml_get(spec, "nodeSelector")),
        ha_fingerprint_tree(ha_yaml_get(spec, "tolerations")),
        ha_fingerprint_tree(ha_yaml_at(spec, "affinity.nodeAffinity"))};

    return ha_fingerprint_bytes(rules, sizeof(rules));
}

int ha_spec_admits(struct sim_arena *arena, const struct ha_yaml *spec,
                   const struct ha_yaml *tolerations, const struct ha_host *host,
                   bool *does, struct sim_err *err)
{
    struct demands d = {.tolerations = tolerations};
    const int code = read_demands(arena, spec, &d, err);

    for (uint32_t n = 0; code == 0 && n < host->n_nodes + host->n_spares; n++) {
        does[n] = meets(arena, ha_host_node_at(host, n), &d);
    }
    return code;
}
