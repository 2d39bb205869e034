/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Five replicas without region-wide causes: several elections of a second in each year,
 * and once in centuries an outage of hours, which makes up 95 % of the downtime. Plain
 * simulation of a few years sees only the elections. Its interval must still reach the
 * true downtime, 60 to 90 s a year by importance sampling.
 */
#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>

#include "sim/study.h"
#include "tests/support/sample_designs.h"

#define PODS     "statefulSet.highAvailability.replicas=5"
#define RECORDED "tests/data/plain/unseen.tsv"

static struct sim_estimate unavailability(const struct sim_study *study)
{
    static const char *const set[] = {"controlPlane." PODS,
                                      "controlPlane.backingStore.etcd.deploy." PODS,
                                      "catalog.change.outage.rate=off",
                                      "catalog.cert.expiry.rate=off",
                                      "catalog.restore.event.rate=off",
                                      "catalog.region.dataplane.rate=off",
                                      "catalog.region.net_incident.rate=off",
                                      "catalog.zone.escalate_prob=off",
                                      NULL};
    struct test_design design;
    struct sim_result result;
    struct sim_err err;

    test_design_load(&design, "configs/designs/guide-corrected.yaml",
                     "configs/hosts/three-zones.yaml", set, NULL);
    cr_assert(sim_study_run(&design.model, study, &result, &err) == 0);
    const struct sim_estimate u = result.service[0].unavailability;

    sim_result_release(&result);
    test_design_release(&design);
    return u;
}

Test(vcluster_unseen, plain_simulation_allows_for_long_outages)
{
    struct sim_study study = sim_study_default();

    study.method = SIM_METHOD_CRUDE;
    study.years = 20.0;
    const struct sim_estimate u = unavailability(&study);

    cr_assert_lt(u.value * SIM_YEAR_S, 10.0, "no long outage in these years");
    cr_assert_gt(u.high * SIM_YEAR_S, 90.0, "%g s a year", u.high * SIM_YEAR_S);
}

/* Plain simulation would need millions of years. So the reference is importance
 * sampling that is ten times as long as usual, and ends by its events, not by its
 * interval. */
static void record(void)
{
    struct sim_study study = sim_study_default();

    study.method = SIM_METHOD_BIASED;
    study.seed = 1000001;
    study.precision = 0.005;
    study.granted_events = 2.5e7;
    const struct sim_estimate u = unavailability(&study);
    FILE *file = fopen(RECORDED, "w");

    cr_assert_not_null(file);
    fprintf(file,
            "# The unavailability in tests/oracle/vcluster_unseen.c, and its interval: "
            "make references\n"
            "%.4e\t%.4e\t%.4e\n",
            u.value, u.low, u.high);
    cr_assert_eq(fclose(file), 0);
}

static double recorded(void)
{
    FILE *file = fopen(RECORDED, "r");
    double value = 0.0;

    cr_assert_not_null(file);
    cr_assert_eq(fscanf(file, "#%*[^\n] %lf", &value), 1);
    fclose(file);
    return value;
}

/* The rule that keeps such a run from stopping before it has met long outages is tested
 * in tests/unit/sim/stopping_rules.c. */
Test(vcluster_unseen, a_run_that_stops_by_itself_agrees_with_a_long_one)
{
    struct sim_study study = sim_study_default();

    if (getenv("RECORD") != NULL) {
        record();
    }
    study.seed = 5001;
    study.budget_s = 1e-4 * SIM_YEAR_S;
    const double ratio = unavailability(&study).value / recorded();

    cr_assert_float_eq(ratio, 1.0, 0.03, "%g", ratio);
}
