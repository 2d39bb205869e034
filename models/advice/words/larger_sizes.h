/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Explains a comparison in which a larger size is worse than a smaller one. */
#ifndef HA_LARGER_SIZES_H
#define HA_LARGER_SIZES_H

#include "models/advice/words/decision_summary.h"

/* Returns sentences for the label Why, or NULL if no larger size is worse, or would be
 * without a fix of its own. The summary must have its final rows. */
const char *ha_larger_size_words(const struct ha_decision *d,
                                 const struct ha_summary *s);

/* Says what happens to a row whose spread counts a failed zone, and what helps. The
 * words begin in the middle of a sentence. */
const char *ha_failed_zone_words(const struct ha_advice_row *row);

#endif
