/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The columns of the table of nodes. To add one, give it an entry in `enum column` and
 * a heading in ha_nodes_table_fill, and set its text in fill_pool or fill_cluster.
 *
 * With several pools, a row for a load shows the order and not the smallest totals: in
 * these, a pool that shrinks would hide one that grows.
 */
#include "models/capacity/capacity_table.h"

#include "models/text/estimate_text.h"
#include "models/text/printable.h"
#include "sim/check.h"

#define TEXT(...) sim_arena_printf(arena, __VA_ARGS__)

/* From left to right. The count for reserve r is column MINIMUM + r. */
enum column {
    LOAD,
    TYPE,
    REQUESTED,
    TODAY,
    MINIMUM,
    NODE,
    ZONE,
    ORDER,
    RUNS_OUT,
    LATER,
    MAXIMUM,
    COST,
    GROWN,
    BOTTLENECK,
    N_COLUMNS
};
_Static_assert(N_COLUMNS <= HA_MOST_NODES_COLUMNS, "too many columns");

const char *const ha_resource_words[] = {"CPU", "memory", "pod slots", "volume slots"};

const char *ha_load_cell(struct sim_arena *arena, const struct ha_capacity *c)
{
    return TEXT("%u%s", c->n_tenants, c->today.n_wanted > 0 ? "" : "%");
}

const char *ha_count_cell(struct sim_arena *arena, const struct ha_nodes_needed *size)
{
    return size->n > 0 ? TEXT("%u%s", size->n, size->is_tolerant ? "" : "*") : "never";
}

static const char *pool_count(struct sim_arena *arena, const struct ha_capacity *c,
                              enum ha_reserve r, uint32_t i)
{
    const struct ha_nodes_needed *size = &c->needed[r];

    if (size->n == 0) {
        return "-"; /* which pool is at fault is not known */
    }
    if (r == HA_RESERVE_ZONE && size->pool[i].is_stranded) {
        return "never";
    }
    return TEXT("%u%s", size->pool[i].n_nodes, size->is_tolerant ? "" : "*");
}

static void fill_pool(const char **cell, struct sim_arena *arena,
                      const struct ha_nodes_row *row)
{
    const struct ha_capacity *c = row->c;
    const struct ha_pool *p = row->pool;
    const uint32_t i = (uint32_t)(p - c->pools->pool);
    const uint32_t n = row->months != NULL ? row->months->n_points : 1;
    const enum ha_sched_resource r = ha_pool_scarcest(&c->use[i]);
    const double frac = ha_pool_requested_frac(&c->use[i], r);
    const struct ha_node_usage size = ha_host_node_amounts(p->node, "capacity");
    const struct ha_capacity *full = ha_pool_outgrows(c, n, i, p->n_nodes);

    cell[TYPE] = *p->type != '\0' ? TEXT("%s", ha_short(p->type, 24).s)
                                  : TEXT("%gx%.0fGi", (double)size.amount[0] / 1000,
                                         (double)size.amount[1] / (1 << 30));
    cell[REQUESTED] =
        frac > 0 ? TEXT("%.0f%% %s", 100 * frac, ha_resource_words[r]) : "-";
    cell[TODAY] = TEXT("%u", p->n_nodes);
    for (enum ha_reserve k = HA_RESERVE_NODE; k <= c->today.aim; k++) {
        cell[MINIMUM + (int)k] = pool_count(arena, c, k, i);
    }
    if (row->months != NULL) {
        cell[RUNS_OUT] = full == c ? "now" : "-";
        cell[LATER] = pool_count(arena, &c[n - 1], ha_capacity_top(c), i);
    }
    if (full != NULL && full != c) {
        cell[RUNS_OUT] = TEXT("month %u", (uint32_t)(full - c));
    }
    if (p->has_autoscaler) {
        cell[MAXIMUM] =
            TEXT("%u%s", p->n_most,
                 ha_pool_outgrows(c, n, i, p->n_most) != NULL ? ", too low" : "");
    }
}

static void fill_cluster(const char **cell, struct sim_arena *arena,
                         const struct ha_nodes_row *row)
{
    const struct ha_capacity *c = row->c;
    const bool shows_order = c->pools->n > 1 && !row->is_type;
    const struct ha_nodes_needed *size =
        shows_order ? ha_capacity_order(c) : ha_capacity_advised(c);

    cell[LOAD] = row->months != NULL ? ha_load_cell(arena, c) : NULL;
    cell[COST] = size->usd_month > 0
                     ? TEXT("%s%s", ha_money(size->usd_month).s,
                            row->is_type && size->is_price_estimate ? " (est.)" : "")
                     : "-";
    if (shows_order) {
        cell[ORDER] = ha_count_cell(arena, size);
        cell[GROWN] = ha_resized_words(arena, c, size, 1);
        return;
    }
    for (enum ha_reserve k = HA_RESERVE_FIT; k <= c->today.aim; k++) {
        cell[MINIMUM + (int)k] = ha_count_cell(arena, &c->needed[k]);
    }
    cell[BOTTLENECK] = ha_shortage_words(size->short_of);
}

static const char *load_heading(struct sim_arena *arena, const struct ha_standing *s)
{
    return s->n_wanted > 0 ? TEXT("%ss", s->nouns.tenant) : "load";
}

void ha_nodes_table_fill(struct ha_capacity_table *t, struct sim_arena *arena)
{
    SIM_CHECK(t->n_rows > 0 && t->n_columns == 0);
    const struct ha_standing *s = &t->row->c->today;
    const bool is_now = t->row->months == NULL;
    struct ha_nodes_column all[N_COLUMNS] = {
        [LOAD] = {.heading = load_heading(arena, s)},
        [TYPE] = {.heading = "type"},
        [REQUESTED] = {.heading = "requested"},
        [TODAY] = {"today", .is_on_slide = true},
        [MINIMUM] = {.heading = "minimum nodes"},
        [NODE] = {ha_reserve_name(arena, s, HA_RESERVE_NODE), .is_on_slide = is_now},
        [ZONE] = {ha_reserve_name(arena, s, HA_RESERVE_ZONE), .is_on_slide = is_now},
        [ORDER] = {.heading = "nodes"},
        [RUNS_OUT] = {"runs out", .is_on_slide = true},
        [LATER] = {"in a year", .is_on_slide = true},
        [MAXIMUM] = {"autoscaler max", .is_on_slide = true},
        [COST] = {.heading = "cost/mo"},
        [GROWN] = {.heading = "pools that grow"},
        [BOTTLENECK] = {.heading = "bottleneck"}};
    bool has_text[N_COLUMNS] = {false};

    for (uint32_t i = 0; i < t->n_rows; i++) {
        const char *cell[N_COLUMNS] = {NULL};

        (t->row[i].pool != NULL ? fill_pool : fill_cluster)(cell, arena, &t->row[i]);
        for (int k = 0; k < N_COLUMNS; k++) {
            has_text[k] |= cell[k] != NULL;
            all[k].cell[i] = cell[k] != NULL ? cell[k] : "";
        }
    }
    for (int k = 0; k < N_COLUMNS; k++) {
        if (has_text[k]) {
            t->column[t->n_columns++] = all[k];
        }
    }
}

/* ---- rows ---- */

static const struct ha_growth *if_monthly(const struct ha_growth *g)
{
    return g != NULL && g->wish.monthly_frac > 0 ? g : NULL;
}

struct ha_capacity_table ha_pool_rows(struct sim_arena *arena,
                                      const struct ha_capacity *c,
                                      const struct ha_growth *growth)
{
    const struct ha_growth *g = if_monthly(growth);
    const struct ha_capacity *first = g != NULL ? ha_growth_first_short(g) : c;
    struct ha_capacity_table t = {"pool", .n_rows = c->pools->n};

    c = g != NULL ? g->point : c;
    for (uint32_t i = 0; i < t.n_rows; i++) {
        t.row[i] = (struct ha_nodes_row){
            ha_pool_name(arena, &c->pools->pool[i]), c, &c->pools->pool[i], g,
            .is_chosen = first != NULL && ha_capacity_added(first, i) > 0};
    }
    return t;
}

void ha_nodes_table_add_load(struct ha_capacity_table *t, struct sim_arena *arena,
                             const struct ha_capacity *c,
                             const struct ha_growth *growth)
{
    const struct ha_growth *g = if_monthly(growth);
    const char *name = ha_load_cell(arena, c);

    SIM_CHECK(t->n_rows < HA_MOST_NODES_ROWS);
    if (g != NULL) {
        name = c == g->point ? "now" : TEXT("%u", (uint32_t)(c - g->point));
    }
    t->heading = g != NULL ? "month" : load_heading(arena, &c->today);
    if (!c->is_partial) {
        t->row[t->n_rows++] = (struct ha_nodes_row){name, c, .months = g};
    }
}
