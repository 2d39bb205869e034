/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Values that cannot change once a system runs, although the model does not read
 * them. */
#ifndef HA_FIXED_VALUES_H
#define HA_FIXED_VALUES_H

#include "models/design/design.h"

/* Does the API server see other claim templates in `b` than in `a`? Each workload
 * belongs to the design before it. */
bool ha_claim_templates_differ(const struct ha_design *running,
                               const struct ha_workload *a,
                               const struct ha_design *next,
                               const struct ha_workload *b);

/* Returns the path of a changed value that vCluster refuses to change; or NULL. The
 * store is not among them: migration.c has its own sentences for that. */
const char *ha_changed_fixed_value(const struct ha_design *running,
                                   const struct ha_design *next);

#endif
