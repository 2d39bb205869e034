/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The order of a fleet's `listed` pods, and the source of their random choices. */
#ifndef HA_POD_ORDER_H
#define HA_POD_ORDER_H

#include "models/fleet/fleet.h"

void ha_give_seeds(struct ha_fleet *f);

/* Returns another seed for each n. */
uint64_t ha_vary_seed(uint64_t seed, uint64_t n);

/* The pods that have less choice come first, and then the larger ones. */
void ha_sort_by_size(struct ha_fleet *f);

/* Sorts the pods as they ask for a node, which their seeds decide. */
void ha_sort_by_arrival(struct ha_fleet *f);

/* Pods that are taken in a random order lie all over the memory. So a loop asks the
 * processor for the data of the pod that comes this many places later. */
#define HA_PODS_AHEAD 8
void ha_prefetch_pod(const struct ha_fleet_pod *pod);

#endif
