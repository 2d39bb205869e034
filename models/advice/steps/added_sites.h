/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Whether a design needs a site that the user does not have. */
#ifndef HA_ADDED_SITES_H
#define HA_ADDED_SITES_H

#include "models/analysis/target.h"

/* Returns true if `to` has more sites than `from`. A site is a zone outside a cloud. */
bool ha_adds_site(const struct ha_design *from, const struct ha_design *to);

/* Returns true if `to` adds a site whose price is unknown. A further region outside a
 * cloud counts too. */
bool ha_adds_unpriced_site(const struct ha_target *from, const struct ha_target *to);

#endif
