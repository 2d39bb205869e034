/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A key that is repeated with an equal value is harmless. With another value it is an
 * error, because one value would hide the other. Built-in Kubernetes objects are the
 * exception: charts render such keys, the user cannot remove them, and kubectl takes
 * the last one. At the top of an object it stays an error: there it means that "---" is
 * missing between two objects.
 *
 * A merge key adds the entries of other maps; of a list of maps, the first one wins.
 * Helm and kubectl let it replace keys that stand above it. The documents of nines
 * follow the YAML specification, where the keys of the map itself always win.
 *
 * Keys are compared after sorting, so the time does not grow with the square of their
 * number.
 */
#include "models/text/yaml_keys.h"

#include <stdlib.h>
#include <string.h>

#include "models/text/yaml_helm.h"
#include "models/text/yaml_queries.h"
#include "sim/memory.h"

#define FEW_KEYS 16 /* up to here, comparing all pairs is quicker than sorting */

static bool is_merge(const struct ha_entry *entry)
{
    return strcmp(entry->key, "<<") == 0;
}

static bool is_own(const struct ha_yaml *document)
{
    return ha_yaml_get(document, "kind") != NULL && ha_has_own_version(document);
}

/* The groups of custom resources, which may hold a user's values, have a domain. */
static bool is_built_in(const struct ha_yaml *document)
{
    const char *version = ha_yaml_text(ha_yaml_get(document, "apiVersion"), "");

    return ha_yaml_get(document, "kind") != NULL && !is_own(document) &&
           (strchr(version, '.') == NULL || strstr(version, ".k8s.io/") != NULL);
}

/* The recursion is bounded by the depth limit of the reader. */
static bool is_equal(const struct ha_yaml *a, const struct ha_yaml *b)
{
    bool is = ha_yaml_type_of(a) == ha_yaml_type_of(b) && a->n == b->n;

    if (is && a->kind == HA_YAML_SCALAR) {
        return ha_yaml_is_null(a) || strcmp(a->written, b->written) == 0;
    }
    for (uint32_t i = 0; is && i < a->n; i++) {
        is = a->kind == HA_YAML_LIST
                 ? is_equal(a->item[i], b->item[i])
                 : strcmp(a->entry[i].key, b->entry[i].key) == 0 &&
                       is_equal(a->entry[i].value, b->entry[i].value);
    }
    return is;
}

/* The entries, sorted by key. The caller frees the array with sim_free. */
static struct ha_entry **sorted_entries(const struct ha_yaml *map)
{
    struct ha_entry **sorted = sim_alloc((size_t)map->n + 1, sizeof(struct ha_entry *));

    ha_yaml_sort(map, sorted);
    return sorted;
}

/* The first entry that repeats a key: any, or only one with another value. */
static const struct ha_entry *find_repeated(const struct ha_yaml *map, bool is_any)
{
    struct ha_entry **sorted = sorted_entries(map);
    const struct ha_entry *found = NULL;

    for (uint32_t i = 1; i < map->n && found == NULL; i++) {
        if (!is_merge(sorted[i]) && strcmp(sorted[i - 1]->key, sorted[i]->key) == 0 &&
            (is_any || !is_equal(sorted[i - 1]->value, sorted[i]->value))) {
            found = sorted[i];
        }
    }
    sim_free(sorted);
    return found;
}

bool ha_keys_need_settling(const struct ha_yaml *map)
{
    for (uint32_t i = 0; i < map->n; i++) {
        const char *key = map->entry[i].key;

        if (is_merge(&map->entry[i])) {
            return true;
        }
        for (uint32_t k = 0; map->n <= FEW_KEYS && k < i; k++) {
            if (key[0] == map->entry[k].key[0] && strcmp(key, map->entry[k].key) == 0) {
                return true;
            }
        }
    }
    return map->n > FEW_KEYS && find_repeated(map, true) != NULL;
}

/* Keeps one entry of each key, at the position of the first. */
static void drop_repeated(struct ha_yaml *map, bool last_wins)
{
    struct ha_entry **sorted = sorted_entries(map);
    struct ha_entry *first = NULL;
    uint32_t n = 0;

    for (uint32_t i = 0; i < map->n; i++) {
        if (first == NULL || strcmp(first->key, sorted[i]->key) != 0) {
            first = sorted[i];
            continue;
        }
        if (last_wins) {
            *first = *sorted[i];
        }
        sorted[i]->key = NULL;
    }
    sim_free(sorted);
    for (uint32_t i = 0; i < map->n; i++) {
        if (map->entry[i].key != NULL) {
            map->entry[n++] = map->entry[i];
        }
    }
    map->n = n;
}

static void push_all(struct sim_arena *arena, struct ha_yaml *map,
                     const struct ha_entry *entry, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        ha_yaml_push_entry(arena, map, entry[i].key, entry[i].place, entry[i].value);
    }
}

/* Adds the entries that a merge key stands for. False if it names something else than
 * maps. */
static bool push_merged(struct sim_arena *arena, struct ha_yaml *map,
                        const struct ha_yaml *value)
{
    const bool is_list = value->kind == HA_YAML_LIST;
    struct ha_yaml all = {.kind = HA_YAML_MAP};

    for (uint32_t i = 0; i < (is_list ? value->n : 1); i++) {
        const struct ha_yaml *from = is_list ? value->item[i] : value;

        if (from->kind != HA_YAML_MAP) {
            return false;
        }
        push_all(arena, &all, from->entry, from->n);
    }
    drop_repeated(&all, false);
    push_all(arena, map, all.entry, all.n);
    return true;
}

const struct ha_entry *ha_keys_settle(struct sim_arena *arena, struct ha_yaml *map,
                                      const struct ha_yaml *document)
{
    const bool own_keys_win = is_own(document);
    const struct ha_entry *twin =
        map != document && is_built_in(document) ? NULL : find_repeated(map, false);
    struct ha_yaml all = {.kind = HA_YAML_MAP};
    struct ha_yaml merged = {.kind = HA_YAML_MAP};

    if (twin != NULL) {
        return twin;
    }
    for (uint32_t i = 0; i < map->n; i++) {
        const struct ha_entry *entry = &map->entry[i];

        if (!is_merge(entry)) {
            push_all(arena, &all, entry, 1);
        } else if (!push_merged(arena, own_keys_win ? &merged : &all, entry->value)) {
            return entry;
        }
    }
    push_all(arena, &all, merged.entry, merged.n);
    drop_repeated(&all, !own_keys_win);
    map->entry = all.entry;
    map->n = all.n;
    return NULL;
}
