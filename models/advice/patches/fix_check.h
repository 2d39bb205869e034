/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Decides which fixes may go into a diff, a patch or an edit. */
#ifndef HA_FIX_CHECK_H
#define HA_FIX_CHECK_H

#include "models/lint/lint.h"
#include "models/readers/load.h"

/*
 * Gives each fix that would harm the design its `left_out`, so that no patch has it;
 * fix_check.c lists the reasons. Each fix also gets its `migration` and `assumption`,
 * which a patch writes as comments. If the patch needs more of a vCluster's quota, a
 * last finding raises it.
 *
 * `lint->design` is the design of `request`, before all fixes.
 */
void ha_fixes_check(struct ha_lint *lint, const struct ha_design_request *request);

/* The word of `lint --step` that names a fix; "" for plain settings. */
const char *ha_fix_step_word(const struct ha_lint *lint,
                             const struct ha_lint_finding *f);

/* Is a fix about a workload that the judged service does not need? Then --step finds it
 * only with --service. */
bool ha_fix_is_elsewhere(const struct ha_lint *lint, const struct ha_lint_finding *f);

/* After ha_fixes_check: also leaves out the fixes that harm `whole`, which is the same
 * design with the workloads that it had only as load. Those can grow, too. */
void ha_fixes_check_among(struct ha_lint *lint, const struct ha_design_request *whole);

#endif
