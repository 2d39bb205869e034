/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How the private nodes of an eksctl ClusterConfig reach the API of EKS. */
#ifndef HA_EKSCTL_NAT_H
#define HA_EKSCTL_NAT_H

#include "models/text/yaml.h"

/* Do the nodes of this group reach the API only through a single NAT gateway? */
bool ha_eksctl_needs_single_nat(const struct ha_yaml *config,
                                const struct ha_yaml *group);

#endif
