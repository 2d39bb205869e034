/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Each function of platform.h stands here twice: first for macOS, then for Linux. A
 * function belongs here only if POSIX has no call for its job, because no test runs the
 * half for macOS.
 */
#include "models/text/platform.h"

#include <errno.h>
#include <stdint.h>
#include <string.h>
#include <unistd.h>

#ifdef __APPLE__

#include <copyfile.h>
#include <fcntl.h>
#include <limits.h>
#include <mach-o/dyld.h>
#include <sys/mount.h>

const char ha_descriptor_folder[] = "/dev/fd";

const char *ha_program_path(void)
{
    static thread_local char path[PATH_MAX];
    uint32_t size = sizeof(path);

    return _NSGetExecutablePath(path, &size) == 0 ? path : "";
}

int ha_copy_attributes(int fd, const char *path)
{
    const int old = open(path, O_RDONLY | O_CLOEXEC);
    int number = 0;

    if (old < 0) {
        return errno;
    }
    if (fcopyfile(old, fd, NULL, COPYFILE_ACL | COPYFILE_XATTR) != 0) {
        number = errno;
    }
    close(old);
    return number == ENOTSUP ? 0 : number;
}

const char *ha_shared_file_system(const char *folder)
{
    struct statfs system;

    if (statfs(folder, &system) != 0 || (system.f_flags & MNT_LOCAL) != 0) {
        return NULL;
    }
    return "a network volume";
}

/* macOS has no pthread_condattr_setclock(). */
clockid_t ha_timed_condition_init(pthread_cond_t *condition)
{
    pthread_cond_init(condition, NULL);
    return CLOCK_REALTIME;
}

/* Its allocator has no such setting. */
void ha_keep_freed_memory(void)
{
}

#else

#include <linux/limits.h>
#include <malloc.h>
#include <sys/auxv.h>
#include <sys/vfs.h>
#include <sys/xattr.h>

const char ha_descriptor_folder[] = "/proc/self/fd";

/* The link in /proc leads to the running program, even after an upgrade has replaced
 * its file. Without /proc, the program is found by the name that it was started with.
 */
const char *ha_program_path(void)
{
    static const char link[] = "/proc/self/exe";
    const char *started_as = (const char *)getauxval(AT_EXECFN);

    return access(link, F_OK) == 0 || started_as == NULL ? link : started_as;
}

/* Extended attributes also hold the ACL. One that the new file has from its folder
 * must go. */
int ha_copy_attributes(int fd, const char *path)
{
    static char names[XATTR_LIST_MAX + 1];
    static char value[XATTR_SIZE_MAX];
    const ssize_t n = listxattr(path, names, XATTR_LIST_MAX);

    if (n < 0) {
        return errno == ENOTSUP ? 0 : errno;
    }
    (void)fremovexattr(fd, "system.posix_acl_access");
    for (const char *name = names; name < names + n; name += strlen(name) + 1) {
        const ssize_t size = getxattr(path, name, value, sizeof(value));

        if (size < 0 || fsetxattr(fd, name, value, (size_t)size, 0) != 0) {
            return errno;
        }
    }
    return 0;
}

const char *ha_shared_file_system(const char *folder)
{
    static const struct {
        uint32_t type; /* as statfs(2) lists them */
        const char *name;
    } shared[] = {
        {0x6969, "NFS"},      {0xff534d42, "SMB"}, {0xfe534d42, "SMB"},
        {0x65735546, "FUSE"}, {0x01021997, "9P"},  {0x0bd00bd0, "Lustre"},
    };
    struct statfs system;

    if (statfs(folder, &system) != 0) {
        return NULL;
    }
    for (size_t i = 0; i < sizeof(shared) / sizeof(shared[0]); i++) {
        if ((uint32_t)system.f_type == shared[i].type) {
            return shared[i].name;
        }
    }
    return NULL;
}

clockid_t ha_timed_condition_init(pthread_cond_t *condition)
{
    pthread_condattr_t monotonic;

    pthread_condattr_init(&monotonic);
    pthread_condattr_setclock(&monotonic, CLOCK_MONOTONIC);
    pthread_cond_init(condition, &monotonic);
    pthread_condattr_destroy(&monotonic);
    return CLOCK_MONOTONIC;
}

void ha_keep_freed_memory(void)
{
#ifdef __GLIBC__
    mallopt(M_MMAP_THRESHOLD, 32 << 20);
    mallopt(M_TRIM_THRESHOLD, 256 << 20);
#endif
}

#endif
