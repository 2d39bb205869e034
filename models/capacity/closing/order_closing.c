/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The steps are the differences between two clusters, pool by pool. */
#include "models/capacity/closing/plan_parts.h"

#include <math.h>
#include <string.h>

#include "models/host/instance_types.h"

/* A cluster, as far as an order can change it. */
struct cluster {
    const struct ha_host *host; /* for its zones */
    const struct ha_pools *pools;
    const struct ha_pool_use *use;
};

static struct cluster cluster_of(const struct ha_alternative *row,
                                 const struct ha_pool_use *use)
{
    return (struct cluster){&row->design->host, row->c->pools, use};
}

static bool is_instance_type(const char *type)
{
    return ha_instance_type_find(type, &(struct ha_instance_type){0});
}

/* ---- one pool ---- */

static bool gains_in_a_zone(const struct ha_pool_use *from,
                            const struct ha_pool_use *to)
{
    for (uint32_t z = 0; z < HA_MOST_ZONES; z++) {
        if (to->n_in_zone[z] > from->n_in_zone[z]) {
            return true;
        }
    }
    return false;
}

/* Says where a pool's nodes are to be, unless they stay in their only zone. */
static void place_nodes(struct ha_node_step *step, struct sim_arena *arena,
                        const struct ha_host *host, const struct ha_pool_use *from,
                        const struct ha_pool_use *to)
{
    struct ha_named_count *zone = sim_arena_calloc(arena, host->n_zones, sizeof(*zone));
    uint32_t n_zones = 0;
    bool stays = true;
    bool is_even = true;

    for (uint32_t z = 0; z < HA_MOST_ZONES; z++) {
        const uint32_t n = to->n_in_zone[z];

        stays &= (n > 0) == (from->n_in_zone[z] > 0);
        if (n > 0 && z < host->n_zones) {
            zone[n_zones++] = (struct ha_named_count){host->zone[z].name, n};
            is_even &= n == zone->n_nodes;
        }
    }
    if (n_zones == 1 && (stays || host->n_zones == 1)) {
        return;
    }
    if (is_even && n_zones == host->n_zones) {
        step->n_per_zone = zone->n_nodes;
    } else {
        step->zones = (struct ha_node_counts){.n = n_zones, .of = zone};
    }
}

static uint32_t count_of(struct ha_node_counts counts, const char *name)
{
    for (uint32_t i = 0; i < counts.n; i++) {
        if (strcmp(counts.of[i].name, name) == 0) {
            return counts.of[i].n_nodes;
        }
    }
    return 0;
}

/* Lists the members in which `more` has more nodes than `less`, and how many more. */
static struct ha_node_counts surplus_of(struct sim_arena *arena,
                                        struct ha_node_counts more,
                                        struct ha_node_counts less)
{
    struct ha_named_count *of = sim_arena_calloc(arena, more.n + 1, sizeof(*of));
    uint32_t n = 0;

    for (const struct ha_named_count *m = more.of; m < more.of + more.n; m++) {
        const uint32_t n_less = count_of(less, m->name);

        if (m->n_nodes > n_less) {
            of[n++] = (struct ha_named_count){m->name, m->n_nodes - n_less};
        }
    }
    return (struct ha_node_counts){.n = n, .of = of};
}

/* Finds the step for pool i of the second cluster. Returns false if it needs none. A
 * running node cannot change its type, so a new type replaces all nodes. */
static bool find_step(struct ha_node_step *step, struct sim_arena *arena,
                      struct cluster before, struct cluster after, uint32_t i)
{
    const uint32_t k = ha_pools_find(before.pools, after.pools->pool[i].node);
    const struct ha_pool_use *to = &after.use[i];
    const struct ha_pool_use *from =
        k < before.pools->n ? &before.use[k] : &(struct ha_pool_use){0};
    const bool gains = gains_in_a_zone(from, to);
    const bool loses = gains_in_a_zone(to, from);

    *step = (struct ha_node_step){.pool = ha_label_of_pool(arena, after.pools, i),
                                  .n_before = from->n_nodes,
                                  .n_after = to->n_nodes};
    if (k == before.pools->n && to->n_nodes > 0) {
        step->kind = HA_NODES_CREATE_POOL;
    } else if (to->is_retyped && from->type != NULL &&
               strcmp(from->type, to->type) != 0) {
        step->kind = HA_NODES_REPLACE;
        step->type = to->type;
        step->is_instance_type = is_instance_type(to->type);
    } else if (gains) {
        step->kind = loses ? HA_NODES_REBALANCE : HA_NODES_SCALE_UP;
    } else if (loses) {
        step->kind = HA_NODES_SCALE_DOWN;
    } else {
        return false;
    }
    place_nodes(step, arena, after.host, from, to);
    if (to->domain != NULL && from->domain != NULL) {
        step->domain = to->domain;
        step->added = surplus_of(arena, to->in_member, from->in_member);
        step->removed = surplus_of(arena, from->in_member, to->in_member);
    }
    return true;
}

/* ---- one order ---- */

static struct ha_node_steps steps_between(struct sim_arena *arena,
                                          struct cluster before, struct cluster after)
{
    struct ha_node_step *step =
        sim_arena_calloc(arena, after.pools->n + 1, sizeof(*step));
    struct ha_node_step zones = {.kind = HA_NODES_ADD_ZONES,
                                 .n_before = before.host->n_zones,
                                 .n_after = after.host->n_zones};
    uint32_t n = 0;

    if (zones.n_after > zones.n_before) {
        step[n++] = zones;
    }
    for (int shrinks = 0; shrinks < 2; shrinks++) {
        for (uint32_t i = 0; i < after.pools->n; i++) {
            struct ha_node_step own;

            if (find_step(&own, arena, before, after, i) &&
                (own.n_after < own.n_before) == shrinks) {
                step[n++] = own;
            }
        }
    }
    if (zones.n_after < zones.n_before) {
        zones.kind = HA_NODES_REMOVE_ZONES;
        step[n++] = zones;
    }
    return (struct ha_node_steps){n, step};
}

/* Compares `size` with an order or, if that is NULL, with today's nodes. */
static struct ha_price_change price_change(const struct ha_capacity_decision *d,
                                           const struct ha_nodes_needed *order,
                                           const struct ha_nodes_needed *size)
{
    const struct ha_capacity *c = d->focus->c;
    const double guessed =
        ha_pools_total(c->pools, order != NULL ? order->pool : c->use, HA_ALL_POOLS)
            .guessed_usd_month;
    struct ha_price_change change = {
        .usd_month =
            size->usd_month - (order != NULL ? order->usd_month : c->today_usd_month),
        .is_estimate = fabs(size->guessed_usd_month - guessed) > 0.005,
        .n_baseline_nodes = c->today.n_nodes};

    if (order == NULL && d->focus->design->host.is_reshaped) {
        change.baseline = HA_VS_INITIAL_NODES;
    } else if (order == NULL && c->today.is_assumed) {
        change.baseline = HA_VS_ASSUMED_NODES;
    }
    return change;
}

static struct ha_node_change close_creation(const struct ha_capacity_decision *d)
{
    const struct ha_nodes_needed *first = &d->planned->schedule.next->size;
    const uint32_t n_zones = d->planned->c->today.n_zones;
    const char *type = d->chosen != NULL && d->question.sizes->n > 0
                           ? d->chosen->name
                           : first->pool->type;
    struct ha_node_step *step = sim_arena_alloc(d->arena, sizeof(*step));

    *step = (struct ha_node_step){.kind = HA_NODES_CREATE_CLUSTER,
                                  .n_after = first->n,
                                  .type = type,
                                  .is_instance_type = is_instance_type(type),
                                  .is_spread = n_zones > 1 && first->n > 1};
    if (n_zones > 1 && first->n % n_zones == 0) {
        step->n_per_zone = first->n / n_zones;
    }
    return (struct ha_node_change){.steps = {1, step},
                                   .nodes = ha_priced_nodes_of(first)};
}

static struct ha_node_change close_order(const struct ha_capacity_decision *d)
{
    const struct ha_period *p = d->planned->schedule.next;

    return (struct ha_node_change){
        .steps = steps_between(d->arena, cluster_of(d->focus, d->focus->c->use),
                               cluster_of(d->planned, p->size.pool)),
        .nodes = ha_priced_nodes_of(&p->size),
        .price = price_change(d, NULL, &p->size),
        .is_later = d->order == NULL,
        .due = ha_stage_of(p)};
}

struct ha_node_change ha_close_saving(const struct ha_capacity_decision *d)
{
    const struct ha_pool_use *before =
        d->order != NULL ? d->order->pool : d->focus->c->use;

    return (struct ha_node_change){
        .steps = steps_between(d->arena, cluster_of(d->focus, before),
                               cluster_of(d->focus, d->saving->pool)),
        .nodes = ha_priced_nodes_of(d->saving),
        .price = price_change(d, d->order, d->saving)};
}

/* ---- the schedule ---- */

static void close_periods(struct ha_schedule_facts *out, struct sim_arena *arena,
                          const struct ha_alternative *row)
{
    const struct ha_schedule *s = &row->schedule;
    struct ha_period_facts *period = sim_arena_calloc(arena, s->n, sizeof(*period));

    for (uint32_t i = 0; i < s->n; i++) {
        const struct ha_period *p = &s->period[i];

        period[i] = (struct ha_period_facts){
            .from = s->has_months ? p->month : p->load->n_tenants,
            .is_order = p->is_order,
            .cluster = ha_cluster_for_load(arena, row->c->pools, &p->size, p->load)};
    }
    out->has_months = s->has_months;
    out->n_periods = s->n;
    out->period = period;
}

struct ha_schedule_facts ha_close_schedule(const struct ha_capacity_decision *d,
                                           const struct ha_alternative *row)
{
    const struct ha_schedule *s = &row->schedule;
    struct ha_schedule_facts out = {.n_orders = s->n_orders, .usd_year = s->usd_year};

    if (s->n_orders > 0) {
        out.last.nodes = ha_priced_nodes_of(&s->last->size);
        out.last.due = ha_stage_of(s->last);
        out.last.pools =
            ha_counts_by_pool(d->arena, s->last->load->pools, &s->last->size, true);
    }
    if (row != d->planned) {
        return out;
    }
    if (s->n_orders > 0 && (d->order != NULL || d->growth != NULL)) {
        out.next = d->is_new ? close_creation(d) : close_order(d);
    }
    if (row->point != NULL) {
        close_periods(&out, d->arena, row);
    }
    return out;
}
