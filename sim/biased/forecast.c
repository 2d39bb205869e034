/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * How long a run will still take.
 *
 * A checkpoint tells how many more visits are needed, but not what they cost: the plan
 * is tuned anew, and a visit may then take three times as long. So the time left is
 * measured again within each round, from the batches that are done.
 *
 * The number of visits is an estimate too. One heavy score can call for a further
 * round, and a better plan can save one. Near the end, either changes the time left
 * many times over. So it is a range, unless the study has a fixed length.
 */
#include "sim/biased/forecast.h"

#include <math.h>

#include "sim/biased/biased_internal.h"
#include "sim/clock.h"
#include "sim/core/drivers.h"

#define LEAST_BATCHES 3    /* fewer do not show the speed of a round */
#define FEWER         0.5  /* of the visits that a checkpoint asks for may suffice */
#define MORE          1.5  /* may be needed */
#define EVERY_S       0.05 /* least time between two reports within a round */

void sim_bias_forecast_checkpoint(struct sim_bias_forecast *forecast,
                                  const struct sim_bias_batch *batch, uint32_t n,
                                  struct sim_bias_outlook outlook)
{
    const struct sim_study *study = forecast->study;
    /* Histories that start new come last, and nothing tells their cost. */
    const bool is_known = outlook.all > 0.0 && !study->first_year;
    const bool has_next = is_known && outlook.next > 1.0;
    const bool is_open = has_next && !(study->years > 0.0);
    const double least =
        is_open ? fmax(FEWER * outlook.all, outlook.next) : outlook.all;
    const double most = is_open ? MORE * outlook.all : outlook.all;
    double down_s = 0.0;
    double time_s = 0.0;

    for (uint32_t i = 0; i < n; i++) {
        down_s += batch[i].tally->service[study->focus].sums.down_s;
        time_s += batch[i].tally->time_s;
    }
    const double u = time_s > 0.0 ? down_s / time_s : 0.0;

    forecast->down = (struct sim_estimate){u, u, u * (1.0 + outlook.half_width), true};
    forecast->years = time_s / forecast->year_s;
    forecast->least_rounds = has_next ? (least - 1.0) / (outlook.next - 1.0) : 0.0;
    forecast->most_rounds = has_next ? (most - 1.0) / (outlook.next - 1.0) : 0.0;
    forecast->began_s = forecast->shown_s = sim_clock_s();
    sim_study_report(study,
                     is_known ? (struct sim_done){1.0 / most, 1.0 / least}
                              : (struct sim_done){0},
                     forecast->down, forecast->years);
}

/* Batches end in waves, with one batch from each thread. */
double sim_bias_forecast_left(const struct sim_bias_forecast *forecast, double rounds,
                              uint32_t n_done, uint32_t n)
{
    const double jobs = fmax(forecast->study->jobs, 1.0);
    const double part = ceil(n_done / jobs) / ceil(n / jobs);

    return n_done >= LEAST_BATCHES ? rounds / part - 1.0 : -1.0;
}

void sim_bias_forecast_batches(struct sim_bias_forecast *forecast, uint32_t n_done,
                               uint32_t n)
{
    const double least =
        sim_bias_forecast_left(forecast, forecast->least_rounds, n_done, n);
    const double most =
        sim_bias_forecast_left(forecast, forecast->most_rounds, n_done, n);
    const double now_s = sim_clock_s();

    if (least < 0.0 || now_s - forecast->shown_s < EVERY_S) {
        return;
    }
    const double spent_s = now_s - forecast->study->began_s;
    const double round_s = now_s - forecast->began_s;
    const struct sim_done done = {spent_s / (spent_s + most * round_s),
                                  spent_s / (spent_s + least * round_s)};

    forecast->shown_s = now_s;
    sim_study_report(forecast->study, done, forecast->down, forecast->years);
}
