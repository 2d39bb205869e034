/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Functions that build YAML trees, for render.c and chart_objects.c. */
#include "models/objects/render_internal.h"
#include "models/text/yaml.h"
#include "sim/check.h"

struct ha_yaml *ha_render_copy(struct sim_arena *arena, const struct ha_yaml *map)
{
    return map != NULL && map->kind == HA_YAML_MAP ? ha_yaml_share_map(arena, map)
                                                   : ha_yaml_new_map(arena);
}

struct ha_yaml *ha_render_copy_list(struct sim_arena *arena, const struct ha_yaml *list)
{
    struct ha_yaml *copy = ha_yaml_new_list(arena);

    if (list != NULL && list->kind == HA_YAML_LIST) {
        copy->place = list->place;
        for (uint32_t i = 0; i < list->n; i++) {
            ha_yaml_append(arena, copy, list->item[i]);
        }
    }
    return copy;
}

void ha_render_emit(struct ha_renderer *r, const struct ha_yaml *object)
{
    SIM_CHECK(r->out->n_objects < r->capacity);
    r->out->object[r->out->n_objects++] = object;
}

/* A manifest that names no namespace may be applied to any, and is taken to stand with
 * the others: with the main workload, if that names one. */
static const char *namespace_of(const struct ha_design *design,
                                const struct ha_workload *w)
{
    const char *name = ha_yaml_text_at(w->object, "metadata.namespace");

    for (uint32_t i = 0; w->object != NULL && *name == '\0' && i <= design->n_workloads;
         i++) {
        const struct ha_workload *other =
            i == 0 ? design->main : design->workload[i - 1];

        name = ha_yaml_text_at(other->object, "metadata.namespace");
    }
    return *name != '\0' ? name : design->namespace_name;
}

struct ha_yaml *ha_render_new(struct ha_renderer *r, const char *api, const char *kind,
                              const char *name, const struct ha_workload *beside,
                              struct ha_yaml **metadata)
{
    struct ha_yaml *object = ha_yaml_new_map(r->arena);
    struct ha_yaml *meta;

    ha_tree_set_text(r->arena, object, "apiVersion", api);
    ha_tree_set_text(r->arena, object, "kind", kind);
    meta = ha_tree_set_map(r->arena, object, "metadata");
    ha_tree_set_text(r->arena, meta, "name", name);
    if (beside != NULL) {
        ha_tree_set_text(r->arena, meta, "namespace", namespace_of(r->design, beside));
    }
    if (metadata != NULL) {
        *metadata = meta;
    }
    return object;
}
