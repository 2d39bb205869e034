/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The table comes first, because the other facts point to its rows, and explain its
 * marks. */
#include "models/capacity/closing/capacity_closing.h"

#include "models/capacity/closing/plan_parts.h"
#include "models/capacity/closing/load_closing.h"
#include "models/claims/node_claims.h"
#include "models/claims/node_columns.h"
#include "models/design/services/slide_notes.h"

struct closer {
    struct sim_arena *arena;
    const struct ha_capacity_decision *d;
    struct ha_listed_nodes listed; /* what each row of the table is about */
    struct ha_node_facts *f;
    struct ha_closed_answer *answer;
};

static const struct ha_alternative_facts *facts_of(const struct closer *k,
                                                   const struct ha_alternative *row)
{
    return row != NULL ? &k->f->alternative[row - k->d->row] : NULL;
}

/* ---- rows ---- */

static void close_tables(struct closer *k)
{
    const struct ha_capacity_decision *d = k->d;
    struct ha_node_facts *f = k->f;
    struct ha_closed_answer *a = k->answer;

    ha_list_table_rows(&k->listed, d);
    f->table =
        ha_close_node_table(k->arena, &k->listed,
                            d->question.n_variants == 1 || d->question.varies_workers);
    if (d->planned != NULL && d->growth != NULL) {
        struct ha_listed_nodes periods = {.n_rows = 0};

        ha_list_period_rows(&periods, d);
        f->periods = ha_close_node_table(k->arena, &periods, f->table.omits_stars);
    }
    a->n_rows = f->table.n_rows;
    a->row = f->table.row;
    HA_FOR_ROWS(row, a) {
        a->marked = a->marked == NULL && row->is_recommended ? row : a->marked;
        a->current = a->current == NULL && row->is_current ? row : a->current;
        if (k->listed.row[row - a->row].c == d->question.unchanged) {
            f->unchanged.row = row;
        }
    }
}

/* Without a what-if, the rows are sizes or periods of the only alternative. Its pools
 * may have several marks, so none of them stands for it. */
static void find_rows(const struct closer *k, struct ha_alternative_facts *x,
                      const struct ha_alternative *own)
{
    const struct ha_closed_answer *a = k->answer;

    if (k->listed.kind == HA_ROW_SIZE || k->listed.kind == HA_ROW_PERIOD) {
        x->row = a->marked;
        x->own_row = a->current;
    }
    for (uint32_t i = 0; i < a->n_rows; i++) {
        if (k->listed.row[i].alternative == own) {
            x->row = &a->row[i];
            x->own_row = own->is_current && a->current != NULL ? a->current : x->row;
        }
    }
}

static void close_alternatives(const struct closer *k)
{
    const struct ha_capacity_decision *d = k->d;
    struct ha_node_facts *f = k->f;
    struct ha_alternative_facts *x = sim_arena_calloc(k->arena, d->n + 1, sizeof(*x));

    for (uint32_t i = 0; i < d->n; i++) {
        x[i] = ha_close_alternative(d, &d->row[i]);
        find_rows(k, &x[i], &d->row[i]);
    }
    f->alternative = x;
    f->n_compared = f->n_alternatives = d->n;
    f->focus = facts_of(k, d->focus);
    f->chosen = facts_of(k, d->chosen);
    f->planned = facts_of(k, d->planned);
    f->lacking = facts_of(k, d->lacking);
    if (k->d->priority != NULL) {
        const struct ha_capacity_decision *other = k->d->priority->decision[0];
        struct ha_alternative_facts *without = &x[f->n_alternatives++];

        *without = ha_close_alternative(other, other->focus);
        if (k->listed.kind == HA_ROW_SIZE && f->table.n_rows > 0) {
            without->row = &f->table.row[f->table.n_rows - 1];
        }
        x->name = sim_arena_printf(k->arena, "%s, with a higher priority", x->name);
        x->is_current = false;
        f->chosen = x;
        f->priority.without = without;
        f->priority.order_without =
            ha_cluster_facts_of(k->arena, other->focus->c->pools, other->order);
    }
}

/* The answer explains one "*": that of the chosen row, or else of the current one, or
 * else of the last. */
static void close_outage(const struct closer *k)
{
    const struct ha_capacity_decision *d = k->d;
    const struct ha_alternative *of = d->focus;
    const struct ha_capacity *load = NULL;

    for (uint32_t i = 0; i < k->answer->n_rows; i++) {
        const struct ha_nodes_row *r = &k->listed.row[i];
        const bool is_settled = load != NULL && (of == d->chosen || of->is_current);

        if (ha_row_has_star(&k->answer->row[i]) &&
            (!is_settled || r->alternative == NULL || r->is_chosen)) {
            of = r->alternative != NULL ? r->alternative : d->focus;
            load = r->c;
        }
    }
    k->f->outage = ha_close_outage(k->arena, of, load);
    k->f->outage.of = facts_of(k, of);
}

/* ---- the decision ---- */

static void close_question(const struct closer *k)
{
    const struct ha_capacity_decision *d = k->d;
    struct ha_node_facts *f = k->f;

    f->subject = ha_close_subject(d);
    f->changes = ha_close_changes(d);
    if (d->unchanged.c != NULL && ha_capacity_top(d->unchanged.c) == d->aim) {
        f->unchanged.nodes =
            ha_counted_nodes(&d->unchanged, ha_capacity_advised(d->unchanged.c));
    }
    f->ask = d->question.ask;
    f->aim = d->aim;
    f->is_new = d->is_new;
    f->varies_type = d->question.varies_type;
    f->asks_for_growth = d->question.is_growing;
    f->asks_for_zones = d->focus->variant->request.survive == HA_RESERVE_ZONE;
    if (d->focus->counts_workers) {
        f->counted =
            ha_label_of_pools(k->arena, d->focus->c->pools, ha_counted_pools(d->focus));
    }
}

static void close_order(const struct closer *k)
{
    const struct ha_capacity_decision *d = k->d;
    const struct ha_capacity *now = d->focus->schedule.period->load;
    const bool is_guessed = d->choice.outcome == HA_CHOICE_RESTS_ON_GUESS ||
                            d->choice.outcome == HA_CHOICE_RESTS_ON_SIZE;
    const bool keeps_type =
        is_guessed && d->focus->is_current && ha_capacity_is_short(now);
    struct ha_node_facts *f = k->f;

    f->outcome = d->choice.outcome;
    f->deciding = f->focus->load;
    if (d->growth != NULL) {
        f->growth = ha_close_growth(k->arena, d->growth);
        f->deciding = f->growth->deciding;
    }
    f->orders_now = d->order != NULL;
    f->order = ha_cluster_for_load(k->arena, ha_row_to_run(d)->c->pools,
                                   keeps_type ? ha_capacity_least(now) : d->order, now);
    f->saving = ha_cluster_facts_of(k->arena, d->focus->c->pools, d->saving);
    if (d->saving != NULL) {
        f->shrinking = ha_close_saving(d);
        f->saved_usd_month = d->focus->c->today_usd_month - d->saving->usd_month;
    }
}

static struct ha_priority_facts close_priority(struct sim_arena *arena,
                                               const struct ha_higher_priority *p)
{
    if (p->role == HA_PRIORITY_SAVES_NOTHING) {
        return (struct ha_priority_facts){.role = p->role};
    }
    const struct ha_capacity *c = p->load[1];

    return (struct ha_priority_facts){
        .role = p->role,
        .step = {.kind = HA_NODES_RAISE_PRIORITY,
                 .workloads = {p->pods->n_workloads, p->pods->workload},
                 .priority = p->pods->priority - 1},
        .n_pods = p->pods->n_pods,
        .alternative = p->row->name,
        .n_without = p->n_nodes[0],
        .n_with = p->n_nodes[1],
        .count = ha_raised_count(p),
        .cluster = ha_cluster_facts_of(
            arena, p->row->c->pools,
            p->role == HA_PRIORITY_LEADS ? &c->order : ha_capacity_advised(c))};
}

static enum ha_verdict verdict_of(struct ha_capacity_verdict v)
{
    if (v.miss != HA_MISSES_NOTHING) {
        return HA_SLO_MISSED;
    }
    if (v.doubt != HA_DOUBTS_NOTHING || v.condition != HA_NEEDS_NOTHING) {
        return HA_SLO_OPEN;
    }
    return HA_SLO_MET;
}

static struct ha_fleet_facts fleet_facts_of(const struct ha_alternative *focus)
{
    const struct ha_fleet_case *c = focus->fleet;

    if (c == NULL) {
        return (struct ha_fleet_facts){.is_placed = false};
    }
    const bool has_room = c->reserves.has_room[ha_capacity_top(&c->capacity)];
    const bool must_grow =
        ha_capacity_order(&c->capacity)->n > c->capacity.today.n_nodes;

    return (struct ha_fleet_facts){
        .is_placed = true,
        .has_problem = !has_room || must_grow || c->fleet.contradiction != NULL,
        .fits = ha_fleet_largest(focus->variant)->reserves.fits};
}

const struct ha_capacity_plan *
ha_close_capacity(struct sim_arena *arena, const struct ha_higher_priority *priority)
{
    const bool leads = priority->role == HA_PRIORITY_LEADS;
    struct ha_capacity_plan *plan = sim_arena_calloc(arena, 1, sizeof(*plan));
    struct closer k = {.arena = arena,
                       .d = priority->decision[leads],
                       .f = sim_arena_calloc(arena, 1, sizeof(*k.f)),
                       .answer = sim_arena_calloc(arena, 1, sizeof(*k.answer))};
    struct ha_node_facts *f = k.f;

    /* A priority is an action, as an order is. The verdict is the one before both. */
    f->verdict = priority->decision[0]->verdict;
    f->priority = close_priority(arena, priority);
    k.answer->verdict = verdict_of(f->verdict);
    k.answer->nodes = f;
    if (!k.d->focus->c->is_partial) {
        close_tables(&k);
        f->pictures = ha_close_node_pictures(k.d, &f->table);
        f->pictures.growth = ha_close_growth_lines(k.d);
    }
    close_question(&k);
    close_alternatives(&k);
    close_order(&k);
    close_outage(&k);
    ha_close_records(f, priority->decision[0]);
    f->caveats = ha_close_caveats(k.d);

    plan->answer = k.answer;
    plan->decision = priority->decision[0];
    plan->notes = ha_capacity_notes(k.d, f, true);
    plan->slide_notes = ha_capacity_notes(k.d, f, false);
    f->caveats.assumptions = ha_notes_brief(arena, plan->notes);
    k.answer->basis.notes = ha_slide_notes_of(arena, plan->slide_notes);
    k.answer->basis.seed = k.d->focus->variant->request.study->seed;
    f->fleet = fleet_facts_of(plan->decision->focus);
    plan->claims = (struct ha_claims){.arena = arena, .answer = k.answer};
    ha_claim_node_screen(&plan->claims);
    return plan;
}
