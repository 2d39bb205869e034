/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Ordered parallel work: a counter of items, a ring of places, one lock.
 *
 * A thread takes the next item if its place in the ring is free (the item `places`
 * before it was merged), works on it without the lock, and marks it done. Then it
 * merges all finished items that are next in order, unless another thread is merging
 * already: that thread will merge this item, too. Merging is done by one thread at a
 * time but without the lock, so that the others can take items meanwhile. Items should
 * last a tenth of a millisecond or more; then threads hardly ever wait for the lock.
 *
 * Since items are taken in order and every item taken is finished, the items merged
 * are always first..n-1 without a gap, also after an early stop.
 */
#include "sim/threads.h"

#include <pthread.h>

#include "sim/check.h"
#include "sim/core/guard.h"
#include "sim/thread_start.h"

#define MAX_JOBS   1024
#define MAX_PLACES (4 * MAX_JOBS)

struct crew {
    const struct sim_work *work;
    pthread_mutex_t lock;
    pthread_cond_t moved; /* something was merged: places became free */
    uint64_t next;        /* next item to take */
    uint64_t merged;      /* all items before this one are merged */
    uint64_t last;
    bool is_stopped;
    bool is_merging; /* some thread is in merge_ready */
    bool is_done[MAX_PLACES];
    struct sim_block *blocks; /* of the caller's guard */
    size_t lacking;           /* bytes that some thread could not allocate */
};

struct worker {
    struct crew *crew;
    unsigned index;
};

static _Thread_local unsigned granted = 1;

unsigned sim_threads_clamp(unsigned jobs)
{
    return jobs < 1 ? 1 : jobs > MAX_JOBS ? MAX_JOBS : jobs;
}

unsigned sim_threads_places(unsigned jobs)
{
    return 4 * sim_threads_clamp(jobs);
}

unsigned sim_threads_granted(void)
{
    return granted;
}

unsigned sim_threads_grant(unsigned jobs)
{
    const unsigned before = granted;

    granted = sim_threads_clamp(jobs);
    return before;
}

static unsigned place_of(const struct crew *crew, uint64_t item)
{
    return (unsigned)(item % crew->work->places);
}

/* Takes the next item, waiting for a free place. False: nothing left to do. */
static bool take(struct crew *crew, uint64_t *item)
{
    const struct sim_work *work = crew->work;

    for (;;) {
        if (!crew->is_stopped && work->should_stop != NULL) {
            crew->is_stopped = work->should_stop(work->context);
        }
        if (crew->is_stopped || crew->next >= crew->last) {
            return false;
        }
        if (crew->next - crew->merged < work->places) {
            *item = crew->next++;
            return true;
        }
        pthread_cond_wait(&crew->moved, &crew->lock);
    }
}

/* Merges all finished items that are next in order, unless another thread does it. */
static void merge_ready(struct crew *crew)
{
    unsigned place = place_of(crew, crew->merged);

    if (crew->is_merging) {
        return;
    }
    crew->is_merging = true;
    while (crew->is_done[place]) {
        pthread_mutex_unlock(&crew->lock);
        if (crew->work->merge != NULL) {
            crew->work->merge(crew->work->context, crew->merged, place);
        }
        pthread_mutex_lock(&crew->lock);
        crew->is_done[place] = false;
        crew->merged++;
        place = place_of(crew, crew->merged);
        pthread_cond_broadcast(&crew->moved);
    }
    crew->is_merging = false;
}

static int play_items(void *argument)
{
    struct worker *worker = argument;
    struct crew *crew = worker->crew;
    uint64_t item;

    pthread_mutex_lock(&crew->lock);
    while (take(crew, &item)) {
        unsigned place = place_of(crew, item);

        pthread_mutex_unlock(&crew->lock);
        crew->work->play(crew->work->context, worker->index, item, place);
        pthread_mutex_lock(&crew->lock);
        crew->is_done[place] = true;
        merge_ready(crew);
    }
    pthread_mutex_unlock(&crew->lock);
    return 0;
}

/* When memory runs out, the thread gives up its item, and the others take no more. */
static void *work_on(void *argument)
{
    struct crew *crew = ((struct worker *)argument)->crew;
    int failed;
    const size_t lacking = sim_guard_share(crew->blocks, play_items, argument, &failed);

    if (lacking > 0) {
        pthread_mutex_lock(&crew->lock);
        crew->lacking = lacking;
        crew->is_stopped = true;
        pthread_cond_broadcast(&crew->moved);
        pthread_mutex_unlock(&crew->lock);
    }
    return NULL;
}

uint64_t sim_threads_run(const struct sim_work *work, unsigned jobs, uint64_t first,
                         uint64_t last)
{
    struct crew crew = {.work = work,
                        .next = first,
                        .merged = first,
                        .last = last,
                        .blocks = sim_guard_blocks()};
    struct worker worker[MAX_JOBS] = {{0}};
    pthread_t thread[MAX_JOBS];
    unsigned n_started = 1;

    jobs = sim_threads_clamp(jobs);
    SIM_CHECK(work->places >= jobs && work->places <= MAX_PLACES);
    pthread_mutex_init(&crew.lock, NULL);
    pthread_cond_init(&crew.moved, NULL);
    for (unsigned i = 0; i < jobs; i++) {
        worker[i] = (struct worker){.crew = &crew, .index = i};
    }
    while (n_started < jobs &&
           sim_thread_start(&thread[n_started], work_on, &worker[n_started]) == 0) {
        n_started++;
    }
    work_on(&worker[0]);
    for (unsigned i = 1; i < n_started; i++) {
        pthread_join(thread[i], NULL);
    }
    pthread_cond_destroy(&crew.moved);
    pthread_mutex_destroy(&crew.lock);
    if (crew.lacking > 0) {
        sim_memory_lacks(crew.lacking);
    }
    return crew.merged;
}
