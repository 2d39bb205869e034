/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How a design was read: its workloads and services, for `nines show`. */
#ifndef CLI_READING_VIEW_H
#define CLI_READING_VIEW_H

#include "cli/views/view_parts.h"

/* The workloads as a JSON array; empty if the design is NULL. */
json_t *cli_workloads_json(const struct ha_design *design);

/* The services as a JSON array; empty if the design is NULL. */
json_t *cli_services_json(const struct ha_design *design);

/* Writes the reading of an application as a kind: Workloads, to be corrected. */
void cli_write_reading(FILE *out, const struct ha_design *design);

/* Adds the name of an application, its notes and its tables. */
void cli_add_reading(struct cli_document *doc, const struct ha_design *design);

/* Adds the tables of an application's workloads and services. */
void cli_add_reading_tables(struct cli_document *doc, const struct ha_design *design);

#endif
