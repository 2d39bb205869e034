/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The steps of build_steps.def that several kinds of design share, apart from those of
 * the host and the catalogue. */
#include "models/readers/build/build.h"

#include "models/design/pods/label_checks.h"
#include "models/design/pods/large_pods.h"
#include "models/readers/build/bound_volumes.h"
#include "models/readers/build/control_plane_parts.h"
#include "models/readers/build/entrance.h"
#include "models/readers/build/host_notes.h"
#include "models/readers/build/lost_data.h"
#include "models/readers/build/pod_admission.h"
#include "models/readers/build/priorities.h"
#include "models/readers/build/release_name.h"
#include "models/readers/chart/no_effect.h"
#include "models/readers/input/file_names.h"
#include "models/readers/merge/chart_choice.h"

/* What the request asks for, and the names. That of the design comes from a file, or
 * else from the first file that holds values ("three" for three.yaml). */
int ha_build_request(struct ha_build *b)
{
    struct ha_design *design = b->design;
    const struct ha_design_request *request = b->input->request;
    const char *first = request->file[0];
    const char *file = b->facts->values_file != NULL ? b->facts->values_file : first;

    design->docs = b->input->docs;
    design->pods = b->facts->live;
    design->value_blocks = b->layers.blocks;
    design->manifests = b->layers.manifests;
    design->min_outage_s = request->min_outage_s;
    design->measures_downtime = request->measures_downtime;
    design->measures_requests = request->measures_requests;
    if (design->measures_requests) {
        ha_design_note_as(design,
                          ha_remark(HA_DECISIVE, "downtime means failed requests"),
                          "downtime here means failed requests: a third of them "
                          "for 60 s counts as 20 s");
    }
    design->file = sim_arena_strdup(b->in.arena, first);
    design->name =
        b->facts->name != NULL ? b->facts->name : b->facts->release.object_name;
    if (design->name == NULL) {
        design->name = ha_path_stem(b->in.arena, file);
    }
    return ha_release_name(b, request->release, design, &b->release, b->in.err);
}

/* The typed reads of b->in keep their first fault, and go on with a default. */
int ha_build_kept_fault(struct ha_build *b)
{
    return b->in.code;
}

int ha_build_control_plane_lists(struct ha_build *b)
{
    return ha_control_plane_list(b->design, b->in.err);
}

/* What a running cluster has for the workloads, which must have been listed. */
int ha_build_existing_objects(struct ha_build *b)
{
    const int code = ha_priorities_read(b, b->design, b->in.err);

    ha_layers_doubt_chart(b->input, &b->layers, &b->facts->release, b->design);
    ha_design_note_large_pods(b->design);
    ha_entrance_read(b, b->design);
    ha_machines_note(b, b->design);
    return code != 0 ? code : ha_bound_volumes_read(b, b->design, b->in.err);
}

int ha_build_admission(struct ha_build *b)
{
    return ha_admit_design(b->design, b->input->request, b->in.err);
}

int ha_build_lost_data(struct ha_build *b)
{
    ha_warn_of_lost_data(b->design);
    return 0;
}

int ha_build_labels(struct ha_build *b)
{
    return ha_labels_check(b->design, b->in.err);
}

/* The notes on how the files were read come before those on the design. */
int ha_build_notes(struct ha_build *b)
{
    struct ha_design *design = b->design;
    const struct ha_notes later = design->notes;

    ha_no_effect_list(design);
    design->notes = b->facts->notes;
    ha_notes_add_all(&design->notes, &design->arena, b->notes);
    ha_notes_add_all(&design->notes, &design->arena, later);
    return 0;
}
