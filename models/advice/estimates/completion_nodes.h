/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The second half of a completion (completion.h), which finds the design's nodes. */
#ifndef HA_COMPLETION_NODES_H
#define HA_COMPLETION_NODES_H

#include "models/advice/estimates/completion.h"

#define HA_AMPLE_NODES 7 /* in each zone: the most members that etcd's FAQ advises */

/* Returns the setting for this number of workers in each zone. */
const char *ha_nodes_setting(struct ha_completion *c, uint32_t each);

/* Is the design enough with so many workers in each zone, or with its own for 0? If so,
 * it becomes the result. */
bool ha_completion_is_enough(struct ha_completion *c, struct ha_variant variant,
                             uint32_t each);

/* Gives a design with workers in `n_zones` zones its nodes, and makes it the result.
 * Returns false if no number of nodes is enough. */
bool ha_complete_nodes(struct ha_completion *c, struct ha_variant variant,
                       const struct ha_host *today, uint32_t n_zones);

#endif
