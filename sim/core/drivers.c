/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reports the progress of a study. */
#include "sim/core/drivers.h"

#include <math.h>

#include "sim/clock.h"

/* Before that, the spread rests on so little that the time left can be ten times
 * off. */
#define FORECAST_AFTER_S 1.0

void sim_study_report(const struct sim_study *study, struct sim_done done,
                      struct sim_estimate down, double years)
{
    if (study->progress == NULL) {
        return;
    }
    const double spent_s = sim_clock_s() - study->began_s;
    const double of_limit = study->max_time_s > 0.0 ? spent_s / study->max_time_s : 0.0;
    const double least = fmin(fmax(done.least, of_limit), 1.0);
    const double most = fmin(fmax(done.most, of_limit), 1.0);
    const bool is_known = least > 0.0 && spent_s >= FORECAST_AFTER_S;
    const struct sim_progress progress = {
        .fraction_done = sqrt(least * most),
        .simulated_years = years,
        .unavailability = down.value,
        .relative_half_width = sim_estimate_relative_half_width(down),
        .eta_s = is_known ? spent_s / most - spent_s : -1.0,
        .more_s = is_known ? spent_s / least - spent_s / most : 0.0,
    };
    study->progress(&progress, study->progress_context);
}
