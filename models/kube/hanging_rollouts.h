/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Tells a Deployment's rollout that hangs from one that is under way (rollouts.c). */
#ifndef HA_HANGING_ROLLOUTS_H
#define HA_HANGING_ROLLOUTS_H

#include "models/kube/kube_plan.h"

/* Returns true for a new pod that fits on no node, and so holds up a rollout. In a
 * drill, only a rollout that has stopped no old pod counts: any other is unfinished. */
bool ha_rollout_hangs_on(const struct ha_kube *k, uint32_t pod);

/* Returns the number of pods that the workload runs if nothing is broken. While a
 * rollout hangs, the pods that it or a drain has stopped are not replaced. A drill
 * always expects all replicas. */
uint32_t ha_rollout_n_kept(const struct ha_kube *k,
                           const struct ha_kube_workload *load);

#endif
