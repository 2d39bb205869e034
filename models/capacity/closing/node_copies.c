/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A pool gets its printed name here, so that all sentences, cells and charts agree. */
#include "models/capacity/closing/node_copies.h"

#include <string.h>

#include "models/host/node_edit.h"
#include "models/text/phrases.h"
#include "models/text/printable.h"

#define MOST_GROUP_CHARS 20 /* A slide would cut a longer list of pools off. */
#define MOST_LISTED      4  /* pools in one cell */

/* ---- pools ---- */

const char *ha_pool_name(struct sim_arena *arena, const struct ha_pool *p)
{
    const bool is_main = *ha_node_pool(p->node) == '\0' && p->node->is_worker;

    return is_main ? "workers" : sim_arena_strdup(arena, ha_short(p->name, 40).s);
}

const char *ha_pool_group_name(struct sim_arena *arena, const struct ha_pools *all,
                               uint32_t i)
{
    const char *first = ha_pool_name(arena, &all->pool[i]);
    const char *name = first;
    uint32_t n_others = 0;

    for (uint32_t k = i + 1; k < all->n; k++) {
        if (all->pool[k].leader == i) {
            n_others++;
            ha_list_append(arena, &name, " + ", ha_pool_name(arena, &all->pool[k]));
        }
    }
    return n_others > 0 && strlen(name) > MOST_GROUP_CHARS
               ? sim_arena_printf(arena, "%s + %u more", first, n_others)
               : name;
}

struct ha_pool_label ha_label_of_pools(struct sim_arena *arena,
                                       const struct ha_pools *all, uint64_t pools)
{
    struct ha_pool_label label = {.name = NULL};

    for (uint32_t i = 0; i < all->n; i++) {
        if ((pools & HA_BIT_OF(i)) != 0 && all->pool[i].leader == i) {
            ha_list_append(arena, &label.name, " + ",
                           ha_pool_group_name(arena, all, i));
        }
        label.n += (pools & HA_BIT_OF(all->pool[i].leader)) != 0;
    }
    return label;
}

struct ha_pool_label ha_label_of_pool(struct sim_arena *arena,
                                      const struct ha_pools *all, uint32_t i)
{
    const bool is_named = all->n > 1 || *ha_node_pool(all->pool->node) != '\0';

    return (struct ha_pool_label){ha_pool_name(arena, &all->pool[i]), is_named ? 1 : 0};
}

struct ha_node_counts ha_counts_by_pool(struct sim_arena *arena,
                                        const struct ha_pools *all,
                                        const struct ha_nodes_needed *size,
                                        bool names_changes)
{
    if (size->n == 0 || all->n == 0 || size->pool->n_nodes == size->n) {
        return (struct ha_node_counts){0};
    }
    struct ha_named_count *of = sim_arena_calloc(arena, all->n, sizeof(*of));
    struct ha_node_counts counts = {.of = of, .n_others = size->n};

    for (uint32_t i = 0; i < all->n; i++) {
        const uint32_t n = size->pool[i].n_nodes;

        if (n > 0 &&
            (i < MOST_LISTED || (names_changes && n != all->pool[i].n_nodes))) {
            of[counts.n++] =
                (struct ha_named_count){ha_pool_name(arena, &all->pool[i]), n};
            counts.n_others -= n;
        }
    }
    return counts;
}

/* ---- sizes ---- */

struct ha_cluster_facts ha_cluster_total_of(const struct ha_nodes_needed *size)
{
    return (struct ha_cluster_facts){
        .nodes = ha_priced_nodes_of(size),
        .is_tolerant = size->is_tolerant,
        .short_of_key = ha_short_of_key(size->short_of),
        .settings = {size->settings.n, size->settings.item}};
}

struct ha_cluster_facts ha_cluster_facts_of(struct sim_arena *arena,
                                            const struct ha_pools *all,
                                            const struct ha_nodes_needed *size)
{
    if (size == NULL) {
        return (struct ha_cluster_facts){.nodes = {0}};
    }
    struct ha_named_count *of = sim_arena_calloc(arena, all->n + 1, sizeof(*of));
    struct ha_node_counts *in_member =
        sim_arena_calloc(arena, all->n + 1, sizeof(*in_member));
    struct ha_cluster_facts cluster = ha_cluster_total_of(size);

    cluster.pools = (struct ha_node_counts){.n = size->n > 0 ? all->n : 0, .of = of};
    for (uint32_t i = 0; i < cluster.pools.n; i++) {
        of[i] = (struct ha_named_count){all->pool[i].name, size->pool[i].n_nodes};
        in_member[i] = size->pool[i].in_member;
        cluster.domain = size->pool[i].domain;
    }
    cluster.in_member = in_member;
    return cluster;
}

struct ha_cluster_facts ha_cluster_for_load(struct sim_arena *arena,
                                            const struct ha_pools *all,
                                            const struct ha_nodes_needed *size,
                                            const struct ha_capacity *load)
{
    struct ha_cluster_facts cluster = ha_cluster_facts_of(arena, all, size);

    cluster.is_tolerant &= !load->splits_quorum;
    return cluster;
}

/* ---- failures and stages ---- */

struct ha_node_loss ha_limiting_failure(const struct ha_capacity *c,
                                        enum ha_reserve reserve, uint32_t pool)
{
    const bool is_drain = reserve == HA_RESERVE_NODE && c->today.n_spare == 1 &&
                          c->limit[reserve][c->pools->pool[pool].leader].is_drain;

    return (struct ha_node_loss){.reserve = reserve,
                                 .n_spare = c->today.n_spare,
                                 .domain = c->today.domain,
                                 .is_drain = is_drain};
}

struct ha_growth_stage ha_stage_of(const struct ha_period *p)
{
    return (struct ha_growth_stage){p->month, ha_load_of(p->load)};
}
