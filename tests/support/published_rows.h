/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Published figures of real systems, each with a design that should reproduce it. */
#ifndef TESTS_PUBLISHED_ROWS_H
#define TESTS_PUBLISHED_ROWS_H

#include <stdbool.h>
#include <stdint.h>

#include "sim/study.h"

#define PUBLISHED_MOST_CAUSES 8

struct published_row {
    const char *system, *figure, *source;
    const char *file, *catalog;
    const char *set[4]; /* up to the first NULL */
    /* Titles of the failure modes that count; none: all. */
    const char *cause[PUBLISHED_MOST_CAUSES];
    /* Takes the figure from the result of the first service. */
    double (*measure)(const struct sim_service_result *service,
                      const struct published_row *row);
    const char *unit;
    double low, high; /* published range, in this unit */
    enum sim_method method;
    double years; /* for a figure that the precision of the downtime does not bound */
    bool is_slow; /* not in `make test`, but in `make test-slow` */
    bool is_long; /* only in the soak */
    /* Why the model is known to miss the range; NULL: it must not. */
    const char *miss;
};

extern const struct published_row published_row[];
extern const uint32_t published_n_rows;

/* Simulates a row. Returns the figure, or NaN when that fails. */
double published_measure(const struct published_row *row);

/* Like published_measure, but to this relative precision of the whole downtime. */
double published_measure_to(const struct published_row *row, double precision);

/* True when the figure lies in the published range, or outside if that is known. */
bool published_holds(const struct published_row *row, double value);

#endif
