/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The check that stands before every diff, patch and edit. */
#ifndef HA_FIX_CHECK_H
#define HA_FIX_CHECK_H

#include "models/lint/lint.h"
#include "models/readers/load.h"

/*
 * Loads the design that the fixes leave behind. It must start, and their findings must
 * be gone. A fix for which that does not hold gets `left_out`, and so is in no patch.
 * The others get the `migration` that the running system needs.
 *
 * `lint->design` is the design of `request`, before all fixes.
 */
void ha_fixes_check(struct ha_lint *lint, const struct ha_design_request *request);

#endif
