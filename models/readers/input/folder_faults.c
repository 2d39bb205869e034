/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A file that cannot be read does not stop the reading of its folder. Each command
 * decides here whether it refuses the folder, or only warns. */
#include "models/readers/input/folder_faults.h"

#include <string.h>

#include "models/readers/input/flux_variables.h"
#include "models/text/source_line.h"

/* Does the file contain this text? For a folder: does one of its files with objects? */
static bool has_text(const char *path, const char *wanted)
{
    const struct ha_folder *folder = ha_folder_at(path);
    const char *text = "";
    size_t length = 0;
    bool is_found = folder == NULL && ha_source_read(path, &text, &length, NULL) == 0 &&
                    strstr(text, wanted) != NULL;

    for (uint32_t i = 0; folder != NULL && !is_found && i < folder->files->n; i++) {
        is_found = has_text(folder->files->item[i]->written, wanted);
    }
    return is_found;
}

/* Returns the first Kustomization that sets variables, also inside a List; or NULL. The
 * recursion is bounded, because the reader allows at most 200 levels. */
static const struct ha_yaml *find_setter(uint32_t n, struct ha_yaml *const *doc)
{
    const struct ha_yaml *setter = NULL;

    for (uint32_t i = 0; setter == NULL && i < n; i++) {
        const struct ha_yaml *items = ha_yaml_get(doc[i], "items");

        if (ha_flux_sets_variables(doc[i])) {
            setter = doc[i];
        } else if (ha_yaml_count(items) > 0) {
            setter = find_setter(items->n, items->item);
        }
    }
    return setter;
}

const struct ha_folder_fault *ha_flux_unapplied(uint32_t n, const char *const *path)
{
    static thread_local struct ha_folder_fault fault = {.is_unsure = true};
    const struct ha_yaml *setter = NULL;
    struct sim_arena scratch;

    sim_arena_init(&scratch);
    for (uint32_t i = 0; i < n && setter == NULL; i++) {
        const struct ha_folder *folder = ha_folder_at(path[i]);
        struct ha_docs docs = {0, NULL};

        if (folder != NULL) {
            docs = (struct ha_docs){folder->rest->n, folder->rest->item};
        } else if (has_text(path[i], "postBuild")) {
            (void)ha_docs_read(&scratch, path[i], &docs, &fault.err);
        }
        for (uint32_t k = 0; docs.n > 0 && k < n && setter == NULL; k++) {
            if ((k != i || folder == NULL) && has_text(path[k], "${")) {
                setter = find_setter(docs.n, docs.doc);
            }
        }
    }
    if (setter != NULL) {
        (void)ha_yaml_error(&fault.err, ha_yaml_at(setter, "spec.postBuild"),
                            "the variables that Flux sets here are not applied");
        sim_err_hint(&fault.err, "name one folder that has this file and its objects");
    }
    sim_arena_clear(&scratch);
    return setter != NULL ? &fault : NULL;
}

static const struct ha_folder_fault *first_fault(const char *path)
{
    const struct ha_folder *folder = ha_folder_at(path);

    return folder != NULL ? folder->fault : NULL;
}

const struct ha_folder_fault *ha_folders_fault(uint32_t n, const char *const *path,
                                               bool only_unsure)
{
    for (uint32_t i = 0; i < n; i++) {
        for (const struct ha_folder_fault *f = first_fault(path[i]); f != NULL;
             f = f->next) {
            if (f->is_unsure || !only_unsure) {
                return f;
            }
        }
    }
    return ha_flux_unapplied(n, path);
}

int ha_folder_check_new(const char *old, const char *path, struct sim_err *err)
{
    for (const struct ha_folder_fault *f = first_fault(path); f != NULL; f = f->next) {
        bool is_new = !f->is_unsure;

        for (const struct ha_folder_fault *g = first_fault(old); g != NULL;
             g = g->next) {
            is_new = is_new &&
                     (g->is_unsure || strcmp(ha_path_below(old, g->err.file),
                                             ha_path_below(path, f->err.file)) != 0);
        }
        if (is_new) {
            *err = f->err;
            return -(int)SIM_ERR_INPUT;
        }
    }
    return 0;
}
