/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A tree as JSON. Keys keep their order. */
#include <stdlib.h>

#include "cli/formats/format.h"

void cli_json_write(FILE *out, const json_t *tree)
{
    char *text = cli_allocated(
        json_dumps(tree, JSON_INDENT(2) | JSON_REAL_PRECISION(17) | JSON_ENSURE_ASCII));

    fprintf(out, "%s\n", text);
    free(text);
}

void cli_write_json(FILE *out, const struct cli_content *content)
{
    cli_json_write(out, content->tree);
}
