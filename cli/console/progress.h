/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Shows progress on stderr: one redrawn line on a terminal, a new line every few
 * seconds with --progress plain, otherwise nothing. A thread draws it, because a method
 * may compute for a long time between two reports.
 *
 *     struct cli_progress progress;
 *     cli_progress_start(&progress, talk);
 *     struct cli_progress_of of = {&progress, name, year_s};     for each design
 *     study.progress = cli_progress_show;
 *     study.progress_context = &of;
 *     ... run the studies ...
 *     cli_progress_end(&progress);                                before any output
 */
#ifndef CLI_PROGRESS_H
#define CLI_PROGRESS_H

#include <pthread.h>
#include <stdbool.h>
#include <time.h>

#include "cli/console/options.h"
#include "sim/study.h"

struct cli_progress {
    enum cli_progress_mode mode; /* resolved: bar, plain or none */
    pthread_t thread;            /* draws; runs unless the mode is none */
    pthread_mutex_t lock;        /* for everything below */
    pthread_cond_t changed;      /* another design, or the end */
    clockid_t wait_clock;        /* by which a wait for `changed` ends */
    bool is_over;
    const char *name; /* what is simulated; NULL: nothing yet */
    double year_s;
    struct sim_progress latest;
    struct timespec at;    /* when `latest` arrived */
    struct timespec began; /* when the first report of this design arrived */
};

/* One of the designs that are simulated in turn. */
struct cli_progress_of {
    struct cli_progress *progress;
    const char *name;
    double year_s; /* 0: simulated_years is the number of finished designs */
};

/* Resolves --progress and -q for this process, and begins to draw. */
void cli_progress_start(struct cli_progress *progress, const struct cli_talk *talk);

/* A sim_progress_fn; context is a struct cli_progress_of. */
void cli_progress_show(const struct sim_progress *latest, void *context);

/* Removes the bar and ends the thread. */
void cli_progress_end(struct cli_progress *progress);

#endif
