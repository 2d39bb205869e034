/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The progress of a run in rounds. It reads the clock, so no estimate may depend on it.
 */
#ifndef SIM_BIASED_FORECAST_H
#define SIM_BIASED_FORECAST_H

#include "sim/study.h"

struct sim_bias_batch;

struct sim_bias_forecast {
    const struct sim_study *study;
    double year_s;
    struct sim_estimate down; /* at the last checkpoint */
    double years;             /* simulated up to it */
    /* Work after it, in lengths of the present round; 0: not known. */
    double least_rounds;
    double most_rounds;
    double began_s; /* the clock at that checkpoint */
    double shown_s; /* the clock at the last report */
};

/* What a checkpoint found. */
struct sim_bias_outlook {
    double half_width; /* relative */
    double all;        /* all work over that done so far; 0: not known */
    double next;       /* work up to the next checkpoint over that done so far */
};

/* Reports a checkpoint of n batches. */
void sim_bias_forecast_checkpoint(struct sim_bias_forecast *forecast,
                                  const struct sim_bias_batch *batch, uint32_t n,
                                  struct sim_bias_outlook outlook);

/* The time left for this many rounds when n_done of the n batches of the first are
 * done, over the time that they took. Negative: not known. */
double sim_bias_forecast_left(const struct sim_bias_forecast *forecast, double rounds,
                              uint32_t n_done, uint32_t n);

/* Reports the time left, unless the last report is recent. */
void sim_bias_forecast_batches(struct sim_bias_forecast *forecast, uint32_t n_done,
                               uint32_t n);

#endif
