/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How long a write to the store takes: the price of more members and of distance. */
#ifndef CLI_WRITE_TIME_VIEW_H
#define CLI_WRITE_TIME_VIEW_H

#include <jansson.h>

#include "cli/formats/document.h"
#include "models/variants/comparison.h"

/* Ends a table that has a column for each of n designs. It adds their slow writes, and
 * a sentence on what the times leave out, unless no design has a known store. */
void cli_add_write_times(struct cli_document *doc, const struct ha_finding *finding,
                         uint32_t n);

/* Returns the times in seconds; JSON null if they are not known. */
json_t *cli_write_time_json(const struct ha_target *target);

#endif
