/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the drills decide if the user's run is too short to rank the designs. */
#ifndef HA_SHORT_RUNS_H
#define HA_SHORT_RUNS_H

#include "models/advice/choice/choice_rule.h"

/* Raises the shortfall of each design that tolerates no failure, unless the run shows
 * that no rival which tolerates one halves its downtime. */
void ha_doubt_single_points(struct ha_contest *c);

#endif
