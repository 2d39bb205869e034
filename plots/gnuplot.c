/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The child writes to a pipe, which this process reads while it waits. Between reads it
 * looks for three events: the end of the child, a request to stop, the time limit.
 * Requests to stop are blocked meanwhile. So the child is killed first, and the handler
 * of this program runs afterwards. The child leads a process group, so that its
 * children are killed too.
 */
#define _GNU_SOURCE /* posix_spawn_file_actions_addchdir_np, which macOS has too */
#include "plots/gnuplot.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <stdbool.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/clock.h"

#define KEPT    4096 /* bytes of stderr kept for the message */
#define LOOK_MS 5    /* between two looks at a silent child */

extern char **environ; /* NOLINT(readability-redundant-declaration): not on macOS */

static const int requests[] = {SIGINT, SIGTERM, SIGHUP};
#define N_REQUESTS (sizeof(requests) / sizeof(requests[0]))

/* The start of what the child has written. */
struct output {
    struct pollfd pipe; /* its descriptor is -1 after the end of the text */
    char *text;
    size_t length, size;
};

/* The last non-empty line, in place. */
static const char *last_line(char *text)
{
    size_t n = strlen(text);
    char *newline;

    while (n > 0 && (text[n - 1] == '\n' || text[n - 1] == ' ')) {
        text[--n] = '\0';
    }
    newline = strrchr(text, '\n');
    return newline != NULL ? newline + 1 : text;
}

/* The requests to stop that this program does not ignore. */
static sigset_t awaited_signals(void)
{
    sigset_t set;

    sigemptyset(&set);
    for (size_t i = 0; i < N_REQUESTS; i++) {
        struct sigaction action;

        sigaction(requests[i], NULL, &action);
        if (action.sa_handler != SIG_IGN) {
            sigaddset(&set, requests[i]);
        }
    }
    return set;
}

/* Starts argv with `writer` as its descriptor `out`; the other two standard
 * descriptors are /dev/null. Returns 0 or an errno. */
static int spawn(pid_t *child, const char *const *argv, const char *dir, int writer,
                 int out)
{
    union {
        const char *const *from;
        char *const *to; /* posix_spawnp takes no const, and changes nothing */
    } arguments = {argv};
    posix_spawn_file_actions_t files;
    posix_spawnattr_t attributes;
    sigset_t none;
    sigset_t ignored;
    int number;

    sigemptyset(&none);
    sigemptyset(&ignored);
    sigaddset(&ignored, SIGPIPE);
    sigaddset(&ignored, SIGXFSZ);
    posix_spawnattr_init(&attributes);
    posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETPGROUP |
                                              POSIX_SPAWN_SETSIGMASK |
                                              POSIX_SPAWN_SETSIGDEF);
    posix_spawnattr_setsigmask(&attributes, &none);
    posix_spawnattr_setsigdefault(&attributes, &ignored);
    posix_spawn_file_actions_init(&files);
    posix_spawn_file_actions_adddup2(&files, writer, out);
    for (int fd = STDIN_FILENO; fd <= STDERR_FILENO; fd++) {
        if (fd != out) {
            posix_spawn_file_actions_addopen(&files, fd, "/dev/null", O_RDWR, 0);
        }
    }
    if (dir != NULL) {
        posix_spawn_file_actions_addchdir_np(&files, dir);
    }
    number = posix_spawnp(child, argv[0], &files, &attributes, arguments.to, environ);
    posix_spawn_file_actions_destroy(&files);
    posix_spawnattr_destroy(&attributes);
    return number;
}

/* Waits at most this long for text, and reads one block. What does not fit is dropped,
 * so that the child never waits for a full pipe. Returns false if no text came. */
static bool read_block(struct output *output, int most_ms)
{
    char block[KEPT];

    if (poll(&output->pipe, 1, most_ms) <= 0) {
        return false;
    }
    const ssize_t n = read(output->pipe.fd, block, sizeof(block));

    if (n <= 0) {
        output->pipe.fd = -1;
        return false;
    }
    for (ssize_t i = 0; i < n && output->length + 1 < output->size; i++) {
        output->text[output->length++] = block[i];
    }
    return true;
}

/* Returns the request to stop that has come, SIGALRM after the deadline, or else 0. */
static int reason_to_stop(const sigset_t *awaited, double deadline_s)
{
    sigset_t pending;

    sigpending(&pending);
    for (size_t i = 0; i < N_REQUESTS; i++) {
        if (sigismember(awaited, requests[i]) && sigismember(&pending, requests[i])) {
            return requests[i];
        }
    }
    return sim_clock_s() > deadline_s ? SIGALRM : 0;
}

/* Waits for the end of the child, and kills it on a request to stop or after the time
 * limit. Returns 0, or the signal that ended the wait: SIGALRM for the limit. */
static int wait_for(pid_t child, const sigset_t *awaited, double limit_s,
                    struct output *output, int *status)
{
    const double deadline_s = sim_clock_s() + limit_s;

    while (waitpid(child, status, WNOHANG) == 0) {
        const int reason = reason_to_stop(awaited, deadline_s);

        if (reason != 0) {
            kill(-child, SIGKILL);
            waitpid(child, status, 0);
            return reason;
        }
        read_block(output, LOOK_MS);
    }
    while (output->length + 1 < output->size && read_block(output, 0)) {
        /* The child's last words are still in the pipe. */
    }
    return 0;
}

static int judge(const char *name, int status, char *said, struct sim_err *err)
{
    if (WIFSIGNALED(status)) {
        return sim_err_set(err, SIM_ERR_TOOL, "%s was killed by signal %d", name,
                           WTERMSIG(status));
    }
    if (WEXITSTATUS(status) != 0) {
        return sim_err_set(err, SIM_ERR_TOOL, "%s failed: %s", name, last_line(said));
    }
    return 0;
}

static int refuse_start(const char *name, int number, struct sim_err *err)
{
    if (number != ENOENT) {
        return sim_err_set(err, SIM_ERR_TOOL, "cannot start %s: %s", name,
                           strerror(number));
    }
    sim_err_set(err, SIM_ERR_TOOL, "%s is not on the PATH", name);
    sim_err_hint(err,
                 "install it (Debian: apt-get install %s-nox; macOS: brew install %s)",
                 name, name);
    return -(int)SIM_ERR_TOOL;
}

/* Runs argv and keeps the start of what it writes to its descriptor `out`. */
static int run(const char *const *argv, const char *dir, double limit_s, int out,
               char *said, size_t size, struct sim_err *err)
{
    const sigset_t awaited = awaited_signals();
    sigset_t before;
    int status = 0;
    int stopped_by = 0;
    int number;
    int ends[2];
    pid_t child;

    if (pipe(ends) != 0) {
        return refuse_start(argv[0], errno, err);
    }
    struct output output = {{.fd = ends[0], .events = POLLIN}, said, 0, size};

    fcntl(ends[0], F_SETFD, FD_CLOEXEC);
    fcntl(ends[1], F_SETFD, FD_CLOEXEC);
    pthread_sigmask(SIG_BLOCK, &awaited, &before);
    number = spawn(&child, argv, dir, ends[1], out);
    close(ends[1]);
    if (number == 0) {
        stopped_by = wait_for(child, &awaited, limit_s, &output, &status);
    }
    pthread_sigmask(SIG_SETMASK, &before, NULL);
    close(ends[0]);
    said[output.length] = '\0';
    if (number != 0) {
        return refuse_start(argv[0], number, err);
    }
    if (stopped_by == SIGALRM) {
        return sim_err_set(err, SIM_ERR_TOOL, "%s did not end within %g s", argv[0],
                           limit_s);
    }
    if (stopped_by != 0) {
        return sim_err_set(err, SIM_ERR_INTERRUPTED, "interrupted while %s ran",
                           argv[0]);
    }
    return judge(argv[0], status, said, err);
}

int plot_process_run(const char *const *argv, const char *dir, double limit_s,
                     struct sim_err *err)
{
    char said[KEPT];

    return run(argv, dir, limit_s, STDERR_FILENO, said, sizeof(said), err);
}

int plot_process_read(const char *const *argv, double limit_s, char *text, size_t size,
                      struct sim_err *err)
{
    return run(argv, NULL, limit_s, STDOUT_FILENO, text, size, err);
}
