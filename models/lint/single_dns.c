/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "models/lint/lint.h"

#define REPLICAS "controlPlane.coredns.deployment.replicas"

void ha_lint_single_dns(struct ha_lint *lint)
{
    if (lint->design->vcluster.coredns->replicas == 1) {
        ha_lint_add(lint, REPLICAS,
                    "one CoreDNS pod: names do not resolve while it restarts or moves "
                    "to another node");
        ha_lint_fix(lint, REPLICAS "=2");
    }
}
