/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The values of a Helm chart that has vCluster as a dependency. Those for vCluster
 * stand under the key `vcluster`, or under an alias. The other keys belong to the
 * parent.
 */
#include <string.h>

#include "models/readers/value_sources.h"
#include "models/readers/wrappers/wrapper.h"

/* Before 0.20, the chart itself had a key `vcluster`, for one of its containers. */
static bool is_old_container(const struct ha_yaml *map)
{
    static const char *const keys[] = {
        "image", "imagePullPolicy",   "command",      "baseArgs",  "extraArgs",
        "env",   "extraVolumeMounts", "volumeMounts", "resources", "priorityClassName"};
    uint32_t n_known = 0;

    for (size_t i = 0; i < sizeof(keys) / sizeof(keys[0]); i++) {
        n_known += ha_yaml_get(map, keys[i]) != NULL;
    }
    return n_known == map->n;
}

bool ha_has_control_plane_keys(const struct ha_yaml *values)
{
    const struct ha_yaml *plane = ha_yaml_get(values, "controlPlane");

    return ha_yaml_get(plane, "statefulSet") != NULL ||
           ha_yaml_get(plane, "backingStore") != NULL ||
           ha_yaml_get(plane, "distro") != NULL;
}

static bool is_subchart(const struct ha_entry *entry)
{
    return ha_has_control_plane_keys(entry->value) ||
           (ha_is_vcluster_chart(entry->key) && entry->value->kind == HA_YAML_MAP &&
            !is_old_container(entry->value));
}

/* Without `enabled`, the usual condition of a dependency. */
const struct ha_yaml *ha_subchart_values(struct sim_arena *arena,
                                         const struct ha_yaml *values, const char *key)
{
    const struct ha_yaml *all = ha_yaml_get(values, key);
    struct ha_yaml *passed = ha_yaml_new_map(arena);

    if (all == NULL || all->kind != HA_YAML_MAP) {
        return NULL;
    }
    passed->place = all->place;
    for (uint32_t i = 0; i < all->n; i++) {
        const struct ha_entry *entry = &all->entry[i];

        if (strcmp(entry->key, "enabled") != 0) {
            ha_yaml_push_entry(arena, passed, entry->key, entry->place, entry->value);
        }
    }
    return passed;
}

static uint32_t count_subcharts(const struct ha_yaml *values)
{
    uint32_t n = 0;

    if (values == NULL || values->kind != HA_YAML_MAP ||
        ha_yaml_get(values, "kind") != NULL ||
        ha_yaml_get(values, "controlPlane") != NULL) {
        return 0;
    }
    for (uint32_t i = 0; i < values->n; i++) {
        n += is_subchart(&values->entry[i]);
    }
    return n;
}

const char *ha_subchart_key(const struct ha_yaml *values)
{
    for (uint32_t i = 0; count_subcharts(values) == 1 && i < values->n; i++) {
        if (is_subchart(&values->entry[i])) {
            return values->entry[i].key;
        }
    }
    return NULL;
}

bool ha_form_parent_chart_matches(const struct ha_yaml *doc)
{
    return count_subcharts(doc) > 0;
}

int ha_form_parent_chart_read(struct ha_layers *l, const struct ha_yaml *doc,
                              const char *path, struct sim_err *err)
{
    const bool is_alone = count_subcharts(doc) == 1;

    (void)err;
    for (uint32_t i = 0; i < doc->n; i++) {
        const struct ha_entry *entry = &doc->entry[i];

        if (is_subchart(entry) &&
            (is_alone || ha_layers_offer(l, entry->value, entry->key))) {
            ha_sources_add(l, (struct ha_source){
                                  .kind = HA_SOURCE_FILE,
                                  .node = ha_subchart_values(l->arena, doc, entry->key),
                                  .path = path});
            ha_layers_note(l,
                           "the values under \"%.60s\" are read, as by a parent chart",
                           entry->key);
        }
    }
    return 0;
}
