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
 *
 * A large input is read one object at a time: a document, or an item under its key
 * `items`. The object is built in a scratch arena, a trimmed copy of it is kept
 * (yaml_trim.c), and the arena is cleared.
 */
#include "models/text/yaml.h"

#include <search.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <yaml.h>

#include "models/text/invisible.h"
#include "models/text/source_line.h"
#include "models/text/yaml_feed.h"
#include "models/text/yaml_file.h"
#include "models/text/yaml_keys.h"
#include "models/text/yaml_trim.h"
#include "sim/check.h"

#define HA_DOC_MAX_DEPTH 200
#define HA_DOC_MAX_NODES 5000000u
/* Fewer, because a few lines of aliases can stand for many nodes, which take some
 * hundred bytes each. */
#define HA_DOC_MAX_COPIES 500000u
#define ITEM_DEPTH        2 /* the document and its list of items are open */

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
    struct anchor *older; /* in a large input: the one before it in its item */
};

/* What only a large input needs. */
struct large {
    struct ha_trimmer trimmer;
    struct sim_arena document, item; /* scratch */
    struct ha_yaml *items;           /* the open list of items, or NULL */
    struct ha_yaml *kept;            /* the copies of its items so far, or NULL */
    struct anchor *anchors;          /* those of the open item */
    uint64_t total_before;           /* reader.total before the open item */
};

struct reader {
    struct sim_arena *arena;   /* for new nodes */
    struct sim_arena *lasting; /* for the result */
    const char *file;
    const char *text; /* the input, for excerpts; empty for a stream */
    size_t length;
    struct ha_feed feed;
    struct large *large; /* or NULL */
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
    if (r->total + (r->large != NULL ? r->large->trimmer.n_kept : 0) >
        HA_DOC_MAX_NODES) {
        const int code =
            fail(r, mark, "more than %u values to keep in memory", HA_DOC_MAX_NODES);

        ha_feed_hint(r->err);
        return code;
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
    anchor = sim_arena_alloc(r->lasting, sizeof(*anchor));
    anchor->name = sim_arena_strdup(r->lasting, (const char *)name);
    if (r->large != NULL) {
        r->large->trimmer.n_kept++;
    }
    if (r->large != NULL && r->arena == &r->large->item) {
        anchor->older = r->large->anchors;
        r->large->anchors = anchor;
    }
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

static int refuse_key(struct reader *r, const struct ha_yaml *map,
                      const struct ha_entry *entry)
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
        sim_err_hint(r->err,
                     map == r->root && ha_yaml_get(map, "kind") != NULL
                         ? "keep one of the two, or put a line --- between two objects"
                         : "keep one of the two");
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
            return refuse_key(r, r->unsettled.item[i], wrong);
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

/* ---- large inputs ---- */

/* Moves the item that has just ended from the scratch arena to the kept ones. */
static int keep_item(struct reader *r)
{
    struct large *large = r->large;
    const struct ha_yaml *item = large->items->item[0];
    const uint64_t n_nodes = r->total - large->total_before;
    const int code = settle_keys(r, item);

    if (code != 0) {
        return code;
    }
    ha_yaml_append(r->lasting, large->kept, ha_trim_object(&large->trimmer, item));
    for (struct anchor *a = large->anchors; a != NULL; a = a->older) {
        a->node = ha_trim_nothing(&large->trimmer, a->node); /* for later items */
    }
    large->anchors = NULL;
    large->items->n = 0;
    sim_arena_clear(&large->item);
    r->total = large->total_before;
    /* Aliases may add to an item as much as it has of its own. */
    r->copies -= r->copies < n_nodes / 2 ? r->copies : n_nodes / 2;
    ha_feed_next_object(&r->feed);
    return 0;
}

/* True if the list that has just opened is `items` of the document. */
static bool opens_items(const struct reader *r, const yaml_event_t *event)
{
    const struct ha_yaml *root = r->root;

    return event->type == YAML_SEQUENCE_START_EVENT && r->depth == ITEM_DEPTH &&
           event->data.sequence_start.anchor == NULL && r->large->kept == NULL &&
           root->kind == HA_YAML_MAP && root->n > 0 &&
           strcmp(root->entry[root->n - 1].key, "items") == 0;
}

static int follow_items(struct reader *r, const yaml_event_t *event)
{
    struct large *large = r->large;

    if (opens_items(r, event)) {
        large->items = r->stack[ITEM_DEPTH - 1].node;
        large->kept = ha_yaml_new_list(r->lasting);
        large->kept->place = large->items->place;
        large->total_before = r->total;

        /* The maps before the list must not be settled in the arena of an item. */
        const int code = settle_keys(r, r->root);

        r->arena = &large->item;
        return code;
    }
    if (large->items != NULL && r->depth == ITEM_DEPTH) {
        return keep_item(r);
    } else if (large->items != NULL && r->depth < ITEM_DEPTH) {
        large->items = NULL;
        r->arena = &large->document;
    }
    return 0;
}

static struct ha_yaml *keep_document(struct reader *r)
{
    struct large *large = r->large;
    struct ha_yaml *copy = ha_trim_object(&large->trimmer, r->root);

    if (large->kept != NULL) {
        ha_yaml_set(r->lasting, copy, "items", large->kept);
    }
    large->kept = NULL;
    sim_arena_clear(&large->document);
    sim_arena_clear(&large->item);
    r->copies -= r->copies < r->total / 2 ? r->copies : r->total / 2;
    r->total = 0;
    ha_feed_next_object(&r->feed);
    return copy;
}

/* ---- the whole input ---- */

/* Where libyaml met bytes that are no text. For a stream, only a place shortly before
 * them is known. */
static yaml_mark_t mark_of_bytes(const struct reader *r, const yaml_parser_t *parser)
{
    yaml_mark_t mark = {0, 0, 0};

    for (size_t i = 0; i < parser->problem_offset && i < r->length; i++) {
        mark.column++;
        if (r->text[i] == '\n') {
            mark.line++;
            mark.column = 0;
        }
    }
    return r->feed.rest != NULL ? parser->mark : mark;
}

static int syntax_error(struct reader *r, const yaml_parser_t *parser)
{
    const yaml_mark_t mark = parser->error == YAML_READER_ERROR
                                 ? mark_of_bytes(r, parser)
                                 : parser->problem_mark;
    int code = ha_feed_check(&r->feed, r->file, r->err);

    if (code != 0) {
        return code;
    }
    if (parser->error == YAML_MEMORY_ERROR) {
        return sim_err_set(r->err, SIM_ERR_LIMIT, "out of memory while reading %s",
                           r->file);
    }
    code = fail(r, &mark, "not valid YAML: %s%s%s",
                parser->problem != NULL ? parser->problem : "unreadable text",
                parser->context != NULL ? " " : "",
                parser->context != NULL ? parser->context : "");
    if (r->err != NULL && r->file[0] != '\0') { /* else its place is not yet known */
        ha_invisible_note_near(r->err, r->text, r->length, (int)mark.line + 1);
    }
    return code;
}

static int read_all(struct reader *r, yaml_parser_t *parser, struct ha_docs *out)
{
    struct ha_yaml *docs = ha_yaml_new_list(r->lasting);
    bool is_done = false;

    while (!is_done) {
        yaml_event_t event;
        int code;

        if (!yaml_parser_parse(parser, &event)) {
            return syntax_error(r, parser);
        }
        is_done = event.type == YAML_STREAM_END_EVENT;
        code = on_event(r, &event);
        if (code == 0 && r->large != NULL) {
            code = follow_items(r, &event);
        }
        if (event.type == YAML_DOCUMENT_END_EVENT && r->root != NULL) {
            forget_anchors(r);
            ha_yaml_append(r->lasting, docs,
                           r->large != NULL ? keep_document(r) : r->root);
            r->root = NULL;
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

static int parse(struct sim_arena *arena, const char *name, struct ha_feed feed,
                 struct large *large, struct ha_docs *out, struct sim_err *err)
{
    struct reader *r = calloc(1, sizeof(*r));
    yaml_parser_t parser;
    int code;

    if (r == NULL || !yaml_parser_initialize(&parser)) {
        free(r);
        return sim_err_set(err, SIM_ERR_LIMIT, "out of memory while reading %s", name);
    }
    r->arena = large != NULL ? &large->document : arena;
    r->lasting = arena;
    r->file = sim_arena_strdup(arena, name);
    r->text = feed.text;
    r->length = feed.rest == NULL ? feed.length : 0;
    r->feed = feed;
    r->large = large;
    r->err = err;
    yaml_parser_set_input(&parser, ha_feed_read, &r->feed);
    code = read_all(r, &parser, out);
    yaml_parser_delete(&parser);
    forget_anchors(r);
    free(r);
    return code;
}

int ha_docs_parse(struct sim_arena *arena, const char *name, const char *text,
                  size_t length, struct ha_docs *out, struct sim_err *err)
{
    return parse(arena, name, ha_feed_of(text, length, NULL), NULL, out, err);
}

int ha_docs_parse_large(struct sim_arena *arena, const char *name, const char *text,
                        size_t length, FILE *rest, struct ha_docs *out,
                        struct sim_err *err)
{
    struct large large = {.items = NULL};
    int code;

    sim_arena_init(&large.document);
    sim_arena_init(&large.item);
    ha_trimmer_init(&large.trimmer, arena, &large.item);
    code = parse(arena, name, ha_feed_of(text, length, rest), &large, out, err);
    ha_trimmer_release(&large.trimmer);
    sim_arena_clear(&large.document);
    sim_arena_clear(&large.item);
    return code;
}
