/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "models/lint/lint_budgets.h"

static void check(struct ha_lint *lint, const struct ha_lint_pods *pods)
{
    const struct ha_lint_budget budget = ha_lint_budget_of(lint, pods);
    const uint32_t n = pods->workload->replicas;

    if (budget.pdb != NULL && pods->spare > 0 && budget.allowed > pods->spare) {
        ha_lint_add(lint, budget.value,
                    "this PodDisruptionBudget lets drains stop %u of %u %s members at "
                    "the same time: the quorum is then lost",
                    budget.allowed < n ? budget.allowed : n, n, pods->quorum->name);
        ha_lint_fix_budget(lint, budget.path, budget.n_pods);
    }
}

void ha_lint_quorum_budget(struct ha_lint *lint)
{
    ha_lint_each(lint, check);
}
