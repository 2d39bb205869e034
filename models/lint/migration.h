/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Whether a system that runs can take a change as it is. Each function returns NULL if
 * it can, and else one sentence on what to do. */
#ifndef HA_MIGRATION_H
#define HA_MIGRATION_H

#include "models/lint/lint.h"

/* For the fix of a finding. `running` is the design as the user's files have it. */
const char *ha_migration_of(struct sim_arena *arena, const struct ha_design *running,
                            const struct ha_lint_finding *f);

/* For the change to another design, which may come from other files. */
const char *ha_migration_between(struct sim_arena *arena,
                                 const struct ha_design *running,
                                 const struct ha_design *next);

#endif
