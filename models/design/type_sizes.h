/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The size that the label of an instance type gives a pool or node of a host file. */
#ifndef HA_TYPE_SIZES_H
#define HA_TYPE_SIZES_H

#include "models/text/yaml.h"

/* Returns a copy of a checked host tree, in which the pools and nodes of a known type
 * have that type's capacity. What the tree states itself stays. */
const struct ha_yaml *ha_with_type_sizes(struct sim_arena *arena,
                                         const struct ha_yaml *host);

#endif
