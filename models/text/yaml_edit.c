/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * libyaml reports where each node begins and ends. So a new value replaces exactly the
 * characters of the old one, and a new key becomes a line of its own after the last
 * entry of its map.
 *
 * The lines of a literal block are YAML as they stand, with their indentation. They are
 * changed like a file.
 */
#include "models/text/yaml_edit.h"

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <yaml.h>

#include "models/text/set_path.h"

#define INDENT 2
#define WORD   "abcdefghijklmnopqrstuvwxyz0123456789."

struct setting {
    struct ha_set_path path;
    const char *value;
};

/* A document, and how far the path leads in it. */
struct place {
    yaml_document_t doc;
    uint32_t steps;     /* found */
    yaml_node_t *node;  /* the last one found */
    yaml_node_t *key;   /* its key; NULL for items and the root */
    yaml_node_t *owner; /* the map or list that has it; NULL for the root */
    int position;       /* of the node in its owner */
};

/* ---- the setting ---- */

/* Returns false if the path is not well-formed. */
static bool parse(struct sim_arena *arena, const char *text, struct setting *s)
{
    s->path = ha_set_path_of(arena, text);

    const char *value = s->path.rest + (*s->path.rest == '=');

    s->value = ha_set_take(arena, &value, "");
    return s->path.problem == NULL;
}

/* ---- finding the place ---- */

static bool is_text(const yaml_node_t *node, const char *text)
{
    return node->type == YAML_SCALAR_NODE &&
           strcmp((const char *)node->data.scalar.value, text) == 0;
}

/* Moves to the value of a key. Returns false when the map does not have it. */
static bool enter_key(struct place *at, const char *key)
{
    yaml_node_t *map = at->node;

    if (map->type != YAML_MAPPING_NODE) {
        return false;
    }
    for (yaml_node_pair_t *pair = map->data.mapping.pairs.start;
         pair < map->data.mapping.pairs.top; pair++) {
        yaml_node_t *found = yaml_document_get_node(&at->doc, pair->key);

        if (is_text(found, key)) {
            at->owner = map;
            at->key = found;
            at->node = yaml_document_get_node(&at->doc, pair->value);
            at->position = (int)(pair - map->data.mapping.pairs.start);
            return true;
        }
    }
    return false;
}

static bool enter_item(struct place *at, const char *index)
{
    yaml_node_t *list = at->node;
    const long i = strtol(index, NULL, 10);

    if (list->type != YAML_SEQUENCE_NODE ||
        i >= list->data.sequence.items.top - list->data.sequence.items.start) {
        return false;
    }
    at->owner = list;
    at->key = NULL;
    at->node = yaml_document_get_node(&at->doc, list->data.sequence.items.start[i]);
    at->position = (int)i;
    return true;
}

static bool is_marker(const char *line, const char *marker)
{
    return strncmp(line, marker, 3) == 0 && strchr(" \t\r\n", line[3]) != NULL;
}

/* The offset of a document. YAML allows "---" and "..." at the start of a line only as
 * markers, so the documents before it need not be parsed. */
static size_t start_of(const char *text, uint32_t document)
{
    const char *line = text + (strncmp(text, "\xef\xbb\xbf", 3) == 0 ? 3 : 0);
    bool is_open = false;
    uint32_t n = 0;

    for (; document > 0 && *line != '\0'; line += strspn(line, "\r\n")) {
        const bool has_content = strchr("#%\r\n", line[strspn(line, " \t")]) == NULL;

        if (is_marker(line, "...")) {
            is_open = false;
        } else if (is_marker(line, "---") || (has_content && !is_open)) {
            if (n++ == document) {
                break;
            }
            is_open = true;
        }
        line += strcspn(line, "\r\n");
    }
    return document > 0 ? (size_t)(line - text) : 0;
}

/* Follows the path in the first document of the text. The caller deletes at->doc when
 * the result is true. */
static bool find(const char *text, size_t size, const struct setting *s,
                 struct place *at)
{
    yaml_parser_t parser;
    bool is_found;

    memset(at, 0, sizeof(*at));
    if (yaml_parser_initialize(&parser) == 0) {
        return false;
    }
    yaml_parser_set_input_string(&parser, (const unsigned char *)text, size);
    is_found = yaml_parser_load(&parser, &at->doc) != 0;
    at->node = is_found ? yaml_document_get_root_node(&at->doc) : NULL;
    if (is_found && at->node == NULL) {
        is_found = false;
        yaml_document_delete(&at->doc);
    }
    yaml_parser_delete(&parser);
    while (is_found && at->steps < s->path.n &&
           (s->path.step[at->steps].is_item
                ? enter_item(at, s->path.step[at->steps].text)
                : enter_key(at, s->path.step[at->steps].text))) {
        at->steps++;
    }
    return is_found;
}

/* ---- offsets ---- */

/* libyaml counts characters. */
static size_t byte_of(const char *text, size_t characters)
{
    size_t i = strncmp(text, "\xef\xbb\xbf", 3) == 0 ? 3 : 0;

    while (characters > 0 && text[i] != '\0') {
        i++;
        while (((unsigned char)text[i] & 0xc0) == 0x80) {
            i++;
        }
        characters--;
    }
    return i;
}

static bool is_flow(const yaml_node_t *node)
{
    return (node->type == YAML_MAPPING_NODE &&
            node->data.mapping.style == YAML_FLOW_MAPPING_STYLE) ||
           (node->type == YAML_SEQUENCE_NODE &&
            node->data.sequence.style == YAML_FLOW_SEQUENCE_STYLE);
}

/* Where the text of a node ends, in characters. libyaml ends a block at the next token,
 * after comments and blank lines; it really ends with its last value. An alias is
 * shorter than its key: its node is elsewhere. */
static size_t end_of(yaml_document_t *doc, const yaml_node_t *node)
{
    size_t end = node->start_mark.index;

    while (node->type != YAML_SCALAR_NODE && !is_flow(node)) {
        if (node->type == YAML_MAPPING_NODE) {
            const yaml_node_pair_t *last = node->data.mapping.pairs.top - 1;
            const yaml_node_t *key = yaml_document_get_node(doc, last->key);

            end = key->end_mark.index;
            node = yaml_document_get_node(doc, last->value);
        } else {
            node = yaml_document_get_node(doc, node->data.sequence.items.top[-1]);
        }
    }
    return node->end_mark.index > end ? node->end_mark.index : end;
}

/* The beginning of the line after the one where the node ends. */
static size_t line_after(const char *text, yaml_document_t *doc,
                         const yaml_node_t *node)
{
    size_t end = byte_of(text, end_of(doc, node));

    while (end > 0 && strchr("\r\n", text[end - 1]) != NULL) {
        end--; /* a block scalar ends behind its last line */
    }
    end += strcspn(text + end, "\n");
    return end + (text[end] == '\n');
}

/* ---- writing ---- */

static void put_scalar(FILE *out, const char *text)
{
    const bool is_plain =
        text[0] != '\0' && strchr("-%.", text[0]) == NULL &&
        strspn(text, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
                     "0123456789_./%-") == strlen(text);

    const char *quote = is_plain ? "" : strpbrk(text, "'\n") != NULL ? "\"" : "'";

    fputs(quote, out);
    for (const char *c = text; *c != '\0'; c++) {
        if (*quote == '"' && strchr("\"\\\n", *c) != NULL) {
            fputc('\\', out);
        }
        fputc(*c == '\n' ? 'n' : *c, out);
    }
    fputs(quote, out);
}

/* The steps from `from` on and the value, as lines. The first one begins at `column`,
 * where the cursor is. */
static void put_block(FILE *out, const struct setting *s, uint32_t from, int column)
{
    for (uint32_t i = from; i < s->path.n; i++) {
        if (s->path.step[i].is_item) {
            fputs("- ", out);
            column += INDENT;
            continue;
        }
        put_scalar(out, s->path.step[i].text);
        fputc(':', out);
        if (i + 1 == s->path.n) {
            fputc(' ', out);
        } else {
            column += INDENT;
            fprintf(out, "\n%*s", column, "");
        }
    }
    put_scalar(out, s->value);
    fputc('\n', out);
}

static void put_flow(FILE *out, const struct setting *s, uint32_t from)
{
    for (uint32_t i = from; i < s->path.n; i++) {
        fputs(i == from ? "" : s->path.step[i].is_item ? "[" : "{", out);
        if (!s->path.step[i].is_item) {
            put_scalar(out, s->path.step[i].text);
            fputs(": ", out);
        }
    }
    put_scalar(out, s->value);
    for (uint32_t i = s->path.n; i > from + 1; i--) {
        fputc(s->path.step[i - 1].is_item ? ']' : '}', out);
    }
}

/* Text that replaces a part of the old text. */
struct change {
    size_t begin, end;
    FILE *out;
};

/* Changes one word of a text, such as the number in a script, and keeps its quotes and
 * lines. Returns false if more differs, or if the place of the word is not clear. */
static bool replace_word(const char *text, const char *old, const char *new,
                         struct change *c)
{
    size_t head = 0;

    for (size_t i = 0; old[i] != '\0' && old[i] == new[i]; i++) {
        head = strchr(WORD, old[i]) == NULL ? i + 1 : head;
    }
    const size_t n_old = strspn(old + head, WORD);
    const size_t n_new = strspn(new + head, WORD);
    size_t lead = head; /* the word and the one before it are searched */
    size_t n_found = 0;
    size_t begin = 0;

    while (lead > 0 && (lead == head || strchr(WORD, old[lead - 1]) != NULL)) {
        lead--;
    }
    const size_t length = head + n_old - lead;

    for (size_t i = c->begin; i + length <= c->end; i++) {
        if (strncmp(text + i, old + lead, length) == 0) {
            begin = i + head - lead;
            n_found++;
        }
    }
    if (head == 0 || old[head - 1] != ' ' || n_old == 0 || n_new == 0 || n_found != 1 ||
        strcmp(old + head + n_old, new + head + n_new) != 0) {
        return false;
    }
    *c = (struct change){begin, begin + n_old, c->out};
    fprintf(c->out, "%.*s", (int)n_new, new + head);
    return true;
}

static void replace_value(const char *text, struct place *at, const struct setting *s,
                          struct change *c)
{
    c->begin = byte_of(text, at->node->start_mark.index);
    c->end = byte_of(text, at->node->end_mark.index);
    if (at->node->type == YAML_SCALAR_NODE &&
        replace_word(text, (const char *)at->node->data.scalar.value, s->value, c)) {
        return;
    }
    while (c->end > c->begin && strchr(" \r\n", text[c->end - 1]) != NULL) {
        c->end--; /* a block scalar ends behind its last line */
    }
    if (c->begin == c->end) {
        fputc(' ', c->out); /* nothing stood behind the colon */
    }
    put_scalar(c->out, s->value);
}

/* From c->begin to the end of the node, with the comma that separates it. */
static void remove_from_flow(const char *text, struct place *at, struct change *c)
{
    const bool is_first = at->position == 0;

    c->end = byte_of(text, end_of(&at->doc, at->node));
    if (is_first) {
        c->end += strspn(text + c->end, " ,");
    }
    while (!is_first && strchr(" ,", text[c->begin - 1]) != NULL) {
        c->begin--;
    }
}

/* In a block, the whole lines of the entry; else with the comma that separates it. The
 * only entry leaves {}: without it the map would be null, which deletes defaults. */
static void remove_entry(const char *text, struct place *at, struct change *c)
{
    c->begin = byte_of(text, at->key->start_mark.index);
    if (!is_flow(at->owner) &&
        at->owner->data.mapping.pairs.top - at->owner->data.mapping.pairs.start == 1) {
        c->end = line_after(text, &at->doc, at->node);
        fputs("{}\n", c->out);
        return;
    }
    if (!is_flow(at->owner)) {
        c->begin -= at->key->start_mark.column;
        c->end = line_after(text, &at->doc, at->node);
        return;
    }
    remove_from_flow(text, at, c);
}

/* In a block, the item must begin on the line of its dash, and not be the only one. */
static bool remove_item(const char *text, struct place *at, struct change *c)
{
    c->begin = byte_of(text, at->node->start_mark.index);
    if (is_flow(at->owner)) {
        remove_from_flow(text, at, c);
        return true;
    }
    c->begin -= at->node->start_mark.column;
    c->end = line_after(text, &at->doc, at->node);
    return text[c->begin + strspn(text + c->begin, " ")] == '-' &&
           at->owner->data.sequence.items.top - at->owner->data.sequence.items.start >
               1;
}

/* Adds the missing steps to the map or list that the path leads to. */
static bool add_steps(const char *text, struct place *at, const struct setting *s,
                      struct change *c)
{
    const yaml_node_t *node = at->node;
    const enum yaml_node_type_e wanted =
        s->path.step[at->steps].is_item ? YAML_SEQUENCE_NODE : YAML_MAPPING_NODE;
    int column = 0;

    if (is_flow(node)) {
        c->begin = byte_of(text, node->end_mark.index) - 1;
        while (text[c->begin - 1] == ' ') {
            c->begin--;
        }
        c->end = c->begin;
        fputs(strchr("{[", text[c->begin - 1]) != NULL ? "" : ", ", c->out);
        put_flow(c->out, s, at->steps);
        return node->type == wanted;
    }
    if (node->type == wanted) {
        c->begin = line_after(text, &at->doc, node);
        column = (int)node->start_mark.column;
    } else if (at->key != NULL && is_text(node, "") &&
               node->start_mark.index == node->end_mark.index) {
        c->begin = line_after(text, &at->doc, at->key);
        column = (int)at->key->start_mark.column + INDENT;
    } else {
        return false;
    }
    c->end = c->begin;
    fputs(c->begin > 0 && text[c->begin - 1] != '\n' ? "\n" : "", c->out);
    fprintf(c->out, "%*s", column, "");
    put_block(c->out, s, at->steps, column);
    return true;
}

/* New lines end like the first line of the text. */
static const char *with_line_ends(struct sim_arena *arena, const char *added,
                                  const char *text)
{
    const bool is_crlf = text[strcspn(text, "\r\n")] == '\r';
    char *out = sim_arena_alloc(arena, 2 * strlen(added) + 1);

    for (size_t n = 0; *added != '\0'; added++) {
        if (*added == '\n' && is_crlf) {
            out[n++] = '\r';
        }
        out[n++] = *added;
    }
    return out;
}

/* Edits the YAML that begins at `text` and ends after `size` bytes; `whole` holds
 * it. */
static const char *edit(struct sim_arena *arena, const char *whole, const char *text,
                        size_t size, const char *setting)
{
    struct setting s;
    struct place at;
    struct change c = {.begin = 0};
    const char *edited = NULL;
    char *added = NULL;
    size_t length;
    bool is_possible = true;

    if (!parse(arena, setting, &s) || !find(text, size, &s, &at)) {
        return NULL;
    }
    c.out = open_memstream(&added, &length);
    if (at.steps < s.path.n) {
        is_possible = strcmp(s.value, "null") == 0 || add_steps(text, &at, &s, &c);
    } else if (strcmp(s.value, "null") == 0 && at.key != NULL) {
        remove_entry(text, &at, &c);
    } else if (strcmp(s.value, "null") == 0 && at.owner != NULL) {
        is_possible = remove_item(text, &at, &c);
    } else {
        is_possible = at.node->type == YAML_SCALAR_NODE;
        replace_value(text, &at, &s, &c);
    }
    fclose(c.out);
    if (is_possible) {
        edited =
            sim_arena_printf(arena, "%.*s%s%s", (int)(text + c.begin - whole), whole,
                             with_line_ends(arena, added, text), text + c.end);
    }
    free(added);
    yaml_document_delete(&at.doc);
    return edited;
}

/* Finds the bytes of the lines of a literal block. */
static bool find_block(struct sim_arena *arena, const char *text,
                       const struct ha_edit_root *root, size_t *begin, size_t *end)
{
    struct setting s;
    struct place at;
    bool is_block;

    if (!parse(arena, root->block, &s) || !find(text, strlen(text), &s, &at)) {
        return false;
    }
    is_block = at.steps == s.path.n && at.node->type == YAML_SCALAR_NODE &&
               at.node->data.scalar.style == YAML_LITERAL_SCALAR_STYLE;
    *begin = byte_of(text, at.node->start_mark.index);
    *begin += strcspn(text + *begin, "\n") + 1;
    *end = byte_of(text, at.node->end_mark.index);
    yaml_document_delete(&at.doc);
    return is_block && *begin < *end;
}

const char *ha_yaml_edit_below(struct sim_arena *arena, const char *text,
                               const struct ha_edit_root *root, const char *setting)
{
    const char *whole = sim_arena_printf(arena, "%s%s%s", root->prefix,
                                         root->prefix[0] != '\0' ? "." : "", setting);
    const char *document = text + start_of(text, root->document);
    size_t begin;
    size_t end;

    if (root->block == NULL) {
        return edit(arena, text, document, strlen(document), whole);
    }
    return find_block(arena, document, root, &begin, &end)
               ? edit(arena, text, document + begin, end - begin, whole)
               : NULL;
}
