/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Rows as CSV (RFC 4180). Numbers read back as equal doubles; null is an empty field.
 * A text that begins with = + - @ gets an apostrophe in front: spreadsheets would take
 * it for a formula, and formulas can run programs.
 */
#include <string.h>

#include "cli/formats/format.h"

static void put_text(FILE *out, const char *text)
{
    const bool is_formula = *text != '\0' && strchr("=+-@", *text) != NULL;
    const char *quote = strpbrk(text, ",\"\r\n") != NULL ? "\"" : "";

    fprintf(out, "%s%s", quote, is_formula ? "'" : "");
    for (; *text != '\0'; text++) {
        fputs(*text == '"' ? "\"" : "", out);
        fputc(*text, out);
    }
    fputs(quote, out);
}

static void put_fields(FILE *out, const json_t *value)
{
    if (json_is_string(value)) {
        put_text(out, json_string_value(value));
    } else if (json_is_integer(value)) {
        fprintf(out, "%" JSON_INTEGER_FORMAT, json_integer_value(value));
    } else if (json_is_real(value)) {
        fprintf(out, "%.17g", json_real_value(value));
    }
    for (size_t i = 0; i < json_array_size(value); i++) {
        fputs(i > 0 ? "," : "", out);
        put_fields(out, json_array_get(value, i));
    }
}

void cli_write_csv(FILE *out, const struct cli_content *content)
{
    for (size_t i = 0; i < json_array_size(content->tree); i++) {
        put_fields(out, json_array_get(content->tree, i));
        fputs("\r\n", out);
    }
}
