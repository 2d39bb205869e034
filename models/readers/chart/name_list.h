/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A list of names for a message: "a, b, c and 4 more". */
#ifndef HA_NAME_LIST_H
#define HA_NAME_LIST_H

#include <stdint.h>

#include "sim/arena.h"

struct ha_name_list {
    uint32_t most; /* the number of names that are written out */
    uint32_t n;
    const char *text;
};

/* Adds a name; it is copied. */
void ha_name_list_add(struct sim_arena *arena, struct ha_name_list *list,
                      const char *name);

/* The names with commas, and the number of the others. "nothing" for an empty list. */
const char *ha_name_list_text(struct sim_arena *arena, const struct ha_name_list *list);

#endif
