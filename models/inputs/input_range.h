/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * How far the downtime may be off because nobody knows the failure rates exactly. The
 * interval of an estimate covers only the randomness of the simulation. The method and
 * its limits: docs/failure-data.md.
 */
#ifndef HA_INPUT_RANGE_H
#define HA_INPUT_RANGE_H

#include "models/analysis/quantities.h"
#include "models/text/printable.h"

/* The ranges of the catalogue go from 5 % to 95 %, and so does that of the answer. */
#define HA_INPUT_CONFIDENCE 0.9

/* A catalogue entry, and the downtime a year with its value at either end of its range,
 * all others at their best estimate. */
struct ha_input {
    enum ha_param param;
    double at_low_s, at_high_s;
};

struct ha_input_range {
    /* Downtime a year, with its 5 % and 95 % quantiles. Unknown for reliability
     * systems, without downtime, and when all inputs are exact. */
    struct sim_estimate downtime_s;
    /* What its upper end covers although the downtime lacks it: "bad releases and
     * changes to the cluster"; or NULL. */
    const char *beside;
    const char *left_out; /* a sentence, if a design can have no range; else NULL */
    uint32_t n;
    struct ha_input input[HA_N_PARAMS]; /* largest effect first */
};

/* Fills the range for the judged service. It takes no simulation. */
void ha_input_range(const struct ha_finding *finding, struct ha_input_range *out);

/* "how often a change, bug, overload or mistake takes the control plane down" */
struct ha_name ha_input_words(enum ha_param param);

#endif
