/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The difference between two texts, as `git apply` and `patch -p1` take it. */
#ifndef HA_TEXT_DIFF_H
#define HA_TEXT_DIFF_H

#include <stdbool.h>
#include <stdio.h>

/* Whether a line may be printed. */
enum ha_line_use {
    HA_LINE_FREE,
    HA_LINE_IF_NEEDED,  /* as the one line of context that git apply needs */
    HA_LINE_NO_CONTEXT, /* only if it changes */
    HA_LINE_HIDDEN
};

/* What the caller should know about a diff. */
struct ha_diff_notes {
    unsigned hidden_line;  /* the first HA_LINE_HIDDEN that changes, or 0 */
    unsigned comment_line; /* the first other line that changes and is not free, or 0 */
    bool lacks_context;    /* git apply needs --unidiff-zero */
};

/* Writes a unified diff with up to three lines of context; nothing for equal texts.
 * `use` has an entry for each line of `before`, from index 1; NULL frees all lines. */
struct ha_diff_notes ha_diff_write(FILE *out, const char *path, const char *before,
                                   const char *after, const enum ha_line_use *use);

#endif
