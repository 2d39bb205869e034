/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Part of the soak: many runs of one question with different seeds, on all cores. */
#ifndef TESTS_SOAK_SERIES_H
#define TESTS_SOAK_SERIES_H

#include <stdbool.h>
#include <stdint.h>

#include "sim/model.h"
#include "sim/result.h"
#include "sim/study.h"

#define SOAK_MAX_RUNS 1000

struct soak_outcome {
    struct sim_estimate u; /* unavailability of service 0 */
    double years;
    double cpu_s;
    double n_events;
    bool is_flagged;
    bool is_partial;
    bool has_failed;
};

struct soak_series {
    const struct sim_model *model;
    enum sim_method method;
    double precision;
    double max_time_s;  /* 0: to the precision */
    bool is_thrifty;    /* as in struct sim_study */
    uint64_t n_skipped; /* seeds before the first one */
    struct soak_outcome outcome[SOAK_MAX_RUNS];
};

/* Calls `play` for items 0 to n - 1, as in sim/threads.h. The environment variable
 * JOBS limits the threads. */
void soak_on_all_cores(void (*play)(void *, unsigned, uint64_t, unsigned),
                       void *context, uint64_t n);

/* Runs n seeds of the series, in order. */
void soak_play(struct soak_series *series, uint64_t n);

/* Continues a series of n_played seeds, until it has n. */
void soak_play_more(struct soak_series *series, uint64_t n_played, uint64_t n);

/* Does the interval contain the true value? */
bool soak_covers(const struct soak_outcome *outcome, double truth);

/* How well the intervals of a series hold. */
struct soak_coverage {
    uint64_t n_covered;
    double mean; /* of the estimates */
    double se;   /* standard error of that mean */
    double half_width;
    double cpu_s;
    double most_cpu_s;
};
struct soak_coverage soak_measure(const struct soak_series *series, uint64_t n,
                                  double truth);

/* The relative bias of the mean that comes from the rule to stop. */
struct soak_bias {
    double value;
    double se;
};
struct soak_bias soak_stopping_bias(const struct soak_series *series, uint64_t n);

struct soak_verdict {
    bool passes;
    const char *text; /* for the last column of a row */
};

/* Judges a row of n runs. It fails for a bias, or for coverage under 93 % that chance
 * does not explain. Intervals that are too wide get a note. */
struct soak_verdict soak_judge(uint64_t n_covered, uint64_t n, bool is_biased);

/* Prints the rule of soak_judge() for coverage, as the end of a line. */
void soak_print_rule(uint64_t n);

#endif
