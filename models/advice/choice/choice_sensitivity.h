/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Checks whether another design would win if the failure data were different. */
#ifndef HA_CHOICE_SENSITIVITY_H
#define HA_CHOICE_SENSITIVITY_H

#include "models/advice/choice/choice_rule.h"

/* Returns the index of the design that wins if the downtime of each design i is
 * multiplied by factor[i]. That is `chosen`, unless another design clearly replaces
 * it. */
uint32_t ha_winner_at(const struct ha_estimates *e, const struct ha_contest *contest,
                      uint32_t chosen, const double *factor);

#endif
