/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Starts a thread with a stack of a known size. */
#include "sim/thread_start.h"

int sim_thread_start(pthread_t *thread, void *(*run)(void *), void *context)
{
    pthread_attr_t attributes;
    int failed = pthread_attr_init(&attributes);

    if (failed != 0) {
        return failed;
    }
    failed = pthread_attr_setstacksize(&attributes, SIM_THREAD_STACK_BYTES);
    if (failed == 0) {
        failed = pthread_create(thread, &attributes, run, context);
    }
    pthread_attr_destroy(&attributes);
    return failed;
}
