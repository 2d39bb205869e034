/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A literal block has the lines of the file, without their indentation. So a place in
 * its text differs from the place in the file by a fixed number of lines and columns.
 * libyaml does not report the indentation; it is found in the kept text of the file.
 */
#include "models/text/yaml_embedded.h"

#include <string.h>

#include "models/text/invisible.h"
#include "models/text/source_line.h"
#include "models/text/yaml_helm.h"

struct block {
    struct ha_origin place; /* of the scalar */
    int indent;             /* -1 if the scalar is not a literal block */
};

/* True if a literal block begins at the column: "|", maybe after an anchor or tag. */
static bool starts_block(const char *line, int column)
{
    for (; column > 1 && *line != '\0'; line++) {
        column -= ((unsigned char)line[1] & 0xc0) != 0x80; /* UTF-8 characters */
    }
    while (*line == '&' || *line == '!') {
        line += strcspn(line, " \n");
        line += strspn(line, " ");
    }
    return *line == '|';
}

/* Compares the first line of the text that is not blank with its line in the file. */
static int find_indent(const struct ha_yaml *scalar)
{
    const char *line = ha_source_line(scalar->place.file, scalar->place.line);
    const char *text = scalar->written;

    if (line == NULL || !starts_block(line, scalar->place.column)) {
        return -1;
    }
    for (; (line = strchr(line, '\n')) != NULL; text++) {
        const size_t outer = strspn(++line, " ");
        const size_t inner = strspn(text, " ");

        text += inner;
        if (*text != '\n') {
            return outer >= inner && line[outer] == *text ? (int)(outer - inner) : -1;
        }
    }
    return -1;
}

static struct ha_origin moved(const struct block *block, int line, int column)
{
    struct ha_origin place = block->place;

    if (block->indent >= 0) {
        place.line += line;
        place.column = block->indent + column;
    }
    return place;
}

/* An alias shares its node, which must move only once: the name of its file tells.
 * The recursion is bounded by the depth limit of the reader. */
static void move_tree(const struct block *block, struct ha_yaml *node)
{
    if (node->place.file == block->place.file) {
        return;
    }
    node->place = moved(block, node->place.line, node->place.column);
    for (uint32_t i = 0; i < node->n; i++) {
        if (node->kind == HA_YAML_LIST) {
            move_tree(block, node->item[i]);
        } else {
            struct ha_entry *entry = &node->entry[i];

            entry->place = moved(block, entry->place.line, entry->place.column);
            move_tree(block, entry->value);
        }
    }
}

static int move_error(const struct block *block, const struct sim_err *inner,
                      struct sim_err *err)
{
    const struct ha_origin place = moved(block, inner->line, inner->column);
    const int code = block->indent >= 0
                         ? ha_origin_error(err, &place, "%s", inner->message)
                         : ha_origin_error(err, &place, "in line %d of this text: %s",
                                           inner->line, inner->message);

    sim_err_hint(err, "%s", inner->hint);
    return code;
}

int ha_yaml_parse_embedded(struct sim_arena *arena, const struct ha_yaml *node,
                           const struct ha_yaml **tree, struct sim_err *err)
{
    struct ha_yaml *all = NULL;
    struct sim_err inner;
    struct ha_docs docs;
    struct block block;

    *tree = node;
    if (ha_yaml_is_null(node) || node->kind != HA_YAML_SCALAR) {
        return 0;
    }
    block = (struct block){node->place, find_indent(node)};
    if (ha_docs_parse(arena, "", node->written, strlen(node->written), &docs, &inner) !=
        0) {
        if (block.indent < 0) { /* a line of a block gets this note from its file */
            ha_invisible_note_near(&inner, node->written, strlen(node->written),
                                   inner.line);
        }
        return move_error(&block, &inner, err);
    }
    for (uint32_t i = 0; i < docs.n; i++) {
        move_tree(&block, docs.doc[i]);
        if (!ha_yaml_is_null(docs.doc[i])) {
            all = all == NULL ? docs.doc[i] : ha_yaml_overlay(arena, all, docs.doc[i]);
        }
    }
    if (all == NULL) {
        all = ha_yaml_new_map(arena);
        all->place = node->place;
    }
    *tree = all;
    return 0;
}
