/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A parameter with the values that it takes in turn: "replicas=3,5,7". The name is a
 * path of --set, or a short word of sweep_words.def. Ranges are "1..5", "15s..60s" or
 * "0.1/y..10/y".
 */
#ifndef HA_PARAMETER_H
#define HA_PARAMETER_H

#include <stdbool.h>

#include "models/readers/load.h"

#define HA_MOST_VALUES 100

struct ha_sweep_word;

struct ha_parameter {
    const char *name;                 /* as typed: "replicas", "host.zones" */
    const struct ha_sweep_word *word; /* NULL: the name is a path */
    uint32_t n;
    const char **value; /* texts for printing: some are <hidden> */
    const char **given; /* as typed */
};

/* How ranges are divided. Without `is_asked`, a range of up to 10 whole numbers takes
 * each of them. */
struct ha_steps {
    bool is_asked;
    bool is_log; /* by equal factors */
    uint32_t n;
};

/* Is this an argument of the form PATH=VALUES? */
bool ha_parameter_is(const char *text);

/* Reads a parameter. `design` is the one that is varied. Errors: SIM_ERR_USAGE. */
int ha_parameter_read(struct sim_arena *arena, const char *text,
                      const struct ha_steps *steps, const struct ha_design *design,
                      struct ha_parameter *out, struct sim_err *err);

/* Gives the parameter its value number i in a request. The list of overrides of the
 * request must have room for one more. Errors: SIM_ERR_USAGE when a short word does not
 * take this value. */
int ha_parameter_set(struct sim_arena *arena, const struct ha_parameter *parameter,
                     uint32_t i, const struct ha_design *design,
                     struct ha_design_request *request, const char **set,
                     struct sim_err *err);

/* Name and meaning of the short word i; NULL at the end. */
const char *ha_sweep_word(uint32_t i, const char **meaning);

#endif
