/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Runs another program (gnuplot) without a shell, and with a time limit. */
#ifndef PLOT_GNUPLOT_H
#define PLOT_GNUPLOT_H

#include <stddef.h>

#include "sim/err.h"

/* Gnuplot takes about a second for a deck. */
#define PLOT_PROCESS_LIMIT_S 60.0

/*
 * Runs argv (NULL-terminated; argv[0] is looked up on the PATH) in directory `dir`
 * (NULL: the current one), with /dev/null as standard input and output, and waits for
 * it. Errors: SIM_ERR_TOOL when the program is missing, fails, is killed, or runs
 * longer than limit_s seconds; the message holds the last line it wrote to stderr.
 * SIM_ERR_INTERRUPTED when SIGINT, SIGTERM or SIGHUP came: the program was killed.
 */
int plot_process_run(const char *const *argv, const char *dir, double limit_s,
                     struct sim_err *err);

/* Runs argv like plot_process_run, and keeps the first size - 1 bytes of its standard
 * output in `text`. */
int plot_process_read(const char *const *argv, double limit_s, char *text, size_t size,
                      struct sim_err *err);

#endif
