/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A string is written without quotes only if no YAML reader can take it for something
 * else: it starts with a letter, contains only letters, digits and a few harmless
 * characters, and is not a word with a meaning in YAML 1.1 or 1.2 (true, no, null). So
 * the string "1.34" does not become a number. Values that had no quotes in the input
 * get none here.
 *
 * Values without a line in a user's file come from the defaults of the chart or from
 * --set, whose argument is shown as the origin.
 */
#include "models/text/yaml_write.h"

#include <string.h>
#include <strings.h>

#include "models/text/printable.h"

#define ORIGIN_COLUMN  44
#define CHART_DEFAULTS "configs/schema/vcluster-chart.yaml"

struct writer {
    FILE *out;
    bool has_origins;
};

/* Writes a double-quoted scalar with the escapes of YAML. Returns its width. */
static int put_quoted(FILE *out, const char *text)
{
    int width = 2;

    fputc('"', out);
    for (size_t n; *text != '\0'; text += n) {
        uint32_t c;

        n = ha_char_read(text, &c);
        if (c == '"' || c == '\\') {
            width += fprintf(out, "\\%c", (int)c);
        } else if (c == '\n') {
            width += fprintf(out, "\\n");
        } else if (!ha_char_is_printable(c)) {
            width += fprintf(out, "\\U%08X", c);
        } else {
            fwrite(text, 1, n, out);
            width++;
        }
    }
    fputc('"', out);
    return width;
}

#define LETTERS  "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define HARMLESS LETTERS "0123456789_./-"

/* True if every YAML reader takes the unquoted text for a string. */
static bool is_word(const char *text)
{
    static const char *const meanings[] = {"true", "false", "yes", "no", "on",
                                           "off",  "null",  "y",   "n"};
    const size_t length = strlen(text);

    if (length == 0 || strchr(LETTERS, text[0]) == NULL || text[length - 1] == ' ' ||
        text[strspn(text, HARMLESS " ()")] != '\0') {
        return false;
    }
    for (size_t i = 0; i < sizeof(meanings) / sizeof(meanings[0]); i++) {
        if (strcasecmp(text, meanings[i]) == 0) {
            return false;
        }
    }
    return true;
}

/* True if a number, true or null can be written unchanged. */
static bool is_harmless(const char *text)
{
    return text[strspn(text, HARMLESS "+")] == '\0' && strncmp(text, "--", 2) != 0 &&
           strcmp(text, "-") != 0;
}

static int put_scalar(FILE *out, const struct ha_yaml *node)
{
    if (node->is_plain && node->text[0] == '\0') {
        return fprintf(out, "null");
    }
    if (is_word(node->written) || (node->is_plain && is_harmless(node->text))) {
        return fprintf(out, "%s", node->text);
    }
    return put_quoted(out, node->written);
}

static void put_origin(const struct writer *w, const struct ha_yaml *node, int used)
{
    const char *file = node->place.file != NULL ? node->place.file : CHART_DEFAULTS;

    if (!w->has_origins) {
        return;
    }
    fprintf(w->out, "%*s# ", used < ORIGIN_COLUMN ? ORIGIN_COLUMN - used : 1, "");
    if (strcmp(file, CHART_DEFAULTS) == 0) {
        fputs("default", w->out);
        return;
    }
    ha_put_line(w->out, file, strlen(file));
    if (node->place.line > 0) {
        fprintf(w->out, ":%d", node->place.line);
    }
}

static void put_children(const struct writer *w, const struct ha_yaml *node,
                         int indent);

/* Writes the value after a key or a dash; `used` columns of the line are taken. */
static void put_value(const struct writer *w, const struct ha_yaml *node, int indent,
                      int used, bool is_item)
{
    if (node->kind == HA_YAML_SCALAR) {
        fputc(' ', w->out);
        used += 1 + put_scalar(w->out, node);
        put_origin(w, node, used);
        fputc('\n', w->out);
    } else if (node->n == 0) {
        fputs(node->kind == HA_YAML_MAP ? " {}\n" : " []\n", w->out);
    } else if (is_item) {
        fputc(' ', w->out); /* the first child is on the line of the dash */
        put_children(w, node, indent + 2);
    } else {
        fprintf(w->out, "\n%*s", indent + 2, "");
        put_children(w, node, indent + 2);
    }
}

/* The first line is already indented. The recursion is bounded, because the reader
 * allows at most 200 levels. */
static void put_children(const struct writer *w, const struct ha_yaml *node, int indent)
{
    for (uint32_t i = 0; i < node->n; i++) {
        int used = indent;

        fprintf(w->out, "%*s", i == 0 ? 0 : indent, "");
        if (node->kind == HA_YAML_LIST) {
            fputc('-', w->out);
            put_value(w, node->item[i], indent, used + 1, true);
            continue;
        }
        if (is_word(node->entry[i].key)) {
            used += fprintf(w->out, "%s", node->entry[i].key);
        } else {
            used += put_quoted(w->out, node->entry[i].key);
        }
        fputc(':', w->out);
        put_value(w, node->entry[i].value, indent, used + 1, false);
    }
}

void ha_yaml_write(FILE *out, const struct ha_yaml *tree, bool has_origins)
{
    const struct writer w = {out, has_origins};

    if (tree != NULL && tree->kind != HA_YAML_SCALAR && tree->n > 0) {
        put_children(&w, tree, 0);
    } else {
        fputs("{}\n", out);
    }
}
