/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "cli/console/command_line.h"

#include <inttypes.h>
#include <string.h>

#include "models/text/printable.h"

void cli_put_word(FILE *out, const char *word)
{
    static const char harmless[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
        "0123456789-_./=,:%+@[]";

    if (word[0] != '\0' && word[strspn(word, harmless)] == '\0') {
        fputs(word, out);
        return;
    }
    fputc('\'', out);
    while (*word != '\0') {
        const size_t length = strcspn(word, "'");

        ha_put_line(out, word, length);
        word += length;
        if (*word == '\'') {
            fputs("'\\''", out);
            word++;
        }
    }
    fputc('\'', out);
}

static void put_flag(FILE *out, const char *flag, const char *value)
{
    fprintf(out, " %s ", flag);
    cli_put_word(out, value);
}

/* Does a later --set replace the value of this one? The first item of a list must be
 * set before the second, so paths with items are never left out. */
static bool is_replaced(const struct ha_design_request *design, uint32_t at)
{
    const char *set = design->set[at];
    const size_t length = strcspn(set, "=") + 1;

    for (uint32_t i = at + 1; i < design->n_sets && strcspn(set, "[") > length; i++) {
        if (strncmp(set, design->set[i], length) == 0) {
            return true;
        }
    }
    return false;
}

void cli_put_design(FILE *out, const struct ha_design_request *design)
{
    for (uint32_t i = 0; i < design->n_files; i++) {
        put_flag(out, "-f", design->file[i]);
    }
    for (uint32_t i = 0; i < design->n_sets; i++) {
        if (!is_replaced(design, i)) {
            put_flag(out, "--set", design->set[i]);
        }
    }
    if (design->design != NULL) {
        put_flag(out, "--design", design->design);
    }
    if (design->release != NULL) {
        put_flag(out, "--release", design->release);
    }
    if (design->chart_version != NULL) {
        put_flag(out, "--chart-version", design->chart_version);
    }
    if (design->catalog != NULL) {
        put_flag(out, "--catalog", design->catalog);
    }
    if (design->replicas > 0) {
        fprintf(out, " --replicas %" PRId32, design->replicas);
    }
}
