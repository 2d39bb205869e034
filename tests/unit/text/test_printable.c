/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Unsafe characters, the width of text, and shortened names. */
#include "models/text/printable.h"
#include "tests/support/kept.h"

#include <criterion/criterion.h>
#include <string.h>

Test(printable, forbidden_characters_and_commands_become_spaces)
{
    static const char *const pairs[][2] = {
        {"prod eu-west, ünï 名", "prod eu-west, ünï 名"},
        {"a\tb\r\nc", "a b  c"},
        {"\033[31mred\007\177", " [31mred  "},
        {"\xC2\x9B"
         "31m",
         " 31m"},                                 /* C1 */
        {"a\xE2\x80\xA8z\xE2\x80\xAE.", "a z ."}, /* U+2028, U+202E */
        {"\xEF\xBF\xBE\xF0\x9F\xBF\xBF", "  "},   /* U+FFFE, U+1FFFF */
        {"\xC0\xAF\xED\xA0\x80\xFF", "      "},   /* too long, surrogate, no byte */
        {"\xE5\x90", "  "},                       /* cut inside a character */
        {"::error::a:b", " :error :a:b"},
        {"##vso[x]#1", " #vso[x]#1"},
    };
    struct sim_arena arena;

    sim_arena_init(&arena);
    for (size_t i = 0; i < sizeof(pairs) / sizeof(pairs[0]); i++) {
        cr_expect_str_eq(ha_printable(&arena, pairs[i][0]), pairs[i][1]);
    }
    sim_arena_clear(&arena);
}

Test(printable, names_are_cut_between_characters_by_columns)
{
    cr_expect_eq(ha_text_width("a名e\xCC\x81"), 4);
    cr_expect_str_eq(KEPT(ha_short("名名名", 6)).s, "名名名");
    cr_expect_str_eq(KEPT(ha_short("名名名", 5)).s, "名名…");
    cr_expect_str_eq(KEPT(ha_short("名名名", 4)).s, "名…");
    cr_expect_str_eq(KEPT(ha_short("abcdef", 5)).s, "abcd…");

    char accents[1201] = "";

    for (int i = 0; i < 600; i++) {
        strcat(accents, "\xCC\x81"); /* no columns, but bytes */
    }
    cr_expect_eq(strlen(ha_short(accents, 10).s) % 2, 1);
}
