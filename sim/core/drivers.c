/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reports the progress of a study. */
#include "sim/core/drivers.h"

#include <math.h>

#include "sim/clock.h"

/* Before that, the spread rests on so little that the time left can be ten times
 * off. */
#define FORECAST_AFTER_S 1.0

void sim_study_report(const struct sim_study *study, double done,
                      struct sim_estimate down, double years)
{
    if (study->progress == NULL) {
        return;
    }
    const double spent_s = sim_clock_s() - study->began_s;

    if (study->max_time_s > 0.0) {
        done = fmax(done, spent_s / study->max_time_s);
    }
    done = fmin(done, 1.0);
    const struct sim_progress progress = {
        .fraction_done = done,
        .simulated_years = years,
        .unavailability = down.value,
        .relative_half_width = sim_estimate_relative_half_width(down),
        .eta_s = done > 0.0 && spent_s >= FORECAST_AFTER_S
                     ? spent_s * (1.0 / done - 1.0)
                     : -1.0,
    };
    study->progress(&progress, study->progress_context);
}
