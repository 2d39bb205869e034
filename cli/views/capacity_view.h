/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The verdict on the loss of a zone and the nodes needed, for `fleet`, `place` and the
 * report. */
#ifndef CLI_CAPACITY_VIEW_H
#define CLI_CAPACITY_VIEW_H

#include "cli/views/view_parts.h"
#include "models/drills/fleet_study.h"

/* "cpu", "memory" and so on. */
extern const char *const cli_resource_name[HA_SCHED_N_RESOURCES];

/* The words in capitals. CLI_HEADING formats them first, for the head of a column. */
const char *cli_capitals(struct cli_document *doc, const char *words);
#define CLI_HEADING(doc, ...) cli_capitals(doc, cli_text(doc, __VA_ARGS__))

/* Adds a paragraph if the tenants that are said to run today cannot do so. */
void cli_add_contradiction(struct cli_document *doc, const struct ha_fleet *fleet);

/* Continues the last paragraph: has the host room to lose a zone, and why not? */
void cli_add_zone_verdict(struct cli_document *doc, const struct ha_fleet *fleet,
                          const struct ha_reserves *reserves);

/* Adds a line to the last paragraph: the nodes that it takes, beside those of
 * `host`. */
void cli_add_nodes_advice(struct cli_document *doc, const struct ha_capacity *capacity,
                          const struct ha_reserves *today, const struct ha_host *host);

/* Adds a cell with a number of nodes and their price. */
void cli_add_nodes_cell(struct cli_document *doc, const struct ha_nodes_needed *needed);

/* Adds the footnote of such cells, if one of n capacities needs it. */
void cli_add_nodes_footnote(struct cli_document *doc,
                            const struct ha_capacity *capacity, uint32_t n);

/* Adds the table of the nodes needed in today's size, and in each of `sizes`. */
void cli_add_node_sizes(struct cli_document *doc, const struct ha_capacity *today,
                        const struct ha_capacity *resized,
                        const struct ha_node_sizes *sizes);

/* Adds the settings that give the host the needed nodes, if it has fewer today. */
void cli_add_nodes_settings(struct cli_document *doc,
                            const struct ha_nodes_needed *needed, uint32_t n_today);

/* Continues the last paragraph: at which count each reserve of today's host ends. */
void cli_add_growth_ends(struct cli_document *doc, const struct ha_growth *growth);

/* Adds the table of nodes against virtual clusters. */
void cli_add_growth_table(struct cli_document *doc, const struct ha_growth *growth);

/* Returns {fit, node_loss, zone_loss}: whether the host has each reserve. */
json_t *cli_reserves_json(const struct ha_reserves *reserves);

/* Sets `nodes_needed` and `capacity` of an object. */
void cli_capacity_json(json_t *object, const struct ha_capacity *capacity);

/* Returns the growth as JSON. */
json_t *cli_growth_json(const struct ha_growth *growth);

#endif
