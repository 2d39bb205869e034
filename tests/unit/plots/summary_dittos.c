/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How a crowded slide shortens the name of a row. */
#include <criterion/criterion.h>

#include "plots/summary_texts.h"

#define HOST " on 4 nodes in 3 zones"

Test(summary_dittos, a_name_loses_only_a_long_host_that_the_row_above_has)
{
    static const struct {
        const char *name, *host, *host_above, *expected;
    } rows[] = {
        {"2 pods" HOST, HOST, HOST, "2 pods, otherwise as above"},
        {"2 pods" HOST, HOST, HOST " + fixes", "2 pods" HOST},
        {"2 pods" HOST, HOST, NULL, "2 pods" HOST},
        {"etcd on its own nodes", NULL, HOST, "etcd on its own nodes"},
        {"2 pods on 4 nodes", " on 4 nodes", " on 4 nodes", "2 pods on 4 nodes"}};
    struct sim_arena arena;

    sim_arena_init(&arena);
    for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++) {
        const struct ha_answer_row r = {.short_name = rows[i].name,
                                        .host_words = rows[i].host};
        const struct ha_answer_row above = {.host_words = rows[i].host_above};

        cr_expect_str_eq(plot_summary_ditto(&arena, &r, &above), rows[i].expected);
    }
    sim_arena_clear(&arena);
}
