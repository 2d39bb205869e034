/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Puts the counts of each pool into words.
 *
 * A total can hide a pool that is full beside one that is idle. So whatever asks the
 * reader to act names its pool: the order, a maximum to raise, and a saving.
 */
#include "models/capacity/pool_words.h"

#include <string.h>

#include "models/design/node_edit.h"
#include "models/text/estimate_text.h"
#include "models/text/printable.h"
#include "sim/check.h"

#define MOST_ORDERED 3 /* pools that the first line names; the table has all */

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

/* "today", or "with 30 virtual clusters" and then `comma`. */
static const char *load_words(struct sim_arena *arena, const struct ha_capacity *c,
                              const char *comma)
{
    return c->n_tenants == (c->today.n_wanted > 0 ? 1 : 100)
               ? "today"
               : TEXT("with %s%s", ha_tenants_words(arena, &c->today, c->n_tenants),
                      comma);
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
    const double usd = c->order.usd_month - c->today_usd_month;
    const char *list = NULL;
    uint32_t n_left = c->order.n - c->today.n_nodes;
    uint32_t n_pools = 0;
    uint32_t worst = 0;  /* the pool that runs out in the smallest event */
    uint32_t setter = 0; /* the pool whose count is set by the largest event */

    for (uint32_t i = 0; i < c->pools->n; i++) {
        const uint32_t n = ha_capacity_added(c, i);

        if (n == 0) {
            continue;
        }
        if (n_pools == 0 ||
            ha_capacity_setting(c, i) > ha_capacity_setting(c, setter)) {
            setter = i;
        }
        if (n_pools++ == 0 || first_lack(c, i) < first_lack(c, worst)) {
            worst = i;
        }
        n_left -= n;
        append(arena, &list, n_left > 0 ? ", " : " and ",
               list == NULL
                   ? TEXT("%s to the pool %s", ha_counted(arena, n, "node"), NAME(c, i))
                   : TEXT("%u to %s", n, NAME(c, i)));
    }
    if (n_pools > MOST_ORDERED || list == NULL) {
        list = TEXT("%u nodes to %u pools", c->order.n - c->today.n_nodes, n_pools);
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
        TEXT("Add %s%s%s", list, usd > 0 ? TEXT(" (+%s/mo)", ha_money(usd).s) : "",
             when),
        TEXT("%s %s %s.", load_words(arena, c, ","),
             n_pools > 1 || full != worst ? NAME(c, full) : "it",
             lack_words(arena, c, worst))};
}

const char *ha_resized_words(struct sim_arena *arena, const struct ha_pools *today,
                             const struct ha_capacity *c,
                             const struct ha_nodes_needed *size, int sign)
{
    const char *list = NULL;

    for (const struct ha_pool *p = today->pool;
         p < today->pool + today->n && size->n > 0; p++) {
        const uint32_t i = ha_pools_find(c->pools, p->node);
        const uint32_t to = i < c->pools->n ? size->pool[i].n_nodes : 0;

        if ((to > p->n_nodes && sign >= 0) || (to < p->n_nodes && sign <= 0)) {
            append(arena, &list, ", ",
                   TEXT("%s from %u to %u", ha_pool_name(arena, p), p->n_nodes, to));
        }
    }
    return list;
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
                        : TEXT("the pods in %s have no node in a second zone.", list);
}

/* ---- notes ---- */

const struct ha_capacity *ha_pool_outgrows(const struct ha_capacity *load, uint32_t n,
                                           uint32_t pool, uint32_t limit)
{
    for (const struct ha_capacity *c = load; c < load + n; c++) {
        if (c->pools->pool[pool].n_nodes + ha_capacity_added(c, pool) > limit) {
            return c;
        }
    }
    return NULL;
}

/* Sets the maximum of each pool that must grow against what it needs. */
static const char *maximum_words(struct sim_arena *arena,
                                 const struct ha_capacity *load, uint32_t n,
                                 bool has_months)
{
    const char *list = NULL;

    for (uint32_t i = 0; i < load->pools->n; i++) {
        const struct ha_pool *p = &load->pools->pool[i];
        const struct ha_capacity *c = ha_pool_outgrows(load, n, i, p->n_most);
        const char *maximum =
            TEXT("The maximum of %s%s", ha_counted(arena, p->n_most, "node"),
                 load->pools->n > 1 ? TEXT(" for %s", NAME(load, i)) : "");

        if (p->has_autoscaler && c != NULL) {
            append(arena, &list, " ",
                   TEXT("%s is too low: %u are needed %s.", maximum,
                        p->n_nodes + ha_capacity_added(c, i),
                        has_months && c > load
                            ? TEXT("in month %u", (uint32_t)(c - load))
                            : load_words(arena, c, "")));
        } else if (p->has_autoscaler && ha_capacity_added(load, i) > 0) {
            append(arena, &list, " ", TEXT("%s is enough.", maximum));
        }
    }
    return list;
}

static bool is_autoscaled(const struct ha_capacity *c, uint32_t pool, enum ha_reserve r)
{
    return c->needed[r].n > 0 && c->needed[r].pool[pool].is_autoscaled[r];
}

void ha_pool_note(struct ha_pool_notes *notes, const char *label, const char *text)
{
    SIM_CHECK(notes->n < sizeof(notes->note) / sizeof(*notes->note));
    notes->note[notes->n].label = label;
    notes->note[notes->n].text = text;
    notes->n += text != NULL;
}

static void add_note(struct ha_pool_notes *notes, struct sim_arena *arena,
                     const char *label, const char *before, const char *text,
                     const char *after)
{
    ha_pool_note(notes, label,
                 text != NULL ? TEXT("%s%s%s", before, text, after) : NULL);
}

struct ha_pool_notes ha_pool_notes(struct sim_arena *arena, const struct ha_capacity *c,
                                   const struct ha_growth *g)
{
    const struct ha_capacity *load = g != NULL ? g->point : c;
    const uint32_t n = g != NULL ? g->n_points : 1;
    const char *autoscaled = NULL;
    const char *chosen = NULL;
    bool is_node_only = true;
    struct ha_pool_notes out = {0};

    for (uint32_t i = 0; i < c->pools->n; i++) {
        bool relies = false;

        for (const struct ha_capacity *at = load; at < load + n; at++) {
            relies |= is_autoscaled(at, i, HA_RESERVE_NODE) ||
                      is_autoscaled(at, i, HA_RESERVE_ZONE);
            is_node_only &= !is_autoscaled(at, i, ha_capacity_top(at));
        }
        if (relies) {
            append(arena, &autoscaled, " and",
                   c->pools->n > 1 ? TEXT(" to %s", NAME(c, i)) : "");
        }
        if (ha_capacity_added(c, i) > 0 && ha_capacity_order(c)->pool[i].is_shared) {
            append(arena, &chosen, " and ", NAME(c, i));
        }
    }
    add_note(&out, arena, "Autoscaler", "",
             maximum_words(arena, load, n, g != NULL && g->wish.monthly_frac > 0), "");
    add_note(&out, arena, "Autoscaler",
             is_node_only ? TEXT("%s relies on it to add nodes",
                                 ha_reserve_name(arena, &c->today, HA_RESERVE_NODE))
                          : "The counts rely on it to add nodes",
             autoscaled, " after a failure.");
    add_note(&out, arena, "Pools", "Some pods can run in several pools; nines grew ",
             chosen, ".");
    if (ha_capacity_is_short(load)) { /* otherwise this is the first line */
        add_note(&out, arena, "Zones", "Even with more nodes, ",
                 ha_stranded_words(arena, c), "");
    }
    return out;
}
