/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds what must be hidden in the text of a YAML or JSON file (shown_values.h), for
 * the source line under a message and for the lines of a diff. */
#ifndef HA_SHOWN_LINES_H
#define HA_SHOWN_LINES_H

#include "models/text/shown_values.h"
#include "models/text/text_diff.h"

enum ha_hidden_kind {
    HA_HIDDEN_VALUE,   /* not understood, or in a usual place for credentials */
    HA_HIDDEN_UNREAD,  /* any other value that the model does not read */
    HA_HIDDEN_COMMENT, /* it may be a setting that was commented out */
    HA_HIDDEN_OWN      /* in a format of ours: read, if its key is a known one */
};

typedef void ha_hidden_listener(void *context, struct ha_piece piece,
                                enum ha_hidden_kind kind);

/* Reports each piece to hide that overlaps `part`, in order. `part` lies in `text`. The
 * text need not be valid YAML: what cannot be understood is hidden. The time is linear
 * in the text up to the end of `part`. */
void ha_find_hidden(struct ha_piece text, struct ha_piece part,
                    ha_hidden_listener *listener, void *context);

/* For ha_diff_write: which lines of the text hold a hidden value, or a comment. A diff
 * that `must_apply` may change them, unless they look like a credential. */
const enum ha_line_use *ha_line_uses(struct sim_arena *arena, const char *text,
                                     bool must_apply);

/* The text without its comments. All lines keep their numbers. */
const char *ha_without_comments(struct sim_arena *arena, const char *text);

#endif
