/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Would the advice choose another design with other failure data? */
#ifndef HA_ADVICE_DOUBT_H
#define HA_ADVICE_DOUBT_H

#include "models/advice/advice.h"

/* Fills the doubt of an advice that has chosen a design. */
void ha_advice_find_doubt(struct ha_advice *advice);

/* Returns the design that the rule chooses if the downtime of each design is multiplied
 * by its factor (advice_choice.c). */
uint32_t ha_advice_choice_at(struct ha_advice *advice, const double *factor);

#endif
