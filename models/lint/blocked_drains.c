/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A budget without values expects no pods, so Kubernetes allows no disruption
 * (models/kube/pdb.c). */
#include "models/kube/kube_plan.h"
#include "models/lint/budgets.h"

void ha_lint_blocked_drains(struct ha_lint *lint)
{
    const struct ha_vcluster *vc = &lint->design->vcluster;
    const bool is_empty =
        vc->pdb->min_available == NULL && vc->pdb->max_unavailable == NULL;
    const double drains =
        vc->cp->replicas *
        ha_catalog_rate_per_year(&lint->design->catalog, HA_PARAM_NODE_DRAIN_RATE);

    if (vc->pdb->is_enabled && ha_budget_allows(vc->pdb, vc->cp->replicas) == 0) {
        ha_lint_add(lint,
                    vc->pdb->min_available != NULL     ? HA_LINT_PDB ".minAvailable"
                    : vc->pdb->max_unavailable != NULL ? HA_LINT_PDB ".maxUnavailable"
                                                       : HA_LINT_PDB ".enabled",
                    "this PodDisruptionBudget %s, so it refuses every eviction: %.0f "
                    "drains of nodes a year hang until somebody deletes the pods",
                    is_empty ? "has no values" : "needs all replicas", drains);
        ha_lint_fix_budget(lint);
    }
}
