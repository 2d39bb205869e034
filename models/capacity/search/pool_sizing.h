/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds the pools' counts that pass one test (size_trial.h). */
#ifndef HA_POOL_SIZING_H
#define HA_POOL_SIZING_H

#include "models/capacity/search/size_trial.h"

/* Gives pool i at least n nodes, and equally many in each of its zones. A pool that the
 * test does not judge stays as it is. */
void ha_sizing_set(const struct ha_size_test *test, struct ha_host_size *size,
                   uint32_t i, double n);

/* Returns the size at which the search begins: each pool's requests, divided by what
 * one node offers. */
struct ha_host_size ha_sizing_start(const struct ha_size_test *test);

/* Adds the fewest steps to the test's pools with which a size passes. If none does,
 * it returns the largest trial, which fails. */
struct ha_size_trial *ha_sizing_raise(const struct ha_size_test *test,
                                      const struct ha_host_size *size);

/* Makes the test's pools in a trial that passes as small as they can be, and notes
 * their limits. */
struct ha_size_trial *ha_sizing_settle(const struct ha_size_test *test,
                                       struct ha_size_trial *t);

#endif
