/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A cheap screening suggests an input that may change the winner. That suggestion is
 * often wrong, because another rate also changes the verdicts, the fixes and the
 * proposals. So the whole question is asked again, as if the user had added the setting
 * with --set. The input is named only if another design then wins.
 *
 * A second run that fails or is cut short confirms nothing, and is no error.
 */
#include "models/advice/plan/choice_check.h"

#include <string.h>

#include "models/text/input_faults.h"
#include "sim/check.h"

/* A time limit leaves no room for a second run. */
static struct ha_sensitivity find_suspect(const struct ha_decision *d,
                                          const struct ha_runner *runner)
{
    if (runner->study.max_time_s > 0 || sim_study_is_interrupted(&runner->study)) {
        return (struct ha_sensitivity){.changes = false};
    }
    return ha_suspect_sensitivity(&d->choice);
}

static void confirm(struct ha_decision *d, struct ha_sensitivity suspect,
                    const struct ha_decision *again)
{
    if (again->n == 0 || sim_study_is_interrupted(&d->path.all->runner.study)) {
        return;
    }
    const char *winner = again->row[again->chosen].design;

    if (strcmp(winner, d->row[d->chosen].design) != 0) {
        d->sensitivity = suspect;
        d->sensitivity.design = sim_arena_strdup(d->arena, winner);
    }
}

/* Returns the request with a further setting after its first `n_common` ones. */
static struct ha_design_request with_setting(struct sim_arena *arena,
                                             struct ha_design_request request,
                                             uint32_t n_common, const char *setting)
{
    const char **set = sim_arena_calloc(arena, request.n_sets + 1, sizeof(*set));

    SIM_CHECK(n_common <= request.n_sets);
    for (uint32_t i = 0; i < request.n_sets; i++) {
        set[i < n_common ? i : i + 1] = request.set[i];
    }
    set[n_common] = setting;
    request.set = set;
    request.n_sets++;
    return request;
}

/* Loads the designs of `c` with a setting. Release `again` also after a failure. */
static bool load_again(struct ha_comparison *again, const struct ha_comparison *c,
                       const char *setting)
{
    struct sim_err ignored;

    *again = *c;
    memset(again->variant, 0, sizeof(again->variant));
    sim_arena_init(&again->arena);
    again->n_targets = 0;
    again->n_common++;
    for (uint32_t i = 0; i < c->n_misfits; i++) {
        again->misfit[i].request =
            with_setting(&again->arena, c->misfit[i].request, c->n_common, setting);
    }
    for (uint32_t i = 0; i < c->n_targets; i++) {
        const struct ha_design_request request =
            with_setting(&again->arena, c->target[i].request, c->n_common, setting);

        if (ha_target_load(&request, &again->target[i], &ignored) != 0) {
            return false;
        }
        again->target[i].name = c->target[i].name;
        again->target[i].title = c->target[i].title;
        again->n_targets++;
    }
    return true;
}

void ha_check_choice(struct ha_advice *advice, struct ha_runner runner)
{
    struct ha_decision *d = &advice->decision;
    const struct ha_sensitivity suspect = find_suspect(d, &runner);

    if (!suspect.changes) {
        return;
    }
    struct ha_comparison *c = sim_arena_alloc(d->arena, sizeof(*c));
    struct ha_advice_wishes wishes = advice->asked.wishes;
    struct ha_advice again = {.decision.n = 0};
    struct sim_err ignored;
    ha_fault_listener *listener = ha_fault_listen(NULL);

    wishes.only_chooses = true;
    if (load_again(c, advice->asked.comparison, suspect.setting) &&
        ha_advise(&again, c, runner, wishes, &ignored) == 0) {
        const bool goes_further = advice->asked.proposes && !again.asked.proposes;

        if (!goes_further || ha_advise_further(&again, &ignored) == 0) {
            confirm(d, suspect, &again.decision);
        }
    }
    ha_fault_listen(listener);
    ha_advice_release(&again);
    ha_comparison_release(c);
}

void ha_check_plan_choice(struct ha_plan *plan, struct ha_runner runner)
{
    struct ha_decision *d = &plan->advice.decision;
    const struct ha_sensitivity suspect = find_suspect(d, &runner);

    if (!suspect.changes) {
        return;
    }
    struct ha_plan again = {.request =
                                with_setting(d->arena, plan->request,
                                             plan->request.n_sets, suspect.setting),
                            .n_vary = plan->n_vary,
                            .vary = plan->vary,
                            .has_fixes = plan->has_fixes,
                            .wishes = plan->wishes,
                            .budget_usd_month = plan->budget_usd_month,
                            .top = plan->top,
                            .runner = runner};
    struct sim_err ignored;
    ha_fault_listener *listener = ha_fault_listen(NULL);

    again.wishes.only_chooses = true;
    if (ha_plan_load(&again, &ignored) == 0) {
        if (ha_plan_search(&again, &ignored) == 0) {
            confirm(d, suspect, &again.advice.decision);
        }
        ha_plan_release(&again);
    }
    ha_fault_listen(listener);
}
