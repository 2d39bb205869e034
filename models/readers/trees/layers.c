/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Each document is checked before it is merged, so a fault is reported where it is,
 * even if a later file would hide it. Merging follows Helm: later files win, maps are
 * merged, lists are replaced as a whole. In values, null deletes the chart's default;
 * in the kinds of nines, it returns to the default.
 *
 * Overrides of the catalogue are kept in a list and not merged, because there null
 * means "does not exist here" and must not be removed.
 */
#include "models/readers/trees/layers.h"

#include <stdarg.h>
#include <string.h>

#include "models/readers/apps/app_objects.h"
#include "models/readers/chart/schema.h"
#include "models/host/fields.h"
#include "models/text/input_faults.h"
#include "models/text/shown_values.h"
#include "models/text/suggest.h"
#include "models/text/yaml_queries.h"

/* The document without apiVersion, kind and metadata. Entries keep their places. */
static struct ha_yaml *without_header(struct sim_arena *arena,
                                      const struct ha_yaml *doc)
{
    struct ha_yaml *rest = sim_arena_alloc(arena, sizeof(*rest));

    *rest = *doc;
    rest->n = 0;
    /* room up to the next power of two: see ha_yaml_push_entry */
    rest->entry = sim_arena_calloc(arena, 2 * (size_t)doc->n + 4, sizeof(*rest->entry));
    for (uint32_t i = 0; i < doc->n; i++) {
        if (!ha_is_among(doc->entry[i].key, "apiVersion|kind|metadata")) {
            rest->entry[rest->n++] = doc->entry[i];
        }
    }
    return rest;
}

static int check_host(const struct ha_yaml *host, struct sim_err *err)
{
    size_t n;
    const struct ha_field *table = ha_host_fields(&n);

    return ha_fields_check(table, n, "the host file", host, err);
}

/* ---- changing list items by name ---- */

/* True if the value is a map of maps although the key holds a list. */
static bool is_by_name(const struct ha_entry *entry)
{
    bool is_list =
        ha_is_among(entry->key, "nodePools|nodes|storageClasses|dependencies") &&
        entry->value->kind == HA_YAML_MAP && entry->value->n > 0;

    for (uint32_t i = 0; is_list && i < entry->value->n; i++) {
        is_list = entry->value->entry[i].value->kind == HA_YAML_MAP;
    }
    return is_list;
}

static int no_such_item(const struct ha_entry *patch, const char *list,
                        const struct ha_yaml *items, struct sim_err *err)
{
    struct ha_suggest nearest;
    int code = ha_origin_error(err, &patch->place,
                               "no earlier file has an item \"%.60s\" in %s",
                               patch->key, list);

    ha_suggest_init(&nearest, patch->key);
    for (uint32_t i = 0; items != NULL && i < items->n; i++) {
        ha_suggest_offer(&nearest,
                         ha_yaml_text(ha_yaml_get(items->item[i], "name"), ""));
    }
    ha_suggest_hint(err, &nearest,
                    "a map changes items of an earlier file by name; to define a "
                    "list, write - name: %.60s",
                    patch->key);
    return code;
}

/* Replaces the map by the earlier list, with the named items changed. */
static int patch_list(struct ha_layers *l, struct ha_entry *entry, struct sim_err *err)
{
    const struct ha_yaml *items = ha_yaml_get(l->host, entry->key);
    const struct ha_yaml *patches = entry->value;
    struct ha_yaml *list = ha_yaml_merge(l->arena, NULL, items);

    for (uint32_t i = 0; i < patches->n; i++) {
        bool is_found = false;

        for (uint32_t k = 0; items != NULL && k < items->n; k++) {
            const char *name = ha_yaml_text(ha_yaml_get(items->item[k], "name"), "");

            if (strcmp(name, patches->entry[i].key) == 0) {
                list->item[k] =
                    ha_yaml_merge(l->arena, list->item[k], patches->entry[i].value);
                is_found = true;
            }
        }
        if (!is_found) {
            return no_such_item(&patches->entry[i], entry->key, items, err);
        }
    }
    entry->value = list;
    return 0;
}

/* A later file may change list items by name: nodePools: {large: {count: 5}}. */
static int patch_lists(struct ha_layers *l, struct ha_yaml **host, struct sim_err *err)
{
    int code = 0;

    if (ha_yaml_is_null(*host) || (*host)->kind != HA_YAML_MAP) {
        return 0;
    }
    *host = without_header(l->arena, *host); /* a copy that may be changed */
    for (uint32_t i = 0; i < (*host)->n && code == 0; i++) {
        if (is_by_name(&(*host)->entry[i])) {
            code = patch_list(l, &(*host)->entry[i], err);
        }
    }
    return code;
}

int ha_layers_add_host(struct ha_layers *l, struct ha_yaml *host, struct sim_err *err)
{
    int code = patch_lists(l, &host, err);
    struct ha_yaml *overrides;

    if (code == 0) {
        code = check_host(host, err);
    }
    if (code != 0 || ha_yaml_is_null(host)) {
        return code;
    }
    overrides = ha_yaml_value_of(host, "overrides");
    if (overrides != NULL) {
        ha_yaml_append(l->arena, l->overrides, overrides);
    }
    l->host = ha_yaml_merge(l->arena, l->host, host);
    return 0;
}

int ha_layers_add_control_plane(struct ha_layers *l, const struct ha_yaml *doc,
                                struct sim_err *err)
{
    const struct ha_yaml *tree = without_header(l->arena, doc);
    int code = ha_control_plane_check(tree, err);

    l->control_plane = ha_yaml_merge(l->arena, l->control_plane, tree);
    l->control_plane->place = doc->place;
    if (ha_yaml_get(doc, "nodes") != NULL) {
        /* The merge drops `nodes: null`, which says that the size is still open. */
        ha_yaml_set(l->arena, l->control_plane, "nodes",
                    ha_yaml_merge(l->arena, NULL, ha_yaml_get(doc, "nodes")));
    }
    return code;
}

void ha_layers_init(struct ha_layers *layers, struct sim_arena *arena,
                    const struct ha_chart *chart)
{
    memset(layers, 0, sizeof(*layers));
    layers->arena = arena;
    layers->chart = *chart;
    layers->values = ha_yaml_new_map(arena);
    layers->host = ha_yaml_new_map(arena);
    layers->set_overrides = ha_yaml_new_map(arena);
    layers->regions = ha_yaml_new_list(arena);
    layers->catalogs = ha_yaml_new_list(arena);
    layers->overrides = ha_yaml_new_list(arena);
    layers->nodes = ha_yaml_new_list(arena);
    layers->classes = ha_yaml_new_list(arena);
    layers->manifests = ha_yaml_new_list(arena);
    layers->pods = ha_yaml_new_list(arena);
}

int ha_layers_check(const struct ha_layers *layers, struct sim_err *err)
{
    int code = 0;

    ha_fault_note(&code, ha_schema_check_any(&layers->chart, layers->values, err), err);
    ha_fault_note(&code, check_host(layers->host, err), err);
    ha_fault_note(&code, ha_control_plane_check(layers->control_plane, err), err);
    return code;
}

int ha_control_plane_check(const struct ha_yaml *tree, struct sim_err *err)
{
    size_t n;
    const struct ha_field *table = ha_control_plane_fields(&n);

    return ha_fields_check(table, n, "a kind: ControlPlane", tree, err);
}

bool ha_is_overlay_key(const char *key)
{
    return strcmp(key, "workloads") == 0 || strcmp(key, "services") == 0;
}

bool ha_application_is_inside(const struct ha_layers *layers)
{
    return strcmp(ha_yaml_text_at(layers->overlay, "runsIn"), "vcluster") == 0;
}

uint32_t ha_count_workloads(const struct ha_layers *layers)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < layers->manifests->n; i++) {
        n += ha_app_is_workload(layers->manifests->item[i]);
    }
    return n;
}

bool ha_is_control_plane_key(const char *key)
{
    size_t n;
    const struct ha_field *field = ha_control_plane_fields(&n);
    bool is = false;

    for (size_t i = 0; i < n; i++) {
        const struct ha_piece root = {field[i].path, strcspn(field[i].path, ".[")};

        is = is || ha_piece_is(root, key);
    }
    return is;
}

struct ha_yaml *ha_layers_open_domains(struct ha_layers *l, struct ha_yaml *name)
{
    const bool is_planes =
        l->control_plane != NULL && ha_yaml_get(l->host, "domains") == NULL;
    struct ha_yaml *root = is_planes ? l->control_plane : l->host;
    const struct ha_yaml *given = ha_yaml_get(root, "domains");
    struct ha_yaml *list = ha_yaml_new_list(l->arena);

    if (name == NULL) {
        return root;
    }
    for (uint32_t i = 0; i < ha_yaml_count(given); i++) {
        if (strcmp(ha_yaml_text_at(given->item[i], "name"), name->text) == 0) {
            return root;
        }
        ha_yaml_append(l->arena, list, given->item[i]);
    }
    struct ha_yaml *domain = ha_tree_add_map(l->arena, list);

    list->place = given != NULL ? given->place : name->place;
    domain->place = name->place;
    ha_yaml_set(l->arena, domain, "name", name);
    ha_yaml_set(l->arena, root, "domains", list);
    return root;
}
