/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds what speaks against a design, whatever its downtime and its price are. */
#ifndef HA_ROW_OBJECTIONS_H
#define HA_ROW_OBJECTIONS_H

#include "models/advice/choice/choice_rule.h"

/* Sets has[k] if objection k applies to the candidate with its fixes. `today` begins at
 * the design of the user's files. */
void ha_find_objections(const struct ha_estimates *e, const struct ha_path *today,
                        const struct ha_candidate *d, bool has[HA_N_OBJECTIONS]);

/* Returns the failure for which a smaller cluster no longer has today's headroom,
 * unless --survive asks for less. */
enum ha_survives ha_lost_headroom(const struct ha_path *today,
                                  const struct ha_waypoint *other);

/* Counts the warnings and errors of one rule. */
uint32_t ha_count_warnings(const struct ha_lint *lint, const struct ha_lint_rule *rule);

#endif
