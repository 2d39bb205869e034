/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Fuzzes the reader of Kubernetes objects and what follows: any bytes as a file of
 * objects, or as a conformance case. Whatever is accepted is compiled and placed, with
 * preemption and explanations, so that nonsense that slips through the reader still
 * meets every plugin. A crash, a leak or a sanitizer report is the finding; an error
 * must have a message.
 */
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli/views/place_view.h"
#include "sim/check.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* Are these documents placed as they are? Designs have fuzzers of their own. */
static bool are_objects(const struct ha_docs *docs)
{
    bool is_case =
        docs->n == 1 && ha_yaml_at(docs->doc[0], "input.pendingPods") != NULL;
    bool has_pod = false;

    for (uint32_t i = 0; i < docs->n && !is_case; i++) {
        if (!ha_objects_is_object(docs->doc[i])) {
            return false;
        }
        has_pod = has_pod || strcmp(ha_yaml_text(ha_yaml_get(docs->doc[i], "kind"), ""),
                                    "Node") != 0;
    }
    return is_case || has_pod;
}

static int place_file(const char *path, struct sim_err *err)
{
    const struct ha_place_request request = {.files = {.n_files = 1, .file = &path},
                                             .keeps_all = true};
    struct ha_place place;
    const int code = ha_place_run(&place, &request, err);

    if (code == 0) {
        ha_place_find_headroom(&place);
        json_decref(cli_place_json(&(struct cli_place_answer){.place = &place}));
        ha_place_release(&place);
    }
    return code;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static FILE *file;
    char path[64];
    struct sim_arena arena;
    struct sim_err err = {0};
    struct ha_docs docs;
    int code;

    if (file == NULL) {
        file = tmpfile();
        SIM_CHECK(file != NULL);
    }
    snprintf(path, sizeof(path), "/dev/fd/%d", fileno(file));
    sim_arena_init(&arena);
    code = ha_docs_parse(&arena, "fuzz.yaml", (const char *)data, size, &docs, &err);
    if (code == 0 && are_objects(&docs)) {
        SIM_CHECK(ftruncate(fileno(file), 0) == 0);
        SIM_CHECK(pwrite(fileno(file), data, size, 0) == (ssize_t)size);
        code = place_file(path, &err);
    }
    SIM_CHECK(code == 0 || err.message[0] != '\0');
    sim_arena_clear(&arena);
    return 0;
}
