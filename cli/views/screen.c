/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "cli/views/screen.h"

#include <ctype.h>
#include <string.h>

#include "models/text/estimate_text.h"
#include "models/text/printable.h"
#include "sim/check.h"

#define MOST_LINES  14 /* of sentences and notes */
#define MAY_LINES   11 /* of these, the lightest notes may fill so many */
#define FOLD_INDENT 3  /* of the further lines of a name */
#define NEXT        "Next"
#define LABEL       11 /* least width: "Uncertainty" */

void cli_say(struct cli_screen *s, enum cli_weight weight, const char *text)
{
    if (text != NULL && s->n < CLI_SCREEN_SENTENCES) {
        s->sentence[s->n++] = (struct cli_sentence){
            .text = text, .weight = weight, .is_below = s->is_below};
    }
}

void cli_lead(struct cli_screen *s, enum cli_role role, const char *lead,
              const char *text)
{
    cli_say(s, CLI_MUST, text);
    s->sentence[s->n - 1].lead = lead;
    s->sentence[s->n - 1].role = role;
}

void cli_note(struct cli_screen *s, enum cli_weight weight, const char *label,
              const char *text)
{
    uint32_t at = s->n;

    if (text == NULL || s->n == CLI_SCREEN_SENTENCES) {
        return;
    }
    for (uint32_t i = 0; i < s->n; i++) {
        const char *own = s->sentence[i].label;

        at = own != NULL && strcmp(own, label) == 0 ? i + 1 : at;
    }
    memmove(&s->sentence[at + 1], &s->sentence[at],
            (s->n++ - at) * sizeof(*s->sentence));
    s->sentence[at] = (struct cli_sentence){
        .text = text, .weight = weight, .is_below = true, .label = label};
}

/* The columns that the text of a sentence can use. */
static int room_of(const struct cli_screen *s, const struct cli_sentence *sentence)
{
    int label = LABEL;

    for (const struct cli_sentence *t = s->sentence; t < s->sentence + s->n; t++) {
        if (t->label != NULL && ha_text_width(t->label) > label) {
            label = ha_text_width(t->label);
        }
    }
    return CLI_SCREEN_WIDTH - (sentence->label != NULL ? label + CLI_SCREEN_GAP : 0);
}

static int width_of(const struct cli_sentence *sentence)
{
    return ha_text_width(sentence->text) +
           (sentence->lead != NULL ? ha_text_width(sentence->lead) : 0);
}

bool cli_say_more(struct cli_screen *s, const char *text)
{
    SIM_CHECK(s->n > 0);

    struct cli_sentence *last = &s->sentence[s->n - 1];

    if (text == NULL || width_of(last) + 1 + ha_text_width(text) > room_of(s, last)) {
        return text == NULL;
    }
    last->text = cli_text(s->doc, "%s %s", last->text, text);
    return true;
}

void cli_screen_row(struct cli_screen *s, const char *first, enum cli_role role)
{
    SIM_CHECK(s->n_rows < CLI_SCREEN_ROWS);
    s->n_rows++;
    s->n_columns = 0;
    cli_screen_cell(s, first, role);
}

void cli_screen_cell(struct cli_screen *s, const char *text, enum cli_role role)
{
    SIM_CHECK(s->n_columns < CLI_SCREEN_COLUMNS);
    s->role[s->n_rows - 1][s->n_columns] = role;
    s->cell[s->n_rows - 1][s->n_columns++] = text;
}

/* ---- fitting ---- */

static bool has_table(const struct cli_screen *s)
{
    return s->n_rows > 1;
}

/* The columns that are left for the first cells. */
static int name_room(const struct cli_screen *s)
{
    int room = CLI_SCREEN_WIDTH;

    for (uint32_t k = 1; k < s->n_columns; k++) {
        int most = 0;

        for (uint32_t i = 0; i < s->n_rows; i++) {
            most = ha_text_width(s->cell[i][k]) > most ? ha_text_width(s->cell[i][k])
                                                       : most;
        }
        room -= most + CLI_SCREEN_GAP;
    }
    return room > CLI_SCREEN_NAME ? room : CLI_SCREEN_NAME;
}

/* The bytes of a name that stay on this line. A word that is too long is not broken. */
static int fold_of(const char *name, int room)
{
    int at = ha_text_width(name) > room ? room : 0;

    while (at > CLI_SCREEN_GAP && (name[at] != ' ' || name[at - 1] == '+' ||
                                   (isdigit((unsigned char)name[at - 1]) &&
                                    !isalpha((unsigned char)name[at - 2])))) {
        at--;
    }
    return at > CLI_SCREEN_GAP ? at : (int)strlen(name);
}

/* Folds at words. A number keeps the word after it, which may be its unit. */
static uint32_t count_folded(const struct cli_sentence *t, int room)
{
    int column = width_of(t) - ha_text_width(t->text);
    int word = 0;
    uint32_t n = 1;

    for (const char *c = t->text; *c != '\0'; c++) {
        const bool ends_word =
            *c == ' ' && (c == t->text || !isdigit((unsigned char)c[-1]));

        word = ends_word ? 0 : word + 1;
        if (++column > room && word > 0 && word < column) {
            column = word;
            n++;
        }
    }
    return n;
}

static uint32_t count_lines(const struct cli_screen *s)
{
    uint32_t n = 0;

    for (const struct cli_sentence *t = s->sentence; t < s->sentence + s->n; t++) {
        n += count_folded(t, room_of(s, t));
    }
    return n;
}

static void take_out(struct cli_screen *s, uint32_t i)
{
    s->n--;
    memmove(&s->sentence[i], &s->sentence[i + 1], (s->n - i) * sizeof(*s->sentence));
}

/* The lightest sentences go first, and of equal ones the last. */
static void give_way(struct cli_screen *s)
{
    for (enum cli_weight weight = CLI_MAY; weight < CLI_MUST; weight++) {
        const uint32_t most =
            (weight == CLI_MAY ? MAY_LINES : MOST_LINES) + s->n_extra_lines;

        for (uint32_t i = s->n; i-- > 0 && count_lines(s) > most;) {
            if (s->sentence[i].weight == weight) {
                take_out(s, i);
            }
        }
    }
}

/* The highest goes first: 3 for the hint on -v, which is replaced; 2 for a further note
 * under one label; 1 for another note; 0 for what always stays. */
static int rank_of(const struct cli_screen *s, uint32_t i)
{
    const char *label = s->sentence[i].label;
    const char *before = s->sentence[i - 1].label;

    return label == NULL || s->sentence[i].weight == CLI_ALWAYS ? 0
           : strcmp(label, NEXT) == 0
               ? 3
               : 1 + (before != NULL && strcmp(before, label) == 0);
}

void cli_screen_confine(struct cli_screen *s)
{
    uint32_t n_moved = 0;
    bool has_warning = false;

    give_way(s);
    if (count_lines(s) <= MOST_LINES + s->n_extra_lines) {
        return;
    }
    while (s->n > 1 && count_lines(s) >= MOST_LINES + s->n_extra_lines) {
        uint32_t at = 1;

        for (uint32_t i = 1; i < s->n; i++) {
            at = rank_of(s, i) >= rank_of(s, at) ? i : at;
        }
        if (s->sentence[at].weight == CLI_ALWAYS) {
            break;
        }
        const char *label = s->sentence[at].label != NULL ? s->sentence[at].label : "";

        n_moved += strcmp(label, NEXT) != 0;
        has_warning |= strcmp(label, "Warning") == 0;
        take_out(s, at);
    }
    cli_note(s, CLI_MUST, NEXT,
             n_moved == 0
                 ? "-v shows the details."
                 : cli_text(s->doc, "-v shows %u more %s that did not fit here%s.",
                            n_moved, n_moved == 1 ? "note" : "notes",
                            has_warning ? ", including a warning" : ""));
}

/* ---- writing ---- */

/* Returns whether a blank line is still due. */
static bool put_sentences(struct cli_screen *s, bool is_below, bool has_blank)
{
    for (const struct cli_sentence *t = s->sentence; t < s->sentence + s->n; t++) {
        if (t->is_below == is_below && t->label == NULL) {
            cli_paragraph(s->doc, "%s", t->lead != NULL ? t->lead : "")->role = t->role;
            cli_add(s->doc, "%s", t->text);
            s->doc->last->is_folded = true;
            s->doc->last->is_attached = !has_blank;
            has_blank = false;
        }
    }
    return has_blank;
}

static void put_notes(struct cli_screen *s, bool has_blank)
{
    struct cli_block *table = cli_table(s->doc, "topic", "note");
    const char *before = "";

    table->is_attached = !has_blank;
    table->is_head_hidden = table->has_long_texts = true;
    table->column[0].least = LABEL;
    for (const struct cli_sentence *t = s->sentence; t < s->sentence + s->n; t++) {
        if (t->label != NULL) {
            cli_item(s->doc, "%s", strcmp(t->label, before) != 0 ? t->label : "")
                ->role = t->role != CLI_PLAIN ? t->role : CLI_STRONG;
            cli_cell(s->doc, "%s", t->text);
            before = t->label;
        }
    }
}

static void put_table(struct cli_screen *s)
{
    struct cli_block *table = cli_block(s->doc, CLI_TABLE);
    const int room = s->name_width > 0 ? s->name_width : name_room(s);

    table->is_attached = false;
    table->may_split = true;
    for (uint32_t i = 0; i < s->n_rows; i++) {
        const char *name = s->cell[i][0];
        int at = fold_of(name, room);

        cli_item(s->doc, "%s", ha_short(cli_text(s->doc, "%.*s", at, name), room).s)
            ->role = s->role[i][0];
        for (uint32_t k = 1; k < s->n_columns; k++) {
            cli_cell(s->doc, "%s", s->cell[i][k])->role = s->role[i][k];
        }
        for (name += at; *name != '\0'; name += at) {
            at = fold_of(name, room - FOLD_INDENT);
            cli_item(s->doc, "   %s",
                     ha_short(cli_text(s->doc, "%.*s", at, name), room - FOLD_INDENT).s)
                ->role = s->role[i][0];
        }
    }
}

void cli_screen_end(struct cli_screen *s)
{
    give_way(s);
    (void)put_sentences(s, false, false);
    if (has_table(s)) {
        put_table(s);
    }
    put_notes(s, put_sentences(s, true, true));
}

/* ---- times ---- */

const char *cli_time(struct cli_document *doc, double time_s)
{
    return cli_text(doc, "%s", ha_about(time_s, 2).s);
}
