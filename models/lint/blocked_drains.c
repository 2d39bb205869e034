/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A budget without values expects no pods, so Kubernetes allows no disruption. A pod
 * with two budgets is never evicted, whatever they allow (models/kube/pdb.c). */
#include "models/design/object_keys.h"
#include "models/design/syncer.h"
#include "models/lint/lint_budgets.h"

/* The budget for fewer workloads stays; of equal ones, the first. */
static void check_doubles(struct ha_lint *lint, const struct ha_lint_pods *pods)
{
    const struct ha_design *design = lint->design;
    const uint32_t own = UINT32_C(1) << pods->workload->index;
    const struct ha_budget_spec *kept = NULL;

    for (uint32_t i = 0; i < design->n_budgets; i++) {
        const struct ha_budget_spec *b = &design->budget[i];

        if ((b->workloads & own) != 0 &&
            (kept == NULL ||
             __builtin_popcount(b->workloads) < __builtin_popcount(kept->workloads))) {
            kept = b;
        }
    }
    for (uint32_t i = 0; kept != NULL && i < design->n_budgets; i++) {
        const struct ha_budget_spec *b = &design->budget[i];

        if (b == kept || (b->workloads & own) == 0 || b->pdb->object == NULL) {
            continue;
        }
        const char *path =
            HA_LINT_TEXT(lint, "%s.spec.selector",
                         ha_object_key(lint->arena, design->manifests, b->pdb->object));

        ha_lint_add(
            lint, path,
            "this PodDisruptionBudget and %.60s both select the pods of %s, so "
            "every eviction is refused and drains hang: delete this one, or its "
            "selector",
            ha_yaml_text(ha_yaml_at(kept->pdb->object, "metadata.name"),
                         "that of the chart"),
            pods->title);
        ha_lint_fix(lint, "%s=null", path);
    }
}

static void check(struct ha_lint *lint, const struct ha_lint_pods *pods)
{
    const struct ha_lint_budget budget = ha_lint_budget_of(lint, pods);

    if (budget.pdb == NULL || !budget.is_first || budget.allowed > 0) {
        return;
    }
    const char *fault = "needs all replicas";
    const double drains =
        budget.n_pods *
        ha_catalog_rate_per_year(&lint->design->catalog, HA_PARAM_NODE_DRAIN_RATE);

    if (pods->workload->synced_by != NULL &&
        ha_syncer_breaks_budget(lint->design, budget.pdb->object)) {
        fault = "covers pods that a vCluster syncs, and has no whole minAvailable";
    } else if (budget.pdb->min_available == NULL &&
               budget.pdb->max_unavailable == NULL) {
        fault = "has no values";
    }
    ha_lint_add(lint, budget.value,
                "this PodDisruptionBudget %s, so it refuses every eviction: %.0f "
                "drains of nodes a year hang until somebody deletes the pods",
                fault, drains);
    ha_lint_fix_budget(lint, budget.path, budget.n_pods);
}

void ha_lint_blocked_drains(struct ha_lint *lint)
{
    ha_lint_each(lint, check);
    ha_lint_each(lint, check_doubles);
}
