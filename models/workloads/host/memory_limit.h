/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How much memory the pods of a virtual cluster use, and what its limit does. */
#ifndef HA_MEMORY_LIMIT_H
#define HA_MEMORY_LIMIT_H

#include "models/design/design.h"

/* Share of the hours in which the peak of a pod of this workload is above `bytes`. */
double ha_memory_above(const struct ha_workload *load, int64_t bytes);

/* OOM kills of each pod that pod.crash.rate and etcd.crash.rate do not include. */
double ha_oom_kills_per_year(const struct ha_workload *load);

#endif
