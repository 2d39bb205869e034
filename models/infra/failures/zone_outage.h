/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the failure modes of zones have in common. */
#ifndef HA_ZONE_OUTAGE_H
#define HA_ZONE_OUTAGE_H

#include "models/infra/failure.h"

/* Makes the choice streams of each zone. The caller has set fm->hit_p. */
void ha_zone_outage_plan(struct ha_fm_plan *fm, struct ha_builder *b,
                         const struct ha_infra_spec *spec, enum ha_fm which);

/* Returns true with that probability. A certain outcome takes no draw. */
bool ha_zone_outage_draw(struct ha_infra *w, uint32_t stream, double probability);

/* The whole zone fails with probability whole_p, and otherwise each machine with hit_p.
 * Disks fail with their machines. */
void ha_zone_outage_strike(struct ha_infra *w, uint32_t zone, enum ha_fm which);

/* Clears the mode's fault bit on every machine and disk of the zone. */
void ha_zone_outage_heal(struct ha_infra *w, uint32_t zone, enum ha_fm which);

/* A zone loses its network, or gets it back (zone_partition.c). */
void ha_zone_cut(struct ha_infra *w, uint32_t zone, enum ha_fm which);
void ha_zone_connect(struct ha_infra *w, uint32_t zone, enum ha_fm which);

#endif
