/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Everything that Linux and macOS do differently. The rest of the program makes only
 * calls that both have, so the tests on Linux cover the code that a Mac runs.
 * `make check-macos` compiles and links the other half of this module.
 */
#ifndef HA_PLATFORM_H
#define HA_PLATFORM_H

#if defined(__GNUC__) && !defined(__clang__) && __GNUC__ < 16
#error "nines needs GCC 16 or clang; try make CC=clang-22"
#endif

#include <pthread.h>
#include <time.h>

/* The folder in which each open descriptor of this process has its number as a name. */
extern const char ha_descriptor_folder[];

/* Returns a path by which the running program's own file can be opened. The path may be
 * relative, or a link. It is empty if the system does not tell. */
const char *ha_program_path(void);

/* Gives the open file the extended attributes and the access control list of the file
 * at `path`. Returns 0 or an errno. */
[[nodiscard]] int ha_copy_attributes(int fd, const char *path);

/* Returns the name of the folder's file system, such as "NFS", if several machines may
 * share it without sharing its locks. Returns NULL for any other. */
const char *ha_shared_file_system(const char *folder);

/* Initializes a condition, and returns the clock by which its timed waits end. That
 * clock is monotonic if the system allows it. */
clockid_t ha_timed_condition_init(pthread_cond_t *condition);

/* Asks the allocator to keep what is freed. A search builds and frees a whole cluster
 * hundreds of times, and the kernel would have to clear that memory each time. */
void ha_keep_freed_memory(void);

#endif
