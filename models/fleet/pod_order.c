/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * In a fresh placement, large pods get no head start. Only two kinds of pods do: those
 * of a higher priority, which would preempt the others, and those that are tied to a
 * zone, which the others leave room for over time.
 *
 * A pod's random numbers follow from its size, and from the number of equal pods before
 * it in its pool. So neither its name nor the pods of another pool change them.
 */
#include "models/fleet/pod_order.h"

#include "models/host/listed_pods.h"
#include "models/scheduler/moved_pods.h"
#include "sim/memory.h"

#define BYTES_PER_MCPU (4 << 20) /* of a general-purpose machine */

enum { N_KEYS = 3, DIGIT_BITS = 11, N_DIGITS = 1 << DIGIT_BITS };

/* A pod's place in an order: by the first key that differs, the higher one first. */
struct rank {
    int64_t key[N_KEYS];
};

/* Pods of a dump come first: those that have less choice, then the larger ones. Equal
 * ones keep their order. */
static struct rank by_size(const struct ha_fleet_pod *pod)
{
    const struct ha_other_pod *p = pod->source;
    struct rank rank = {};

    if (p != nullptr) {
        rank.key[0] = 1 + p->tie;
        rank.key[1] = p->asked.amount[0] + p->asked.amount[1] / BYTES_PER_MCPU;
    }
    return rank;
}

/* The seed's upper half shuffles the pods, and their numbers break its ties. */
static struct rank by_arrival(const struct ha_fleet_pod *pod)
{
    const enum ha_tie tie = ha_rules_of(pod) != nullptr ? pod->source->tie : HA_UNTIED;

    return (struct rank){.key = {pod->source != nullptr ? 1 + tie : pod->is_mixed_in,
                                 pod->priority,
                                 (int64_t)(pod->seed >> 32 << 32 | pod->number)}};
}

/* One key of the pod at some index. The lower value comes first. */
struct entry {
    uint64_t value;
    uint32_t at;
};

static uint32_t digit_of(uint64_t value, unsigned shift)
{
    return (uint32_t)(value >> shift) % N_DIGITS;
}

/* Copies n entries in the order of one digit, and keeps the order of equal ones. */
static void sort_by_digit(struct entry *to, const struct entry *from, uint32_t n,
                          unsigned shift)
{
    uint32_t next[N_DIGITS + 1] = {};

    for (uint32_t i = 0; i < n; i++) {
        next[digit_of(from[i].value, shift) + 1]++;
    }
    for (uint32_t digit = 1; digit < N_DIGITS; digit++) {
        next[digit] += next[digit - 1];
    }
    for (uint32_t i = 0; i < n; i++) {
        to[next[digit_of(from[i].value, shift)]++] = from[i];
    }
}

/* Sorts the listed pods by radix, from the last bit of the last key on. So the time
 * grows only with their number, and bits in which all agree cost nothing. */
static void sort_listed(struct ha_fleet *f,
                        struct rank (*rank_of)(const struct ha_fleet_pod *))
{
    const uint32_t n = f->n_listed;
    struct rank *rank = sim_realloc(nullptr, n + 1, sizeof(*rank)); /* not zeroed */
    struct entry *order = sim_realloc(nullptr, n + 1, sizeof(*order));
    struct entry *spare = sim_realloc(nullptr, n + 1, sizeof(*spare));
    uint64_t differing[N_KEYS] = {};

    for (uint32_t i = 0; i < n; i++) {
        rank[i] = rank_of(&f->listed[i]);
        order[i].at = i;
        for (int k = 0; k < N_KEYS; k++) {
            differing[k] |= (uint64_t)(rank[i].key[k] ^ rank[0].key[k]);
        }
    }
    for (int k = N_KEYS - 1; k >= 0; k--) {
        for (uint32_t i = 0; i < n && differing[k] != 0; i++) {
            order[i].value = INT64_MAX - (uint64_t)rank[order[i].at].key[k];
        }
        while (differing[k] != 0) {
            const unsigned shift = (unsigned)__builtin_ctzll(differing[k]);
            struct entry *sorted = spare;

            sort_by_digit(sorted, order, n, shift);
            spare = order;
            order = sorted;
            differing[k] &= ~((uint64_t)(N_DIGITS - 1) << shift);
        }
    }
    sim_free(spare);
    sim_free(rank);
    /* It has the room that ha_fleet_list_pod expects. */
    struct ha_fleet_pod *pod = sim_realloc(nullptr, 2 * (size_t)n + 1, sizeof(*pod));

    for (uint32_t i = 0; i < n; i++) {
        pod[i] = f->listed[order[i].at];
    }
    sim_free(f->listed);
    sim_free(order);
    f->listed = pod;
}

void ha_sort_by_size(struct ha_fleet *f)
{
    sort_listed(f, by_size);
}

void ha_sort_by_arrival(struct ha_fleet *f)
{
    sort_listed(f, by_arrival);
}

void ha_prefetch_pod(const struct ha_fleet_pod *pod)
{
    __builtin_prefetch(pod->load);
    if (ha_rules_of(pod) != nullptr) {
        __builtin_prefetch(&pod->source->node);
        __builtin_prefetch(&pod->source->peers);
    }
}

uint64_t ha_vary_seed(uint64_t seed, uint64_t n)
{
    return ha_tenant_next(&(uint64_t){ha_tenant_next(&seed) + n});
}

void ha_give_seeds(struct ha_fleet *f)
{
    uint32_t *n_before =
        sim_arena_calloc(&f->arena, f->n_listed + 1, sizeof(*n_before));
    struct ha_intern kinds;

    ha_intern_init(&kinds, &f->arena);
    for (uint32_t i = 0; i < f->n_listed; i++) {
        struct ha_fleet_pod *pod = &f->listed[i];
        const uint64_t size = ha_vary_seed((uint64_t)pod->load->scored[0],
                                           (uint64_t)pod->load->scored[1]);
        const uint64_t kind[] = {
            size, ha_sched_taint_class(f->kind->tenant.sched, pod->node)};

        pod->seed =
            ha_vary_seed(size, n_before[ha_intern(&kinds, kind, sizeof(kind))]++);
    }
}
