/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Part of the soak: a plain simulation that is precise enough to show a small bias. */
#ifndef TESTS_SOAK_REFERENCE_RUN_H
#define TESTS_SOAK_REFERENCE_RUN_H

#include <stdint.h>

#include "sim/model.h"

#define SOAK_REFERENCE_YEARS 10 /* measured in each history, as by method crude */

/* Unavailability of service 0. */
struct soak_reference {
    double value;
    double se; /* standard error */
};

/* Simulates an even number of histories, at least 400, on all cores. */
struct soak_reference soak_reference_run(const struct sim_model *model,
                                         uint32_t n_histories);

#endif
