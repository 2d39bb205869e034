/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The rules that the model follows, as printed by `nines doctor`. */
#ifndef HA_COVERAGE_H
#define HA_COVERAGE_H

#include <stdint.h>

enum ha_coverage_state { HA_COVERAGE_DONE, HA_COVERAGE_PARTLY, HA_COVERAGE_NOT_YET };

struct ha_coverage {
    const char *rule; /* "R1" ... "R16", "E1" ... "E12" */
    const char *title;
    enum ha_coverage_state state;
    const char *note; /* what is simulated, and what is not */
    const char *gap;  /* what is not; or NULL */
};

/* All rows in order. *n is their number. */
const struct ha_coverage *ha_coverage_rows(uint32_t *n);

/* "done", "partly", "not yet". */
const char *ha_coverage_word(enum ha_coverage_state state);

#endif
