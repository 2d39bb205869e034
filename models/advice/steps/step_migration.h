/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Finds out whether a step needs a migration, which means that it cannot simply be
 * applied to the user's running system.
 *
 * The "path" is the sequence of steps from the user's design to the recommended one.
 */
#ifndef HA_STEP_MIGRATION_H
#define HA_STEP_MIGRATION_H

#include "models/advice/steps/path.h"

/* Returns a sentence that describes the first migration that the step needs, or NULL if
 * it needs none. The running system is the design at the start of the path, so it lacks
 * whatever earlier steps add. */
const char *ha_step_migration(struct sim_arena *arena, const struct ha_path *path,
                              const struct ha_step *step);

/* Returns a callback that rejects harmful fixes, as that of ha_path_harm does. The
 * callback also rejects a fix that needs a migration, unless the path recommends that
 * fix or --survive may need it. */
struct ha_harm ha_path_unwanted(const struct ha_path *path);

/* Appends a sentence to the list for each migration that the step needs, and skips
 * sentences that the list already has. */
void ha_step_list_migrations(struct ha_words *list, struct sim_arena *arena,
                             const struct ha_path *path, const struct ha_step *step);

/* Returns true if the finding is that a quorum's members have no readiness probe. */
bool ha_probe_protects_quorum(const struct ha_design *design,
                              const struct ha_lint_finding *f);

#endif
