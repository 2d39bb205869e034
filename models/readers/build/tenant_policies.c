/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The LimitRanges and ResourceQuotas in the namespace of a control plane's pods. They
 * act as they do on an application (pod_admission.c, apps/app_quota.c): a LimitRange
 * gives defaults and may reject the pods, and a quota counts all pods of the namespace.
 *
 * Values do not name their namespace. Unless the input shows it elsewhere, an object
 * beside them counts if nothing says that it is another's: in an input with Pods, or
 * with workloads in its namespace, it is taken to be theirs.
 *
 * The objects that the chart renders follow from the values, and do not count again.
 *
 * Leaves out: a synced pod's defaults count for a quota, but not for its placement.
 */
#include <string.h>

#include "models/design/pods/syncer.h"
#include "models/host/node_edit.h"
#include "models/readers/apps/app_scope.h"
#include "models/readers/build/budgets_beside.h"
#include "models/readers/build/build.h"
#include "models/readers/build/pod_admission.h"
#include "models/specs/pod_resources.h"

/* ---- which objects count ---- */

static bool has_workloads_in(const struct ha_yaml *objects, const char *space)
{
    for (uint32_t i = 0; i < objects->n; i++) {
        if (ha_app_is_workload(objects->item[i]) &&
            strcmp(ha_app_space(objects->item[i]), space) == 0) {
            return true;
        }
    }
    return false;
}

/* `own` is the control plane's namespace, or "" if the input does not show it. */
static bool governs(struct ha_build *b, const char *own, const struct ha_yaml *object)
{
    const char *space = ha_app_space(object);
    const char *chart = ha_node_label(object, "chart");
    const char *name = sim_arena_printf(b->in.arena, "vc-%s", b->design->vcluster.name);
    const bool is_rendered = strncmp(chart, "vcluster", strlen("vcluster")) == 0 ||
                             strcmp(ha_app_name(object), name) == 0;

    if (b->facts->subject.api == nullptr && is_rendered) {
        return false;
    }
    if (space[0] == '\0') { /* Manifests inside a vCluster have their own policies. */
        return !ha_application_is_inside(&b->layers);
    }
    if (own[0] != '\0' || strcmp(space, b->design->namespace_name) == 0) {
        return own[0] == '\0' || strcmp(space, own) == 0;
    }
    if (b->layers.pods->n > 0 || has_workloads_in(b->layers.manifests, space)) {
        return false;
    }
    ha_design_note_as(
        b->design, ha_assumed(HA_MAJOR, "the pods are in the namespace %.40s", space),
        "the control plane's pods are assumed to be in the namespace %.60s, "
        "whose policies are in the input",
        space);
    return true;
}

/* Lists the objects of a kind that count. A later one replaces an earlier namesake. */
static const struct ha_yaml *list_policies(struct ha_build *b, const struct ha_app *app,
                                           const char *kind)
{
    struct ha_yaml *list = ha_yaml_new_list(b->in.arena);
    struct ha_hits hits = ha_index_find(&app->graph.objects.index, "", "%s", kind);
    const char *own = hits.n > 0 ? ha_tenant_namespace(b, b->design) : "";

    while (ha_hits_next(&hits)) {
        struct ha_yaml *object = app->graph.objects.list->item[hits.at];

        if (ha_app_find(&app->graph.objects, object, kind, ha_app_name(object)) ==
                object &&
            governs(b, own, object)) {
            ha_yaml_append(b->in.arena, list, object);
        }
    }
    return list;
}

/* ---- LimitRanges ---- */

/* Returns the workload with the defaults of these LimitRanges. */
static struct ha_workload admitted(struct sim_arena *arena, struct ha_workload w,
                                   const struct ha_yaml *ranges)
{
    for (uint32_t i = 0; i < ranges->n && w.replicas > 0; i++) {
        struct ha_yaml *pod = ha_yaml_share_map(arena, w.pod_template);
        struct ha_yaml *spec = ha_yaml_share_map(arena, ha_yaml_get(pod, "spec"));

        ha_pod_apply_limit_range(arena, spec, ranges->item[i]);
        ha_yaml_set(arena, pod, "spec", spec);
        w.pod_template = pod;
    }
    return w;
}

/* As in the API server, all defaults are filled in before any bound is checked. */
static int apply_ranges(struct ha_build *b, const struct ha_yaml *ranges)
{
    struct ha_vcluster *vc = &b->design->vcluster;
    struct ha_workload *own[] = {vc->cp, vc->etcd, vc->coredns};
    int code = 0;

    for (size_t i = 0; i < sizeof(own) / sizeof(*own); i++) {
        *own[i] = admitted(b->in.arena, *own[i], ranges);
    }
    for (uint32_t i = 0; i < b->design->n_workloads; i++) {
        const struct ha_workload w =
            admitted(b->in.arena, *b->design->workload[i], ranges);
        const bool is_here = w.replicas > 0 && ha_syncer_counts_in_quota(b->design, &w);

        for (uint32_t k = 0; is_here && k < ranges->n && code == 0; k++) {
            code = ha_admit_under_range(b->in.arena, ranges->item[k], &w, b->in.err);
        }
    }
    return code;
}

/* ---- ResourceQuotas ---- */

/* Returns what a quota reads of a manifest, for pods that come from values. */
static const struct ha_yaml *manifest_of(struct sim_arena *arena,
                                         const struct ha_workload *w)
{
    struct ha_yaml *object = ha_yaml_new_map(arena);
    struct ha_yaml *claims = ha_tree_set_list(
        arena, ha_tree_set_map(arena, object, "spec"), "volumeClaimTemplates");

    if (w->has_volume) {
        struct ha_yaml *spec =
            ha_tree_set_map(arena, ha_tree_add_map(arena, claims), "spec");
        struct ha_yaml *requests = ha_tree_set_map(
            arena, ha_tree_set_map(arena, spec, "resources"), "requests");

        ha_tree_set_text(arena, requests, "storage",
                         sim_arena_printf(arena, "%lld", (long long)w->volume_bytes));
        ha_tree_set_text(arena, spec, "storageClassName",
                         w->storage_class != nullptr ? w->storage_class : "");
    }
    return object;
}

static bool is_simulated(const struct ha_design *design, const struct ha_yaml *object)
{
    for (uint32_t i = 0; i < design->n_workloads; i++) {
        if (design->workload[i]->object == object) {
            return true;
        }
    }
    return false;
}

/* Lists the pods that may share the namespace. A synced pod has left its own. Beside
 * values, the other workloads are rendered from them, or are inside the vCluster. */
static void list_parts(struct ha_build *b, struct ha_app *app,
                       const struct ha_yaml *ranges)
{
    const struct ha_design *design = b->design;
    const struct ha_yaml *objects = b->layers.manifests;

    app->graph.part = sim_arena_calloc(b->in.arena, design->n_workloads + objects->n,
                                       sizeof(*app->graph.part));
    /* A doubt names the last of its workloads, so the API servers come last. */
    for (uint32_t i = design->n_workloads; i-- > 0;) {
        const struct ha_workload *w = design->workload[i];
        const bool has_manifest = w->object != nullptr && w->synced_by == nullptr;

        if (w->replicas > 0 && (w->is_store || ha_syncer_counts_in_quota(design, w))) {
            app->graph.part[app->graph.n_parts++] = (struct ha_app_part){
                .object = has_manifest ? w->object : manifest_of(b->in.arena, w),
                .workload = admitted(b->in.arena, *w, ranges)};
        }
    }
    const uint32_t n_simulated = app->graph.n_parts;

    for (uint32_t i = 0; b->facts->subject.api != nullptr && i < objects->n; i++) {
        const struct ha_yaml *object = objects->item[i];

        if (ha_app_is_workload(object) && !is_simulated(design, object)) {
            app->graph.part[app->graph.n_parts++] =
                (struct ha_app_part){.object = object,
                                     .workload.replicas = (uint32_t)ha_amount_in(
                                         ha_yaml_get(object, "spec"), "replicas", 1)};
        }
    }
    ha_app_set_scope(app, n_simulated, true);
}

int ha_build_tenant_policies(struct ha_build *b)
{
    struct ha_app app = {
        .design = b->design, .request = &(struct ha_app_request){}, .in = b->in};

    ha_app_index(&app.graph.objects, b->in.arena, b->layers.manifests);

    const struct ha_yaml *ranges = list_policies(b, &app, "LimitRange");
    const struct ha_yaml *quotas = list_policies(b, &app, "ResourceQuota");

    app.in.code = apply_ranges(b, ranges);
    if (quotas->n > 0) {
        list_parts(b, &app, ranges);
    }
    for (uint32_t i = 0; i < quotas->n && app.in.code == 0; i++) {
        ha_app_apply_quota(&app, quotas->item[i]);
    }
    return app.in.code;
}
