/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The progress line:
 *
 *   simulating prod  ━━━━━━━━───────  12 000 years  31.0 min/yr ±6 %  4 to 9 s left
 *
 * It is redrawn in place with a carriage return, and removed before the result is
 * printed. Between two reports of the engine, the time left counts down. The clock is
 * read only here, never by the simulation.
 */
#include "cli/console/progress.h"

#include <math.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>

#include "cli/console/color.h"
#include "models/text/estimate_text.h"
#include "models/text/platform.h"
#include "models/text/printable.h"
#include "sim/thread_start.h"

#define BAR_CELLS     22
#define LEAST_CELLS   4
#define MOST_NAME     20
#define LEAD          15 /* "  simulating " and two spaces */
#define REDRAW_S      0.1
#define PLAIN_EVERY_S 5.0

static double since(const struct timespec *then)
{
    struct timespec now;

    clock_gettime(CLOCK_MONOTONIC, &now);
    return (double)(now.tv_sec - then->tv_sec) +
           1e-9 * (double)(now.tv_nsec - then->tv_nsec);
}

static struct ha_text time_left(double left_s)
{
    return ha_about(fmax(left_s, 1), left_s < 10 ? 1 : 2);
}

/* "4 s left", "4 to 9 s left", "40 s to 2.5 min left". */
static void write_time_left(FILE *out, double least_s, double most_s)
{
    const struct ha_text least = time_left(least_s);
    const struct ha_text most = time_left(most_s);
    const int n_digits = (int)strcspn(least.s, " ");

    if (strcmp(least.s, most.s) == 0) {
        fprintf(out, "   %s left", most.s);
    } else if (strcmp(least.s + n_digits, most.s + strcspn(most.s, " ")) == 0) {
        fprintf(out, "   %.*s to %s left", n_digits, least.s, most.s);
    } else {
        fprintf(out, "   %s to %s left", least.s, most.s);
    }
}

static void write_numbers(const struct cli_progress *p, double left_s, char *text,
                          size_t size)
{
    const struct sim_progress *latest = &p->latest;
    const double s_per_year = latest->unavailability * p->year_s;
    FILE *out = fmemopen(text, size, "w");

    if (out == NULL) {
        text[0] = '\0';
        return;
    }
    if (latest->simulated_years > 0) {
        fprintf(out, "%s %s", ha_count(latest->simulated_years).s,
                p->year_s > 0 ? "years" : "done");
    } else {
        fputs("starting", out);
        if (since(&p->began) >= 1) {
            fprintf(out, ", %.0f s", floor(since(&p->began)));
        }
    }
    if (latest->relative_half_width < 1 && s_per_year > 0) {
        const double half = s_per_year * latest->relative_half_width;
        const struct sim_estimate e = {s_per_year, s_per_year - half, s_per_year + half,
                                       true};

        fprintf(out, "   %s/yr ±%.0f%%", ha_duration(e).s,
                ceil(100 * latest->relative_half_width));
    }
    if (left_s >= 0 && isfinite(left_s)) {
        write_time_left(out, left_s, left_s + latest->more_s);
    }
    fclose(out);
}

/* The line must fit into the terminal: a carriage return cannot remove a wrapped line.
 * On narrow terminals the bar is shortened first, then the name is dropped. */
static void write_bar(FILE *out, const struct cli_progress *p, double done,
                      const char *numbers)
{
    const int room = cli_width(stderr) - 1 - ha_text_width(numbers);
    const int name_width = (int)fmin(ha_text_width(p->name), MOST_NAME);
    const bool has_name = room >= LEAD + name_width;
    const int left = room - LEAD - name_width - 4;
    const int cells = left < LEAST_CELLS ? 0 : left < BAR_CELLS ? left : BAR_CELLS;
    const int full = (int)lround(done * cells);

    if (has_name) {
        fprintf(out, "  simulating %s  ", ha_short(p->name, MOST_NAME).s);
    }
    fputs(cli_color_on(stderr, CLI_GOOD), out);
    for (int i = 0; i < cells; i++) {
        if (i == full) {
            fprintf(out, "%s%s", cli_color_off(stderr, CLI_GOOD),
                    cli_color_on(stderr, CLI_QUIET));
        }
        fputs(i < full ? "━" : "─", out);
    }
    fprintf(out, "%s%s%s", cli_color_off(stderr, CLI_QUIET), cells > 0 ? "  " : "",
            numbers);
}

/* Writes the line at once: stderr has no buffer, and a line in parts flickers. */
static void draw_bar(const struct cli_progress *p, double done, const char *numbers)
{
    char line[512] = "";
    FILE *out = fmemopen(line, sizeof(line), "w");

    if (out != NULL) {
        write_bar(out, p, done, numbers);
        fclose(out);
        fprintf(stderr, "\r\033[K%s", line);
    }
}

static void draw(const struct cli_progress *p)
{
    const double passed_s = since(&p->at);
    const double left_s =
        p->latest.eta_s < 0 ? -1 : fmax(p->latest.eta_s - passed_s, 0);
    const double left_part = 1 - fmin(fmax(p->latest.fraction_done, 0), 1);
    const double all_s = p->latest.eta_s + p->latest.more_s;
    const double done =
        1 - left_part * (all_s > 0 ? (left_s + p->latest.more_s) / all_s : 1);
    char numbers[160] = "";

    write_numbers(p, left_s, numbers, sizeof(numbers));
    if (p->mode == CLI_PROGRESS_PLAIN) {
        char part[16] = "";

        if (done > 0) {
            snprintf(part, sizeof(part), "%.0f%%, ", floor(100 * done));
        }
        fprintf(stderr, "simulating %s: %s%s\n", p->name, part, numbers);
    } else {
        draw_bar(p, done, numbers);
    }
}

/* Waits for the next study or the end of all, but at most for this time. */
static void wait_for_news(struct cli_progress *p, double most_s)
{
    struct timespec until;

    clock_gettime(p->wait_clock, &until);
    const double end_ns = (double)until.tv_nsec + 1e9 * most_s;

    until.tv_sec += (time_t)(end_ns / 1e9);
    until.tv_nsec = (long)fmod(end_ns, 1e9);
    pthread_cond_timedwait(&p->changed, &p->lock, &until);
}

static void *draw_until_end(void *context)
{
    struct cli_progress *p = context;
    const bool is_bar = p->mode == CLI_PROGRESS_BAR;

    pthread_mutex_lock(&p->lock);
    while (!p->is_over) {
        if (p->name != NULL) {
            draw(p);
        }
        wait_for_news(p, is_bar ? REDRAW_S : PLAIN_EVERY_S);
    }
    if (is_bar) {
        fputs("\r\033[K", stderr);
        fflush(stderr);
    }
    pthread_mutex_unlock(&p->lock);
    return NULL;
}

/* Starts the thread. Signals are left to the thread that waits for system calls. */
static bool start_thread(struct cli_progress *p)
{
    sigset_t all;
    sigset_t before;

    pthread_mutex_init(&p->lock, NULL);
    p->wait_clock = ha_timed_condition_init(&p->changed);
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before);
    const int failed = sim_thread_start(&p->thread, draw_until_end, p);

    pthread_sigmask(SIG_SETMASK, &before, NULL);
    return failed == 0;
}

void cli_progress_start(struct cli_progress *p, const struct cli_talk *talk)
{
    *p = (struct cli_progress){.mode = (enum cli_progress_mode)talk->progress};
    if (p->mode == CLI_PROGRESS_AUTO) {
        p->mode = cli_is_terminal(stderr) && !talk->is_quiet ? CLI_PROGRESS_BAR
                                                             : CLI_PROGRESS_NONE;
    }
    if (p->mode != CLI_PROGRESS_NONE && !start_thread(p)) {
        p->mode = CLI_PROGRESS_NONE;
    }
}

void cli_progress_show(const struct sim_progress *latest, void *context)
{
    const struct cli_progress_of *of = context;
    struct cli_progress *p = of->progress;

    if (p->mode == CLI_PROGRESS_NONE) {
        return;
    }
    pthread_mutex_lock(&p->lock);
    const bool is_new = p->name != of->name;

    p->name = of->name;
    p->year_s = of->year_s;
    p->latest = *latest;
    clock_gettime(CLOCK_MONOTONIC, &p->at);
    if (is_new) {
        p->began = p->at;
        pthread_cond_signal(&p->changed); /* draw it now */
    }
    pthread_mutex_unlock(&p->lock);
}

void cli_progress_end(struct cli_progress *p)
{
    if (p->mode == CLI_PROGRESS_NONE) {
        return;
    }
    pthread_mutex_lock(&p->lock);
    p->is_over = true;
    pthread_cond_signal(&p->changed);
    pthread_mutex_unlock(&p->lock);
    pthread_join(p->thread, NULL);
    pthread_cond_destroy(&p->changed);
    pthread_mutex_destroy(&p->lock);
    p->mode = CLI_PROGRESS_NONE;
}
