/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Several replicas cannot share SQLite, which is vCluster's default store. Commands
 * that vary the replicas then compare them on a store that can be shared, and say so.
 *
 *     shared = ha_shared_store_find(arena, &request, &base);
 *     for each variant: if (ha_shared_store_give(&shared, &variant)) print shared.note
 */
#ifndef HA_SHARED_STORE_H
#define HA_SHARED_STORE_H

#include "models/variants/variant.h"

struct ha_shared_store {
    struct sim_arena *arena;
    const struct ha_design *base;
    const struct ha_store *store; /* NULL: that of the base will do, or none does */
    const char *note;             /* a sentence for the user */
    const char *sample; /* the setting that replaces an application's etcd; or NULL */
};

/* Is the varied workload an etcd whose other sizes are those of the sample cluster? */
bool ha_needs_sample(const struct ha_design *design);

/* Finds the first store on which the design of `request`, which is `base`, can run
 * several replicas: embedded etcd, or else a deployed one. */
struct ha_shared_store ha_shared_store_find(struct sim_arena *arena,
                                            const struct ha_design_request *request,
                                            const struct ha_design *base);

/* Gives that store to a variant with several replicas, unless the variant's own
 * settings choose a store. Returns true if it did. */
bool ha_shared_store_give(const struct ha_shared_store *shared,
                          struct ha_variant *variant);

/* Takes both steps for a single variant. Returns the note if it got a store, or
 * NULL. */
const char *ha_shared_store_offer(struct sim_arena *arena, struct ha_variant *variant);

#endif
