/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How full may the nodes of a cluster be, if its load is unknown? */
#ifndef HA_MOST_USAGE_H
#define HA_MOST_USAGE_H

#include "models/capacity/search/size_trial.h"

/* Fills s->out->most_usage. `today` is the trial of today's nodes. */
void ha_find_most_usage(struct ha_size_search *s, const struct ha_size_trial *today);

#endif
