/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Finds the samples and the manual relative to the executable. No prefix is compiled
 * in, so an installation can be moved.
 *
 *                 program              configs/      docs/, README.md
 *     installed   bin/nines            share/nines/  share/doc/nines/
 *     checkout    build/VARIANT/nines  configs/      the root
 *
 * configs/package/install.sh makes the first layout.
 */
#include "models/text/shipped.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "models/text/platform.h"

#define SAMPLES "configs"

/* Writes the real path of FOLDER/PATH, seen from the folder of the program. */
static bool find(const char *folder, const char *path, char found[PATH_MAX])
{
    char program[PATH_MAX];
    char joined[PATH_MAX];

    if (realpath(ha_program_path(), program) == NULL) {
        return false;
    }
    *strrchr(program, '/') = '\0';
    const int n = snprintf(joined, sizeof(joined), "%s/%s/%s", program, folder, path);

    return n < PATH_MAX && realpath(joined, found) != NULL;
}

/* "/hosts" for "configs/hosts"; NULL for a path outside configs/. */
static const char *below_samples(const char *path)
{
    const size_t n = strlen(SAMPLES);

    return strncmp(path, SAMPLES, n) == 0 && (path[n] == '/' || path[n] == '\0')
               ? path + n
               : NULL;
}

static bool find_shipped(const char *path, char found[PATH_MAX])
{
    const char *sample = below_samples(path);

    if (find("../..", "sim/sim.h", found)) {
        return find("../..", path, found);
    }
    return sample != NULL ? find("../share/nines", sample, found)
                          : find("../share/doc/nines", path, found);
}

struct ha_shipped ha_shipped(const char *path)
{
    struct ha_shipped file = {.is_found = false};
    char from_here[PATH_MAX];

    file.is_found = find_shipped(path, file.s);
    if (!file.is_found ||
        (realpath(path, from_here) != NULL && strcmp(from_here, file.s) == 0)) {
        snprintf(file.s, sizeof(file.s), "%s", path);
    }
    return file;
}
