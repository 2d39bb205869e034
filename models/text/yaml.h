/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * YAML (and therefore JSON) as a tree of nodes. Everything that reads user input
 * reads these trees: values files, hosts, catalogues, Kubernetes objects,
 * reliability systems. Each node knows its origin (file, line, column) and keeps it
 * through merges, so that a message about a value can always point at the characters
 * that the user typed.
 *
 * Trees are constant once built and live in the arena given. An alias shares the
 * node of its anchor. Cycles, "billion laughs" and excessive depth are refused
 * while reading.
 */
#ifndef HA_YAML_H
#define HA_YAML_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/arena.h"
#include "sim/err.h"

enum ha_node_kind { HA_YAML_SCALAR, HA_YAML_MAP, HA_YAML_LIST };

struct ha_origin {
    const char *file; /* as typed, "<stdin>", "--set ...", or a built-in name */
    int line;         /* 1-based; 0 = no line (--set, built in code) */
    int column;       /* 1-based */
};

struct ha_yaml;

struct ha_entry {
    const char *key;
    struct ha_origin place; /* of the key */
    struct ha_yaml *value;  /* never NULL */
};

struct ha_yaml {
    enum ha_node_kind kind;
    bool is_plain; /* scalar without quotes: null, true and 3 are not strings */
    /* A setting has changed this scalar, or removed a key of this map. One that only
     * repeats the value of the files does not count. */
    bool is_edited;
    struct ha_origin place;
    const char
        *text; /* scalar: one printable line (models/text/printable.h), maybe "" */
    uint32_t length;     /* scalar: bytes in text */
    const char *written; /* scalar: the original text, for writing YAML */
    uint32_t n;          /* map: entries; list: items */
    struct ha_entry *entry;
    struct ha_yaml **item;
};

/* All documents of one file ("---" separates them). */
struct ha_docs {
    uint32_t n;
    struct ha_yaml **doc; /* an empty document is a null scalar */
};

/*
 * Reads a file; "-" is standard input. Each path is parsed once per process, and
 * callers share the trees. Of a large file, only kept_fields.def is kept. Errors:
 * SIM_ERR_IO (cannot read); SIM_ERR_INPUT for a file without a document, and with its
 * place for broken YAML, a key with two values, a non-scalar key, a cyclic alias, more
 * than 5 million nodes (500,000 by aliases), or more than 200 levels.
 */
int ha_docs_read(struct sim_arena *arena, const char *path, struct ha_docs *out,
                 struct sim_err *err);

/* Reads documents from memory; `name` stands for the file in messages. Errors:
 * SIM_ERR_INPUT, as in ha_docs_read. */
int ha_docs_parse(struct sim_arena *arena, const char *name, const char *text,
                  size_t length, struct ha_docs *out, struct sim_err *err);

/* The value of a key; NULL if node is NULL, not a map, or has no such key. */
const struct ha_yaml *ha_yaml_get(const struct ha_yaml *node, const char *key);

/* Fills sorted[0..map->n-1] with pointers to the entries, sorted by key. Entries with
 * equal keys keep their order. */
void ha_yaml_sort(const struct ha_yaml *map, struct ha_entry **sorted);

/* The value at a path such as "a.b.c"; NULL if any part is missing. */
const struct ha_yaml *ha_yaml_at(const struct ha_yaml *node, const char *path);

/* True for NULL and for a plain null (~, null, nothing). */
bool ha_yaml_is_null(const struct ha_yaml *node);

/* The text of a scalar, or `fallback` if node is NULL, null or not a scalar. */
const char *ha_yaml_text(const struct ha_yaml *node, const char *fallback);

/* The text of the scalar at a path, or "". */
const char *ha_yaml_text_at(const struct ha_yaml *node, const char *path);

/* The number of items of a list; 0 for NULL and for anything else. */
uint32_t ha_yaml_count(const struct ha_yaml *list);

/* Returns true and sets *value if node is a plain YAML boolean. */
bool ha_yaml_bool(const struct ha_yaml *node, bool *value);

/* True if the value at the path is the boolean true. */
bool ha_is_true_at(const struct ha_yaml *map, const char *path);

/* Returns true and sets *value if the whole scalar is a decimal integer. */
bool ha_yaml_int(const struct ha_yaml *node, int64_t *value);

/* Returns true and sets *value if the whole scalar is a finite decimal number. */
bool ha_yaml_double(const struct ha_yaml *node, double *value);

/* Sets the text of a scalar. `text` must live as long as the node. */
void ha_yaml_set_text(struct sim_arena *arena, struct ha_yaml *node, const char *text);

/* Functions that build trees in code (rendered objects, --set). */
struct ha_yaml *ha_yaml_new_scalar(struct sim_arena *arena, const char *text,
                                   bool is_plain);
struct ha_yaml *ha_yaml_new_map(struct sim_arena *arena);
struct ha_yaml *ha_yaml_new_list(struct sim_arena *arena);
/* A new map with the entries of `map`. Their keys and values are shared. */
struct ha_yaml *ha_yaml_share_map(struct sim_arena *arena, const struct ha_yaml *map);
/* Sets or replaces a key. The map must come from ha_yaml_new_map. */
void ha_yaml_set(struct sim_arena *arena, struct ha_yaml *map, const char *key,
                 struct ha_yaml *value);
void ha_yaml_append(struct sim_arena *arena, struct ha_yaml *list,
                    struct ha_yaml *item);
/* Adds an entry without looking for an older entry with this key. `key`
 * is not copied. */
void ha_yaml_push_entry(struct sim_arena *arena, struct ha_yaml *map, const char *key,
                        struct ha_origin place, struct ha_yaml *value);

/* ---- building Kubernetes objects in an arena ---- */

/* map[key] = text, as a quoted string. */
void ha_tree_set_text(struct sim_arena *arena, struct ha_yaml *map, const char *key,
                      const char *text);

/* map[key] = a plain scalar: a number, true, false. */
void ha_tree_set_plain(struct sim_arena *arena, struct ha_yaml *map, const char *key,
                       const char *text);

/* map[key] = {}; returns the new map. */
struct ha_yaml *ha_tree_set_map(struct sim_arena *arena, struct ha_yaml *map,
                                const char *key);

/* map[key] = []; returns the new list. */
struct ha_yaml *ha_tree_set_list(struct sim_arena *arena, struct ha_yaml *map,
                                 const char *key);

/* Appends {} to the list; returns the new map. */
struct ha_yaml *ha_tree_add_map(struct sim_arena *arena, struct ha_yaml *list);

/* Appends a selector's requirement to the list: {key, operator: In, values}. */
void ha_tree_add_in(struct sim_arena *arena, struct ha_yaml *list, const char *key,
                    const char *const *value, uint32_t n_values);

/* map[key] = tree, shared and not copied. Does nothing if the tree is NULL,
 * null or empty. */
void ha_tree_set_tree(struct sim_arena *arena, struct ha_yaml *map, const char *key,
                      const struct ha_yaml *tree);

/* Adds all entries of `from` (may be NULL) to the map; equal keys are replaced. */
void ha_tree_add_all(struct sim_arena *arena, struct ha_yaml *map,
                     const struct ha_yaml *from);

/*
 * Merges as Helm does: maps key by key; lists and scalars are replaced as a whole; a
 * null in `over` deletes the key (ha_yaml_overlay keeps it). The inputs are not
 * changed, and nodes keep their origin. Either input may be NULL.
 */
struct ha_yaml *ha_yaml_merge(struct sim_arena *arena, const struct ha_yaml *base,
                              const struct ha_yaml *over);

/* Reports an error at a node, with its source line. Returns a negative code
 * for `return`. */
int ha_yaml_error(struct sim_err *err, const struct ha_yaml *node, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));
/* Reports an error at an origin, with its source line. Returns a negative code. */
int ha_origin_error(struct sim_err *err, const struct ha_origin *place, const char *fmt,
                    ...) __attribute__((format(printf, 3, 4)));

#endif
