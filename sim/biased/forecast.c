/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * How long a run will still take.
 *
 * A checkpoint tells how many more visits are needed, but not what they cost: the plan
 * is tuned anew, and a visit may then take three times as long. So the time left is
 * measured again within each round, from the batches that are done.
 *
 * The number of visits is an estimate too. When a rare heavy score widens the interval,
 * the run needs a further round, and the time left goes up.
 */
#include "sim/biased/forecast.h"

#include <math.h>

#include "sim/biased/biased_internal.h"
#include "sim/clock.h"
#include "sim/core/drivers.h"

#define LEAST_BATCHES 3    /* fewer do not show the speed of a round */
#define EVERY_S       0.05 /* least time between two reports within a round */

void sim_bias_forecast_checkpoint(struct sim_bias_forecast *forecast,
                                  const struct sim_bias_batch *batch, uint32_t n,
                                  struct sim_bias_outlook outlook)
{
    const struct sim_study *study = forecast->study;
    /* Histories that start new come last, and nothing tells their cost. */
    const bool is_known = outlook.all > 0.0 && !study->first_year;
    double down_s = 0.0;
    double time_s = 0.0;

    for (uint32_t i = 0; i < n; i++) {
        down_s += batch[i].tally->service[study->focus].sums.down_s;
        time_s += batch[i].tally->time_s;
    }
    const double u = time_s > 0.0 ? down_s / time_s : 0.0;

    forecast->down = (struct sim_estimate){u, u, u * (1.0 + outlook.half_width), true};
    forecast->years = time_s / forecast->year_s;
    forecast->rounds = is_known && outlook.next > 1.0
                           ? (outlook.all - 1.0) / (outlook.next - 1.0)
                           : 0.0;
    forecast->began_s = forecast->shown_s = sim_clock_s();
    sim_study_report(study, is_known ? 1.0 / outlook.all : 0.0, forecast->down,
                     forecast->years);
}

/* Batches end in waves, with one batch from each thread. */
double sim_bias_forecast_left(const struct sim_bias_forecast *forecast, uint32_t n_done,
                              uint32_t n)
{
    const double jobs = fmax(forecast->study->jobs, 1.0);
    const double part = ceil(n_done / jobs) / ceil(n / jobs);

    return n_done >= LEAST_BATCHES ? forecast->rounds / part - 1.0 : -1.0;
}

void sim_bias_forecast_batches(struct sim_bias_forecast *forecast, uint32_t n_done,
                               uint32_t n)
{
    const double left = sim_bias_forecast_left(forecast, n_done, n);
    const double now_s = sim_clock_s();

    if (left < 0.0 || now_s - forecast->shown_s < EVERY_S) {
        return;
    }
    const double spent_s = now_s - forecast->study->began_s;
    const double left_s = left * (now_s - forecast->began_s);

    forecast->shown_s = now_s;
    sim_study_report(forecast->study, spent_s / (spent_s + left_s), forecast->down,
                     forecast->years);
}
