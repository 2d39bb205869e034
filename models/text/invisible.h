/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Characters that look like a blank, or like nothing, and break a YAML file. */
#ifndef HA_INVISIBLE_H
#define HA_INVISIBLE_H

#include <stddef.h>

#include "sim/err.h"

/* Adds to the message of an error what the reader cannot see in line `line` (from 1) of
 * the text: a tab in the indentation, a no-break space. Comments are not searched.
 * Returns true if it found one. */
bool ha_invisible_note(struct sim_err *err, const char *text, size_t length, int line);

/* For a syntax error: also searches the lines above, because libyaml notices a key with
 * a wrong blank only at the next key. */
void ha_invisible_note_near(struct sim_err *err, const char *text, size_t length,
                            int line);

#endif
