/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * How often does the loss of these nodes stop the API? One placement cannot tell:
 * kube-scheduler takes any of the nodes with the best score, and the load of the host
 * changes, so equal designs land differently. Here it places the pods many times, each
 * time with other choices and loads, and then loses the nodes.
 *
 * The choices are the same in every run of the program.
 */
#include <string.h>

#include "models/fleet/place.h"

#define MOST_TRIES 50

struct ha_tenant_service ha_place_find_service(const struct ha_place *p,
                                               const void *state)
{
    uint32_t running[HA_MOST_WORKLOADS] = {0};

    for (uint32_t i = 0; i < p->tenant.rendered.n_pods; i++) {
        running[p->tenant.rendered.pod[i].workload->index] +=
            ha_sched_pod_node(p->tenant.sched, state, i) >= 0;
    }
    return ha_tenant_judge(&p->tenant, running);
}

/* Returns false when no node fits. */
static bool place_at_random(const struct ha_place *p, void *state, uint32_t pod,
                            uint64_t *seed)
{
    struct ha_sched_attempt a =
        ha_sched_try(p->tenant.sched, state, pod, p->may_preempt);

    if (a.verdict.n_best > 1) {
        a.node = ha_tenant_choose(&a.verdict, seed);
    }
    if (a.node != HA_SCHED_NONE) {
        ha_tenant_commit(&p->tenant, state, &a, HA_PLACE_FIRST_START_S);
    }
    return a.node != HA_SCHED_NONE;
}

/* Before the loss there was time: a pod without a node waited for other loads. */
static void place_in_time(const struct ha_place *p, void *state, uint32_t pod,
                          uint64_t *seed)
{
    const uint32_t n_tries = ha_sched_has_others(p->tenant.sched) ? MOST_TRIES : 1;

    for (uint32_t i = 0; i < n_tries && !place_at_random(p, state, pod, seed); i++) {
        ha_tenant_draw_loads(&p->tenant, state, seed);
    }
}

uint32_t ha_place_count_stops(struct ha_place *p, const bool *is_lost,
                              const void *unplaced)
{
    const size_t bytes = ha_sched_state_bytes(p->tenant.sched);
    uint32_t *pod =
        sim_arena_calloc(&p->arena, p->tenant.objects.n_pods, sizeof(uint32_t));
    void *after = sim_arena_alloc(&p->arena, bytes);
    struct ha_place sample = *p;
    uint64_t seed = 1;
    uint32_t n_stops = 0;

    sample.state = sim_arena_alloc(&p->arena, bytes);
    for (uint32_t k = 0; k < HA_PLACE_SAMPLES; k++) {
        uint32_t n_moved;

        memcpy(sample.state, unplaced, bytes);
        ha_tenant_draw_loads(&p->tenant, sample.state, &seed);
        for (uint32_t i = 0; i < p->tries.n; i++) {
            place_in_time(p, sample.state, p->tries.item[i].pod, &seed);
        }
        n_moved = ha_place_lose(&sample, is_lost, after, pod);
        for (uint32_t i = 0; i < n_moved; i++) {
            place_at_random(p, after, pod[i], &seed);
        }
        n_stops += !ha_place_find_service(p, after).is_up;
    }
    return n_stops;
}
