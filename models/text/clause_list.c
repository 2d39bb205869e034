/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "models/text/clause_list.h"

#include <string.h>

#include "models/text/phrases.h"

#define SHORT_CLAUSE 32 /* characters; a longer clause ends with a comma */

const char *ha_clause_list(struct sim_arena *arena, const char *first,
                           struct ha_clauses clauses, const char *last)
{
    const char *text = first;

    if (last == NULL && clauses.n > 0) {
        last = clauses.of[--clauses.n];
    }
    for (uint32_t i = 0; i < clauses.n; i++) {
        ha_list_append(arena, &text, ", ", clauses.of[i]);
    }
    const bool is_long = text != NULL && strlen(text) > SHORT_CLAUSE;

    ha_list_append(arena, &text, is_long ? ", and " : " and ", last);
    return text;
}
