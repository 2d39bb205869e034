/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Refuses pods that a LimitRange of their namespace would not admit. */
#ifndef HA_LIMIT_RANGES_H
#define HA_LIMIT_RANGES_H

#include "models/design/design.h"

/* The design must have its workloads and services. Pods that the judged service does
 * not need get only a warning. Errors: SIM_ERR_INPUT, at the broken bound. */
int ha_limit_ranges_check(struct ha_design *design, struct sim_err *err);

/* Fails likewise if the pods of this workload are rejected, whoever needs them. */
int ha_limit_ranges_admit(struct ha_design *design, const struct ha_workload *w,
                          struct sim_err *err);

#endif
