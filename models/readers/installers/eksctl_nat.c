/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * By default, eksctl builds a VPC with one NAT gateway, in the first zone, and gives
 * the API only a public endpoint (eksctl: defaults.go and vpc_ipv4.go). Private nodes
 * in all zones then lose the API with that zone. The file does not show the routes of
 * the user's own VPC, so there they are unread.
 */
#include "models/readers/installers/eksctl_nat.h"

#include <string.h>

#include "models/readers/installers/node_groups.h"

void ha_eksctl_read_route(struct ha_draft *d, const struct ha_yaml *config,
                          const struct ha_yaml *group)
{
    const struct ha_yaml *vpc = ha_yaml_get(config, "vpc");
    const char *gateway = ha_yaml_text(ha_yaml_at(vpc, "nat.gateway"), "Single");

    if (!ha_is_true_at(group, "privateNetworking") ||
        ha_is_true_at(vpc, "clusterEndpoints.privateAccess") ||
        ha_is_true_at(config, "privateCluster.enabled")) {
        return;
    }
    if (ha_yaml_get(vpc, "id") != NULL || ha_yaml_get(vpc, "subnets") != NULL) {
        ha_leave_out_route(d,
                           (struct ha_account_entry){
                               .object = config, .path = "vpc", .place = vpc->place},
                           "vpc.clusterEndpoints.privateAccess");
    } else if (strcmp(gateway, "Single") == 0) {
        ha_tree_set_plain(d->in.arena, d->tree, "singleNatGateway", "true");
    }
}
