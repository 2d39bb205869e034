/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Every alternative gets the same facts, whether or not a sentence is about it. */
#include "models/capacity/closing/plan_parts.h"

#include "models/capacity/closing/load_closing.h"
#include "models/capacity/decision/row_limits.h"
#include "models/host/instance_types.h"
#include "models/host/node_edit.h"
#include "models/host/type_sizes.h"
#include "models/text/source_line.h"

/* A drain can need more nodes than a zone outage. */
static struct ha_node_purpose purpose_of(const struct ha_capacity_decision *d,
                                         const struct ha_alternative *row)
{
    const struct ha_capacity *c = row->c;
    struct ha_node_purpose p = {
        .failure = {.reserve = d->aim,
                    .n_spare = c->today.n_spare,
                    .domain = c->today.domain,
                    .includes_nodes = true},
        .is_tolerant = ha_size_tolerates(c, &row->size),
        .is_partial = ha_has_partial_room(c, &row->size, d->aim),
        .keeps_minima = ha_counted_part(row, &row->size).n >
                        ha_counted_part(row, ha_capacity_advised(c)).n};

    for (uint32_t i = 0; i < c->pools->n && c->today.n_spare == 1; i++) {
        p.includes_drain |= ha_capacity_setting(c, i) == HA_RESERVE_NODE &&
                            c->limit[HA_RESERVE_NODE][i].is_drain;
    }
    return p;
}

/* A what-if on zones or types is judged on nodes that nines derives from today's. */
static bool has_unlisted_nodes(const struct ha_capacity_decision *d,
                               const struct ha_alternative *row)
{
    const struct ha_target *running = row->variant->request.running;
    const struct ha_host *host = &row->design->host;

    if (running == NULL || row->variant->is_current ||
        d->question.ask == HA_ASK_ENOUGH) {
        return false;
    }
    return d->question.varies_type || host->n_nodes != running->design.host.n_nodes ||
           host->n_zones != running->design.host.n_zones;
}

/* Finds the first load with which a row relies on an autoscaler. */
static struct ha_waiting_pods waiting_of(struct sim_arena *arena,
                                         const struct ha_alternative *row)
{
    const struct ha_capacity *first = row->point != NULL ? row->point : row->c;
    const uint32_t n = row->point != NULL ? row->variant->growth->n_points : 1;

    for (uint32_t i = 0; i < n; i++) {
        const struct ha_capacity *c = &first[i];
        const bool passes = c->autoscaled != HA_RESERVE_FIT;
        struct ha_waiting_pods w = {
            .failure = {.reserve = passes ? c->autoscaled : ha_capacity_top(c),
                        .n_spare = c->today.n_spare,
                        .domain = c->today.domain},
            .is_later = i > 0,
            .from = {row->schedule.has_months ? i : 0, ha_load_of(c)},
            .pools = ha_label_of_pools(arena, c->pools, c->left_to_autoscaler),
            .margin_frac = c->today.margin_frac};

        if (passes || w.pools.name != NULL) {
            w.pools.name = ha_pools_count_leaders(c->pools) > 1 ? w.pools.name : NULL;
            return w;
        }
    }
    return (struct ha_waiting_pods){.failure = {.reserve = HA_RESERVE_FIT}};
}

/* ---- pools ---- */

/* Finds from which load on pool i exceeds its maximum. Returns false if it never
 * does. */
static bool find_excess(struct ha_pool_excess *e, const struct ha_capacity_decision *d,
                        const struct ha_alternative *row, uint32_t i)
{
    const struct ha_pool *pool = &row->c->pools->pool[i];
    const struct ha_row_limit limit = ha_limit_in_row(d->question.sizes, row, i);
    const struct ha_schedule *s = &row->schedule;
    const struct ha_capacity *end = s->period[s->n - 1].load;
    const bool is_named = d->question.ask == HA_ASK_ENOUGH;

    for (const struct ha_period *p = s->period;
         p < s->period + s->n && (limit.n_nodes > 0 || limit.is_hard); p++) {
        const struct ha_nodes_needed *size = is_named ? &row->size : &p->size;
        const uint32_t n = size->n > 0 ? size->pool[i].n_nodes : 0;

        if (n > limit.n_nodes && (d->n > 1 || n > pool->n_nodes || limit.is_hard)) {
            const uint32_t last =
                s->last != NULL && !is_named ? s->last->size.pool[i].n_nodes : n;
            const bool is_rounded = !is_named && last == n &&
                                    end->order.count[i] == n &&
                                    (end->passes_at_maximum & HA_BIT_OF(i)) != 0;

            *e = (struct ha_pool_excess){.n_limit = limit.n_nodes,
                                         .n_first = n,
                                         .n_last = last,
                                         .is_later = p > s->period,
                                         .from = ha_stage_of(p),
                                         .is_rounded = is_rounded};
            e->raise = (struct ha_node_step){
                .kind = HA_NODES_RAISE_LIMITS,
                .pool = ha_label_of_pool(d->arena, row->c->pools, i),
                .limits = ha_limits_exceeded_by(&limit, last > n ? last : n)};
            return true;
        }
    }
    return false;
}

static void close_pools(struct ha_alternative_facts *out,
                        const struct ha_capacity_decision *d,
                        const struct ha_alternative *row)
{
    const struct ha_pools *all = row->c->pools;
    struct ha_pool_excess *excess =
        sim_arena_calloc(d->arena, all->n + 1, sizeof(*excess));
    const char **emptied = sim_arena_calloc(d->arena, all->n + 1, sizeof(*emptied));

    for (uint32_t i = 0; i < all->n; i++) {
        if (find_excess(&excess[out->n_excesses], d, row, i)) {
            excess[out->n_excesses++].pool = ha_label_of_pool(d->arena, all, i);
        }
        if (all->pool[i].n_nodes == 0 && all->pool[i].node->is_varied) {
            emptied[out->emptied.n++] = ha_pool_name(d->arena, &all->pool[i]);
        }
    }
    out->excess = excess;
    out->emptied.name = emptied;
}

/* ---- guesses ---- */

/* Returns the number of nodes, unless a file describes them. */
static uint32_t count_flag_nodes(const struct ha_alternative *row)
{
    const struct ha_host *host = ha_running_host(row);

    if (host->file == NULL || host->is_default || ha_source_is_flags(host->file)) {
        return host->n_nodes;
    }
    return 0;
}

struct ha_size_guess ha_size_guess_of(struct sim_arena *arena,
                                      const struct ha_design *design,
                                      enum ha_size_kind kind)
{
    const struct ha_assumed_size size = ha_assumed_size(arena, design, kind);

    return (struct ha_size_guess){.kind = kind,
                                  .amount = size.amount,
                                  .memory = size.memory,
                                  .is_partial = size.is_partial,
                                  .setting = size.setting};
}

/* The setting is for the pools whose counts rest on that size, or else for the first
 * pool that has it assumed. */
static struct ha_size_guess close_size(struct sim_arena *arena,
                                       const struct ha_alternative *row,
                                       enum ha_size_kind kind)
{
    const struct ha_design *design = row->design;
    struct ha_size_guess size = ha_size_guess_of(arena, design, kind);

    size.n_flag_nodes = count_flag_nodes(row);
    size.sets_count = size.amount != NULL && ha_rests_on_size(arena, row, kind);
    if (size.sets_count && kind != HA_SIZE_MACHINE) {
        const char *setting = ha_pools_size_setting(arena, design, kind, row->c->pools,
                                                    ha_pools_bound_by(row->c, kind));

        size.setting = setting != NULL ? setting : size.setting;
    }
    return size;
}

/* Finds how to give the size and the price of a row's workers. */
static void find_way(struct ha_price_guess *g, struct sim_arena *arena,
                     const struct ha_alternative *row,
                     const struct ha_node_sizes *sizes)
{
    const struct ha_design *design = row->design;
    const struct ha_host_node *node = row->c->pools->pool->node;
    const struct ha_node_usage own = ha_node_capacity(node);
    const bool is_resized = row->c != &row->fleet->capacity;
    struct ha_instance_type type;

    g->way = HA_GIVE_IN_LIST;
    g->size = is_resized ? sizes->size[row->c - row->fleet->resized].text
                         : ha_node_type(node->object);
    if (!ha_instance_type_read(g->size, &type)) {
        type = (struct ha_instance_type){.mcpu = own.amount[0], .bytes = own.amount[1]};
    }
    if (type.provider == NULL || row->size.is_size_estimate) {
        g->size = sim_arena_printf(arena, "%gx%s", (double)type.mcpu / 1000,
                                   ha_exact_bytes(arena, type.bytes));
    }
    if (is_resized || !row->variant->is_current) {
        return;
    }
    if (ha_assumed_size(arena, design, HA_SIZE_MACHINE).amount != NULL) {
        g->way = HA_GIVE_BY_FLAG;
        g->size = "8x32Gi";
        g->n_flag_nodes = count_flag_nodes(row);
    } else if (ha_node_has_host_type(node)) {
        g->way = HA_GIVE_BY_FLAG;
    } else if (!ha_source_is_flags(design->host.file)) {
        g->way = HA_GIVE_BY_SETTING;
    }
}

/* The price of a type does not settle its disk, or the discount of spot nodes. */
struct ha_price_guess ha_close_price_guess(const struct ha_capacity_decision *d)
{
    const struct ha_alternative *row = &d->row[d->choice.row];
    const bool names_one_type = d->question.varies_type || row->c->pools->n == 1;
    const bool may_be_spot_price =
        !row->size.is_size_estimate && row->size.eviction.n_nodes > 0;
    struct ha_price_guess g = {.is_price = !row->size.is_size_estimate &&
                                           row->size.is_price_estimate};

    if (names_one_type && !may_be_spot_price &&
        !ha_rests_on_size(d->arena, row, HA_SIZE_DISK)) {
        g.type = d->question.varies_type ? row->name : NULL;
        find_way(&g, d->arena, row, d->question.sizes);
    }
    return g;
}

/* ---- the whole ---- */

static bool has_accelerators(const struct ha_alternative *row)
{
    struct ha_instance_type type;

    return row->size.n > 0 && row->size.pool->type != NULL &&
           ha_instance_type_find(row->size.pool->type, &type) && type.has_accelerators;
}

struct ha_alternative_facts ha_close_alternative(const struct ha_capacity_decision *d,
                                                 const struct ha_alternative *row)
{
    const struct ha_capacity *c = row->c;
    struct ha_alternative_facts out = {
        .name = row->name,
        .title = row->variant->title,
        .is_current = row->is_current,
        .is_varied = !row->variant->is_current,
        .has_unlisted_nodes = has_unlisted_nodes(d, row),
        .load = ha_close_load(d->arena, c, NULL, false),
        .lacking =
            ha_close_load(d->arena, row->lacking, row->point, row->schedule.has_months),
        .cluster = ha_cluster_for_load(d->arena, c->pools, &row->size, c),
        .purpose = purpose_of(d, row),
        .nodes = ha_counted_nodes(row, &row->size),
        .start = ha_counted_nodes(row, &row->schedule.period->size),
        .n_today = ha_pools_total(c->pools, c->use, ha_counted_pools(row)).n_nodes,
        .n_count = ha_counted_nodes(row, ha_capacity_advised(c)).n,
        .schedule = ha_close_schedule(d, row),
        .cents = ha_alternative_cents(row),
        .usd_year = row->usd_year,
        .objection = d->choice.objection[row - d->row],
        .has_discount = ha_alternative_offer(row).discount_frac > 0,
        .discounted_usd_month = ha_discounted_usd(row),
        .has_gpus = has_accelerators(row),
        .eviction = row->size.eviction,
        .waiting = waiting_of(d->arena, row)};

    if (d->question.ask == HA_ASK_ENOUGH && row->lacking != NULL) {
        out.cluster.is_tolerant = false;
        out.cluster.short_of_key = row->lacking->today.short_of_key;
    }
    for (const struct ha_alternative *other = d->row; other < d->row + d->n; other++) {
        out.n_cheaper += ha_alternative_is_cheaper(other, row);
    }
    for (enum ha_size_kind kind = 0; kind < HA_N_SIZE_KINDS; kind++) {
        out.size[kind] = close_size(d->arena, row, kind);
    }
    close_pools(&out, d, row);
    return out;
}
