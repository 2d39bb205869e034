/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The Kustomize patches of a Flux HelmRelease, which change what the chart renders
 * (fluxcd/helm-controller docs/spec/v2/helmreleases.md, "Post renderers").
 *
 * A patch of the control plane or its etcd is applied if the chart has a value for the
 * patched field. Every other patch that can matter is listed as not simulated.
 */
#include <string.h>

#include "models/design/fields/field_tables.h"
#include "models/readers/chart/values.h"
#include "models/readers/wrappers/wrapper.h"
#include "models/text/shown_values.h"
#include "models/text/yaml_embedded.h"

#define POD   "/spec/template/spec/"
#define PLANE "controlPlane.statefulSet"
#define ETCD  "controlPlane.backingStore.etcd.deploy.statefulSet"

#define HARMLESS_KINDS                                                                 \
    "ServiceAccount|Role|RoleBinding|ClusterRole|ClusterRoleBinding|ServiceMonitor|"   \
    "Ingress"

/* JSON pointers into a workload. Without a value, the field is harmless. */
static const struct patched_field {
    const char *pointer, *value;
} fields[] = {
    {"/spec/replicas", "highAvailability.replicas"},
    {"/spec/podManagementPolicy", "scheduling.podManagementPolicy"},
    {POD "affinity", "scheduling.affinity"},
    {POD "nodeSelector", "scheduling.nodeSelector"},
    {POD "priorityClassName", "scheduling.priorityClassName"},
    {POD "tolerations", "scheduling.tolerations"},
    {POD "topologySpreadConstraints", "scheduling.topologySpreadConstraints"},
    {"/apiVersion", NULL},
    {"/kind", NULL},
    {"/metadata", NULL},
    {"/spec/revisionHistoryLimit", NULL},
    {"/spec/template/metadata/annotations", NULL},
    {POD "imagePullSecrets", NULL},
    {POD "securityContext", NULL},
};

struct patcher {
    struct sim_arena *arena;
    const struct ha_yaml *before; /* the user's values so far */
    struct ha_yaml *values;       /* what the patches set */
    const char *workload;         /* the key of the patched workload */
};

static struct ha_yaml *tree_with(struct sim_arena *arena, const char *path,
                                 const struct ha_yaml *value)
{
    const size_t length = strcspn(path, ".");
    struct ha_yaml *map = ha_yaml_new_map(arena);

    map->place = value->place;
    ha_yaml_push_entry(arena, map, sim_arena_strndup(arena, path, length), value->place,
                       path[length] == '\0'
                           ? ha_yaml_merge(arena, NULL, value)
                           : tree_with(arena, path + length + 1, value));
    return map;
}

/* Patches and values merge maps and lists in different ways, so only a map or list that
 * the values lack is set. */
static bool set_value(struct patcher *p, const char *key, const struct ha_yaml *value)
{
    const char *path = sim_arena_printf(p->arena, "%s.%s", p->workload, key);

    if (ha_yaml_is_null(value) ||
        (value->kind != HA_YAML_SCALAR && (ha_yaml_at(p->before, path) != NULL ||
                                           ha_yaml_at(p->values, path) != NULL))) {
        return false;
    }
    p->values = ha_yaml_merge(p->arena, p->values, tree_with(p->arena, path, value));
    return true;
}

/* Returns false if a part of the value cannot be applied. A NULL value removes. */
static bool apply_at(struct patcher *p, const char *pointer,
                     const struct ha_yaml *value)
{
    bool is_applied = value != NULL && value->kind == HA_YAML_MAP;

    for (size_t i = 0; i < sizeof(fields) / sizeof(fields[0]); i++) {
        const size_t n = strlen(fields[i].pointer);

        if (strncmp(pointer, fields[i].pointer, n) == 0 &&
            (pointer[n] == '\0' || pointer[n] == '/')) {
            return fields[i].value == NULL ||
                   (pointer[n] == '\0' && set_value(p, fields[i].value, value));
        }
    }
    for (uint32_t i = 0; value != NULL && value->kind == HA_YAML_MAP && i < value->n;
         i++) {
        const char *below =
            sim_arena_printf(p->arena, "%s/%.80s", pointer, value->entry[i].key);

        is_applied = apply_at(p, below, value->entry[i].value) && is_applied;
    }
    return is_applied;
}

/* A list is a JSON patch (RFC 6902), and a map is a strategic merge patch. */
static bool apply_to(struct patcher *p, const char *workload,
                     const struct ha_yaml *patch)
{
    bool is_applied = true;

    p->workload = workload;
    if (patch->kind != HA_YAML_LIST) {
        return apply_at(p, "", patch);
    }
    for (uint32_t i = 0; i < patch->n; i++) {
        const struct ha_yaml *step = patch->item[i];

        if (strcmp(ha_yaml_text_at(step, "op"), "test") != 0) {
            is_applied = apply_at(p, ha_yaml_text_at(step, "path"),
                                  ha_yaml_get(step, "value")) &&
                         is_applied;
        }
    }
    return is_applied;
}

/* A patch without a target names its object itself. */
static bool apply(struct patcher *p, const struct ha_wrapper *w,
                  const struct ha_yaml *target, const struct ha_yaml *patch)
{
    const char *kind = ha_yaml_text_at(target != NULL ? target : patch, "kind");
    const char *name = target != NULL ? ha_yaml_text_at(target, "name")
                                      : ha_yaml_text_at(patch, "metadata.name");
    const struct ha_layers *l = w->call->layers;
    const char *release = w->out->release.name != NULL ? w->out->release.name : "";
    const struct ha_yaml *all = ha_yaml_merge(p->arena, l->chart.defaults, l->values);
    struct sim_err ignored = {0}; /* the values are checked later */
    struct ha_reader in = {p->arena, &ignored, 0};
    const bool is_any = name[0] == '\0' || strcmp(name, ".*") == 0;
    const bool is_plane =
        (is_any || strcmp(name, release) == 0) &&
        strcmp(kind, ha_values_cp_is_statefulset(&in, all, l->chart.minor)
                         ? "StatefulSet"
                         : "Deployment") == 0;
    const bool is_etcd =
        (is_any || strcmp(name, sim_arena_printf(p->arena, "%s-etcd", release)) == 0) &&
        strcmp(kind, "StatefulSet") == 0 && ha_values_store(&in, all)->has_pods;

    if (ha_piece_is((struct ha_piece){kind, strlen(kind)}, HARMLESS_KINDS)) {
        return true;
    }
    if (w->out->release.has_old_layout ||
        ha_yaml_get(target, "labelSelector") != NULL ||
        ha_yaml_get(target, "annotationSelector") != NULL) {
        return false;
    }
    const bool has_plane = !is_plane || apply_to(p, PLANE, patch);

    return (!is_etcd || apply_to(p, ETCD, patch)) && has_plane && (is_plane || is_etcd);
}

static void apply_list(struct ha_wrapper *w, struct patcher *p, const char *path,
                       const struct ha_yaml *list)
{
    const struct ha_field_search search = {p->arena, &w->out->account, w->object};

    for (uint32_t i = 0; i < ha_yaml_count(list); i++) {
        const struct ha_yaml *item = list->item[i];
        const struct ha_yaml *patch = ha_yaml_get(item, "patch");
        struct sim_err ignored = {0};

        if (ha_yaml_parse_embedded(p->arena, patch != NULL ? patch : item, &patch,
                                   &ignored) != 0 ||
            ha_yaml_is_null(patch) ||
            strstr(ha_yaml_text_at(item, "patch"), "---") != NULL ||
            !apply(p, w, ha_yaml_get(item, "target"), patch)) {
            ha_fields_add(&search, HA_BEARS_values,
                          sim_arena_printf(p->arena, "%s[%u]", path, i),
                          "a patch in the postRenderers", item->place);
        }
    }
}

const struct ha_yaml *ha_post_rendered(struct ha_wrapper *w,
                                       const struct ha_yaml *renderers)
{
    static const char *const lists[] = {"kustomize.patches",
                                        "kustomize.patchesStrategicMerge",
                                        "kustomize.patchesJson6902"};
    struct patcher p = {.arena = w->call->arena, .before = w->call->layers->values};

    for (uint32_t i = 0; i < ha_yaml_count(renderers); i++) {
        for (size_t k = 0; k < sizeof(lists) / sizeof(lists[0]); k++) {
            apply_list(
                w, &p,
                sim_arena_printf(p.arena, "spec.postRenderers[%u].%s", i, lists[k]),
                ha_yaml_at(renderers->item[i], lists[k]));
        }
    }
    if (p.values != NULL) {
        ha_notes_add(&w->out->notes, w->call->arena, HA_REMARK,
                     "patches of postRenderers are read as the values "
                     "that render the same fields");
    }
    return p.values;
}
