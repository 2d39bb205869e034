/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The values in which two revisions of a design differ, with their places in the files
 * and the settings that make or undo each change alone. */
#ifndef HA_CHANGED_VALUES_H
#define HA_CHANGED_VALUES_H

#include "models/design/design.h"

#define HA_MOST_CHANGED_VALUES 200

struct ha_changed_value {
    const char *path; /* as for --set */
    /* For printing; "" for a list, map or object; NULL: that revision has none. */
    const char *before, *after;
    struct ha_origin place; /* in the new revision; of a removed value in the old one */
    const char *setting;    /* makes this change in the old revision; or NULL */
    bool undoes;            /* instead, it undoes the change in the new revision */
    bool is_read;           /* the model is known to read the value */
};

struct ha_changed_values {
    uint32_t n; /* more than HA_MOST_CHANGED_VALUES are dropped */
    struct ha_changed_value *value;
};

/* Compares values, manifests and hosts. All texts live in the arena. */
struct ha_changed_values ha_changed_values_find(struct sim_arena *arena,
                                                const struct ha_design *before,
                                                const struct ha_design *after);

#endif
