/* SPDX-License-Identifier: GPL-3.0-or-later */
/* With a volume, the chart makes a StatefulSet instead of a Deployment. When a node is
 * lost, its pod comes back only after somebody deletes it, and only in the zone of its
 * volume. */
#include "models/lint/lint.h"

#define KEPT "controlPlane.statefulSet.persistence"

void ha_lint_needless_volume(struct ha_lint *lint)
{
    const struct ha_vcluster *vc = &lint->design->vcluster;

    if (vc->store->is_in_replica || !vc->cp->has_volume) {
        return;
    }
    ha_lint_add(
        lint, KEPT ".volumeClaim.enabled",
        "with %s, these volumes hold no data, but a pod can restart only in the "
        "zone of its volume",
        vc->store->title);
    ha_lint_fix(lint, KEPT ".volumeClaim.enabled=auto");
    if (!ha_yaml_is_null(
            ha_yaml_at(lint->design->user_values, KEPT ".volumeClaimTemplates"))) {
        ha_lint_fix(lint, KEPT ".volumeClaimTemplates=null");
    }
}
