/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Distributions of delays that have no formula: sums of independent parts, and the
 * outcomes of a small simulation (an election, a lease takeover). They are tabulated
 * while a plan is compiled, so that a single draw during the simulation replaces the
 * whole chain of steps.
 *
 * A table takes milliseconds to compute, and a design needs about thirty. So each
 * table is computed once per set of parameters and kept until the process ends. The
 * tables of the default parameters are computed when the program is built
 * (cli/make_tables.c). The numbers are identical in all cases. Safe to call from any
 * thread.
 */
#ifndef HA_DELAY_TABLES_H
#define HA_DELAY_TABLES_H

#include <stdint.h>
#include <stdio.h>

#include "models/infra/uniforms.h"
#include "sim/arena.h"
#include "sim/dist.h"

/* The distribution of a sum of independent delays; see sim_dist_sum. */
struct sim_dist ha_delay_sum(struct sim_arena *arena, uint32_t n,
                             const struct sim_dist *part, uint32_t cells);

/* The rest of a delay from a random moment on (the equilibrium distribution of renewal
 * theory: its density at t is P(delay > t) / mean). */
struct sim_dist ha_delay_residual(struct sim_arena *arena,
                                  const struct sim_dist *whole);

/* A delay that is the outcome of a small simulation. Its code must lie in the file that
 * calls ha_delay_sampled, or in sim/dist.h: the Makefile watches only these. */
struct ha_delay_sampler {
    uint64_t seed; /* of its draws; different for each kind of sampler */
    uint32_t n_samples;
    uint32_t cells;
    uint32_t n_parameters;
    const double *parameter; /* all numbers that the outcome depends on */
    double (*sample)(const void *context, const struct ha_uniforms *uniforms);
    const void *context; /* passed to `sample` */
};

struct sim_dist ha_delay_sampled(struct sim_arena *arena,
                                 const struct ha_delay_sampler *sampler);

/* Writes all tables that this process computed, to be built into the program. */
void ha_delay_tables_write(FILE *out);

#endif
