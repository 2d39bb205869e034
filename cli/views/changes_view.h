/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The losses that stand beside the total: bad releases, and changes to the cluster. */
#ifndef CLI_CHANGES_VIEW_H
#define CLI_CHANGES_VIEW_H

#include "cli/formats/document.h"
#include "models/design/design.h"

/* Adds a row for each that the design has, to a table of values. */
void cli_add_change_rows(struct cli_document *doc, const struct ha_design *design);

#endif
