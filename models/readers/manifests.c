/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Reads a hosted control plane from its Deployments and StatefulSets (Kamaji,
 * k0smotron, HyperShift, vCluster before 0.20). manifest_parts.c finds the workloads
 * and the store.
 *
 * What the values of a vCluster can say is translated to them: replicas, volume claims,
 * the disruption budget. So --replicas and --set work. The pods themselves (labels,
 * affinity, tolerations, resources) replace those of the vCluster chart afterwards.
 *
 * Objects of other kinds are ignored: Services, roles, custom resources.
 *
 * Source: clastix/kamaji docs/concepts.md.
 *
 * Leaves out: controller managers in a Deployment of their own, whose failures are
 * those of the API server's pods.
 */
#include "models/readers/manifests.h"

#include <string.h>

#include "models/design/pod_resources.h"
#include "models/readers/application_input.h"
#include "models/readers/apps/app_objects.h"
#include "models/readers/known_kinds.h"
#include "models/readers/manifest_parts.h"
#include "models/readers/value_sources.h"
#include "models/text/yaml_reader.h"

#define HOST_PATH_CLASS "hostPath"

/* ---- translation to values ---- */

/* The tree with path = value, which may be NULL: then nothing changes. */
static struct ha_yaml *with(struct sim_arena *arena, const struct ha_yaml *tree,
                            const char *path, const struct ha_yaml *value)
{
    char *rest = sim_arena_strdup(arena, path);
    struct ha_yaml *inner = ha_yaml_merge(arena, value, NULL);

    for (char *dot = rest; value != NULL && dot != NULL;) {
        struct ha_yaml *outer = ha_yaml_new_map(arena);

        dot = strrchr(rest, '.');
        outer->place = value->place;
        ha_yaml_push_entry(arena, outer, dot != NULL ? dot + 1 : rest, value->place,
                           inner);
        inner = outer;
        if (dot != NULL) {
            *dot = '\0';
        }
    }
    return ha_yaml_merge(arena, tree, value != NULL ? inner : NULL);
}

/* A value that stands for what the object says at `source`. */
static struct ha_yaml *plain(struct sim_arena *arena, const char *text,
                             const struct ha_yaml *source)
{
    struct ha_yaml *value = ha_yaml_new_scalar(arena, text, true);

    value->place = source->place;
    return value;
}

struct copied {
    const char *from, *to;
};

static struct ha_yaml *copy_all(struct sim_arena *arena, struct ha_yaml *values,
                                const struct ha_yaml *object, const char *prefix,
                                const struct copied *row, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        values =
            with(arena, values, sim_arena_printf(arena, "%s.%s", prefix, row[i].to),
                 ha_yaml_at(object, row[i].from));
    }
    return values;
}

#define COPY_ALL(arena, values, object, prefix, rows)                                  \
    copy_all(arena, values, object, prefix, rows, sizeof(rows) / sizeof((rows)[0]))

static struct ha_yaml *add_workload(struct sim_arena *arena, struct ha_yaml *values,
                                    const struct ha_yaml *workload, const char *prefix)
{
    static const struct copied rows[] = {
        {"spec.replicas", "highAvailability.replicas"},
        {"spec.podManagementPolicy", "scheduling.podManagementPolicy"},
        {"spec.volumeClaimTemplates", "persistence.volumeClaimTemplates"}};

    const char *claim = sim_arena_printf(arena, "%s.persistence.volumeClaim", prefix);
    const struct ha_yaml *volume = ha_manifest_data_volume(workload);

    /* volumeClaimTemplates count without `enabled` */
    values = with(arena, values, sim_arena_printf(arena, "%s.enabled", claim),
                  volume != NULL ? plain(arena, "true", volume)
                                 : plain(arena, "false", workload));
    if (ha_yaml_get(volume, "hostPath") != NULL) {
        values = with(arena, values, sim_arena_printf(arena, "%s.storageClass", claim),
                      plain(arena, HOST_PATH_CLASS, ha_yaml_get(volume, "hostPath")));
    }
    return COPY_ALL(arena, values, workload, prefix, rows);
}

static bool selects(const struct ha_yaml *pdb, const struct ha_yaml *workload)
{
    const struct ha_yaml *wanted = ha_yaml_at(pdb, "spec.selector.matchLabels");
    const struct ha_yaml *labels =
        ha_yaml_at(workload, "spec.template.metadata.labels");
    bool does = wanted != NULL && wanted->kind == HA_YAML_MAP && wanted->n > 0;

    for (uint32_t i = 0; does && i < wanted->n; i++) {
        does = strcmp(ha_yaml_text(ha_yaml_get(labels, wanted->entry[i].key), ""),
                      ha_yaml_text(wanted->entry[i].value, "")) == 0;
    }
    return does;
}

/* The chart drops the number 0 from a budget, and keeps the text "0". */
static struct ha_yaml *keep_zero(struct sim_arena *arena, struct ha_yaml *values,
                                 const char *pdb, const char *key)
{
    const char *path = sim_arena_printf(arena, "%s.%s", pdb, key);
    const struct ha_yaml *number = ha_yaml_at(values, path);

    if (strcmp(ha_yaml_text(number, ""), "0") != 0) {
        return values;
    }
    struct ha_yaml *text = plain(arena, "0", number);

    text->is_plain = false;
    return with(arena, values, path, text);
}

static struct ha_yaml *add_budget(struct sim_arena *arena, struct ha_yaml *values,
                                  const struct ha_yaml *list, const struct ha_yaml *api)
{
    static const char pdb[] = "controlPlane.advanced.podDisruptionBudget";
    static const struct copied rows[] = {
        {"spec.minAvailable", "minAvailable"},
        {"spec.maxUnavailable", "maxUnavailable"},
        {"spec.unhealthyPodEvictionPolicy", "unhealthyPodEvictionPolicy"}};

    for (uint32_t i = 0; i < list->n; i++) {
        const char *kind = ha_yaml_text(ha_yaml_get(list->item[i], "kind"), "");

        if (strcmp(kind, "PodDisruptionBudget") == 0 && selects(list->item[i], api)) {
            values = with(arena, values, sim_arena_printf(arena, "%s.enabled", pdb),
                          plain(arena, "true", list->item[i]));
            values = COPY_ALL(arena, values, list->item[i], pdb, rows);
            values = keep_zero(arena, values, pdb, "minAvailable");
            values = keep_zero(arena, values, pdb, "maxUnavailable");
        }
    }
    return values;
}

static struct ha_yaml *add_store(struct ha_layers *l, struct ha_yaml *values)
{
    static const char root[] = "controlPlane.backingStore";
    struct sim_arena *arena = l->arena;
    const struct ha_store *store = ha_manifest_store(l);
    const char *path = sim_arena_printf(arena, "%s.%s", root, store->key);

    if (store != &ha_stores[HA_STORE_SQLITE]) {
        values = with(arena, values, sim_arena_printf(arena, "%s.enabled", path),
                      plain(arena, "true", l->api));
    }
    if (store->has_pods) {
        values = add_workload(arena, values, l->etcd,
                              sim_arena_printf(arena, "%s.statefulSet", path));
    } else if (!store->is_in_replica) { /* the chart demands an address */
        values = with(arena, values,
                      sim_arena_printf(arena, "%s.%s", path,
                                       store->is_etcd ? "endpoint" : "dataSource"),
                      plain(arena, "outside", l->api));
    }
    return values;
}

static struct ha_yaml *translate(struct ha_layers *l)
{
    struct sim_arena *arena = l->arena;
    struct ha_yaml *values =
        add_workload(arena, ha_yaml_new_map(arena), l->api, "controlPlane.statefulSet");

    values = add_store(l, values);
    values = with(arena, values, "controlPlane.coredns.enabled",
                  l->dns != NULL ? plain(arena, "true", l->dns)
                                 : plain(arena, "false", l->api));
    values = with(arena, values, "controlPlane.coredns.deployment.replicas",
                  ha_yaml_at(l->dns, "spec.replicas"));
    return add_budget(arena, values, l->manifests, l->api);
}

/* ---- objects beside a design ---- */

/* Names the kinds of objects that could matter, but are not read. */
static void note_unread(struct ha_layers *l)
{
    static const char plumbing[] =
        " Namespace Secret ConfigMap ServiceAccount Role RoleBinding ClusterRole "
        "ClusterRoleBinding Service Ingress HelmRepository OCIRepository Cluster ";
    const char *kinds = "";

    for (uint32_t i = 0; i < l->manifests->n && strlen(kinds) < 80; i++) {
        const char *kind = ha_yaml_text(ha_yaml_get(l->manifests->item[i], "kind"), "");
        const char *word = sim_arena_printf(l->arena, " %.40s ", kind);

        if (strstr(plumbing, word) == NULL && strstr(kinds, kind) == NULL) {
            kinds = sim_arena_printf(l->arena, "%s, %.40s", kinds, kind);
        }
    }
    if (kinds[0] != '\0') {
        ha_layers_note(l, "objects of these kinds are not read: %s", kinds + 2);
    }
}

/* With values, the manifests follow from them or belong to a dump of the host. */
static int check_beside(struct ha_layers *l, struct sim_err *err)
{
    const struct ha_yaml *api = ha_manifest_first_api(l->manifests);
    int code = 0;

    if (ha_sources_have(l, HA_SOURCE_RENDERED)) {
        return 0;
    }
    if (api != NULL && l->nodes->n == 0) {
        code = ha_yaml_error(err, api,
                             "the control plane is given twice: by %s and by manifests",
                             l->values_file);
        sim_err_hint(err, "keep one of the two");
    } else if (l->host_file == NULL && l->installed == NULL && l->object_name == NULL) {
        code = ha_refuse_known_kind(l->manifests, err); /* meant as the host */
    }
    if (!ha_application_is_inside(l)) {
        note_unread(l);
    }
    return code;
}

/* Says what the input is, if it holds no control plane. */
static int refuse_others(const struct ha_layers *l, struct sim_err *err)
{
    int code;

    if (l->skipped != NULL) {
        code = ha_yaml_error(err, l->skipped, "no vCluster in the input: %s",
                             l->why_skipped);
        sim_err_hint(err,
                     "give the file that holds the values of the vcluster chart, or "
                     "render it: helm template NAME CHART | nines run -f -");
        return code;
    }
    code = ha_refuse_known_kind(l->manifests, err);
    code = code != 0 ? code : ha_app_refuse_operator(l->manifests, err);
    if (code != 0) {
        return code;
    }
    code = ha_yaml_error(err, l->manifests->item[0],
                         "no Deployment or StatefulSet is among these manifests");
    sim_err_hint(err, "add the workloads to simulate, or give a vcluster.yaml");
    return code;
}

int ha_manifests_adopt(struct ha_layers *l, struct sim_err *err)
{
    int code;

    if (l->values_file != NULL) {
        if (l->skipped != NULL && l->object_name == NULL) {
            ha_layers_note(l, "not read: %s", l->why_skipped);
        }
        return check_beside(l, err);
    }
    code = ha_manifest_parts_find(l, err);
    if (code != 0 || l->api != NULL) {
        return code != 0
                   ? code
                   : ha_layers_add_values(l, translate(l), l->api->place.file, err);
    }
    if (l->offers == NULL && ha_application_is_meant(l)) {
        l->has_application = true;
        return 0;
    }
    if (l->skipped != NULL || (l->manifests->n > 0 && l->host_file == NULL)) {
        return refuse_others(l, err);
    }
    if (l->offers == NULL && l->nodes->n == 0) {
        code = ha_app_refuse_operator(l->manifests, err);
    }
    if (l->offers == NULL) {
        note_unread(l);
    }
    return code;
}

void ha_manifests_add_classes(const struct ha_layers *l, struct ha_design *design)
{
    if (ha_yaml_get(ha_manifest_data_volume(l->api), "hostPath") != NULL ||
        ha_yaml_get(ha_manifest_data_volume(l->etcd), "hostPath") != NULL) {
        ha_host_add_local_class(&design->arena, &design->host, HOST_PATH_CLASS);
    }
}

/* ---- pods ---- */

/* Rules from --set, such as the fixes of lint, are added to those of the manifest. */
static void add_scheduling(struct sim_arena *arena, struct ha_yaml *spec,
                           const struct ha_yaml *given)
{
    static const char *const keys[] = {"affinity", "nodeSelector", "tolerations",
                                       "topologySpreadConstraints",
                                       "priorityClassName"};

    for (size_t k = 0; k < sizeof(keys) / sizeof(keys[0]); k++) {
        const struct ha_yaml *own = ha_yaml_get(spec, keys[k]);
        const struct ha_yaml *more = ha_yaml_get(given, keys[k]);

        if (ha_yaml_is_null(more)) {
            continue;
        }
        struct ha_yaml *both = ha_yaml_merge(arena, own, more);

        if (own != NULL && own->kind == HA_YAML_LIST && more->kind == HA_YAML_LIST) {
            both = ha_yaml_new_list(arena);
            for (uint32_t i = 0; i < own->n + more->n; i++) {
                ha_yaml_append(arena, both,
                               i < own->n ? own->item[i] : more->item[i - own->n]);
            }
        }
        ha_yaml_set(arena, spec, keys[k], both);
    }
}

static void set_pods(struct ha_workload *w, const struct ha_yaml *object,
                     const struct ha_yaml *scheduling, struct sim_arena *arena)
{
    struct ha_yaml *pod;
    struct ha_yaml *spec;

    if (object == NULL) {
        return;
    }
    pod = ha_yaml_merge(arena, ha_yaml_at(object, "spec.template"), NULL);
    spec = ha_yaml_merge(arena, ha_yaml_get(pod, "spec"), NULL);
    ha_pod_set_default_resources(arena, spec, NULL);
    add_scheduling(arena, spec, scheduling);
    ha_yaml_set(arena, pod, "spec", spec);
    w->pod_template = pod;
    w->object = object;
    w->name = ha_yaml_text(ha_yaml_at(object, "metadata.name"), w->name);
    w->is_statefulset =
        strcmp(ha_yaml_text(ha_yaml_get(object, "kind"), ""), "StatefulSet") == 0;
}

/* The arguments of the containers, and the variables for the timers as flags. */
static const struct ha_yaml *etcd_flags(struct sim_arena *arena,
                                        const struct ha_yaml *object)
{
    static const char *const lists[] = {"env", "command", "args"};
    const struct ha_yaml *boxes = ha_yaml_at(object, "spec.template.spec.containers");
    struct ha_yaml *flags = ha_yaml_new_list(arena);

    for (uint32_t i = 0;
         boxes != NULL && boxes->kind == HA_YAML_LIST && i < 3 * boxes->n; i++) {
        const struct ha_yaml *list = ha_yaml_get(boxes->item[i / 3], lists[i % 3]);

        for (uint32_t k = 0; list != NULL && list->kind == HA_YAML_LIST && k < list->n;
             k++) {
            const char *name = ha_yaml_text(ha_yaml_get(list->item[k], "name"), "");
            const char *flag =
                strcmp(name, "ETCD_HEARTBEAT_INTERVAL") == 0 ? "heartbeat-interval"
                : strcmp(name, "ETCD_ELECTION_TIMEOUT") == 0 ? "election-timeout"
                                                             : NULL;
            const char *value = ha_yaml_text(ha_yaml_get(list->item[k], "value"), "");

            ha_yaml_append(arena, flags,
                           flag == NULL
                               ? list->item[k]
                               : plain(arena,
                                       sim_arena_printf(arena, "--%s=%s", flag, value),
                                       list->item[k]));
        }
    }
    return flags;
}

/* The budget that counts for a workload: the last one that selects it; or NULL. */
static const struct ha_yaml *budget_of(const struct ha_yaml *list,
                                       const struct ha_yaml *workload)
{
    const struct ha_yaml *found = NULL;

    for (uint32_t i = 0; workload != NULL && i < list->n; i++) {
        const char *kind = ha_yaml_text(ha_yaml_get(list->item[i], "kind"), "");

        if (strcmp(kind, "PodDisruptionBudget") == 0 &&
            selects(list->item[i], workload)) {
            found = list->item[i];
        }
    }
    return found;
}

void ha_manifests_add_budget(struct ha_design *design, const struct ha_workload *w)
{
    const struct ha_yaml *object = budget_of(design->manifests, w->object);
    const struct ha_yaml *spec = ha_yaml_get(object, "spec");
    struct ha_pdb *pdb = sim_arena_alloc(&design->arena, sizeof(*pdb));

    if (object == NULL || w->replicas == 0) {
        return;
    }
    *pdb = (struct ha_pdb){
        .is_enabled = true,
        .min_available = ha_yaml_text(ha_yaml_get(spec, "minAvailable"), NULL),
        .max_unavailable = ha_yaml_text(ha_yaml_get(spec, "maxUnavailable"), NULL),
        .always_allow_unhealthy =
            strcmp(ha_yaml_text(ha_yaml_get(spec, "unhealthyPodEvictionPolicy"), ""),
                   "AlwaysAllow") == 0,
        .place = object->place,
        .object = object};
    ha_design_add_budget(design, pdb, UINT32_C(1) << w->index);
}

void ha_manifests_apply(const struct ha_layers *l, struct ha_design *design)
{
    struct ha_vcluster *vc = &design->vcluster;

    if (l->api != NULL) {
        const struct ha_yaml *set = ha_yaml_get(l->values, "controlPlane");

        set_pods(vc->cp, l->api, ha_yaml_at(set, "statefulSet.scheduling"),
                 &design->arena);
        set_pods(vc->etcd, l->etcd,
                 ha_yaml_at(set, "backingStore.etcd.deploy.statefulSet.scheduling"),
                 &design->arena);
        set_pods(vc->coredns, l->dns, ha_yaml_at(set, "coredns.deployment"),
                 &design->arena);
        vc->has_syncer = ha_manifest_has_syncer(l->api);
        vc->pdb->object = budget_of(l->manifests, l->api);
        if (l->etcd != NULL && (vc->etcd_args == NULL || vc->etcd_args->n == 0)) {
            vc->etcd_args = etcd_flags(&design->arena, l->etcd);
        }
    }
}
