/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The first screen: what a terminal shows without -v. It has sentences above one table,
 * and labelled notes below it. A view says all that it has, and how much each sentence
 * matters. Those that matter least give way until 14 lines of 100 columns hold the
 * rest. The table does not count, and never loses a row.
 */
#ifndef CLI_SCREEN_H
#define CLI_SCREEN_H

#include "cli/formats/document.h"

#define CLI_SCREEN_WIDTH     100
#define CLI_SCREEN_SENTENCES 64
#define CLI_SCREEN_ROWS      32 /* with the head */
#define CLI_SCREEN_COLUMNS   20
#define CLI_SCREEN_WARNINGS  2
#define CLI_SCREEN_GAP       2  /* between columns */
#define CLI_SCREEN_NAME      16 /* the least width of the first column */

/* CLI_ALWAYS stays even after cli_screen_confine. */
enum cli_weight { CLI_MAY, CLI_SHOULD, CLI_NEARLY_MUST, CLI_MUST, CLI_ALWAYS };

struct cli_sentence {
    const char *lead; /* its first words, which have the role; or NULL */
    enum cli_role role;
    const char *text;
    enum cli_weight weight;
    bool is_below;
    const char *label; /* of a note; else NULL */
};

/* Begins as zeros, with its document. */
struct cli_screen {
    struct cli_document *doc;
    bool is_below;          /* set by the view; new sentences take it */
    uint32_t n_extra_lines; /* that the view allows beyond the usual limit */
    int name_width;         /* of the first column; 0 gives it what the others leave */
    uint32_t n, n_rows, n_columns, n_warnings;
    struct cli_sentence sentence[CLI_SCREEN_SENTENCES];
    const char *cell[CLI_SCREEN_ROWS][CLI_SCREEN_COLUMNS];
    enum cli_role role[CLI_SCREEN_ROWS][CLI_SCREEN_COLUMNS];
};

/* Adds a sentence on a line of its own. NULL adds nothing. */
void cli_say(struct cli_screen *s, enum cli_weight weight, const char *text);
#define cli_sayf(s, weight, ...) cli_say(s, weight, cli_text((s)->doc, __VA_ARGS__))

/* Adds a sentence that always stays, and begins with words that stand out. */
void cli_lead(struct cli_screen *s, enum cli_role role, const char *lead,
              const char *text);

/* Adds a note: a sentence under a fixed label, such as "Assumptions". Notes stand last,
 * and those of one label together. A NULL text adds nothing. */
void cli_note(struct cli_screen *s, enum cli_weight weight, const char *label,
              const char *text);

/* Appends to the last sentence if its line has room. Returns false if not. */
bool cli_say_more(struct cli_screen *s, const char *text);

/* Begins a row of the table; the first is its head. Its first cell is folded if the
 * table would be too wide. */
void cli_screen_row(struct cli_screen *s, const char *first, enum cli_role role);
void cli_screen_cell(struct cli_screen *s, const char *text, enum cli_role role);

/* Makes 14 lines a hard limit: even what should stay moves to -v, and the last note
 * says so. Call it after the last sentence. */
void cli_screen_confine(struct cli_screen *s);

/* Writes the screen into its document. */
void cli_screen_end(struct cli_screen *s);

/* A time with two significant digits. */
const char *cli_time(struct cli_document *doc, double time_s);

#endif
