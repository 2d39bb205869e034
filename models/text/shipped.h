/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Where the samples and the manual are, in a checkout and after `make install`. */
#ifndef HA_SHIPPED_H
#define HA_SHIPPED_H

#include <limits.h>

struct ha_shipped {
    char s[PATH_MAX];
    bool is_found; /* false: s is the path that was asked for */
};

/*
 * The path by which the user reaches a file or folder of the source tree, such as
 * "docs/design.md" or "configs/designs". It stays as it is if it leads there from the
 * working directory; otherwise it is absolute. Keep it out of results: they must not
 * depend on where the program is installed.
 */
struct ha_shipped ha_shipped(const char *path);

#endif
