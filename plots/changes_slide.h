/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Lays out the two slides that have text. `changes` has a numbered table of what to do,
 * and a panel of labelled caveats. `basis` has only labelled lines, on white. */
#ifndef PLOT_CHANGES_SLIDE_H
#define PLOT_CHANGES_SLIDE_H

#include "plots/chart_files.h"
#include "models/capacity/capacity_table.h"

#define PLOT_MOST_CHANGES 128

/* Is a row of the table if it has no label, and otherwise a line of the panel. */
struct plot_change {
    const char *label; /* such as "Warning", or NULL */
    const char *text;
    const char *second; /* the second cell of a row; may be NULL or empty */
};

struct plot_changes {
    const char *title;
    const char
        *panel_title; /* The title of a page without rows, or NULL for the same. */
    const char *heading[2]; /* The second is shown only if a row has a second cell. */
    /* Only `basis` has these lines. They are drawn in place of its last item's text. */
    const struct plot_lines *command;
    /* If this is not NULL, the rows are drawn from it, and their items only count
     * words. */
    const struct ha_capacity_table *schedule;
    const char *subtitle; /* of the first page; may be NULL */
    bool is_backup; /* True if the chart is written, but is no page of the deck. */
    uint32_t n;
    /* True if the last item is an Option. If it would be alone on a page, it is left in
     * the deck's `option` instead. */
    bool has_option;
    struct plot_change item[PLOT_MOST_CHANGES]; /* All rows come before all lines. */
};

/* Appends an item, unless its text is NULL. The texts are not copied. */
void plot_changes_add(struct plot_changes *changes, struct plot_change item);

/* Adds as many pages to the deck as the items need, and none if there is no item. The
 * deck's first such page is the chart `changes`, the next `changes_2`, and so on.
 * The pages of `basis` are named likewise. Errors: as plot_slide_draw. */
int plot_changes_draw(const struct plot_changes *changes, struct plot_deck *deck,
                      struct sim_err *err);

#endif
