/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Large hosts: which nodes are simulated, and what pods notice of the others. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "models/kube/kube.h"
#include "tests/support/design_support.h"
#include "tests/support/idle_cases.h"
#include "tests/support/marks.h"
#include "tests/support/sample_designs.h"
#include "tests/support/scene.h"

#define SINGLE "configs/designs/single-replica.yaml"
#define GUIDE  "configs/designs/guide-complete.yaml"

static uint32_t count_rows(const char *file, const char *const *set,
                           const struct ha_model_options *options)
{
    struct test_design t;

    test_design_load(&t, file, NULL, set, options);
    const uint32_t n = t.plan->kube.n_own_nodes;
    test_design_release(&t);
    return n;
}

Test(idle_nodes, the_number_simulated_follows_the_pods)
{
    static const char *const hundred[] = {"host.nodePools[0].count=100", NULL};
    static const char *const thousand[] = {"host.nodePools[0].count=1000", NULL};

    const uint32_t n = count_rows(GUIDE, thousand, NULL);
    cr_assert_eq(n, count_rows(GUIDE, hundred, NULL));
    cr_assert_lt(n, 30);
    cr_assert_lt(count_rows(SINGLE, thousand, NULL), n);
}

Test(idle_nodes, a_nearly_full_host_is_counted_too)
{
    static const char *const full[] = {"host.nodePools[0].count=300", "host.usage=95%",
                                       NULL};

    cr_assert_lt(count_rows(GUIDE, full, NULL), 30);
}

/* Pods do not fit on the second pool. It keeps no node, and no spare row for surges. */
Test(idle_nodes, groups_that_get_no_pod_are_only_counted)
{
    static const char *const two_pools[] = {
        "host.nodePools[0].count=20", "host.nodePools[1].name=tiny",
        "host.nodePools[1].count=20", "host.nodePools[1].capacity.cpu=100m", NULL};
    static const char *const one_pool[] = {"host.nodePools[0].count=20", NULL};
    struct test_design t;

    test_design_load(&t, GUIDE, NULL, two_pools, NULL);
    cr_assert_eq(t.plan->kube.n_own_nodes, count_rows(GUIDE, one_pool, NULL));
    cr_assert_eq(t.plan->kube.infra.n_counted[0] + t.plan->kube.n_own_nodes / 3, 40);
    test_design_release(&t);
}

/* The autoscaler can fill a pool that has no node at first: in each zone a row for a
 * surge machine, and three more. */
Test(idle_nodes, empty_pools_keep_their_spare_rows)
{
    static const char *const set[] = {
        "host.nodePools[0].count=20", "host.nodePools[1].name=later",
        "host.nodePools[1].count=0", "host.nodePools[1].maxCount=3", NULL};
    struct test_design t;

    test_design_load(&t, GUIDE, NULL, set, NULL);
    cr_assert_eq(t.plan->kube.n_nodes - t.plan->kube.n_own_nodes, 3 * (1 + 1 + 3));
    test_design_release(&t);
}

/* The message counts the nodes of the host and not those simulated. */
Test(idle_nodes, a_pod_that_fits_nowhere_is_reported_for_the_whole_host)
{
    static const char *const set[] = {
        "host.nodePools[0].count=100",
        "controlPlane.statefulSet.resources.requests.cpu=100",
        "controlPlane.statefulSet.resources.limits.cpu=100", NULL};
    struct test_design t;
    struct sim_err err;

    cr_assert_neq(test_design_try(&t, SINGLE, NULL, set, NULL, &err), 0);
    cr_assert(strstr(err.message, "0/300 nodes") != NULL, "%s", err.message);
}

Test(idle_nodes, small_groups_are_simulated_in_full)
{
    static const char *const eleven[] = {"host.nodePools[0].count=11", NULL};

    cr_assert_eq(count_rows(GUIDE, NULL, NULL), 9);
    cr_assert_eq(count_rows(GUIDE, eleven, NULL), 33);
}

Test(idle_nodes, all_are_simulated_on_request)
{
    static const char *const set[] = {"host.nodePools[0].count=20", NULL};
    const struct ha_model_options all = {.all_nodes = true};
    const struct ha_model_options exact = {.exponential_delays = true};

    cr_assert_eq(count_rows(GUIDE, set, &all), 60);
    cr_assert_eq(count_rows(GUIDE, set, &exact), 60);
}

/* The pod runs on a7, so the nodes of zone a are not interchangeable. */
Test(idle_nodes, a_group_is_simulated_in_full_if_a_pod_names_a_node)
{
    static const char *const by_name[] = {
        "host.nodePools[0].count=20",
        "controlPlane.statefulSet.scheduling.nodeSelector.kubernetes\\.io/hostname=a7",
        NULL};
    struct test_design t;

    test_design_load(&t, SINGLE, NULL, by_name, NULL);
    cr_assert_eq(t.plan->kube.group_row[1].n, 20);
    cr_assert_lt(t.plan->kube.group_row[2].n, 20);
    test_design_release(&t);
}

Test(idle_nodes, nodes_are_counted_also_if_volumes_are_tied_to_them)
{
    static const char *const local_disk[] = {"host.nodePools[0].count=20",
                                             "host.storageClasses[0].name=disk",
                                             "host.storageClasses[0].like=local", NULL};

    cr_assert_lt(count_rows(SINGLE, local_disk, NULL), 20);
}

/* Node objects as kubectl prints them: machines of one type differ by kilobytes. */
Test(idle_nodes, nodes_of_a_real_cluster_are_counted_too)
{
    static char text[64 * 1024];
    size_t n = 0;

    for (int i = 0; i < 90; i++) {
        n += (size_t)snprintf(
            text + n, sizeof text - n,
            "---\napiVersion: v1\nkind: Node\nmetadata: {name: ip-%d, labels: "
            "{kubernetes.io/hostname: ip-%d, topology.kubernetes.io/zone: z%d}}\n"
            "status: {allocatable: {cpu: 3920m, memory: %dKi, pods: \"58\", "
            "ephemeral-storage: 18Gi}}\n",
            i, i, i % 3, 15896860 - 4 * (i % 5));
    }
    cr_assert_lt(n, sizeof text);
    const char *file = design_test_file("nodes.yaml", text);
    struct test_design t;

    test_design_load(&t, GUIDE, file, NULL, NULL);
    cr_assert_lt(t.plan->kube.n_nodes, 30);
    cr_assert_eq(t.plan->kube.infra.n_counted[0] + t.plan->kube.n_nodes / 3, 30);
    test_design_release(&t);
    design_test_clean();
}

static bool is_tainted(struct scene *s, uint32_t pod)
{
    struct ha_kube k = scene_kube(s);

    return ha_node_has(&k, k.pod[pod].node, HA_MARK_NO_EXECUTE);
}

/* A zone of 100 nodes is cut off. They get their NoExecute taints one by one, every
 * 10 s, so a pod's node is tainted after about 500 s, and not with the first. */
Test(idle_nodes, nodes_without_rows_wait_for_their_taints_too)
{
    static const char *const set[] = {"host.nodePools[0].count=100", NULL};
    struct scene s;

    scene_open(&s, SINGLE, set, false);
    struct ha_kube k = scene_kube(&s);
    const uint32_t zone = k.plan->infra.node_zone[k.pod[0].node];
    scene_strike(&s, HA_FM_ZONE_PARTITION, zone, 86400);
    scene_wait(&s, 450);
    cr_assert(!is_tainted(&s, 0));
    scene_wait(&s, 200);
    cr_assert(is_tainted(&s, 0));
    scene_close(&s);
}

/* Only drains happen. Without memory of the last ones, a pod would be hit too often. A
 * new seed would fail with probability 1e-4. */
Test(idle_nodes, drains_hit_a_pod_as_often_as_with_all_nodes)
{
    test_mark_statistics();
    const struct idle_case drains = {.file = SINGLE,
                                     .causes_on = HA_FM_BIT(NODE_DRAIN),
                                     .set = {"host.nodePools[0].count=12"}};
    struct idle_outcome out;

    idle_case_play(&drains, 1000, &out);
    cr_assert_eq(out.err.message[0], '\0', "%s", out.err.message);
    cr_assert_gt(out.n_measures, 4);
    cr_assert_lt(out.worst_z, 4.5, "%.1f standard errors (%+.1f %%): %s", out.worst_z,
                 100 * out.worst_change, out.worst);
}

/* If the nodes of two members were drained right after each other, etcd would lose its
 * quorum twice a year more. A new seed would fail with probability 1e-4. */
Test(idle_nodes, idle_nodes_are_drained_between_those_with_local_volumes)
{
    test_mark_statistics();
    const struct idle_case local = {
        .file = "configs/designs/guide-corrected.yaml",
        .set = {"host.nodePools[0].count=17", "host.storageClasses[0].name=disk",
                "host.storageClasses[0].like=local",
                "controlPlane.backingStore.etcd.deploy.statefulSet.persistence."
                "volumeClaim.storageClass=disk"}};
    struct idle_outcome out;

    idle_case_play(&local, 250, &out);
    cr_assert_eq(out.err.message[0], '\0', "%s", out.err.message);
    cr_assert_lt(out.n_rows, out.n_nodes);
    cr_assert_lt(out.worst_z, 4.5, "%.1f standard errors (%+.1f %%): %s", out.worst_z,
                 100 * out.worst_change, out.worst);
}
