/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * What importance sampling learned about one model starts the run of another
 * (sim/experience.h). The answers stay right, and threads do not change them.
 *
 * The seeds are fixed. With other seeds, the mean of ten runs would leave four standard
 * errors by chance in less than one case of 500 (Student's t, nine degrees of freedom:
 * 0.3 % for both sides).
 */
#include <criterion/criterion.h>
#include <math.h>

#include "sim/study.h"
#include "tests/support/kofn.h"
#include "tests/support/marks.h"

#define SEEDS 10

static struct kofn kofn;

/* More components than the search for dangerous failures takes. Down when 3 fail. */
static void make(uint32_t n, double repair_s)
{
    kofn_init(&kofn, n, n - 2, sim_dist_exponential(SIM_YEAR_S),
              sim_dist_exponential(repair_s));
}

static struct sim_estimate run(struct sim_experience *experience, uint64_t seed,
                               unsigned jobs, bool learns_only)
{
    struct sim_study study = sim_study_default();
    struct sim_result result;
    struct sim_err err = {0};

    study.method = SIM_METHOD_BIASED;
    study.seed = seed;
    study.jobs = jobs;
    study.experience = experience;
    study.learns_only = learns_only;
    cr_assert(sim_study_run(&kofn.model, &study, &result, &err) == 0, "%s",
              err.message);
    const struct sim_estimate e = result.service[0].unavailability;
    cr_assert(result.is_partial == learns_only);
    sim_result_release(&result);
    return e;
}

Test(engine_experience, answers_stay_right)
{
    test_mark_statistics();
    double sum = 0.0;
    double sum2 = 0.0;

    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct sim_experience experience;

        sim_experience_init(&experience);
        make(100, 3600.0);
        run(&experience, seed, 2, true);
        cr_assert(experience.memory != NULL);
        make(120, 7200.0); /* 20 new components, and longer repairs */
        const double ratio = run(&experience, seed, 2, false).value / kofn_exact(&kofn);
        sim_experience_release(&experience);
        sum += ratio;
        sum2 += ratio * ratio;
    }
    const double mean = sum / SEEDS;
    const double se = sqrt((sum2 / SEEDS - mean * mean) / (SEEDS - 1));

    cr_assert(fabs(mean - 1.0) < 4.0 * se && se < 0.02, "%g +- %g", mean, se);
}

Test(engine_experience, it_is_used_and_threads_do_not_matter)
{
    struct sim_experience experience;

    sim_experience_init(&experience);
    make(100, 3600.0);
    const double alone = run(NULL, 7, 1, false).value;
    run(&experience, 7, 2, true);
    make(120, 7200.0);
    const double own = run(NULL, 7, 1, false).value;
    const double taught = run(&experience, 7, 1, false).value;
    cr_assert(taught != own);
    cr_assert(run(&experience, 7, 2, false).value == taught);
    make(100, 3600.0); /* its own pilot: the same plan again */
    cr_assert(run(&experience, 7, 1, false).value == alone);
    sim_experience_release(&experience);
}
