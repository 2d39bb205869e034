/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Hosts whose empty nodes are all simulated. Their failures and drains are most of the
 * events, and must not hide what happens to the few nodes with a pod.
 *
 * The reference is a single replica on 9 nodes. Each limit is more than five standard
 * errors: with normal errors, a false alarm has a chance below 1e-4.
 */
#include <criterion/criterion.h>

#include "models/infra/infra.h"
#include "sim/study.h"
#include "tests/support/marks.h"
#include "tests/support/sample_designs.h"

#define LOCAL_DISKS "host.storageClasses[0].provisioner=rancher.io/local-path"

/* Unavailability of a single replica that is due to one cause. */
static struct sim_estimate down_by(enum ha_fm cause, const char *const *set,
                                   uint64_t seed)
{
    struct sim_study study = sim_study_default();
    struct test_design design;
    struct sim_result result;
    struct sim_err err;
    struct sim_estimate down = {0};

    test_design_load(&design, "configs/designs/single-replica.yaml",
                     "configs/hosts/three-zones.yaml", set, NULL);
    study.seed = seed;
    cr_assert(sim_study_run(&design.model, &study, &result, &err) == 0);
    for (uint32_t i = 0; i < result.service[0].n_causes; i++) {
        if (result.service[0].cause[i].cause == (uint32_t)cause) {
            down = result.service[0].cause[i].unavailability;
        }
    }
    sim_result_release(&result);
    test_design_release(&design);
    return down;
}

Test(vcluster_empty_nodes, the_one_node_with_the_pod_fails_in_every_run)
{
    test_mark_statistics();
    static const char *const small[] = {NULL};
    static const char *const large[] = {"host.nodePools[0].count=11", NULL};
    const double expected = down_by(HA_FM_NODE_HANG, small, 1).value;

    for (uint64_t seed = 1; seed <= 10; seed++) {
        cr_assert_gt(down_by(HA_FM_NODE_HANG, large, seed).value, 0.5 * expected,
                     "seed %d", (int)seed);
    }
}

/* On 300 nodes, some node is drained or broken in several per cent of the time. One
 * rare excursion can raise the estimate by a per cent, and then widens its interval. */
Test(vcluster_empty_nodes, changes_go_wrong_during_drains_too)
{
    test_mark_statistics();
    static const char *const small[] = {LOCAL_DISKS, NULL};
    static const char *const large[] = {LOCAL_DISKS, "host.nodePools[0].count=100",
                                        NULL};
    const double expected = down_by(HA_FM_CHANGE_OUTAGE, small, 1).value;
    const struct sim_estimate found = down_by(HA_FM_CHANGE_OUTAGE, large, 1);

    cr_assert_gt(found.value, 0.99 * expected);
    cr_assert_lt(found.low, 1.01 * expected);
}
