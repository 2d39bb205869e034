/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Finds the stores in a custom resource that no product file describes. A store is a
 * map with storage and a number of pods: the spec, a section of it, or an item of a
 * list. The keys of the number are those that most operators use. All else is found by
 * the shapes of Kubernetes, at any depth: an operator copies them into its pods.
 */
#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "models/readers/apps/app_hosts.h"
#include "models/readers/apps/operators.h"
#include "models/text/shown_values.h"
#include "sim/check.h"

#define STORAGE_KEYS "storage|persist|volumeclaim|volumespec|pvc|disksize|volume$"
#define SIZE_KEYS    "torage|ersist|olume|pvc|disk" /* also as a later word of a key */

#define COUNT_KEYS                                                                     \
    "replicas|instances|members|nodes|size|clusterSize|numberOfInstances|servers|"     \
    "count|replicaCount|replicasCount"

/* Their resources describe machines, disks, charts or services of a cloud. */
#define OTHER_GROUPS                                                                   \
    "crossplane|upbound|cnrm.cloud|services.k8s.aws|azure.com|longhorn|machine|"       \
    "karpenter|kubevirt|openshift.io|k8s.io/|fluxcd|argoproj|helm|cattle|ceph.rook"
#define OTHER_SECTIONS "values|backup|Backup|resources|metadata|status"
#define POD_SHAPES                                                                     \
    "nodeAffinity|podAntiAffinity|topologySpreadConstraints|nodeSelector|tolerations|" \
    "priorityClassName|storageClassName|storageClass|resources|image"
#define MOST_SECTIONS 4 /* within each other */
#define MOST_PODS     100
#define MOST_DEPTH    12

static bool has_storage(const struct ha_yaml *map)
{
    bool has = ha_yaml_at(map, "requests.storage") != NULL ||
               ha_yaml_at(map, "resources.requests.storage") != NULL;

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

        SIM_CHECK(key != NULL);
        if (ha_is_among(key, COUNT_KEYS) && ha_yaml_int(map->entry[i].value, &n) &&
            n >= 0 && n <= MOST_PODS) {
            return key;
        }
    }
    return NULL;
}

/* Adds to `found` the outermost value of each shape that it lacks. A map with its own
 * number of pods is another section. MOST_DEPTH bounds the recursion. */
static void find_shapes(struct sim_arena *arena, const struct ha_yaml *node,
                        struct ha_yaml *found, uint32_t depth)
{
    if (depth == MOST_DEPTH || node->kind == HA_YAML_SCALAR) {
        return;
    }
    if (node->kind == HA_YAML_LIST) {
        if (node->n > 0) {
            find_shapes(arena, node->item[0], found, depth + 1);
        }
        return;
    }
    if (depth > 0 && (count_key(node) != NULL ||
                      strcmp(ha_yaml_text_at(node, "enabled"), "false") == 0)) {
        return;
    }
    for (const struct ha_entry *e = node->entry; e < node->entry + node->n; e++) {
        if (ha_is_among(e->key, POD_SHAPES) && ha_yaml_get(found, e->key) == NULL &&
            (depth == 0 || !ha_is_among(e->key, "resources"))) {
            ha_tree_set_tree(arena, found, e->key, e->value);
        }
    }
    for (const struct ha_entry *e = node->entry; e < node->entry + node->n; e++) {
        if (!ha_is_among(e->key, POD_SHAPES) && !ha_has_any(e->key, OTHER_SECTIONS)) {
            find_shapes(arena, e->value, found, depth + 1);
        }
    }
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

/* Returns the first amount with a binary unit, such as 500Gi, below a key for storage;
 * or NULL. MOST_DEPTH bounds the recursion. */
static const struct ha_yaml *find_size(const struct ha_yaml *node, bool is_storage,
                                       uint32_t depth)
{
    const char *text = ha_yaml_text(node, "");
    const struct ha_yaml *size = NULL;

    for (uint32_t i = 0; size == NULL && depth < MOST_DEPTH && i < node->n; i++) {
        const char *key = node->kind == HA_YAML_MAP ? node->entry[i].key : "";

        if (!ha_has_any(key, "ackup|emory|ephemeral|limits")) {
            size = find_size(node->kind == HA_YAML_MAP ? node->entry[i].value
                                                       : node->item[i],
                             is_storage || ha_has_any(key, SIZE_KEYS), depth + 1);
        }
    }
    return is_storage && isdigit((unsigned char)*text) &&
                   ha_is_among(text + strspn(text, "0123456789."), "Mi|Gi|Ti")
               ? node
               : size;
}

struct search {
    struct sim_arena *arena;
    const struct ha_yaml *spec;
    struct ha_yaml *stores;
    bool has_claims; /* the spec has templates of claims, which any map may use */
    bool takes_any;  /* so a number of pods is enough */
    bool
        are_roles; /* its sections have the pods that the spec counts, with its disks */
    uint32_t n_with_disks;
};

/* The items of a list are one section. */
static const char *section_of(struct sim_arena *arena, const char *path)
{
    const char *last = strrchr(path, '.');

    return last != NULL && isdigit((unsigned char)last[1])
               ? sim_arena_strndup(arena, path, (size_t)(last - path))
               : path;
}

static void add_store(struct search *s, const struct ha_yaml *map, const char *path,
                      const char *ending)
{
    struct ha_yaml *store = ha_tree_add_map(s->arena, s->stores);
    struct ha_yaml *labels = ha_tree_set_map(s->arena, store, "labels");
    const bool has_disks =
        s->takes_any || has_storage(map) || (s->are_roles && has_storage(s->spec));
    const char *key = count_key(map) != NULL ? count_key(map) : "replicas";
    int64_t n = 1;
    int64_t n_shards = 1;

    ha_tree_set_text(s->arena, store, "path", path);
    ha_tree_set_text(s->arena, store, "section", section_of(s->arena, path));
    ha_tree_set_text(s->arena, store, "kind", has_disks ? "StatefulSet" : "Deployment");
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
    ha_tree_set_tree(s->arena, store, "size",
                     find_size(has_storage(map) ? map : s->spec, false, 0));
    ha_tree_set_text(s->arena, store, "imageText", ha_yaml_text_at(map, "image"));
    s->n_with_disks += has_disks;
    find_shapes(s->arena, map, store, 0);
    find_shapes(s->arena, s->spec, store, 0); /* what all sections inherit */
    find_labels(s->arena, ha_yaml_get(store, "podAntiAffinity"), labels, 0);
    find_labels(s->arena, ha_yaml_get(store, "topologySpreadConstraints"), labels, 0);
}

/* Without a disk, only a section of the spec with `replicas` is taken for pods. */
static bool is_section(const struct search *s, const struct ha_yaml *map,
                       const char *path, uint32_t depth)
{
    if (count_key(map) == NULL || (depth == 0 && s->are_roles)) {
        return has_storage(map) && depth == 1 &&
               strstr(path, "spec.instances.") == path;
    }
    return s->takes_any || has_storage(map) ||
           (depth == 1 && strcmp(count_key(map), "replicas") == 0);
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
    if (is_section(s, map, path, depth)) {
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

/* Are several sections named after the kind, as redisLeader and redisFollower are? */
static bool has_roles(const struct ha_yaml *resource, const struct ha_yaml *spec)
{
    const char *kind = ha_yaml_text_at(resource, "kind");
    size_t length = 1;
    uint32_t n = 0;

    while (kind[0] != '\0' && islower((unsigned char)kind[length])) {
        length++;
    }
    for (uint32_t at = 0; at < spec->n; at++) {
        const struct ha_entry *e = &spec->entry[at];

        n += length > 1 && strncasecmp(e->key, kind, length) == 0 &&
             ha_yaml_get(e->value, "replicas") != NULL;
    }
    return n > 1;
}

static bool is_other(const struct ha_yaml *resource)
{
    return ha_has_any(ha_yaml_text_at(resource, "apiVersion"), OTHER_GROUPS) ||
           ha_has_any(ha_yaml_text_at(resource, "kind"), HA_PODLESS_KINDS);
}

bool ha_has_pod_shape(const struct ha_yaml *map)
{
    struct sim_arena arena;

    if (map == NULL || map->kind != HA_YAML_MAP) {
        return false;
    }
    sim_arena_init(&arena);

    struct ha_yaml *found = ha_yaml_new_map(&arena);

    find_shapes(&arena, map, found, 0);

    const bool has = found->n > 0 || has_storage(map);

    sim_arena_clear(&arena);
    return has;
}

const struct ha_yaml *ha_guessed_stores(struct sim_arena *arena,
                                        const struct ha_yaml *resource)
{
    const struct ha_yaml *spec = ha_yaml_get(resource, "spec");
    struct search s = {.arena = arena, .spec = spec, .stores = ha_yaml_new_list(arena)};

    if (is_other(resource) || spec == NULL || spec->kind != HA_YAML_MAP) {
        return s.stores;
    }
    s.are_roles = has_roles(resource, spec);
    find_stores(&s, spec, "spec", "", 0);
    if (s.n_with_disks == 0 && s.has_claims) {
        s.takes_any = true;
        s.stores = ha_yaml_new_list(arena);
        find_stores(&s, spec, "spec", "", 0);
    }
    if (s.stores->n == 0 && has_storage(spec)) { /* with an image, that is one pod */
        add_store(&s, spec, "spec", "");
        s.n_with_disks = ha_yaml_get(s.stores->item[0], "image") != NULL;
    }
    return s.n_with_disks > 0 ? s.stores : ha_yaml_new_list(arena);
}

bool ha_is_guessed_store(const struct ha_yaml *resource)
{
    struct sim_arena arena;

    sim_arena_init(&arena);

    const bool is = ha_guessed_stores(&arena, resource)->n > 0;

    sim_arena_clear(&arena);
    return is;
}
