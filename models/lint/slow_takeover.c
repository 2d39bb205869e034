/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The fix has the lease times of the Kubernetes controllers (k8s component-base/config,
 * RecommendedDefaultLeaderElectionConfiguration). */
#include "models/lint/lint.h"

#define LEASE_S 15
#define HA      "controlPlane.statefulSet.highAvailability"

void ha_lint_slow_takeover(struct ha_lint *lint)
{
    const struct ha_vcluster *vc = &lint->design->vcluster;

    if (vc->has_syncer && vc->cp->replicas > 1 && vc->lease.duration_s > LEASE_S) {
        ha_lint_add(lint, HA ".leaseDuration",
                    "when the leader is lost, nothing is synced for at least %.0f s",
                    vc->lease.duration_s);
        ha_lint_fix(lint, HA ".leaseDuration=%d", LEASE_S);
        ha_lint_fix(lint, HA ".renewDeadline=10");
        ha_lint_fix(lint, HA ".retryPeriod=2");
    }
}
