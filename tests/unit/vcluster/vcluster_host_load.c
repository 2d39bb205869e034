/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A full host. Three replicas with embedded etcd request half a core each, and neither
 * anti-affinity nor spread constraints keep them apart. Each of three zones has three
 * nodes of four cores.
 *
 * On an empty host the scheduler spreads them by itself: they are down 8 s a year. At a
 * usage of 90 % few nodes have room. Replicas share zones and wait for nodes: 13 to 21
 * minutes a year in 300 years with five seeds.
 */
#include <criterion/criterion.h>

#include "sim/study.h"
#include "tests/support/marks.h"
#include "tests/support/sample_designs.h"

#define SCHEDULING "controlPlane.statefulSet.scheduling."

/* Downtime a year at this usage, with two more settings. */
static double downtime_s(const char *usage, const char *one, const char *two)
{
    const char *const set[] = {usage,
                               "controlPlane.statefulSet.resources.requests.cpu=500m",
                               one,
                               two,
                               "catalog.change.outage.rate=off",
                               "catalog.cert.expiry.rate=off",
                               "catalog.restore.event.rate=off",
                               "catalog.region.dataplane.rate=off",
                               "catalog.region.net_incident.rate=off",
                               "catalog.zone.escalate_prob=off",
                               "catalog.store.full.rate=off",
                               NULL};
    struct sim_study study = sim_study_default();
    struct test_design design;
    struct sim_result result;
    struct sim_err err;

    test_design_load(&design, "configs/designs/embedded-etcd.yaml", NULL, set, NULL);
    study.method = SIM_METHOD_CRUDE;
    study.years = 300.0;
    cr_assert(sim_study_run(&design.model, &study, &result, &err) == 0);
    const double seconds = result.service[0].unavailability.value * SIM_YEAR_S;

    sim_result_release(&result);
    test_design_release(&design);
    return seconds;
}

Test(vcluster_host_load, a_full_host_is_worse_and_a_half_full_one_is_not)
{
    test_mark_statistics();
    const char *near = SCHEDULING "affinity=null";
    const char *uneven = SCHEDULING "topologySpreadConstraints=null";

    cr_assert_lt(downtime_s("host.usage=50%", near, uneven), 60.0);
    cr_assert_gt(downtime_s("host.usage=90%", near, uneven), 240.0);
}

/* Pods of other tenants make room at any time, also when the node of a waiting pod
 * becomes Ready. A pod that waited for an empty place instead would wait for months:
 * more than 3 minutes a year with three seeds, and not 8 seconds. */
Test(vcluster_host_load, a_pod_with_priority_does_not_wait_on_a_full_host)
{
    const char *first = SCHEDULING "priorityClassName=system-cluster-critical";

    cr_assert_lt(downtime_s("host.usage=98%", first, first), 100.0);
}
