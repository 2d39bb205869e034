/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Puts the counts of each pool into words.
 *
 * A total can hide a pool that is full beside one that is idle. So whatever asks the
 * reader to act names its pool: an order or a saving. It also says in which
 * zones the nodes belong, so that it can be followed as printed.
 */
#include "models/capacity/pool_words.h"

#include <math.h>
#include <string.h>

#include "models/design/node_edit.h"
#include "models/drills/stops.h"
#include "models/text/estimate_text.h"
#include "models/text/printable.h"

#define TEXT(...)  sim_arena_printf(arena, __VA_ARGS__)
#define NAME(c, i) ha_pool_name(arena, &(c)->pools->pool[i])

/* Appends an item to a list, which begins as NULL. */
static void append(struct sim_arena *arena, const char **list, const char *joint,
                   const char *item)
{
    *list = *list != NULL ? TEXT("%s%s%s", *list, joint, item) : item;
}

const char *ha_pool_name(struct sim_arena *arena, const struct ha_pool *p)
{
    const bool is_main = *ha_node_pool(p->node) == '\0' && p->node->is_worker;

    return is_main ? "workers" : TEXT("%s", ha_short(p->name, 40).s);
}

const char *ha_pool_group_name(struct sim_arena *arena, const struct ha_pools *all,
                               uint32_t i)
{
    const char *name = ha_pool_name(arena, &all->pool[i]);

    for (uint32_t k = i + 1; k < all->n; k++) {
        if (all->pool[k].leader == i) {
            name = sim_arena_printf(arena, "%s + %s", name,
                                    ha_pool_name(arena, &all->pool[k]));
        }
    }
    return name;
}

const char *ha_pool_words(struct sim_arena *arena, const struct ha_pools *all,
                          uint32_t i)
{
    const char *name = ha_pool_name(arena, &all->pool[i]);

    if (all->n > 1) {
        return name;
    }
    return TEXT(*ha_node_pool(all->pool->node) != '\0' ? "the pool %s" : "the %s",
                name);
}

/* "today", or "with 30 virtual clusters,". */
static const char *load_words(struct sim_arena *arena, const struct ha_capacity *c)
{
    return c->n_tenants == (c->today.n_wanted > 0 ? 1 : 100)
               ? "today"
               : TEXT("with %s,", ha_tenants_words(arena, &c->today, c->n_tenants));
}

/* ---- the order ---- */

/* The smallest reserve for which a pool must grow. */
static enum ha_reserve first_lack(const struct ha_capacity *c, uint32_t pool)
{
    enum ha_reserve r = HA_RESERVE_FIT;

    while (r < ha_capacity_top(c) &&
           c->needed[r].pool[pool].n_nodes <= c->pools->pool[pool].n_nodes) {
        r++;
    }
    return r;
}

/* "runs out of CPU in a node failure" */
static const char *lack_words(struct sim_arena *arena, const struct ha_capacity *c,
                              uint32_t i)
{
    const enum ha_reserve r = first_lack(c, i);
    const char *short_of = c->limit[r][c->pools->pool[i].leader].short_of;

    if (c->pools->pool[c->pools->pool[i].leader].n_nodes == 0) {
        return "has no node for its pods";
    }
    if (short_of == NULL || strcmp(short_of, HA_SHORT_OF_MATCHES) == 0) {
        short_of = "nodes";
    }
    const char *failure = ha_limit_failure(arena, c, r, i);

    return TEXT("runs out of %s %s%s", ha_shortage_words(short_of),
                r == HA_RESERVE_FIT ? "even without a failure" : TEXT("in %s", failure),
                ha_kept_free_words(arena, c->today.margin_frac));
}

struct ha_capacity_words ha_order_words(struct sim_arena *arena,
                                        const struct ha_capacity *c, const char *when)
{
    uint32_t n_pools = 0;
    uint32_t worst = 0;  /* the pool that runs out in the smallest event */
    uint32_t setter = 0; /* the pool whose count is set by the largest event */

    for (uint32_t i = 0; i < c->pools->n; i++) {
        if (ha_capacity_added(c, i) == 0) {
            continue;
        }
        if (n_pools == 0 ||
            ha_capacity_setting(c, i) > ha_capacity_setting(c, setter)) {
            setter = i;
        }
        if (n_pools++ == 0 || first_lack(c, i) < first_lack(c, worst)) {
            worst = i;
        }
    }
    if (ha_capacity_setting(c, setter) > first_lack(c, worst)) {
        when = TEXT("%s to cover %s", when,
                    ha_limit_failure(arena, c, ha_capacity_setting(c, setter), setter));
    }
    /* An empty pool grows for the sake of its twins in the other zones. */
    const uint32_t full =
        c->pools->pool[worst].n_nodes > 0 ? worst : c->pools->pool[worst].leader;

    return (struct ha_capacity_words){
        false,
        TEXT("Add %s to %s%s", ha_counted(arena, c->order.n - c->today.n_nodes, "node"),
             n_pools == 1 ? TEXT("the pool %s", NAME(c, worst))
                          : TEXT("%u pools", n_pools),
             when),
        TEXT("%s %s %s.", load_words(arena, c),
             n_pools > 1 || full != worst ? NAME(c, full) : "it",
             lack_words(arena, c, worst))};
}

/* ---- from one cluster to another ---- */

static uint64_t zones_of(const struct ha_pool_use *use)
{
    uint64_t zones = 0;

    for (uint32_t z = 0; z < HA_MOST_ZONES; z++) {
        zones |= use->n_in_zone[z] > 0 ? HA_BIT_OF(z) : 0;
    }
    return zones;
}

/* Says where a pool's nodes are to be: " (2 per zone)", or " in a new zone". */
static const char *where_words(struct sim_arena *arena, const struct ha_host *host,
                               const struct ha_pool_use *before,
                               const struct ha_pool_use *after)
{
    const uint32_t n_zones = (uint32_t)__builtin_popcountll(zones_of(after));
    const bool stays = zones_of(after) == zones_of(before);
    bool is_even = stays || n_zones == host->n_zones;
    const char *list = NULL;

    for (uint32_t z = 0; z < host->n_zones; z++) {
        const uint32_t n = after->n_in_zone[z];
        const char *own = host->zone[z].name;
        const char *name = host->zone[z].is_added
                               ? "a new zone"
                               : TEXT("%s%s", ha_zone_noun(own), ha_short(own, 40).s);

        if (n > 0 && n_zones == 1) {
            return is_even ? "" : TEXT(" in %s", name);
        }
        if (n > 0) {
            append(arena, &list, ", ", TEXT("%u in %s", n, name));
            is_even &= n * n_zones == after->n_nodes;
        }
    }
    if (list == NULL) {
        return "";
    }
    return is_even ? TEXT(" (%u per zone)", after->n_nodes / n_zones)
                   : TEXT(" (%s)", list);
}

/* The size of a node without an instance type is not quite the one that was typed. */
static const char *type_words(struct sim_arena *arena, const struct ha_pool_use *use)
{
    return ha_instance_type_find(use->type, &(struct ha_instance_type){0})
               ? TEXT(" of %s", use->type)
               : " of the new size";
}

const char *ha_change_words(struct sim_arena *arena, const struct ha_host *host,
                            const struct ha_pools *old_pools,
                            const struct ha_pool_use *before,
                            const struct ha_pools *pools,
                            const struct ha_pool_use *after)
{
    const char *list = NULL;
    const char *shrunk = NULL;

    for (uint32_t i = 0; i < pools->n; i++) {
        const uint32_t k = ha_pools_find(old_pools, pools->pool[i].node);
        const struct ha_pool_use *to = &after[i];
        const struct ha_pool_use *from =
            k < old_pools->n ? &before[k] : &(struct ha_pool_use){0};
        const bool is_retyped =
            from->type != NULL && to->type != NULL && strcmp(from->type, to->type) != 0;
        const char *name = ha_pool_words(arena, pools, i);
        const char *nodes = TEXT("%s%s%s", ha_counted(arena, to->n_nodes, "node"),
                                 is_retyped ? type_words(arena, to) : "",
                                 where_words(arena, host, from, to));

        if (k == old_pools->n && to->n_nodes > 0) {
            append(arena, &list, "; ", TEXT("create the pool %s with %s", name, nodes));
        } else if (to->n_nodes != from->n_nodes) {
            append(arena, to->n_nodes > from->n_nodes ? &list : &shrunk, "; ",
                   TEXT("%s %s from %u to %s",
                        to->n_nodes > from->n_nodes ? "grow" : "shrink", name,
                        from->n_nodes, nodes));
        } else if (is_retyped || zones_of(to) != zones_of(from)) {
            append(arena, &list, "; ", TEXT("change %s to %s", name, nodes));
        }
    }
    if (shrunk != NULL) { /* The pods of removed nodes need the new ones first. */
        append(arena, &list, "; then ", shrunk);
    }
    return list;
}

const char *ha_price_change_words(struct sim_arena *arena,
                                  const struct ha_capacity *today,
                                  const struct ha_nodes_needed *order,
                                  const struct ha_nodes_needed *size)
{
    const double usd =
        size->usd_month - (order != NULL ? order->usd_month : today->today_usd_month);

    if (fabs(usd) < 0.5) {
        return "";
    }
    return TEXT(": %s/mo %s than %s", ha_money(fabs(usd)).s, usd > 0 ? "more" : "less",
                order != NULL ? "with the order alone"
                              : TEXT("%s %s", today->today.whose,
                                     ha_counted(arena, today->today.n_nodes, "node")));
}

const char *ha_stranded_words(struct sim_arena *arena, const struct ha_capacity *c)
{
    const struct ha_nodes_needed *size = &c->needed[HA_RESERVE_ZONE];
    const char *list = NULL;

    for (uint32_t i = 0; i < c->pools->n && size->n > 0; i++) {
        if (size->pool[i].is_stranded) {
            append(arena, &list, " and ", NAME(c, i));
        }
    }
    return list == NULL ? NULL
                        : TEXT("the pods in %s have no node in a second zone", list);
}
