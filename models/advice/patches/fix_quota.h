/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Keeps the tenant's share of a vCluster's quota when a patch needs more of it. */
#ifndef HA_FIX_QUOTA_H
#define HA_FIX_QUOTA_H

#include "models/lint/lint.h"
#include "models/readers/load.h"

/* If the fix of finding `at`, after the patched ones before it, needs more of a limit
 * that only the user may raise: the reason, which continues "because". Else NULL. */
const char *ha_fix_lacks_quota(const struct ha_lint *lint,
                               const struct ha_design_request *request, uint32_t at);

/* Adds a last finding, which raises each limit by what the patched fixes add. */
void ha_fixes_raise_quota(struct ha_lint *lint,
                          const struct ha_design_request *request);

/* Removes that finding, if there is one. */
void ha_fixes_forget_quota(struct ha_lint *lint);

#endif
