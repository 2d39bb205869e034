/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Derives each pool's count from its load.
 *
 * A count starts from a division. If the pods request 22 CPUs and a node offers 4, they
 * fill 6 nodes. N+1 is then 7, and three zones need 9, so that any two of them have 6.
 * The scheduler then places the pods, and raises the count until they fit. It can also
 * lower the count, but only for pods that need no room after the failure: those that
 * wait for their volumes, or move to another pool. So the division of the *confined*
 * requests is a floor, below which no size is tried.
 *
 * A test judges either one pool, or several that share pods. Any of these may be too
 * small, so they are raised together, and then each is lowered again. For a zone outage
 * they change by a node in each zone, and otherwise by single nodes.
 *
 * No division says how pools should split the pods that they share. Only that choice
 * looks at today's sizes: such pools first return to them, and the pool that nines
 * prefers to grow has the last turn. Pools that nothing tells apart then shrink
 * together, the largest first, which keeps their zones even.
 */
#include "models/capacity/search/pool_sizing.h"

#include <float.h>
#include <math.h>

#include "models/capacity/search/approach.h"
#include "models/capacity/search/capacity_internal.h"
#include "models/host/listed_pods.h"
#include "models/host/node_edit.h"
#include "sim/check.h"
#include "sim/memory.h"

/* Raising gives up at this multiple of the largest pool, and some steps more. But it
 * always tries a node for each pod of one tenant, or of a workload that keeps its pods
 * apart. */
#define GIVE_UP_TIMES 4
#define GIVE_UP_STEPS 10

#define MANY_NODES 150 /* see follows_smaller_load */

static uint32_t zones_of(const struct ha_size_test *test, uint32_t i)
{
    return ha_pool_n_zones(&test->search->scale.pools->pool[i]);
}

/* The number of nodes by which a pool is lowered at a time. */
static uint32_t unit_of(const struct ha_size_test *test, uint32_t i)
{
    return test->reserve == HA_RESERVE_ZONE ? zones_of(test, i) : 1;
}

void ha_sizing_set(const struct ha_size_test *test, struct ha_host_size *size,
                   uint32_t i, double n)
{
    const struct ha_size_search *s = test->search;
    const uint32_t most = ha_size_count(&s->scale.today, i) / zones_of(test, i) +
                          (uint32_t)s->scale.most_steps;

    if (ha_test_has_pool(test, i)) {
        ha_size_spread(&s->scale, size, i,
                       zones_of(test, i) *
                           (uint32_t)fmin(ceil(n / zones_of(test, i)), most));
    }
}

/* ---- the division ---- */

struct quotient {
    double n_nodes;
    const char *short_of; /* what fewer nodes lack; NULL without any requests */
};

/* Returns the nodes that a pool's requests fill, or only the confined ones, plus the
 * nodes that the failure takes. */
static struct quotient divide(const struct ha_size_test *test, uint32_t i,
                              bool is_floor)
{
    const struct ha_size_search *s = test->search;
    const double n_zones = zones_of(test, i);
    struct quotient q = {0, NULL};

    for (int r = 0; r < HA_SCHED_N_RESOURCES; r++) {
        const struct ha_pool_amounts *a = &s->load[i].of[r];
        const double n = (is_floor ? a->confined : a->requested) / fmax(a->offer, 1);

        if (n > q.n_nodes * HA_FULLER) {
            q = (struct quotient){n,
                                  n > 1 ? ha_short_of_resource[r] : HA_SHORT_OF_NODES};
        }
    }
    /* Rounding excuses only a small part of one node, however large the pool is. */
    const double filled =
        ceil(q.n_nodes - fmin(q.n_nodes, MANY_NODES) * HA_USAGE_ROUNDING);
    const bool has_failure = filled > 0 && test->reserve != HA_RESERVE_FIT;

    q.n_nodes = filled + (has_failure ? s->out->today.n_spare : 0);
    if (test->reserve == HA_RESERVE_ZONE && n_zones > 1) {
        q.n_nodes = fmax(q.n_nodes, filled * n_zones / (n_zones - 1));
    }
    return q;
}

/* No pool is emptied, or gets fewer nodes than a smaller load needs. */
static double floor_of(const struct ha_size_test *test, uint32_t i)
{
    const struct ha_size_search *s = test->search;
    const struct ha_capacity *before = s->request->before;
    const double n =
        fmax(divide(test, i, true).n_nodes, ha_size_count(&s->scale.today, i) > 0);

    return before != NULL ? fmax(n, before->needed[test->reserve].count[i]) : n;
}

static const struct ha_capacity *smaller_load_of(const struct ha_size_search *s)
{
    if (s->request->before != NULL) {
        return s->request->before;
    }
    return s->type == NULL ? s->request->guide : NULL;
}

/* The division shows neither the gaps between the pods nor the pods that wait in a
 * failure. In a large pool these add up to many nodes, so the count for a smaller load
 * is the better guide. */
static bool follows_smaller_load(const struct ha_size_test *test, uint32_t i)
{
    const struct ha_capacity *c = smaller_load_of(test->search);

    return c != NULL && c->needed[test->reserve].count[i] > MANY_NODES;
}

static double guess_count(const struct ha_size_test *test, uint32_t i)
{
    const struct ha_size_search *s = test->search;

    if (!follows_smaller_load(test, i)) {
        return fmax(divide(test, i, false).n_nodes, floor_of(test, i));
    }
    const struct ha_nodes_needed *before = &smaller_load_of(s)->needed[test->reserve];
    const enum ha_sched_resource r = ha_pool_scarcest(&s->load[i]);
    const double times =
        s->load[i].of[r].requested / fmax(before->pool[i].of[r].requested, 1);

    return fmax(floor(before->count[i] * fmax(times, 1)), floor_of(test, i));
}

/* Returns roughly the nodes between a usual placement of large pods on n nodes, and the
 * worst of several. */
static double luck_of(double n)
{
    return sqrt(n) / 5;
}

struct ha_host_size ha_sizing_start(const struct ha_size_test *test)
{
    const struct ha_size_search *s = test->search;
    struct ha_host_size size = s->scale.today;

    for (uint32_t i = 0; i < s->scale.pools->n; i++) {
        double n = guess_count(test, i);

        /* A trial that fails by luck is the cheaper one, so the guide is the size that
         * has just failed for the smaller load. Its luck grows more slowly than the
         * load. */
        if (follows_smaller_load(test, i) && s->trials->needs_luck) {
            const double n_before = smaller_load_of(s)->needed[test->reserve].count[i];
            const double times = n / n_before;

            n -= times * unit_of(test, i) + (times - 1) * luck_of(n_before) / 2;
            n = fmax(n, floor_of(test, i));
        }
        if (s->load[i].is_shared) { /* A smaller load has settled how the pods split. */
            n = fmax(s->request->before != NULL ? floor_of(test, i) : n,
                     ha_size_count(&size, i));
        }
        ha_sizing_set(test, &size, i, n);
    }
    return size;
}

/* ---- raising and lowering ---- */

/* A series of sizes, which a number x selects. */
struct series {
    const struct ha_size_test *test;
    const struct ha_host_size *from;
    /* If this is 0, all pools gain x steps. Otherwise these pools are cut to x units,
     * but not below `least`. */
    uint64_t cut;
    double least[HA_MOST_POOLS];
};

static struct ha_host_size size_at(const struct series *all, int32_t x)
{
    const struct ha_size_test *test = all->test;
    const struct ha_size_search *s = test->search;
    struct ha_host_size size = *all->from;

    for (uint32_t i = 0; i < s->scale.pools->n; i++) {
        const uint32_t n = ha_size_count(&size, i);
        const uint32_t fewer = unit_of(test, i) * (uint32_t)fmax(x, all->least[i]);

        if (all->cut == 0 && x > 0) {
            ha_sizing_set(test, &size, i, n + 1 + (x - 1.0) * zones_of(test, i));
        } else if ((all->cut & HA_BIT_OF(i)) != 0 && fewer < n) {
            ha_size_spread(&s->scale, &size, i, fewer);
        }
    }
    return size;
}

/* Most first guesses pass, and the search then takes a unit from the last pool that can
 * spare one. Returns false if none can. */
static bool guess_next(const struct ha_size_test *test, struct ha_host_size *size)
{
    const struct ha_size_search *s = test->search;

    for (uint32_t i = s->scale.pools->n; i-- > 0 && s->load != NULL;) {
        const double fewer = (double)ha_size_count(size, i) - unit_of(test, i);

        if (ha_test_has_pool(test, i) && fewer >= floor_of(test, i)) {
            ha_size_spread(&s->scale, size, i, (uint32_t)fewer);
            return true;
        }
    }
    return false;
}

static struct ha_size_trial *trial_at(const struct series *all, int32_t x)
{
    const struct ha_host_size size = size_at(all, x);
    struct ha_host_size next = size;
    const bool is_raising = all->cut == 0 && x > 0;

    return ha_trial_before(all->test, &size,
                           !is_raising && guess_next(all->test, &next) ? &next : NULL);
}

/* Has a size with at least these nodes lacked room? The last trial is today's, which
 * must not steer the search. */
static bool is_unlikely(const struct ha_size_test *test, struct ha_host_size size)
{
    const struct ha_size_search *s = test->search;
    bool is = false;

    for (const struct ha_size_trial *t = s->trials; t->next != NULL && !is;
         t = t->next) {
        is = t->test.pools == test->pools && t->test.is_fresh == test->is_fresh &&
             !t->has_pool_room[test->reserve];
        for (uint32_t i = 0; i < s->scale.pools->n && is; i++) {
            is = ha_size_count(&size, i) <= ha_size_count(&t->size, i);
        }
    }
    return is;
}

static bool passes(void *context, int32_t x)
{
    const struct series *all = context;

    return ha_trial_passes(all->test, trial_at(all, x));
}

/* Returns the largest of the pools that a series changes. */
static uint32_t largest_of(const struct series *all)
{
    uint32_t largest = 0;
    uint32_t most = 0;

    for (uint32_t i = 0; i < all->test->search->scale.pools->n; i++) {
        const bool changes = all->cut == 0 ? ha_test_has_pool(all->test, i)
                                           : (all->cut & HA_BIT_OF(i)) != 0;

        if (changes && ha_size_count(all->from, i) > most) {
            most = ha_size_count(all->from, i);
            largest = i;
        }
    }
    return largest;
}

/* Do large pods leave gaps in many nodes? The count is then approached from below. */
static bool has_many_gaps(const struct series *all, const struct ha_size_trial *t)
{
    return t->needs_luck && ha_size_count(all->from, largest_of(all)) > HA_GAPS_ADD_UP;
}

/* A ha_miss_fn. It takes the pods without room to be as large as the average pod. */
static double miss(void *context, int32_t x)
{
    const struct series *all = context;
    const struct ha_size_trial *t = trial_at(all, x);
    const uint32_t i = largest_of(all);
    const double n_per_x = (all->cut == 0 ? zones_of : unit_of)(all->test, i);

    if (ha_trial_passes(all->test, t)) {
        return 0;
    }
    return fmax(t->short_frac * ha_size_count(&t->size, i) / n_per_x, DBL_EPSILON);
}

/* Returns the most pods that a rule keeps on different nodes. */
static double count_most_apart(const struct ha_size_search *s)
{
    const struct ha_other_pods *pods = s->scale.design->host.load.listed;
    uint32_t most = 0;

    if (pods == NULL) {
        return 0;
    }
    uint32_t *n_in_group = sim_alloc(pods->n_groups + 1, sizeof(*n_in_group));

    for (const struct ha_other_pod *p = pods->pod; p < pods->pod + pods->n; p++) {
        if (p->peers.is_one_per_node && ++n_in_group[p->peers.group] > most) {
            most++;
        }
    }
    sim_free(n_in_group);
    return most * fmax(s->out->today.load_frac, 1);
}

struct ha_size_trial *ha_sizing_raise(const struct ha_size_test *test,
                                      const struct ha_host_size *size)
{
    const struct ha_size_search *s = test->search;
    struct series all = {test, .from = size};
    double limit = fmax(s->n_tenant_pods, count_most_apart(s));

    for (uint32_t i = 0; i < s->scale.pools->n; i++) {
        if (ha_test_has_pool(test, i)) {
            limit = fmax(limit, (GIVE_UP_TIMES - 1.0) * ha_size_count(size, i) /
                                    zones_of(test, i));
        }
    }
    const int32_t most = (int32_t)limit + GIVE_UP_STEPS;
    const struct ha_size_trial *start = trial_at(&all, 0);
    int32_t x = 0;

    if (has_many_gaps(&all, start) && !start->has_pool_room[test->reserve]) {
        return trial_at(&all, ha_approach_first(miss, &all, 0, most - 1, 0));
    }
    while (x < most && !passes(&all, x)) {
        x = (int32_t)fmin(2 * x + 1, most);
    }
    return trial_at(&all,
                    passes(&all, x) ? ha_find_first(passes, &all, 0, x - 1, 0) : x);
}

/* Notes why a pool cannot be smaller than x units. */
static void note_limit(const struct series *all, uint32_t i, int32_t x)
{
    const struct ha_size_test *test = all->test;
    const struct quotient q = divide(test, i, true);
    struct ha_pool_limit *limit = &test->search->out->limit[test->reserve][i];

    if (x > all->least[i]) {
        const struct ha_size_trial *t = trial_at(all, x - 1);

        limit->is_drain = t->is_for_drain;
        limit->large_pod = t->large_pod[test->reserve];
        limit->ruled_pod = t->ruled_pod;
        limit->short_of = t->has_room[test->reserve] ? HA_SHORT_OF_REPLICA_ROOM
                                                     : t->short_of[test->reserve];
    } else if (x > 1 && x == ceil(q.n_nodes / unit_of(test, i))) {
        *limit = (struct ha_pool_limit){.short_of = q.short_of};
    }
}

/* If the pods do not even fit, a trial shows by what factor its size is too small. */
static double correct_guess(const struct series *all, double guess)
{
    const struct ha_size_trial *t = trial_at(all, (int32_t)guess);

    return t->has_room[HA_RESERVE_FIT] ? guess : floor(guess * fmax(t->load_frac, 1));
}

/* Returns the x at which the search for a lower ceiling begins. The trial `t` passes
 * with x = `most`. */
static double guess_ceiling(const struct series *all, const struct ha_size_trial *t,
                            double least, double most)
{
    const struct ha_size_test *test = all->test;
    const struct ha_size_search *s = test->search;
    const uint32_t first = (uint32_t)__builtin_ctzll(all->cut);
    const struct ha_pool_limit *of_zone = &s->out->limit[HA_RESERVE_ZONE][first];
    const bool has_gaps = has_many_gaps(all, t);
    const double luck = has_gaps ? luck_of(most) : 0;
    /* A larger failure of the same load shows the gaps better than a smaller load. */
    const bool follows_load = follows_smaller_load(test, first) &&
                              !s->load[first].is_shared &&
                              !(has_gaps && test->reserve < t->test.reserve);
    double guess = ceil(
        follows_load ? guess_count(test, first) / unit_of(test, first)
                     : most * t->nodes.pool[first].after[test->reserve].requested_frac);

    /* The zones that remain in an outage show how many nodes a large load fills. */
    if (test->reserve == HA_RESERVE_NODE && of_zone->short_of != NULL &&
        !follows_load && (has_gaps || most > MANY_NODES)) {
        guess = fmax(guess, ceil(most - most / zones_of(test, first) - luck / 4));
    }
    /* The gaps that have set the count for a node failure are there without one. */
    if (test->reserve == HA_RESERVE_FIT && has_gaps) {
        return fmax(guess, floor(most - luck));
    }
    /* A drain needs room in its own zone, so no zone is likely to spare a node. */
    if (test->reserve == HA_RESERVE_NODE && of_zone->is_drain) {
        guess = most;
    }
    while (guess < most && is_unlikely(test, size_at(all, (int32_t)guess))) {
        guess++;
    }
    if (least <= guess && guess < most && guess * unit_of(test, first) > MANY_NODES) {
        guess = correct_guess(all, guess);
    }
    return guess;
}

/* Cuts some pools to the lowest common ceiling with which a trial still passes. */
static struct ha_size_trial *lower(const struct ha_size_test *test,
                                   struct ha_size_trial *t, uint64_t pools,
                                   bool keeps_today)
{
    const struct ha_size_search *s = test->search;
    const uint32_t first = (uint32_t)__builtin_ctzll(pools);
    struct series all = {test, &t->size, .cut = pools};
    double least = INFINITY;
    double most = 0;

    SIM_CHECK(ha_trial_passes(test, t));
    if (!ha_test_has_pool(test, first)) {
        return t;
    }
    for (uint32_t i = first; i < s->scale.pools->n; i++) {
        const uint32_t kept = keeps_today ? ha_size_count(&s->scale.today, i) : 0;

        if ((pools & HA_BIT_OF(i)) != 0) {
            all.least[i] = ceil(fmax(floor_of(test, i), kept) / unit_of(test, i));
            least = fmin(least, all.least[i]);
            most =
                fmax(most, ceil((double)ha_size_count(&t->size, i) / unit_of(test, i)));
        }
    }
    const double guess = guess_ceiling(&all, t, least, most);
    const int32_t x =
        has_many_gaps(&all, t)
            ? ha_approach_first(miss, &all, (int32_t)least, (int32_t)most - 1, guess)
            : ha_find_first(passes, &all, (int32_t)least, (int32_t)most - 1, guess);

    if (pools == HA_BIT_OF(first) && !keeps_today && test->shrunk == NULL &&
        s->scale.can_grow[first]) {
        note_limit(&all, first, x);
    }
    return trial_at(&all, x);
}

/* ---- pools that share their pods ---- */

/* Shared pods go neither to new spot nodes, nor beyond a pool's maximum. */
static bool should_stay(const struct ha_size_search *s, uint32_t i, uint32_t n_nodes)
{
    const struct ha_pool *p = &s->scale.pools->pool[i];

    return p->is_spot ? !s->runs_load[i] : p->n_limit > 0 && n_nodes > p->n_limit;
}

/* Takes back what a trial adds to the pool `from`, if an on-demand pool can hold those
 * pods. That pool grows amply here, and shrinks later. */
static struct ha_size_trial *shift_nodes(const struct ha_size_test *test,
                                         struct ha_size_trial *t, uint32_t from)
{
    const struct ha_size_search *s = test->search;
    const struct ha_pool *pool = s->scale.pools->pool;
    const double least =
        fmax(floor_of(test, from), ha_size_count(&s->scale.today, from));

    for (uint32_t i = 0; i < s->scale.pools->n; i++) {
        const double times = (double)ha_node_capacity(pool[from].node).amount[0] /
                             fmax((double)ha_node_capacity(pool[i].node).amount[0], 1);
        const double more =
            GIVE_UP_TIMES * ceil(times) * (ha_size_count(&t->size, from) - least);
        struct ha_host_size size = t->size;

        if (more > 0 && !pool[i].is_spot &&
            (pool[from].is_spot || pool[i].n_limit > pool[from].n_limit)) {
            ha_sizing_set(test, &size, from, least);
            ha_sizing_set(test, &size, i, ha_size_count(&size, i) + more);
            t = ha_trial_better(test, t, &size);
        }
    }
    return t;
}

/* A zone needs only one of several mates. So a pool keeps no more zones than it runs in
 * today, unless the load needs them. If a what-if adds a zone, the nodes are dealt out
 * anew, and the pool keeps only its last one. */
static struct ha_size_trial *leave_zones(const struct ha_size_test *test,
                                         struct ha_size_trial *t, uint32_t i)
{
    const struct ha_size_search *s = test->search;
    const struct ha_host *host = &s->scale.design->host;
    const bool may_move = host->zone[host->n_zones - 1].is_added;
    const uint32_t n_kept = ha_size_count(&s->scale.today, i) > 0;

    for (uint32_t z = host->n_zones; z-- > 0 && ha_size_count(&t->size, i) > n_kept;) {
        struct ha_host_size size = t->size;
        bool has_mate = false;

        size.n[i][z] = 0;
        for (uint32_t k = 0; k < s->scale.pools->n; k++) {
            has_mate |=
                (t->nodes.pool[i].mates & HA_BIT_OF(k)) != 0 && size.n[k][z] > 0;
        }
        if (has_mate && t->size.n[i][z] == 1 &&
            (may_move || s->scale.today.n[i][z] == 0)) {
            t = ha_trial_better(test, t, &size);
        }
    }
    return t;
}

struct ha_size_trial *ha_sizing_settle(const struct ha_size_test *test,
                                       struct ha_size_trial *t)
{
    const struct ha_size_search *s = test->search;
    const struct ha_pools *all = s->scale.pools;
    struct ha_host_size guessed = t->size;

    for (uint32_t i = 0; i < all->n; i++) {
        const double n =
            unit_of(test, i) * ceil(guess_count(test, i) / unit_of(test, i));

        if (ha_test_has_pool(test, i) && !t->nodes.pool[i].is_shared &&
            n < ha_size_count(&guessed, i)) {
            ha_size_spread(&s->scale, &guessed, i, (uint32_t)n);
        }
    }
    if (all->n > 1 && __builtin_popcountll(test->pools) > 1 &&
        !is_unlikely(test, guessed)) { /* This saves a trial for each pool. */
        t = ha_trial_better(test, t, &guessed);
    }
    for (uint32_t i = 0; i < all->n && test->prefers_on_demand; i++) {
        if (t->nodes.pool[i].is_shared && should_stay(s, i, t->nodes.pool[i].n_nodes)) {
            t = shift_nodes(test, t, i);
        }
    }
    for (uint32_t i = all->n; i-- > 0;) {
        t = t->nodes.pool[i].is_shared ? lower(test, t, HA_BIT_OF(i), true) : t;
    }
    for (uint32_t i = 0; i < all->n; i++) {
        if (t->nodes.pool[i].mates > HA_BIT_OF(i) &&
            __builtin_ctzll(t->nodes.pool[i].mates) == (int)i) {
            t = lower(test, t, t->nodes.pool[i].mates, false);
        }
    }
    for (uint32_t i = all->n; i-- > 0;) {
        t = lower(test, t, HA_BIT_OF(i), false);
    }
    for (uint32_t i = all->n; i-- > 0 && test->reserve == HA_RESERVE_ZONE;) {
        t = ha_test_has_pool(test, i) && s->scale.can_grow[i] ? leave_zones(test, t, i)
                                                              : t;
    }
    return t;
}
