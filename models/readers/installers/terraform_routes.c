/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * How the nodes of EKS reach its API. With a private endpoint, they stay in the VPC. By
 * default there is only a public one, so they follow the default route of their subnet:
 *
 *     aws_subnet <- aws_route_table_association -> route or aws_route -> gateway
 *
 * An internet gateway, a regional NAT gateway and one in the subnet's own zone tie no
 * zone to another. One NAT gateway for all subnets is simulated, as for eksctl. Any
 * other way is unread, and so is one that the file does not show.
 *
 * Source: Amazon EKS API Reference, "VpcConfigRequest".
 */
#include <string.h>

#include "models/readers/installers/terraform_file.h"

#define ANYWHERE "0.0.0.0/0"

/* Returns the values of the first resource of a type with this text at a key, or NULL.
 * A data source counts, but not what only the state before a plan has. */
static const struct ha_yaml *find(const struct ha_tf_file *f, const char *type,
                                  const char *key, const char *text)
{
    for (const struct ha_tf_resource *r = f->resource; r < f->resource + f->n; r++) {
        const bool is_current = r->is_managed || strstr(r->address, "data.") != nullptr;

        if (*text != '\0' && is_current && strcmp(r->type, type) == 0 &&
            strcmp(ha_yaml_text_at(r->values, key), text) == 0) {
            return r->values;
        }
    }
    return nullptr;
}

static bool has_text(const struct ha_yaml *values, const char *key, const char *text)
{
    return strcmp(ha_yaml_text_at(values, key), text) == 0;
}

/* Returns NULL if the file does not show the route. */
static const struct ha_yaml *default_route(const struct ha_tf_file *f,
                                           const char *subnet)
{
    const char *table = ha_yaml_text_at(
        find(f, "aws_route_table_association", "subnet_id", subnet), "route_table_id");
    const struct ha_yaml *routes =
        ha_yaml_get(find(f, "aws_route_table", "id", table), "route");

    for (const struct ha_tf_resource *r = nullptr;
         *table != '\0' && (r = ha_tf_next(f, "aws_route", r)) != nullptr;) {
        if (has_text(r->values, "route_table_id", table) &&
            has_text(r->values, "destination_cidr_block", ANYWHERE)) {
            return r->values;
        }
    }
    for (uint32_t i = 0; i < ha_yaml_count(routes); i++) {
        if (has_text(routes->item[i], "cidr_block", ANYWHERE)) {
            return routes->item[i];
        }
    }
    return nullptr;
}

/* The ways out of the subnets of all node groups. */
struct ways {
    uint32_t n_subnets;
    uint32_t n_unknown;  /* The file does not show where these subnets lead. */
    uint32_t n_crossing; /* These use a NAT gateway in another zone. */
    const char *zone;    /* of the first NAT gateway */
    uint32_t n_by_zone;  /* These use a NAT gateway in that zone. */
};

static void add_way(const struct ha_tf_file *f, const char *id, struct ways *ways)
{
    const struct ha_yaml *subnet = find(f, "aws_subnet", "id", id);
    const struct ha_yaml *route = default_route(f, id);
    const struct ha_yaml *gateway =
        find(f, "aws_nat_gateway", "id", ha_yaml_text_at(route, "nat_gateway_id"));
    const char *zone = ha_yaml_text_at(
        find(f, "aws_subnet", "id", ha_yaml_text_at(gateway, "subnet_id")),
        "availability_zone");
    const bool is_public =
        route != nullptr
            ? strncmp(ha_yaml_text_at(route, "gateway_id"), "igw-", strlen("igw-")) == 0
            : ha_is_true_at(subnet, "map_public_ip_on_launch");

    ways->n_subnets++;
    if (is_public || has_text(gateway, "availability_mode", "regional")) {
        return;
    }
    if (*zone == '\0' || subnet == nullptr) {
        ways->n_unknown++;
        return;
    }
    ways->zone = ways->zone != nullptr ? ways->zone : zone;
    ways->n_by_zone += strcmp(zone, ways->zone) == 0;
    ways->n_crossing += !has_text(subnet, "availability_zone", zone);
}

/* The simulated gateway is in the first zone. Returns false if no node is in `zone`. */
static bool put_first(struct ha_yaml *zones, const char *zone)
{
    for (uint32_t z = 0; z < zones->n; z++) {
        struct ha_yaml *item = zones->item[z];

        if (strcmp(item->text, zone) == 0) {
            zones->item[z] = zones->item[0];
            zones->item[0] = item;
            return true;
        }
    }
    return false;
}

void ha_tf_read_routes(struct ha_tf_file *f, const struct ha_tf_resource *cluster)
{
    const struct ha_yaml *vpc =
        cluster != nullptr ? ha_yaml_get(cluster->values, "vpc_config") : nullptr;
    const struct ha_tf_resource *last = nullptr;
    struct ways ways = {};

    if (ha_is_true_at(vpc, "endpoint_private_access")) {
        return;
    }
    for (const struct ha_tf_resource *r = nullptr;
         (r = ha_tf_next(f, "aws_eks_node_group", r)) != nullptr; last = r) {
        const struct ha_yaml *ids = ha_yaml_get(r->values, "subnet_ids");

        for (uint32_t i = 0; i < ha_yaml_count(ids); i++) {
            add_way(f, ha_yaml_text(ids->item[i], ""), &ways);
        }
    }
    if (vpc == nullptr) { /* Nothing shows that the endpoint is only public. */
        if (ways.n_crossing > 0) {
            ha_tf_leave_out(f, last, "subnet_ids", HA_BEARS_path);
        }
    } else if (ways.n_crossing > 0 && ways.n_by_zone == ways.n_subnets &&
               put_first(f->groups.zones, ways.zone)) {
        ha_tree_set_plain(f->d.in.arena, f->d.tree, "singleNatGateway", "true");
    } else if (ways.n_crossing + ways.n_unknown > 0) {
        const char *path = sim_arena_printf(f->d.in.arena, "%s.%.63s.vpc_config",
                                            cluster->type, cluster->name);

        ha_leave_out_route(
            &f->d,
            (struct ha_account_entry){.path = path, .place = cluster->values->place},
            "endpoint_private_access");
    }
}
