/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The designs that an advice adds to those that were asked for. */
#ifndef HA_PROPOSALS_H
#define HA_PROPOSALS_H

#include "models/advice/advice_internal.h"

#define HA_MOST_PROPOSALS 8

/* Appends them to advice->design, each with its simulation. The path has begun, and the
 * designs have their roots. */
void ha_advice_propose(struct ha_advice *a);

/* Fills advice->interim, if the chosen design needs more than a patch. The path must
 * not have turned to that design yet. */
void ha_advice_find_interim(struct ha_advice *a);

/* Would this design meet --survive only by putting two members on one node? The present
 * design may. */
bool ha_advice_crowds(const struct ha_advice *a, const struct ha_advice_design *d);

/* Has it another backing store than the present design? */
bool ha_advice_moves_store(const struct ha_advice *a, const struct ha_advice_design *d);

#endif
