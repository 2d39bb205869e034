/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The sentences about node pools and their autoscalers, for screens, reports and slides
 * alike. All texts live in the arena. */
#ifndef HA_POOL_WORDS_H
#define HA_POOL_WORDS_H

#include "models/capacity/capacity_words.h"

/* Returns the name to print for a pool. */
const char *ha_pool_name(struct sim_arena *arena, const struct ha_pool *pool);

/* Joins the names of the pools that leader i is sized with, as in "web-a + web-b". */
const char *ha_pool_group_name(struct sim_arena *arena, const struct ha_pools *all,
                               uint32_t i);

/* Returns the first line of the output if the cluster has several pools and some must
 * grow. An example is "Add 3 nodes to the pool search (+$420/mo)", with a reason.
 * `when` is a deadline to include, such as " before month 6". */
struct ha_capacity_words ha_order_words(struct sim_arena *arena,
                                        const struct ha_capacity *capacity,
                                        const char *when);

/* Lists the pools whose node counts in `size`, which belongs to `capacity`, differ from
 * those in `today`, as in "apps from 6 to 3, search from 3 to 6". A `sign` of 1 lists
 * only the pools that grow, and -1 only those that shrink. Returns NULL if there are
 * none. */
const char *ha_resized_words(struct sim_arena *arena, const struct ha_pools *today,
                             const struct ha_capacity *capacity,
                             const struct ha_nodes_needed *size, int sign);

/* Names the pools that lose all their nodes in a zone outage; NULL if none does. */
const char *ha_stranded_words(struct sim_arena *arena,
                              const struct ha_capacity *capacity);

/* Returns the first of n rising loads for which a pool needs more than `limit` nodes,
 * or NULL. */
const struct ha_capacity *ha_pool_outgrows(const struct ha_capacity *load, uint32_t n,
                                           uint32_t pool, uint32_t limit);

/* Holds the notes that are printed beside the node counts. Each has a label. */
struct ha_pool_notes {
    uint32_t n;
    struct {
        const char *label, *text;
    } note[12];
};

/* Appends a note, unless its text is NULL. */
void ha_pool_note(struct ha_pool_notes *notes, const char *label, const char *text);

/* Returns the notes for one load or, if `growth` is not NULL, for all its loads. The
 * notes name autoscaler maxima that are too low, node counts that rely on the
 * autoscaler, the pool that nines chose to grow, and pools in a single zone. */
struct ha_pool_notes ha_pool_notes(struct sim_arena *arena,
                                   const struct ha_capacity *capacity,
                                   const struct ha_growth *growth);

#endif
