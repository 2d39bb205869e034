/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Requests, limits and priority decide which pods are evicted. */
#include <criterion/criterion.h>
#include <math.h>

#include "models/workloads/host/evictions.h"
#include "tests/support/sample_designs.h"

#define CP        "controlPlane.statefulSet."
#define RESOURCES CP "resources."

struct shares {
    double pressure, preempted;
};

static struct shares shares_with(const char *first, const char *second,
                                 const char *third)
{
    const char *const set[] = {RESOURCES "requests.cpu=100m", first, second, third,
                               NULL};
    struct test_design t;

    test_design_load(&t, "configs/designs/embedded-etcd.yaml", NULL, set, NULL);
    const struct shares shares = {ha_pressure_p(t.design.vcluster.cp),
                                  ha_preempted_share(&t.design, t.design.vcluster.cp)};
    test_design_release(&t);
    return shares;
}

static bool is_zero(double x)
{
    return fpclassify(x) == FP_ZERO;
}

Test(vcluster_evictions, memory_pressure_spares_pods_within_their_requests)
{
    const double burstable =
        shares_with(RESOURCES "requests.memory=500Mi", NULL, NULL).pressure;

    cr_assert_float_eq(burstable, 0.15, 1e-9, "half of the peaks are above 500 MiB");
    cr_assert_lt(shares_with(RESOURCES "requests.memory=1500Mi", NULL, NULL).pressure,
                 0.01);
    cr_assert(is_zero(shares_with(RESOURCES "requests.memory=1Gi",
                                  RESOURCES "limits.memory=1Gi", NULL)
                          .pressure),
              "Guaranteed");
    cr_assert(is_zero(shares_with(RESOURCES "requests.memory=500Mi",
                                  CP "scheduling.priorityClassName=high", NULL)
                          .pressure));
}

Test(vcluster_evictions, a_full_host_preempts_pods_without_priority)
{
    const char *full = "host.usage=90%";
    const char *memory = RESOURCES "requests.memory=256Mi";

    cr_assert_float_eq(shares_with(full, memory, NULL).preempted, 3.0 / 16, 1e-9);
    cr_assert(is_zero(shares_with("host.usage=50%", memory, NULL).preempted));
    cr_assert(is_zero(shares_with(NULL, NULL, NULL).preempted));
    cr_assert(is_zero(
        shares_with(full, memory, CP "scheduling.priorityClassName=high").preempted));
}
