/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Searches the number of nodes with the scheduler.
 *
 * The search tries sizes of the cluster (size_trial.h). It begins at an estimate from
 * the sum of the requests, doubles its stride, and then halves the interval. Its result
 * passes and one step less fails.
 *
 * Passing is not monotonic in the number of nodes: pods pack differently on each host,
 * and a host with one node in each zone spreads the replicas that a larger one does
 * not. So today's host divides the search. If it fails, only larger hosts are tried. If
 * it passes and one step less fails, it is the result; advice that was followed stands.
 *
 * Several pools are sized in three stages. All grow together until the host passes.
 * Then each returns as far towards today's size as it can, which gives the order. Only
 * then do pools go below today's size, so the order never relies on that. The pool that
 * nines prefers to grow has the last turn, and so keeps the pods that have a choice. No
 * pool ends smaller than it was for a smaller reserve or load. A spot pool grows only
 * if its pods run there today, or can run nowhere else.
 *
 * A pool keeps a node in each of today's zones. But a zone that a what-if adds needs
 * only one of the pools that its pods can use, so the last stage takes the others out
 * of it.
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
#include "models/capacity/size_trial.h"
#include "models/design/node_edit.h"

/* A search gives up at this multiple of its estimate, and some steps more. But it
 * always tries a node for each pod of one tenant. */
#define GIVE_UP_TIMES 4
#define GIVE_UP_STEPS 10

/* An estimate so far away is made again from there. If it is so far below today's
 * host, one step less than today is taken to pass. */
#define FAR_STEPS 20

#define MANY_WORKERS 150 /* see find_guess */

static bool has_mistake(const struct ha_capacity_request *request)
{
    for (uint32_t k = 0; k < request->n_targets && !request->is_plain; k++) {
        if (ha_capacity_mistake(&request->target[k]) != NULL) {
            return true;
        }
    }
    return false;
}

/* ---- the number of nodes ---- */

/* The steps that the trial with x steps suggests. */
static double guess_from(struct ha_size_search *s, int32_t x)
{
    const struct ha_size_trial *t = ha_trial_at(s, x);
    const double n_growing = s->scale.n_growing + (double)x * s->scale.step_nodes;
    const double more = (t->needed_frac[s->reserve] - 1) * fmax(n_growing, 1);

    return x + ceil(more / s->scale.step_nodes);
}

/* Where the search begins. The sum of the requests does not show what packing and
 * DaemonSets waste. On a large host that is many steps, so a smaller load is the better
 * guide. */
static double find_guess(struct ha_size_search *s, int32_t least)
{
    const bool is_first = s->reserve == HA_RESERVE_FIT;
    const struct ha_capacity *c = s->before;

    if (c != NULL && s->request->is_plain &&
        c->needed[s->reserve].n_workers > MANY_WORKERS) {
        const struct ha_workers *today = &s->scale.design->host.workers;
        const double times = (double)ha_capacity_wanted(s->request) / c->n_tenants;

        return round((times * c->needed[s->reserve].n_workers - today->n) /
                     today->n_zones);
    }
    const double guess = guess_from(s, is_first ? 0 : least);

    if (is_first || guess > least + FAR_STEPS) {
        return guess_from(s, (int32_t)fmax(least, fmin(guess, s->scale.most_steps)));
    }
    return guess;
}

/* The fewest equal steps from `least` on; false: there are none. */
static bool find_steps(struct ha_size_search *s, int32_t least, double guess,
                       int32_t *found)
{
    const double counts = (double)s->scale.n_growing / s->scale.step_nodes;
    const double limit = GIVE_UP_TIMES * (counts + fmax(guess, least)) - counts;
    int32_t most = (int32_t)fmin(s->scale.most_steps,
                                 fmax(limit, s->n_tenant_pods) + GIVE_UP_STEPS);

    if (least <= 0 && !ha_trial_passes(s, 0)) {
        least = 1;
    } else if (least <= 0) {
        most = least < 0 && (guess < -FAR_STEPS || ha_trial_passes(s, -1)) ? -1 : 0;
        least = most < 0 ? least : 0;
    }
    *found = ha_find_first(ha_trial_passes, s, least, most, guess);
    return *found <= most || most < 0; /* today's host passes */
}

/* ---- several pools ---- */

/* The steps that pool i needs, judged by the sums of a trial. */
static double guess_for_pool(const struct ha_size_search *s,
                             const struct ha_size_trial *t, uint32_t i)
{
    if (t->pool == NULL || t->pool[i].n_nodes == 0) {
        return t->steps[i];
    }
    const struct ha_pool_amounts *a = &t->pool[i].of[ha_pool_scarcest(&t->pool[i])];
    const double n_zones = __builtin_popcountll(s->scale.pools->pool[i].zones) -
                           (s->reserve == HA_RESERVE_ZONE);
    const double step = n_zones * a->left[HA_RESERVE_FIT] / t->pool[i].n_nodes;
    const double requested = a->requested * fmax(t->needed_frac[HA_RESERVE_FIT], 1);

    return t->steps[i] +
           (step > 0 ? ceil((requested - a->left[s->reserve]) / step) : 0);
}

/* Sets the sizes from which all pools grow: the least that is known to be needed, or
 * the estimates if that does not pass. */
static void set_base(struct ha_size_search *s)
{
    const struct ha_nodes_needed *before =
        s->before != NULL ? &s->before->needed[s->reserve] : NULL;

    for (uint32_t i = 0; i < s->scale.pools->n; i++) {
        if (before != NULL && before->n > 0 && before->steps[i] > s->floor[i]) {
            s->floor[i] = before->steps[i];
        }
        s->base[i] = s->floor[i] > 0 ? s->floor[i] : 0;
    }
    const struct ha_size_trial *t = ha_trial_at(s, 0);

    for (uint32_t i = 0; i < s->scale.pools->n && !t->has_room[s->reserve]; i++) {
        s->base[i] = (int32_t)fmax(s->base[i],
                                   fmin(guess_for_pool(s, t, i), s->scale.most_steps));
    }
}

/* Makes each pool of a trial that passes as small as it can be, and returns that trial.
 * Either no pool goes below today's size, or only the pools that have not grown
 * change. */
static struct ha_size_trial *shrink_pools(struct ha_size_search *s,
                                          struct ha_size_trial *t, bool below_today,
                                          const char **short_of)
{
    int32_t least[HA_MOST_POOLS] = {0};

    for (uint32_t i = 0; i < s->scale.pools->n; i++) {
        least[i] = below_today && t->steps[i] > 0 ? t->steps[i] : s->floor[i];
        least[i] = below_today || least[i] > 0 ? least[i] : 0;
        s->base[i] =
            (int32_t)fmin(t->steps[i], fmax(least[i], guess_for_pool(s, t, i)));
        /* The sums say little about pods that may move to another pool. */
        s->base[i] = t->pool[i].is_shared ? t->steps[i] : s->base[i];
    }
    if (ha_trial_passes(s, 0)) { /* this saves a trial for each pool */
        t = ha_trial_at(s, 0);
    }
    memcpy(s->steps, t->steps, sizeof(s->steps));
    for (s->pool = (int32_t)s->scale.pools->n - 1; s->pool >= 0; s->pool--) {
        const uint32_t i = (uint32_t)s->pool;
        const int32_t n = ha_find_first(ha_trial_passes, s, least[i], t->steps[i] - 1,
                                        guess_for_pool(s, t, i));

        if (n > least[i]) {
            const char *lack = ha_trial_lack(s, i, n - 1);

            *short_of = !below_today || *short_of == NULL ? lack : *short_of;
        }
        t = ha_trial_at(s, n);
    }
    return t;
}

/* Takes back what a trial adds to the spot pool `spot`, if an on-demand pool can hold
 * those pods. That pool grows amply here, and shrinks later. */
static struct ha_size_trial *prefer_on_demand(struct ha_size_search *s,
                                              struct ha_size_trial *t, uint32_t spot)
{
    const struct ha_pool *pool = s->scale.pools->pool;
    const int32_t least = s->floor[spot] > 0 ? s->floor[spot] : 0;

    for (uint32_t i = 0; i < s->scale.pools->n && t->steps[spot] > least; i++) {
        const double times = (double)ha_node_capacity(pool[spot].node).amount[0] /
                             fmax((double)ha_node_capacity(pool[i].node).amount[0], 1);
        const double more = GIVE_UP_TIMES * ceil(times) * (t->steps[spot] - least);
        const int32_t x = (int32_t)fmin(t->steps[i] + more, s->scale.most_steps);

        memcpy(s->steps, t->steps, sizeof(s->steps));
        s->steps[spot] = least;
        s->pool = (int32_t)i;
        if (!pool[i].is_spot && s->scale.can_grow[i] && ha_trial_passes(s, x)) {
            t = ha_trial_at(s, x);
        }
    }
    s->pool = -1;
    return t;
}

/* Takes back the single nodes that a pool has only because a zone was added. A pool
 * with fewer nodes than zones may give up one of today's instead, which moves that
 * node. */
static struct ha_size_trial *thin_pool(struct ha_size_search *s,
                                       struct ha_size_trial *t, uint32_t i)
{
    const struct ha_host *host = &s->scale.design->host;
    const uint32_t *n_in_zone = t->pool[i].n_in_zone;
    const bool is_sparse =
        (int)t->pool[i].n_nodes < __builtin_popcountll(s->scale.pools->pool[i].zones);
    uint32_t n_kept = t->n_nodes;

    for (uint32_t z = host->n_zones; z-- > 0;) { /* added zones are the last ones */
        const bool is_added = host->zone[z].is_added;

        n_kept -= is_added && n_in_zone[z] == 1;
        if (n_in_zone[z] == 1 && t->n_nodes > n_kept && (is_added || is_sparse)) {
            t = ha_trial_without(s, t, i, z);
        }
    }
    return t;
}

/* Describes the smallest cluster that the steps of a trial allow. */
static struct ha_nodes_needed
describe_least(struct ha_size_search *s, struct ha_size_trial *t, const char *short_of)
{
    for (uint32_t i = s->scale.pools->n; i-- > 0;) {
        t = thin_pool(s, t, i);
    }
    return ha_trial_describe(s, t, short_of);
}

/* Finds the order and the smallest size, from the host with x steps, which passes. */
static void size_pools(struct ha_size_search *s, int32_t x)
{
    struct ha_nodes_needed *needed = &s->out->needed[s->reserve];
    const char *short_of = NULL;
    struct ha_size_trial *order = ha_trial_at(s, x);

    for (uint32_t i = 0; i < s->scale.pools->n; i++) {
        if (s->scale.pools->pool[i].is_spot && !s->runs_load[i]) {
            order = prefer_on_demand(s, order, i);
        }
    }
    order = shrink_pools(s, order, false, &short_of);
    struct ha_size_trial *least = shrink_pools(s, order, true, &short_of);

    /* Pools that share pods can divide them in many ways. The needed counts must not
     * exceed those of a saving, so the pools first shrink only as far as is safe. */
    s->shrunk = order;
    if (!ha_trial_is_safe(s, least) && ha_trial_is_safe(s, order)) {
        least = shrink_pools(s, order, true, &(const char *){NULL});
        s->shrunk = NULL;
        least = shrink_pools(s, least, true, &short_of);
    }
    s->shrunk = NULL;

    if (short_of == NULL && s->before != NULL) {
        short_of = s->before->needed[s->reserve].short_of;
    }
    if (short_of == NULL && s->reserve != HA_RESERVE_FIT) {
        short_of = needed[-1].short_of;
    }
    *needed = describe_least(s, least, short_of);
    if (s->reserve == ha_capacity_top(s->out)) {
        s->out->order = ha_trial_describe(s, order, short_of);
    }
    memcpy(s->floor, least->steps, sizeof(s->floor));
}

/* Finds the smallest size that is safe to shrink to, unless the needed one is. */
static void find_least(struct ha_size_search *s)
{
    const struct ha_nodes_needed *needed = ha_capacity_advised(s->out);
    const char *ignored = NULL;

    s->reserve = ha_capacity_top(s->out);
    memcpy(s->base, needed->steps, sizeof(s->base));
    const struct ha_size_trial *smallest = ha_trial_at(s, 0);

    for (uint32_t i = 0; i < s->scale.pools->n; i++) {
        s->base[i] = s->base[i] > 0 ? s->base[i] : 0;
        s->floor[i] = needed->steps[i];
    }
    s->shrunk = ha_trial_at(s, 0);
    if (ha_trial_is_safe(s, smallest)) {
        return;
    }
    /* With fewer zones, a pool may have to grow to reach its minimum. */
    const int32_t x = ha_find_first(ha_trial_passes, s, 0, s->scale.most_steps, 0);

    if (x <= s->scale.most_steps) {
        struct ha_size_trial *t = shrink_pools(s, ha_trial_at(s, x), false, &ignored);

        s->out->least =
            describe_least(s, shrink_pools(s, t, true, &ignored), needed->short_of);
    }
}

/* ---- one reserve ---- */

/* What the number of nodes can do for virtual clusters that stay down. */
enum help {
    HELP_NONE,  /* today they have room and stay down, for a known cause */
    HELP_ROOM,  /* the design or the zones have a fault: only room may be missing */
    HELP_SPREAD /* replicas may spread only where there is more room than they need */
};

static enum help find_help(const struct ha_size_search *s,
                           const struct ha_reserves *today)
{
    if (!has_mistake(s->request) &&
        !(s->reserve == HA_RESERVE_ZONE && ha_reserves_lack_zones(today))) {
        return HELP_SPREAD;
    }
    return today->has_room[s->reserve] && !today->stays_up[s->reserve] ? HELP_NONE
                                                                       : HELP_ROOM;
}

/* Names the pod that finds no node in the largest trial. If a pool is still half full
 * there, the search has only met nines' limit of nodes, and no pod is to blame. */
static const char *find_misfit(const struct ha_size_search *s,
                               const struct ha_size_trial *t)
{
    for (uint32_t i = 0; i < s->scale.pools->n && t->pool != NULL; i++) {
        const struct ha_pool_amounts *a = &t->pool[i].of[ha_pool_scarcest(&t->pool[i])];

        if (2 * a->requested > a->allocatable) {
            return NULL;
        }
    }
    return t->pending;
}

/* Searches one reserve from *least on, and raises *least to the result: first the steps
 * that give all pods room, then those that also keep all virtual clusters up. */
static void find_needed(struct ha_size_search *s, int32_t *least, enum help help,
                        struct ha_nodes_needed needed[HA_N_RESERVES])
{
    const bool has_pools = s->scale.pools->n > 1;
    int32_t x = 0;
    int32_t more = 0;

    s->needs_up = false;
    if (has_pools) {
        set_base(s);
        *least = 0;
    }
    double guess = has_pools ? 0 : find_guess(s, *least);

    if (has_pools && !ha_trial_at(s, 0)->has_room[HA_RESERVE_FIT]) {
        guess = fmax(guess_from(s, 1),
                     1); /* one step gives an empty pool its first nodes */
    }
    bool is_found = find_steps(s, *least, guess, &x);

    if (!is_found && ha_trial_at(s, x - 1)->has_pool_room[s->reserve]) {
        s->ignores_stranded = true;
        is_found = find_steps(s, *least, 0, &x);
    }
    if (!is_found) {
        for (int i = (int)s->reserve; i < HA_N_RESERVES; i++) {
            needed[i].short_of = ha_trial_at(s, x - 1)->short_of[s->reserve];
        }
        s->out->misfit = find_misfit(s, ha_trial_at(s, x - 1));
        *least = INT32_MAX;
        return;
    }
    s->needs_up = true;
    const bool may_stay_up = !s->ignores_stranded &&
                             (help == HELP_SPREAD ||
                              (help == HELP_ROOM && ha_trial_passes(s, x > 0 ? x : 0)));

    s->needs_up = may_stay_up && find_steps(s, x, x, &more);
    *least = s->needs_up ? more : x;
    if (has_pools) {
        size_pools(s, *least);
    } else {
        const char *short_of =
            *least > s->floor[0] ? ha_trial_lack(s, 0, *least - 1) : NULL;

        needed[s->reserve] = ha_trial_describe(s, ha_trial_at(s, *least), short_of);
    }
}

/* Pods that find no node today count in the pool that takes them once all fit. */
static const struct ha_pool_use *measure_today(const struct ha_size_search *s,
                                               struct ha_fleet *f,
                                               const struct ha_reserves *r)
{
    struct ha_pool_use *use = ha_pools_measure(s->arena, s->scale.pools, f, r);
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
            use[i].of[k].requested +=
                gain[i] > 0 ? gain[i] * (fmax(unplaced, 0) / gained) : 0;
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
        .before = request->before,
        .out = out,
        .n_tenant_pods = ha_tenant_n_seats(&fleet->kind->tenant),
        .pool = -1};
    int32_t least = s.scale.least_steps[0];

    memcpy(s.floor, s.scale.least_steps, sizeof(s.floor));
    find_running(&s, fleet);
    *out = (struct ha_capacity){.n_tenants = ha_capacity_wanted(request),
                                .today = today->standing,
                                .pools = s.scale.pools,
                                .today_usd_month =
                                    ha_nodes_usd_month(&request->target->design.host)};
    if (s.before != NULL) {
        memcpy(out->limit, s.before->limit, sizeof(out->limit));
    }
    if (type == NULL) {
        ha_trial_note(&s, ha_trial_add(&s), fleet, today);
        out->eviction = s.trials->eviction;
        out->today.has_stops |=
            today->standing.lack == HA_LACKS_NOTHING &&
            !ha_trial_is_tolerant(&s, s.trials, today->standing.aim);
    } else if (!ha_trial_run(&s, ha_trial_add(&s), err)) {
        return -(int)err->code;
    }
    for (int i = 0; i < HA_N_RESERVES && least != INT32_MAX; i++) {
        const bool may_be_enough = i == 0 || out->needed[i - 1].is_enough;

        s.reserve = (enum ha_reserve)i;
        if (i != HA_RESERVE_ZONE || today->standing.n_zones > 1) {
            find_needed(&s, &least, may_be_enough ? find_help(&s, today) : HELP_NONE,
                        out->needed);
        }
    }
    if (ha_capacity_advised(out)->n > 0 && !sim_study_is_interrupted(request->study)) {
        find_least(&s);
    }
    if (sim_study_is_interrupted(request->study)) {
        memset(out->needed, 0, sizeof(out->needed));
        out->is_partial = true;
    }
    ha_capacity_find_large_node(out, arena, fleet);
    out->use = measure_today(&s, fleet, today);
    return 0;
}
