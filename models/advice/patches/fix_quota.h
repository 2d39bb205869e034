/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A vCluster shares one ResourceQuota with its tenant's pods. These functions raise
 * that quota by what a patch adds, so that the tenant keeps its share.
 */
#ifndef HA_FIX_QUOTA_H
#define HA_FIX_QUOTA_H

#include "models/lint/lint.h"
#include "models/readers/load.h"

/* Checks whether the fix of finding number `at` needs a higher quota limit that only
 * the user may raise. The patch's earlier fixes are applied first. Returns the reason
 * as a clause to print after "because", or NULL if no such limit is in the way. */
struct ha_hinted ha_fix_lacks_quota(const struct ha_lint *lint,
                                    const struct ha_design_request *request,
                                    uint32_t at);

/* Appends a finding whose fix raises each quota limit by the amount that the patch's
 * other fixes add. */
void ha_fixes_raise_quota(struct ha_lint *lint,
                          const struct ha_design_request *request);

/* Removes the finding that ha_fixes_raise_quota has appended, if there is one. */
void ha_fixes_forget_quota(struct ha_lint *lint);

#endif
