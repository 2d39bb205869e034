/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Builds the trees that the forms of installers return. */
#include "models/readers/installers/draft.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "models/design/fields/field_tables.h"
#include "models/host/host.h"
#include "models/host/node_edit.h"

#define MOST_ZONES 64 /* of a host */

struct ha_draft ha_draft_begin(const struct ha_form_call *call,
                               const struct ha_installed *cluster,
                               struct ha_form_result *out, struct sim_err *err)
{
    struct ha_draft d = {.in = {call->arena, err, 0},
                         .call = call,
                         .out = out,
                         .cluster = cluster,
                         .tree = ha_yaml_new_map(call->arena)};

    d.tree->place = cluster->doc->place;
    if (cluster->name != NULL && !ha_is_variable(cluster->name)) {
        ha_draft_set(&d, d.tree, "name", cluster->name, NULL);
    }
    return d;
}

void ha_draft_search(struct ha_draft *d, const struct ha_yaml *object,
                     const char *table, const struct ha_yaml *node, const char *path)
{
    ha_fields_search(&(struct ha_field_search){d->in.arena, &d->out->account, object},
                     table, node, path);
}

void ha_draft_add_field(struct ha_draft *d, const struct ha_yaml *object,
                        enum ha_bearing bearing, const char *path, const char *name,
                        struct ha_origin place)
{
    ha_fields_add(&(struct ha_field_search){d->in.arena, &d->out->account, object},
                  bearing, path, name, place);
}

void ha_draft_leave_out(struct ha_draft *d, const struct ha_yaml *object,
                        const char *path, enum ha_bearing bearing)
{
    const struct ha_yaml *node = ha_yaml_at(object, path);
    const char *dot = strrchr(path, '.');

    if (!ha_yaml_is_null(node)) {
        ha_draft_add_field(d, object, bearing, path, dot != NULL ? dot + 1 : path,
                           node->place);
    }
}

bool ha_draft_is_overridden(const struct ha_draft *d, const char *path)
{
    const struct ha_design_request *request = d->call->input->request;
    const size_t n = strlen(path);
    bool is_set = ha_yaml_at(d->call->layers->control_plane, path) != NULL;

    for (uint32_t i = 0; i < request->n_sets; i++) {
        is_set |= strncmp(request->set[i], path, n) == 0 && request->set[i][n] == '=';
    }
    return is_set;
}

/* ---- single values ---- */

static struct ha_yaml *scalar(struct ha_draft *d, const char *text, bool is_plain,
                              const struct ha_yaml *at)
{
    struct ha_yaml *node = ha_yaml_new_scalar(d->in.arena, text, is_plain);

    node->place = at != NULL ? at->place : d->tree->place;
    return node;
}

void ha_draft_set(struct ha_draft *d, struct ha_yaml *map, const char *key,
                  const char *text, const struct ha_yaml *at)
{
    ha_yaml_set(d->in.arena, map, key, scalar(d, text, false, at));
}

void ha_draft_set_count(struct ha_draft *d, struct ha_yaml *map, const char *key,
                        int64_t count, const struct ha_yaml *at)
{
    const char *text = sim_arena_printf(d->in.arena, "%lld", (long long)count);

    ha_yaml_set(d->in.arena, map, key, scalar(d, text, true, at));
}

bool ha_is_variable(const char *text)
{
    return strpbrk(text, "${<") != NULL;
}

int64_t ha_count_in(const char *text)
{
    const char *digits = text;
    const char *end = "";
    size_t n;

    if (strncmp(text, "${", 2) == 0) {
        digits += strcspn(text, "=-");
        digits += *digits != '\0';
        end = "}";
    }
    n = strspn(digits, "0123456789");
    return n > 0 && n < 10 && strcmp(digits + n, end) == 0 ? strtol(digits, NULL, 10)
                                                           : -1;
}

int64_t ha_draft_read_count(struct ha_draft *d, const struct ha_yaml *map,
                            const char *path, int64_t fallback)
{
    const char *text = ha_yaml_text(ha_yaml_at(map, path), "");
    const int64_t count = ha_count_in(text);

    if (!ha_is_variable(text)) {
        return ha_read_int(&d->in, map, path, fallback, 0, HA_DRAFT_MOST_NODES);
    }
    if (count >= 0 && count <= HA_DRAFT_MOST_NODES) {
        ha_draft_assume(d, "the default of %.80s", text);
        return count;
    }
    if (ha_read_fail(&d->in, ha_yaml_at(map, path),
                     "%s is the variable %.80s; nines needs the number", path, text)) {
        sim_err_hint(d->in.err, "write the number, or fill in the variables first: "
                                "-f <(envsubst < FILE)");
    }
    return fallback;
}

void ha_draft_set_catalog(struct ha_draft *d, const char *catalog)
{
    const struct ha_design_request *request = d->call->input->request;

    if (d->call->layers->catalog_base != NULL) {
        return; /* a kind: Catalog has chosen */
    }
    ha_draft_set(d, d->tree, "catalog", catalog != NULL ? catalog : "on-prem", NULL);
    if (catalog == NULL && request->catalog == NULL) {
        ha_draft_assume(d, "the failure data on-prem (--catalog)");
    }
}

void ha_draft_set_version(struct ha_draft *d, const char *version)
{
    const char *known = ha_host_version_of(d->in.arena, version);

    if (known != NULL && d->cluster->is_host) {
        ha_draft_set(d, d->tree, "kubernetes", known, NULL);
    }
}

void ha_draft_add_name(struct ha_draft *d, struct ha_yaml *list, const char *name)
{
    if (ha_list_has(list, name)) {
        return;
    }
    if (list->n == MOST_ZONES) {
        ha_read_fail(&d->in, d->cluster->doc, "more than %d zones", MOST_ZONES);
        return;
    }
    ha_yaml_append(d->in.arena, list, scalar(d, name, false, NULL));
}

/* ---- labels and taints ---- */

struct ha_yaml *ha_draft_part(struct ha_draft *d, struct ha_yaml *map, const char *key,
                              enum ha_node_kind kind)
{
    struct ha_yaml *part;

    for (uint32_t i = 0; i < map->n; i++) {
        if (strcmp(map->entry[i].key, key) == 0) {
            return map->entry[i].value;
        }
    }
    part = kind == HA_YAML_MAP ? ha_tree_set_map(d->in.arena, map, key)
                               : ha_tree_set_list(d->in.arena, map, key);
    part->place = map->place;
    return part;
}

void ha_draft_add_label(struct ha_draft *d, struct ha_yaml *item, const char *key,
                        const char *value)
{
    ha_draft_set(d, ha_draft_part(d, item, "labels", HA_YAML_MAP), key, value, item);
}

void ha_draft_add_labels(struct ha_draft *d, struct ha_yaml *item,
                         const struct ha_yaml *labels)
{
    for (uint32_t i = 0; labels != NULL && labels->kind == HA_YAML_MAP && i < labels->n;
         i++) {
        ha_draft_add_label(d, item, labels->entry[i].key,
                           ha_yaml_text(labels->entry[i].value, ""));
    }
}

void ha_draft_add_names(struct ha_draft *d, struct ha_yaml *list,
                        const struct ha_yaml *map, const char *key)
{
    uint32_t n = 0;
    const char **name = ha_read_texts(&d->in, map, key, &n);

    for (uint32_t i = 0; i < n && d->in.code == 0; i++) {
        ha_draft_add_name(d, list, name[i]);
    }
}

void ha_draft_add_taint(struct ha_draft *d, struct ha_yaml *item, const char *taint)
{
    struct sim_arena *arena = d->in.arena;
    struct ha_yaml *out =
        ha_tree_add_map(arena, ha_draft_part(d, item, "taints", HA_YAML_LIST));
    const size_t key = strcspn(taint, "=:");
    const char *value = taint + key + (taint[key] == '=');
    const size_t length = strcspn(value, ":");

    ha_draft_set(d, out, "key", sim_arena_strndup(arena, taint, key), item);
    if (length > 0) {
        ha_draft_set(d, out, "value", sim_arena_strndup(arena, value, length), item);
    }
    if (value[length] == ':' && value[length + 1] != '\0') {
        ha_draft_set(d, out, "effect", value + length + 1, item);
    }
}

/* A taint of a list or of a map, as KEY=VALUE:EFFECT. */
static const char *taint_text(struct sim_arena *arena, const struct ha_yaml *taints,
                              uint32_t i)
{
    const struct ha_yaml *item;

    if (taints->kind == HA_YAML_MAP) {
        const char *rest = ha_yaml_text(taints->entry[i].value, "");

        return sim_arena_printf(arena, "%s%s%s", taints->entry[i].key,
                                strchr(rest, ':') != NULL ? "=" : ":", rest);
    }
    item = taints->item[i];
    return item->kind == HA_YAML_SCALAR
               ? item->text
               : sim_arena_printf(arena, "%s=%s:%s",
                                  ha_yaml_text(ha_yaml_get(item, "key"), ""),
                                  ha_yaml_text(ha_yaml_get(item, "value"), ""),
                                  ha_yaml_text(ha_yaml_get(item, "effect"), ""));
}

void ha_draft_add_taints(struct ha_draft *d, struct ha_yaml *item,
                         const struct ha_yaml *taints)
{
    for (uint32_t i = 0; taints != NULL && i < taints->n; i++) {
        ha_draft_add_taint(d, item, taint_text(d->in.arena, taints, i));
    }
}

/* ---- pools ---- */

bool ha_zones_are_unnamed(const struct ha_yaml *zones)
{
    return zones->n == 1 && strcmp(zones->item[0]->text, "default") == 0;
}

static int64_t nodes_in(const struct ha_draft *d, const char *zone)
{
    const struct ha_yaml *pools = ha_yaml_get(d->tree, "nodePools");
    int64_t n = 0;

    for (uint32_t i = 0; i < ha_yaml_count(pools); i++) {
        const struct ha_yaml *zones = ha_yaml_get(pools->item[i], "zones");

        for (uint32_t z = 0; z < ha_yaml_count(zones); z++) {
            if (strcmp(ha_yaml_text(zones->item[z], ""), zone) == 0) {
                n += ha_count_in(ha_yaml_text_at(pools->item[i], "count"));
            }
        }
    }
    return n;
}

struct ha_yaml *ha_draft_emptiest_first(struct ha_draft *d, const struct ha_yaml *zones)
{
    struct ha_yaml *sorted = ha_yaml_merge(d->in.arena, NULL, zones);
    int64_t nodes[MOST_ZONES];

    for (uint32_t z = 0; z < zones->n; z++) {
        const int64_t n = nodes_in(d, zones->item[z]->text);
        uint32_t at = z;

        for (; at > 0 && nodes[at - 1] > n; at--) {
            nodes[at] = nodes[at - 1];
            sorted->item[at] = sorted->item[at - 1];
        }
        nodes[at] = n;
        sorted->item[at] = zones->item[z];
    }
    return sorted;
}

static int64_t share_of(int64_t total, uint32_t zone, uint32_t n_zones)
{
    return total / n_zones + (zone < total % n_zones);
}

void ha_draft_set_minimum(struct ha_draft *d, struct ha_yaml *pool, int64_t least)
{
    if (least > 1) {
        ha_draft_add_label(d, pool, HA_MIN_SIZE_LABEL,
                           sim_arena_printf(d->in.arena, "%lld", (long long)least));
    }
}

void ha_draft_set_maximum(struct ha_draft *d, struct ha_yaml *pool, int64_t most)
{
    if (most > 0) {
        ha_draft_add_label(d, pool, HA_MAX_SIZE_LABEL,
                           sim_arena_printf(d->in.arena, "%lld", (long long)most));
    }
}

void ha_draft_add_pool(struct ha_draft *d, const struct ha_yaml *pool,
                       const struct ha_yaml *zones, int64_t count, int64_t most)
{
    struct sim_arena *arena = d->in.arena;
    struct ha_yaml *own_zones = NULL;
    int64_t last[2] = {-1, -1};

    most = most > count ? most : count;
    if (zones->n > 0 && count % zones->n != 0) {
        ha_draft_assume(d, "nodes that do not divide evenly are in the emptiest zones");
    }
    for (uint32_t z = 0; z < zones->n && z < most; z++) {
        const int64_t now[2] = {share_of(count, z, zones->n),
                                share_of(most, z, zones->n)};

        if (own_zones == NULL || now[0] != last[0] || now[1] != last[1]) {
            struct ha_yaml *item = ha_tree_add_map(
                arena, ha_draft_part(d, d->tree, "nodePools", HA_YAML_LIST));

            item->place = pool->place;
            ha_tree_set_tree(arena, item, "name", ha_yaml_get(pool, "name"));
            own_zones = ha_draft_part(d, item, "zones", HA_YAML_LIST);
            ha_draft_set_count(d, item, "count", now[0], pool);
            if (now[1] > now[0]) {
                ha_draft_set_count(d, item, "maxCount", now[1], pool);
            }
            ha_tree_add_all(arena, item, pool);
            memcpy(last, now, sizeof(last));
        }
        ha_draft_add_name(d, own_zones, zones->item[z]->text);
    }
}

/* ---- the result ---- */

void ha_draft_note(const struct ha_draft *d, const char *what)
{
    ha_notes_add(&d->out->notes, d->call->arena, HA_REMARK, "%s is read as %s",
                 d->tree->place.file, what);
    for (uint32_t i = 0; i < d->assumed.n; i++) {
        struct ha_note note = d->assumed.note[i];

        note.bare = note.text;
        if (i == 0) {
            note.text = sim_arena_printf(d->in.arena, "assumed, unless you set it: %s",
                                         note.bare);
        }
        ha_notes_put(&d->out->notes, d->call->arena, note);
    }
}

int ha_draft_finish(struct ha_draft *d, const char *tool)
{
    const bool is_host = d->cluster->is_host;

    if (d->in.code != 0) {
        return d->in.code;
    }
    ha_draft_note(d, sim_arena_printf(d->in.arena, "the %s of %s",
                                      is_host ? "workers" : "control plane", tool));
    *(is_host ? &d->out->base_host : &d->out->base_control_plane) = d->tree;
    return 0;
}
