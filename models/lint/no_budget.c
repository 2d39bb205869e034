/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "models/lint/budgets.h"

#include "models/readers/chart/chart_version.h"

#define FIRST_CHART_WITH_BUDGET 31

void ha_lint_fix_budget(struct ha_lint *lint)
{
    const struct ha_yaml *pdb = ha_yaml_at(lint->design->user_values, HA_LINT_PDB);

    if (!lint->design->vcluster.pdb->is_enabled) {
        ha_lint_fix(lint, HA_LINT_PDB ".enabled=true");
    }
    if (!ha_yaml_is_null(ha_yaml_get(pdb, "minAvailable"))) {
        ha_lint_fix(lint, HA_LINT_PDB ".minAvailable=null");
    }
    ha_lint_fix(lint, HA_LINT_PDB ".maxUnavailable=1");
}

void ha_lint_no_budget(struct ha_lint *lint)
{
    const struct ha_vcluster *vc = &lint->design->vcluster;
    const bool has_key =
        HA_CHART_MINOR(lint->design->chart_version) >= FIRST_CHART_WITH_BUDGET;

    if (vc->cp->replicas <= 1 || vc->pdb->is_enabled) {
        return;
    }
    ha_lint_add(
        lint, HA_LINT_PDB ".enabled",
        "no PodDisruptionBudget protects the control plane: drains may stop all "
        "its pods at the same time%s",
        has_key ? ""
                : "; the chart can make one from 0.31 on: upgrade, or apply your own");
    if (has_key) {
        ha_lint_fix_budget(lint);
    }
}
