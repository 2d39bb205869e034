/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `nines plan` finds what exhaustive search finds. Its overlay makes the design that
 * was simulated. tests/soak/plans.c has more searches. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "models/variants/overlay.h"
#include "tests/support/plan_cases.h"

/* One replica keeps 99.99 % in a third of the years, three keep it in three quarters.
 * The seeds are fixed; with others, the search fails with a probability below 1e-4. */
Test(plan, finds_what_exhaustive_search_finds)
{
    struct plan_truth truth;
    struct plan_check check;

    cr_assert(plan_find_truth(&plan_space[0], &truth));
    check = plan_check(&plan_space[0], &truth, 0.5);
    cr_assert(check.is_clear);
    cr_assert(check.holds, "%s", check.why);
    cr_assert_str_eq(check.found, "as it is");
}

static struct ha_plan load(const char *const *file, uint32_t n_files,
                           const char *const *vary, uint32_t n_vary)
{
    struct ha_plan plan = {.request = {.n_files = n_files, .file = file},
                           .n_vary = n_vary,
                           .vary = vary,
                           .has_fixes = true,
                           .top = 3,
                           .runner = ha_runner_default()};
    struct sim_err err;

    cr_assert_eq(ha_plan_load(&plan, &err), 0, "%s", err.message);
    return plan;
}

/* Two years of a design: equal designs have equal events and downtimes. */
static struct sim_result play(const struct ha_design_request *request)
{
    struct sim_study study = sim_study_default();
    struct ha_target target;
    struct sim_result result;
    struct sim_err err;

    study.method = SIM_METHOD_CRUDE;
    study.years = 2;
    cr_assert_eq(ha_target_load(request, &target, &err), 0, "%s", err.message);
    cr_assert_eq(sim_study_run(target.model, &study, &result, &err), 0);
    ha_target_release(&target);
    return result;
}

/* The files with the overlay. */
static struct sim_result play_overlay(const char *file,
                                      const struct ha_overlay *overlay)
{
    char path[] = "/tmp/nines-plan-XXXXXX";
    const int handle = mkstemp(path);
    const char *const files[] = {file, path};
    const struct ha_design_request request = {
        .n_files = 2, .file = files, .n_sets = overlay->n_rest, .set = overlay->rest};
    FILE *out = fdopen(handle, "w");
    struct sim_result result;

    cr_assert_not_null(out);
    fputs(overlay->yaml[0] != '\0' ? overlay->yaml : "{}\n", out);
    fclose(out);
    result = play(&request);
    unlink(path);
    return result;
}

static void check_overlay(struct ha_plan *plan, uint32_t i)
{
    const struct ha_plan_design *d = &plan->design[i];
    const struct ha_design_request request = d->variant.request;
    struct ha_overlay overlay;
    struct sim_err err;

    cr_assert_eq(ha_variant_overlay(&d->variant, &plan->arena, &overlay, &err), 0);

    struct sim_result want = play(&request);
    struct sim_result got = play_overlay(plan->request.file[0], &overlay);

    cr_assert_eq(got.n_events, want.n_events, "%s\n%s", d->variant.name, overlay.yaml);
    for (uint32_t s = 0; s < want.n_services; s++) {
        cr_assert_eq(got.service[s].unavailability.value,
                     want.service[s].unavailability.value, "%s", d->variant.name);
    }
    sim_result_release(&want);
    sim_result_release(&got);
}

static void check_space(const char *file, const char *const *vary, uint32_t n_vary)
{
    struct ha_plan plan = load(&file, 1, vary, n_vary);

    cr_assert_gt(plan.n, 3);
    for (uint32_t i = 0; i < plan.n; i++) {
        check_overlay(&plan, i);
    }
    ha_plan_release(&plan);
}

Test(plan, the_overlay_makes_the_design)
{
    static const char *const vary[] = {"nodes=2,4", "zones=2",
                                       "controlPlane.coredns.deployment.replicas=1,2"};

    static const char *const stores[] = {
        "store=database.embedded,etcd.embedded,database.external", "replicas=1,3"};

    check_space("configs/designs/guide.yaml", stores, 2);
    check_space("configs/designs/single-replica.yaml", vary, 3);
}
