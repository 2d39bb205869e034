/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The nodes of an application whose user describes none. */
#ifndef HA_ASSUMED_HOST_H
#define HA_ASSUMED_HOST_H

#include "models/design/design.h"

/* The host tree, with nodes that have the size and the labels that the workloads among
 * `objects` ask for. It notes that in the design. Returns `host` itself if a file
 * describes the nodes, or if the usual ones will do. */
const struct ha_yaml *ha_assumed_host(struct ha_design *design,
                                      const struct ha_yaml *host,
                                      const struct ha_yaml *objects);

#endif
