/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Each file is opened and read once, and its text is kept until the process ends. A
 * pipe cannot be read twice: `-f <(kubectl get nodes -o yaml)` is a pipe, and standard
 * input often is. The kept text serves the next step of a command, the next design of a
 * comparison, and messages that show the faulty line.
 *
 * A message about a value from a built-in file names no place, because the user does
 * not have that file.
 */
#include "models/text/source_line.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "models/text/assets.h"
#include "models/text/file.h"
#include "models/text/yaml.h"

#define MAX_MESSAGE 768 /* the size of a message in struct sim_err */
#define MAX_BYTES   ((size_t)512 * 1024 * 1024)

void ha_source_excerpt(struct sim_err *err, const char *text, size_t length, int line)
{
    size_t at = 0;
    size_t end;
    size_t n;

    for (int i = 1; i < line; i++) {
        const char *newline = memchr(text + at, '\n', length - at);

        if (newline == NULL) {
            return;
        }
        at = (size_t)(newline - text) + 1;
    }
    for (end = at; end < length && text[end] != '\n' && text[end] != '\r'; end++) {
    }
    n = end - at;
    if (n >= sizeof(err->excerpt)) {
        n = sizeof(err->excerpt) - 1;
    }
    for (size_t i = 0; i < n; i++) {
        unsigned char c = (unsigned char)text[at + i];

        err->excerpt[i] = c < 0x20 || c == 0x7f ? ' ' : (char)c;
    }
    err->excerpt[n] = '\0';
}

/* ---- the texts read so far ---- */

struct text {
    const char *name; /* as typed, or "<stdin>" */
    char *bytes;
    size_t length;
    struct text *older;
};

static struct text *texts;
static struct sim_arena text_names;

static const struct text *find_text(const char *name)
{
    const struct text *text = texts;

    while (text != NULL && strcmp(text->name, name) != 0) {
        text = text->older;
    }
    return text;
}

const char *ha_source_line(const char *name, int line)
{
    const struct text *text = name != NULL && line > 0 ? find_text(name) : NULL;
    const char *at = text != NULL ? text->bytes : NULL;

    if (at != NULL && strncmp(at, "\xef\xbb\xbf", 3) == 0) {
        at += 3; /* the byte order mark */
    }
    for (; at != NULL && line > 1; line--) {
        at = strchr(at, '\n');
        at = at != NULL ? at + 1 : NULL;
    }
    return at;
}

static int keep_text(FILE *file, const char *name, struct sim_err *err)
{
    struct text *text;
    size_t length;
    char *bytes;
    int code = 0;

    errno = 0;
    bytes = ha_stream_read(file, MAX_BYTES, &length);
    if (bytes == NULL || ferror(file)) {
        code = sim_err_set(err, SIM_ERR_IO, "cannot read %s: %s", name,
                           errno != 0 ? strerror(errno) : "out of memory");
    } else if (length > MAX_BYTES) {
        code = sim_err_set(err, SIM_ERR_LIMIT, "%s is larger than 512 MiB", name);
    }
    if (code != 0) {
        free(bytes);
        return code;
    }
    text = sim_arena_alloc(&text_names, sizeof(*text));
    text->name = sim_arena_strdup(&text_names, name);
    text->bytes = bytes;
    text->length = length;
    text->older = texts;
    texts = text;
    return 0;
}

/* ---- messages ---- */

static int report(struct sim_err *err, const struct ha_origin *place,
                  const char *message)
{
    const struct text *text;

    sim_err_set(err, SIM_ERR_INPUT, "%s", message);
    if (err == NULL || place == NULL || place->file == NULL) {
        return -SIM_ERR_INPUT;
    }
    text = find_text(place->file);
    if (text == NULL && ha_asset_find(place->file) != NULL) {
        return -SIM_ERR_INPUT; /* the user does not have that file */
    }
    sim_err_at(err, place->file, place->line, place->column);
    if (text != NULL && place->line > 0) {
        ha_source_excerpt(err, text->bytes, text->length, place->line);
    }
    return -SIM_ERR_INPUT;
}

int ha_origin_error(struct sim_err *err, const struct ha_origin *place, const char *fmt,
                    ...)
{
    char message[MAX_MESSAGE];
    va_list ap;

    va_start(ap, fmt);
    vsnprintf(message, sizeof(message), fmt, ap);
    va_end(ap);
    return report(err, place, message);
}

int ha_yaml_error(struct sim_err *err, const struct ha_yaml *node, const char *fmt, ...)
{
    char message[MAX_MESSAGE];
    va_list ap;
    int code;

    va_start(ap, fmt);
    vsnprintf(message, sizeof(message), fmt, ap);
    va_end(ap);
    code = report(err, node != NULL ? &node->place : NULL, message);
    if (err != NULL && node != NULL && node->kind == HA_YAML_SCALAR &&
        node->length > 0 && node->length < 120) {
        err->excerpt_len = (int)strlen(node->is_plain ? node->written : node->text);
    }
    return code;
}

/* ---- reading ---- */

static int read_once(const char *path, struct sim_err *err)
{
    FILE *file;
    int code;

    if (strcmp(path, "-") == 0) {
        return keep_text(stdin, HA_STDIN_NAME, err);
    }
    file = fopen(path, "rb");
    if (file == NULL) {
        return sim_err_set(err, SIM_ERR_IO, "cannot open %s: %s", path,
                           strerror(errno));
    }
    code = keep_text(file, path, err);
    fclose(file);
    return code;
}

int ha_source_read(const char *path, const char **text, size_t *length,
                   struct sim_err *err)
{
    const char *name = strcmp(path, "-") == 0 ? HA_STDIN_NAME : path;
    const struct text *kept = find_text(name);
    int code = kept == NULL ? read_once(path, err) : 0;

    if (code == 0) {
        kept = find_text(name);
        *text = kept->bytes;
        *length = kept->length;
    }
    return code;
}
