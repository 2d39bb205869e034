/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Threads get their stack also where the default of the C library is small. */
#define _GNU_SOURCE /* pthread_setattr_default_np, pthread_getattr_np */
#include <criterion/criterion.h>

#include "sim/thread_start.h"

#define MUSL_STACK_BYTES ((size_t)128 << 10)

static void *measure_stack(void *bytes)
{
    pthread_attr_t attributes;

    pthread_getattr_np(pthread_self(), &attributes);
    pthread_attr_getstacksize(&attributes, bytes);
    pthread_attr_destroy(&attributes);
    return NULL;
}

Test(engine_stack, a_small_default_is_not_used)
{
    pthread_attr_t small;
    pthread_t thread;
    size_t bytes = 0;

    pthread_attr_init(&small);
    cr_assert_eq(pthread_attr_setstacksize(&small, MUSL_STACK_BYTES), 0);
    cr_assert_eq(pthread_setattr_default_np(&small), 0);
    pthread_attr_destroy(&small);
    cr_assert_eq(sim_thread_start(&thread, measure_stack, &bytes), 0);
    pthread_join(thread, NULL);
    cr_assert_geq(bytes, SIM_THREAD_STACK_BYTES);
}
