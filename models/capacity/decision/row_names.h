/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The names of alternatives: a load or a node type. The arena owns them. */
#ifndef HA_ROW_NAMES_H
#define HA_ROW_NAMES_H

#include "models/fleet/fleet_loss.h"

/* Describes a load of n, such as "30 virtual clusters". For a cluster without tenants,
 * n is a percentage, as in "130% of today's load". */
const char *ha_tenants_words(struct sim_arena *arena,
                             const struct ha_standing *standing, uint32_t n);

/* Names a plain size of a node: "8 CPU, 32Gi". */
const char *ha_size_name(struct sim_arena *arena, int64_t mcpu, int64_t bytes);

/* Names the type of a host's workers. A plain size is "8 CPU, 32Gi" if `is_spelled`, as
 * among --node-sizes, and otherwise "8x32Gi". */
const char *ha_workers_type(struct sim_arena *arena, const struct ha_host *host,
                            bool is_spelled);

#endif
