/* SPDX-License-Identifier: GPL-3.0-or-later */
/* If one fix cannot be written, none is: fixes may depend on each other. */
#include "models/lint/fixed_texts.h"

#include <string.h>

#include "models/design/object_keys.h"
#include "models/lint/document_target.h"
#include "models/readers/folder.h"
#include "models/readers/known_kinds.h"
#include "models/text/file.h"
#include "models/text/set_path.h"
#include "models/text/source_line.h"
#include "models/text/yaml_edit.h"

bool ha_lint_is_patched(const struct ha_lint_finding *f)
{
    return ha_lint_is_applied(f) && f->place.file != NULL &&
           strncmp(f->place.file, "--", 2) != 0;
}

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
static int open_text(struct ha_fixed_texts *t, const struct ha_fix_target *target,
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

static void note_change(struct ha_fixed_texts *t, const struct ha_lint *lint,
                        const struct ha_lint_finding *f, uint32_t file)
{
    struct ha_file_change **end = &t->change;

    for (; *end != NULL; end = &(*end)->next) {
        if ((*end)->finding == f && (*end)->file == file) {
            return;
        }
    }
    *end = sim_arena_alloc(t->arena, sizeof(**end));
    **end = (struct ha_file_change){lint->design, f, file, NULL};
}

/* A new object goes to the end of the file that has the workload of its finding. */
static int add_object(struct ha_fixed_texts *t, const struct ha_lint *lint,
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
        note_change(t, lint, f, i);
    }
    return rc;
}

static struct ha_fix_target target_of(const struct ha_fixed_texts *t,
                                      const struct ha_lint *lint, const char *setting)
{
    return ha_is_object_key(setting) || lint->design->keys.document != NULL
               ? ha_document_target_of(lint->arena, t->n, t->path, t->docs, setting)
               : ha_fix_target_of(lint->arena, lint->design, t->n, t->path, setting);
}

static int apply(struct ha_fixed_texts *t, const struct ha_lint *lint,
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
    note_change(t, lint, f, target.file);
    return 0;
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
static bool can_write(const struct ha_fixed_texts *t, const struct ha_lint *lint,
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
static void offer_others(const struct ha_fixed_texts *t, const struct ha_lint *lint,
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
        sim_err_hint(
            err,
            "make the changes above by hand, or let lint --fix leave out %s: --step %s",
            refused->rule->id, steps + 1);
    }
}

static int apply_all(struct ha_fixed_texts *t, const struct ha_lint *lint,
                     struct sim_err *err)
{
    int rc = lint->design->has_old_layout ? refuse_old_layout(err) : 0;

    for (uint32_t i = 0; rc == 0 && i < lint->n; i++) {
        const struct ha_lint_finding *f = &lint->finding[i];

        for (uint32_t k = 0; rc == 0 && k < f->n_fixes && ha_lint_is_patched(f); k++) {
            rc = apply(t, lint, f, f->fix[k], err);
        }
        if (rc != 0) {
            offer_others(t, lint, f, err);
        }
    }
    return rc;
}

/* Puts the files of each folder in its place. A change of a folder that nobody deploys
 * as it is could go to the wrong file. */
static int list_files(struct sim_arena *arena, struct ha_fixes *fixes,
                      struct sim_err *err)
{
    const char **all = NULL;
    uint32_t n_all = 0;
    int rc = 0;

    for (uint32_t i = 0; rc == 0 && i < fixes->n_files; i++) {
        const struct ha_folder *folder = NULL;

        rc = ha_is_folder(fixes->file[i]) ? ha_folder_read(fixes->file[i], &folder, err)
                                          : 0;

        const uint32_t n = folder != NULL ? folder->files->n : 1;
        const char **more = sim_arena_calloc(arena, n_all + n + 1, sizeof(*more));

        for (uint32_t k = 0; k < n_all + n; k++) {
            more[k] = k < n_all        ? all[k]
                      : folder != NULL ? folder->files->item[k - n_all]->written
                                       : fixes->file[i];
        }
        all = more;
        n_all += n;
        fixes->is_sliced = fixes->is_sliced || folder != NULL;
    }
    const struct ha_folder_fault *fault =
        ha_folders_fault(fixes->n_files, fixes->file, true);

    if (rc == 0 && fault != NULL) {
        *err = fault->err;
        rc = -(int)SIM_ERR_INPUT;
    }
    fixes->n_files = n_all;
    fixes->file = all;
    return rc;
}

static int read_files(struct ha_fixed_texts *t, const struct ha_fixes *given,
                      struct sim_err *err)
{
    struct sim_arena *arena = given->lint[0]->arena;
    struct ha_fixes own = *given;
    const struct ha_fixes *fixes = &own;
    int rc = list_files(arena, &own, err);
    const uint32_t n = fixes->n_files;

    *t = (struct ha_fixed_texts){
        .arena = arena,
        .n = n,
        .path = fixes->file,
        .before = sim_arena_calloc(arena, n, sizeof(char *)),
        .after = sim_arena_calloc(arena, n, sizeof(char *)),
        .docs = sim_arena_calloc(arena, n, sizeof(struct ha_docs))};
    for (uint32_t i = 0; rc == 0 && i < n; i++) {
        t->before[i] = t->after[i] = "";
        if (fixes->is_sliced) {
            rc = ha_input_read(arena, t->path[i], n, &t->docs[i], err);
        } else {
            t->docs[i] = fixes->lint[0]->design->docs[i];
        }
    }
    return rc;
}

static void find_homes(const struct ha_fixed_texts *t, const struct ha_lint *lint,
                       struct ha_fix_homes *homes)
{
    for (const struct ha_lint_finding *f = lint->finding; f < lint->finding + lint->n;
         f++) {
        if (!ha_lint_is_patched(f) || !ha_is_object_key(f->fix[0])) {
            continue;
        }
        const bool is_new = ha_document_append(t->arena, "", f->fix[0]) != NULL;
        const char *key =
            is_new ? lint->design->workload[f->workload]->keys.root : f->fix[0];
        const struct ha_fix_target target = target_of(t, lint, key);

        if (target.is_dump && homes->dump == NULL) {
            homes->dump = target.place.file;
            homes->object = ha_set_path_of(t->arena, key).step[0].text;
        }
        homes->has_manifest |=
            target.has_dump && !target.is_dump && target.obstacle == NULL;
        homes->has_obstacle |= target.obstacle != NULL;
    }
}

struct ha_fix_homes ha_fixes_find_homes(const struct ha_fixes *fixes)
{
    struct ha_fix_homes homes = {.dump = NULL};
    struct ha_fixed_texts t;
    struct sim_err ignored;
    const int rc = read_files(&t, fixes, &ignored);

    for (uint32_t i = 0; rc == 0 && i < fixes->n_lints; i++) {
        find_homes(&t, fixes->lint[i], &homes);
    }
    return homes;
}

int ha_fixes_apply(struct ha_fixed_texts *t, const struct ha_fixes *fixes,
                   struct sim_err *err)
{
    int rc = read_files(t, fixes, err);

    for (uint32_t i = 0; rc == 0 && i < fixes->n_lints; i++) {
        rc = apply_all(t, fixes->lint[i], err);
    }
    return rc;
}

/* The editor works on text, so the parser has the last word before a file is lost. */
static int check_text(const struct ha_fixed_texts *t, uint32_t i, struct sim_err *err)
{
    const struct ha_fix_target target = {.place = {t->path[i], 1, 1}};
    struct ha_docs docs;

    for (uint32_t k = 0; k < i; k++) {
        if (t->before[k] != t->after[k] && ha_file_is_same(t->path[k], t->path[i])) {
            return refuse(&target, "the file is given twice", err);
        }
    }
    return ha_docs_parse(t->arena, t->path[i], t->after[i], strlen(t->after[i]), &docs,
                         err) != 0
               ? refuse(&target, "the file would not be valid YAML", err)
               : 0;
}

int ha_fixed_texts_save(const struct ha_fixed_texts *t, struct sim_err *err)
{
    struct ha_file_edit *edit = sim_arena_calloc(t->arena, t->n + 1, sizeof(*edit));
    uint32_t n = 0;
    int rc = 0;

    for (uint32_t i = 0; rc == 0 && i < t->n; i++) {
        if (strcmp(t->before[i], t->after[i]) != 0) {
            rc = check_text(t, i, err);
            edit[n++] = (struct ha_file_edit){t->path[i], t->before[i], t->after[i]};
        }
    }
    return rc != 0 ? rc : ha_files_edit(n, edit, err);
}
