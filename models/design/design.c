/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Small operations on a design. The readers fill it: models/readers/load.h. */
#include "models/design/design.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "models/text/printable.h"

void ha_design_warn(struct ha_design *design, const char *fmt, ...)
{
    char text[512];
    va_list ap;

    va_start(ap, fmt);
    vsnprintf(text, sizeof(text), fmt, ap);
    va_end(ap);
    if (design->n_warnings < HA_MOST_WARNINGS) {
        design->warning[design->n_warnings++] =
            ha_printable(&design->arena, sim_arena_strdup(&design->arena, text));
    }
}

void ha_design_release(struct ha_design *design)
{
    sim_arena_clear(&design->arena);
    memset(design, 0, sizeof(*design));
    sim_arena_init(&design->arena);
}

const char *ha_kube_rack(const struct ha_yaml *node)
{
    return ha_yaml_text(ha_yaml_get(ha_yaml_at(node, "metadata.labels"), HA_RACK_LABEL),
                        "");
}
