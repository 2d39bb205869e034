/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A majority of 4 is 3, so 4 members tolerate one loss, as 3 do; and there is one more
 * member that can fail. etcd advises at most 7 members. */
#include "models/lint/lint.h"

void ha_lint_even_members(struct ha_lint *lint)
{
    uint32_t spare = 0;
    const struct ha_program *quorum = ha_lint_quorum(lint->design, &spare);

    if (quorum == NULL || quorum->workload->replicas % 2 != 0) {
        return;
    }
    const uint32_t n = quorum->workload->replicas;
    const char *path = quorum->workload->keys.replicas;

    ha_lint_add(lint, path, "%u %s members tolerate the loss of %u, as %u would do", n,
                quorum->name, spare, n - 1);
    ha_lint_fix(lint, "%s=%u", path, n < 6 ? n + 1 : n - 1);
}
