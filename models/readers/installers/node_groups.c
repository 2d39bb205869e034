/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A cloud sizes a node group for all its zones together, and spreads the nodes evenly.
 * A pool of a host has the same count in each of its zones, and is either spot or not.
 * So one group becomes several pools with the same name:
 *
 *     4 nodes in a, b, c    {zones: [a], count: 2}  {zones: [b, c], count: 1}
 *     1 node in a, b        {zones: [a], count: 1}  {zones: [b], count: 0}
 *
 * The spot nodes of a mixed group get a pool of their own, NAME-spot. eksctl,
 * Terraform, kOps and Karpenter differ only in where they write these numbers.
 */
#include "models/readers/installers/node_groups.h"

#include <string.h>

#include "models/host/node_edit.h"

struct ha_cloud_groups ha_groups_begin(struct ha_draft *d)
{
    return (struct ha_cloud_groups){.d = d,
                                    .zones =
                                        ha_tree_set_list(d->in.arena, d->tree, "zones"),
                                    .empty_pools = ha_yaml_new_list(d->in.arena)};
}

/* Node groups are often kept in files of their own, with the same cluster name. */
void ha_groups_keep_earlier(struct ha_cloud_groups *all)
{
    struct ha_draft *d = all->d;
    const struct ha_yaml *host = d->call->layers->host;
    const struct ha_yaml *pools = ha_yaml_get(host, "nodePools");

    if (pools == nullptr) {
        return;
    }
    if (strcmp(ha_yaml_text_at(host, "name"), ha_yaml_text_at(d->tree, "name")) != 0) {
        if (ha_read_fail(&d->in, d->cluster->doc,
                         "the nodes are given twice: here and in %s",
                         d->call->host_file)) {
            sim_err_hint(d->in.err, "pass one cluster at a time");
        }
        return;
    }
    ha_draft_add_names(d, all->zones, host, "zones");
    ha_yaml_set(d->in.arena, d->tree, "nodePools",
                ha_yaml_merge(d->in.arena, pools, nullptr));
    all->n_nodes = 1;
}

/* ---- one node ---- */

struct ha_yaml *ha_group_new_pool(struct ha_draft *d, const char *name,
                                  const struct ha_yaml *at)
{
    struct ha_yaml *pool = ha_yaml_new_map(d->in.arena);

    pool->place = at->place;
    ha_draft_set(d, pool, "name", name, at);
    return pool;
}

const char *ha_group_smallest_type(struct ha_draft *d, const struct ha_yaml *map,
                                   const char *path, const char *fallback)
{
    uint32_t n = 0;
    const char **types = ha_read_texts(&d->in, map, path, &n);
    const char *type = fallback;
    int64_t least = INT64_MAX;

    for (uint32_t i = 0; i < n && d->in.code == 0; i++) {
        const int64_t mib = ha_draft_set_machine_type(d, nullptr, types[i]);

        if (i == 0 || (mib > 0 && mib < least)) {
            type = types[i];
            least = mib > 0 ? mib : least;
        }
        if (mib != least && n > 1) {
            ha_draft_assume(d, "the smallest of several instance types");
        }
    }
    return type;
}

void ha_group_fix_pod_limit(struct ha_draft *d, struct ha_yaml *pool, int64_t n_pods)
{
    ha_draft_set_count(d, ha_draft_part(d, pool, "capacity", HA_YAML_MAP), "pods",
                       n_pods, pool);
    ha_draft_add_label(d, pool, HA_POD_LIMIT_LABEL, "fixed");
}

/* ---- one group ---- */

/* How many of `count` nodes are spot machines. AWS rounds in favour of on-demand. */
static int64_t count_spot(const struct ha_cloud_group *g, int64_t count)
{
    return count > g->n_on_demand ? (count - g->n_on_demand) * g->spot_percent / 100
                                  : 0;
}

/* The zones, from the one after those that `count` nodes fill first. */
static const struct ha_yaml *zones_after(struct sim_arena *arena,
                                         const struct ha_yaml *zones, int64_t count)
{
    struct ha_yaml *rest = ha_yaml_new_list(arena);

    for (uint32_t z = 0; z < zones->n; z++) {
        ha_yaml_append(arena, rest, zones->item[(z + count) % zones->n]);
    }
    return rest;
}

/* A group with fewer nodes than zones can still grow into the zones from `first` on.
 * Each gets a pool without nodes. */
static void add_empty_pools(struct ha_cloud_groups *all, const struct ha_cloud_group *g,
                            int64_t first)
{
    struct ha_draft *d = all->d;

    for (int64_t z = first; z < g->zones->n; z++) {
        struct ha_yaml *item = ha_yaml_merge(d->in.arena, nullptr, g->pool);

        ha_draft_add_name(d, ha_draft_part(d, item, "zones", HA_YAML_LIST),
                          g->zones->item[z]->text);
        ha_draft_set_count(d, item, "count", 0, g->pool);
        if (count_spot(g, 1) > 0) {
            ha_tree_set_plain(d->in.arena, item, "spot", "true");
        }
        ha_yaml_append(d->in.arena, all->empty_pools, item);
    }
}

static void note_limit(struct ha_draft *d, const struct ha_cloud_group *g)
{
    const char *name = ha_yaml_text_at(g->pool, "name");

    if (g->limit_key == nullptr || g->limit <= g->count) {
        return;
    }
    ha_draft_assume_as(
        d,
        ha_assumed(HA_MINOR, "%s autoscaler for the %.40s pool",
                   g->can_grow ? "an" : "no", name),
        g->can_grow ? "an autoscaler scales the %.40s pool up to its %s"
                    : "no autoscaler for the %.40s pool, so its %s has no effect",
        name, g->limit_key);
}

/* `pool` is a copy of the group's. */
static void add_spot_nodes(struct ha_draft *d, const struct ha_cloud_group *g,
                           struct ha_yaml *pool)
{
    const int64_t count = count_spot(g, g->count);
    const int64_t most = count_spot(g, g->most);

    ha_draft_set_minimum(d, pool, count_spot(g, g->least));
    ha_draft_set_maximum(d, pool, count_spot(g, g->limit));
    if (count < g->count && most > 0) {
        ha_draft_set(
            d, pool, "name",
            sim_arena_printf(d->in.arena, "%s-spot", ha_yaml_text_at(pool, "name")),
            pool);
    }
    ha_tree_set_plain(d->in.arena, pool, "spot", "true");
    ha_draft_add_pool(d, pool, zones_after(d->in.arena, g->zones, g->count - count),
                      count, most);
}

void ha_groups_add(struct ha_cloud_groups *all, struct ha_cloud_group g)
{
    struct ha_draft *d = all->d;
    struct ha_yaml *spot_pool = ha_yaml_merge(d->in.arena, nullptr, g.pool);
    const struct ha_yaml *pools = ha_draft_part(d, d->tree, "nodePools", HA_YAML_LIST);
    const uint32_t first = pools->n;

    g.zones = ha_draft_emptiest_first(d, g.zones);
    g.least = g.least < g.count ? g.least : g.count;
    g.most = g.can_grow ? g.most : g.count;

    const int64_t reach = g.most > g.count ? g.most : g.count;

    note_limit(d, &g);
    for (uint32_t z = 0; z < g.zones->n && z < reach; z++) {
        ha_draft_add_name(d, all->zones, g.zones->item[z]->text);
    }
    ha_draft_set_minimum(d, g.pool, g.least - count_spot(&g, g.least));
    ha_draft_set_maximum(d, g.pool, g.limit - count_spot(&g, g.limit));
    add_empty_pools(all, &g, reach);
    ha_draft_add_pool(d, g.pool, g.zones, g.count - count_spot(&g, g.count),
                      g.most - count_spot(&g, g.most));
    add_spot_nodes(d, &g, spot_pool);
    /* A group that has reached its maximum still has one. */
    for (uint32_t i = first; g.can_grow && g.most == g.count && i < pools->n; i++) {
        ha_tree_set_tree(d->in.arena, pools->item[i], "maxCount",
                         ha_yaml_get(pools->item[i], "count"));
    }
    all->n_nodes += g.count;
    all->n_repaired += g.is_repaired ? g.count : 0;
    all->concurrency = g.batch > all->concurrency ? g.batch : all->concurrency;
}

/* ---- all groups ---- */

/* A zone without any node is kept only for a count of nodes. Advice on a design would
 * take it for a zone that its pods can use today. */
void ha_groups_keep_empty(struct ha_cloud_groups *all)
{
    struct ha_draft *d = all->d;

    for (uint32_t i = 0; i < all->empty_pools->n; i++) {
        struct ha_yaml *item = all->empty_pools->item[i];
        const char *zone = ha_yaml_get(item, "zones")->item[0]->text;

        if (d->call->input->request->counts_nodes) {
            ha_draft_add_name(d, all->zones, zone);
        }
        if (ha_list_has(all->zones, zone)) {
            ha_yaml_append(d->in.arena,
                           ha_draft_part(d, d->tree, "nodePools", HA_YAML_LIST), item);
        }
    }
}

void ha_groups_set_upkeep(const struct ha_cloud_groups *all)
{
    struct ha_draft *d = all->d;

    if (all->n_repaired == all->n_nodes) {
        ha_tree_set_plain(d->in.arena, d->tree, "autorepair", "true");
    } else if (all->n_repaired > 0) {
        ha_draft_assume(d, "no node repair, as only some groups have it");
    }
    if (all->concurrency > 1) {
        ha_draft_set_count(d, ha_tree_set_map(d->in.arena, d->tree, "drain"),
                           "concurrency", all->concurrency, nullptr);
    }
}

void ha_leave_out_route(struct ha_draft *d, struct ha_account_entry entry,
                        const char *key)
{
    entry.bearing = HA_BEARS_path;
    entry.name = "the nodes' route to the public API endpoint";
    entry.advice = sim_arena_printf(
        d->in.arena, "Set %s, or check that each zone has its own NAT gateway", key);
    ha_account_add(&d->out->account, d->in.arena, entry);
}
