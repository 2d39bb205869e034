/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The placement that a slide shows for a row that is "not guaranteed". */
#include <criterion/criterion.h>
#include <string.h>

#include "models/advice/closing/member_places.h"

Test(crowded_places, one_place_gets_one_member_more_than_the_quorum_may_lose)
{
    /* A digit is the number of members in a place. */
    static const struct {
        const char *spread, *crowded;
        uint32_t n_may_lose;
        bool is_by_node;
    } rows[] = {{"111", "210", 1, false},  {"111", "21", 1, true},
                {"221", "311", 2, false},  {"122", "311", 2, false},
                {"322", "421", 3, false},  {"11111", "311", 2, true},
                {"0111", "2100", 1, false}};

    for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++) {
        struct ha_member_places places = {.n = (uint32_t)strlen(rows[i].spread)};
        char found[HA_MOST_PLACES + 1] = "";

        for (uint32_t k = 0; k < places.n; k++) {
            places.n_members[k] = (uint32_t)(rows[i].spread[k] - '0');
        }
        ha_places_crowd(&places, rows[i].n_may_lose, rows[i].is_by_node);
        cr_expect(places.is_unlucky);
        for (uint32_t k = 0; k < places.n; k++) {
            found[k] = (char)('0' + places.n_members[k]);
            cr_expect_eq(places.is_fatal[k], k == 0);
        }
        cr_expect_str_eq(found, rows[i].crowded);
    }
}
