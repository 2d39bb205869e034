/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Settings of a design that are accepted but change no answer (no_effect.def). */
#ifndef HA_NO_EFFECT_H
#define HA_NO_EFFECT_H

#include "models/design/design.h"

/* Lists those that the user has set in design->idle. */
void ha_no_effect_list(struct ha_design *design);

/* Adds one note for each reason that every answer must give. */
void ha_no_effect_note(struct ha_notes *notes, struct sim_arena *arena,
                       const struct ha_design *design);

#endif
