/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What capacity_search.c shares with capacity_growth.c. */
#ifndef HA_CAPACITY_INTERNAL_H
#define HA_CAPACITY_INTERNAL_H

#include "models/drills/capacity_search.h"

/* The virtual clusters of all designs. */
uint32_t ha_capacity_wanted(const struct ha_capacity_request *request);

typedef bool ha_test_fn(void *context, int32_t x);

/* The first x from `least` to `most` that passes; most + 1 if none does. */
int32_t ha_find_first(ha_test_fn *passes, void *context, int32_t least, int32_t most,
                      double guess);

/* Loads the design of a target again, with more settings. It prints no fault. */
int ha_load_scaled(const struct ha_target *target, struct ha_settings more,
                   struct sim_arena *arena, struct ha_design *design);

#endif
