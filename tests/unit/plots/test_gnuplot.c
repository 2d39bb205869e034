/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Child processes: what they say is kept, and none is waited for without limit. */
#include <criterion/criterion.h>
#include <signal.h>
#include <string.h>

#include "plots/gnuplot.h"

#define LIMIT_S 0.02

Test(gnuplot, output_is_kept_up_to_the_size_given)
{
    const char *const argv[] = {"sh", "-c", "pwd; echo unseen >&2", NULL};
    char text[4];
    struct sim_err err = {0};

    cr_assert_eq(plot_process_read(argv, 60, text, sizeof(text), &err), 0, "%s",
                 err.message);
    cr_expect_eq(strlen(text), 3);
}

Test(gnuplot, last_line_of_a_failure_is_reported)
{
    const char *const argv[] = {"sh", "-c", "pwd >&2; echo; exit 3", NULL};
    struct sim_err err = {0};

    cr_assert_eq(plot_process_run(argv, "/usr", 60, &err), -SIM_ERR_TOOL);
    cr_expect_str_eq(err.message, "sh failed: /usr");
}

Test(gnuplot, hanging_program_is_killed_with_its_children, .timeout = 20)
{
    const char *const argv[] = {"sh", "-c", "sleep 100 & wait", NULL};
    struct sim_err err = {0};

    cr_assert_eq(plot_process_run(argv, NULL, LIMIT_S, &err), -SIM_ERR_TOOL);
    cr_expect_str_eq(err.message, "sh did not end within 0.02 s");
}

static volatile sig_atomic_t n_heard = 0;

static void on_signal(int number)
{
    (void)number;
    n_heard++;
}

/* The child signals its parent, then hangs. */
Test(gnuplot, request_to_stop_kills_the_program_and_is_passed_on, .timeout = 20)
{
    const char *const argv[] = {"sh", "-c", "kill -HUP $PPID; sleep 100", NULL};
    struct sim_err err = {0};

    signal(SIGHUP, on_signal);
    cr_assert_eq(plot_process_run(argv, NULL, 60, &err), -SIM_ERR_INTERRUPTED);
    cr_expect_str_eq(err.message, "interrupted while sh ran");
    cr_expect_eq(n_heard, 1);
}

/* A pipe holds 64 KiB. A child that wrote more to an unread pipe would never end. */
Test(gnuplot, program_may_write_more_than_is_kept, .timeout = 20)
{
    const char *const argv[] = {"sh", "-c", "echo first; head -c 1000000 /dev/zero",
                                NULL};
    char text[6];
    struct sim_err err = {0};

    cr_assert_eq(plot_process_read(argv, 60, text, sizeof(text), &err), 0, "%s",
                 err.message);
    cr_expect_str_eq(text, "first");
}

Test(gnuplot, program_that_writes_for_ever_is_killed, .timeout = 20)
{
    const char *const argv[] = {"yes", NULL};
    char text[4];
    struct sim_err err = {0};

    cr_assert_eq(plot_process_read(argv, LIMIT_S, text, sizeof(text), &err),
                 -SIM_ERR_TOOL);
    cr_expect_str_eq(err.message, "yes did not end within 0.02 s");
}
