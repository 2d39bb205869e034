/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Decides whether each event is a failure, a recovery or "other".
 *
 * Importance sampling makes failures more frequent and leaves recoveries as they are,
 * so it needs the class of each slot. The name of an event does not tell the class: in
 * a tandem queue, "service 1" is a step towards the rare event. The class is found from
 * the states. The states near the initial one are explored breadth first. Then two
 * distances, counted in events, are found backwards:
 *
 *   to_down     to the nearest state in which the system is down
 *   to_healthy  to the nearest healthy state: the system is up, and every possible
 *               event is also possible in the initial state
 *
 * An event that shortens to_down is a failure; one that lengthens it is a recovery.
 * Some events do neither, such as the failure of an idle spare. For these, to_healthy
 * decides: a failure lengthens it, a recovery shortens it, and any other event is
 * "other". When an event acts differently in different states, its first effect in the
 * order of exploration counts.
 *
 * In a run, a state is healthy when the system is up and no recovery or "other" event
 * is armed that is impossible in the initial state. Harmless differences from the
 * initial state are healthy too, for example another leader.
 *
 * Failure events with equal rate and equal effect on to_down form one failure group.
 * Balanced failure biasing gives each group an equal share.
 *
 * The number of states is limited. In a larger model, an event that was never possible
 * in an explored state is "other", and no method changes its rate. An invalid rate in
 * an explored state is an error at the event in the file.
 */
#include <math.h>
#include <stdio.h>
#include <string.h>

#include "models/problems/exact_problem.h"

enum {
    MAX_STATES = 20000,
    MAX_STEPS = 6000000, /* states x events */
    MAX_BYTES = 64 * 1024 * 1024,
    FAR = 1 << 30
};

struct edge {
    uint32_t from, to, event;
};

struct explorer {
    const struct problem_events *events;
    struct sim_arena arena;
    uint32_t n_states, max_states;
    double *variable; /* n_variables a state */
    uint32_t *cell, n_cells;
    uint32_t n_edges, capacity;
    struct edge *edge; /* sorted by `from` */
    bool *is_up;
    int32_t *to_down, *to_healthy;
    uint32_t *queue;
    uint32_t *incoming, *incoming_begin; /* edges sorted by `to` */
};

static const double *state_at(const struct explorer *k, uint32_t s)
{
    return k->variable + (size_t)s * k->events->n_variables;
}

static uint64_t hash_state(const double *variable, uint32_t n)
{
    uint64_t h = 0x9e3779b97f4a7c15u;
    for (uint32_t i = 0; i < n; i++) {
        uint64_t bits;
        memcpy(&bits, &variable[i], sizeof bits);
        h = (h ^ bits) * 0xff51afd7ed558ccdu;
        h ^= h >> 32;
    }
    return h;
}

/* The index of a state, which is added when it is new. UINT32_MAX when there is no
 * room. */
static uint32_t find_state(struct explorer *k, const double *variable)
{
    uint32_t n = k->events->n_variables;
    uint32_t i = (uint32_t)hash_state(variable, n) & (k->n_cells - 1);
    while (k->cell[i] != 0) {
        if (memcmp(state_at(k, k->cell[i] - 1), variable, n * sizeof *variable) == 0) {
            return k->cell[i] - 1;
        }
        i = (i + 1) & (k->n_cells - 1);
    }
    if (k->n_states == k->max_states) {
        return UINT32_MAX;
    }
    memcpy(k->variable + (size_t)k->n_states * n, variable, n * sizeof *variable);
    k->cell[i] = ++k->n_states;
    return k->n_states - 1;
}

static void add_edge(struct explorer *k, struct edge edge)
{
    if (k->n_edges == k->capacity) {
        struct edge *more =
            sim_arena_calloc(&k->arena, 2 * (size_t)k->capacity, sizeof *more);
        memcpy(more, k->edge, k->n_edges * sizeof *more);
        k->edge = more;
        k->capacity *= 2;
    }
    k->edge[k->n_edges++] = edge;
}

static int refuse_rate(const struct problem_reader *reader,
                       const struct problem_events *events, uint32_t e,
                       const double *variable, double rate)
{
    char where[160] = "";
    size_t used = 0;
    for (uint32_t v = 0; v < events->n_variables && used + 24 < sizeof where; v++) {
        int n = snprintf(where + used, sizeof where - used, "%s%.8s=%g",
                         v == 0 ? "" : " ", events->variable[v], variable[v]);
        used += n > 0 ? (size_t)n : 0;
    }
    const struct ha_yaml *node = ha_yaml_get(events->event[e].node, "rate");
    int rc = ha_yaml_error(reader->err, node,
                           "\"%s\" has no usable rate or update in a reachable state "
                           "(rate %g)",
                           events->event[e].name, rate);
    sim_err_hint(reader->err, "in the state %s", where);
    return rc;
}

static int expand(const struct problem_reader *reader, struct explorer *k, uint32_t s,
                  double *from, double *to)
{
    const struct problem_events *events = k->events;
    memcpy(from, state_at(k, s), events->n_variables * sizeof *from);
    for (uint32_t e = 0; e < events->n_events; e++) {
        double rate;
        bool is_bad = false;
        bool moves = problem_event_step(events, e, from, to, &rate, &is_bad);
        if (is_bad) {
            return refuse_rate(reader, events, e, from, rate);
        }
        if (moves) {
            uint32_t t = find_state(k, to);
            if (t != UINT32_MAX) {
                add_edge(k, (struct edge){s, t, e});
            }
        }
    }
    return 0;
}

static int explore(const struct problem_reader *reader, struct explorer *k,
                   bool is_absorbing)
{
    const struct problem_events *events = k->events;
    double *from = sim_arena_calloc(&k->arena, events->n_variables, sizeof *from);
    double *to = sim_arena_calloc(&k->arena, events->n_variables, sizeof *to);
    find_state(k, events->init);
    for (uint32_t s = 0; s < k->n_states; s++) {
        k->is_up[s] = problem_events_is_up(events, state_at(k, s));
        if (!k->is_up[s] && is_absorbing) {
            continue;
        }
        int rc = expand(reader, k, s, from, to);
        if (rc < 0) {
            return rc;
        }
    }
    return 0;
}

static void index_incoming(struct explorer *k)
{
    k->incoming_begin =
        sim_arena_calloc(&k->arena, k->n_states + 1, sizeof *k->incoming_begin);
    k->incoming = sim_arena_calloc(&k->arena, k->n_edges, sizeof *k->incoming);
    uint32_t *fill = sim_arena_calloc(&k->arena, k->n_states, sizeof *fill);
    for (uint32_t i = 0; i < k->n_edges; i++) {
        k->incoming_begin[k->edge[i].to + 1]++;
    }
    for (uint32_t s = 0; s < k->n_states; s++) {
        k->incoming_begin[s + 1] += k->incoming_begin[s];
    }
    for (uint32_t i = 0; i < k->n_edges; i++) {
        uint32_t t = k->edge[i].to;
        k->incoming[k->incoming_begin[t] + fill[t]++] = i;
    }
}

/* Fills the distances, in events, to the states whose distance is 0. */
static void spread(struct explorer *k, int32_t *distance)
{
    uint32_t n = 0;
    for (uint32_t s = 0; s < k->n_states; s++) {
        if (distance[s] == 0) {
            k->queue[n++] = s;
        }
    }
    for (uint32_t i = 0; i < n; i++) {
        uint32_t t = k->queue[i];
        for (uint32_t j = k->incoming_begin[t]; j < k->incoming_begin[t + 1]; j++) {
            uint32_t s = k->edge[k->incoming[j]].from;
            if (distance[s] == FAR) {
                distance[s] = distance[t] + 1;
                k->queue[n++] = s;
            }
        }
    }
}

static void measure(struct explorer *k)
{
    bool *is_first = sim_arena_calloc(&k->arena, k->events->n_events, sizeof *is_first);
    for (uint32_t i = 0; i < k->n_edges && k->edge[i].from == 0; i++) {
        is_first[k->edge[i].event] = true;
    }
    for (uint32_t s = 0; s < k->n_states; s++) {
        k->to_down[s] = k->is_up[s] ? FAR : 0;
        k->to_healthy[s] = k->is_up[s] ? 0 : FAR;
    }
    for (uint32_t i = 0; i < k->n_edges; i++) {
        if (!is_first[k->edge[i].event]) {
            k->to_healthy[k->edge[i].from] = FAR;
        }
    }
    spread(k, k->to_down);
    spread(k, k->to_healthy);
}

/* What is known about an event while the edges are read in breadth-first order. */
struct verdict {
    int by_down; /* +1 failure, -1 recovery, 0 unknown */
    int by_healthy;
    double rate;  /* in the first state where it is possible */
    int32_t gain; /* by which it shortens to_down there */
    bool is_seen;
};

static void judge(struct explorer *k, struct verdict *verdict)
{
    double *scratch =
        sim_arena_calloc(&k->arena, k->events->n_variables, sizeof *scratch);
    for (uint32_t i = 0; i < k->n_edges; i++) {
        const struct edge *edge = &k->edge[i];
        struct verdict *v = &verdict[edge->event];
        int32_t down = k->to_down[edge->from] - k->to_down[edge->to];
        int32_t healthy = k->to_healthy[edge->to] - k->to_healthy[edge->from];
        if (!v->is_seen) {
            bool is_bad = false;
            v->is_seen = true;
            v->gain = down;
            problem_event_step(k->events, edge->event, state_at(k, edge->from), scratch,
                               &v->rate, &is_bad);
        }
        if (v->by_down == 0) {
            v->by_down = (down > 0) - (down < 0);
        }
        if (v->by_healthy == 0) {
            v->by_healthy = (healthy > 0) - (healthy < 0);
        }
    }
}

static uint8_t class_of(const struct verdict *v)
{
    int say = v->by_down != 0 ? v->by_down : v->by_healthy;
    return say > 0 ? SIM_FAILURE : say < 0 ? SIM_RECOVERY : SIM_OTHER;
}

/* Events of equal class, rate and gain form a group. */
static void make_groups(const struct verdict *verdict, uint32_t n,
                        struct sim_slot *slot)
{
    uint16_t n_groups = 0;
    for (uint32_t e = 0; e < n; e++) {
        uint32_t twin = 0;
        while (
            twin < e &&
            !(slot[twin].cls == slot[e].cls && verdict[twin].gain == verdict[e].gain &&
              fabs(verdict[twin].rate - verdict[e].rate) <= 1e-9 * verdict[e].rate)) {
            twin++;
        }
        slot[e].group = twin < e                ? slot[twin].group
                        : n_groups < UINT16_MAX ? n_groups++
                                                : n_groups;
    }
}

/* Lists the slots that must not be armed in a healthy state. */
static void list_waiting(const struct problem_reader *reader, const struct explorer *k,
                         struct problem_events *events, const struct sim_slot *slot)
{
    uint32_t *waiting =
        sim_arena_calloc(reader->arena, events->n_events, sizeof *waiting);
    bool *is_first =
        sim_arena_calloc(reader->arena, events->n_events, sizeof *is_first);
    for (uint32_t i = 0; i < k->n_edges && k->edge[i].from == 0; i++) {
        is_first[k->edge[i].event] = true;
    }
    uint32_t n = 0;
    for (uint32_t e = 0; e < events->n_events; e++) {
        if (slot[e].cls != SIM_FAILURE && !is_first[e]) {
            waiting[n++] = e;
        }
    }
    events->waiting = waiting;
    events->n_waiting = n;
}

static void prepare(struct explorer *k, const struct problem_events *events)
{
    uint64_t by_work = MAX_STEPS / events->n_events + 2;
    uint64_t by_room = MAX_BYTES / (8 * (uint64_t)(events->n_variables + 1)) + 2;
    uint64_t most = by_work < by_room ? by_work : by_room;
    *k = (struct explorer){.events = events};
    sim_arena_init(&k->arena);
    k->max_states = most < MAX_STATES ? (uint32_t)most : MAX_STATES;
    k->n_cells = 64;
    while (k->n_cells < 2 * k->max_states) {
        k->n_cells *= 2;
    }
    k->cell = sim_arena_calloc(&k->arena, k->n_cells, sizeof *k->cell);
    k->variable = sim_arena_calloc(&k->arena, (size_t)k->max_states,
                                   (events->n_variables + 1) * sizeof *k->variable);
    k->is_up = sim_arena_calloc(&k->arena, k->max_states, sizeof *k->is_up);
    k->to_down = sim_arena_calloc(&k->arena, k->max_states, sizeof *k->to_down);
    k->to_healthy = sim_arena_calloc(&k->arena, k->max_states, sizeof *k->to_healthy);
    k->queue = sim_arena_calloc(&k->arena, k->max_states, sizeof *k->queue);
    k->capacity = 1024;
    k->edge = sim_arena_calloc(&k->arena, k->capacity, sizeof *k->edge);
}

int problem_events_classify(const struct problem_reader *reader, bool is_absorbing,
                            struct problem_events *events, struct sim_slot *slot)
{
    struct explorer k;
    prepare(&k, events);
    int rc = explore(reader, &k, is_absorbing);
    if (rc == 0) {
        struct verdict *verdict =
            sim_arena_calloc(&k.arena, events->n_events, sizeof *verdict);
        index_incoming(&k);
        measure(&k);
        judge(&k, verdict);
        for (uint32_t e = 0; e < events->n_events; e++) {
            slot[e].cls = class_of(&verdict[e]);
        }
        make_groups(verdict, events->n_events, slot);
        list_waiting(reader, &k, events, slot);
    }
    sim_arena_clear(&k.arena);
    return rc;
}
