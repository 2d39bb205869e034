/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Turns the searches for nodes into one decision.
 *
 * Each variant, node type and number of tenants becomes a row, with the least cluster
 * that it needs. This file only gathers facts about these rows. From those alone, one
 * rule chooses (capacity_choice.c), one finds the way from today's nodes to the row
 * that the user is to run (order_rules.c), and one gives the verdict
 * (capacity_verdict.c).
 */
#include "models/capacity/decision/capacity_decision.h"

#include <stdlib.h>
#include <string.h>

#include "models/account/account_words.h"
#include "models/capacity/decision/order_rules.h"
#include "models/capacity/decision/pass_conditions.h"
#include "models/capacity/decision/row_limits.h"
#include "models/capacity/decision/row_names.h"
#include "models/wording/node_phrases.h"
#include "sim/check.h"

#define TEXT(...) sim_arena_printf(d->arena, __VA_ARGS__)

/* ---- the alternatives ---- */

/* Nodes are not planned for a failure that no number of them would tolerate. */
static enum ha_reserve aim_of(const struct ha_capacity *c)
{
    return c->is_single_server || c->splits_quorum ? ha_capacity_top(c) : c->today.aim;
}

bool ha_may_all_split_quorum(const struct ha_capacity_question *q)
{
    for (uint32_t i = 0; i < q->n_variants && q->n_variants > 1; i++) {
        if (q->variant[i].target->design.host.n_zones != 2) {
            return false;
        }
    }
    return true;
}

/* Adds the row for one case of a variant. */
static void add_row(struct ha_capacity_decision *d, const char *name, double number,
                    const struct ha_fleet_variant *v, const struct ha_fleet_case *c)
{
    SIM_CHECK(d->n < HA_MOST_NODES_ROWS);
    struct ha_alternative *row = &d->row[d->n++];

    *row = (struct ha_alternative){
        name, v, c, &c->capacity, .is_current = v->is_current, .number = number};
    row->design = &v->target->design;
    if (aim_of(row->c) > d->aim) {
        d->aim = aim_of(row->c);
    }
    if (row->c->is_load_unknown) {
        return;
    }
    if (d->question.is_growing && v->growth != NULL) {
        row->point = v->growth->point;
        row->lacking = ha_growth_first_short(v->growth);
    } else if (c->capacity.today.lack != HA_LACKS_NOTHING) {
        row->lacking = row->c;
    }
    row->lacking = d->is_new && d->question.ask != HA_ASK_ENOUGH ? NULL : row->lacking;
}

/* Adds a row for each of --node-sizes beside the current one, unless it repeats
 * that. */
static void add_types(struct ha_capacity_decision *d)
{
    struct ha_alternative *own = d->row;
    const char *type = ha_workers_type(d->arena, &own->design->host, true);

    own->name = type;
    own->number = 0;
    for (uint32_t k = 0; k < d->question.sizes->n; k++) {
        struct ha_alternative row = {d->question.sizes->size[k].name, own->variant,
                                     own->fleet, .c = &own->fleet->resized[k],
                                     .design = own->design};

        row.number = strtod(d->question.sizes->size[k].text, NULL);
        row.point = own->point != NULL ? own->variant->growth->resized[k] : NULL;
        if (d->is_new &&
            strcmp(d->question.sizes->size[k].text, d->question.new_type) == 0) {
            own->name = row.name;
            own->number = row.number;
        } else if (strcmp(row.name, type) != 0 ||
                   ha_capacity_least(row.c)->usd_month !=
                       ha_capacity_least(own->c)->usd_month) {
            d->row[d->n++] = row;
        }
    }
}

/* Each load of a list has a row too, unless the rows must share one load for a choice,
 * or would be too many. */
static void list_rows(struct ha_capacity_decision *d)
{
    const struct ha_capacity_question *q = &d->question;
    const bool has_loads = q->ask == HA_ASK_COUNTS && !q->is_growing &&
                           q->variant->n > 1 &&
                           q->variant->n * q->n_variants <= HA_MOST_NODES_ROWS;

    for (const struct ha_fleet_variant *v = q->variant; v < q->variant + q->n_variants;
         v++) {
        for (const struct ha_fleet_case *c = v->c; c < v->c + v->n; c++) {
            const char *load = ha_load_level_words(d->arena, ha_load_of(&c->capacity));

            if (c->capacity.is_partial && d->n > 0) {
                return;
            }
            if (has_loads) {
                add_row(d, v->title != NULL ? TEXT("%s, %s", load, v->title) : load,
                        c->capacity.n_tenants, v, c);
                d->row[d->n - 1].is_current = false;
            } else if (c == ha_fleet_largest(v)) {
                add_row(d, v->title != NULL ? v->title : load, v->number, v, c);
            }
        }
    }
    if (q->sizes->n > 0 && d->n == 1 && !d->row->c->is_partial) {
        add_types(d);
    }
}

static void set_size(const struct ha_capacity_decision *d, struct ha_alternative *row)
{
    const struct ha_capacity *c = row->c;

    if (d->question.ask == HA_ASK_ENOUGH) {
        row->size = (struct ha_nodes_needed){c->today.n_nodes, .is_tolerant = true,
                                             .usd_month = c->today_usd_month,
                                             .pool = c->use, .eviction = c->eviction};
        row->size.is_price_estimate =
            ha_pools_total(c->pools, c->use, HA_ALL_POOLS).guessed_usd_month > 0;
    } else if (ha_capacity_top(c) == d->aim) {
        row->size = *ha_capacity_least(c);
    }
    row->schedule = ha_schedule_of(d->arena, row, true);
    if (d->question.ask == HA_ASK_CHEAPEST && row->size.n > 0) {
        row->usd_year = row->schedule.usd_year;
    }
    row->is_current &= !d->is_new;
    row->size.settings =
        ha_settings_join(d->arena, row->variant->settings, row->size.settings);
}

/* Orders names as people would: "5 replicas" before "10 replicas", and m6i.xlarge
 * before m6i.2xlarge. */
static int by_name(const void *left, const void *right)
{
    const struct ha_alternative *a = left;
    const struct ha_alternative *b = right;
    const double gap[] = {
        a->number - b->number, (double)strlen(a->name) - (double)strlen(b->name),
        (double)strcmp(a->name, b->name), a->size.usd_month - b->size.usd_month};
    int k = 0;

    while (k < 3 && gap[k] == 0) {
        k++;
    }
    return (gap[k] > 0) - (gap[k] < 0);
}

static const struct ha_alternative *find_focus(const struct ha_capacity_decision *d)
{
    const struct ha_alternative *focus = &d->row[d->n - 1];

    for (uint32_t i = d->n; i-- > 0;) {
        const struct ha_alternative *row = &d->row[i];

        if (row->is_current || (row->lacking != NULL && !focus->is_current)) {
            focus = row;
        }
    }
    return focus;
}

/* A count that stands beside a node type must not include nodes of other types. */
static void narrow_counts(struct ha_capacity_decision *d)
{
    const struct ha_capacity *c = d->focus->c;
    const uint32_t n_workers = d->focus->design->host.workers.n;

    if (d->n == 1 || !d->question.varies_workers || n_workers == 0 ||
        n_workers == c->today.n_nodes) {
        return;
    }
    for (uint32_t i = 0; i < d->n; i++) {
        d->row[i].counts_workers = true;
    }
}

/* ---- the order ---- */

static bool rests_on_guess(struct sim_arena *arena, const struct ha_alternative *row)
{
    for (enum ha_size_kind kind = 0; kind < HA_N_SIZE_KINDS; kind++) {
        if (ha_rests_on_size(arena, row, kind)) {
            return true;
        }
    }
    return ha_resizes_assumed(arena, row) || ha_is_assumed_empty(row) ||
           ha_scaled_workloads_of(row).n > 0 || row->size.is_size_estimate ||
           ha_blocking_doubt(arena, row->design).blocks_pods;
}

static struct ha_saving_evidence gather_saving(struct sim_arena *arena,
                                               const struct ha_alternative *row)
{
    const struct ha_capacity *c = row->c;
    const bool is_short = ha_capacity_is_short(c);
    const struct ha_nodes_needed *order = ha_capacity_order(c);
    struct ha_saving_evidence e = {.n_saved = row->size.n,
                                   .n_before = is_short ? order->n : c->today.n_nodes,
                                   .follows_order = is_short,
                                   .fails_today = row->lacking != NULL,
                                   .is_enough = row->size.is_enough,
                                   .is_tolerant = row->size.is_tolerant,
                                   .was_tolerant = is_short ? order->is_tolerant
                                                            : !c->today.has_stops,
                                   .passes_by_luck = row->fleet->n_seeds_down > 0,
                                   .rests_on_guess = rests_on_guess(arena, row),
                                   .n_pools = c->pools->n};

    for (uint32_t i = 0; i < e.n_pools; i++) {
        const uint32_t n_with_cordoned =
            ha_pools_total(c->pools, row->size.pool, HA_BIT_OF(i)).n_nodes;

        e.pool[i] =
            (struct ha_pool_saving){.n_saved = row->size.count[i],
                                    .n_ordered = c->order.count[i],
                                    .n_needed = ha_capacity_advised(c)->count[i],
                                    .grows = ha_capacity_added(c, i) > 0,
                                    .has_cordon = n_with_cordoned > row->size.count[i]};
    }
    return e;
}

/* Does a NodePool run nodes whose number nobody has given? */
static bool omits_nodes(const struct ha_capacity_decision *d)
{
    const struct ha_account *account = &d->question.variant->target->design.account;

    for (uint32_t i = 0; i < account->n; i++) {
        const struct ha_account_entry *entry = &account->entry[i];

        if (entry->bearing == HA_BEARS_uncounted && ha_entry_threats(entry) != 0) {
            return true;
        }
    }
    return false;
}

/* `kept` is the first period of today's row, if that keeps its nodes. */
static struct ha_order_evidence gather_order(const struct ha_capacity_decision *d,
                                             const struct ha_period *kept)
{
    return (struct ha_order_evidence){
        .has_rivals = d->n > 1,
        .has_winner = d->question.ask == HA_ASK_CHEAPEST && d->chosen != NULL,
        .switches = d->chosen != NULL && d->chosen != d->focus,
        .is_new = d->is_new,
        .omits_nodes = omits_nodes(d),
        .is_short = ha_capacity_is_short(kept->load),
        .lacks_zones = kept->load->splits_quorum,
        .lacks_zones_and_room =
            kept->is_order && kept->load->today.lack == HA_LACKS_ZONES,
        .is_load_partial = d->unstated != 0,
        .is_growing = d->focus->point != NULL};
}

const struct ha_alternative *ha_row_to_run(const struct ha_capacity_decision *d)
{
    return d->chosen != NULL ? d->chosen : d->focus;
}

static void find_order(struct ha_capacity_decision *d)
{
    struct ha_alternative *own = &d->row[d->focus - d->row];
    const struct ha_alternative *row = ha_row_to_run(d);
    const struct ha_schedule kept = ha_schedule_of(d->arena, own, false);
    const struct ha_order_ruling ruling = ha_order_judge(gather_order(d, kept.period));

    if (ruling.has_plan) {
        d->planned = row;
    }
    if (ruling.keeps_nodes) {
        own->schedule = kept;
    }
    if (ruling.orders_now) {
        d->order = &row->schedule.period->size;
    }
    if (ruling.allows_saving && d->unread == NULL) {
        const struct ha_saving_evidence e = gather_saving(d->arena, row);

        d->saving = ha_may_save(&e) ? &row->size : NULL;
    }
}

/* ---- the verdict ---- */

/* Do a variant's own nodes fail with any of its loads? With an unknown load, they do
 * only if they have too few zones for --survive. */
static bool has_shortage(const struct ha_fleet_variant *v, bool is_growing)
{
    for (uint32_t i = 0; i < v->n; i++) {
        const struct ha_capacity *c = &v->c[i].capacity;

        if (c->is_load_unknown && v->request.survive <= ha_capacity_top(c)) {
            return false;
        }
        if (!ha_capacity_passes(c, 1)) {
            return true;
        }
    }
    return is_growing && v->growth != NULL &&
           !ha_capacity_passes(v->growth->point, v->growth->n_points);
}

/* Does the schedule of a row take a pool beyond the limits of its NodePool? */
static bool exceeds_limit(const struct ha_capacity_decision *d,
                          const struct ha_alternative *row)
{
    const struct ha_pools *all = row->c->pools;
    const struct ha_schedule *s = &row->schedule;
    bool does = false;

    for (uint32_t i = 0; i < all->n; i++) {
        const struct ha_row_limit limit = ha_limit_in_row(d->question.sizes, row, i);

        for (const struct ha_period *p = s->period; p < s->period + s->n; p++) {
            does |= limit.is_hard && p->size.n > 0 &&
                    p->size.pool[i].n_nodes > limit.n_nodes;
        }
    }
    return does;
}

/* Among types or zones, one row that stays within those limits is enough. */
static bool misses_limit(const struct ha_capacity_decision *d)
{
    bool has_excess = false;

    if (d->question.ask != HA_ASK_CHEAPEST) {
        return exceeds_limit(d, ha_row_to_run(d));
    }
    for (const struct ha_alternative *row = d->row; row < d->row + d->n; row++) {
        if (exceeds_limit(d, row)) {
            has_excess = true;
        } else if (row->size.is_enough) {
            return false;
        }
    }
    return has_excess;
}

static struct ha_capacity_evidence gather_evidence(const struct ha_capacity_decision *d)
{
    const struct ha_capacity *lacking = d->focus->lacking;
    struct ha_capacity_evidence e = {
        .keeps_shortage = d->planned == d->focus && lacking != NULL && !lacking->spills,
        .sizes_new_cluster = d->is_new && d->question.ask != HA_ASK_ENOUGH,
        .exceeds_limit = misses_limit(d),
        .is_unread = d->unread != NULL,
        .omits_nodes = omits_nodes(d),
        /* The rows of --node-sizes are only counted, and get no verdict. */
        .resizes_assumed = d->question.sizes->n > 0
                               ? ha_resizes_assumed(d->arena, d->focus)
                               : d->resizes_assumed,
        .is_load_unknown = d->focus->c->is_load_unknown};

    for (const struct ha_alternative *row = d->row; row < d->row + d->n; row++) {
        e.has_count |= ha_size_suffices(row->c, &row->size);
        if (!row->variant->is_implied) {
            e.has_shortage |= has_shortage(row->variant, d->question.is_growing);
            e.conditions |= ha_find_conditions(d->arena, row->variant,
                                               d->question.is_growing, d->is_new);
        }
    }
    return e;
}

/* Of numbers of nodes, the largest that is too small says most, if the user asked about
 * it. Otherwise the focus comes first, and then the rows in their order. */
static const struct ha_alternative *find_lacking(const struct ha_capacity_decision *d)
{
    const bool wants_largest =
        d->question.ask == HA_ASK_ENOUGH && d->verdict.doubt == HA_DOUBTS_NOTHING;
    const struct ha_alternative *found = NULL;

    if (!wants_largest && d->focus->lacking != NULL) {
        return d->focus;
    }
    for (const struct ha_alternative *row = d->row; row < d->row + d->n; row++) {
        if (row->lacking == NULL || row->variant->is_implied) {
            continue;
        }
        if (found == NULL ||
            (wants_largest && !ha_alternative_is_cheaper(row, found))) {
            found = row;
        }
    }
    return found;
}

struct ha_capacity_decision *ha_capacity_decide(struct sim_arena *arena,
                                                struct ha_capacity_question question)
{
    struct ha_capacity_decision *d = sim_arena_calloc(arena, 1, sizeof(*d));

    d->arena = arena;
    d->question = question;
    d->is_new = question.new_type != NULL;
    d->unread = ha_unread_words(arena, &question.variant->target->design.account,
                                HA_ON_CAPACITY);
    list_rows(d);
    if (d->n == 1 || d->row->c->is_load_unknown) {
        d->question.ask = HA_ASK_COUNTS;
    }
    SIM_CHECK(d->n > 0);
    for (uint32_t i = 0; i < d->n; i++) {
        set_size(d, &d->row[i]);
        d->unstated |= d->row[i].design->host.load.unstated;
        d->resizes_assumed |= ha_resizes_assumed(arena, &d->row[i]);
    }
    qsort(d->row, d->n, sizeof(*d->row), by_name);
    d->focus = find_focus(d);
    narrow_counts(d);
    d->unchanged = (struct ha_alternative){.c = question.unchanged,
                                           .counts_workers = d->focus->counts_workers};
    const struct ha_nodes_contest contest = ha_capacity_contest(d);

    d->choice = ha_nodes_choose(&contest);
    d->chosen = d->choice.outcome == HA_CHOICE_MADE ? &d->row[d->choice.row] : NULL;
    d->growth = d->focus->point != NULL ? d->focus->variant->growth : NULL;
    d->deciding = d->growth != NULL ? ha_growth_deciding(d->growth) : d->focus->c;
    find_order(d);
    d->verdict = ha_capacity_judge(gather_evidence(d));
    d->lacking = omits_nodes(d) ? NULL : find_lacking(d);
    for (uint32_t i = 0; i < d->n && !d->blocker.blocks_pods; i++) {
        d->blocker = ha_blocking_doubt(arena, d->row[i].design);
    }
    return d;
}
