/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Makes models of the problems in tests/data/exact: small systems with known exact
 * answers, in the format `ha-exact-problem/1` (tests/data/exact/README.md).
 *
 * A problem of components, crews and gates is converted to `kind: System`, which the
 * program reads itself. Guarded Markov events and rolling maintenance have models in
 * this folder.
 */
#ifndef EXACT_PROBLEM_H
#define EXACT_PROBLEM_H

#include <stdbool.h>
#include <stdint.h>

#include "models/blocks/blocks.h"
#include "models/text/yaml.h"
#include "sim/arena.h"
#include "sim/err.h"
#include "sim/model.h"
#include "models/problems/expr.h"

enum { PROBLEM_MAX_UPDATES = 128 };

/* A rate, compiled with one parameter slightly smaller and slightly larger. */
struct problem_rate_slope {
    uint16_t parameter; /* index into events->parameter */
    struct problem_expr below, above;
};

struct problem_event {
    const char *name;
    struct problem_expr guard;
    struct problem_expr rate;
    uint32_t n_updates;
    const uint32_t *target;           /* the variables it sets */
    const struct problem_expr *value; /* their new values, computed from the old ones */
    bool always_moves;                /* it changes a variable whenever it fires */
    uint32_t n_touched;
    const uint32_t *touched; /* events to check again after this one */
    uint32_t n_slopes;       /* parameters that its rate depends on */
    const struct problem_rate_slope *slope;
    const struct ha_yaml *node;
};

struct problem_events {
    uint32_t n_variables;
    const char *const *variable;
    const double *init;
    uint32_t n_events;
    struct problem_event *event;
    struct problem_expr up;
    uint32_t n_waiting; /* slots that are not armed in a healthy state */
    const uint32_t *waiting;
    uint32_t n_parameters; /* those that occur in rates only */
    const char *const *parameter;
    bool has_reach; /* P(target before avoid | start) is wanted */
    struct problem_expr target;
    struct problem_expr avoid;
    const double *reach_start;
    const struct ha_yaml *node;
};

struct problem_rolling {
    uint32_t n, k;
    double mttf_s, mttr_s, period_s, window_s;
};

struct exact_problem {
    const struct ha_yaml *doc;
    const char *title;     /* one line, may be "" */
    const char *kind;      /* as in the file: "markov_events" ... */
    uint32_t n_thresholds; /* for P(downtime in the first year > threshold) */
    const double *threshold_s;
    struct sim_model model;
    /* One of them is set: what the model was made from. */
    const struct ha_blocks *blocks;
    const struct problem_events *events;
    const struct problem_rolling *rolling;
};

/* True when the document has this format. */
bool exact_problem_matches(const struct ha_yaml *doc);

/* Reads a problem, or a `kind: System`. `out` points into the arena and into `doc`. */
int exact_problem_load(struct sim_arena *arena, const struct ha_yaml *doc,
                       struct exact_problem *out, struct sim_err *err);

/* Like exact_problem_load, with the parameter `name` of guarded events multiplied by
 * `factor`. */
int exact_problem_load_scaled(struct sim_arena *arena, const struct ha_yaml *doc,
                              const char *name, double factor,
                              struct exact_problem *out, struct sim_err *err);

/* ---- Shared by the files of this folder ---- */

struct problem_reader {
    struct sim_arena *arena;
    const char *scaled; /* parameter to multiply, or NULL */
    double factor;
    struct sim_err *err;
};

/* The value of a required key. When it is missing: an error at `map`, and NULL. */
const struct ha_yaml *problem_need(const struct problem_reader *reader,
                                   const struct ha_yaml *map, const char *key);
/* The value of a required key, which must be a number above 0. */
int problem_read_number(const struct problem_reader *reader, const struct ha_yaml *map,
                        const char *key, double *out);

/* Each reads one kind of problem into `out`, except for year and name of the model. */
int problem_events_read(const struct problem_reader *reader,
                        const struct ha_yaml *model, struct exact_problem *out);
int problem_rolling_read(const struct problem_reader *reader,
                         const struct ha_yaml *model, struct exact_problem *out);

/* P(too few members run), inside or outside the maintenance windows. */
long double problem_rolling_down(const struct problem_rolling *rolling, bool is_inside);

/* Sets the callbacks of a model of guarded events. Its plan is `events`. */
void problem_events_model(const struct problem_events *events, struct sim_model *out);

/* Declares components and parameters of guarded events. */
void problem_events_declare(struct sim_arena *arena,
                            const struct problem_events *events, struct sim_model *out);

/* Compiles the rates of all events again, with the parameter that `reader` scales. */
int problem_events_read_rates(const struct problem_reader *reader,
                              const struct problem_events *events,
                              struct problem_expr *rate);

/* Applies event e to the variables `from`: writes `to` (n_variables numbers) and
 * *rate_per_s. False when the event is disabled or changes nothing. *is_bad is set when
 * the rate is negative, or when the rate or a new value is infinite or not a number. */
bool problem_event_step(const struct problem_events *events, uint32_t e,
                        const double *from, double *to, double *rate_per_s,
                        bool *is_bad);
bool problem_events_is_up(const struct problem_events *events, const double *variable);

/* Explores the states near the initial one. Refuses invalid rates; fills class and
 * group of each slot, and the waiting list. */
int problem_events_classify(const struct problem_reader *reader, bool is_absorbing,
                            struct problem_events *events, struct sim_slot *slot);

#endif
