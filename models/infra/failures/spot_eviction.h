/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What single spot evictions and their waves have in common. */
#ifndef HA_SPOT_EVICTION_H
#define HA_SPOT_EVICTION_H

#include "models/infra/failure.h"

/* The share of all evictions that come in waves; below 1. */
double ha_spot_wave_share(const struct ha_infra_spec *spec);

/* Is the node a spot machine that has no notice yet? */
bool ha_spot_can_get_notice(const struct ha_infra *w, uint32_t node);

#endif
