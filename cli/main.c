/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The entry point: installs the signal handlers, finds the command in the table and
 * runs it under a guard, which makes lack of memory an error. A command returns the
 * exit code; here only one thing can still change it: standard output that could not be
 * written (full disk, closed pipe) turns every code into 1.
 */
#include <stdio.h>
#include <string.h>

#include "cli/commands/commands.h"
#include "cli/console/error.h"
#include "cli/console/signals.h"
#include "models/text/input_faults.h"
#include "models/text/file.h"
#include "models/text/platform.h"
#include "sim/memory.h"

struct arguments {
    int argc;
    char **argv;
    int exit_code;
};

static int dispatch(int argc, char **argv)
{
    const char *word = argc > 1 ? argv[1] : "help";
    const struct cli_command *command;

    if (strcmp(word, "-h") == 0 || strcmp(word, "--help") == 0) {
        word = "help";
    } else if (strcmp(word, "-V") == 0 || strcmp(word, "--version") == 0) {
        word = "version";
    }
    command = cli_command_find(word);
    if (command == NULL) {
        return cli_command_unknown(word);
    }
    if (argc <= 1) {
        return command->run(argc, argv);
    }
    return command->run(argc - 1, argv + 1);
}

static int run(void *context)
{
    struct arguments *a = context;

    a->exit_code = dispatch(a->argc, a->argv);
    return 0;
}

/* Prints each fault of a design, also if others follow. */
static void print_fault(const struct sim_err *err)
{
    (void)cli_fail(err);
}

int main(int argc, char **argv)
{
    struct arguments a = {.argc = argc, .argv = argv};
    struct sim_err err;

    ha_keep_freed_memory();
    cli_signals_install();
    ha_buffer_stdout();
    cli_error_arguments(argv);
    ha_fault_listen(print_fault);
    int code = sim_guard(run, &a, &err) == 0 ? a.exit_code : cli_fail(&err);

    if (ha_flush_stdout(&err) != 0) {
        code = cli_fail(&err);
    }
    return code;
}
