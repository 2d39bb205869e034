/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A higher priority for a few large pods is an alternative to more nodes, and is sized
 * like any other. It costs nothing, so it leads the answer if it spares an order, or
 * makes nodes last that hold the pods only where they run today. If it only lowers a
 * count, or the user has asked about something else, the answer mentions it.
 *
 * The decision without it stays as it is, and gives the verdict.
 */
#include "models/capacity/decision/higher_priority.h"

#include <string.h>

#include "models/capacity/search/raised_pods.h"
#include "sim/check.h"

enum ha_priority_role ha_priority_judge(struct ha_priority_evidence e)
{
    if (e.has_doubt || e.n_needed[1] == 0 || e.n_needed[1] >= e.n_needed[0]) {
        return HA_PRIORITY_SAVES_NOTHING;
    }
    if (e.has_rivals || e.still_fails || e.n_planned[1] >= e.n_planned[0]) {
        return HA_PRIORITY_LOWERS_COUNT;
    }
    return HA_PRIORITY_LEADS;
}

uint32_t ha_lasting_nodes(const struct ha_capacity *c, uint64_t pools)
{
    const struct ha_nodes_needed *count = ha_capacity_advised(c);
    uint32_t n = ha_pools_total(c->pools, c->order.pool, pools).n_nodes;

    for (uint32_t i = 0; i < c->pools->n; i++) {
        if ((pools & HA_BIT_OF(i)) != 0 && ha_rests_on_placement(c, &c->order, i)) {
            n += count->count[i] - c->order.count[i];
        }
    }
    return n;
}

const struct ha_nodes_needed *ha_lasting_size(const struct ha_capacity *c)
{
    return ha_lasting_nodes(c, HA_ALL_POOLS) == c->order.n ? &c->order
                                                           : ha_capacity_advised(c);
}

bool ha_priority_saves(const struct ha_higher_priority *p, uint64_t pools)
{
    return ha_lasting_nodes(p->load[1], pools) < ha_lasting_nodes(p->load[0], pools);
}

static const struct ha_raised_pods *pods_of(struct sim_arena *arena,
                                            const struct ha_alternative *row)
{
    if (row->point != NULL) {
        return ha_pods_to_raise(arena, &row->fleet->fleet, row->point,
                                row->variant->growth->n_points);
    }
    return ha_pods_to_raise(arena, &row->fleet->fleet, row->c, 1);
}

/* Sizing takes long, so no pods are proposed if even the best result saves nothing. */
static bool may_save(const struct ha_capacity_decision *d,
                     const struct ha_alternative *row)
{
    const struct ha_priority_evidence at_best = {
        .n_needed = {ha_counted_part(row, ha_capacity_advised(row->c)).n, 1},
        .has_doubt = d->verdict.doubt != HA_DOUBTS_NOTHING};

    return ha_priority_judge(at_best) != HA_PRIORITY_SAVES_NOTHING;
}

struct ha_higher_priority ha_priority_propose(const struct ha_capacity_decision *d,
                                              const struct ha_alternative *row)
{
    struct ha_higher_priority p = {
        .pods = pods_of(d->arena, row), .row = row, .decision = {d}};

    if (p.pods != NULL && !may_save(d, row)) {
        p.pods = NULL;
    }
    return p;
}

bool ha_priority_is_likely(struct sim_arena *arena, const struct ha_fleet_case *last)
{
    const struct ha_capacity *c = &last->capacity;

    if (c->pools->n != 1 || c->order.n <= HA_GAPS_ADD_UP ||
        c->order.n <= c->today.n_nodes || !ha_size_suffices(c, &c->order)) {
        return false;
    }
    return ha_pods_to_raise(arena, &last->fleet, c, 1) != NULL;
}

struct ha_priced_nodes ha_raised_count(const struct ha_higher_priority *p)
{
    return ha_counted_nodes(p->row, ha_capacity_advised(p->load[1]));
}

bool ha_priority_beats(const struct ha_higher_priority *p,
                       const struct ha_higher_priority *best)
{
    const struct ha_capacity_decision *d = p->decision[0];

    if (p->role == HA_PRIORITY_SAVES_NOTHING) {
        return false;
    }
    if (best->role == HA_PRIORITY_SAVES_NOTHING) {
        return true;
    }
    if (d->question.ask == HA_ASK_CHEAPEST) {
        return ha_raised_count(p).usd_month < ha_raised_count(best).usd_month;
    }
    return p->row == ha_row_to_run(d);
}

/* Returns the result in another study of a row's variant that stands for the row. */
static const struct ha_capacity *counterpart(const struct ha_alternative *row,
                                             const struct ha_fleet_variant *other)
{
    SIM_CHECK(other->n == row->variant->n);
    const struct ha_fleet_case *c = &other->c[row->fleet - row->variant->c];

    return row->c == &row->fleet->capacity ? &c->capacity
                                           : &c->resized[row->c - row->fleet->resized];
}

void ha_priority_decide(struct ha_higher_priority *p, struct sim_arena *arena,
                        struct ha_fleet_variant *raised)
{
    const struct ha_capacity_decision *d = p->decision[0];
    struct ha_priority_evidence e = {
        .has_rivals = d->n > 1, .has_doubt = d->verdict.doubt != HA_DOUBTS_NOTHING};

    p->load[0] = p->row->c;
    p->load[1] = counterpart(p->row, raised);
    for (int k = 0; k < 2; k++) {
        e.n_needed[k] = ha_counted_part(p->row, ha_capacity_advised(p->load[k])).n;
        e.n_planned[k] = ha_lasting_nodes(p->load[k], HA_ALL_POOLS);
    }
    e.still_fails = !ha_size_suffices(p->load[1], &p->load[1]->order) ||
                    ha_capacity_top(p->load[1]) != d->aim;
    p->role = ha_priority_judge(e);
    for (int k = 0; k < 2; k++) {
        p->n_nodes[k] = p->role == HA_PRIORITY_LEADS ? e.n_planned[k] : e.n_needed[k];
    }
    if (p->role == HA_PRIORITY_LEADS) {
        struct ha_capacity_question question = d->question;

        question.variant = raised;
        question.n_variants = 1;

        struct ha_capacity_decision *relying = ha_capacity_decide(arena, question);

        p->decision[1] = relying;
        relying->priority = memcpy(sim_arena_alloc(arena, sizeof(*p)), p, sizeof(*p));
    }
}
