/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The mistakes in one or more designs, each once: those that cost the most downtime
 * first. Notes and ignored findings are left out.
 */
#ifndef HA_MISTAKES_H
#define HA_MISTAKES_H

#include "models/variants/runner.h"

#define HA_MOST_MISTAKES 64

struct ha_mistakes {
    uint32_t n;
    const struct ha_lint_finding *of[HA_MOST_MISTAKES];
    uint32_t target[HA_MOST_MISTAKES]; /* index of the first design that has it */
};

/* Lists the mistakes of n designs. Without prices (ha_lint_prices_add), the order is
 * by severity. */
void ha_mistakes_list(struct ha_mistakes *list, const struct ha_target *target,
                      uint32_t n);

/* Gives the mistakes of n designs their prices, to list the n_listed worst ones first.
 * `runner` has simulated the designs. Errors: as ha_runner_run. */
int ha_mistakes_price(struct ha_target *target, uint32_t n, uint32_t n_listed,
                      const struct ha_runner *runner, struct sim_err *err);

#endif
