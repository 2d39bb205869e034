/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How often a design loses its quorum, as an estimate and as the table prints it. */
#ifndef HA_QUORUM_FIGURES_H
#define HA_QUORUM_FIGURES_H

#include <stdint.h>

#include "sim/result.h"

/* The failure rates are too uncertain to tell longer times between losses apart. */
#define HA_MOST_QUORUM_YEARS 1000.0

/* A rate is printed only if the ends of its interval are within this factor. */
#define HA_MOST_SPAN 10.0

struct ha_quorum_figures {
    /* These are 0 unless the service needs exactly one quorum. */
    uint32_t n_members, n_may_lose;
    struct sim_estimate losses_per_year; /* known only if sizes are compared */
    /* The years between two losses, rounded as they are printed; or 0 without an
     * estimate. With `is_bound`, the true figure is at least that. */
    double years;
    bool is_bound;
};

/* Rounds the years between two losses as they are printed. `rounded` is round, floor or
 * ceil. */
double ha_quorum_years(double years, double (*rounded)(double));

/* Returns true if both have an estimate, and the two intervals lie apart. */
bool ha_quorum_figures_differ(const struct ha_quorum_figures *a,
                              const struct ha_quorum_figures *b);

#endif
