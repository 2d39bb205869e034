/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * With up to three replicas, the default maxUnavailable of 25 % rounds down to 0: no
 * old pod goes before a new one is Ready. If required anti-affinity leaves no node for
 * that one, nothing moves. A rule with matchLabelKeys can tell old pods from new ones.
 */
#include "models/lint/lint_pods.h"
#include "models/lint/seating.h"

static bool tells_versions_apart(const struct ha_lint_pods *pods)
{
    const struct ha_yaml *terms = ha_yaml_at(pods->spec, HA_LINT_APART);

    for (uint32_t i = 0; i < ha_yaml_count(terms); i++) {
        if (ha_yaml_count(ha_yaml_get(terms->item[i], "matchLabelKeys")) > 0) {
            return true;
        }
    }
    return false;
}

static void check(struct ha_lint *lint, const struct ha_lint_pods *pods)
{
    const struct ha_workload *w = pods->workload;

    if (pods->form != HA_LINT_MANIFEST || w->is_statefulset || !w->has_strategy ||
        w->is_recreated || w->max_unavailable > 0 || tells_versions_apart(pods) ||
        !ha_seating_repels_more(lint->seating, w)) {
        return;
    }
    ha_lint_add(lint, HA_LINT_TEXT(lint, "%s.spec.strategy", pods->path),
                "roll-outs of %s hang: no old pod may stop before a new one is Ready, "
                "and anti-affinity leaves no node for that one",
                pods->title);
    ha_lint_fix(lint, "%s.spec.strategy.rollingUpdate.maxUnavailable=1", pods->path);
}

void ha_lint_stuck_rollout(struct ha_lint *lint)
{
    ha_lint_each(lint, check);
}
