/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A count says what a load needs. A schedule says what runs, and the two differ: nobody
 * gives up nodes without being told to, and a pool may pass below its count because of
 * its autoscaler or its uneven zones.
 *
 *     month     0   1   2   3   4   5   6
 *     count     6   6   9   9  12  12  15
 *     runs     10  10  10  10  12  12  15      three periods, and two orders
 *
 * An order is due whenever some pool needs more nodes than the last period gave it. A
 * cluster that is new, or that a what-if resizes, follows its least sizes instead.
 */
#include "models/capacity/decision/node_schedule.h"

#include "models/capacity/decision/alternatives.h"
#include "sim/check.h"

#define MOST_LOADS (HA_MOST_GROWTH_STEPS + HA_MOST_GROWTH_POINTS + 1)

/* Lists the loads at which an order can be due, and returns their number. A range of
 * tenants knows the exact ones between its points, but only for its own node type. */
static uint32_t list_loads(const struct ha_alternative *row,
                           const struct ha_capacity **load)
{
    const struct ha_growth *g = row->variant->growth;
    uint32_t n = 0;

    load[n++] = row->point != NULL ? row->point : row->c;
    if (row->point == NULL) {
        return n;
    }
    const struct ha_capacity *first = ha_growth_first_order(g);

    if (row->point == g->point && g->wish.monthly_frac == 0 && first != NULL &&
        first != g->point) {
        load[n++] = first;
    }
    for (uint32_t i = 0; row->point == g->point && i < g->n_steps; i++) {
        if (g->step[i].n_tenants > load[n - 1]->n_tenants) {
            load[n++] = &g->step[i];
        }
    }
    for (uint32_t i = 1; i < g->n_points; i++) {
        if (g->wish.monthly_frac > 0 ||
            row->point[i].n_tenants > load[n - 1]->n_tenants) {
            load[n++] = &row->point[i];
        }
    }
    return n;
}

static bool outgrows(const struct ha_period *p, const struct ha_pool_use *before)
{
    for (uint32_t i = 0; i < p->load->pools->n && p->size.n > 0; i++) {
        if (p->size.pool[i].n_nodes > before[i].n_nodes) {
            return true;
        }
    }
    return false;
}

struct ha_schedule ha_schedule_of(struct sim_arena *arena,
                                  const struct ha_alternative *row, bool is_resized)
{
    const struct ha_capacity *load[MOST_LOADS];
    const uint32_t n_loads = list_loads(row, load);
    const struct ha_pool_use *running = row->c->use;
    struct ha_schedule s = {.period =
                                sim_arena_calloc(arena, n_loads, sizeof(*s.period)),
                            .has_months = row->point != NULL &&
                                          row->variant->growth->wish.monthly_frac > 0};

    for (uint32_t i = 0; i < n_loads; i++) {
        const struct ha_nodes_needed *least = ha_capacity_least(load[i]);
        struct ha_period *p = &s.period[s.n];

        *p = (struct ha_period){s.has_months ? i : 0, load[i],
                                .size = is_resized || least->n == 0 ? *least
                                                                    : load[i]->order};
        p->size.settings =
            ha_settings_join(arena, row->variant->settings, p->size.settings);
        p->is_order = outgrows(p, running) || (is_resized && i == 0 && p->size.n > 0);
        if (p->is_order) {
            s.next = s.n_orders++ == 0 ? p : s.next;
            s.last = p;
            running = p->size.pool;
        }
        /* A count that rises has a period, even if an autoscaler spares the order. */
        s.n += p->is_order || i == 0 || i + 1 == n_loads ||
               (load[i]->left_to_autoscaler != 0 && load[i]->pools->n == 1 &&
                least->n > ha_capacity_least(load[i - 1])->n);
        if (s.has_months && i < HA_GROWTH_MONTHS) {
            s.usd_year += s.period[s.n - 1].size.usd_month;
        }
    }
    SIM_CHECK(s.n > 0 && s.n <= HA_MOST_NODES_ROWS);
    return s;
}
