/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Small operations on a design. The readers fill it: models/readers/load.h. */
#include "models/design/design.h"

#include <string.h>

void ha_design_warn_as(struct ha_design *design, struct ha_note_tag tag,
                       const char *fmt, ...)
{
    va_list ap;

    va_start(ap, fmt);
    if (design->n_warnings < HA_MOST_WARNINGS) {
        design->warning_tag[design->n_warnings] = tag;
        design->warning[design->n_warnings++] = ha_sentence(&design->arena, fmt, ap);
    }
    va_end(ap);
}

const char *ha_brief_warning(const struct ha_design *design, uint32_t i)
{
    const char *brief = design->warning_tag[i].brief;

    return brief[0] != '\0' ? brief : design->warning[i];
}

void ha_design_release(struct ha_design *design)
{
    sim_arena_clear(&design->arena);
    memset(design, 0, sizeof(*design));
    sim_arena_init(&design->arena);
}
