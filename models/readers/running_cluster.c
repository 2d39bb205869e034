/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Decides whether the input of a question about capacity is a cluster or a design.
 *
 * What runs is the load, as its Pods request it. A Pod has what admission added to its
 * template: injected sidecars, the defaults of a LimitRange, the requests of a vertical
 * autoscaler. So a dump must give the same answer with and without its Deployments.
 *
 * A file is a dump if it has running Pods. Its workloads become the design only if the
 * command line asks for that: by --service, or, unless another file has a workload, by
 * a number of tenants or a setting of the design. Otherwise only the objects that
 * describe the cluster are read.
 *
 * The workloads of any other file are a design. So are those of a dump in which none
 * of them has a Pod: they were added to the file, and do not run yet.
 */
#include "models/readers/running_cluster.h"

#include <string.h>

#include "models/account/account_words.h"
#include "models/host/live_pods.h"
#include "models/readers/apps/app_objects.h"
#include "models/readers/merge/form_table.h"
#include "models/readers/forms/forms.h"
#include "models/text/shown_values.h"
#include "models/text/yaml_file.h"
#include "models/readers/other_host.h"
#include "models/text/yaml_queries.h"

/* These kinds decide where pods can go, or hold settings for a design in another
 * file. */
#define CLUSTER_KINDS                                                                  \
    "Node|Pod|Namespace|StorageClass|PersistentVolume|PersistentVolumeClaim|"          \
    "PriorityClass|PodDisruptionBudget|ConfigMap|Secret"

struct file_facts {
    struct ha_yaml *objects; /* list: its documents, and the items of its Lists */
    bool has_nodes, has_overlay, has_written_pods;
    bool has_design;          /* it has workloads, and they do not run yet */
    bool has_running;         /* it has workloads, and is a dump */
    uint32_t n_without_pods;  /* workloads that should have Pods, and have none */
    const char *without_pods; /* the name of one of them */
};

static struct ha_yaml *list_objects(struct sim_arena *arena, const struct ha_docs *docs)
{
    struct ha_yaml *objects = ha_yaml_new_list(arena);

    for (uint32_t i = 0; i < docs->n; i++) {
        const struct ha_yaml *items = ha_yaml_get(docs->doc[i], "items");

        if (!ha_app_is(docs->doc[i], "List") || ha_yaml_count(items) == 0) {
            ha_yaml_append(arena, objects, docs->doc[i]);
            continue;
        }
        for (uint32_t k = 0; k < items->n; k++) {
            ha_yaml_append(arena, objects, items->item[k]);
        }
    }
    return objects;
}

/* A DaemonSet may select no node, and a Deployment may be scaled to zero. */
static bool should_have_pods(const struct ha_yaml *workload)
{
    return !ha_app_is(workload, "DaemonSet") &&
           strcmp(ha_yaml_text_at(workload, "spec.replicas"), "0") != 0;
}

static struct file_facts study_file(struct sim_arena *arena, const struct ha_docs *docs)
{
    struct file_facts file = {.objects = list_objects(arena, docs)};
    struct ha_yaml *pods = ha_yaml_new_list(arena);
    struct ha_yaml *workloads = ha_yaml_new_list(arena);

    for (uint32_t i = 0; i < file.objects->n; i++) {
        struct ha_yaml *object = file.objects->item[i];

        if (ha_pod_is_live(object)) {
            ha_yaml_append(arena, pods, object);
        } else if (ha_app_is_workload(object)) {
            ha_yaml_append(arena, workloads, object);
        }
        file.has_nodes |= ha_app_is(object, "NodeList") ||
                          (ha_app_is(object, "Node") && ha_yaml_get(object, "status"));
        file.has_written_pods |= ha_app_is(object, "Pod") && !ha_pod_is_live(object);
        file.has_overlay |= ha_form_workloads_matches(object);
    }
    const struct ha_live_pods *live =
        workloads->n > 0 ? ha_live_pods_index(arena, pods) : NULL;
    bool one_runs = false;

    for (uint32_t i = 0; i < workloads->n; i++) {
        struct ha_own_pods own = ha_own_pods_of(live, workloads->item[i], NULL, NULL);

        if (ha_own_pods_next(&own)) {
            one_runs = true;
        } else if (should_have_pods(workloads->item[i])) {
            file.n_without_pods++;
            file.without_pods = ha_app_name(workloads->item[i]);
        }
    }
    file.has_running = live != NULL && (one_runs || file.n_without_pods == 0);
    file.has_design = workloads->n > 0 && !file.has_running;
    return file;
}

enum ha_cluster_part ha_cluster_part_of(struct sim_arena *arena, struct ha_docs docs)
{
    const struct file_facts file = study_file(arena, &docs);
    bool is_part = file.objects->n > 0 && !file.has_written_pods;

    for (uint32_t i = 0; i < file.objects->n; i++) {
        const struct ha_yaml *object = file.objects->item[i];

        /* kubectl writes an empty List for a cluster without volumes. */
        is_part &= (i > 0 && ha_yaml_is_null(object)) || ha_app_is(object, "List") ||
                   (ha_app_is(object, "Host") && ha_docs_describe_nodes(arena, docs)) ||
                   (ha_is_among(ha_yaml_text_at(object, "kind"), CLUSTER_KINDS) &&
                    ha_form_of(object) == NULL);
    }
    return file.has_running ? HA_PART_DUMP : is_part ? HA_PART_OBJECTS : HA_PART_NONE;
}

/* Do the flags speak of a design? All settings do but those of the host's nodes and of
 * the failure data. */
static bool asks_for_design(const struct ha_design_request *request)
{
    bool asks = request->asks_for_design || request->replicas > 0;

    for (uint32_t i = 0; i < request->n_sets; i++) {
        const char *set = request->set[i];

        asks |= !ha_piece_is((struct ha_piece){set, strcspn(set, ".=")},
                             "host|catalog|" HA_HARMLESS_KEY) ||
                strncmp(set, "host.tenant", strlen("host.tenant")) == 0;
    }
    return asks;
}

bool ha_input_has_design(struct sim_arena *arena,
                         const struct ha_design_request *request,
                         const struct ha_docs *docs)
{
    bool has_design = request->service != NULL || asks_for_design(request);

    for (uint32_t i = 0; i < request->n_files && !has_design; i++) {
        const struct file_facts file = study_file(arena, &docs[i]);

        has_design = file.has_design && !file.has_written_pods;
    }
    return has_design;
}

/* The documents of a dump without its workloads, and without all that could make one:
 * Services, the resources of operators, the wrappers of charts. Its ResourceQuotas may
 * refuse the pods of --pods, but are not meant for a design from another file. */
static struct ha_docs cluster_of(struct sim_arena *arena, const struct file_facts *file,
                                 bool has_design, struct ha_notes *notes)
{
    struct ha_yaml *kept = ha_yaml_new_list(arena);

    for (uint32_t i = 0; i < file->objects->n; i++) {
        struct ha_yaml *object = file->objects->item[i];
        const char *kind = ha_yaml_text_at(object, "kind");
        const bool is_ours = ha_has_own_version(object) && !ha_app_is_workload(object);
        const bool is_quota = !has_design && strcmp(kind, "ResourceQuota") == 0;

        if (is_ours || is_quota || ha_list_items(object) != NULL ||
            (ha_is_among(kind, CLUSTER_KINDS) && ha_form_of(object) == NULL)) {
            ha_yaml_append(arena, kept, object);
        }
    }
    if (file->n_without_pods > 0) {
        ha_notes_add(notes, arena,
                     ha_left_out(HA_DECISIVE, "workloads without Pods (%.60s)",
                                 file->without_pods),
                     "the dump has no Pod of %u of its workloads, such as %.60s, so "
                     "they are no load; to add one, give it in a file of its own",
                     file->n_without_pods, file->without_pods);
    }
    return (struct ha_docs){kept->n, kept->item};
}

const struct ha_docs *ha_dumps_as_load(struct sim_arena *arena,
                                       const struct ha_design_request *request,
                                       const struct ha_docs *docs,
                                       struct ha_notes *notes)
{
    const uint32_t n = request->n_files;

    if (!request->is_about_capacity || request->service != NULL ||
        request->original != NULL || request->slice != NULL) {
        return docs;
    }
    struct file_facts *file = sim_arena_calloc(arena, n, sizeof(*file));
    struct ha_docs *out = sim_arena_calloc(arena, n, sizeof(*out));
    bool has_nodes = false;
    bool has_design = false;
    bool is_asked = asks_for_design(request);

    for (uint32_t i = 0; i < n; i++) {
        file[i] = study_file(arena, &docs[i]);
        has_nodes |= file[i].has_nodes;
        has_design |= file[i].has_design;
        is_asked |= file[i].has_overlay;
    }
    for (uint32_t i = 0; i < n; i++) {
        const bool is_load =
            file[i].has_running && has_nodes && (has_design || !is_asked);

        out[i] = is_load ? cluster_of(arena, &file[i], has_design, notes) : docs[i];
    }
    return out;
}
