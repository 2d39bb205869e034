/* SPDX-License-Identifier: GPL-3.0-or-later */
/* By how much do two designs differ in the downtime of the judged service? */
#ifndef HA_DIFFERENCE_H
#define HA_DIFFERENCE_H

#include "models/analysis/quantities.h"
#include "sim/compare.h"

/* Fills b minus a. Results of plain simulation are compared in pairs of histories. In
 * other results, the causes that stop both designs alike cancel. */
void ha_compare(const struct ha_finding *a, const struct ha_finding *b,
                struct sim_comparison *found);

#endif
