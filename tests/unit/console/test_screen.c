/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How a first screen fits its sentences and its table. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "cli/formats/format.h"
#include "cli/views/screen.h"

static const char long_note[] =
    "This note has more words than one line of a screen can hold after its label, and "
    "so it takes 2 lines of the 14.";

/* Ends the screen and its document. The caller frees the text. */
static char *printed(struct cli_screen *s)
{
    char *text = NULL;
    size_t size = 0;
    FILE *out = open_memstream(&text, &size);

    cr_assert_not_null(out);
    cli_screen_end(s);
    cli_document_print(out, s->doc);
    fclose(out);
    return text;
}

static uint32_t count(const char *text, const char *part)
{
    uint32_t n = 0;

    for (const char *at = strstr(text, part); at != NULL; at = strstr(at + 1, part)) {
        n++;
    }
    return n;
}

Test(screen, notes_of_one_label_stand_together_after_the_sentences)
{
    struct cli_document doc;
    struct cli_screen s = {.doc = &doc};

    cli_document_init(&doc);
    cli_note(&s, CLI_MUST, "Why", "One.");
    cli_note(&s, CLI_MUST, "Next", "Last.");
    cli_note(&s, CLI_MUST, "Why", "Two.");
    cli_note(&s, CLI_MUST, "Warning", NULL);
    cli_say(&s, CLI_MUST, "Headline.");

    char *text = printed(&s);

    cr_assert_str_eq(text, "Headline.\n\n"
                           "Why          One.\n"
                           "             Two.\n"
                           "Next         Last.\n");
    free(text);
}

Test(screen, lighter_notes_give_way_until_14_lines_hold_the_rest)
{
    struct cli_document doc;
    struct cli_screen s = {.doc = &doc};

    cli_document_init(&doc);
    cli_say(&s, CLI_MUST, "Headline.");
    cli_note(&s, CLI_MAY, "Light", "May.");
    for (int i = 0; i < 10; i++) {
        cli_note(&s, CLI_SHOULD, "Long", long_note);
    }
    cli_note(&s, CLI_NEARLY_MUST, "Heavy", "Stays.");

    char *text = printed(&s);

    cr_assert_eq(count(text, "\n") - count(text, "\n\n"), 14, "%s", text);
    cr_assert_eq(count(text, "This note"), 6);
    cr_assert_eq(count(text, "May."), 0);
    cr_assert_eq(count(text, "Stays."), 1);
    free(text);
}

Test(screen, what_should_stay_moves_to_the_long_answer_when_14_lines_are_full)
{
    struct cli_document doc;
    struct cli_screen s = {.doc = &doc};

    cli_document_init(&doc);
    cli_say(&s, CLI_MUST, "Headline.");
    for (int i = 0; i < 10; i++) {
        cli_note(&s, CLI_MUST, "Warning", long_note);
    }
    cli_note(&s, CLI_MUST, "Assumptions", "Stays.");
    cli_note(&s, CLI_MUST, "Next", "Replaced.");
    cli_screen_confine(&s);

    char *text = printed(&s);

    cr_assert_eq(count(text, "\n") - count(text, "\n\n"), 13, "%s", text); /* of 14 */
    cr_assert_eq(count(text, "This note"), 5);
    cr_assert_eq(count(text, "Stays."), 1);
    cr_assert_eq(count(text, "Replaced."), 0);
    cr_assert_eq(
        count(text,
              "-v shows 5 more notes that did not fit here, including a warning."),
        1);
    free(text);
}

Test(screen, a_name_that_is_too_wide_is_folded_and_keeps_its_end)
{
    struct cli_document doc;
    struct cli_screen s = {.doc = &doc};

    cli_document_init(&doc);
    cli_screen_row(&s, "DESIGN", CLI_PLAIN);
    cli_screen_cell(&s, cli_text(&doc, "%75s", "WIDE"), CLI_PLAIN);
    cli_screen_row(&s, "> 3 replicas, 3 zones + fixes", CLI_PLAIN);
    cli_screen_cell(&s, "cell", CLI_PLAIN);

    char *text = printed(&s);

    cr_assert_not_null(strstr(text, "> 3 replicas, 3 zones  cell\n    + fixes\n"), "%s",
                       text);
    free(text);
}

Test(screen, a_long_name_takes_as_many_lines_as_it_needs)
{
    struct cli_document doc;
    struct cli_screen s = {.doc = &doc, .name_width = 18};

    cli_document_init(&doc);
    cli_screen_row(&s, "DESIGN", CLI_PLAIN);
    cli_screen_row(&s, "> 5 replicas on 6 nodes in 3 zones with embedded etcd",
                   CLI_PLAIN);

    char *text = printed(&s);

    cr_assert_not_null(
        strstr(
            text,
            "> 5 replicas on\n    6 nodes in\n    3 zones with\n    embedded etcd\n"),
        "%s", text);
    free(text);
}

Test(screen, a_part_of_the_answer_stays_on_a_full_screen)
{
    struct cli_document doc;
    struct cli_screen s = {.doc = &doc};

    cli_document_init(&doc);
    cli_say(&s, CLI_MUST, "Headline.");
    cli_note(&s, CLI_MUST, "Uncertainty", "Moves.");
    for (int i = 0; i < 7; i++) {
        cli_note(&s, CLI_ALWAYS, "Steps", long_note);
    }
    cli_screen_confine(&s);

    char *text = printed(&s);

    cr_assert_eq(count(text, "This note"), 7);
    cr_assert_eq(count(text, "Moves."), 0);
    free(text);
}
