/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The fixes of findings, as a change of the user's files. */
#ifndef HA_LINT_PATCH_H
#define HA_LINT_PATCH_H

#include <stdio.h>

#include "models/lint/lint.h"

/* The folder where `git apply` finds all files: "" for the current one; "..", "../.."
 * or "/" when a file is outside of it. */
const char *ha_lint_patch_folder(uint32_t n_files, const char *const *file);

/* How `git apply` takes the diff from the current folder. */
struct ha_patch_place {
    const char *folder; /* for -C; "" for the current one */
    uint32_t strip;     /* for -p */
};

/* Paths of a diff for "/" are shortened to the folder of the files that it changes. */
struct ha_patch_place ha_lint_patch_place(const struct ha_lint *lint, uint32_t n_files,
                                          const char *const *file);

/* Is the finding corrected by the diff? Not when it is ignored, or about the host or
 * a value of --set. */
bool ha_lint_is_patched(const struct ha_lint_finding *f);

/* Do the fixes change manifests that come from a pipe, which no diff can change? */
bool ha_lint_is_rendered(const struct ha_lint *lint);

struct ha_patch_options {
    bool reveals;    /* print lines with values that the model does not read */
    bool must_apply; /* else it is for a report, without comments and unread values */
    bool lacks_context; /* result: git apply needs --unidiff-zero */
};

/*
 * Writes a diff that `git apply` and `patch -p1` take in that folder. It is empty when
 * there is nothing to correct. `file` are the files of the
 * design, in order. Errors: SIM_ERR_INPUT when a fix cannot be written.
 */
int ha_lint_write_patch(FILE *out, const struct ha_lint *lint, uint32_t n_files,
                        const char *const *file, struct ha_patch_options *options,
                        struct sim_err *err);

/* Returns that diff in the arena of lint; NULL if it is empty or cannot be written. */
const char *ha_lint_diff(const struct ha_lint *lint, uint32_t n_files,
                         const char *const *file, struct ha_patch_options options);

/* Lists what to change by hand: for the findings that the diff does not correct, or
 * for all if there is no diff. */
void ha_lint_write_changes(FILE *out, const struct ha_lint *lint, bool has_diff);

#endif
