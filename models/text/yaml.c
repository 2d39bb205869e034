/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Reads YAML into trees of nodes, from the events of libyaml. Its document interface is
 * not used, because the tree here has limits on its size, shares nodes for aliases, and
 * is built with an explicit stack instead of recursion.
 *
 * An alias to an anchor that is still open would be a cycle and is refused. An alias
 * counts as a copy of its anchor's nodes and levels. Code that walks the tree may
 * therefore use recursion and meets no more nodes than the limit.
 *
 * Repeated keys and merge keys are settled at the end of a document, because the rules
 * depend on its kind (yaml_keys.c). Anchors are kept in a search tree. So the time to
 * read a file grows with its size, not with the square of it.
 */
#include "models/text/yaml.h"

#include <errno.h>
#include <search.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <yaml.h>

#include "models/text/source_line.h"
#include "models/text/yaml_keys.h"
#include "sim/check.h"

#define HA_DOC_MAX_DEPTH 200
#define HA_DOC_MAX_NODES 5000000u
/* Fewer, because a few lines of aliases can stand for many nodes, which take some
 * hundred bytes each. */
#define HA_DOC_MAX_COPIES 500000u

struct open_node {
    struct ha_yaml *node;
    const char *key; /* map: key read, value still to come */
    struct ha_origin key_place;
    uint64_t weight; /* nodes below, with aliases counted as copies */
    int height;      /* levels of maps and lists below, including aliases */
};

struct anchor {
    const char *name;
    struct ha_yaml *node; /* NULL while open */
    uint64_t weight;      /* of the node and all below it */
    int height;           /* 0 for a scalar */
};

struct reader {
    struct sim_arena *arena;
    const char *file;
    const char *text; /* whole input, for excerpts */
    size_t length;
    struct open_node stack[HA_DOC_MAX_DEPTH];
    int depth;
    void *anchors; /* search tree (tsearch) of struct anchor by name */
    struct anchor *open_anchor[HA_DOC_MAX_DEPTH];
    struct ha_yaml unsettled; /* list: closed maps with repeated or merge keys */
    struct ha_yaml *root;
    uint64_t total;  /* nodes, with aliases counted as copies */
    uint64_t copies; /* the part of total that comes from aliases */
    struct sim_err *err;
};

/* ---- messages ---- */

__attribute__((format(printf, 3, 4))) static int
fail(struct reader *r, const yaml_mark_t *mark, const char *fmt, ...)
{
    char message[512];
    va_list ap;

    va_start(ap, fmt);
    vsnprintf(message, sizeof(message), fmt, ap);
    va_end(ap);
    sim_err_set(r->err, SIM_ERR_INPUT, "%s", message);
    if (r->err != NULL) {
        sim_err_at(r->err, r->file, (int)mark->line + 1, (int)mark->column + 1);
        ha_source_excerpt(r->err, r->text, r->length, (int)mark->line + 1);
    }
    return -SIM_ERR_INPUT;
}

/* ---- building ---- */

static struct ha_yaml *new_node(struct reader *r, enum ha_node_kind kind,
                                const yaml_mark_t *mark)
{
    struct ha_yaml *node = sim_arena_alloc(r->arena, sizeof(*node));

    node->kind = kind;
    node->text = "";
    node->place.file = r->file;
    node->place.line = (int)mark->line + 1;
    node->place.column = (int)mark->column + 1;
    return node;
}

/* Adds a node to the innermost open map or list. */
static int attach(struct reader *r, struct ha_yaml *node, const yaml_mark_t *mark)
{
    struct open_node *top;

    if (r->depth == 0) {
        r->root = node;
        return 0;
    }
    top = &r->stack[r->depth - 1];
    if (top->node->kind == HA_YAML_LIST) {
        ha_yaml_append(r->arena, top->node, node);
        return 0;
    }
    if (top->key == NULL) {
        if (node->kind != HA_YAML_SCALAR) {
            return fail(r, mark, "a key must be a plain word, not a list or map");
        }
        top->key = node->text;
        top->key_place = node->place;
        return 0;
    }
    ha_yaml_push_entry(r->arena, top->node, top->key, top->key_place, node);
    top->key = NULL;
    return 0;
}

static int count(struct reader *r, uint64_t weight, const yaml_mark_t *mark)
{
    r->total += weight;
    if (r->total > HA_DOC_MAX_NODES) {
        return fail(r, mark, "more than %u values (aliases counted as copies)",
                    HA_DOC_MAX_NODES);
    }
    if (r->depth > 0) {
        r->stack[r->depth - 1].weight += weight;
    }
    return 0;
}

static void raise_height(struct reader *r, int height)
{
    if (r->depth > 0 && r->stack[r->depth - 1].height < height) {
        r->stack[r->depth - 1].height = height;
    }
}

/* ---- anchors ---- */

static int by_name(const void *a, const void *b)
{
    const struct anchor *x = a;
    const struct anchor *y = b;

    return strcmp(x->name, y->name);
}

static struct anchor *remember(struct reader *r, const yaml_char_t *name,
                               struct ha_yaml *node)
{
    struct anchor *anchor;
    struct anchor **cell;

    if (name == NULL) {
        return NULL;
    }
    anchor = sim_arena_alloc(r->arena, sizeof(*anchor));
    anchor->name = sim_arena_strdup(r->arena, (const char *)name);
    anchor->node = node;
    anchor->weight = 1;
    cell = tsearch(anchor, &r->anchors, by_name);
    SIM_CHECK(cell != NULL); /* NULL: out of memory */
    *cell = anchor;          /* a later anchor replaces one of equal name */
    return anchor;
}

static void forget_anchors(struct reader *r)
{
    while (r->anchors != NULL) {
        tdelete(*(struct anchor **)r->anchors, &r->anchors, by_name);
    }
}

/* ---- events ---- */

/* A tag overrules the quotes: !!str 5 is a string, !!int "5" is a number. */
static bool is_plain(const yaml_event_t *event)
{
    const char *tag = (const char *)event->data.scalar.tag;

    if (tag == NULL) {
        return event->data.scalar.style == YAML_PLAIN_SCALAR_STYLE;
    }
    return strcmp(tag, YAML_INT_TAG) == 0 || strcmp(tag, YAML_FLOAT_TAG) == 0 ||
           strcmp(tag, YAML_BOOL_TAG) == 0 || strcmp(tag, YAML_NULL_TAG) == 0;
}

static int on_scalar(struct reader *r, const yaml_event_t *event)
{
    struct ha_yaml *node = new_node(r, HA_YAML_SCALAR, &event->start_mark);
    size_t length = event->data.scalar.length;
    int code = count(r, 1, &event->start_mark);

    if (code != 0) {
        return code;
    }
    if (memchr(event->data.scalar.value, '\0', length) != NULL) {
        return fail(r, &event->start_mark, "a value must not contain a NUL character");
    }
    ha_yaml_set_text(
        r->arena, node,
        sim_arena_strndup(r->arena, (char *)event->data.scalar.value, length));
    node->is_plain = is_plain(event);
    remember(r, event->data.scalar.anchor, node);
    return attach(r, node, &event->start_mark);
}

static int on_open(struct reader *r, enum ha_node_kind kind, const yaml_char_t *anchor,
                   const yaml_event_t *event)
{
    struct ha_yaml *node = new_node(r, kind, &event->start_mark);
    int code = count(r, 1, &event->start_mark);

    if (code != 0) {
        return code;
    }
    if (r->depth == HA_DOC_MAX_DEPTH) {
        return fail(r, &event->start_mark, "nested deeper than %d levels",
                    HA_DOC_MAX_DEPTH);
    }
    code = attach(r, node, &event->start_mark);
    if (code != 0) {
        return code;
    }
    r->open_anchor[r->depth] = remember(r, anchor, NULL);
    memset(&r->stack[r->depth], 0, sizeof(r->stack[0]));
    r->stack[r->depth].node = node;
    r->depth++;
    return 0;
}

static int refuse_key(struct reader *r, const struct ha_entry *entry)
{
    const yaml_mark_t mark = {0, (size_t)entry->place.line - 1,
                              (size_t)entry->place.column - 1};
    int code;

    if (strcmp(entry->key, "<<") == 0) {
        return fail(r, &mark, "<< takes a map, or a list of maps");
    }
    code =
        fail(r, &mark, "duplicate key \"%.100s\": it is already set above", entry->key);
    if (r->err != NULL) {
        r->err->excerpt_len = (int)strnlen(entry->key, 100);
        sim_err_hint(r->err, "keep one of the two");
    }
    return code;
}

/* Maps are settled in the order in which they closed: each after its parts. */
static int settle_keys(struct reader *r, const struct ha_yaml *document)
{
    for (uint32_t i = 0; i < r->unsettled.n; i++) {
        const struct ha_entry *wrong =
            ha_keys_settle(r->arena, r->unsettled.item[i], document);

        if (wrong != NULL) {
            return refuse_key(r, wrong);
        }
    }
    r->unsettled.n = 0;
    return 0;
}

static int on_close(struct reader *r)
{
    struct open_node *top = &r->stack[--r->depth];
    struct anchor *anchor = r->open_anchor[r->depth];

    SIM_CHECK(top->node != NULL);
    if (anchor != NULL) {
        anchor->node = top->node;
        anchor->weight = top->weight + 1;
        anchor->height = top->height + 1;
    }
    if (r->depth > 0) {
        r->stack[r->depth - 1].weight += top->weight;
    }
    raise_height(r, top->height + 1);
    if (top->node->kind == HA_YAML_MAP && ha_keys_need_settling(top->node)) {
        ha_yaml_append(r->arena, &r->unsettled, top->node);
    }
    return r->depth == 0 ? settle_keys(r, top->node) : 0;
}

static int on_alias(struct reader *r, const yaml_event_t *event)
{
    const struct anchor wanted = {.name = (const char *)event->data.alias.anchor};
    void *cell = tfind(&wanted, &r->anchors, by_name);
    const struct anchor *anchor = cell != NULL ? *(struct anchor **)cell : NULL;
    int code;

    if (anchor == NULL) {
        return fail(r, &event->start_mark, "alias *%.60s has no anchor &%.60s above",
                    wanted.name, wanted.name);
    }
    if (anchor->node == NULL) {
        return fail(r, &event->start_mark, "alias *%.60s contains itself", wanted.name);
    }
    if (r->depth + anchor->height > HA_DOC_MAX_DEPTH) {
        return fail(r, &event->start_mark,
                    "nested deeper than %d levels (alias *%.60s adds %d)",
                    HA_DOC_MAX_DEPTH, wanted.name, anchor->height);
    }
    r->copies += anchor->weight;
    if (r->copies > HA_DOC_MAX_COPIES) {
        return fail(r, &event->start_mark, "aliases expand to more than %u values",
                    HA_DOC_MAX_COPIES);
    }
    code = count(r, anchor->weight, &event->start_mark);
    raise_height(r, anchor->height);
    return code != 0 ? code : attach(r, anchor->node, &event->start_mark);
}

static int on_event(struct reader *r, const yaml_event_t *event)
{
    switch (event->type) {
    case YAML_SCALAR_EVENT:
        return on_scalar(r, event);
    case YAML_MAPPING_START_EVENT:
        return on_open(r, HA_YAML_MAP, event->data.mapping_start.anchor, event);
    case YAML_SEQUENCE_START_EVENT:
        return on_open(r, HA_YAML_LIST, event->data.sequence_start.anchor, event);
    case YAML_MAPPING_END_EVENT:
    case YAML_SEQUENCE_END_EVENT:
        return on_close(r);
    case YAML_ALIAS_EVENT:
        return on_alias(r, event);
    default:
        return 0;
    }
}

static int syntax_error(struct reader *r, const yaml_parser_t *parser)
{
    yaml_mark_t mark = parser->problem_mark;

    if (parser->error == YAML_READER_ERROR) {
        memset(&mark, 0, sizeof(mark));
        for (size_t i = 0; i < parser->problem_offset && i < r->length; i++) {
            mark.column++;
            if (r->text[i] == '\n') {
                mark.line++;
                mark.column = 0;
            }
        }
    }
    return fail(r, &mark, "not valid YAML: %s%s%s",
                parser->problem != NULL ? parser->problem : "unreadable text",
                parser->context != NULL ? " " : "",
                parser->context != NULL ? parser->context : "");
}

static int read_all(struct reader *r, yaml_parser_t *parser, struct ha_docs *out)
{
    struct ha_yaml *docs = ha_yaml_new_list(r->arena);
    bool is_done = false;

    while (!is_done) {
        yaml_event_t event;
        int code;

        if (!yaml_parser_parse(parser, &event)) {
            return syntax_error(r, parser);
        }
        is_done = event.type == YAML_STREAM_END_EVENT;
        code = on_event(r, &event);
        if (event.type == YAML_DOCUMENT_START_EVENT) {
            r->root = NULL;
            forget_anchors(r);
        }
        if (event.type == YAML_DOCUMENT_END_EVENT && r->root != NULL) {
            ha_yaml_append(r->arena, docs, r->root);
        }
        yaml_event_delete(&event);
        if (code != 0) {
            return code;
        }
    }
    out->n = docs->n;
    out->doc = docs->item;
    return 0;
}

int ha_docs_parse(struct sim_arena *arena, const char *name, const char *text,
                  size_t length, struct ha_docs *out, struct sim_err *err)
{
    struct reader *r = calloc(1, sizeof(*r));
    yaml_parser_t parser;
    int code;

    if (r == NULL || !yaml_parser_initialize(&parser)) {
        free(r);
        return sim_err_set(err, SIM_ERR_LIMIT, "out of memory while reading %s", name);
    }
    r->arena = arena;
    r->file = sim_arena_strdup(arena, name);
    r->text = text;
    r->length = length;
    r->err = err;
    yaml_parser_set_input_string(&parser, (const unsigned char *)text, length);
    code = read_all(r, &parser, out);
    yaml_parser_delete(&parser);
    forget_anchors(r);
    free(r);
    return code;
}
