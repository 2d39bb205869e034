/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Finds the stores in a custom resource that no product file describes. A store is a
 * map with storage and a number of pods: the spec, a section of it, or an item of a
 * list. The keys are those that most operators use.
 */
#include <ctype.h>
#include <string.h>

#include "models/readers/apps/app_hosts.h"
#include "models/readers/apps/operators.h"
#include "models/text/shown_values.h"

#define STORAGE_KEYS "storage|persist|volumeclaim|volumespec|pvc|disksize|volume$"

#define COUNT_KEYS                                                                     \
    "replicas|instances|members|nodes|size|clusterSize|numberOfInstances|servers|"     \
    "count|replicaCount|replicasCount"

/* Their resources describe machines, disks, charts or services of a cloud. */
#define OTHER_GROUPS                                                                   \
    "crossplane|upbound|cnrm.cloud|services.k8s.aws|azure.com|longhorn|machine|"       \
    "karpenter|kubevirt|openshift.io|k8s.io/|fluxcd|argoproj|helm|cattle|ceph.rook"
#define OTHER_KINDS    "Machine|NodePool$|Backup|Restore|Volume|Bucket|Stream$"
#define OTHER_SECTIONS "values|backup|Backup|resources|metadata|status"
#define MOST_SECTIONS  4 /* within each other */
#define MOST_PODS      100
#define MOST_DEPTH     12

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

struct search {
    struct sim_arena *arena;
    struct ha_yaml *stores;
    bool has_claims; /* the spec has templates of claims, which any map may use */
    bool takes_any;  /* so a number of pods is enough */
};

static void add_store(const struct search *s, const struct ha_yaml *map,
                      const char *path, const char *ending)
{
    struct ha_yaml *store = ha_tree_add_map(s->arena, s->stores);
    struct ha_yaml *labels = ha_tree_set_map(s->arena, store, "labels");
    const char *key = count_key(map) != NULL ? count_key(map) : "replicas";
    int64_t n = 1;
    int64_t n_shards = 1;

    ha_tree_set_text(s->arena, store, "path", path);
    ha_tree_set_text(s->arena, store, "ending", ending);
    ha_tree_set_text(s->arena, store, "count", key);
    ha_tree_set_tree(s->arena, store, "replicas", ha_yaml_get(map, key));
    if (ha_yaml_int(ha_yaml_get(map, "shardsCount"), &n_shards) ||
        ha_yaml_int(ha_yaml_get(map, "shards"), &n_shards)) {
        (void)ha_yaml_int(ha_yaml_get(map, key), &n);
    }
    if (n_shards > 1 && n_shards <= MOST_PODS && n <= MOST_PODS) {
        ha_tree_set_plain(s->arena, store, "replicas",
                          sim_arena_printf(s->arena, "%d", (int)(n * n_shards)));
    }
    find_labels(s->arena, ha_yaml_at(map, "affinity.podAntiAffinity"), labels, 0);
    find_labels(s->arena, ha_yaml_get(map, "topologySpreadConstraints"), labels, 0);
}

/* An item of `instances` has one pod unless it says more. MOST_SECTIONS bounds the
 * recursion. */
static void find_stores(struct search *s, const struct ha_yaml *map, const char *path,
                        const char *ending, uint32_t depth)
{
    if (map == NULL || map->kind != HA_YAML_MAP || depth > MOST_SECTIONS ||
        strcmp(ha_yaml_text_at(map, "enabled"), "false") == 0) {
        return;
    }
    s->has_claims = s->has_claims || ha_yaml_get(map, "volumeClaimTemplates") != NULL;
    if (count_key(map) != NULL ? s->takes_any || has_storage(map)
                               : has_storage(map) && depth == 1 &&
                                     strstr(path, "spec.instances.") == path) {
        add_store(s, map, path, ending);
    }
    for (uint32_t at = 0; at < map->n; at++) {
        const struct ha_entry *e = &map->entry[at];
        const char *inner = sim_arena_printf(s->arena, "%s.%s", path, e->key);

        if (strchr(e->key, '.') != NULL || ha_has_any(e->key, OTHER_SECTIONS)) {
            continue;
        }
        find_stores(s, e->value, inner,
                    sim_arena_printf(s->arena, "%s-%s", ending, e->key), depth + 1);
        for (uint32_t i = 0; i < ha_yaml_count(e->value); i++) {
            const struct ha_yaml *item = e->value->item[i];
            const char *name = ha_yaml_text(ha_yaml_get(item, "name"),
                                            ha_yaml_text_at(item, "component"));

            find_stores(s, item, sim_arena_printf(s->arena, "%s.%u", inner, i),
                        name[0] != '\0'
                            ? sim_arena_printf(s->arena, "-%s", name)
                            : sim_arena_printf(s->arena, "-%s%u", e->key, i),
                        depth + 1);
        }
    }
}

const struct ha_yaml *ha_guessed_stores(struct sim_arena *arena,
                                        const struct ha_yaml *resource)
{
    const struct ha_yaml *spec = ha_yaml_get(resource, "spec");
    struct search s = {arena, ha_yaml_new_list(arena), false, false};

    if (ha_has_any(ha_yaml_text_at(resource, "apiVersion"), OTHER_GROUPS) ||
        ha_has_any(ha_yaml_text_at(resource, "kind"), OTHER_KINDS)) {
        return s.stores;
    }
    find_stores(&s, spec, "spec", "", 0);
    if (s.stores->n == 0 && s.has_claims) {
        s.takes_any = true;
        find_stores(&s, spec, "spec", "", 0);
    }
    return s.stores;
}
