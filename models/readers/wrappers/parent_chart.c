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

static bool is_subchart(const struct ha_entry *entry)
{
    static const char *const signs[] = {"statefulSet", "backingStore", "distro"};
    const struct ha_yaml *plane = ha_yaml_get(entry->value, "controlPlane");
    bool is = ha_is_vcluster_chart(entry->key) && entry->value->kind == HA_YAML_MAP &&
              !is_old_container(entry->value);

    for (size_t i = 0; i < sizeof(signs) / sizeof(signs[0]); i++) {
        is = is || ha_yaml_get(plane, signs[i]) != NULL;
    }
    return is;
}

/* Without `enabled`, the usual condition of a dependency. */
static const struct ha_yaml *values_of(struct sim_arena *arena,
                                       const struct ha_entry *subchart)
{
    const struct ha_yaml *all = subchart->value;
    struct ha_yaml *values = ha_yaml_new_map(arena);

    values->place = all->place;
    for (uint32_t i = 0; i < all->n; i++) {
        const struct ha_entry *entry = &all->entry[i];

        if (strcmp(entry->key, "enabled") != 0) {
            ha_yaml_push_entry(arena, values, entry->key, entry->place, entry->value);
        }
    }
    return values;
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

const struct ha_yaml *ha_values_of_subchart(struct sim_arena *arena,
                                            const struct ha_yaml *values)
{
    for (uint32_t i = 0; count_subcharts(values) == 1 && i < values->n; i++) {
        if (is_subchart(&values->entry[i])) {
            return values_of(arena, &values->entry[i]);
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
            ha_sources_add(l, (struct ha_source){.kind = HA_SOURCE_FILE,
                                                 .node = values_of(l->arena, entry),
                                                 .path = path});
            ha_layers_note(l,
                           "the values under \"%.60s\" are read, as by a parent chart",
                           entry->key);
        }
    }
    return 0;
}
