/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The advice of a plan. Its rows are the design as it is, that design with its free
 * fixes, and the designs that were found. When none was found, all simulated designs
 * are rows.
 */
#include <math.h>

#include "models/variants/advice_steps.h"
#include "models/variants/plan/plan_internal.h"

/* The verdicts of a plan hold together, which takes wider intervals. */
static void judge(const struct ha_plan *plan, uint32_t i, struct ha_advice_row *row)
{
    const struct ha_variant *v = &plan->design[i].variant;

    row->verdict =
        ha_answer_judge(&v->answer, v->focus, &plan->runner.slo, &plan->runner.policy);
    row->is_too_dear = !ha_plan_is_affordable(plan, i);
}

static void add_proposal(struct ha_plan *plan, uint32_t i)
{
    const struct ha_plan_design *d = &plan->design[i];

    if (i != plan->base && i != plan->fixed && ha_plan_is_simulated(plan, i)) {
        struct ha_advice_row *row =
            ha_advice_add(&plan->advice, d->variant.name, &d->variant);

        row->is_fixed = d->fixes.n > 0;
        row->fixes = d->fixes;
        row->name = row->is_fixed
                        ? sim_arena_printf(&plan->advice.arena, "%s, fixed", row->name)
                        : row->name;
        judge(plan, i, row);
    }
}

static double downtime_of(const struct ha_plan *plan, uint32_t i)
{
    const struct ha_finding f = ha_plan_finding(plan, i);

    return ha_plan_is_simulated(plan, i) ? ha_focus(&f)->unavailability.value
                                         : HUGE_VAL;
}

/* Those that were found. If none was, all: first those near the least downtime. */
static void add_proposals(struct ha_plan *plan)
{
    double near = HUGE_VAL;
    bool has_open_source = plan->open_source == plan->n;

    for (uint32_t i = 0; i < plan->n_found; i++) {
        add_proposal(plan, plan->found[i]);
        has_open_source = has_open_source || plan->found[i] == plan->open_source;
    }
    if (!has_open_source) {
        add_proposal(plan, plan->open_source);
    }
    for (uint32_t i = 0; i < plan->n; i++) {
        near = fmin(near, downtime_of(plan, i) * (1 + HA_ADVICE_NEAR_FRAC));
    }
    for (uint32_t i = 0; plan->n_found == 0 && i < 2 * plan->n; i++) {
        if ((downtime_of(plan, i % plan->n) <= near) == (i < plan->n)) {
            add_proposal(plan, i % plan->n);
        }
    }
}

static void add_present(struct ha_plan *plan)
{
    struct ha_advice *a = &plan->advice;
    const struct ha_variant *base = &plan->design[plan->base].variant;
    const struct ha_plan_design *fixed = &plan->design[plan->fixed];
    const struct ha_design *design = &base->target->design;
    const char *name =
        ha_replicas_name(&a->arena, design, ha_design_main(design)->replicas);

    judge(plan, plan->base, ha_advice_add(a, name, base));
    if (plan->fixed != plan->base && ha_plan_is_simulated(plan, plan->fixed)) {
        judge(plan, plan->fixed,
              ha_advice_add_fixed(a, 0, &fixed->variant, fixed->fixes));
    }
}

void ha_plan_choose(struct ha_plan *plan)
{
    struct ha_advice *a = &plan->advice;
    const bool has_present = ha_plan_is_simulated(plan, plan->base);

    ha_advice_release(a);
    ha_advice_begin(a, &plan->runner.slo, plan->n);
    if (has_present) {
        add_present(plan);
    } else {
        plan->fixed = plan->base; /* it is a proposal like the others */
    }
    add_proposals(plan);
    if (a->n == 0) {
        return;
    }
    ha_advice_choose(a, has_present);
    a->keeps = has_present && a->today == 0;
    plan->advised = 0;
    while (&plan->design[plan->advised].variant != a->row[a->chosen].variant) {
        plan->advised++;
    }
    plan->best = plan->n_found > 0 ? plan->found[0] : plan->advised;
}

int ha_plan_explain(struct ha_plan *plan, struct sim_err *err)
{
    struct ha_advice *a = &plan->advice;
    const bool has_prices =
        plan->prices_fixes && a->keeps && !ha_runner_is_fixed(&plan->runner);
    const char *const *set;

    if (a->n == 0) {
        return 0;
    }
    a->n_settings = ha_variant_settings(a->row[a->chosen].variant, &set);
    a->setting = sim_arena_calloc(&a->arena, a->n_settings + 1, sizeof(*a->setting));
    for (uint32_t i = 0; i < a->n_settings; i++) {
        a->setting[i] = set[i];
    }
    int rc = ha_advice_find_gap(a, NULL, err);

    if (rc == 0 && a->keeps) {
        rc = ha_advice_list_fixes(a, has_prices ? &plan->runner : NULL,
                                  (struct ha_pricing){.n_listed = 0}, err);
    }
    ha_advice_put_in_words(a);
    a->words.gap = plan->n_limits > 0 ? NULL : a->words.gap; /* the limits say more */
    return rc;
}
