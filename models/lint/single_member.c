/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The chart deploys one member unless the values say otherwise. A control plane with
 * one replica is a finding of single-replica, whose fix adds members, too. */
#include "models/lint/lint.h"

void ha_lint_single_member(struct ha_lint *lint)
{
    const struct ha_vcluster *vc = &lint->design->vcluster;

    if (vc->etcd->replicas == 1 && vc->cp->replicas > 1) {
        ha_lint_add(lint, vc->etcd->keys.replicas,
                    "%u control-plane replicas depend on one etcd member: when it is "
                    "lost, all of them stop",
                    vc->cp->replicas);
        ha_lint_fix(lint, "%s=3", vc->etcd->keys.replicas);
    }
}
