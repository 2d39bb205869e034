/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Applies the fixes to the texts of the files, and compares them with the old ones. If
 * one fix cannot be written, there is no diff: fixes may depend on each other. */
#include "models/lint/patch.h"

#include <limits.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "models/lint/document_target.h"
#include "models/design/object_keys.h"
#include "models/text/printable.h"
#include "models/text/set_path.h"
#include "models/text/shown_lines.h"
#include "models/text/source_line.h"
#include "models/text/text_diff.h"
#include "models/text/yaml_edit.h"

struct texts {
    uint32_t n;
    const char *const *path;
    const char **before, **after; /* "" for a file that no fix changes */
    struct ha_docs *docs;         /* of each file, with the objects that fixes add */
};

static int refuse(const struct ha_fix_target *target, const char *why,
                  struct sim_err *err)
{
    const int rc = sim_err_set(err, SIM_ERR_INPUT, "cannot write this fix: %s", why);

    if (target->place.line > 0) {
        sim_err_at(err, target->place.file, target->place.line, target->place.column);
    }
    sim_err_hint(err, "make the changes above by hand");
    return rc;
}

/* Reads the file of a target, unless that has happened. */
static int open_text(struct texts *t, const struct ha_fix_target *target,
                     struct sim_err *err)
{
    const uint32_t i = target->file;
    size_t length;
    int rc = target->obstacle != NULL ? refuse(target, target->obstacle, err) : 0;

    if (rc == 0 && t->before[i][0] == '\0') {
        rc = ha_source_read(t->path[i], &t->before[i], &length, err);
        t->after[i] = t->before[i];
    }
    return rc;
}

/* A new object goes to the end of the file that has the workload of its finding. */
static int add_object(struct texts *t, const struct ha_lint *lint,
                      const struct ha_lint_finding *f, const char *setting,
                      struct sim_err *err)
{
    struct sim_arena *arena = lint->arena;
    const struct ha_fix_target target = ha_document_target_of(
        arena, t->n, t->path, t->docs, lint->design->workload[f->workload]->keys.root);
    const uint32_t i = target.file;
    int rc = open_text(t, &target, err);

    if (rc != 0) {
        return rc;
    }
    const char *added = ha_document_append(arena, "", setting);
    struct ha_docs *docs = &t->docs[i];
    struct ha_yaml **all =
        sim_arena_calloc(arena, docs->n + 1, sizeof(struct ha_yaml *));
    struct ha_docs last;

    rc = ha_docs_parse(arena, t->path[i], added, strlen(added), &last, err);
    if (rc == 0) {
        memcpy(all, docs->doc, docs->n * sizeof(struct ha_yaml *));
        all[docs->n++] = last.doc[0];
        docs->doc = all;
        last.doc[0]->place.line = 0; /* it is not in the file yet */
        t->after[i] = ha_document_append(arena, t->after[i], setting);
    }
    return rc;
}

static struct ha_fix_target target_of(const struct texts *t, const struct ha_lint *lint,
                                      const char *setting)
{
    return ha_is_object_key(setting) || lint->design->keys.document != NULL
               ? ha_document_target_of(lint->arena, t->n, t->path, t->docs, setting)
               : ha_fix_target_of(lint->arena, lint->design, t->n, t->path, setting);
}

static int apply(struct texts *t, const struct ha_lint *lint,
                 const struct ha_lint_finding *f, const char *setting,
                 struct sim_err *err)
{
    struct sim_arena *arena = lint->arena;

    if (ha_document_append(arena, "", setting) != NULL) {
        return add_object(t, lint, f, setting, err);
    }
    const struct ha_fix_target target = target_of(t, lint, setting);
    const int rc = open_text(t, &target, err);
    const char *edited = rc != 0 ? NULL
                                 : ha_yaml_edit_below(arena, t->after[target.file],
                                                      &target.root, target.setting);

    if (edited == NULL) {
        return rc != 0 ? rc
                       : refuse(&target,
                                "it needs a map or a list, and the file has another "
                                "value or a merge key there",
                                err);
    }
    t->after[target.file] = edited;
    return 0;
}

void ha_lint_write_changes(FILE *out, const struct ha_lint *lint, bool has_diff)
{
    for (uint32_t i = 0; i < lint->n; i++) {
        const struct ha_lint_finding *f = &lint->finding[i];

        if (f->ignored != NULL || (has_diff && ha_lint_is_patched(f))) {
            continue;
        }
        fprintf(out, "%s is not in the diff", f->rule->id);
        if (f->n_fixes == 0) {
            fprintf(out, ", because no setting corrects it: %s\n", f->why);
            continue;
        }
        fprintf(out, "%s. The change is:\n",
                f->kind == HA_FIX_HOST
                    ? ", because it needs more than a change of the file"
                : has_diff ? ", because no file sets its value"
                           : "");
        for (uint32_t k = 0; k < f->n_fixes; k++) {
            fprintf(out, "    %s\n", ha_printable(lint->arena, f->fix[k]));
        }
    }
}

bool ha_lint_is_patched(const struct ha_lint_finding *f)
{
    return ha_lint_is_applied(f) && f->place.file != NULL &&
           strncmp(f->place.file, "--", 2) != 0;
}

static bool is_pipe(const char *file)
{
    return strcmp(file, HA_STDIN_NAME) == 0 || strstr(file, "/fd/") != NULL;
}

/* Does the object that a setting changes come from a pipe? */
static bool is_piped(const struct ha_lint *lint, const char *setting)
{
    const struct ha_yaml *objects = lint->design->manifests;
    const char *key = ha_set_path_of(lint->arena, setting).step[0].text;

    for (uint32_t i = ha_yaml_count(objects); i-- > 0;) {
        const char *file = objects->item[i]->place.file;

        if (file != NULL && ha_object_has_key(objects->item[i], key)) {
            return is_pipe(file);
        }
    }
    return false;
}

bool ha_lint_is_rendered(const struct ha_lint *lint)
{
    for (uint32_t i = 0; i < lint->n; i++) {
        const struct ha_lint_finding *f = &lint->finding[i];

        if (ha_lint_is_patched(f) && ha_is_object_key(f->fix[0]) &&
            (is_pipe(f->place.file) || is_piped(lint, f->fix[0]))) {
            return true;
        }
    }
    return false;
}

/* ---- paths ---- */

static const char *here(void)
{
    static char folder[PATH_MAX];

    return getcwd(folder, sizeof(folder)) != NULL ? folder : "";
}

static const char *below(const char *folder, const char *path)
{
    const size_t n = strlen(folder);

    return n > 0 && strncmp(path, folder, n) == 0 && path[n] == '/' ? path + n + 1
                                                                    : NULL;
}

/* The number of "../" that a path begins with. */
static size_t n_up(const char *path)
{
    size_t n = 0;

    while (strncmp(path + 3 * n, "../", 3) == 0) {
        n++;
    }
    return n;
}

const char *ha_lint_patch_folder(uint32_t n_files, const char *const *file)
{
    static const char up[] = "../../../../../../../..";
    size_t most = 0;

    for (uint32_t i = 0; i < n_files; i++) {
        const size_t n = n_up(file[i]);

        if ((file[i][0] == '/' && below(here(), file[i]) == NULL) ||
            3 * n > sizeof(up)) {
            return "/";
        }
        most = n > most ? n : most;
    }
    return most == 0 ? "" : up + sizeof(up) - 3 * most;
}

/* The path as `git apply` wants it in that folder. */
static const char *relative(struct sim_arena *arena, const char *folder,
                            const char *path)
{
    char *base = sim_arena_strdup(arena, here());
    const char *inner = below(base, path);
    size_t n_levels = (strlen(folder) + 1) / 3;
    size_t n = n_up(path);

    path = inner != NULL ? inner : strncmp(path, "./", 2) == 0 ? path + 2 : path;
    if (*folder == '\0') {
        return path;
    }
    if (*path == '/') {
        return path + 1;
    }
    n_levels = *folder == '/' ? SIZE_MAX : n_levels;
    for (size_t i = 0; i < n && strrchr(base, '/') != NULL; i++) {
        *strrchr(base, '/') = '\0';
    }
    path += 3 * n;

    const char *kept = base + strlen(base); /* the steps between folder and file */

    for (; n < n_levels && kept > base; n++) {
        do {
            kept--;
        } while (kept > base && *kept != '/');
    }
    return *kept == '/' ? sim_arena_printf(arena, "%s/%s", kept + 1, path) : path;
}

/* Cuts `folder` to the deepest folder that also holds `path`. */
static void cut_to_common(char *folder, const char *path)
{
    size_t end = 0;

    for (size_t i = 0; folder[i] != '\0' && folder[i] == path[i]; i++) {
        end = folder[i] == '/' ? i + 1 : end;
    }
    folder[end] = '\0';
}

struct ha_patch_place ha_lint_patch_place(const struct ha_lint *lint, uint32_t n_files,
                                          const char *const *file)
{
    struct ha_patch_place place = {ha_lint_patch_folder(n_files, file), 1};
    char *common = NULL;

    for (const struct ha_lint_finding *f = lint->finding;
         *place.folder == '/' && f < lint->finding + lint->n; f++) {
        for (uint32_t k = 0; k < f->n_fixes && ha_lint_is_patched(f); k++) {
            const struct ha_fix_target target =
                ha_fix_target_of(lint->arena, lint->design, n_files, file, f->fix[k]);

            if (target.obstacle == NULL) {
                const char *path = relative(lint->arena, "/", file[target.file]);

                common = common != NULL ? common : sim_arena_strdup(lint->arena, path);
                cut_to_common(common, path);
            }
        }
    }
    if (common == NULL || *common == '\0') {
        return place;
    }
    for (const char *at = common; *at != '\0'; at++) {
        place.strip += *at == '/' && at[1] != '/';
    }
    place.folder =
        sim_arena_printf(lint->arena, "/%.*s", (int)strlen(common) - 1, common);
    place.folder = strcmp(place.folder, here()) == 0 ? "" : place.folder;
    return place;
}

/* The uses of the lines of a source file, whose text lives as long as the process.
 * Finding them takes long, and an answer has one diff for each fix. */
static const enum ha_line_use *uses_of(const char *text, bool must_apply)
{
    static struct sim_arena arena;
    static struct known {
        const char *text;
        bool must_apply;
        const enum ha_line_use *use;
        struct known *older;
    } * newest;
    struct known *known = newest;

    while (known != NULL && (known->text != text || known->must_apply != must_apply)) {
        known = known->older;
    }
    if (known == NULL) {
        known = sim_arena_alloc(&arena, sizeof(*known));
        *known = (struct known){text, must_apply,
                                ha_line_uses(&arena, text, must_apply), newest};
        newest = known;
    }
    return known->use;
}

static int refuse_line(const char *path, unsigned line, struct sim_err *err)
{
    const int rc =
        ha_origin_error(err, &(struct ha_origin){path, (int)line, 0},
                        "the diff would print this line, with a comment or value "
                        "that looks like a credential");

    sim_err_hint(err, "add --reveal, and keep the diff out of build logs");
    return rc;
}

/* Writes the diffs to memory first, because one of them may have to be refused. */
static int write_diffs(FILE *out, const struct texts *t, struct sim_arena *arena,
                       struct ha_patch_options *options, struct sim_err *err)
{
    const char *folder = ha_lint_patch_folder(t->n, t->path);
    char *text = NULL;
    size_t length = 0;
    FILE *memory = open_memstream(&text, &length);
    int rc = memory != NULL ? 0 : sim_err_set(err, SIM_ERR_MEMORY, "out of memory");

    for (uint32_t i = 0; rc == 0 && i < t->n; i++) {
        const bool is_free = options->reveals || t->before[i] == t->after[i];
        const enum ha_line_use *use =
            is_free ? NULL : uses_of(t->before[i], options->must_apply);
        const char *path = relative(arena, folder, t->path[i]);
        const long start = ftell(memory);
        const struct ha_diff_notes notes =
            ha_diff_write(memory, path, t->before[i], t->after[i], use);

        options->lacks_context = options->lacks_context || notes.lacks_context;
        if (notes.hidden_line > 0) {
            rc = refuse_line(t->path[i], notes.hidden_line, err);
        } else if (notes.comment_line > 0 && !options->must_apply) {
            (void)fseek(memory, start, SEEK_SET);
            (void)ha_diff_write(memory, path, ha_without_comments(arena, t->before[i]),
                                ha_without_comments(arena, t->after[i]), use);
        }
    }
    if (memory != NULL) {
        const long end = ftell(memory);

        fclose(memory);
        fwrite(text, 1, rc == 0 ? (size_t)end : 0, out);
        free(text);
    }
    return rc;
}

static int refuse_old_layout(struct sim_err *err)
{
    const int rc = sim_err_set(
        err, SIM_ERR_INPUT,
        "the fixes use keys of chart 0.20 and later, and these values are older");

    sim_err_hint(err,
                 "convert them first: vcluster convert config --distro NAME -f FILE");
    return rc;
}

/* Can each fix of the rule of a finding be written? */
static bool can_write(const struct texts *t, const struct ha_lint *lint,
                      const struct ha_lint_finding *like)
{
    for (const struct ha_lint_finding *f = lint->finding; f < lint->finding + lint->n;
         f++) {
        for (uint32_t k = 0; k < f->n_fixes && f->rule == like->rule; k++) {
            if (target_of(t, lint, f->fix[k]).obstacle != NULL) {
                return false;
            }
        }
    }
    return true;
}

/* Adds to the refusal of one fix how to write the others. */
static void offer_others(const struct texts *t, const struct ha_lint *lint,
                         const struct ha_lint_finding *refused, struct sim_err *err)
{
    const char *steps = "";
    const struct ha_lint_finding *end = lint->finding + lint->n;

    for (const struct ha_lint_finding *f = lint->finding; f < end; f++) {
        bool is_new = f->rule != refused->rule && ha_lint_is_patched(f);

        for (const struct ha_lint_finding *g = lint->finding; g < f; g++) {
            is_new = is_new && !(g->rule == f->rule && ha_lint_is_patched(g));
        }
        if (is_new && can_write(t, lint, f)) {
            steps = sim_arena_printf(lint->arena, "%s,%s", steps, f->rule->id);
        }
    }
    if (steps[0] != '\0') {
        sim_err_hint(err, "make the changes above by hand, or leave out %s: --step %s",
                     refused->rule->id, steps + 1);
    }
}

int ha_lint_write_patch(FILE *out, const struct ha_lint *lint, uint32_t n_files,
                        const char *const *file, struct ha_patch_options *options,
                        struct sim_err *err)
{
    struct sim_arena *arena = lint->arena;
    struct texts t = {n_files, file, sim_arena_calloc(arena, n_files, sizeof(char *)),
                      sim_arena_calloc(arena, n_files, sizeof(char *)),
                      sim_arena_calloc(arena, n_files, sizeof(struct ha_docs))};
    int rc = lint->design->has_old_layout ? refuse_old_layout(err) : 0;

    for (uint32_t i = 0; i < n_files; i++) {
        t.before[i] = t.after[i] = "";
        t.docs[i] = lint->design->docs[i];
    }
    for (uint32_t i = 0; rc == 0 && i < lint->n; i++) {
        const struct ha_lint_finding *f = &lint->finding[i];

        for (uint32_t k = 0; rc == 0 && k < f->n_fixes && ha_lint_is_patched(f); k++) {
            rc = apply(&t, lint, f, f->fix[k], err);
        }
        if (rc != 0) {
            offer_others(&t, lint, f, err);
        }
    }
    return rc == 0 ? write_diffs(out, &t, arena, options, err) : rc;
}

const char *ha_lint_diff(const struct ha_lint *lint, uint32_t n_files,
                         const char *const *file, struct ha_patch_options options)
{
    struct sim_err ignored;
    char *text = NULL;
    size_t length = 0;
    FILE *memory = open_memstream(&text, &length);

    if (memory == NULL) {
        return NULL;
    }
    const int rc = ha_lint_write_patch(memory, lint, n_files, file, &options, &ignored);

    fclose(memory);
    const char *diff =
        rc == 0 && length > 0 ? sim_arena_strdup(lint->arena, text) : NULL;

    free(text);
    return diff;
}
