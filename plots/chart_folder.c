/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Decides which files of the folder are nines' own, because only those may be replaced
 * or removed. The folder keeps no list of them. A file is recognised by three things:
 *
 *   - It has the name of a chart. A copy that the user has renamed is the user's.
 *   - nines wrote the script of that name. A picture that stands alone is the user's.
 *   - It has the mark of its format. A slides.pdf that another program has written over
 *     that of nines is the user's.
 *
 * So a chart that was drawn again with `gnuplot NAME.gp` is still one of nines.
 */
#include "plots/chart_folder.h"

#include <dirent.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "models/text/file.h"
#include "sim/check.h"

#define MOST_PAGES   10 /* of one chart: changes, changes_2, ..., changes_10 */
#define NAME_BYTES   32
#define PATH_RESERVE 64 /* bytes for the names of the draft and of a file in it */

/* The names of all charts that a folder may hold. A name stays here when its chart is
 * given up, so that the chart is removed from the users' folders. */
static const char *const families[] = {
#define PLOT_CHART(name, ...) #name,
#include "plots/charts.def"
#undef PLOT_CHART
    "slides",   "style",      "changes",  "basis",   "capacity",
    "headroom", "sweep_line", "heat_map", "ranking", "dependencies",
    "fleet",    "ladder",     "savings"};
#define N_NAMES (sizeof(families) / sizeof(*families) * MOST_PAGES)

/* The files of a chart. The script vouches for the others, so it is the first to arrive
 * and the last to go. cairo gives every PNG a chunk for its background. */
enum { SCRIPT, DATA, SVG, PNG, PDF, N_FORMS };
static const struct {
    const char *end, *mark;
} forms[N_FORMS] = {[SCRIPT] = {".gp", PLOT_SIGNATURE},
                    [DATA] = {".dat", "# labels:"},
                    [SVG] = {".svg", "gnuplot_canvas"},
                    [PNG] = {".png", "bKGD"},
                    [PDF] = {".pdf", "/Producer (cairo"}};

struct name {
    char s[NAME_BYTES];
};

struct path {
    char s[PATH_MAX];
};

/* Returns the i-th of the N_NAMES names that a chart can have. */
static struct name name_at(size_t i)
{
    const char *family = families[i / MOST_PAGES];
    struct name name;

    if (i % MOST_PAGES == 0) {
        snprintf(name.s, sizeof(name.s), "%s", family);
    } else {
        snprintf(name.s, sizeof(name.s), "%s_%zu", family, i % MOST_PAGES + 1);
    }
    return name;
}

static bool is_listed(const char *name)
{
    for (size_t i = 0; i < N_NAMES; i++) {
        if (strcmp(name_at(i).s, name) == 0) {
            return true;
        }
    }
    return false;
}

static struct path path_of(const char *dir, const char *name, int form)
{
    struct path path;

    snprintf(path.s, sizeof(path.s), "%s/%s%s", dir, name, forms[form].end);
    return path;
}

/* A link exists even if it leads nowhere. */
static bool exists(const char *dir, const char *name, int form)
{
    struct stat st;

    return lstat(path_of(dir, name, form).s, &st) == 0;
}

/* ---- whose file is it? ---- */

/* True if the path is a regular file that contains the mark. */
static bool has_mark(const char *path, const char *mark)
{
    const size_t most_bytes = (size_t)64 << 20;
    const size_t n = strlen(mark);
    struct stat st;
    size_t length = 0;
    bool is_found = false;

    FILE *in = lstat(path, &st) == 0 && S_ISREG(st.st_mode) ? fopen(path, "rb") : NULL;

    if (in == NULL) {
        return false;
    }
    char *bytes = ha_stream_read(in, most_bytes, &length);

    fclose(in);
    for (size_t i = 0; bytes != NULL && !is_found && i + n <= length; i++) {
        is_found = memcmp(bytes + i, mark, n) == 0;
    }
    free(bytes);
    return is_found;
}

/* Two scripts are plain copies of their templates, and have no signature. */
static const char *script_mark(const char *name)
{
    if (strcmp(name, "style") == 0) {
        return "# The common style of all charts.";
    }
    if (strcmp(name, "slides") == 0) {
        return "# The deck: each chart of `pages`";
    }
    return forms[SCRIPT].mark;
}

static bool is_own(const char *dir, const char *name, int form)
{
    if (!has_mark(path_of(dir, name, SCRIPT).s, script_mark(name))) {
        return false;
    }
    return form == SCRIPT || has_mark(path_of(dir, name, form).s, forms[form].mark);
}

static int check_file(const char *dir, const char *name, int form, struct sim_err *err)
{
    if (!exists(dir, name, form) || is_own(dir, name, form)) {
        return 0;
    }
    sim_err_set(err, SIM_ERR_USAGE,
                "--charts would replace %.300s, which nines did not write",
                path_of(dir, name, form).s);
    sim_err_hint(err, "move that file, or choose another folder for the charts");
    return -(int)SIM_ERR_USAGE;
}

int plot_folder_check(const char *dir, const char *name, struct sim_err *err)
{
    int rc = 0;

    SIM_CHECK(is_listed(name));
    for (int form = 0; rc == 0 && form < N_FORMS; form++) {
        rc = check_file(dir, name, form, err);
    }
    return rc;
}

/* ---- the folder ---- */

static int make_folders(const char *dir, struct sim_err *err)
{
    char path[PATH_MAX - PATH_RESERVE];
    struct stat st;
    const size_t length = strlen(dir);

    if (length == 0 || length >= sizeof(path)) {
        return sim_err_set(err, SIM_ERR_USAGE,
                           "not a usable name for a directory of charts");
    }
    memcpy(path, dir, length + 1);
    for (size_t i = 1; i <= length; i++) {
        if (path[i] != '/' && path[i] != '\0') {
            continue;
        }
        path[i] = '\0';
        if (mkdir(path, 0777) != 0 && errno != EEXIST) {
            return sim_err_set(err, SIM_ERR_IO, "cannot make directory %s: %s", path,
                               strerror(errno));
        }
        path[i] = i < length ? '/' : '\0';
    }
    if (stat(dir, &st) != 0 || !S_ISDIR(st.st_mode)) {
        return sim_err_set(err, SIM_ERR_IO, "%s is not a directory", dir);
    }
    return 0;
}

int plot_charts_prepare(const char *dir, struct sim_err *err)
{
    /* Since version 1.18, cairo compresses a PDF's producer and date, so that nines
     * cannot find them. This turns compression off. No other thread runs yet. */
    setenv("CAIRO_DEBUG_PDF", "1", 0);

    int rc = make_folders(dir, err);

    rc = rc == 0 ? check_file(dir, "slides", PDF, err) : rc;
    rc = rc == 0 ? check_file(dir, "slides", SCRIPT, err) : rc;
    return rc == 0 ? check_file(dir, "style", SCRIPT, err) : rc;
}

/* ---- the draft ---- */

int plot_draft_make(char draft[PATH_MAX], const char *dir, struct sim_err *err)
{
    snprintf(draft, PATH_MAX, "%s/.nines-XXXXXX", dir);
    if (mkdtemp(draft) == NULL) {
        return sim_err_set(err, SIM_ERR_IO, "cannot write to %s: %s", dir,
                           strerror(errno));
    }
    return 0;
}

static int check_chart(const char *draft, const char *dir, const char *name,
                       struct sim_err *err)
{
    int rc = 0;

    for (int form = 0; rc == 0 && form < N_FORMS; form++) {
        rc = exists(draft, name, form) ? check_file(dir, name, form, err) : 0;
    }
    return rc;
}

static int remove_stale(const char *draft, const char *dir, const char *name,
                        struct sim_err *err)
{
    if (exists(draft, name, SCRIPT)) {
        return 0;
    }
    for (int form = N_FORMS - 1; form >= 0; form--) {
        const struct path path = path_of(dir, name, form);

        if (is_own(dir, name, form) && unlink(path.s) != 0) {
            return sim_err_set(err, SIM_ERR_IO, "cannot remove %.300s: %s", path.s,
                               strerror(errno));
        }
    }
    return 0;
}

static int move_chart(const char *draft, const char *dir, const char *name,
                      struct sim_err *err)
{
    for (int form = 0; form < N_FORMS; form++) {
        const struct path path = path_of(dir, name, form);

        if (exists(draft, name, form) &&
            rename(path_of(draft, name, form).s, path.s) != 0) {
            return sim_err_set(err, SIM_ERR_IO, "cannot write %.300s: %s", path.s,
                               strerror(errno));
        }
    }
    return 0;
}

int plot_draft_publish(const char *draft, const char *dir, struct sim_err *err)
{
    int rc = 0;

    for (size_t i = 0; rc == 0 && i < N_NAMES; i++) {
        rc = check_chart(draft, dir, name_at(i).s, err);
    }
    for (size_t i = 0; rc == 0 && i < N_NAMES; i++) {
        rc = remove_stale(draft, dir, name_at(i).s, err);
    }
    for (size_t i = 0; rc == 0 && i < N_NAMES; i++) {
        rc = move_chart(draft, dir, name_at(i).s, err);
    }
    return rc;
}

void plot_draft_remove(const char *draft)
{
    DIR *folder = opendir(draft);

    if (folder == NULL) {
        return;
    }
    const int fd = dirfd(folder);

    SIM_CHECK(fd >= 0);
    for (const struct dirent *e = readdir(folder); e != NULL; e = readdir(folder)) {
        unlinkat(fd, e->d_name, 0); /* fails for "." and ".." */
    }
    closedir(folder);
    rmdir(draft);
}
