/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Later documents change earlier ones as everywhere: maps are merged, and lists are
 * replaced. */
#include "models/readers/forms/regions_input.h"

#include <string.h>

#include "models/readers/forms/forms.h"
#include "models/readers/input/folder.h"
#include "models/text/yaml_queries.h"

bool ha_is_regions_document(const struct ha_yaml *doc)
{
    return strcmp(ha_yaml_text_at(doc, "kind"), "Regions") == 0 &&
           ha_has_own_version(doc);
}

bool ha_is_regions_setting(const char *setting)
{
    return strncmp(setting, "regions.", strlen("regions.")) == 0 ||
           strncmp(setting, "regions[", strlen("regions[")) == 0;
}

bool ha_form_regions_matches(const struct ha_yaml *doc)
{
    return ha_is_regions_document(doc);
}

int ha_regions_find(const struct ha_design_request *request, struct sim_arena *arena,
                    const struct ha_yaml **tree, struct sim_err *err)
{
    struct ha_yaml *merged = NULL;
    int code = 0;

    for (uint32_t f = 0; request->slice == NULL && f < request->n_files; f++) {
        struct ha_docs docs = {0, NULL};
        struct sim_err ignored; /* the loader of the design reports it */

        if (request->original != NULL) {
            docs = request->original->docs[f];
        } else if (ha_input_read(arena, request->file[f], request->n_files, &docs,
                                 &ignored) != 0) {
            continue;
        }
        for (uint32_t i = 0; i < docs.n; i++) {
            if (ha_is_regions_document(docs.doc[i])) {
                merged = ha_yaml_merge(arena, merged, docs.doc[i]);
                merged->place = docs.doc[i]->place;
            }
        }
    }
    for (uint32_t i = 0; code == 0 && i < request->n_sets; i++) {
        if (strstr(request->set[i], "regions") != NULL) {
            code = ha_set_regions(arena, &merged, request->set[i], err);
        }
    }
    *tree = merged;
    return code;
}

int ha_regions_refuse(const struct ha_design_request *request, const char *command,
                      struct sim_err *err)
{
    const struct ha_yaml *tree = NULL;
    struct sim_arena arena;

    sim_arena_init(&arena);
    int code = ha_regions_find(request, &arena, &tree, err);

    if (code == 0 && tree != NULL) {
        code = sim_err_set(err, SIM_ERR_USAGE, "nines %s works on one region", command);
        sim_err_hint(err,
                     "leave kind: Regions out. Then ask what a second region adds: "
                     "nines compare FILE --regions one,cold,standby,active");
    }
    sim_arena_clear(&arena);
    return code;
}

int ha_form_regions_read(const struct ha_form_call *call, const struct ha_yaml *doc,
                         struct ha_form_result *out, struct sim_err *err)
{
    (void)doc;
    (void)err;
    ha_note_one_region(call->arena, call->input->request, &out->notes);
    return 0;
}
