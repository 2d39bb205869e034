/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "models/advice/advice_untried.h"

#include "models/analysis/cause_ranking.h"
#include "models/infra/infra.h"

#define ANY UINT64_MAX
#define ZONES                                                                          \
    (HA_FM_BIT(ZONE_MAJOR) | HA_FM_BIT(ZONE_MINOR) | HA_FM_BIT(ZONE_PARTITION))
#define ROLLOUTS (HA_FM_BIT(ROLLOUT) | HA_FM_BIT(RELEASE))
#define SPOT     (HA_FM_BIT(SPOT_EVICTION) | HA_FM_BIT(SPOT_WAVE))

/* The causes that the fix of a rule reduces. Of two rows with a cause, the earlier one
 * mostly removes more of it. */
static const struct {
    int rule;
    uint64_t causes;
} remedies[] = {{HA_LINT_low_memory_limit, HA_FM_BIT(POD_CRASH)},
                {HA_LINT_spot_members, SPOT},
                {HA_LINT_recreated_replicas, ROLLOUTS},
                {HA_LINT_short_liveness, ANY},
                {HA_LINT_webhook_circle, ANY},
                {HA_LINT_single_replica, ANY},
                {HA_LINT_single_member, ANY},
                {HA_LINT_temporary_data, ANY},
                {HA_LINT_quorum_zone, ZONES},
                {HA_LINT_pinned_zone, ZONES},
                {HA_LINT_zone_blind_copies, ZONES},
                {HA_LINT_no_selector, ZONES},
                {HA_LINT_wrong_selector, ZONES},
                {HA_LINT_wrong_key, ZONES},
                {HA_LINT_shared_zone, ZONES},
                {HA_LINT_quorum_budget, HA_FM_BIT(NODE_DRAIN)},
                {HA_LINT_no_budget, HA_FM_BIT(NODE_DRAIN)},
                {HA_LINT_no_probe, ROLLOUTS | HA_FM_BIT(NODE_DRAIN)},
                {HA_LINT_short_pre_stop, ROLLOUTS},
                {HA_LINT_no_failsafe, HA_FM_BIT(HOSTCP_OUTAGE)},
                {HA_LINT_no_requests, HA_FM_BIT(NODE_PRESSURE)},
                {HA_LINT_no_priority, HA_FM_BIT(POD_PREEMPTION)},
                {HA_LINT_node_local_data, HA_FM_BIT(HARDWARE_LOSS)}};

static bool is_untried(const struct ha_step *step)
{
    return step->state == HA_STEP_UNTRIED && step->finding != NULL;
}

static const struct ha_step *find_against(const struct ha_path *path, uint32_t cause)
{
    for (size_t i = 0; i < sizeof(remedies) / sizeof(*remedies); i++) {
        for (const struct ha_step *step = path->first;
             step != NULL && (remedies[i].causes >> cause & 1) != 0;
             step = step->next) {
            if (is_untried(step) && step->service == NULL &&
                step->finding->rule == &ha_lint_rules[remedies[i].rule]) {
                return step;
            }
        }
    }
    return NULL;
}

const struct ha_step *ha_advice_first_untried(const struct ha_advice *a)
{
    const struct ha_advice_row *start = &a->row[a->start];
    const struct sim_service_result *s = ha_focus(&start->finding);
    const struct ha_step *first = NULL;

    for (uint32_t i = 0; i < s->n_causes && first == NULL && !start->is_unreachable;
         i++) {
        if (s->cause[i].cause < HA_N_FMS && s->cause[i].unavailability.value > 0 &&
            !ha_cause_is_shared(s->cause[i].name)) {
            first = find_against(&a->path, s->cause[i].cause);
        }
    }
    if (first != NULL) {
        return first;
    }
    for (const struct ha_step *step = a->path.first; step != NULL; step = step->next) {
        if (is_untried(step) &&
            step->finding->rule->severity >
                (first != NULL ? first->finding->rule->severity : HA_SEVERITY_NOTE)) {
            first = step;
        }
    }
    return first;
}

void ha_advice_list_untried(struct ha_advice *a)
{
    const struct ha_target *today = a->row[a->today].finding.target;
    struct ha_variant fixed = ha_variant_of(&today->request);
    struct ha_design design;
    struct sim_err ignored;

    fixed.request.original = &today->design;
    if (a->path.first == NULL || ha_variant_read(&fixed, &design, &ignored) != 0) {
        return;
    }
    const struct ha_free_fixes fixes =
        ha_variant_fix(&fixed, &a->arena, &design, ha_path_harm(&a->path));
    const char *const *set;

    ha_design_release(&design);
    a->path.untried_rules = (struct ha_words){fixes.n, fixes.rule};
    for (uint32_t i = 0, n = ha_variant_settings(&fixed, &set); i < n; i++) {
        ha_words_add(&a->path.untried_settings, &a->arena, set[i]);
    }
}
