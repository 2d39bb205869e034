/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Causes that no design can touch are estimated once in a comparison
 * (sim/biased/common_causes.c), and never for a design in which they differ.
 *
 * Seeds are fixed. With others, a rare overlap of failures would move the downtime by
 * changes beyond the 3 % allowed here in less than one run of 100.
 */
#include <criterion/criterion.h>

#include "sim/study.h"
#include "tests/support/sample_designs.h"

#define HOST "configs/hosts/three-zones.yaml"
#define FIVE "controlPlane.statefulSet.highAvailability.replicas=5"

struct answer {
    double by_changes; /* unavailability */
    double met_share;
    uint64_t n_events;
};

static struct answer run(const char *setting, struct sim_experience *experience,
                         unsigned jobs)
{
    const char *const set[] = {setting, NULL};
    struct sim_study study = sim_study_default();
    struct test_design design;
    struct sim_result result;
    struct sim_err err;

    test_design_load(&design, "configs/designs/guide-corrected.yaml", HOST, set, NULL);
    study.experience = experience;
    study.jobs = jobs;
    study.budget_s = 3000.0;
    cr_assert(sim_study_run(&design.model, &study, &result, &err) == 0);
    const struct sim_service_result *api = &result.service[0];
    const struct answer answer = {api->cause[0].unavailability.value,
                                  api->slo_met_share.value, result.n_events};

    cr_assert_eq(api->cause[0].cause, HA_FM_CHANGE_OUTAGE);
    sim_result_release(&result);
    test_design_release(&design);
    return answer;
}

/* The same plan, but all causes simulated anew. */
static struct answer run_unshared(const char *setting, struct sim_experience experience)
{
    experience.common = NULL;
    return run(setting, &experience, 1);
}

Test(vcluster_common_causes, more_replicas_take_them_over)
{
    struct sim_experience experience;

    sim_experience_init(&experience);
    run(NULL, &experience, 2);
    const struct answer shared = run(FIVE, &experience, 1);
    const struct answer own = run_unshared(FIVE, experience);

    cr_assert_neq(shared.n_events, own.n_events);
    cr_assert_float_eq(shared.by_changes / own.by_changes, 1.0, 0.03);
    cr_assert_float_eq(shared.met_share, own.met_share, 0.06);
    cr_assert_eq(run(FIVE, &experience, 3).by_changes, shared.by_changes);
    sim_experience_release(&experience);
}

Test(vcluster_common_causes, other_rates_and_durations_are_simulated_anew)
{
    static const char *const other[] = {"catalog.change.outage.rate=2/y",
                                        "catalog.change.outage.duration=2h",
                                        "catalog.cert.expiry.rate=off"};
    struct sim_experience experience;

    sim_experience_init(&experience);
    run(NULL, &experience, 1);
    cr_assert_not_null(experience.common);
    for (size_t i = 0; i < sizeof other / sizeof *other; i++) {
        cr_assert_eq(run(other[i], &experience, 1).by_changes,
                     run_unshared(other[i], experience).by_changes, "%s", other[i]);
    }
    sim_experience_release(&experience);
}

/* A group is a stratum: a rare cause would drown in a frequent one. */
Test(vcluster_common_causes, external_etcd_has_failure_groups_of_its_own)
{
    const char *const set[] = {NULL};
    struct test_design design;

    test_design_load(&design, "configs/designs/external-etcd.yaml", HOST, set, NULL);
    for (uint32_t i = 0; i < design.model.n_slots; i++) {
        for (uint32_t j = 0; j < i; j++) {
            const struct sim_slot *a = &design.model.slot[i];
            const struct sim_slot *b = &design.model.slot[j];

            if (a->cls == SIM_FAILURE && b->cls == SIM_FAILURE &&
                a->group == b->group) {
                cr_assert_eq(a->cause, b->cause, "group %u", a->group);
            }
        }
    }
    test_design_release(&design);
}
