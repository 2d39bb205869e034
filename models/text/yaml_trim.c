/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A pod in the output of kubectl has some hundred values, and a cluster may have
 * 150,000 pods. Two things make them fit into memory. Only the fields in
 * kept_fields.def are copied. And equal values under equal keys are stored once, so the
 * pods of a Deployment share their labels, containers and tolerations.
 *
 * A tree is copied from its leaves up. Two maps or lists are then equal if they hold
 * the same pointers, so a comparison never descends. An object and its metadata, spec
 * and status are never shared: messages point at them.
 *
 * The recursion is bounded by the depth limit of the reader.
 */
#include "models/text/yaml_trim.h"

#include <limits.h>
#include <string.h>

#include "sim/memory.h"

#define FIRST_SLOTS    1024
#define OWN_LEVELS     2   /* levels of an object that are not shared */
#define BYTES_PER_NODE 128 /* about the memory of a node with its entry */

/* FNV-1a, 64 bit. */
#define HASH_START UINT64_C(14695981039346656037)
#define HASH_PRIME UINT64_C(1099511628211)

struct ha_trim_slot {
    uint64_t hash;
    struct ha_yaml *node; /* NULL: free */
};

/* ---- the rules: a map of kinds, in which an empty map keeps all below it ---- */

static const struct {
    const char *kinds, *parent, *keys;
} rows[] = {
#define HA_KEEP(kinds, parent, keys) {kinds, parent, keys},
#include "models/text/kept_fields.def"
#undef HA_KEEP
};

/* The rule for the next word of a text, which is added if it is new. */
static struct ha_yaml *next_rule(struct sim_arena *arena, struct ha_yaml *map,
                                 const char **text)
{
    const size_t length = strcspn(*text, " /");
    const char *word = sim_arena_strndup(arena, *text, length);

    *text += length + ((*text)[length] != '\0');
    for (uint32_t i = 0; i < map->n; i++) {
        if (strcmp(map->entry[i].key, word) == 0) {
            return map->entry[i].value;
        }
    }
    return ha_tree_set_map(arena, map, word);
}

static void add_row(struct sim_arena *arena, struct ha_yaml *rule, size_t row)
{
    for (const char *path = rows[row].parent; *path != '\0';) {
        rule = next_rule(arena, rule, &path);
    }
    for (const char *keys = rows[row].keys; *keys != '\0';) {
        next_rule(arena, rule, &keys);
    }
}

static struct ha_yaml *make_rules(struct sim_arena *arena)
{
    const size_t n_rows = sizeof(rows) / sizeof(rows[0]);
    struct ha_yaml *rules = ha_yaml_new_map(arena);

    for (size_t i = 0; i < n_rows; i++) {
        for (const char *kinds = rows[i].kinds; *kinds != '\0' && *kinds != '*';) {
            add_row(arena, next_rule(arena, rules, &kinds), i);
        }
    }
    for (size_t i = 0; i < n_rows; i++) {
        for (uint32_t k = 0; rows[i].kinds[0] == '*' && k < rules->n; k++) {
            add_row(arena, rules->entry[k].value, i);
        }
    }
    return rules;
}

/* The items of a PodList or NodeList have no kind. */
static const char *kind_of(const struct ha_yaml *object)
{
    const char *kind = ha_yaml_text(ha_yaml_get(object, "kind"), NULL);

    if (kind != NULL && kind[0] != '\0') {
        return kind;
    }
    if (ha_yaml_at(object, "spec.containers") != NULL) {
        return "Pod";
    }
    return ha_yaml_at(object, "status.allocatable") != NULL ? "Node" : "";
}

/* ---- sharing ---- */

static uint64_t hash_pointer(uint64_t hash, const void *pointer)
{
    hash = (hash ^ (uintptr_t)pointer) * HASH_PRIME;
    return hash ^ hash >> 32;
}

/* Addresses decide only where a node is in the table, not what is copied. */
static uint64_t hash_node(const char *key, const struct ha_yaml *node)
{
    uint64_t hash = hash_pointer(HASH_START, key);

    for (const char *c = node->kind == HA_YAML_SCALAR ? node->written : ""; *c != '\0';
         c++) {
        hash = (hash ^ (unsigned char)*c) * HASH_PRIME;
    }
    for (uint32_t i = 0; i < node->n; i++) {
        hash = hash_pointer(hash, node->kind == HA_YAML_LIST ? node->item[i]
                                                             : node->entry[i].value);
    }
    return hash ^ hash >> 32;
}

static bool is_same(const struct ha_yaml *a, const struct ha_yaml *b)
{
    bool is = a->kind == b->kind && a->n == b->n && a->is_plain == b->is_plain;

    if (is && a->kind == HA_YAML_SCALAR) {
        return strcmp(a->written, b->written) == 0;
    }
    for (uint32_t i = 0; is && i < a->n; i++) {
        is = a->kind == HA_YAML_LIST ? a->item[i] == b->item[i]
                                     : a->entry[i].key == b->entry[i].key &&
                                           a->entry[i].value == b->entry[i].value;
    }
    return is;
}

static struct ha_trim_slot *find_slot(const struct ha_trimmer *t, uint64_t hash,
                                      const struct ha_yaml *node)
{
    for (size_t i = hash;; i++) {
        struct ha_trim_slot *slot = &t->slot[i & (t->n_slots - 1)];

        if (slot->node == NULL || (slot->hash == hash && is_same(slot->node, node))) {
            return slot;
        }
    }
}

static void grow_table(struct ha_trimmer *t)
{
    struct ha_trim_slot *old = t->slot;
    const size_t n_old = t->n_slots;

    t->n_slots = n_old > 0 ? 2 * n_old : FIRST_SLOTS;
    t->slot = sim_alloc(t->n_slots, sizeof(*t->slot));
    for (size_t i = 0; i < n_old; i++) {
        if (old[i].node != NULL) {
            *find_slot(t, old[i].hash, old[i].node) = old[i];
        }
    }
    sim_free(old);
}

/* Copies one node. What is below it has been copied before. */
static struct ha_yaml *keep(struct ha_trimmer *t, const struct ha_yaml *node)
{
    struct ha_yaml *copy;

    t->n_kept += 1 + (node->length / BYTES_PER_NODE) + (node->n / 4);
    if (node->kind == HA_YAML_MAP) {
        return ha_yaml_share_map(t->arena, node);
    }
    copy = node->kind == HA_YAML_LIST
               ? ha_yaml_new_list(t->arena)
               : ha_yaml_new_scalar(t->arena, node->written, node->is_plain);
    copy->place = node->place;
    for (uint32_t i = 0; i < node->n; i++) {
        ha_yaml_append(t->arena, copy, node->item[i]);
    }
    return copy;
}

static struct ha_yaml *keep_once(struct ha_trimmer *t, const char *key,
                                 const struct ha_yaml *node)
{
    const uint64_t hash = hash_node(key, node);
    struct ha_trim_slot *slot;

    if (2 * t->n_used >= t->n_slots) {
        grow_table(t);
    }
    slot = find_slot(t, hash, node);
    if (slot->node == NULL) {
        *slot = (struct ha_trim_slot){hash, keep(t, node)};
        t->n_used++;
    }
    return slot->node;
}

static const char *keep_key(struct ha_trimmer *t, const char *key)
{
    const struct ha_yaml scalar = {.written = key, .length = (uint32_t)strlen(key)};

    return keep_once(t, "", &scalar)->written;
}

/* ---- copying ---- */

/* `rule` is NULL or empty to keep all. The first `n_own` levels are not shared. */
static struct ha_yaml *copy(struct ha_trimmer *t, const char *key,
                            const struct ha_yaml *node, const struct ha_yaml *rule,
                            int n_own)
{
    const bool keeps_all = rule == NULL || rule->n == 0;
    struct ha_yaml draft = *node;

    draft.n = 0;
    for (uint32_t i = 0; node->kind == HA_YAML_LIST && i < node->n; i++) {
        ha_yaml_append(t->scratch, &draft,
                       copy(t, key, node->item[i], rule, n_own - 1));
    }
    for (uint32_t i = 0; node->kind == HA_YAML_MAP && i < node->n; i++) {
        const struct ha_entry *entry = &node->entry[i];
        const struct ha_yaml *below = ha_yaml_get(rule, entry->key);

        if (keeps_all ? strcmp(entry->key, "managedFields") != 0 : below != NULL) {
            const char *kept = keep_key(t, entry->key);

            ha_yaml_push_entry(t->scratch, &draft, kept, entry->place,
                               copy(t, kept, entry->value, below, n_own - 1));
        }
    }
    return n_own > 0 ? keep(t, &draft) : keep_once(t, key, &draft);
}

struct ha_yaml *ha_trim_object(struct ha_trimmer *t, const struct ha_yaml *object)
{
    const struct ha_yaml *rule = ha_yaml_get(t->rules, kind_of(object));

    return copy(t, NULL, object, rule, rule != NULL ? OWN_LEVELS : INT_MAX);
}

struct ha_yaml *ha_trim_nothing(struct ha_trimmer *t, const struct ha_yaml *tree)
{
    return copy(t, NULL, tree, NULL, 0);
}

void ha_trimmer_init(struct ha_trimmer *t, struct sim_arena *arena,
                     struct sim_arena *scratch)
{
    *t = (struct ha_trimmer){
        .arena = arena, .scratch = scratch, .rules = make_rules(arena)};
}

void ha_trimmer_release(struct ha_trimmer *t)
{
    sim_free(t->slot);
    t->slot = NULL;
}
