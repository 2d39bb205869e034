/* SPDX-License-Identifier: GPL-3.0-or-later */
/* SQLite cannot have several replicas, so the fix is embedded etcd with three. */
#include "models/lint/lint.h"

#define STORE    "controlPlane.backingStore"
#define REPLICAS "highAvailability.replicas"

void ha_lint_single_replica(struct ha_lint *lint)
{
    const struct ha_vcluster *vc = &lint->design->vcluster;

    if (vc->cp->replicas != 1) {
        return;
    }
    ha_lint_add(lint, "controlPlane.statefulSet." REPLICAS,
                "the control plane has one replica: the API stops whenever this pod "
                "restarts or its node is lost");
    if (vc->store->is_in_replica && !vc->store->is_etcd) {
        if (!ha_yaml_is_null(
                ha_yaml_at(lint->design->user_values, STORE ".database.embedded"))) {
            ha_lint_fix(lint, STORE ".database.embedded.enabled=false");
        }
        ha_lint_fix(lint, STORE ".etcd.embedded.enabled=true");
    }
    ha_lint_fix(lint, "controlPlane.statefulSet." REPLICAS "=3");
    if (vc->etcd->replicas == 1) {
        ha_lint_fix(lint, STORE ".etcd.deploy.statefulSet." REPLICAS "=3");
    }
}
