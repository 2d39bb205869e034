/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Which pods of a design lose their place to others. */
#ifndef HA_EVICTIONS_H
#define HA_EVICTIONS_H

#include "models/design/design.h"

/* Probability that a pod of this workload is evicted when its node lacks memory. */
double ha_pressure_p(const struct ha_workload *load);

/* Share of time in which pods of other tenants can preempt it. */
double ha_preempted_share(const struct ha_design *design,
                          const struct ha_workload *load);

#endif
