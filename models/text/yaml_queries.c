/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "models/text/yaml_queries.h"

#include <string.h>

bool ha_yaml_is_empty(const struct ha_yaml *node)
{
    return ha_yaml_is_null(node) ||
           (node->kind == HA_YAML_SCALAR ? node->length == 0 : node->n == 0);
}

bool ha_list_has(const struct ha_yaml *list, const char *text)
{
    for (uint32_t i = 0; i < ha_yaml_count(list); i++) {
        if (strcmp(ha_yaml_text(list->item[i], ""), text) == 0) {
            return true;
        }
    }
    return false;
}

bool ha_has_own_version(const struct ha_yaml *doc)
{
    const char *version = ha_yaml_text(ha_yaml_get(doc, "apiVersion"), "nines/");

    return strncmp(version, "nines/", strlen("nines/")) == 0;
}

struct ha_yaml *ha_yaml_value_of(const struct ha_yaml *map, const char *key)
{
    const bool is_map = map != nullptr && map->kind == HA_YAML_MAP;

    for (uint32_t i = 0; is_map && i < map->n; i++) {
        if (strcmp(map->entry[i].key, key) == 0) {
            return map->entry[i].value;
        }
    }
    return nullptr;
}
