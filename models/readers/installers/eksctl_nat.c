/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * By default, eksctl builds a VPC with one NAT gateway, in the first zone, and gives
 * the API only a public endpoint (eksctl: defaults.go and vpc_ipv4.go). Private nodes
 * in all zones then lose the API with that zone. Nothing is known about the user's own
 * VPC.
 */
#include "models/readers/installers/eksctl_nat.h"

#include <string.h>

bool ha_eksctl_needs_single_nat(const struct ha_yaml *config,
                                const struct ha_yaml *group)
{
    const struct ha_yaml *vpc = ha_yaml_get(config, "vpc");

    if (ha_yaml_get(vpc, "id") != NULL || ha_yaml_get(vpc, "subnets") != NULL) {
        return false;
    }
    if (ha_is_true_at(vpc, "clusterEndpoints.privateAccess") ||
        ha_is_true_at(config, "privateCluster.enabled")) {
        return false;
    }
    return ha_is_true_at(group, "privateNetworking") &&
           strcmp(ha_yaml_text(ha_yaml_at(vpc, "nat.gateway"), "Single"), "Single") ==
               0;
}
