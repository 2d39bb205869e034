/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Finds the sizes of the cluster that an answer names. Each is the least that passes
 * one test (pool_sizing.c):
 *
 *   needed   has a reserve without any autoscaler. It follows from the load alone, so a
 *            dump's Pods are placed afresh. The largest reserve is sized first, and the
 *            smaller ones are lowered from it, so that no pool needs more nodes for a
 *            smaller failure.
 *   order    makes no pool smaller than it is today. A pool that passes with its pods
 *            where they run stays, even if its zones are uneven, it relies on its
 *            autoscaler, or a fresh placement would need more nodes.
 *   least    is safe to shrink to: it keeps the declared minima, and relies on no
 *            autoscaler.
 *
 * Pools that share no pods are sized apart, each with only its own pods. A *part* is
 * one pool, or several that share pods. The answer joins the sizes of all parts.
 *
 * No size helps a pool that loses all its nodes in a zone outage. The others are then
 * sized without regard to its stranded pods.
 *
 * Nodes are bought for room, never in place of a placement rule. So drills change no
 * count: they only say whether the result tolerates its failure (capacity_drills.c).
 */
#include "models/capacity/capacity_search.h"

#include <math.h>
#include <string.h>

#include "models/capacity/capacity_drills.h"
#include "models/capacity/capacity_internal.h"
#include "models/capacity/most_usage.h"
#include "models/capacity/pool_sizing.h"
#include "models/design/node_edit.h"

/* The load is measured on this multiple of the nodes that it seems to fill, so that one
 * trial is enough. */
#define AMPLE 1.2

static bool has_mistake(const struct ha_capacity_request *request)
{
    for (uint32_t k = 0; k < request->n_targets && !request->is_plain; k++) {
        if (ha_capacity_mistake(&request->target[k]) != NULL) {
            return true;
        }
    }
    return false;
}

/* The sizes of one part. */
struct part {
    struct ha_size_test test[HA_N_RESERVES];     /* that each needed size has passed */
    struct ha_size_trial *needed[HA_N_RESERVES]; /* NULL if no size has the reserve */
    struct ha_size_trial *order, *least;         /* for the largest reserve */
};

/* ---- the needed size ---- */

/* Names the pod that finds no node in the largest trial. If a pool is still half full
 * there, the search has only met nines' limit of nodes, and no pod is to blame. */
static const char *find_misfit(const struct ha_size_test *test,
                               const struct ha_size_trial *t)
{
    for (uint32_t i = 0; i < test->search->scale.pools->n && t->pool != NULL; i++) {
        const struct ha_pool_amounts *a = &t->pool[i].of[ha_pool_scarcest(&t->pool[i])];

        if (ha_test_has_pool(test, i) && 2 * a->requested > a->allocatable) {
            return NULL;
        }
    }
    return t->pending;
}

/* Raises a size until it has room. If none has, it notes why, and returns NULL. It
 * relaxes the test where no number of nodes could pass it: for stranded pods, and for a
 * pod that runs today, but has a node in no fresh placement. */
static struct ha_size_trial *find_room(struct ha_size_test *test,
                                       struct ha_host_size size)
{
    struct ha_capacity *out = test->search->out;
    const int reserve = (int)test->reserve;
    struct ha_size_trial *t = ha_sizing_raise(test, &size);

    if (test->is_fresh && !t->has_pool_room[reserve]) {
        const char *lucky = find_misfit(test, t);

        test->is_fresh = false;
        t = ha_sizing_raise(test, &size);
        out->lucky = t->has_pool_room[reserve] ? lucky : out->lucky;
    }
    if (!ha_trial_passes(test, t) && t->has_pool_room[reserve]) {
        test->ignores_stranded = true;
        t = ha_sizing_raise(test, &size);
    }
    if (ha_trial_passes(test, t)) {
        return t;
    }
    for (int i = 0; i < HA_N_RESERVES; i++) {
        if (!t->has_room[i] && (t->n_nodes > 0 || i >= reserve)) {
            out->needed[i].short_of = t->short_of[i < reserve ? i : reserve];
        }
    }
    out->misfit = find_misfit(test, t);
    out->misfit_is_large = t->large_pod[reserve] != NULL;
    return NULL;
}

/* A pool's requests are known once all pods have a node. Returns false if they never
 * have. */
static bool find_load(struct ha_size_search *s, const struct ha_size_trial *t)
{
    const struct ha_pools *all = s->scale.pools;
    const struct ha_capacity *before = s->request->before;
    struct ha_size_test test = {s, HA_ALL_POOLS, .reserve = HA_RESERVE_FIT};
    struct ha_host_size size = t->size;

    for (uint32_t i = 0; i < all->n; i++) {
        ha_sizing_set(&test, &size, i,
                      before != NULL && before->order.n > 0
                          ? before->order.count[i]
                          : AMPLE * t->load_frac * ha_size_count(&size, i));
    }
    t = t->has_room[HA_RESERVE_FIT] ? t : find_room(&test, size);
    if (t == NULL) {
        return false;
    }
    s->load = t->pool;
    for (uint32_t i = 0; i < all->n; i++) {
        const struct ha_pool_use *use = &s->load[i];
        bool is_known =
            all->pool[i].has_usage || all->pool[i].node->is_usable || use->is_shared;

        for (int r = 0; r < HA_SCHED_N_RESOURCES; r++) {
            is_known |= use->of[r].requested > 0;
        }
        s->out->is_unsized[i] = !is_known;
    }
    return true;
}

/* Replicas may spread only where there is more room than they need, so a size with room
 * is raised until its tenants stay up in `failure`. If the design or the zones have a
 * fault, that would be luck, and a pool gets only the nodes that a majority takes.
 * Returns NULL if tenants stay down. */
static struct ha_size_trial *keep_up(struct ha_size_test test, struct ha_size_trial *t,
                                     enum ha_reserve failure,
                                     const struct ha_reserves *today)
{
    const bool is_zone = failure == HA_RESERVE_ZONE;
    const bool has_fault =
        has_mistake(test.search->request) ||
        (is_zone && (t->lacks_zones || ha_reserves_lack_zones(today)));
    struct ha_host_size size = t->size;

    if ((is_zone && test.ignores_stranded) ||
        (has_fault && today->has_room[failure] && !today->stays_up[failure])) {
        return NULL;
    }
    test.kept_up = failure;
    if (ha_trial_passes(&test, t)) {
        return t;
    }
    for (uint32_t i = 0; i < test.search->scale.pools->n; i++) {
        ha_sizing_set(&test, &size, i,
                      fmax(ha_size_count(&size, i), 2 * today->standing.n_spare + 1));
    }
    t = has_fault ? ha_trial_of(&test, &size) : ha_sizing_raise(&test, &size);
    return ha_trial_passes(&test, t) ? ha_sizing_settle(&test, t) : NULL;
}

/* Returns the least size for the test's reserve, or NULL. The test then says what that
 * size passes. */
static struct ha_size_trial *find_needed(struct ha_size_test *test,
                                         const struct ha_reserves *today)
{
    struct ha_size_trial *t = find_room(test, ha_sizing_start(test));

    t = t != NULL ? ha_sizing_settle(test, t) : NULL;
    for (enum ha_reserve r = HA_RESERVE_NODE; t != NULL && r <= test->reserve; r++) {
        struct ha_size_trial *more = keep_up(*test, t, r, today);

        if (more == NULL) {
            break;
        }
        test->kept_up = r;
        t = more;
    }
    return t;
}

/* ---- the way from today's nodes ---- */

/* Notes the first failure for which the part's pods lack room today. */
static void note_shortage(const struct ha_size_test *test,
                          const struct ha_size_trial *t)
{
    enum ha_reserve r = HA_RESERVE_FIT;

    while (r < test->reserve && t->has_room[r]) {
        r++;
    }
    for (uint32_t i = 0; i < test->search->scale.pools->n && !t->has_room[r]; i++) {
        if (ha_test_has_pool(test, i)) {
            test->search->out->shortage[i] =
                (struct ha_pool_shortage){r, t->large_pod[r]};
        }
    }
}

/* A pool that has enough nodes, but too few in some zones, only fills those zones. */
static struct ha_size_trial *find_order(struct ha_size_test test,
                                        struct ha_size_trial *needed)
{
    const struct ha_host_scale *scale = &test.search->scale;
    struct ha_host_size size = needed->size;

    test.keeps_autoscalers = true;
    const struct ha_size_test lasting = test;

    test.is_fresh = false;
    struct ha_size_trial *t = ha_trial_of(&test, &scale->today);

    if (ha_trial_passes(&test, t)) {
        return t;
    }
    note_shortage(&test, t);
    for (uint32_t i = 0; i < scale->pools->n; i++) {
        if (ha_size_count(&size, i) <= ha_size_count(&scale->today, i)) {
            ha_size_keep_today(scale, &size, i);
        }
    }
    t = ha_sizing_raise(&test, &size);
    if (!ha_trial_passes(&test, t)) {
        return needed;
    }
    for (uint32_t i = scale->pools->n; i-- > 0;) {
        size = t->size;
        memcpy(size.n[i], scale->today.n[i], sizeof(*size.n));
        /* An order lasts only if it also holds once the pods have moved. */
        if (ha_trial_passes(&lasting, ha_trial_of(&lasting, &size))) {
            t = ha_trial_better(&test, t, &size);
        }
    }
    return t;
}

/* A saving only takes nodes out of the order. An alternative need not exist yet, and
 * may have to grow to reach its minima. Its workers always get the needed count, so
 * that all rows are on equal terms. Other pools do not grow for a fresh placement. */
static struct ha_size_trial *find_least(struct ha_size_test test,
                                        struct ha_size_trial *order,
                                        struct ha_size_trial *needed)
{
    const struct ha_size_search *s = test.search;
    const bool is_compared = s->request->is_alternative && ha_test_has_pool(&test, 0);
    struct ha_host_size size = order->size;

    test.shrunk = order;
    bool is_safe = ha_trial_passes(&test, needed);

    for (uint32_t i = 0; i < s->scale.pools->n; i++) {
        const uint32_t n = ha_size_count(&needed->size, i);

        if (s->request->is_alternative) {
            ha_sizing_set(&test, &size, i,
                          fmax(is_compared ? n : 0, ha_size_count(&size, i)));
        }
        is_safe &= n <= ha_size_count(&size, i);
    }
    if (is_safe) {
        return needed;
    }
    if (test.is_fresh && !is_compared &&
        !ha_trial_of(&test, &size)->has_pool_room[test.reserve]) {
        return order;
    }
    struct ha_size_trial *t = ha_sizing_raise(&test, &size);

    return ha_trial_passes(&test, t) ? ha_sizing_settle(&test, t) : needed;
}

/* Fills the order and the least size, and returns the needed one. Pools can split
 * shared pods in many ways, and their needed counts must not exceed those of a
 * saving. */
static struct ha_size_trial *plan(struct part *p, const struct ha_size_test *test,
                                  struct ha_size_trial *needed)
{
    p->order = find_order(*test, needed);
    p->least = find_least(*test, p->order, needed);
    if (p->least == needed) {
        return needed;
    }
    struct ha_host_size even = p->least->size;

    for (uint32_t i = 0; i < test->search->scale.pools->n; i++) {
        ha_sizing_set(
            test, &even, i,
            ha_size_count(test->search->load[i].is_shared ? &even : &needed->size, i));
    }
    return ha_sizing_settle(test, ha_trial_better(test, needed, &even));
}

static struct part size_part(struct ha_size_search *s, uint64_t pools,
                             const struct ha_reserves *today)
{
    /* A load that has grown is always placed afresh. */
    const bool may_stay =
        s->scale.design->host.others != NULL && today->standing.load_frac == 1;
    const enum ha_reserve top = ha_capacity_top(s->out);
    struct ha_size_test test = {s, pools, .is_fresh = may_stay};
    struct ha_size_trial *t = NULL;
    struct part p = {0};

    for (int r = (int)top; r >= 0; r--) {
        if (s->out->needed[r].short_of != NULL) {
            continue; /* An earlier search has found no size with this reserve. */
        }
        test.reserve = (enum ha_reserve)r;
        test.prefers_on_demand = t == NULL;
        t = t != NULL ? ha_sizing_settle(&test, t) : find_needed(&test, today);
        test.prefers_on_demand = false;
        t = t != NULL && test.reserve == top ? plan(&p, &test, t) : t;
        p.needed[r] = t;
        p.test[r] = test;
    }
    return p;
}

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

static void find_sizes(struct ha_size_search *s, const struct ha_reserves *today)
{
    const struct ha_capacity_request *q = s->request;
    const enum ha_reserve top = ha_capacity_top(s->out);
    struct whole order = {
        size_unknown(s),
        {s, HA_ALL_POOLS, .kept_up = top, .is_fresh = true, .only_measures = true},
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
        const struct part p = size_part(s, pools, today);

        join(&order, &p.test[top], p.order);
        join(&least, &p.test[top], p.least);
        has_least |= p.least != p.needed[top];
        for (int r = 0; r <= (int)top; r++) {
            join(&needed[r], &p.test[r], p.needed[r]);
        }
    }
    describe(&s->out->order, &order, false);
    const bool has_drills =
        !q->is_brief || q->before == NULL ||
        (s->scale.pools->n <= 1 && s->out->order.n != q->before->order.n);

    describe(&s->out->order, &order, has_drills);
    if (has_least) {
        describe(&s->out->least, &least, has_drills);
    }
    for (int r = (int)top; r >= 0; r--) {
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
    for (enum ha_reserve r = c->today.aim; r > HA_RESERVE_FIT && fixed->n_nodes > 0;
         r--) {
        c->autoscaled = fixed->has_room[r] && fixed->stays_up[r] ? c->autoscaled : r;
    }
}

/* Pods that find no node today count in the pool that takes them once all fit. */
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
            gain[i] = grown->pool[i].of[k].requested - use[i].of[k].requested;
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
    return use;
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
                                .pools = s.scale.pools,
                                .today_usd_month =
                                    ha_nodes_usd_month(&request->target->design.host)};
    out->is_load_unknown = request->is_plain && !request->target->design.host.has_usage;
    if (request->before != NULL) {
        memcpy(out->limit, request->before->limit, sizeof(out->limit));
    }
    const struct ha_size_test test = {&s, HA_ALL_POOLS, ha_capacity_top(out),
                                      .keeps_autoscalers = true};
    struct ha_size_trial *own = ha_trial_new(&test, &s.scale.today);

    s.trials = own;
    if (type == NULL) {
        ha_trial_note(own, fleet, today);
        out->eviction = own->eviction;
        out->is_arm = own->is_arm;
        out->today.large_pod = own->large_pod[today->standing.lacking];
    } else if (!ha_trial_run(own, err)) {
        return -(int)err->code;
    }
    if (type == NULL && today->standing.lack == HA_LACKS_NOTHING) {
        judge_today(&s, own);
    }
    if (out->is_load_unknown) {
        ha_find_most_usage(&s, own);
    } else if (find_load(&s, own)) {
        find_sizes(&s, today);
    }
    if (sim_study_is_interrupted(request->study)) {
        memset(out->needed, 0, sizeof(out->needed));
        out->is_partial = true;
    }
    ha_capacity_find_large_node(out, arena, fleet);
    out->use = measure_today(&s, fleet, today);
    return 0;
}
