/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Chooses the columns of the table of designs, from the answer alone. */
#ifndef HA_COLUMN_RANKS_H
#define HA_COLUMN_RANKS_H

#include "models/answer/closed_answer.h"

/* Returns the answer's table with its ranks, its marks and its decimals. */
struct ha_design_table ha_rank_columns(const struct ha_closed_answer *a);

/* Describes a medium in its own unit, such as characters or pixels. */
struct ha_table_space {
    double width[HA_N_COLUMNS][HA_N_FORMS]; /* The width for HA_FORM_NONE is 0. */
    /* The space for the columns if no name wraps, and if the long names wrap. */
    double usual, most;
};

/* Returns the columns of the highest ranks that fit. Those of HA_RANK_ALWAYS stay even
 * if they do not. */
struct ha_table_layout ha_fit_table(const struct ha_design_table *table,
                                    const struct ha_table_space *space);

/* As ha_fit_table for the space beside the whole names. If one of them would wrap, the
 * table gets the short names, and then does without the availability. */
struct ha_table_layout ha_fit_unwrapped(const struct ha_design_table *table,
                                        const struct ha_table_space *whole,
                                        const struct ha_table_space *brief);

/* Returns the first of the question's domains that is required, is varied, or takes
 * some row down. A slide draws that one. Without any, it returns their number. */
uint32_t ha_deciding_domain(const struct ha_closed_answer *a);

#endif
