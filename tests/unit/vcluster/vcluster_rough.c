/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A rough study prices the mistakes that `run` lists. It must find the zone outages
 * that hit two etcd members of the guide's design, also when the pilot saw none: they
 * are a tenth of the downtime.
 *
 * Seeds are fixed. With others, 95 % intervals would miss in more than 5 of 20 runs
 * with a probability of 0.03 %.
 */
#include <criterion/criterion.h>

#include "sim/study.h"
#include "tests/support/sample_designs.h"

#define SEEDS 20

static struct sim_estimate run(const struct sim_model *model,
                               const struct sim_study *study)
{
    struct sim_result result;
    struct sim_err err;

    cr_assert_eq(sim_study_run(model, study, &result, &err), 0, "%s", err.message);
    const struct sim_estimate u = result.service[0].unavailability;
    sim_result_release(&result);
    return u;
}

Test(vcluster_rough, intervals_contain_the_mean_of_full_studies)
{
    const char *const set[] = {NULL};
    struct sim_estimate rough[SEEDS];
    struct test_design design;
    double mean = 0.0;
    int n_missed = 0;

    test_design_load(&design, "configs/designs/guide-complete.yaml",
                     "configs/hosts/three-zones.yaml", set, NULL);
    for (uint32_t i = 0; i < SEEDS; i++) {
        struct sim_study study = sim_study_default();
        struct sim_experience experience;

        sim_experience_init(&experience);
        study.seed = 1 + i;
        study.experience = &experience;
        mean += run(&design.model, &study).value / SEEDS;
        cr_assert_not_null(experience.for_rough);
        study.is_rough = true;
        rough[i] = run(&design.model, &study);
        sim_experience_release(&experience);
    }
    for (uint32_t i = 0; i < SEEDS; i++) {
        n_missed += rough[i].high < mean || rough[i].low > mean;
    }
    cr_assert_leq(n_missed, 5);
    test_design_release(&design);
}
