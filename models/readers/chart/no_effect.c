/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "models/readers/chart/no_effect.h"

#include <string.h>

enum when { ALWAYS, OTHER_STORES };
enum where { HEAD, LIST };

static const struct ha_no_effect rows[] = {
#define HA_NO_EFFECT(path, usual, when, where, why) {path, usual, why, when, where},
#include "models/readers/chart/no_effect.def"
#undef HA_NO_EFFECT
};

static bool applies(const struct ha_no_effect *row, const struct ha_design *design)
{
    const struct ha_yaml *value = ha_yaml_at(design->user_values, row->path);

    if (ha_yaml_is_null(value) || strcmp(ha_yaml_text(value, "-"), row->usual) == 0) {
        return false;
    }
    return row->when == ALWAYS || !design->vcluster.store->is_in_replica;
}

const struct ha_no_effect *ha_no_effect_next(const struct ha_design *design,
                                             const struct ha_no_effect *after)
{
    const size_t n = sizeof(rows) / sizeof(rows[0]);

    for (size_t i = after == NULL ? 0 : (size_t)(after - rows) + 1; i < n; i++) {
        if (applies(&rows[i], design)) {
            return &rows[i];
        }
    }
    return NULL;
}

const char *ha_no_effect_note(struct sim_arena *arena, const struct ha_design *design)
{
    const struct ha_no_effect *row = NULL;
    const char *text = NULL;

    while (row = ha_no_effect_next(design, row), row != NULL) {
        const char *name = strrchr(row->path, '.');

        if (row->where == HEAD && (text == NULL || strstr(text, row->why) == NULL)) {
            text = sim_arena_printf(arena, "%s%s%s has no effect here: %s",
                                    text != NULL ? text : "", text != NULL ? "; " : "",
                                    name != NULL ? name + 1 : row->path, row->why);
        }
    }
    return text;
}
