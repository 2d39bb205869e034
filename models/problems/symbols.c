/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The names of a reliability problem: parameters, variables, components, crews, in the
 * order in which they were added.
 */
#include "models/problems/expr.h"

#include <ctype.h>

#include "sim/check.h"

void problem_symbols_init(struct problem_symbols *symbols, struct sim_arena *arena,
                          uint32_t capacity)
{
    ha_intern_init(&symbols->names, arena);
    symbols->capacity = capacity;
    symbols->symbol = sim_arena_calloc(arena, capacity, sizeof *symbols->symbol);
}

void problem_symbols_add(struct problem_symbols *symbols, struct problem_symbol symbol)
{
    const uint32_t at = symbols->names.n;

    SIM_CHECK(at < symbols->capacity);
    SIM_CHECK(ha_intern_text(&symbols->names, symbol.name) == at);
    symbols->symbol[at] = symbol;
}

const struct problem_symbol *problem_symbols_find(const struct problem_symbols *symbols,
                                                  const char *name)
{
    const int32_t at = ha_intern_find_text(&symbols->names, name);

    return at < 0 ? NULL : &symbols->symbol[at];
}

bool problem_symbol_is_name(const char *text)
{
    if (!isalpha((unsigned char)text[0]) && text[0] != '_') {
        return false;
    }
    for (const char *p = text; *p != '\0'; p++) {
        if (!isalnum((unsigned char)*p) && *p != '_') {
            return false;
        }
    }
    return true;
}
