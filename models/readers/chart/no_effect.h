/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Settings of a design that are accepted but change no answer (no_effect.def). */
#ifndef HA_NO_EFFECT_H
#define HA_NO_EFFECT_H

#include "models/design/design.h"

struct ha_no_effect {
    const char *path, *usual, *why;
    uint8_t when, where;
};

/* The next row after `after` (NULL: the first) that the user has set; NULL: no more. */
const struct ha_no_effect *ha_no_effect_next(const struct ha_design *design,
                                             const struct ha_no_effect *after);

/* What is said above each answer: one sentence for each reason, joined by "; ", or NULL
 * when there is nothing to say. */
const char *ha_no_effect_note(struct sim_arena *arena, const struct ha_design *design);

#endif
