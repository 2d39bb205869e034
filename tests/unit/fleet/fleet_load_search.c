/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The search by gauges finds the node that a plain scan of the nodes finds. */
#include <criterion/criterion.h>
#include <math.h>

#include "models/fleet/tenant_pods.h"
#include "models/scheduler/moved_pods.h"
#include "models/scheduler/scheduler_internal.h"
#include "tests/support/design_support.h"

static int64_t plain_score(const struct ha_sched *s, const void *state, uint32_t node,
                           const struct ha_sched_load *load)
{
    const struct ha_sched_view v = ha_sched_view(s, state);
    int64_t free_percent = 0;
    double share[2];

    for (uint32_t k = 0; k < 2; k++) {
        const size_t cell = (size_t)node * s->n_columns + HA_COL_CPU + k;
        const int64_t all = s->allocatable[cell];
        const int64_t scored = v.scored[2 * node + k] + load->scored[k];

        free_percent += scored > all ? 0 : (all - scored) * 100 / all;
        share[k] = (double)(v.used[cell] + load->amount[HA_COL_CPU + k]) / (double)all;
    }
    return free_percent / 2 + (int64_t)((1 - fabs(share[0] - share[1]) / 2) * 100);
}

static int32_t plain_scan(const struct ha_sched *s, const void *state,
                          const struct ha_sched_load *load,
                          const struct ha_sched_scope *scope, uint64_t draw)
{
    const struct ha_sched_list list = s->list[scope->taint_class + 2];
    int32_t best = HA_SCHED_NONE;
    int64_t best_score = INT64_MIN;

    for (uint32_t i = 0, n_fits = 0; i < list.n && n_fits < 100; i++) {
        const uint32_t node = s->listed[list.first + (draw % list.n + i) % list.n];

        if (!ha_sched_is_in_scope(s, state, node, scope) ||
            ha_sched_load_lacks(s, state, node, load) != HA_SCHED_N_RESOURCES) {
            continue;
        }
        n_fits++;
        if (plain_score(s, state, node, load) > best_score) {
            best_score = plain_score(s, state, node, load);
            best = (int32_t)node;
        }
    }
    return best;
}

static bool is_odd(const void *, uint32_t node)
{
    return node % 2 == 1;
}

/* Round requests give scores that are whole numbers, and a byte more or less than a
 * node has free is lost in a float. Some pods request nothing, or a disk. */
static struct ha_sched_load draw_load(const struct ha_sched *s, const void *state,
                                      uint64_t *seed)
{
    const struct ha_sched_share memory = ha_sched_share_of(
        s, state, HA_SCHED_OF_MEMORY, ha_tenant_draw(seed, s->n_nodes), 1);
    const uint32_t kind = ha_tenant_draw(seed, 20);
    const int64_t mcpu = kind == 0 ? 0 : 100 * (1 + (int64_t)ha_tenant_draw(seed, 8));
    int64_t bytes = kind == 0 ? 0 : INT64_C(1) << (27 + ha_tenant_draw(seed, 4));

    if (kind == 1 && memory.all > memory.used + 1) {
        bytes = memory.all - memory.used + ha_tenant_draw(seed, 3) - 1;
    }
    return (struct ha_sched_load){{kind != 2, mcpu, bytes, kind == 3 ? 30LL << 30 : 0},
                                  .scored = {kind == 0 ? 100 : mcpu, bytes}};
}

/* A node fails or returns, gets far more than it holds, or gets a pod of the design. */
static void disturb(const struct ha_sched *s, void *state, uint64_t *seed)
{
    const uint32_t node = ha_tenant_draw(seed, s->n_nodes);
    const uint32_t kind = ha_tenant_draw(seed, 200);

    if (kind < 20) {
        ha_sched_node_set(s, state, node, kind < 4 ? 0 : HA_SCHED_NODE_PRESENT);
    } else if (kind == 20) {
        ha_sched_add_load(s, state, node,
                          &(struct ha_sched_load){.amount[1] = 99999999}, 1);
    } else if (kind == 21) {
        ha_sched_copy_load(s, state, 0, node > 1 ? node : 2);
    } else if (kind < 30) { /* Pods without requests count only in the scores. */
        ha_sched_add_load(s, state, node,
                          &(struct ha_sched_load){.scored = {700, 1400 << 20}}, 1);
    } else if (kind < 40 && ha_sched_pod_node(s, state, 0) == HA_SCHED_NONE) {
        ha_sched_bind(s, state, 0, 1);
    } else if (kind < 40) {
        ha_sched_unbind(s, state, 0);
    }
}

Test(fleet_load_search, it_finds_the_node_of_a_plain_scan)
{
    const char *const files[] = {
        "configs/designs/single-replica.yaml",
        design_test_file("host.yaml",
                         "{apiVersion: nines/v1, kind: Host, nodePools: ["
                         "{name: s, count: 60, capacity: {cpu: 4, memory: 8Gi}},"
                         "{name: l, count: 9, capacity: {cpu: 10, memory: 25Gi}},"
                         "{name: t, count: 2, taints: [{key: t}]}]}")};
    const uint32_t classes[] = {0, 0, 0, 1, HA_SCHED_UNTAINTED, HA_SCHED_ANY_CLASS};
    struct sim_arena arena;
    struct ha_tenant t = {};
    uint64_t seed = 1;
    uint32_t n_refused = 0;

    cr_assert_eq(design_test_load(files, 2, nullptr, 0, 0), 0);
    sim_arena_init(&arena);
    cr_assert_eq(ha_tenant_open(&t, &arena, &design_test.design,
                                &(struct ha_sched_options){.k8s_minor = 34},
                                &(struct sim_err){}),
                 0);
    void *state = sim_arena_alloc(&arena, ha_sched_state_bytes(t.sched));

    for (int step = 0; step < 20000; step++) {
        if (step % 4000 == 0) { /* By then the nodes are full. */
            ha_sched_state_init(t.sched, state);
        }
        const struct ha_sched_load load = draw_load(t.sched, state, &seed);
        const struct ha_sched_scope scope = {classes[ha_tenant_draw(&seed, 6)],
                                             .allows =
                                                 step % 5 == 0 ? is_odd : nullptr};
        const uint64_t draw = ha_tenant_next(&seed);
        const int32_t node = ha_sched_place_load(t.sched, state, &load, &scope, draw);

        if (node != plain_scan(t.sched, state, &load, &scope, draw)) {
            cr_assert_fail("step %d", step);
        }
        if (node != HA_SCHED_NONE) {
            ha_sched_add_load(t.sched, state, (uint32_t)node, &load, 1);
        }
        n_refused += node == HA_SCHED_NONE;
        disturb(t.sched, state, &seed);
    }
    cr_assert(n_refused > 2000 && n_refused < 12000, "%u", n_refused);
    sim_arena_clear(&arena);
    ha_design_release(&design_test.design);
    design_test_clean();
}
