/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The encoding follows from the byte order mark. Without one, UTF-16 shows by the NUL
 * beside its first character, which is ASCII in the files that nines reads. iconv(3)
 * does the conversion.
 */
#include "models/text/text_encoding.h"

#include <errno.h>
#include <iconv.h>
#include <stdbool.h>
#include <string.h>

static const struct {
    const char *bytes;
    size_t length;
    const char *encoding;
} marks[] = {
    {"\xEF\xBB\xBF", 3, "UTF-8"},    {"\xFF\xFE\0\0", 4, "UTF-32LE"},
    {"\0\0\xFE\xFF", 4, "UTF-32BE"}, {"\xFF\xFE", 2, "UTF-16LE"},
    {"\xFE\xFF", 2, "UTF-16BE"},
};

/* Returns the encoding that the first bytes show, and the length of its mark. */
static const char *encoding_of(const char *bytes, size_t length, size_t *mark_length)
{
    for (size_t i = 0; i < sizeof(marks) / sizeof(marks[0]); i++) {
        if (length >= marks[i].length &&
            memcmp(bytes, marks[i].bytes, marks[i].length) == 0) {
            *mark_length = marks[i].length;
            return marks[i].encoding;
        }
    }
    *mark_length = 0;
    if (length >= 2 && (bytes[0] == '\0') != (bytes[1] == '\0')) {
        return bytes[0] == '\0' ? "UTF-16BE" : "UTF-16LE";
    }
    return "UTF-8";
}

/* Converts the bytes, and returns how many of them the encoding does not have. */
static size_t convert(struct sim_arena *arena, const char *bytes, size_t length,
                      struct ha_decoded *out)
{
    /* No byte takes more than three in UTF-8. */
    size_t room = strcmp(out->encoding, "UTF-8") == 0 ? length : 3 * length;
    iconv_t converter = iconv_open("UTF-8", out->encoding);
    size_t n_invalid = 0;
    char *from;

    out->text = NULL;
    if (converter == (iconv_t)-1) {
        return 0;
    }
    char *text = sim_arena_alloc(arena, room + 1);
    char *to = text;

    memcpy(&from, &bytes, sizeof(from)); /* iconv only reads, but lacks the const */
    while (iconv(converter, &from, &length, &to, &room) == (size_t)-1 &&
           errno != E2BIG && room > 0) {
        *to++ = '?';
        room--;
        from++;
        length--;
        n_invalid++;
    }
    iconv_close(converter);
    out->text = text;
    out->length = 0;
    for (const char *c = text; c < to; c++) {
        if (c[0] != '\r' || c[1] != '\n') {
            text[out->length++] = *c == '\r' ? '\n' : *c;
        }
    }
    text[out->length] = '\0';
    return n_invalid;
}

struct ha_decoded ha_text_decode(struct sim_arena *arena, const char *bytes,
                                 size_t length)
{
    size_t mark_length;
    struct ha_decoded out = {.encoding = encoding_of(bytes, length, &mark_length)};
    const bool is_guess = mark_length == 0 && strcmp(out.encoding, "UTF-8") == 0;

    if (convert(arena, bytes + mark_length, length - mark_length, &out) > 0 &&
        is_guess) {
        out.encoding = "Windows-1252";
        convert(arena, bytes, length, &out);
    }
    return out;
}
