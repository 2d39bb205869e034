/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads YAML files. */
#include "models/text/yaml_file.h"

#include <string.h>

#include "models/text/source_line.h"

/* False for a file that is empty or has only "---" and comments. A written null or {}
 * is a document. */
static bool has_document(const struct ha_docs *docs)
{
    for (uint32_t i = 0; i < docs->n; i++) {
        if (docs->doc[i]->kind != HA_YAML_SCALAR || docs->doc[i]->length > 0) {
            return true;
        }
    }
    return false;
}

int ha_docs_read_one_of(struct sim_arena *arena, const char *path, uint32_t n_files,
                        struct ha_docs *out, struct sim_err *err)
{
    const char *name = strcmp(path, "-") == 0 ? HA_STDIN_NAME : path;
    const char *text;
    size_t length;
    int code = ha_source_read(path, &text, &length, err);

    if (code == 0) {
        code = ha_docs_parse(arena, name, text, length, out, err);
    }
    if (code == 0 && !has_document(out) &&
        (n_files < 2 || memchr(text, '#', length) == NULL)) {
        code = sim_err_set(err, SIM_ERR_INPUT,
                           "%s is empty: expected a YAML document, for example "
                           "vCluster values or a kind: Host",
                           name);
        sim_err_hint(err, "check the command that writes it; to simulate the chart's "
                          "defaults: echo '{}' | nines run -f -");
    }
    return code;
}

int ha_docs_read(struct sim_arena *arena, const char *path, struct ha_docs *out,
                 struct sim_err *err)
{
    return ha_docs_read_one_of(arena, path, 1, out, err);
}
