/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A review may come from a stranger's pull request, so `run` never reaches a shell. It
 * is only split into words, by a shell's rules for quotes and backslashes. wordexp()
 * cannot do that, because it always expands variables and patterns. Here `$`, `*`, `~`
 * and backticks are ordinary characters. A pipe or a redirection is refused, because
 * its author expects something that will not happen.
 */
#include "models/readers/review_file.h"

#include <string.h>
#include <sys/stat.h>

#include "models/text/printable.h"
#include "models/text/shown_values.h"
#include "models/text/short_list.h"
#include "models/text/yaml_queries.h"
#include "models/text/yaml_reader.h"

#define COMMANDS  "compare|run|plan|fleet|sweep|trace"
#define BLANKS    " \t\r\n"
#define OPERATORS "|&;<>"

constexpr size_t MOST_LINE_BYTES = 200; /* of a text that heads a slide */
constexpr uint32_t MOST_WORDS = 1000;

/* No other kind has questions, so a misspelt kind gets the errors of a review. */
static bool is_review(const struct ha_yaml *doc)
{
    return ha_has_own_version(doc) &&
           (ha_yaml_get(doc, "questions") != nullptr ||
            strcmp(ha_yaml_text_at(doc, "kind"), "Review") == 0);
}

bool ha_is_review_file(const char *path)
{
    constexpr off_t most_bytes = 1 << 20; /* A larger file is a cluster's dump. */
    struct sim_arena arena;
    struct ha_docs docs;
    struct stat st;
    bool is = false;

    if (stat(path, &st) != 0 || !S_ISREG(st.st_mode) || st.st_size > most_bytes) {
        return false;
    }
    sim_arena_init(&arena);
    if (ha_docs_read(&arena, path, &docs, &(struct sim_err){}) == 0) {
        for (uint32_t i = 0; i < docs.n; i++) {
            is = is || is_review(docs.doc[i]);
        }
    }
    sim_arena_clear(&arena);
    return is;
}

/* ---- the command line ---- */

static bool is_one_of(char letter, const char *set)
{
    return letter != '\0' && strchr(set, letter) != nullptr;
}

/* Skips the blanks before a word, and the backslashes that continue a line there. */
static const char *skip_gap(const char *at)
{
    at += strspn(at, BLANKS);
    while (at[0] == '\\' && at[1] == '\n') {
        at += 1 + strspn(at + 1, BLANKS);
    }
    return at;
}

/* Copies the word at `at` to `to`, without its quotes. Returns what follows it. */
static const char *take_word(struct ha_reader *r, const struct ha_yaml *run,
                             const char *at, char *to)
{
    char quote = '\0';

    for (; *at != '\0' && (quote != '\0' || !is_one_of(*at, BLANKS)); at++) {
        const bool escapes =
            *at == '\\' && at[1] != '\0' &&
            (quote == '\0' || (quote == '"' && is_one_of(at[1], "\"\\$`\n")));

        if (escapes) {
            at++;
            if (*at != '\n') {
                *to++ = *at;
            }
        } else if (*at == quote) {
            quote = '\0';
        } else if (quote == '\0' && is_one_of(*at, "'\"")) {
            quote = *at;
        } else if (quote == '\0' && is_one_of(*at, OPERATORS)) {
            if (ha_read_fail(
                    r, run, "run is not given to a shell, so it cannot have %c", *at)) {
                sim_err_hint(r->err, "write one command; if the character belongs to a "
                                     "value, put that value in quotes");
            }
        } else {
            *to++ = *at;
        }
    }
    if (quote != '\0' &&
        ha_read_fail(r, run, "run has a %c that is not closed", quote)) {
        sim_err_hint(r->err, "close the quote, or put a backslash before it");
    }
    *to = '\0';
    return at;
}

static void split_run(struct ha_reader *r, struct ha_review_question *q)
{
    const char *at = skip_gap(q->run->written);
    char *to = sim_arena_alloc(r->arena, strlen(at) + 1);

    for (; *at != '\0' && r->code == 0; at = skip_gap(at)) {
        at = take_word(r, q->run, at, to);
        if (q->n_words == MOST_WORDS) {
            ha_read_fail(r, q->run, "run has more than %u words", MOST_WORDS);
        } else if (q->n_words > 0 || strcmp(to, "nines") != 0) {
            q->word = ha_with_room(r->arena, q->word, q->n_words, sizeof(*q->word));
            q->word[q->n_words++] = to;
        }
        to += strlen(to) + 1;
    }
    const char *command = q->n_words > 0 ? q->word[0] : "";

    if ((*command == '\0' || !ha_is_among(command, COMMANDS)) &&
        ha_read_fail(r, q->run, "a question cannot run \"%.40s\"",
                     ha_printable(r->arena, command))) {
        sim_err_hint(r->err, "begin with compare, run, plan, fleet, sweep or trace");
    }
}

/* ---- the keys ---- */

/* Returns the text without the blanks around it, which a block scalar has. */
static const char *trimmed(struct ha_reader *r, const char *text)
{
    text += strspn(text, " ");
    size_t length = strlen(text);

    while (length > 0 && text[length - 1] == ' ') {
        length--;
    }
    return sim_arena_strndup(r->arena, text, length);
}

/* Reads a text that heads a slide. */
static const char *read_line(struct ha_reader *r, const struct ha_yaml *map,
                             const char *key)
{
    const char *given = ha_read_need(r, map, key);

    if (r->code != 0) {
        return "";
    }
    const char *text = trimmed(r, given);
    const struct ha_yaml *node = ha_yaml_get(map, key);

    if (*text == '\0') {
        ha_read_fail(r, node, "%s is empty", key);
    } else if (strlen(text) > MOST_LINE_BYTES &&
               ha_read_fail(r, node, "%s is too long for a slide: %zu bytes, of %zu",
                            key, strlen(text), MOST_LINE_BYTES)) {
        sim_err_hint(r->err, "shorten it, and move the rest to the note of a question");
    }
    return text;
}

static void read_slides(struct ha_reader *r, const struct ha_yaml *slides,
                        struct ha_review_question *q)
{
    if (ha_yaml_is_null(slides)) {
        return;
    }
    const bool is_list = slides->kind == HA_YAML_LIST;

    q->choice = HA_NAMED_SLIDES;
    q->n_slides = is_list ? slides->n : 1;
    q->slide = sim_arena_calloc(r->arena, q->n_slides, sizeof(*q->slide));
    for (uint32_t i = 0; i < q->n_slides; i++) {
        q->slide[i] = is_list ? slides->item[i] : slides;
        if (q->slide[i]->kind != HA_YAML_SCALAR &&
            ha_read_fail(r, q->slide[i], "slides must be all, or a list of names")) {
            sim_err_hint(r->err, "for example, slides: [summary, quorum]");
        }
    }
    if (q->n_slides == 1 && strcmp(ha_yaml_text(q->slide[0], ""), "all") == 0) {
        q->choice = HA_ALL_SLIDES;
        q->n_slides = 0;
    }
}

static void read_question(struct ha_reader *r, const struct ha_yaml *item,
                          struct ha_review_question *q)
{
    static const char *const known[] = {"ask", "run", "slides", "note", nullptr};

    if (item->kind != HA_YAML_MAP &&
        ha_read_fail(r, item, "a question must have the keys ask and run")) {
        sim_err_hint(r->err, "for example: - {ask: \"Three or five?\", run: \"compare "
                             "plane.yaml --replicas 3,5\"}");
    }
    ha_read_keys(r, item, "a question", known);
    q->ask = read_line(r, item, "ask");
    ha_read_need(r, item, "run");

    const char *note = trimmed(r, ha_read_text(r, item, "note", ""));

    if (r->code == 0) {
        q->note = *note != '\0' ? note : nullptr;
        q->run = ha_yaml_get(item, "run");
        split_run(r, q);
        read_slides(r, ha_yaml_get(item, "slides"), q);
    }
}

static void read_review(struct ha_reader *r, const struct ha_yaml *doc,
                        struct ha_review_file *out)
{
    static const char *const known[] = {"apiVersion", "kind", "title", "questions",
                                        nullptr};
    static const char *const kinds[] = {"Review", nullptr};
    static const char *const versions[] = {"nines/v1", nullptr};

    ha_read_keys(r, doc, "a review", known);
    ha_read_word(r, doc, "apiVersion", versions, 0);
    ha_read_need(r, doc, "kind");
    ha_read_word(r, doc, "kind", kinds, 0);
    out->title = read_line(r, doc, "title");

    const struct ha_yaml *list = ha_read_list(r, doc, "questions");

    out->n = ha_yaml_count(list);
    if (out->n == 0 && ha_read_fail(r, doc, "the review has no questions")) {
        sim_err_hint(r->err, "list them under questions, each with ask and run");
    }
    if (out->n > HA_MOST_QUESTIONS &&
        ha_read_fail(r, list->item[HA_MOST_QUESTIONS],
                     "a review has at most %d questions", HA_MOST_QUESTIONS)) {
        sim_err_hint(r->err, "move the others to a second review");
    }
    out->question = sim_arena_calloc(r->arena, out->n, sizeof(*out->question));
    for (uint32_t i = 0; i < out->n && r->code == 0; i++) {
        read_question(r, list->item[i], &out->question[i]);
    }
}

int ha_review_file_read(struct sim_arena *arena, const char *path,
                        struct ha_review_file *out, struct sim_err *err)
{
    struct ha_reader r = {.arena = arena, .err = err};
    struct ha_docs docs = {};

    *out = (struct ha_review_file){};
    r.code = ha_docs_read(arena, path, &docs, err);
    for (uint32_t i = 0; r.code == 0 && i < docs.n; i++) {
        const struct ha_yaml *doc = docs.doc[i];

        if (is_review(doc) && out->n == 0) {
            read_review(&r, doc, out);
        } else if (!ha_yaml_is_null(doc) &&
                   ha_read_fail(&r, doc,
                                "a review must be the only document of its "
                                "file")) {
            sim_err_hint(err, "move this document to a file of its own");
        }
    }
    if (r.code == 0 && out->n == 0) {
        return sim_err_set(err, SIM_ERR_INPUT, "%.200s has no kind: Review", path);
    }
    return r.code;
}
