/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Sorts the documents of the input files. A file may hold several documents; their kind
 * decides what they are:
 *   a row of forms.def    a design as another tool keeps it: Argo CD, eksctl, ...
 *   no kind               vCluster values, as `vcluster create -f` takes them
 *   Host, Catalog         defined by nines
 *   ControlPlane          in place of vCluster values (control_plane.c)
 *   Design                values under vcluster:, a host under host:
 *   Node, NodeList, List  output of kubectl get nodes (or storageclasses, pods)
 *   other objects         manifests of a control plane, in place of vCluster values
 *                         (manifests.c)
 */
#include "models/readers/merge/sort_documents.h"

#include <string.h>

#include "models/design/fields/field_types.h"
#include "models/readers/apps/app_owners.h"
#include "models/readers/forms/known_kinds.h"
#include "models/readers/installers/kubespray.h"
#include "models/readers/merge/form_table.h"
#include "models/readers/merge/merge_trees.h"
#include "models/text/input_faults.h"
#include "models/text/shown_values.h"
#include "models/text/suggest.h"
#include "models/text/yaml_queries.h"

static const char *const design_keys[] = {"apiVersion", "kind",    "name", "metadata",
                                          "vcluster",   "catalog", "host", "overrides"};

static const char *const catalog_keys[] = {"apiVersion", "kind",    "name", "metadata",
                                           "extends",    "entries", NULL};

static int check_version(const struct ha_yaml *doc, struct sim_err *err)
{
    const struct ha_yaml *version = ha_yaml_get(doc, "apiVersion");
    int code;

    if (version == NULL || strcmp(ha_yaml_text(version, ""), "nines/v1") == 0) {
        return 0;
    }
    code = ha_yaml_error(err, version, "unknown apiVersion \"%.60s\"",
                         ha_yaml_text(version, ""));
    sim_err_hint(err, "write apiVersion: nines/v1");
    return code;
}

static int check_keys(const struct ha_yaml *doc, const char *kind,
                      const char *const *known, size_t n, struct sim_err *err)
{
    for (uint32_t i = 0; i < doc->n; i++) {
        struct ha_suggest nearest;
        int code;

        ha_suggest_init(&nearest, doc->entry[i].key);
        for (size_t k = 0; k < n && known[k] != NULL; k++) {
            ha_suggest_offer(&nearest, known[k]);
        }
        if (nearest.best != NULL && strcmp(nearest.best, doc->entry[i].key) == 0) {
            continue;
        }
        code =
            ha_origin_error(err, &doc->entry[i].place, "unknown key \"%.80s\" in a %s",
                            doc->entry[i].key, kind);
        ha_suggest_hint(err, &nearest,
                        strcmp(kind, "kind: Design") == 0
                            ? "vCluster values go under vcluster:, the host under "
                              "host:"
                            : NULL);
        return code;
    }
    return 0;
}

/* Checks the keys whose value is a name. */
static int check_names(const struct ha_yaml *doc, struct sim_err *err)
{
    static const char *const names[] = {"name", "catalog", "extends"};

    for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
        const struct ha_yaml *node = ha_yaml_get(doc, names[i]);

        if (!ha_yaml_is_null(node) && node->kind != HA_YAML_SCALAR) {
            return ha_yaml_error(err, node, "%s must be a name", names[i]);
        }
    }
    return 0;
}

static bool has_form(const struct ha_yaml *doc, const void *context)
{
    (void)context;
    return ha_form_of(doc) != NULL;
}

/* An object of the input may give these values their place and their chart. Without one
 * they are merged at once, so that faults are reported in the order of the files. */
static int add_values_file(struct ha_merge *m, const struct ha_yaml *values,
                           const char *path, struct sim_err *err)
{
    if (!m->has_form) {
        return ha_merge_values(m, values, path, err);
    }
    ha_sources_add(
        m->arena, &m->sources,
        (struct ha_value_source){.kind = HA_SOURCE_FILE, .node = values, .path = path});
    return 0;
}

static int add_catalog(struct ha_merge *m, const struct ha_yaml *doc,
                       struct sim_err *err)
{
    struct ha_yaml *entries = ha_yaml_value_of(doc, "entries");
    const struct ha_yaml *base = ha_yaml_get(doc, "extends");
    int code = check_keys(doc, "kind: Catalog", catalog_keys,
                          sizeof(catalog_keys) / sizeof(catalog_keys[0]), err);

    if (code == 0 && entries != NULL) {
        ha_yaml_append(m->arena, m->layers.catalogs, entries);
    }
    if (ha_yaml_text(base, NULL) != NULL) {
        m->layers.catalog_base = base;
    }
    return code;
}

static int add_design(struct ha_merge *m, const struct ha_yaml *doc, const char *path,
                      struct sim_err *err)
{
    struct ha_yaml *catalog = ha_yaml_value_of(doc, "catalog");
    struct ha_yaml *overrides = ha_yaml_value_of(doc, "overrides");
    const struct ha_yaml *values = ha_yaml_get(doc, "vcluster");
    struct ha_yaml *host = ha_yaml_value_of(doc, "host");
    int code = check_keys(doc, "kind: Design", design_keys,
                          sizeof(design_keys) / sizeof(design_keys[0]), err);

    if (code == 0 && values != NULL) {
        code = add_values_file(m, values, path, err);
    }
    if (code == 0 && host != NULL) {
        code = ha_merge_host(m, host, path, err);
    }
    if (code == 0 && catalog != NULL) {
        ha_yaml_set(m->arena, m->layers.host, "catalog", catalog);
    }
    if (code == 0 && overrides != NULL) {
        ha_yaml_append(m->arena, m->layers.overrides, overrides);
    }
    ha_merge_name(m, doc);
    return code;
}

static int add_object(struct ha_merge *m, struct ha_yaml *object, const char *path,
                      struct sim_err *err)
{
    const char *kind = ha_yaml_text(ha_yaml_get(object, "kind"), "");

    if (strcmp(kind, "Node") == 0) {
        ha_yaml_append(m->arena, m->layers.nodes, object);
    } else if (strcmp(kind, "StorageClass") == 0) {
        ha_yaml_append(m->arena, m->layers.classes, object);
    } else if (ha_pod_is_live(object)) {
        ha_yaml_append(m->arena, m->layers.pods, object);
    } else if (kind[0] == '\0') {
        return ha_yaml_error(err, object, "a Kubernetes object needs a kind");
    } else {
        ha_yaml_append(m->arena, m->layers.manifests, object);
        return ha_refuse_miscased_kind(object, err);
    }
    ha_merge_host_file(m, path);
    return 0;
}

/* The kinds that nines defines itself. */
static bool is_own_kind(const char *kind)
{
    return ha_is_among(kind, "Host|Catalog|Design|ControlPlane");
}

/* An object of a Kubernetes API group: nines/v1 and a missing apiVersion are not. */
static bool is_object(const struct ha_yaml *doc, const char *kind)
{
    return !is_own_kind(kind) && !ha_has_own_version(doc);
}

static int read_form(struct ha_merge *m, const struct ha_form *form,
                     const struct ha_yaml *doc, const char *path, struct sim_err *err)
{
    const struct ha_form_call call = ha_merge_call(m, path);
    struct ha_form_result result = ha_merge_begin_result(m);
    const int code = form->read(&call, doc, &result, err);
    const int merged = ha_merge_result(m, &result, path, err);

    return code != 0 ? code : merged;
}

static int add_list(struct ha_merge *m, const struct ha_yaml *doc, const char *kind,
                    const char *path, struct sim_err *err)
{
    struct ha_yaml *items = ha_yaml_value_of(doc, "items");
    int code = 0;

    if (items == NULL || items->kind != HA_YAML_LIST) {
        return ha_yaml_error(err, doc, "a %.60s needs items", kind);
    }
    for (uint32_t i = 0; i < items->n && code == 0; i++) {
        struct ha_yaml *item = items->item[i];
        const struct ha_form *form = ha_form_of(item);

        /* items of a NodeList may lack their kind */
        if (ha_yaml_get(item, "kind") == NULL && strcmp(kind, "NodeList") == 0) {
            ha_yaml_append(m->arena, m->layers.nodes, item);
            ha_merge_host_file(m, path);
        } else if (form != NULL) {
            code = read_form(m, form, item, path, err);
        } else {
            code = add_object(m, item, path, err);
        }
    }
    return code;
}

static int unknown_kind(const struct ha_yaml *node, struct sim_err *err)
{
    static const char *const kinds[] = {"Host",    "Catalog",  "Design", "ControlPlane",
                                        "Node",    "NodeList", "List",   "Workloads",
                                        "Product", "Regions",  "Review"};
    const char *kind = ha_yaml_text(node, "");
    struct ha_suggest nearest;
    int code =
        ha_yaml_error(err, node, "kind \"%.60s\" cannot be part of a design", kind);

    if (strcmp(kind, "Scenario") == 0) {
        sim_err_hint(err, "nines trace --scenario FILE runs it");
        return code;
    }
    if (strcmp(kind, "Review") == 0) {
        sim_err_hint(err, "nines report FILE answers its questions");
        return code;
    }
    ha_suggest_init(&nearest, kind);
    for (size_t i = 0; i < sizeof(kinds) / sizeof(kinds[0]); i++) {
        ha_suggest_offer(&nearest, kinds[i]);
    }
    ha_suggest_hint(err, &nearest,
                    "nines reads vCluster values, kind: ControlPlane, Host, Catalog "
                    "and Design, Kubernetes manifests, and the output of "
                    "kubectl get nodes -o yaml");
    return code;
}

static int add_own_kind(struct ha_merge *m, struct ha_yaml *doc, const char *kind,
                        const char *path, struct sim_err *err)
{
    int code = check_version(doc, err);

    if (code == 0) {
        code = check_names(doc, err);
    }
    if (code == 0 && strcmp(kind, "Host") == 0) {
        code = ha_merge_host(m, doc, path, err);
    } else if (code == 0 && strcmp(kind, "Catalog") == 0) {
        code = add_catalog(m, doc, err);
    } else if (code == 0 && strcmp(kind, "ControlPlane") == 0) {
        code = ha_merge_control_plane(m, doc, path, err);
    } else if (code == 0) {
        code = add_design(m, doc, path, err);
    }
    return code;
}

static int add_document(struct ha_merge *m, struct ha_yaml *doc, const char *path,
                        struct sim_err *err)
{
    const struct ha_yaml *kind_node = ha_yaml_get(doc, "kind");
    const char *kind = ha_yaml_text(kind_node, "");
    const struct ha_form *form = ha_form_of(doc);
    int code = 0;

    if (ha_yaml_is_null(doc) || ha_is_inventory_vars(m->input, doc)) {
        return 0;
    }
    if (doc->kind != HA_YAML_MAP) {
        return ha_yaml_error(err, doc, "expected a map of keys and values, found a %s",
                             doc->kind == HA_YAML_LIST ? "list" : "single value");
    }
    if (form != NULL) {
        code = kind_node == NULL ? ha_field_types_check(doc, err) : 0;
        return code != 0 ? code : read_form(m, form, doc, path, err);
    }
    if (kind_node == NULL && ha_yaml_get(doc, "apiVersion") != NULL) {
        return ha_yaml_error(err, doc, "this document has an apiVersion: add its kind");
    }
    if (kind_node == NULL) {
        return add_values_file(m, doc, path, err);
    }
    if (ha_is_among(kind, "List|NodeList|StorageClassList")) {
        return add_list(m, doc, kind, path, err);
    }
    if (strcmp(kind, "Node") == 0 || strcmp(kind, "StorageClass") == 0 ||
        is_object(doc, kind) || ha_app_is_adopted(doc)) {
        return add_object(m, doc, path, err);
    }
    /* Only Kubernetes objects have metadata. */
    if (!is_own_kind(kind) && ha_yaml_is_null(ha_yaml_get(doc, "apiVersion")) &&
        ha_yaml_get(doc, "metadata") != NULL) {
        return ha_yaml_error(err, doc, "this %.60s has no apiVersion: add that key",
                             kind);
    }
    if (!is_own_kind(kind)) {
        return unknown_kind(kind_node, err);
    }
    return add_own_kind(m, doc, kind, path, err);
}

int ha_layers_add_documents(struct ha_merge *m, struct sim_err *err)
{
    const struct ha_input *input = m->input;
    int code = 0;

    m->has_form = ha_input_search(m->input, has_form, NULL) != NULL;
    for (uint32_t f = 0; f < input->request->n_files; f++) {
        const char *path = input->request->file[f];
        bool is_blank = true;

        for (uint32_t i = 0; i < input->docs[f].n; i++) {
            ha_fault_note(&code, add_document(m, input->docs[f].doc[i], path, err),
                          err);
            is_blank = is_blank && ha_yaml_is_null(input->docs[f].doc[i]);
        }
        if (is_blank) {
            ha_sources_add(m->arena, &m->sources,
                           (struct ha_value_source){.kind = HA_SOURCE_BLANK,
                                                    .node = ha_yaml_new_map(m->arena),
                                                    .path = path});
        }
    }
    return code;
}
