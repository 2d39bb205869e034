/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Which pods a placement rule selects, for those who reason about rules without placing
 * a pod. */
#ifndef HA_MATCHES_H
#define HA_MATCHES_H

#include "models/scheduler/scheduler.h"

/* Does a term select this pod, by its namespace and its labels? The term must belong to
 * a pod of the scheduler. */
bool ha_sched_term_selects(const struct ha_sched *sched,
                           const struct ha_affinity_term *term, uint32_t pod);

#endif
