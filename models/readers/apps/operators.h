/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Custom resources of operators. The key `operator` of a product file has templates of
 * the objects that an operator makes from its resource (docs/products.md). They are
 * added to the manifests, and read like any others.
 *
 * Each such object has the key `nines`, with
 *
 *     resource, parent   what it is made from, and the `fields` of their kinds
 *     keys               paths of the resource's own settings
 *     recent             a `key` that the operator has only `since` a recent version
 *     product, settings  what runs in its pods, and more settings of that product
 *     addresses          of a Service: further names that lead to its pods
 *     guessed            no product file describes its resource
 *     section            of a guessed workload: equal for the items of one list
 */
#ifndef HA_OPERATORS_H
#define HA_OPERATORS_H

#include "models/design/field_tables.h"
#include "models/text/yaml_reader.h"

/* Pieces of kinds that count other things than pods, for ha_has_any. */
#define HA_PODLESS_KINDS "Machine|NodePool$|Backup|Restore|Volume|Bucket|Stream$|Topic"

/* Appends the objects that operators make from the resources in the list, unless the
 * list has them. Errors: SIM_ERR_INPUT with a place. */
int ha_operators_expand(struct sim_arena *arena, struct ha_yaml *objects,
                        struct sim_err *err);

/* Likewise for the stores in resources that no product file describes, unless the list
 * has their pods. */
int ha_operators_guess(struct sim_arena *arena, struct ha_yaml *objects,
                       struct sim_err *err);

/* Was the object made by ha_operators_expand? */
bool ha_is_made_by_operator(const struct ha_yaml *object);

/* Replaces the keys of a workload that an operator makes by those of its resource. */
void ha_operator_keys(const struct ha_yaml *object, struct ha_workload_keys *keys);

/* Lists the fields that are not simulated, of the resources from which search->object
 * was made. */
void ha_operator_search_fields(const struct ha_field_search *search);

/* ---- operator_guess.c ---- */

/* Has the map, at any depth, what only pods have: an image, requests, storage or a
 * placement rule? */
bool ha_has_pod_shape(const struct ha_yaml *map);

/* Would ha_guessed_stores find a workload? */
bool ha_is_guessed_store(const struct ha_yaml *resource);

/* A list with a map for each workload of a store: its `path`, `section` and `kind`, the
 * `ending` of its name, its `replicas`, their key `count`, the `labels` of its pods,
 * and each shape under its own key. Empty if the resource is no store. */
const struct ha_yaml *ha_guessed_stores(struct sim_arena *arena,
                                        const struct ha_yaml *resource);

/* ---- operator_template.c ---- */

/* A resource that a path can begin in. */
struct ha_template_root {
    const struct ha_yaml *node; /* or NULL */
    const char *key;            /* its path for --set */
};

struct ha_template {
    struct ha_reader *in;
    struct ha_template_root resource, parent, child, item, item_name, total;
    uint32_t n_nodes; /* made so far */
};

/* The tree for a template, or NULL if it yields nothing. Errors stay in the reader. */
struct ha_yaml *ha_template_fill(struct ha_template *t, const struct ha_yaml *template);

/* The value at the first of the paths "a.b|c.d|=default" that has one; else no node,
 * and the key of the first path. */
struct ha_template_root ha_template_find(const struct ha_template *t,
                                         const char *paths);

#endif
