/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Counts the losses of placements of five members. */
#include "models/analysis/loss_count.h"

#include <criterion/criterion.h>

#include "models/analysis/target.h"
#include "models/workloads/workload_world.h"
#include "sim/memory.h"

struct tally {
    unsigned n_losses, n_fatal;
};

static void note(void *context, const struct ha_counted_loss *loss)
{
    struct tally *tally = context;

    tally->n_losses++;
    tally->n_fatal += loss->down != 0;
}

static uint32_t n_drains = 1;
static bool has_budget = true;

/* Each digit is the node of a member, and a dash is an unready member. */
static struct tally count(const char *nodes, enum ha_loss_kind kind)
{
    static struct ha_target target; /* large */
    const char *file = "tests/data/histories/etcd.yaml";
    const struct ha_design_request request = {.n_files = 1, .file = &file};
    struct tally tally = {0};
    struct sim_err err;

    cr_assert_eq(ha_target_load(&request, &target, &err), 0);
    target.design.host.drain_batch = n_drains;
    target.design.n_budgets = has_budget;

    const struct ha_world_plan *plan = target.model->plan;
    struct ha_pod_map map = {.design = &target.design, .gates = plan->gates};

    for (const char *c = nodes; *c != '\0'; c++) {
        ha_pod_map_add(&map, 0, (uint32_t)*c, 0, *c != '-');
    }
    cr_expect_eq(ha_pod_map_down(&map), 0);
    ha_count_losses(&map, kind, note, &tally);
    sim_free(map.site);
    ha_target_release(&target);
    return tally;
}

Test(loss_count, a_node_is_fatal_if_it_leaves_no_majority)
{
    cr_expect_eq(count("00112", HA_LOSE_NODE).n_fatal, 0);
    cr_expect_eq(count("00012", HA_LOSE_NODE).n_fatal, 1);
    cr_expect_eq(count("0011-", HA_LOSE_NODE).n_fatal, 2);
}

/* The fatal pairs of the second placement take 2 + 2, 2 + 1 and 1 + 2 members. */
Test(loss_count, every_pair_counts_and_equal_nodes_count_once)
{
    const struct tally apart = count("01234", HA_LOSE_NODE_IN_DRAIN);

    cr_expect_eq(apart.n_losses, 2); /* with another member's node, or an idle one */
    cr_expect_eq(apart.n_fatal, 0);
    cr_expect_eq(count("00112", HA_LOSE_NODE_IN_DRAIN).n_fatal, 3);
    cr_expect_eq(count("0123-", HA_LOSE_NODE_IN_DRAIN).n_fatal, 1);
}

/* The budget lets one member go. Without it, two drains and a crash take three. */
Test(loss_count, parallel_drains_take_the_fullest_nodes)
{
    n_drains = 2;
    cr_expect_eq(count("01234", HA_LOSE_NODE_IN_DRAIN).n_fatal, 0);
    has_budget = false;
    cr_expect_gt(count("01234", HA_LOSE_NODE_IN_DRAIN).n_fatal, 0);
    cr_expect_eq(count("01234", HA_LOSE_NODE).n_fatal, 0);
}
