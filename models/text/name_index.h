/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * An index from names to positions in an array of the caller. It replaces loops over
 * all objects, which take quadratic time for the manifests of a whole cluster.
 *
 * Each name belongs to a Kubernetes namespace. The empty namespace matches every
 * namespace, because rendered charts often leave it out.
 *
 *     ha_index_add(&index, i, space, "%s=%s", key, value);
 *
 *     struct ha_hits hits = ha_index_find(&index, space, "app=%s", name);
 *
 *     while (ha_hits_next(&hits)) {
 *         use(array[hits.at]);
 *     }
 */
#ifndef HA_NAME_INDEX_H
#define HA_NAME_INDEX_H

#include "models/text/intern.h"

struct ha_index {
    struct ha_intern names;
    struct ha_index_chain *chain; /* one for each name */
};

/* The positions of one name, in ascending order. */
struct ha_hits {
    uint32_t n;  /* how many there are */
    uint32_t at; /* set by ha_hits_next */
    const struct ha_index_link *in_space, *without_space;
};

/* Starts an empty index in the arena. */
void ha_index_init(struct ha_index *index, struct sim_arena *arena);

/* Files a position under a name. Add the positions of one name in ascending order. */
void ha_index_add(struct ha_index *index, uint32_t at, const char *space,
                  const char *format, ...) __attribute__((format(printf, 4, 5)));

/* The positions under a name. Only the first 1,000 bytes of a name count, which is more
 * than Kubernetes allows. */
struct ha_hits ha_index_find(const struct ha_index *index, const char *space,
                             const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* Moves hits->at to the next position. Returns false after the last one. */
bool ha_hits_next(struct ha_hits *hits);

#endif
