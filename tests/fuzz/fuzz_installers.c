/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Fuzzes the files of installers, INI inventories and `nines import`. Each input is
 * read as a design, and as a host that is imported. An error must have a message.
 */
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include "models/readers/import.h"
#include "models/readers/known_kinds.h"
#include "sim/check.h"
#include "tests/fuzz/merged_design.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static const char *const path = FUZZ_FILE;

static int parse(struct ha_layers *layers, const char *text, size_t size,
                 struct ha_docs **docs, struct sim_err *err)
{
    *docs = sim_arena_alloc(layers->arena, sizeof(**docs));
    return ha_input_parse(layers->arena, path,
                          sim_arena_strndup(layers->arena, text, size), *docs, err);
}

static int as_design(struct ha_layers *layers, const char *text, size_t size,
                     struct sim_err *err)
{
    struct ha_docs *docs;
    const int code = parse(layers, text, size, &docs, err);

    return code != 0 ? code : ha_layers_add_files(layers, 1, docs, &path, err);
}

static int as_imported_host(struct ha_layers *layers, const char *text, size_t size,
                            struct sim_err *err)
{
    FILE *out = fopen("/dev/null", "w");
    struct ha_docs *docs;
    int code = parse(layers, text, size, &docs, err);

    SIM_CHECK(out != NULL);
    code = code != 0 ? code : ha_layers_add_documents(layers, 1, docs, &path, err);
    code = code != 0 ? code : ha_import(layers, true, NULL, out, err);
    (void)fclose(out);
    return code;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    fuzz_layers(as_design, NULL, (const char *)data, size);
    fuzz_layers(as_imported_host, NULL, (const char *)data, size);
    return 0;
}
