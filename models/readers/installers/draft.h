/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A kind: Host or kind: ControlPlane under construction, and what had to be assumed for
 * it. Like a struct ha_reader it keeps its first error, which ha_draft_finish returns.
 */
#ifndef HA_DRAFT_H
#define HA_DRAFT_H

#include "models/readers/forms/installed.h"
#include "models/text/yaml_queries.h"
#include "models/text/yaml_reader.h"

#define HA_DRAFT_MOST_NODES 5000
#define HA_ZONE_LABEL       "topology.kubernetes.io/zone"

struct ha_draft {
    struct ha_reader in;
    const struct ha_form_call *call;
    struct ha_form_result *out;
    const struct ha_installed *cluster;
    struct ha_yaml *tree;
    struct ha_notes assumed; /* phrases */
};

/* Starts an empty tree with the name of the cluster. */
struct ha_draft ha_draft_begin(const struct ha_form_call *call,
                               const struct ha_installed *cluster,
                               struct ha_form_result *out, struct sim_err *err);

/* Adds a phrase to the list of assumptions, unless the list has it. */
#define ha_draft_assume_as(d, ...)                                                     \
    ha_notes_add(&(d)->assumed, (d)->in.arena, __VA_ARGS__)
#define ha_draft_assume(d, ...) ha_draft_assume_as(d, HA_ASSUMED, __VA_ARGS__)

/* Does the user give this key of the ControlPlane? Then nothing is assumed for it. */
bool ha_draft_is_overridden(const struct ha_draft *d, const char *path);

/* Sets map[key] to a text or a number. Messages about it will point to `at`; NULL
 * stands for the start of the document. */
void ha_draft_set(struct ha_draft *d, struct ha_yaml *map, const char *key,
                  const char *text, const struct ha_yaml *at);
void ha_draft_set_count(struct ha_draft *d, struct ha_yaml *map, const char *key,
                        int64_t count, const struct ha_yaml *at);

/* map[key]: a map or a list, which is made if it is missing. */
struct ha_yaml *ha_draft_part(struct ha_draft *d, struct ha_yaml *map, const char *key,
                              enum ha_node_kind kind);

/* True if the text holds a placeholder: ${NAME}, $NAME, {{ name }} or <name>. */
bool ha_is_variable(const char *text);

/* The number in a text such as "3" or "${COUNT:=3}", or -1. */
int64_t ha_count_in(const char *text);

/* A number of machines at a path, or `fallback` if it is absent. A variable without a
 * default is an error. */
int64_t ha_draft_read_count(struct ha_draft *d, const struct ha_yaml *map,
                            const char *path, int64_t fallback);

/* Sets the catalogue. NULL stands for on-prem, as an assumption. */
void ha_draft_set_catalog(struct ha_draft *d, const char *catalog);

/* Sets the Kubernetes version of a host from a text such as "v1.33.2+k0s.0". Other
 * texts leave the default. */
void ha_draft_set_version(struct ha_draft *d, const char *version);

/* Is "default", the zone of nodes without a label, the only one in the list? */
bool ha_zones_are_unnamed(const struct ha_yaml *zones);

/* Appends a name to a list unless it is there. */
void ha_draft_add_name(struct ha_draft *d, struct ha_yaml *list, const char *name);

/* Does so for each name in map[key]. */
void ha_draft_add_names(struct ha_draft *d, struct ha_yaml *list,
                        const struct ha_yaml *map, const char *key);

/* Adds a taint, written as KEY=VALUE:EFFECT or KEY:EFFECT, to a pool or a node. */
void ha_draft_add_taint(struct ha_draft *d, struct ha_yaml *item, const char *taint);

/* Adds the taints of a list of objects or texts, or of a map KEY: VALUE:EFFECT. */
void ha_draft_add_taints(struct ha_draft *d, struct ha_yaml *item,
                         const struct ha_yaml *taints);

/* Adds a label to a pool or a node, or the labels of a map, which may be NULL. */
void ha_draft_add_label(struct ha_draft *d, struct ha_yaml *item, const char *key,
                        const char *value);
void ha_draft_add_labels(struct ha_draft *d, struct ha_yaml *item,
                         const struct ha_yaml *labels);

/* Labels a pool with the fewest nodes that it may have, unless that is at most one. */
void ha_draft_set_minimum(struct ha_draft *d, struct ha_yaml *pool, int64_t least);

/* Labels a pool with the most nodes that it may have, if that is a positive number. */
void ha_draft_set_maximum(struct ha_draft *d, struct ha_yaml *pool, int64_t most);

/* A copy of a list of zones, ordered by the nodes that nodePools has in them. */
struct ha_yaml *ha_draft_emptiest_first(struct ha_draft *d,
                                        const struct ha_yaml *zones);

/* Adds `count` nodes like `pool` to nodePools, spread evenly over a list of zones. The
 * first zones get the remainder. An autoscaler may raise the nodes to `most`. */
void ha_draft_add_pool(struct ha_draft *d, const struct ha_yaml *pool,
                       const struct ha_yaml *zones, int64_t count, int64_t most);

/* Sets the capacity of a pool or a machine (machine_sizes.c). */
void ha_draft_set_capacity(struct ha_draft *d, struct ha_yaml *item, int64_t vcpu,
                           int64_t mib);

/* Sets the ephemeral storage of a pool to the GiB at a path, or to `usual_gib` if the
 * path is absent. The host's assumed disk stays if that is 0, or an open variable. */
void ha_draft_set_disk(struct ha_draft *d, struct ha_yaml *pool,
                       const struct ha_yaml *map, const char *path, int64_t usual_gib);

/* Sets capacity and labels from the name of a machine type of AWS, Azure or GCP.
 * Returns its memory in MiB, or 0 if the type is unknown. `item` may be NULL. */
int64_t ha_draft_set_machine_type(struct ha_draft *d, struct ha_yaml *item,
                                  const char *type);

/* Lists the fields of a node that are not simulated, by a table of field_tables.def.
 * The node stands at `path` in `object`. Both may be NULL. */
void ha_draft_search(struct ha_draft *d, const struct ha_yaml *object,
                     const char *table, const struct ha_yaml *node, const char *path);

/* Enters a field as one that is not simulated. It stands at `path` in `object`, which
 * may be NULL, and messages call it `name`. */
void ha_draft_add_field(struct ha_draft *d, const struct ha_yaml *object,
                        enum ha_bearing bearing, const char *path, const char *name,
                        struct ha_origin place);

/* Enters the field at a path of an object as one that is not simulated, unless it is
 * absent. */
void ha_draft_leave_out(struct ha_draft *d, const struct ha_yaml *object,
                        const char *path, enum ha_bearing bearing);

/* Writes the note: what the document is read as, and the assumptions. */
void ha_draft_note(const struct ha_draft *d, const char *what);

/* Returns the tree in the result, to lie below the user's files, and writes the note.
 * `tool` names the form: "a talconfig". */
[[nodiscard]] int ha_draft_finish(struct ha_draft *d, const char *tool);

#endif
