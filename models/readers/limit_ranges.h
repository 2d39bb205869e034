/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Refuses pods that a LimitRange of their namespace would not admit. */
#ifndef HA_LIMIT_RANGES_H
#define HA_LIMIT_RANGES_H

#include "models/design/design.h"

/* The design must have its workloads. Errors: SIM_ERR_INPUT, at the broken bound. */
int ha_limit_ranges_check(struct ha_design *design, struct sim_err *err);

#endif
