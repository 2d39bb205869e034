/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "models/lint/lint.h"

void ha_lint_single_dns(struct ha_lint *lint)
{
    const struct ha_workload *dns = lint->design->vcluster.coredns;

    if (dns->replicas == 1) {
        ha_lint_add(lint, dns->keys.replicas,
                    "one CoreDNS pod: names do not resolve while it restarts or moves "
                    "to another node");
        ha_lint_fix(lint, "%s=2", dns->keys.replicas);
    }
}
