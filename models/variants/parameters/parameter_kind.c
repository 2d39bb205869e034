/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "models/variants/parameters/parameter_kind.h"

#include <stdlib.h>
#include <string.h>

#include "models/text/number_text.h"

#define MOST_COUNT 5000

int ha_check_count(const struct ha_design *base, const char *name, const char *value,
                   struct sim_err *err)
{
    const long number = strtol(value, NULL, 10);

    (void)base;
    if (ha_has_only_digits(value) && number >= 1 && number <= MOST_COUNT) {
        return 0;
    }
    return sim_err_set(err, SIM_ERR_USAGE,
                       "%s=%.80s: expected a whole number from 1 to %d", name, value,
                       MOST_COUNT);
}
