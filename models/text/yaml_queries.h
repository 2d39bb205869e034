/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Small questions about a node of a tree, which may be NULL. */
#ifndef HA_YAML_QUERIES_H
#define HA_YAML_QUERIES_H

#include "models/text/yaml.h"

/* Returns true for null, and for an empty text, list or map. */
bool ha_yaml_is_empty(const struct ha_yaml *node);

/* Is the text among the items of a list? */
bool ha_list_has(const struct ha_yaml *list, const char *text);

/* Returns true unless the document's apiVersion is that of another program. */
bool ha_has_own_version(const struct ha_yaml *doc);

/* Like ha_yaml_get, for a value that the caller may change. */
struct ha_yaml *ha_yaml_value_of(const struct ha_yaml *map, const char *key);

#endif
