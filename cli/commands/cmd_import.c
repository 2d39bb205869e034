/* SPDX-License-Identifier: GPL-3.0-or-later */
/* nines import: a host file from the objects of a real cluster. */
#include <stdio.h>

#include "cli/commands/commands.h"
#include "cli/console/error.h"
#include "cli/console/options.h"
#include "models/readers/import_host.h"

static const struct cli_usage usage = {
    .name = "import",
    .synopsis = "nines import [FILE]...",
    .about = "Writes a host file that describes a real cluster. Comments name each "
             "guess. Without\nFILE it reads standard input.",
    .examples =
        "  kubectl get nodes,pods,sc,pdb -A -o yaml | nines import > host.yaml\n"
        "  nines import nodes.yaml pods.yaml > host.yaml",
    .after = "Exit codes: 0 written; 1 could not finish; 2 wrong usage or input.",
};

static int import(const struct cli_list *files)
{
    const char *const input = "-";
    const uint32_t n = files->n > 0 ? files->n : 1;
    struct sim_arena arena;
    struct ha_docs *docs;
    struct sim_err err;
    int code = 0;

    sim_arena_init(&arena);
    docs = sim_arena_calloc(&arena, n, sizeof(*docs));
    for (uint32_t i = 0; i < n && code == 0; i++) {
        code =
            ha_docs_read(&arena, files->n > 0 ? files->item[i] : input, &docs[i], &err);
    }
    if (code == 0) {
        code = ha_import_host(&arena, docs, n, stdout, &err);
    }
    code = code == 0 ? CLI_EXIT_DONE : cli_fail(&err);
    sim_arena_clear(&arena);
    return code;
}

int cmd_import(int argc, char **argv)
{
    struct cli_talk talk = {0};
    struct cli_list files = {0, NULL};
    const struct cli_option rows[] = {CLI_ROWS_TALK(&talk), CLI_ROWS_END};
    int code = cli_parse(&usage, rows, argc, argv, &files);

    if (code == CLI_PARSED) {
        code = import(&files);
    }
    cli_list_release(&files);
    return code;
}
