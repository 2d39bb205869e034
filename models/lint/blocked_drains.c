/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A budget without values expects no pods, so Kubernetes allows no disruption
 * (models/kube/pdb.c). */
#include "models/lint/lint_budgets.h"

static void check(struct ha_lint *lint, const struct ha_lint_pods *pods)
{
    const struct ha_lint_budget budget = ha_lint_budget_of(lint, pods);

    if (budget.pdb == NULL || !budget.is_first || budget.allowed > 0) {
        return;
    }
    const bool is_empty =
        budget.pdb->min_available == NULL && budget.pdb->max_unavailable == NULL;
    const double drains =
        budget.n_pods *
        ha_catalog_rate_per_year(&lint->design->catalog, HA_PARAM_NODE_DRAIN_RATE);

    ha_lint_add(lint, budget.value,
                "this PodDisruptionBudget %s, so it refuses every eviction: %.0f "
                "drains of nodes a year hang until somebody deletes the pods",
                is_empty ? "has no values" : "needs all replicas", drains);
    ha_lint_fix_budget(lint, budget.path);
}

void ha_lint_blocked_drains(struct ha_lint *lint)
{
    ha_lint_each(lint, check);
}
