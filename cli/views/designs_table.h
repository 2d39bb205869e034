/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The table of a comparison: a row for each design as written, and a column for each
 * question that was asked. */
#ifndef CLI_DESIGNS_TABLE_H
#define CLI_DESIGNS_TABLE_H

#include "cli/views/view_parts.h"

/* Adds at most `most` rows, the chosen design among them. An unreliable estimate has no
 * figure. */
void cli_add_designs_table(struct cli_document *doc, const struct ha_advice *advice,
                           uint32_t most);

/* Returns the downtime a year of a row with two digits, "none seen" or "not known". */
const char *cli_row_downtime(struct cli_document *doc, const struct ha_advice_row *row);

#endif
