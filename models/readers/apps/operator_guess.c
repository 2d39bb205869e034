/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Finds the stores in a custom resource that no product file describes. A store is a
 * map with storage and a number of pods: the spec, one of its sections, or an item of a
 * list in it. The keys are those that most operators use.
 */
#include <ctype.h>
#include <string.h>

#include "models/readers/apps/app_hosts.h"
#include "models/readers/apps/operators.h"
#include "models/text/shown_values.h"

#define STORAGE_KEYS "storage|persist|volumeclaim|volumespec|pvc|disksize|volume$"

#define COUNT_KEYS "replicas|instances|members|nodes|size|clusterSize|numberOfInstances"

/* Their resources describe machines, disks or services of a cloud, and no pods. */
#define OTHER_GROUPS                                                                   \
    "crossplane|upbound|cnrm.cloud|services.k8s.aws|azure.com|longhorn|machine|"       \
    "karpenter|kubevirt|hypershift"
#define OTHER_KINDS "Machine|NodePool$|Backup|Restore|Volume|Bucket|Stream$"
#define MOST_PODS   100
#define MOST_DEPTH  12

static bool has_storage(const struct ha_yaml *map)
{
    bool has = false;

    for (uint32_t i = 0; i < map->n; i++) {
        const struct ha_yaml *value = map->entry[i].value;
        char key[64] = "";

        for (size_t k = 0; k + 1 < sizeof(key) && map->entry[i].key[k] != '\0'; k++) {
            key[k] = (char)tolower((unsigned char)map->entry[i].key[k]);
        }
        has = has || (ha_has_any(key, STORAGE_KEYS) && !ha_yaml_is_null(value) &&
                      strcmp(ha_yaml_text(value, ""), "false") != 0 &&
                      strcmp(ha_yaml_text_at(value, "enabled"), "false") != 0);
    }
    return has;
}

/* The key of its number of pods, or NULL. */
static const char *count_key(const struct ha_yaml *map)
{
    for (uint32_t i = 0; i < map->n; i++) {
        const char *key = map->entry[i].key;
        int64_t n = 0;

        if (ha_piece_is((struct ha_piece){key, strlen(key)}, COUNT_KEYS) &&
            ha_yaml_int(map->entry[i].value, &n) && n >= 0 && n <= MOST_PODS) {
            return key;
        }
    }
    return NULL;
}

/* The labels that its own placement rules select must be those of its pods. MOST_DEPTH
 * bounds the recursion. */
static void find_labels(struct sim_arena *arena, const struct ha_yaml *node,
                        struct ha_yaml *labels, uint32_t depth)
{
    const struct ha_yaml *rules = ha_yaml_at(node, "labelSelector.matchExpressions");
    const struct ha_yaml *exact = ha_yaml_at(node, "labelSelector.matchLabels");

    if (node == NULL || node->kind == HA_YAML_SCALAR || depth == MOST_DEPTH) {
        return;
    }
    if (exact != NULL && exact->kind == HA_YAML_MAP) {
        ha_tree_add_all(arena, labels, exact);
    }
    for (uint32_t i = 0; i < ha_yaml_count(rules); i++) {
        const struct ha_yaml *values = ha_yaml_get(rules->item[i], "values");

        if (strcmp(ha_yaml_text_at(rules->item[i], "operator"), "In") == 0 &&
            ha_yaml_count(values) > 0) {
            ha_tree_set_tree(arena, labels, ha_yaml_text_at(rules->item[i], "key"),
                             values->item[0]);
        }
    }
    for (uint32_t i = 0; i < node->n; i++) {
        find_labels(arena,
                    node->kind == HA_YAML_MAP ? node->entry[i].value : node->item[i],
                    labels, depth + 1);
    }
}

/* `is_counted`: it is an item of `instances`, so it has one pod unless it says more. */
static void offer(struct sim_arena *arena, struct ha_yaml *stores,
                  const struct ha_yaml *map, const char *path, const char *ending,
                  bool is_counted)
{
    if (map == NULL || map->kind != HA_YAML_MAP || !has_storage(map) ||
        (count_key(map) == NULL && !is_counted)) {
        return;
    }
    struct ha_yaml *store = ha_tree_add_map(arena, stores);
    struct ha_yaml *labels = ha_tree_set_map(arena, store, "labels");

    ha_tree_set_text(arena, store, "path", path);
    ha_tree_set_text(arena, store, "ending", ending);
    ha_tree_set_text(arena, store, "count",
                     count_key(map) != NULL ? count_key(map) : "replicas");
    find_labels(arena, ha_yaml_at(map, "affinity.podAntiAffinity"), labels, 0);
    find_labels(arena, ha_yaml_get(map, "topologySpreadConstraints"), labels, 0);
}

const struct ha_yaml *ha_guessed_stores(struct sim_arena *arena,
                                        const struct ha_yaml *resource)
{
    const struct ha_yaml *spec = ha_yaml_get(resource, "spec");
    struct ha_yaml *stores = ha_yaml_new_list(arena);

    if (spec == NULL || spec->kind != HA_YAML_MAP ||
        ha_has_any(ha_yaml_text_at(resource, "apiVersion"), OTHER_GROUPS) ||
        ha_has_any(ha_yaml_text_at(resource, "kind"), OTHER_KINDS)) {
        return stores;
    }
    offer(arena, stores, spec, "spec", "", false);
    for (const struct ha_entry *e = spec->entry; e < spec->entry + spec->n; e++) {
        const char *path = sim_arena_printf(arena, "spec.%s", e->key);

        offer(arena, stores, e->value, path, sim_arena_printf(arena, "-%s", e->key),
              false);
        for (uint32_t i = 0; i < ha_yaml_count(e->value); i++) {
            const struct ha_yaml *item = e->value->item[i];
            const char *name = ha_yaml_text(ha_yaml_get(item, "name"),
                                            ha_yaml_text_at(item, "component"));

            offer(arena, stores, item, sim_arena_printf(arena, "%s.%u", path, i),
                  name[0] != '\0' ? sim_arena_printf(arena, "-%s", name)
                                  : sim_arena_printf(arena, "-%s%u", e->key, i),
                  strcmp(e->key, "instances") == 0);
        }
    }
    return stores;
}
