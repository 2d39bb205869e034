/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Finds out whether an uncertain input, such as a failure rate, changes the
 * recommendation. Both functions fill `sensitivity` in the advice's decision. They may
 * take as long as the advice itself, so call them only for a format that shows it.
 */
#ifndef HA_CHOICE_CHECK_H
#define HA_CHOICE_CHECK_H

#include "models/advice/plan/plan.h"

/* Checks an advice of ha_advise. `runner` must be the one that it was given. */
void ha_check_choice(struct ha_advice *advice, struct ha_runner runner);

/* Checks the advice of a plan. `runner` must be the plan's runner before the search. */
void ha_check_plan_choice(struct ha_plan *plan, struct ha_runner runner);

#endif
