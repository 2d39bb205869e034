/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The zones of the node groups in an eksctl ClusterConfig. */
#ifndef HA_EKSCTL_ZONES_H
#define HA_EKSCTL_ZONES_H

#include "models/readers/installers/draft.h"

/* Returns the list of zones of one group of the ClusterConfig `doc`. Assumptions and
 * errors are noted in the draft. */
const struct ha_yaml *ha_eksctl_zones(struct ha_draft *d, const struct ha_yaml *doc,
                                      const struct ha_yaml *group);

#endif
