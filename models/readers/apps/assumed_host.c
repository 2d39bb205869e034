/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Manifests that run somewhere fit their cluster, so the assumed one is made to fit:
 *
 *   size     the nodes double until the largest pod fits beside what the kubelet keeps.
 *            They get its devices, such as GPUs
 *   labels   the first pool gets the labels that pods require. A label that contradicts
 *            them gets another pool
 *   zones    they take the names that pods require
 *
 * DaemonSets ask for nothing, since they may be meant for nodes that do not exist.
 * Neither does a pod that names one node or another operating system.
 */
#include "models/readers/apps/assumed_host.h"

#include <string.h>

#include "models/design/fields.h"
#include "models/design/pod_resources.h"
#include "models/readers/apps/app_objects.h"
#include "models/text/shown_values.h"

#define ZONE_LABELS "topology.kubernetes.io/zone|failure-domain.beta.kubernetes.io/zone"
#define OWN_LABELS  "kubernetes.io/hostname|kubernetes.io/os|beta.kubernetes.io/os"
#define TERMS                                                                          \
    "affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution."            \
    "nodeSelectorTerms"
#define USUAL_CPUS  4 /* as nodePools[].capacity in host_fields.def */
#define GIB_PER_CPU 4
#define MOST_CPUS   64 /* a larger request is rather a mistake in its unit */
#define MOST_POOLS  8

struct wishes {
    struct sim_arena *arena;
    int64_t n_cpus;
    struct ha_yaml *devices; /* map: the most of each, such as GPUs, that a pod needs */
    struct ha_yaml *labels;  /* a list with a map for each pool */
    struct ha_yaml *zones;   /* list */
    bool has_other_zone;
};

static bool is_among(const char *word, const char *words)
{
    return ha_piece_is((struct ha_piece){word, strlen(word)}, words);
}

static void wish_devices(struct wishes *w, const struct ha_yaml *spec)
{
    const struct ha_yaml *containers = ha_yaml_get(spec, "containers");

    for (uint32_t c = 0; c < ha_yaml_count(containers); c++) {
        const struct ha_yaml *all = ha_yaml_at(containers->item[c], "resources.limits");

        for (uint32_t i = 0; all != NULL && all->kind == HA_YAML_MAP && i < all->n;
             i++) {
            const char *key = all->entry[i].key;
            const int64_t n =
                strchr(key, '/') != NULL ? ha_pod_request(spec, key, 0) : 0;
            int64_t most = 0;

            (void)ha_yaml_int(ha_yaml_get(w->devices, key), &most);
            if (n > most) {
                ha_tree_set_plain(w->arena, w->devices, key,
                                  sim_arena_printf(w->arena, "%lld", (long long)n));
            }
        }
    }
}

/* The providers leave pods at least 97 % of the CPU and 78 % of the memory. */
static void wish_size(struct wishes *w, const struct ha_yaml *given)
{
    struct ha_yaml *spec = ha_yaml_share_map(w->arena, given);
    int64_t n = USUAL_CPUS;

    ha_pod_set_default_resources(w->arena, spec, NULL);

    const int64_t mcpu = ha_pod_request(spec, "cpu", 0);
    const int64_t mib = ha_pod_request(spec, "memory", 0) >> 20;

    while (n <= MOST_CPUS && (mcpu > n * 970 || mib > n * GIB_PER_CPU * 800)) {
        n *= 2;
    }
    w->n_cpus = n <= MOST_CPUS && n > w->n_cpus ? n : w->n_cpus;
    wish_devices(w, spec);
}

static void wish_zone(struct wishes *w, const char *name)
{
    for (uint32_t i = 0; i < w->zones->n; i++) {
        if (strcmp(w->zones->item[i]->text, name) == 0) {
            return;
        }
    }
    ha_yaml_append(w->arena, w->zones, ha_yaml_new_scalar(w->arena, name, false));
    w->has_other_zone = w->has_other_zone || !is_among(name, "a|b|c");
}

static void wish_label(struct wishes *w, struct ha_yaml *labels, const char *key,
                       const char *value)
{
    if (is_among(key, ZONE_LABELS)) {
        if (value[0] != '\0') {
            wish_zone(w, value);
        }
    } else if (key[0] != '\0' && !is_among(key, OWN_LABELS) &&
               !(strstr(key, "kubernetes.io/arch") != NULL &&
                 is_among(value, "amd64|"))) {
        ha_tree_set_text(w->arena, labels, key, value);
    }
}

/* Of several values of a label one is enough, but all zones are meant. */
static void wish_expression(struct wishes *w, struct ha_yaml *labels,
                            const struct ha_yaml *rule)
{
    const char *key = ha_yaml_text_at(rule, "key");
    const char *op = ha_yaml_text_at(rule, "operator");
    const struct ha_yaml *values = ha_yaml_get(rule, "values");
    const char *chosen = "";

    for (uint32_t i = 0; strcmp(op, "In") == 0 && i < ha_yaml_count(values); i++) {
        const char *value = ha_yaml_text(values->item[i], "");

        chosen = i == 0 || strcmp(value, "amd64") == 0 ? value : chosen;
        if (is_among(key, ZONE_LABELS)) {
            wish_label(w, labels, key, value);
        }
    }
    if (is_among(op, "In|Exists")) {
        wish_label(w, labels, key, chosen);
    }
}

/* The other workloads may need the usual architecture, so a new one gets a pool. */
static bool contradicts(const struct ha_yaml *labels, const struct ha_yaml *pool)
{
    bool does = false;

    for (uint32_t i = 0; i < labels->n; i++) {
        const struct ha_entry *e = &labels->entry[i];
        const struct ha_yaml *own = ha_yaml_get(pool, e->key);

        does = does || (own != NULL ? strcmp(own->text, e->value->text) != 0
                                    : strstr(e->key, "kubernetes.io/arch") != NULL);
    }
    return does;
}

static void wish_labels(struct wishes *w, const struct ha_yaml *spec)
{
    const struct ha_yaml *selector = ha_yaml_get(spec, "nodeSelector");
    const struct ha_yaml *terms = ha_yaml_at(spec, TERMS);
    const struct ha_yaml *rules = ha_yaml_get(
        ha_yaml_count(terms) > 0 ? terms->item[0] : NULL, "matchExpressions");
    struct ha_yaml *labels = ha_yaml_new_map(w->arena);
    uint32_t pool = 0;

    for (uint32_t i = 0; i < ha_yaml_count(rules); i++) {
        wish_expression(w, labels, rules->item[i]);
    }
    for (uint32_t i = 0;
         selector != NULL && selector->kind == HA_YAML_MAP && i < selector->n; i++) {
        wish_label(w, labels, selector->entry[i].key,
                   ha_yaml_text(selector->entry[i].value, ""));
    }
    while (pool < w->labels->n && contradicts(labels, w->labels->item[pool])) {
        pool++;
    }
    if (pool < w->labels->n) {
        ha_tree_add_all(w->arena, w->labels->item[pool], labels);
    } else if (pool < MOST_POOLS) {
        ha_yaml_append(w->arena, w->labels, labels);
    }
}

/* `given` is the pool as --set has it, or NULL. What it says stays. */
static struct ha_yaml *pool_of(struct ha_design *design, const struct wishes *w,
                               uint32_t i, const struct ha_yaml *given)
{
    struct ha_yaml *pool = ha_yaml_new_map(w->arena);
    const struct ha_yaml *labels = i < w->labels->n ? w->labels->item[i] : NULL;

    ha_tree_add_all(w->arena, pool, given);
    if (i > 0 && given == NULL) {
        ha_tree_set_text(w->arena, pool, "name",
                         sim_arena_printf(w->arena, "pool%u", i + 1));
    }
    if ((w->n_cpus > USUAL_CPUS || w->devices->n > 0) &&
        ha_yaml_get(given, "capacity") == NULL &&
        ha_yaml_get(given, "allocatable") == NULL) {
        struct ha_yaml *size = ha_tree_set_map(w->arena, pool, "capacity");
        const int n = (int)w->n_cpus;

        ha_tree_set_plain(w->arena, size, "cpu", sim_arena_printf(w->arena, "%d", n));
        ha_tree_set_text(w->arena, size, "memory",
                         sim_arena_printf(w->arena, "%dGi", n * GIB_PER_CPU));
        ha_tree_add_all(w->arena, size, w->devices);
        ha_design_note_as(
            design, ha_assumed(HA_MINOR, "nodes of %d CPUs", n),
            "the nodes are assumed to have %d CPUs and %d GiB%s, so that the "
            "largest pod fits",
            n, n * GIB_PER_CPU, w->devices->n > 0 ? ", and devices such as GPUs" : "");
    }
    if (labels != NULL && labels->n > 0 && ha_yaml_get(given, "labels") == NULL) {
        ha_tree_set_tree(w->arena, pool, "labels", labels);
        ha_design_note_as(design, HA_ASSUMED,
                          "the nodes are assumed to have the labels that the pods "
                          "require, such as %.60s",
                          labels->entry[0].key);
    }
    return pool;
}

static void name_zones(struct ha_design *design, struct wishes *w, struct ha_yaml *host)
{
    const struct ha_yaml *usual = ha_host_default(w->arena, "zones");

    ha_design_note_as(design, HA_ASSUMED,
                      "the zones are assumed to have the names that the pods require, "
                      "such as %.60s",
                      w->zones->item[0]->text);
    for (uint32_t i = usual->n; w->zones->n < usual->n;) {
        wish_zone(w, usual->item[--i]->text);
    }
    ha_yaml_set(w->arena, host, "zones", w->zones);
}

const struct ha_yaml *ha_assumed_host(struct ha_design *design,
                                      const struct ha_yaml *host,
                                      const struct ha_yaml *objects)
{
    struct sim_arena *arena = &design->arena;
    const struct ha_yaml *given = ha_yaml_get(host, "nodePools");
    struct wishes w = {arena,
                       USUAL_CPUS,
                       ha_yaml_new_map(arena),
                       ha_yaml_new_list(arena),
                       ha_yaml_new_list(arena),
                       false};

    if (ha_yaml_get(host, "nodes") != NULL ||
        (given != NULL && given->place.line > 0)) {
        return host; /* a list from --set has no line */
    }
    (void)ha_tree_add_map(arena, w.labels);
    for (uint32_t i = 0; i < objects->n; i++) {
        const struct ha_yaml *spec = ha_yaml_at(objects->item[i], "spec.template.spec");

        if (ha_app_is_workload(objects->item[i]) &&
            !ha_app_is(objects->item[i], "DaemonSet") && spec != NULL &&
            spec->kind == HA_YAML_MAP) {
            wish_size(&w, spec);
            wish_labels(&w, spec);
        }
    }
    struct ha_yaml *out = ha_yaml_new_map(arena);

    ha_tree_add_all(arena, out, host);
    if (w.has_other_zone && ha_yaml_get(host, "zones") == NULL &&
        ha_yaml_get(host, "sites") == NULL) {
        name_zones(design, &w, out);
    } else if (w.n_cpus == USUAL_CPUS && w.devices->n == 0 && w.labels->n == 1 &&
               w.labels->item[0]->n == 0) {
        return host;
    }
    struct ha_yaml *pools = ha_tree_set_list(arena, out, "nodePools");

    for (uint32_t i = 0; i < w.labels->n || i < ha_yaml_count(given); i++) {
        ha_yaml_append(
            arena, pools,
            pool_of(design, &w, i,
                    given != NULL && i < ha_yaml_count(given) ? given->item[i] : NULL));
    }
    return out;
}
