/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The steps of an advice, in their order. For advice.c and for a plan, which lists its
 * own rows. */
#ifndef HA_ADVICE_STEPS_H
#define HA_ADVICE_STEPS_H

#include "models/variants/advice.h"

/* Starts an advice with room for `most` rows. */
void ha_advice_begin(struct ha_advice *advice, const struct ha_slo *slo, uint32_t most);

/* Appends the row of a simulated variant, as a design that the user wrote. */
struct ha_advice_row *ha_advice_add(struct ha_advice *advice, const char *name,
                                    const struct ha_variant *variant);

/* Appends the row of a simulated variant that is row `written` with fixes. */
struct ha_advice_row *ha_advice_add_fixed(struct ha_advice *advice, uint32_t written,
                                          const struct ha_variant *variant,
                                          struct ha_free_fixes fixes);

/* Fills prices, choice, differences and doubt. With `is_search`, row 0 is the user's
 * design and all other designs are proposals of the program. */
void ha_advice_choose(struct ha_advice *advice, bool is_search);

/* Fills the gap. Without a runner, nothing is simulated. Errors: as
 * ha_runner_simulate. */
int ha_advice_find_gap(struct ha_advice *advice, struct ha_runner *runner,
                       struct sim_err *err);

/* Lists the mistakes of row `today`. With a runner they get their prices, which ends
 * the use of what importance sampling has learned. Errors: as ha_lint_prices_add. */
int ha_advice_list_fixes(struct ha_advice *advice, const struct ha_runner *runner,
                         struct ha_pricing how, struct sim_err *err);

/* Fills the words. */
void ha_advice_put_in_words(struct ha_advice *advice);

#endif
