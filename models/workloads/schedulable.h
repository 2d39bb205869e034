/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Checks that the pods of a design fit on the cluster. */
#ifndef HA_SCHEDULABLE_H
#define HA_SCHEDULABLE_H

#include "models/workloads/workload_world.h"

/* Places all pods of the design on the empty cluster, as the scheduler would. Errors:
 * SIM_ERR_INPUT if a pod fits on no node, with the position of `replicas` in the file
 * and the scheduler's reason. */
int ha_world_check_schedulable(struct sim_arena *arena,
                               const struct ha_world_plan *plan, struct sim_err *err);

#endif
