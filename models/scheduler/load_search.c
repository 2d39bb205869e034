/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Finds the node for a pod of which only the requests are known.
 *
 * The scores are LeastAllocated and BalancedAllocation, as in plugins/. The other
 * plugins score all nodes alike for a pod without rules. kube-scheduler stops at 100
 * feasible nodes or a few more (minFeasibleNodesToFind), and so does this search. It
 * begins at a random place in the list of the pod's class, and the first of the best
 * nodes wins.
 *
 * A large fleet places millions of pods, and an exact score takes four divisions. So
 * the state keeps *gauges*: what each node has free, as floats in the order of the
 * lists. They show for several nodes at once whether the pod may fit, and bound the
 * score from above. The node with the highest bound is scored exactly, and nearly
 * always reaches it. If not, so is each node whose bound beats the best score. Nothing
 * is approximated: a test compares the result with that of a plain scan.
 */
#include <float.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "models/scheduler/moved_pods.h"
#include "models/scheduler/scheduler_internal.h"
#include "sim/check.h"

static constexpr uint32_t ENOUGH_FITS = 100;

/* ---- the lists of nodes ---- */

static int by_value(const void *left, const void *right)
{
    const uint64_t *a = left;
    const uint64_t *b = right;

    return (*a > *b) - (*a < *b);
}

/* The lists of all classes, and of all without taints, come before the others. */
static uint32_t list_of(uint32_t taint_class)
{
    static_assert(HA_SCHED_ANY_CLASS + 2 == 0 && HA_SCHED_UNTAINTED + 2 == 1, "wraps");
    return taint_class + 2;
}

/* The zones take turns, as in kube-scheduler's node tree. So the order of the input's
 * nodes, and the other classes, decide nothing. A node is its turn modulo n_nodes. */
static const uint64_t *sort_turns(const struct ha_sched *s, struct sim_arena *arena)
{
    uint64_t *turn = sim_arena_calloc(arena, s->n_nodes + 1, sizeof(*turn));
    uint64_t *n_before = sim_arena_calloc(arena, s->n_nodes + 1, sizeof(*n_before));
    struct ha_intern rows; /* the nodes of one class in one zone */

    ha_intern_init(&rows, arena);
    for (uint32_t n = 0; n < s->n_nodes; n++) {
        const char *zone = ha_labels_get(&s->objects->node[n].meta.labels,
                                         "topology.kubernetes.io/zone");
        const uint64_t row =
            ha_intern_text(&rows, sim_arena_printf(arena, "%u %s", s->taint_class[n],
                                                   zone != nullptr ? zone : ""));

        turn[n] = (n_before[row]++ * s->n_nodes + row) * s->n_nodes + n;
    }
    qsort(turn, s->n_nodes, sizeof(*turn), by_value);
    return turn;
}

/* Returns an earlier list with the nodes of `list`, or else that list. */
static struct ha_sched_list find_equal(const struct ha_sched *s,
                                       struct ha_sched_list list, uint32_t n_earlier)
{
    for (uint32_t i = 0; i < n_earlier && i < list_of(0); i++) {
        if (s->list[i].n == list.n &&
            memcmp(s->listed + s->list[i].first, s->listed + list.first,
                   list.n * sizeof(*s->listed)) == 0) {
            return s->list[i];
        }
    }
    return list;
}

void ha_sched_list_classes(struct ha_sched *s, struct sim_arena *arena)
{
    const uint64_t *turn = sort_turns(s, arena);

    s->list = sim_arena_calloc(arena, list_of(s->n_taint_classes), sizeof(*s->list));
    s->listed = sim_arena_calloc(arena, 3 * (size_t)s->n_nodes + 1, sizeof(uint32_t));
    s->places = sim_arena_calloc(arena, s->n_nodes + 1, sizeof(*s->places));
    for (uint32_t c = HA_SCHED_ANY_CLASS; c != s->n_taint_classes; c++) {
        struct ha_sched_list list = {.first = s->n_listed};

        for (uint32_t i = 0; i < s->n_nodes; i++) {
            const uint32_t n = (uint32_t)(turn[i] % s->n_nodes);

            if (ha_sched_is_in_class(s, n, c)) {
                s->listed[list.first + list.n++] = n;
            }
        }
        list = find_equal(s, list, list_of(c));
        s->list[list_of(c)] = list;
        for (; s->n_listed < list.first + list.n; s->n_listed++) {
            struct ha_sched_places *own = &s->places[s->listed[s->n_listed]];

            own->at[own->n++] = s->n_listed;
        }
    }
}

bool ha_sched_class_has_all(const struct ha_sched *sched, uint32_t taint_class)
{
    return sched->list[list_of(taint_class)].n == sched->n_nodes;
}

/* ---- one node, exactly ---- */

enum ha_sched_resource ha_sched_load_lacks(const struct ha_sched *s, const void *state,
                                           uint32_t node,
                                           const struct ha_sched_load *load)
{
    const struct ha_sched_space space = ha_sched_space_for(s, state, node, load);

    return ha_sched_space_lacks(&space, load);
}

static int64_t score(const struct ha_sched *s, const void *state, uint32_t node,
                     const struct ha_sched_load *load)
{
    const int64_t *used = ha_sched_used_on(s, state, node);
    const int64_t *scored = ha_sched_scored_on(s, state, node);
    int64_t free_percent = 0;
    double share[2] = {0, 0};

    for (uint32_t k = 0; k < 2; k++) {
        const int64_t all =
            s->allocatable[(size_t)node * s->n_columns + HA_COL_CPU + k];
        const int64_t left = all - scored[k] - load->scored[k];

        if (all > 0) {
            /* This equals the division of integers, and is faster. */
            free_percent += left < 0 ? 0 : (int64_t)((double)left * 100 / (double)all);
            share[k] = (double)(used[HA_COL_CPU + k] + load->amount[HA_COL_CPU + k]) /
                       (double)all;
        }
    }
    return free_percent / 2 + (int64_t)((1 - fabs(share[0] - share[1]) / 2) * 100);
}

/* ---- gauges ---- */

/* Each place in the lists has all of these. A pair has the CPU, then the memory. */
enum gauge {
    FREE_SLOTS,                  /* -INFINITY if the node is not open */
    FREE,                        /* what the requests leave */
    PERCENT_OF_ONE = FREE + 2,   /* 100 divided by what the node offers */
    OFFSET = PERCENT_OF_ONE + 2, /* from the free percent to the one that is scored */
    MOST_BALANCE = OFFSET + 2,   /* bounds the score for equal shares */
    N_GAUGES
};

/* Every processor has vectors of four floats, and nearly each x86-64 has them of eight.
 * There, GCC compiles the search twice, and the program picks one as it starts. That is
 * too early for the sanitizers. */
#if defined(__x86_64__) && defined(__GLIBC__) && !defined(__clang__) &&                \
    !defined(SIM_DEBUG)
#define WIDEST_VECTORS [[gnu::target_clones("avx2", "default"), gnu::flatten]]
enum { LANES = 8 };
#else
#define WIDEST_VECTORS
enum { LANES = 4 };
#endif

enum { BLOCK = 16 };
typedef float floats __attribute__((vector_size(LANES * sizeof(float)), aligned(16)));
typedef int32_t ints __attribute__((vector_size(LANES * sizeof(int32_t)), aligned(16)));

/* The rounding errors of a percentage stay below this, as long as a node has at most
 * MOST_OVERFULL times the requests that it can hold. Other nodes get no bound. */
static constexpr float ROUNDING = 1e-3F;
static constexpr int64_t MOST_OVERFULL = 4;
static constexpr float NO_BOUND = 500;

/* The gauges of neighbouring places lie together, so that a change of one node touches
 * little memory. */
struct group {
    floats of[N_GAUGES];
};

/* The last block of a list may read beyond its end. */
size_t ha_sched_gauge_bytes(const struct ha_sched *s)
{
    const size_t n_groups = ((size_t)s->n_listed + BLOCK) / LANES + 1;

    return s->options.places_loads ? n_groups * sizeof(struct group) : 0;
}

void ha_sched_set_gauges(const struct ha_sched *s, void *state, uint32_t node)
{
    const int64_t *all = s->allocatable + (size_t)node * s->n_columns;
    const int64_t *used = ha_sched_used_on(s, state, node);
    const int64_t *scored = ha_sched_scored_on(s, state, node);
    struct group *group = (void *)((char *)state + s->off_gauges);
    float value[N_GAUGES] = {[FREE_SLOTS] = -INFINITY, [MOST_BALANCE] = 100 + ROUNDING};

    if (ha_sched_is_open(s, state, node, HA_SCHED_ANY_CLASS)) {
        value[FREE_SLOTS] = (float)(all[HA_COL_PODS] - used[HA_COL_PODS]);
    }
    for (uint32_t k = 0; k < 2; k++) {
        const int64_t offered = all[HA_COL_CPU + k];

        value[FREE + k] = (float)(offered - used[HA_COL_CPU + k]);
        if (used[HA_COL_CPU + k] / MOST_OVERFULL < offered) {
            const float unit = 100 / (float)offered;

            value[PERCENT_OF_ONE + k] = unit;
            value[OFFSET + k] =
                (float)(used[HA_COL_CPU + k] - scored[k]) * unit + ROUNDING;
        } else {
            value[MOST_BALANCE] = NO_BOUND;
        }
    }
    for (uint32_t i = 0; i < s->places[node].n; i++) {
        const uint32_t place = s->places[node].at[i];

#pragma GCC unroll 8
        for (size_t g = 0; g < N_GAUGES; g++) {
            group[place / LANES].of[g][place % LANES] = value[g];
        }
    }
}

/* ---- the search ---- */

/* A *rank* is a score less a fraction that grows with the node's turn in the search. So
 * the first of the best nodes has the highest. A float holds the rank of any bound
 * exactly, and that rank is above 0. */
enum { TURNS = 2048, RANK_OF_ZERO = 1024 };
static_assert(ENOUGH_FITS * BLOCK <= TURNS);
static_assert(2 * RANK_OF_ZERO * TURNS <= 1 << FLT_MANT_DIG);

/* The nodes from the first place of a group on, of which at least one fits. */
struct block {
    uint32_t first;
    floats rank[BLOCK / LANES]; /* of each bound; 0 if the node does not fit */
};

struct search {
    const struct ha_sched *s;
    const void *state;
    const struct ha_sched_load *load;
    const struct ha_sched_scope *scope;
    const struct group *group;
    floats needed[3]; /* slots, CPU and memory; below every gauge if it needs none */
    floats amount[2];
    bool needs_exact_test; /* The gauges do not show all that it requests. */
    uint32_t n_fits, n_blocks;
    struct block *block;
    floats of_zero; /* the ranks of a score of 0 in the next group */
    floats top;     /* the highest rank in each lane */
};

/* Says which nodes of a block fit. True is -1, as vectors have it. */
struct fits {
    ints does[BLOCK / LANES];
};

static ints number_lanes()
{
    ints lane;

    for (int i = 0; i < LANES; i++) {
        lane[i] = i;
    }
    return lane;
}

static floats in_all_lanes(float x)
{
    return x - (floats){};
}

static ints whole(floats x)
{
    return __builtin_convertvector(x, ints);
}

static floats real(ints x)
{
    return __builtin_convertvector(x, floats);
}

static floats higher(floats a, floats b)
{
    for (int i = 0; i < LANES; i++) {
        a[i] = a[i] > b[i] ? a[i] : b[i];
    }
    return a;
}

static float highest(floats x)
{
    float most = x[0];

    for (int i = 1; i < LANES; i++) {
        most = x[i] > most ? x[i] : most;
    }
    return most;
}

static uint32_t count_true(ints x)
{
    int32_t sum = 0;

    for (int i = 0; i < LANES; i++) {
        sum += x[i];
    }
    return (uint32_t)-sum;
}

/* Follows `score`, and rounds each term up a little before it is cut. A pod that is
 * scored with more than it requests only falls further below its bound. */
static inline ints bound_scores(const struct search *q, const struct group *g)
{
    ints free_percent = {};
    floats left[2]; /* 100 minus the share in percent */

#pragma GCC unroll 2
    for (size_t k = 0; k < 2; k++) {
        left[k] = (g->of[FREE + k] - q->amount[k]) * g->of[PERCENT_OF_ONE + k];
        free_percent += whole(higher(left[k] + g->of[OFFSET + k], (floats){}));
    }
    const floats distance = (floats)((ints)(left[0] - left[1]) & INT32_MAX);

    return (free_percent >> 1) + whole(g->of[MOST_BALANCE] - distance / 2);
}

static inline ints may_fit(const struct search *q, const struct group *g)
{
    return (g->of[FREE_SLOTS] >= q->needed[0]) & (g->of[FREE] >= q->needed[1]) &
           (g->of[FREE + 1] >= q->needed[2]);
}

/* Has a node about as much memory free as the pod requests? Rounding may then have
 * decided that it fits. */
static ints is_close(const struct search *q, const struct group *g)
{
    return g->of[FREE + 1] == q->needed[2];
}

/* Strikes out the nodes of a block before `from` and from `end` on, and counts the
 * others. */
static uint32_t cut_fits(struct fits *fits, int32_t from, int32_t end)
{
    ints all = {};

#pragma GCC unroll 4
    for (int32_t i = 0; i < BLOCK / LANES; i++) {
        const ints at = number_lanes() + i * LANES;

        fits->does[i] &= (at >= from) & (at < end);
        all += fits->does[i];
    }
    return count_true(all);
}

/* Strikes out the nodes that the gauges have wrongly let in, and counts the others. */
static uint32_t look_closer(const struct search *q, uint32_t first, struct fits *fits)
{
    const struct ha_sched_scope *scope = q->scope;
    uint32_t n_fits = 0;

    for (uint32_t i = 0; i < BLOCK; i++) {
        if (!fits->does[i / LANES][i % LANES]) {
            continue;
        }
        const uint32_t node = q->s->listed[first + i];
        const bool is_unsure = q->needs_exact_test ||
                               is_close(q, &q->group[(first + i) / LANES])[i % LANES];

        if ((is_unsure && ha_sched_load_lacks(q->s, q->state, node, q->load) !=
                              HA_SCHED_N_RESOURCES) ||
            (scope->allows != nullptr && !scope->allows(scope->context, node))) {
            fits->does[i / LANES][i % LANES] = 0;
        } else {
            n_fits++;
        }
    }
    return n_fits;
}

/* Returns how many nodes of a block it takes to find n that fit. */
static int32_t count_until(const struct fits *fits, uint32_t n)
{
    int32_t n_nodes = 0;

    for (; n > 0; n_nodes++) {
        n += (uint32_t)fits->does[n_nodes / LANES][n_nodes % LANES];
    }
    return n_nodes;
}

static inline void add_block(struct search *q, uint32_t first, const struct fits *fits)
{
    const struct group *group = &q->group[first / LANES];
    struct block *block = &q->block[q->n_blocks++];
    floats of_zero = q->of_zero;

    block->first = first;
#pragma GCC unroll 4
    for (int32_t i = 0; i < BLOCK / LANES; i++) {
        const floats rank = of_zero + real(bound_scores(q, &group[i]));

        block->rank[i] = (floats)((ints)rank & fits->does[i]);
        q->top = higher(q->top, block->rank[i]);
        of_zero -= (float)LANES / TURNS;
    }
    q->of_zero = of_zero;
}

/* Searches the places from `from` to before `end`. */
static void search_places(struct search *q, uint32_t from, uint32_t end)
{
    const bool is_plain = !q->needs_exact_test && q->scope->allows == nullptr;

    for (uint32_t first = from - from % LANES; first < end && q->n_fits < ENOUGH_FITS;
         first += BLOCK) {
        const struct group *group = &q->group[first / LANES];
        struct fits fits;
        ints all = {};
        ints close = {};

#pragma GCC unroll 4
        for (size_t i = 0; i < BLOCK / LANES; i++) {
            fits.does[i] = may_fit(q, &group[i]);
            all += fits.does[i];
            close |= is_close(q, &group[i]);
        }
        uint32_t n_fits = count_true(all);

        if (first < from || end - first < BLOCK) {
            n_fits =
                cut_fits(&fits, (int32_t)from - (int32_t)first, (int32_t)(end - first));
        }
        if (n_fits > 0 && (!is_plain || count_true(close) > 0)) {
            n_fits = look_closer(q, first, &fits);
        }
        if (n_fits > ENOUGH_FITS - q->n_fits) {
            n_fits = cut_fits(&fits, 0, count_until(&fits, ENOUGH_FITS - q->n_fits));
        }
        if (n_fits > 0) {
            add_block(q, first, &fits);
            q->n_fits += n_fits;
        }
    }
}

static uint32_t turn_of(double rank)
{
    const int64_t in_turns = (int64_t)(rank * TURNS);

    return (uint32_t)(TURNS - in_turns % TURNS) % TURNS;
}

static uint32_t node_in_turn(const struct search *q, uint32_t turn)
{
    SIM_CHECK(turn / BLOCK < q->n_blocks);
    return q->s->listed[q->block[turn / BLOCK].first + turn % BLOCK];
}

static double exact_rank(const struct search *q, uint32_t turn)
{
    const int64_t exact = score(q->s, q->state, node_in_turn(q, turn), q->load);

    return RANK_OF_ZERO + (double)(exact > INT32_MIN ? exact : INT32_MIN) -
           (double)turn / TURNS;
}

static uint32_t choose_best(const struct search *q)
{
    const double top = (double)highest(q->top);
    double best = exact_rank(q, turn_of(top));

    for (uint32_t turn = 0; best < top && turn < q->n_blocks * BLOCK; turn++) {
        const double bound =
            (double)q->block[turn / BLOCK].rank[turn % BLOCK / LANES][turn % LANES];

        if (bound > 0 && bound > best) {
            const double exact = exact_rank(q, turn);

            best = exact > best ? exact : best;
        }
    }
    return node_in_turn(q, turn_of(best));
}

static floats needed(int64_t amount)
{
    return in_all_lanes(amount > 0 ? (float)amount : -FLT_MAX);
}

/* A float holds each whole number of slots or millicores up to this one. */
static constexpr int64_t MOST_EXACT = INT64_C(1) << FLT_MANT_DIG;

WIDEST_VECTORS
int32_t ha_sched_place_load(const struct ha_sched *sched, const void *state,
                            const struct ha_sched_load *load,
                            const struct ha_sched_scope *scope, uint64_t draw)
{
    const struct ha_sched_list list = sched->list[list_of(scope->taint_class)];
    const uint32_t start = list.first + (list.n > 0 ? (uint32_t)(draw % list.n) : 0);
    const int64_t *amount = load->amount;
    struct block block[ENOUGH_FITS];
    struct search q = {
        sched,
        state,
        load,
        scope,
        .group = (const void *)((const char *)state + sched->off_gauges),
        .needed = {needed(amount[HA_COL_PODS]), needed(amount[HA_COL_CPU]),
                   needed(amount[HA_COL_MEMORY])},
        .amount = {in_all_lanes((float)amount[HA_COL_CPU]),
                   in_all_lanes((float)amount[HA_COL_MEMORY])},
        .needs_exact_test = amount[HA_COL_EPHEMERAL] > 0 || load->volumes > 0 ||
                            load->n_devices > 0 || amount[HA_COL_PODS] >= MOST_EXACT ||
                            amount[HA_COL_CPU] >= MOST_EXACT,
        .block = block,
        .of_zero = RANK_OF_ZERO - real(number_lanes()) / TURNS};

    SIM_CHECK(sched->options.places_loads);
    SIM_CHECK(load->scored[0] >= amount[HA_COL_CPU] &&
              load->scored[1] >= amount[HA_COL_MEMORY]);
    SIM_CHECK((uintptr_t)q.group % alignof(struct group) == 0);
    search_places(&q, start, list.first + list.n);
    search_places(&q, list.first, start);
    return q.n_fits > 0 ? (int32_t)choose_best(&q) : HA_SCHED_NONE;
}
