/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Only embedded etcd runs in pods that the budget covers. The chart has no budget for
 * the pods of deployed etcd. */
#include "models/kube/kube_plan.h"
#include "models/lint/budgets.h"

void ha_lint_quorum_budget(struct ha_lint *lint)
{
    const struct ha_vcluster *vc = &lint->design->vcluster;
    const uint32_t n = vc->cp->replicas;
    const uint32_t allowed = vc->pdb->is_enabled ? ha_budget_allows(vc->pdb, n) : 0;
    uint32_t spare = 0;
    const struct ha_program *quorum = ha_lint_quorum(lint->design, &spare);

    if (quorum != NULL && quorum->workload == vc->cp && spare > 0 && allowed > spare) {
        ha_lint_add(lint,
                    vc->pdb->min_available != NULL ? HA_LINT_PDB ".minAvailable"
                                                   : HA_LINT_PDB ".maxUnavailable",
                    "this PodDisruptionBudget lets drains stop %u of %u etcd members "
                    "at the same time: the API then stops",
                    allowed, n);
        ha_lint_fix_budget(lint);
    }
}
