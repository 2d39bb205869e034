/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How long a write to the store takes: the price of more members and of distance. */
#ifndef CLI_WRITE_TIME_VIEW_H
#define CLI_WRITE_TIME_VIEW_H

#include <jansson.h>

#include "cli/formats/document.h"
#include "models/variants/comparison.h"

/* Adds rows to a table with a column for each design; none if no design has a store
 * whose members are known. */
void cli_add_write_rows(struct cli_document *doc, const struct ha_comparison *c);

/* Adds the sentence on what the rows leave out. */
void cli_add_write_note(struct cli_document *doc, const struct ha_comparison *c);

/* Returns the times in seconds; JSON null if they are not known. */
json_t *cli_write_time_json(const struct ha_target *target);

#endif
