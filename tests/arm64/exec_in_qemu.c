/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Criterion starts each test by executing the test program again. A kernel without
 * binfmt_misc cannot execute a program for arm64, so this execve, which replaces that
 * of the C library in the test program, puts qemu in front.
 */
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

#define MOST_WORDS 64

int execve(const char *path, char *const argv[], char *const envp[])
{
    const char *word[MOST_WORDS] = {getenv("EMULATOR"), "-0", argv[0], path};

    for (int i = 1; argv[i] != NULL && i + 4 < MOST_WORDS; i++) {
        word[i + 3] = argv[i];
    }
    return (int)syscall(SYS_execve, word[0], word, envp);
}
