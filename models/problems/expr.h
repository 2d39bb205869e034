/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Arithmetic expressions: guards, rates and updates of a reliability problem, such as
 * "(n-f)*lam" or "f<n && m==0".
 *
 * An expression is compiled once, with the values of all parameters, into steps over
 * the variables of the model. Evaluating it takes some nanoseconds and allocates
 * nothing.
 */
#ifndef PROBLEM_EXPR_H
#define PROBLEM_EXPR_H

#include <stdbool.h>
#include <stdint.h>

#include "models/text/intern.h"
#include "models/text/yaml.h"
#include "sim/arena.h"
#include "sim/err.h"

/* A name that an expression may use. */
struct problem_symbol {
    const char *name;
    bool is_variable;
    uint32_t index;    /* variable: its place in the array given to problem_expr_eval */
    long double value; /* parameter: its value */
};

struct problem_symbols {
    struct ha_intern names;
    uint32_t capacity;
    struct problem_symbol *symbol; /* by index of its name */
};

/* One step of the evaluation; see expr.c. */
struct problem_expr_step {
    uint8_t op;
    uint8_t from; /* source of the right operand */
    uint16_t unused;
    uint32_t variable;
    double value;
};

struct problem_expr {
    uint32_t n;
    const struct problem_expr_step *step;
    bool is_constant;
    long double constant; /* when is_constant */
    uint32_t n_reads;     /* the variables it reads, each once, ascending */
    const uint32_t *read;
};

/* Makes an empty table in the arena for up to `capacity` names. */
void problem_symbols_init(struct problem_symbols *symbols, struct sim_arena *arena,
                          uint32_t capacity);

/* Adds a name, which must be new. There must be room for it. */
void problem_symbols_add(struct problem_symbols *symbols, struct problem_symbol symbol);

/* The symbol of that name, or NULL. */
const struct problem_symbol *problem_symbols_find(const struct problem_symbols *symbols,
                                                  const char *name);

/* True for a letter or underscore, followed by letters, digits and underscores. */
bool problem_symbol_is_name(const char *text);

/*
 * Compiles the scalar `node`. Operators + - * / ( ) < <= > >= == != && || !,
 * functions min and max, decimal numbers. A comparison gives 0 or 1; any number except
 * 0 is true. Errors: SIM_ERR_INPUT at the wrong character.
 */
int problem_expr_compile(struct sim_arena *arena, const struct ha_yaml *node,
                         const struct problem_symbols *symbols,
                         struct problem_expr *out, struct sim_err *err);

/* An expression with a constant value. */
struct problem_expr problem_expr_constant(struct sim_arena *arena, double value);

/* True for "variable + constant" or "variable - constant", when the constant is not
 * 0. */
bool problem_expr_is_shift(const struct problem_expr *expr, uint32_t variable);

/* The value of the expression with these variables. May be called inside a run. */
double problem_expr_eval(const struct problem_expr *expr, const double *variable);

#endif
