/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The engine never ends the process of a program that uses it: lack of memory, a model
 * that is too large and errors inside GSL come back as values.
 */
#include <criterion/criterion.h>
#include <gsl/gsl_errno.h>
#include <stdlib.h>
#include <string.h>

#include "sim/sim.h"
#include "sim/threads.h"
#include "tests/support/kofn.h"

static struct kofn *small(void)
{
    static struct kofn kofn;

    kofn_init(&kofn, 3, 2, sim_dist_exponential(1e6), sim_dist_exponential(1e4));
    return &kofn;
}

static int run(const struct sim_model *model, enum sim_method method,
               struct sim_err *err)
{
    struct sim_study study = sim_study_default();
    struct sim_result result;

    study.method = method;
    study.jobs = 2;
    study.years = 10.0;
    const int failed = sim_study_run(model, &study, &result, err);

    sim_result_release(&result);
    return failed;
}

Test(engine_limits, out_of_memory_is_an_error_under_every_method)
{
    struct kofn *kofn = small();
    struct sim_err err;

    kofn->model.state_bytes = (size_t)1 << 41;
    for (int method = SIM_METHOD_AUTO; method <= SIM_METHOD_EXACT; method++) {
        cr_assert_eq(run(&kofn->model, (enum sim_method)method, &err), -SIM_ERR_MEMORY);
        cr_assert(strstr(err.message, "out of memory") != NULL);
    }
}

/* Item 5 of 100 asks for more memory than there is. */
static void play(void *context, unsigned worker, uint64_t item, unsigned place)
{
    (void)context, (void)worker, (void)place;
    sim_alloc(item == 5 ? (size_t)1 << 41 : 1000, 1); /* never freed by this function */
}

static int play_items(void *context)
{
    const struct sim_work work = {.play = play, .places = 16};

    sim_threads_run(&work, 4, 0, 100);
    *(bool *)context = true;
    return 0;
}

Test(engine_limits, memory_that_one_thread_lacks_ends_the_work_of_all)
{
    bool is_done = false;

    cr_assert_eq(sim_guard(play_items, &is_done, NULL), -SIM_ERR_MEMORY);
    cr_assert_not(is_done);
}

/* An arena from outside keeps what it had; one made in the work is gone with it. */
static int fill_arenas(void *context)
{
    struct sim_arena inside;

    sim_arena_init(&inside);
    sim_arena_alloc(&inside, 100000);
    sim_arena_strdup(context, "kept");
    sim_arena_alloc(context, (size_t)1 << 41);
    return 0;
}

Test(engine_limits, arenas_from_outside_survive)
{
    struct sim_arena arena;

    sim_arena_init(&arena);
    const char *before = sim_arena_strdup(&arena, "before");
    cr_assert_eq(sim_guard(fill_arenas, &arena, NULL), -SIM_ERR_MEMORY);
    cr_assert_str_eq(before, "before");
    cr_assert_str_eq(sim_arena_strdup(&arena, "after"), "after");
    sim_arena_clear(&arena);
}

Test(engine_limits, a_model_that_is_too_large_is_an_error)
{
    struct kofn *kofn = small();
    struct sim_err err;

    kofn->model.n_services = SIM_MAX_SERVICES + 1;
    cr_assert_eq(run(&kofn->model, SIM_METHOD_CRUDE, &err), -SIM_ERR_LIMIT);
    cr_assert_str_eq(err.message, "the model has 17 services, at most 16");
    kofn->model.n_services = 1;
    kofn->model.n_causes = SIM_MAX_CAUSES + 1;
    cr_assert_eq(run(&kofn->model, SIM_METHOD_CRUDE, &err), -SIM_ERR_LIMIT);
}

static void ignore(const char *reason, const char *file, int line, int code)
{
    (void)reason, (void)file, (void)line, (void)code;
}

Test(engine_limits, the_handler_of_gsl_is_given_back)
{
    struct sim_err err;

    gsl_set_error_handler(ignore);
    cr_assert_eq(run(&small()->model, SIM_METHOD_BIASED, &err), 0);
    cr_assert(gsl_set_error_handler(NULL) == ignore);
}
