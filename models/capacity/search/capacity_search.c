/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Finds the sizes of the whole cluster, and completes the verdict on today's nodes.
 *
 * Pools that share no pods are sized apart, each with only its own pods. A *part* is
 * one pool, or several that share pods. This file joins the sizes of all parts
 * (part_sizing.c), and measures the cluster that they make up.
 *
 * Nodes are bought for room, never in place of a placement rule. So drills change no
 * count: they only say whether the result tolerates its failure (capacity_drills.c).
 */
#include "models/capacity/search/capacity_search.h"

#include <math.h>
#include <string.h>

#include "models/capacity/search/capacity_internal.h"
#include "models/capacity/search/most_usage.h"
#include "models/capacity/search/part_sizing.h"
#include "models/host/changed_loads.h"
#include "sim/check.h"
#include "models/capacity/pools/pool_requests.h"

/* ---- the whole cluster ---- */

/* A pool of unknown load keeps the number of nodes that it has in the user's files,
 * even if a what-if has added or removed one of its zones. */
static struct ha_host_size size_unknown(const struct ha_size_search *s)
{
    const struct ha_target *running = s->request->running;
    struct ha_host_size size = s->scale.today;
    uint32_t n_given[HA_MOST_POOLS + 1] = {0};

    for (uint32_t n = 0; running != NULL && n < running->design.host.n_nodes; n++) {
        const uint32_t i = ha_pools_find(s->scale.pools, &running->design.host.node[n]);

        n_given[i < s->scale.pools->n ? s->scale.pools->pool[i].leader : i]++;
    }
    for (uint32_t i = 0; running != NULL && i < s->scale.pools->n; i++) {
        if (s->out->is_unsized[i] && n_given[i] != ha_size_count(&size, i)) {
            ha_size_spread(&s->scale, &size, i, n_given[i]);
        }
    }
    return size;
}

/* The sizes of the parts so far, with the test that they all pass. */
struct whole {
    struct ha_host_size size;
    struct ha_size_test test;
    bool is_missing; /* True if a part has no such size. */
};

static void join(struct whole *w, const struct ha_size_test *test,
                 const struct ha_size_trial *t)
{
    w->is_missing |= t == NULL;
    if (w->is_missing) {
        return;
    }
    for (uint32_t i = 0; i < test->search->scale.pools->n; i++) {
        if (ha_test_has_pool(test, i) && !test->search->out->is_unsized[i]) {
            memcpy(w->size.n[i], t->size.n[i], sizeof(*t->size.n));
        }
    }
    w->test.reserve = test->reserve;
    w->test.kept_up = test->kept_up < w->test.kept_up ? test->kept_up : w->test.kept_up;
    w->test.is_fresh &= t->test.is_fresh;
    w->test.keeps_autoscalers |= t->autoscaled != 0;
}

/* With one part, the whole cluster's trial has run already. */
static void describe(struct ha_nodes_needed *out, const struct whole *w,
                     bool has_drills)
{
    if (!w->is_missing) {
        *out = ha_trial_describe(&w->test, ha_trial_of(&w->test, &w->size), has_drills);
    }
}

/* Returns the pools of a part whose autoscalers its order cannot do without. */
static uint64_t needed_autoscalers(const struct ha_size_test *part,
                                   const struct ha_size_trial *order)
{
    struct ha_size_test fixed = *part;

    if ((order->autoscaled & part->pools) == 0) {
        return 0;
    }
    SIM_CHECK(!fixed.keeps_autoscalers);
    fixed.is_fresh = false;
    return ha_trial_passes(&fixed, ha_trial_of(&fixed, &order->size))
               ? 0
               : order->autoscaled & part->pools;
}

/* Returns the pools of a part that its order could leave at their maxima. Only equal
 * zones can have pushed a pool less than a step beyond. */
static uint64_t find_rounded_up(const struct ha_size_test *part,
                                const struct ha_size_trial *order)
{
    const struct ha_size_search *s = part->search;
    struct ha_host_size size = order->size;
    uint64_t pools = 0;

    for (uint32_t i = 0; i < s->scale.pools->n; i++) {
        const uint32_t n = ha_size_count(&size, i);
        const uint32_t n_limit = s->scale.pools->pool[i].n_limit;

        if (ha_test_has_pool(part, i) && n > n_limit &&
            n < n_limit + ha_capacity_step(s->out, i) &&
            n_limit > ha_size_count(&s->scale.today, i)) {
            ha_size_spread(&s->scale, &size, i, n_limit);
            pools |= HA_BIT_OF(i);
        }
    }
    return pools != 0 && ha_trial_passes(part, ha_trial_of(part, &size)) ? pools : 0;
}

/* Returns the pools of a part that tolerate a zone outage with one node and its spares,
 * although their count has a node in every zone. The count stays: a load that is only a
 * sum does not say whether a quorum or a volume needs the other zones. */
static uint64_t find_two_zone_pools(const struct ha_part_sizes *p)
{
    const struct ha_size_test *part = &p->test[HA_RESERVE_ZONE];
    const struct ha_size_search *s = part->search;
    const uint32_t n = 1 + s->out->today.n_spare;
    uint64_t pools = 0;

    if (p->needed[HA_RESERVE_FIT] == NULL || part->kept_up < HA_RESERVE_ZONE) {
        return 0;
    }
    for (uint32_t i = 0; i < s->scale.pools->n; i++) {
        struct ha_host_size size = p->needed[HA_RESERVE_ZONE]->size;
        const bool is_small = ha_test_has_pool(part, i) && !s->load[i].is_shared &&
                              ha_size_count(&p->needed[HA_RESERVE_FIT]->size, i) == 1;

        if (!is_small || ha_size_count(&size, i) <= n ||
            s->scale.pools->pool[i].n_least > n) {
            continue;
        }
        ha_size_spread(&s->scale, &size, i, n);
        /* The search has tried this size too, but only in a node failure. */
        struct ha_size_trial *t = ha_trial_new(part, &size);

        if (ha_size_count(&size, i) == n && ha_trial_run(t, &(struct sim_err){0}) &&
            ha_trial_passes(part, t) && ha_trial_is_tolerant(t, HA_RESERVE_ZONE)) {
            pools |= HA_BIT_OF(i);
        }
    }
    return pools;
}

/* Notes what the order of a part rests on, and what equal zones add to it. */
static void note_order(struct ha_capacity *out, const struct ha_part_sizes *p)
{
    const enum ha_reserve top = ha_capacity_top(out);
    const struct ha_size_test *part = &p->test[top];

    if (p->order == NULL) {
        return;
    }
    out->left_to_autoscaler |= needed_autoscalers(part, p->order);
    out->passes_at_maximum |= find_rounded_up(part, p->order);
    if (top == HA_RESERVE_ZONE && part->search->request->before == NULL) {
        out->passes_in_two_zones |= find_two_zone_pools(p);
    }
}

static void find_sizes(struct ha_size_search *s, const struct ha_reserves *today)
{
    const struct ha_capacity_request *q = s->request;
    const enum ha_reserve top = ha_capacity_top(s->out);
    const enum ha_reserve widest = ha_capacity_widest(s->out);
    struct whole order = {
        size_unknown(s),
        {s, HA_ALL_POOLS, .kept_up = widest, .is_fresh = true, .only_measures = true},
        false};
    struct whole least = order;
    struct whole needed[HA_N_RESERVES] = {order, order, order};
    bool has_least = false;
    uint64_t sized =
        HA_BIT_OF(0); /* The first part always is, as it has the servers. */

    for (uint32_t i = 0; i < s->scale.pools->n; i++) {
        s->scale.can_grow[i] &= !s->out->is_unsized[i];
        sized |= s->out->is_unsized[i] ? 0 : HA_BIT_OF(i);
    }
    for (uint32_t i = 0; i < s->scale.pools->n || i == 0; i++) {
        const uint64_t pools = s->load[i].part;

        if (__builtin_ctzll(pools) != (int)i || (pools & sized) == 0) {
            continue;
        }
        const struct ha_part_sizes p = ha_size_part(s, pools, today);

        join(&order, &p.test[top], p.order);
        note_order(s->out, &p);
        join(&least, &p.test[top], p.least);
        has_least |= p.least != p.needed[top];
        for (int r = 0; r <= (int)widest; r++) {
            join(&needed[r], &p.test[r], p.needed[r]);
        }
    }
    const uint32_t n_ordered =
        order.is_missing ? 0 : ha_trial_of(&order.test, &order.size)->nodes.n;
    const bool has_months =
        s->type == NULL && s->scale.pools->n <= 1 && !q->hides_months;
    const bool has_drills = !q->is_brief || q->before == NULL ||
                            s->out->left_to_autoscaler != 0 ||
                            (has_months && n_ordered != q->before->order.n);

    describe(&s->out->order, &order, has_drills);
    if (has_least) {
        describe(&s->out->least, &least, has_drills);
    }
    for (int r = (int)widest; r >= 0; r--) {
        describe(&s->out->needed[r], &needed[r], has_drills);
    }
}

/* ---- today's nodes ---- */

/* Completes the verdict on a cluster that passes: do its drills pass too, and would it
 * pass without its autoscalers? */
static void judge_today(struct ha_size_search *s, struct ha_size_trial *today)
{
    struct ha_capacity *c = s->out;
    const struct ha_size_test test = {s, HA_ALL_POOLS, .reserve = ha_capacity_top(c)};
    const struct ha_size_trial *fixed = ha_trial_of(&test, &today->size);

    c->today.has_stops |= !ha_trial_is_tolerant(today, c->today.aim);
    for (enum ha_reserve r = c->today.aim; r > HA_RESERVE_FIT && fixed->nodes.n > 0;
         r--) {
        c->autoscaled = fixed->has_room[r] && fixed->stays_up[r] ? c->autoscaled : r;
    }
}

/* Finds what today's nodes would pass if a stated load could leave its pool. */
static void try_spilling(struct ha_capacity *c, const struct ha_capacity_request *q)
{
    const struct ha_fleet_order order = {.seed = q->study->seed, .may_spill = true};
    struct ha_fleet fleet;

    if (ha_capacity_place_as(&fleet, q, order, &(struct sim_err){0}) != 0) {
        return;
    }
    const struct ha_reserves r = ha_fleet_find_reserves(&fleet, HA_RESERVE_ZONE, false);

    ha_fleet_release(&fleet);
    c->spills = r.standing.lack == HA_LACKS_NOTHING;
    for (enum ha_reserve k = HA_RESERVE_FIT; k < HA_N_RESERVES; k++) {
        c->fits_by_spilling[k] = r.standing.has_room[k] && !c->today.has_room[k];
    }
}

/* Pods that find no node today count in the pool that takes them once all fit. Pools
 * that nothing tells apart share them by their sizes. */
static const struct ha_pool_use *measure_today(const struct ha_size_search *s,
                                               struct ha_fleet *f,
                                               const struct ha_reserves *r)
{
    struct ha_pool_use *use = ha_pools_measure(s->arena, s->scale.pools, f);
    const struct ha_nodes_needed *grown = ha_capacity_order(s->out);
    const uint32_t n = s->scale.pools->n;

    for (int k = 0; k < HA_SCHED_N_RESOURCES && !r->fits && grown->n > 0; k++) {
        double gain[HA_MOST_POOLS];
        double unplaced = 0;
        double gained = 0; /* It includes the pods that only change their pool. */

        for (uint32_t i = 0; i < n; i++) {
            const struct ha_pool_amounts *all = &use[i].of_span[k];

            gain[i] = grown->pool[i].of[k].requested - use[i].of[k].requested;
            if (use[i].is_shared && use[i].span == use[i].mates &&
                all->allocatable > 0) {
                gain[i] = (grown->pool[i].of_span[k].requested - all->requested) *
                          use[i].of[k].allocatable / all->allocatable;
            }
            unplaced += gain[i];
            gained += fmax(gain[i], 0);
        }
        for (uint32_t i = 0; i < n; i++) {
            const double more =
                gain[i] > 0 ? gain[i] * (fmax(unplaced, 0) / gained) : 0;

            use[i].of[k].requested += more;
            for (uint32_t j = 0; j < n && s->scale.pools->pool[i].leader == i; j++) {
                use[j].of_span[k].requested +=
                    (use[j].span & HA_BIT_OF(i)) != 0 ? more : 0;
            }
        }
    }
    ha_pools_add_requests(use, s->scale.pools, &s->scale.design->host, f);
    return use;
}

static bool is_single_server(const struct ha_fleet *f, const struct ha_reserves *today)
{
    return f->n_nodes == 1 && today->standing.aim != HA_RESERVE_FIT &&
           today->standing.control_loss == HA_RESERVE_NODE;
}

/* The load that is sized is a plain cluster's usage, or else the running tenants. */
static void find_running(struct ha_size_search *s, const struct ha_fleet *f)
{
    const struct ha_host_node *node = s->scale.design->host.node;

    for (uint32_t n = 0; n < f->n_nodes; n++) {
        const struct ha_node_usage load =
            s->request->is_plain ? ha_host_node_load(node[n]) : f->taken[n];

        s->runs_load[ha_pools_find(s->scale.pools, &node[n])] |=
            load.amount[0] + load.amount[1] > 0;
    }
}

int ha_capacity_search(struct ha_capacity *out, struct sim_arena *arena,
                       const struct ha_capacity_request *request,
                       struct ha_fleet *fleet, const struct ha_reserves *today,
                       const char *type, struct sim_err *err)
{
    struct ha_size_search s = {
        .request = request,
        .arena = arena,
        .scale = ha_host_scale_of(arena, &request->target->design, fleet, true),
        .type = type,
        .out = out,
        .n_tenant_pods = ha_tenant_n_seats(&fleet->kind->tenant)};

    find_running(&s, fleet);
    *out = (struct ha_capacity){.n_tenants = ha_capacity_wanted(request),
                                .today = today->standing,
                                .pools = s.scale.pools};
    out->is_load_unknown =
        request->is_plain && !ha_load_has_pods(&request->target->design.host);
    out->has_dump = request->target->design.host.load.is_placed;
    out->is_single_server = !out->is_load_unknown && is_single_server(fleet, today);
    out->splits_quorum =
        !request->has_zone_rival && ha_splits_quorum(fleet, &today->standing);
    if (request->before != NULL) {
        memcpy(out->limit, request->before->limit, sizeof(out->limit));
    }
    const struct ha_size_test test = {&s, HA_ALL_POOLS, ha_capacity_top(out),
                                      .keeps_autoscalers = true};
    struct ha_size_trial *own = ha_trial_new(&test, &s.scale.today);

    s.trials = own;
    if (type == NULL) {
        ha_trial_note(own, fleet, today);
        out->eviction = own->nodes.eviction;
        out->is_arm = own->nodes.is_arm;
        out->today.large_pod = own->large_pod[today->standing.lacking];
    } else if (!ha_trial_run(own, err)) {
        return -(int)err->code;
    }
    if (type == NULL && today->standing.lack == HA_LACKS_NOTHING) {
        judge_today(&s, own);
    } else if (type == NULL && fleet->has_fences) {
        try_spilling(out, request);
    }
    if (out->is_load_unknown) {
        ha_find_most_usage(&s, own);
    } else if (ha_find_load(&s, own)) {
        find_sizes(&s, today);
    }
    if (sim_study_is_interrupted(request->study)) {
        memset(out->needed, 0, sizeof(out->needed));
        out->is_partial = true;
    }
    out->use = measure_today(&s, fleet, today);
    out->today_usd_month = ha_pools_total(out->pools, out->use, HA_ALL_POOLS).usd_month;
    return 0;
}
