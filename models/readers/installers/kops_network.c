/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * By default, kOps gives each zone a NAT gateway and a node of the API's load balancer.
 * That is what nines simulates. Three things depart from it, and are unread:
 *
 *   api.loadBalancer.subnets   if it omits a zone of the cluster
 *   a subnet's egress          if another zone has the same one. The file does not say
 *                              where that gateway is
 *   a private subnet's id      if the nodes reach the API through a public load
 *                              balancer. The routes of an existing subnet are unknown
 *
 * Sources: kOps documentation, "Cluster Resource" and "Network Topologies in kOps".
 */
#include "models/readers/installers/kops_network.h"

#include <string.h>

#include "models/text/shown_values.h"

static bool agree_on(const struct ha_yaml *a, const struct ha_yaml *b, const char *key)
{
    return strcmp(ha_yaml_text_at(a, key), ha_yaml_text_at(b, key)) == 0;
}

/* Does the list name a subnet in the zone of `subnet`? */
static bool covers(const struct ha_yaml *listed, const struct ha_yaml *subnets,
                   const struct ha_yaml *subnet)
{
    for (uint32_t i = 0; i < ha_yaml_count(listed); i++) {
        for (uint32_t s = 0; s < subnets->n; s++) {
            if (agree_on(listed->item[i], subnets->item[s], "name") &&
                agree_on(subnet, subnets->item[s], "zone")) {
                return true;
            }
        }
    }
    return false;
}

static bool covers_all(const struct ha_yaml *listed, const struct ha_yaml *subnets)
{
    for (uint32_t s = 0; s < ha_yaml_count(subnets); s++) {
        if (!covers(listed, subnets, subnets->item[s])) {
            return false;
        }
    }
    return true;
}

static bool shares_egress(const struct ha_yaml *subnets, const struct ha_yaml *subnet)
{
    for (uint32_t s = 0; s < subnets->n; s++) {
        if (agree_on(subnet, subnets->item[s], "egress") &&
            !agree_on(subnet, subnets->item[s], "zone")) {
            return true;
        }
    }
    return false;
}

static void leave_out(struct ha_draft *d, const struct ha_yaml *cluster, uint32_t index,
                      const char *key, const char *words)
{
    const struct ha_yaml *subnet = ha_yaml_at(cluster, "spec.subnets")->item[index];

    ha_draft_add_field(d, cluster, HA_BEARS_path,
                       sim_arena_printf(d->in.arena, "spec.subnets[%u].%s", index, key),
                       words, ha_yaml_get(subnet, key)->place);
}

void ha_kops_check_network(struct ha_draft *d, const struct ha_yaml *cluster)
{
    const struct ha_yaml *subnets = ha_yaml_at(cluster, "spec.subnets");
    const struct ha_yaml *balancer = ha_yaml_at(cluster, "spec.api.loadBalancer");
    const struct ha_yaml *listed = ha_yaml_get(balancer, "subnets");
    const bool is_api_outside =
        ha_is_true_at(balancer, "useForInternalApi") &&
        strcmp(ha_yaml_text_at(balancer, "type"), "Internal") != 0;

    if (ha_yaml_count(listed) > 0 && !covers_all(listed, subnets)) {
        ha_draft_add_field(d, cluster, HA_BEARS_path, "spec.api.loadBalancer.subnets",
                           "the load balancer's subnet list", listed->place);
    }
    for (uint32_t s = 0; s < ha_yaml_count(subnets); s++) {
        const struct ha_yaml *subnet = subnets->item[s];
        const bool has_egress = *ha_yaml_text_at(subnet, "egress") != '\0';
        const bool is_foreign =
            *ha_yaml_text_at(subnet, "id") != '\0' &&
            !ha_is_among(ha_yaml_text_at(subnet, "type"), "Public|Utility");

        if (has_egress && shares_egress(subnets, subnet)) {
            leave_out(d, cluster, s, "egress", "the shared egress");
        } else if (!has_egress && is_foreign && is_api_outside) {
            leave_out(d, cluster, s, "id", "the routing of an existing subnet");
        }
    }
}
