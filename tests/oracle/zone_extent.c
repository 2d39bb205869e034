/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Major zone outages against their closed form. With the mean share f, an outage takes
 * the whole zone with probability f^2, and otherwise each machine with f / (1 + f).
 *
 * The control planes have static pods, which never move, and no other failure. So the
 * downtime is the rate of outages, times their length, times the probability that one
 * takes a majority. An outage lasts 10 h, and the restart after it adds under 1 %.
 * Seeds are fixed.
 */
#include <criterion/criterion.h>
#include <gsl/gsl_cdf.h>
#include <math.h>
#include <stdio.h>

#include "sim/study.h"
#include "tests/support/sample_designs.h"

#define KUBEADM   "configs/designs/kubeadm-3-nodes-1-zone.yaml"
#define OUTAGE_S  36000.0
#define Z_95      1.96
#define ZONE_ONLY HA_FM_BIT(ZONE_MAJOR)
#define SPREADING (HA_FM_BIT(ZONE_MAJOR) | HA_FM_BIT(REGION_DATAPLANE))

/* Each zone has one outage a year. Returns the downtime in outages of 10 h a year. */
static struct sim_estimate simulate(const char *settings, uint64_t modes,
                                    enum sim_method method)
{
    const char *const set[] = {
        settings,
        "catalog.zone.major.rate=1/y,catalog.zone.major.duration.value=10h",
        "catalog.zone.major.duration.distribution=fixed,catalog.oncall.ack=off",
        "catalog.region.dataplane.rate=0.0001/y",
        "catalog.region.dataplane.duration.value=10h",
        "catalog.region.dataplane.duration.distribution=fixed",
        NULL};
    const struct ha_model_options options = {.causes_off = ~modes};
    const double scale = SIM_YEAR_S / OUTAGE_S;
    struct sim_study study = sim_study_default();
    struct sim_result result;
    struct test_design t;
    struct sim_err err;

    test_design_load(&t, KUBEADM, NULL, set, &options);
    study.method = method;
    study.jobs = 1;
    study.years = method == SIM_METHOD_CRUDE ? 3000 : 0;
    cr_assert_eq(sim_study_run(&t.model, &study, &result, &err), 0, "%s", err.message);
    const struct sim_estimate u = result.service[0].unavailability;

    sim_result_release(&result);
    test_design_release(&t);
    return (struct sim_estimate){u.value * scale, u.low * scale, u.high * scale, true};
}

static void expect(const char *settings, uint64_t modes, double expected)
{
    static const enum sim_method methods[] = {SIM_METHOD_CRUDE, SIM_METHOD_BIASED};

    for (size_t i = 0; i < 2; i++) {
        const struct sim_estimate got = simulate(settings, modes, methods[i]);
        const double error = (got.high - got.low) / (2 * Z_95);

        cr_expect_lt(error, 0.06 * expected, "%s: too wide, %g", settings, error);
        cr_expect_float_eq(got.value, expected, 4 * error + 0.01 * expected,
                           "%s, method %zu: %g, not %g", settings, i, got.value,
                           expected);
    }
}

/* The probability that an outage takes at least k of n machines. */
static double takes(unsigned k, unsigned n, double f)
{
    return f * f + (1 - f * f) * gsl_cdf_binomial_Q(k - 1, f / (1 + f), n);
}

Test(zone_extent, a_machine_fails_with_the_mean_share)
{
    expect("nodes=1,catalog.zone.major.node_frac=0.3", ZONE_ONLY, 0.3);
    expect("nodes=1,catalog.zone.major.node_frac=0.8", ZONE_ONLY, 0.8);
}

/* If the machines failed independently, these would be 0.35 and 0.29. */
Test(zone_extent, a_majority_in_one_zone)
{
    expect("nodes=3,catalog.zone.major.node_frac=0.4", ZONE_ONLY, takes(2, 3, 0.4));
    expect("nodes=7,catalog.zone.major.node_frac=0.4", ZONE_ONLY, takes(4, 7, 0.4));
}

/* One zone has three of the five nodes, and must lose them all. If they failed
 * independently, this would be 0.125. */
Test(zone_extent, a_majority_in_the_larger_of_two_zones)
{
    expect("nodes=5,zones={a,b},catalog.zone.major.node_frac=0.5", ZONE_ONLY,
           takes(3, 3, 0.5));
}

#define HALF_SPREAD "catalog.zone.major.node_frac=0.2,catalog.zone.escalate_prob=0.5"

Test(zone_extent, on_a_cloud_the_outage_of_the_only_zone_spreads)
{
    expect("catalog=aws,nodes=1," HALF_SPREAD, SPREADING, 0.5 + 0.5 * 0.2);
}

Test(zone_extent, the_outage_of_the_only_server_room_does_not_spread)
{
    expect("nodes=1," HALF_SPREAD, SPREADING, 0.2);
}
