/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The parts of answers about recovery and regions: RTO, RPO, failovers, break-even. */
#ifndef CLI_RECOVERY_VIEW_H
#define CLI_RECOVERY_VIEW_H

#include "cli/views/view_parts.h"

/* Adds rows to a table that has a column for each of n designs. They say how each
 * recovers from a disaster, and how much time and data that costs on average. */
void cli_add_recovery_rows(struct cli_document *doc, const struct ha_finding *finding,
                           uint32_t n);

/* Adds a paragraph on the loss of a region, if the design has several. */
void cli_add_region_loss(struct cli_document *doc, const struct ha_target *target);

/* Has a design regions, or is --rto or --rpo given? */
bool cli_shows_recovery(const struct ha_decision *decision);

/* Adds the verdicts on --rto and --rpo, if they are given. */
void cli_add_recovery_verdict(struct cli_document *doc,
                              const struct ha_decision *decision);

/* Says whether further regions pay off, if designs with and without them are
 * compared. */
void cli_add_break_even(struct cli_document *doc, const struct ha_comparison *c,
                        const struct ha_decision *decision);

/* The member "recovery" of a result. */
json_t *cli_recovery_json(const struct ha_finding *finding,
                          const struct ha_objectives *objectives);

/* The member "break_even" of a comparison: one item for each design with regions. */
json_t *cli_break_even_json(const struct ha_comparison *c);

#endif
