/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Builds documents. The text of the last span collects in a stream, so that functions
 * that write to a FILE can add to it. It moves to the arena when the next span begins.
 */
#include "cli/formats/document.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "cli/formats/format.h"
#include "sim/check.h"

void cli_document_init(struct cli_document *doc)
{
    memset(doc, 0, sizeof(*doc));
    sim_arena_init(&doc->arena);
    doc->more = cli_allocated(open_memstream(&doc->buffer, &doc->length));
}

static void end_span(struct cli_document *doc)
{
    if (fflush(doc->more) != 0 || ferror(doc->more)) {
        cli_allocated(NULL);
    }
    if (doc->span != NULL) {
        doc->span->text = sim_arena_strndup(&doc->arena, doc->buffer, doc->length);
    }
    if (fseek(doc->more, 0, SEEK_SET) != 0) {
        cli_allocated(NULL);
    }
    doc->span = NULL;
}

bool cli_block_is_empty(const struct cli_block *block)
{
    return block->n_rows <= (block->kind == CLI_TABLE ? 1U : 0U);
}

void cli_document_end(struct cli_document *doc)
{
    end_span(doc);
    for (struct cli_block **at = &doc->first; *at != NULL;) {
        if (cli_block_is_empty(*at)) {
            *at = (*at)->next;
        } else {
            at = &(*at)->next;
        }
    }
}

void cli_document_release(struct cli_document *doc)
{
    fclose(doc->more);
    free(doc->buffer);
    sim_arena_clear(&doc->arena);
}

struct cli_block *cli_block(struct cli_document *doc, enum cli_block_kind kind)
{
    struct cli_block *block = sim_arena_alloc(&doc->arena, sizeof(*block));

    end_span(doc);
    block->kind = kind;
    block->indent = doc->indent;
    *(doc->last != NULL ? &doc->last->next : &doc->first) = block;
    doc->last = block;
    doc->row = NULL;
    doc->cell = NULL;
    return block;
}

static void begin_row(struct cli_document *doc)
{
    struct cli_row *row = sim_arena_alloc(&doc->arena, sizeof(*row));

    SIM_CHECK(doc->last != NULL);
    *(doc->row != NULL ? &doc->row->next : &doc->last->row) = row;
    doc->last->n_rows++;
    doc->row = row;
    doc->cell = NULL;
}

static void begin_cell(struct cli_document *doc)
{
    struct cli_cell *cell = sim_arena_alloc(&doc->arena, sizeof(*cell));

    SIM_CHECK(doc->row != NULL);
    end_span(doc);
    *(doc->cell != NULL ? &doc->cell->next : &doc->row->cell) = cell;
    doc->cell = cell;
    if (++doc->row->n_cells > doc->last->n_columns) {
        doc->last->n_columns++;
    }
}

__attribute__((format(printf, 2, 0))) static struct cli_span *
add_span(struct cli_document *doc, const char *fmt, va_list args)
{
    struct cli_span *span = sim_arena_alloc(&doc->arena, sizeof(*span));

    SIM_CHECK(doc->cell != NULL);
    *(doc->span != NULL ? &doc->span->next : &doc->cell->span) = span;
    end_span(doc);
    doc->span = span;
    vfprintf(doc->more, fmt, args);
    return span;
}

static struct cli_block *begin_text(struct cli_document *doc, enum cli_block_kind kind)
{
    cli_block(doc, kind);
    begin_row(doc);
    begin_cell(doc);
    return doc->last;
}

/* Defines a function that evaluates `before`, adds a span, and evaluates `after`. */
#define DEFINE_ADDER(name, before, after)                                              \
    struct cli_span *name(struct cli_document *doc, const char *fmt, ...)              \
    {                                                                                  \
        va_list args;                                                                  \
                                                                                       \
        (void)(before);                                                                \
        va_start(args, fmt);                                                           \
        add_span(doc, fmt, args);                                                      \
        va_end(args);                                                                  \
        (void)(after);                                                                 \
        return doc->span;                                                              \
    }

DEFINE_ADDER(cli_title, begin_text(doc, CLI_TITLE), 0)
DEFINE_ADDER(cli_heading, begin_text(doc, CLI_HEADING), 0)
DEFINE_ADDER(cli_subheading, begin_text(doc, CLI_SUBHEADING), 0)
DEFINE_ADDER(cli_appendix, begin_text(doc, CLI_APPENDIX), 0)
DEFINE_ADDER(cli_paragraph, begin_text(doc, CLI_PARAGRAPH), 0)
DEFINE_ADDER(cli_below, begin_text(doc, CLI_PARAGRAPH), doc->last->is_attached = true)
DEFINE_ADDER(cli_item, (begin_row(doc), begin_cell(doc)), 0)
DEFINE_ADDER(cli_cell, begin_cell(doc), 0)
DEFINE_ADDER(cli_line, 0, doc->span->starts_line = true)
DEFINE_ADDER(cli_add, 0, 0)

struct cli_span *cli_row_of(struct cli_document *doc, const char *const *text)
{
    begin_row(doc);
    for (; *text != NULL; text++) {
        cli_cell(doc, "%s", *text);
    }
    return doc->span;
}

struct cli_block *cli_table_of(struct cli_document *doc, const char *const *head)
{
    cli_block(doc, CLI_TABLE);
    cli_row_of(doc, head);
    return doc->last;
}

struct cli_block *cli_begin_commands(struct cli_document *doc, const char *label)
{
    cli_block(doc, CLI_COMMANDS)->label = label;
    return doc->last;
}

void cli_add_command(struct cli_document *doc, const char *words)
{
    cli_row(doc, words)->names_program = true;
    cli_add(doc, "%s", ""); /* an argument may contain the name of the program */
}

void cli_code(struct cli_document *doc, const char *language, const char *text)
{
    cli_block(doc, CLI_CODE)->label = language;
    cli_row(doc, text);
}

void cli_figure(struct cli_document *doc, const char *caption, const char *svg,
                const char *phone_svg)
{
    cli_block(doc, CLI_FIGURE);
    cli_row(doc, caption, svg, phone_svg);
}

const char *cli_plural(uint64_t n)
{
    return n == 1 ? "" : "s";
}

struct cli_column cli_column_of(const struct cli_block *block, uint32_t column)
{
    return column < CLI_STYLED_COLUMNS ? block->column[column]
                                       : (struct cli_column){.least = 0};
}

void cli_line_if_any(struct cli_document *doc, const char *text)
{
    if (text != NULL) {
        cli_line(doc, "%s", text);
    }
}
