/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Decides about each object that no reader has entered: by object_kinds.def, by
 * known_kinds.def, or else by its words. Two sorts depend on the rest of the input.
 *
 * An object that describes a cluster, such as a ClusterClass, may say that there is
 * only one zone. It is harmless only if another file lists the nodes. Flags are no such
 * list: nothing shows that their author knew of the object.
 *
 * A "stranger" runs or installs pods that the design does not simulate. In a dump,
 * those are the load. Beside the design's own workloads, they only add to the load.
 * Anywhere else, the user means them to be evaluated, and they are not.
 */
#include "models/readers/build/object_account.h"

#include <string.h>

#include "models/account/risky_words.h"
#include "models/design/fields/field_tables.h"
#include "models/host/live_pods.h"
#include "models/readers/apps/app_accounts.h"
#include "models/readers/apps/app_objects.h"
#include "models/readers/forms/installed.h"
#include "models/readers/input/folder.h"
#include "models/readers/merge/form_table.h"
#include "models/readers/forms/known_kinds.h"
#include "models/text/shown_values.h"
#include "models/text/source_line.h"
#include "models/text/yaml_file.h"
#include "models/text/yaml_queries.h"

#define FLUX_PATCHES "patches|patchesStrategicMerge|patchesJson6902|components"

enum design_sort { APPLICATION, IN_PODS, ON_MACHINES, N_DESIGN_SORTS };

static const struct kind_row {
    const char *kinds;
    enum ha_bearing bearing[N_DESIGN_SORTS];
} kind_rows[] = {
#define HA_KINDS(kinds, application, in_pods, on_machines)                             \
    {kinds, {HA_BEARS_##application, HA_BEARS_##in_pods, HA_BEARS_##on_machines}},
#include "models/readers/build/object_kinds.def"
#undef HA_KINDS
};

/* What one file or folder of the request has. */
struct source {
    bool is_dump;
    bool has_own_workload; /* one that the design simulates */
    bool has_own_object;   /* one that a reader has entered */
};

struct scene {
    struct ha_design *design;
    const struct ha_account_input *input;
    enum design_sort sort;
    bool lists_nodes;
    struct source *source;
    struct ha_app_objects manifests; /* indexed when it is first needed */
};

uint32_t ha_source_of(const struct ha_design_request *request, struct ha_origin place)
{
    uint32_t i = 0;

    for (; place.file != nullptr && i < request->n_files; i++) {
        const char *name = request->file[i];
        const size_t n = strlen(name);
        const bool is_below = n > 0 && strncmp(place.file, name, n) == 0 &&
                              (name[n - 1] == '/' || place.file[n] == '/');

        if (is_below ||
            strcmp(place.file, strcmp(name, "-") == 0 ? HA_STDIN_NAME : name) == 0) {
            return i;
        }
    }
    return request->n_files;
}

static struct source *source_of(const struct scene *s, const struct ha_yaml *object)
{
    return &s->source[ha_source_of(s->input->request, object->place)];
}

/* ---- strangers ---- */

static bool is_running(const struct scene *s, const struct ha_yaml *object)
{
    return ha_yaml_at(object, "metadata.uid") != nullptr ||
           source_of(s, object)->is_dump;
}

static bool is_of_chart(const struct scene *s, const struct ha_yaml *object)
{
    return s->input->is_rendered &&
           (strstr(ha_yaml_text_at(object, "metadata.labels.chart"), "vcluster") ||
            strstr(ha_yaml_text_at(object, "metadata.labels.app"), "vcluster"));
}

static enum ha_bearing bearing_of_stranger(const struct scene *s,
                                           const struct ha_yaml *object,
                                           bool is_at_home)
{
    if (is_running(s, object)) {
        return HA_BEARS_running;
    }
    if (is_of_chart(s, object)) {
        return HA_BEARS_rendered;
    }
    return is_at_home || s->sort == APPLICATION ? HA_BEARS_load : HA_BEARS_stranger;
}

/* A control plane looks for its external store and its ingress controller among the
 * manifests, and raises its own doubts about them (store_address.c). */
static bool may_be_part(const struct scene *s, const struct ha_yaml *object)
{
    const struct ha_store *store = s->design->vcluster.store;

    if (s->sort != IN_PODS) {
        return false;
    }
    if (ha_app_is(object, "StatefulSet") || ha_app_is_custom(object)) {
        return !store->has_pods && !store->is_in_replica;
    }
    return ha_is_true_at(s->design->values, "controlPlane.ingress.enabled") &&
           ha_app_is_proxy(object);
}

static const struct ha_app_objects *manifests_of(struct scene *s)
{
    if (s->manifests.list == nullptr) {
        ha_app_index(&s->manifests, &s->design->arena, s->design->manifests);
    }
    return &s->manifests;
}

/* Has a product's file made workloads of this resource? */
static bool is_expanded(struct scene *s, const struct ha_yaml *object)
{
    return ha_app_is_custom(object) &&
           ha_index_find(&manifests_of(s)->index, ha_app_space(object), "made of %s/%s",
                         ha_yaml_text_at(object, "kind"), ha_app_name(object))
                   .n > 0;
}

/* The workloads of a rendered chart follow from its values, whatever scales them. */
static bool scales_manifest(struct scene *s, const struct ha_yaml *object)
{
    const struct ha_yaml *target = ha_yaml_at(object, "spec.scaleTargetRef");

    return ha_app_is_autoscaler(object) && !s->input->is_rendered &&
           ha_app_find(manifests_of(s), object,
                       ha_yaml_text(ha_yaml_get(target, "kind"), "Deployment"),
                       ha_yaml_text_at(target, "name")) != nullptr;
}

/* ---- one object ---- */

static bool has_flux_patches(const struct ha_yaml *object)
{
    const struct ha_yaml *spec = ha_yaml_get(object, "spec");
    bool has = false;

    for (uint32_t i = 0; spec != nullptr && spec->kind == HA_YAML_MAP && i < spec->n;
         i++) {
        has |= ha_is_among(spec->entry[i].key, FLUX_PATCHES) &&
               spec->entry[i].value->n > 0;
    }
    return has;
}

static bool describes_cluster(const struct ha_yaml *doc)
{
    /* This Cluster of Cluster API is the tenant, and says nothing about its host. */
    if (ha_is_among(ha_yaml_text_at(doc, "spec.controlPlaneRef.kind"), "VCluster")) {
        return false;
    }
    return ha_is_known_host(doc) || ha_form_talconfig_matches(doc) ||
           ha_form_kubespray_matches(doc) || ha_form_terraform_matches(doc);
}

static enum ha_bearing bearing_of_kindless(const struct scene *s,
                                           const struct ha_yaml *doc, bool is_apart)
{
    if (!is_apart && (!s->input->is_survey || ha_form_terraform_matches(doc))) {
        return HA_BEARS_acts;
    }
    if (describes_cluster(doc)) {
        return s->lists_nodes ? HA_BEARS_listed : HA_BEARS_site;
    }
    return ha_form_bare_node_matches(doc) && !is_apart ? HA_BEARS_acts
                                                       : HA_BEARS_no_object;
}

/* A folder has checked its own Kustomizations. That of Flux installs other objects. */
static enum ha_bearing bearing_of_kustomization(const struct scene *s,
                                                const struct ha_yaml *object,
                                                bool is_apart)
{
    const bool is_of_flux = ha_yaml_get(object, "spec") != nullptr;

    if (is_apart) {
        return HA_BEARS_checked;
    }
    if (!is_running(s, object) && (!is_of_flux || has_flux_patches(object))) {
        return HA_BEARS_values;
    }
    return bearing_of_stranger(s, object, source_of(s, object)->has_own_object);
}

static enum ha_bearing bearing_by_words(struct scene *s, const struct ha_yaml *object)
{
    const bool has_pods = ha_app_describes_pods(object);
    const bool is_installed = ha_is_known_kind(object);

    if (is_of_chart(s, object)) {
        return HA_BEARS_rendered;
    }
    if (ha_object_risk(object, has_pods || is_installed).is_risky) {
        const bool is_in_load = s->input->request->is_about_capacity &&
                                source_of(s, object)->is_dump &&
                                ha_yaml_at(object, "metadata.uid") != nullptr;

        return is_in_load ? HA_BEARS_running : HA_BEARS_policy;
    }
    if (!has_pods && !is_installed) {
        return ha_app_is(object, "Namespace") ? HA_BEARS_none : HA_BEARS_inert;
    }
    if (ha_app_has_pods(manifests_of(s), object)) {
        return HA_BEARS_running;
    }
    return bearing_of_stranger(
        s, object, source_of(s, object)->has_own_workload || may_be_part(s, object));
}

static enum ha_bearing bearing_by_kind(struct scene *s, const struct ha_yaml *object)
{
    const char *kind = ha_yaml_text_at(object, "kind");
    enum ha_bearing bearing = HA_BEARS_policy;

    for (size_t i = 0; i < sizeof(kind_rows) / sizeof(kind_rows[0]); i++) {
        if (ha_is_among(kind, kind_rows[i].kinds)) {
            bearing = kind_rows[i].bearing[s->sort];
            break;
        }
    }
    if (bearing == HA_BEARS_policy &&
        (is_expanded(s, object) || scales_manifest(s, object))) {
        return HA_BEARS_looked_up;
    }
    if (bearing == HA_BEARS_traffic && is_of_chart(s, object)) {
        return HA_BEARS_rendered;
    }
    if (bearing == HA_BEARS_stranger) {
        return bearing_of_stranger(s, object,
                                   source_of(s, object)->has_own_workload ||
                                       may_be_part(s, object) ||
                                       ha_app_is(object, "DaemonSet"));
    }
    return bearing == HA_BEARS_policy ? bearing_by_words(s, object) : bearing;
}

/* `is_apart`: a folder has kept it from the readers. */
static enum ha_bearing bearing_of(struct scene *s, const struct ha_yaml *object,
                                  bool is_apart)
{
    const char *version = ha_yaml_text_at(object, "apiVersion");
    const bool is_ours = ha_has_own_version(object);

    if (ha_yaml_get(object, "kind") == nullptr || (is_apart && is_ours)) {
        return bearing_of_kindless(s, object, is_apart);
    }
    if (is_ours || ha_form_rendered_chart_matches(object)) {
        return HA_BEARS_acts;
    }
    if (s->input->has_installer && ha_belongs_to_installer(object)) {
        return HA_BEARS_looked_up;
    }
    const bool has_form = ha_form_of(object) != nullptr;

    if (describes_cluster(object) && !(has_form && s->input->has_installer)) {
        return s->lists_nodes ? HA_BEARS_listed : HA_BEARS_site;
    }
    if (has_form || ha_has_any(version, "cluster.x-k8s.io/")) {
        return HA_BEARS_other_design;
    }
    if (ha_has_any(version, "kustomize.config.k8s.io/|kustomize.toolkit.fluxcd.io/")) {
        return bearing_of_kustomization(s, object, is_apart);
    }
    return bearing_by_kind(s, object);
}

static const char *advice_for(const struct scene *s, const struct ha_yaml *object,
                              enum ha_bearing bearing)
{
    if (bearing == HA_BEARS_site) {
        return "To use your real nodes, add the output of \"kubectl get nodes -o "
               "yaml\" "
               "with -f";
    }
    if (bearing != HA_BEARS_stranger || !ha_app_is_workload(object)) {
        return nullptr;
    }
    return s->design->vcluster.has_syncer && s->design->main->object == nullptr
               ? "If it runs inside the vCluster, add a kind: Workloads with runsIn: "
                 "vcluster"
               : "To evaluate it, give it to a command of its own";
}

static void add(struct scene *s, const struct ha_yaml *object, bool is_apart)
{
    struct ha_account *account = &s->design->account;
    const bool is_made = ha_yaml_get(object, "nines") != nullptr;

    if (object->kind != HA_YAML_MAP || is_made || ha_list_items(object) != nullptr ||
        ha_account_has_object(account, object)) {
        return;
    }
    const enum ha_bearing bearing = bearing_of(s, object, is_apart);

    ha_account_add(account, &s->design->arena,
                   (struct ha_account_entry){.sort = HA_OF_OBJECT,
                                             .bearing = bearing,
                                             .object = object,
                                             .advice = advice_for(s, object, bearing),
                                             .place = object->place});
    if ((ha_bearing_bits(bearing) & HA_IS_READ) != 0) {
        ha_fields_search_keys(
            &(struct ha_field_search){&s->design->arena, account, object});
    }
}

/* ---- all objects ---- */

static bool is_list_of_nodes(const struct ha_yaml *doc)
{
    const struct ha_yaml *host =
        ha_app_is(doc, "Design") ? ha_yaml_get(doc, "host") : doc;

    return (ha_app_is(doc, "Host") || ha_app_is(doc, "Design")) &&
           strcmp(doc->place.file, HA_FLAGS_NAME) != 0 &&
           (ha_yaml_get(host, "nodes") != nullptr ||
            ha_yaml_get(host, "nodePools") != nullptr);
}

/* A dump has too many Nodes and Pods for an entry each, so those of one file share one.
 * Returns the other objects. */
static const struct ha_yaml *add_dumps(struct scene *s)
{
    struct ha_account *account = &s->design->account;
    const struct ha_yaml *objects = s->input->objects;
    struct ha_yaml *others = ha_yaml_new_list(&s->design->arena);
    uint32_t shared[2] = {UINT32_MAX,
                          UINT32_MAX}; /* the entries of Pods and of Nodes */

    for (uint32_t i = 0; i < objects->n; i++) {
        struct ha_yaml *object = objects->item[i];
        const bool is_node = ha_app_is(object, "Node");
        const uint32_t last = shared[is_node];

        if (!is_node && !ha_pod_is_live(object)) {
            ha_yaml_append(&s->design->arena, others, object);
            s->lists_nodes |= is_list_of_nodes(object) || ha_app_is(object, "NodeList");
        } else if (last < account->n &&
                   account->entry[last].place.file == object->place.file) {
            account->entry[last].n_alike++;
        } else {
            const bool has_status = ha_yaml_get(object, "status") != nullptr;

            shared[is_node] = account->n;
            ha_account_add_object(account, &s->design->arena, object, HA_BEARS_acts);
            source_of(s, object)->is_dump |= has_status;
            s->lists_nodes |= is_node;
        }
    }
    return others;
}

/* The readers have entered the wrappers of other charts as load. */
static void look_at_entries(struct scene *s)
{
    struct ha_design *design = s->design;
    struct ha_account *account = &design->account;

    if (s->input->store != nullptr) { /* Pods that it lacks raise their own doubt. */
        source_of(s, s->input->store)->has_own_workload = true;
        ha_account_add_object(account, &design->arena, s->input->store, HA_BEARS_acts);
    }
    for (uint32_t i = 0; i < design->n_workloads; i++) {
        const struct ha_yaml *object = design->workload[i]->object;

        if (object != nullptr) {
            source_of(s, object)->has_own_workload = true;
        }
        if (object != nullptr && ha_yaml_get(object, "nines") == nullptr) {
            ha_account_add_object(account, &design->arena, object, HA_BEARS_acts);
        }
    }
    for (uint32_t i = 0; i < account->n; i++) {
        const struct ha_account_entry *e = &account->entry[i];

        if (e->sort == HA_OF_OBJECT && e->bearing == HA_BEARS_acts) {
            source_of(s, e->object)->has_own_object = true;
            source_of(s, e->object)->has_own_workload |= ha_app_is_workload(e->object);
        }
    }
    for (uint32_t i = 0; i < account->n; i++) {
        struct ha_account_entry *e = &account->entry[i];

        if (e->sort == HA_OF_OBJECT && e->bearing == HA_BEARS_load) {
            e->bearing = bearing_of_stranger(s, e->object,
                                             source_of(s, e->object)->has_own_object);
        }
    }
}

void ha_account_add_objects(struct ha_design *design,
                            const struct ha_account_input *input)
{
    const struct ha_design_request *request = input->request;
    struct scene s = {.design = design,
                      .input = input,
                      .sort = design->host.is_dedicated ? ON_MACHINES : IN_PODS,
                      .source = sim_arena_calloc(&design->arena, request->n_files + 1,
                                                 sizeof(struct source))};
    const struct ha_yaml *others = add_dumps(&s);

    s.sort = input->reads_workloads ? APPLICATION : s.sort;
    look_at_entries(&s);
    for (uint32_t i = 0; i < request->n_files; i++) {
        const struct ha_folder *folder = ha_folder_at(request->file[i]);

        for (uint32_t k = 0; folder != nullptr && k < folder->rest->n; k++) {
            add(&s, folder->rest->item[k], true);
        }
    }
    /* The manifests have the changes of --set, so they stand for their originals. */
    for (uint32_t i = 0; i < design->manifests->n; i++) {
        add(&s, design->manifests->item[i], false);
    }
    for (uint32_t i = 0; i < others->n; i++) {
        add(&s, others->item[i], false);
    }
}
