/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Small copies of the objects of a large file, for the YAML reader. */
#ifndef HA_YAML_TRIM_H
#define HA_YAML_TRIM_H

#include "models/text/yaml.h"

struct ha_trim_slot;

struct ha_trimmer {
    struct sim_arena *arena;   /* of the copies */
    struct sim_arena *scratch; /* the caller may clear it between calls */
    uint64_t n_kept;           /* nodes made; a long text counts as several */
    struct ha_yaml *rules;     /* kept_fields.def as a tree */
    struct ha_trim_slot *slot; /* hash table of the nodes that can be shared */
    size_t n_slots, n_used;
};

/* Prepares a trimmer. Both arenas must outlive it. */
void ha_trimmer_init(struct ha_trimmer *t, struct sim_arena *arena,
                     struct sim_arena *scratch);

/* Frees the hash table. The copies stay. */
void ha_trimmer_release(struct ha_trimmer *t);

/* Copies the fields of an object that kept_fields.def names. Equal values of several
 * objects share a node, which has the place of the first. */
struct ha_yaml *ha_trim_object(struct ha_trimmer *t, const struct ha_yaml *object);

/* Copies a whole tree. Equal values share a node. */
struct ha_yaml *ha_trim_nothing(struct ha_trimmer *t, const struct ha_yaml *tree);

#endif
