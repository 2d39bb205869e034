/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What an advice can say although it has tried no step. */
#ifndef HA_ADVICE_UNTRIED_H
#define HA_ADVICE_UNTRIED_H

#include "models/advice/advice.h"

/* Fills the untried fixes of the path. */
void ha_advice_list_untried(struct ha_advice *advice);

/* Returns the untried fix for the largest cause, else the gravest one; or NULL. */
const struct ha_step *ha_advice_first_untried(const struct ha_advice *advice);

#endif
