/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Parallel work with ordered merging. Several threads work on the items first..last-1.
 * Their outcomes are merged one at a time, in item order, so sums are equal to the last
 * bit for any number of threads.
 */
#ifndef SIM_THREADS_H
#define SIM_THREADS_H

#include <stdbool.h>
#include <stdint.h>

struct sim_work {
    void *context;
    /* Works on `item` on thread `worker` (0..jobs-1). Stores the outcome in `place`
     * (0..places-1), where it stays until it is merged. Called without a lock. */
    void (*play)(void *context, unsigned worker, uint64_t item, unsigned place);
    /* Merges the outcome of `item` from `place`. Called in item order, one at a time.
     * NULL: nothing is merged. */
    void (*merge)(void *context, uint64_t item, unsigned place);
    /* Called under the lock before each item is taken. True: take no more items. */
    bool (*should_stop)(void *context);
    unsigned places; /* outcomes that can wait to be merged, >= jobs */
};

/* The number of threads that will be used when `jobs` are asked for: 1..1024. */
unsigned sim_threads_clamp(unsigned jobs);

/* A good number of places for `jobs` threads. */
unsigned sim_threads_places(unsigned jobs);

/* Work that has no study, such as a drill, asks here how many threads it may use. Each
 * thread has its own grant, which is 1 at first. So work that already runs beside other
 * work starts no further threads, unless it is granted them. sim_threads_grant returns
 * the earlier grant. */
unsigned sim_threads_granted(void);
unsigned sim_threads_grant(unsigned jobs);

/* Works on items first..last-1 with `jobs` threads; the caller is one of them. Returns
 * the first item not done: `last`, or less after should_stop. All items before it are
 * merged, none from it on. When threads cannot be started, fewer do the work. */
uint64_t sim_threads_run(const struct sim_work *work, unsigned jobs, uint64_t first,
                         uint64_t last);

#endif
