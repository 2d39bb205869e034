/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Repeated keys and merge keys ("<<") of maps, for the YAML reader. */
#ifndef HA_YAML_KEYS_H
#define HA_YAML_KEYS_H

#include "models/text/yaml.h"

/* True if the map has a merge key or a repeated key. */
bool ha_keys_need_settling(const struct ha_yaml *map);

/* Leaves one entry for each key of a map, by the rules of its document. Maps below it
 * must be settled already. Returns NULL, or the entry at fault: a repeated key, or a
 * merge key whose value is not a map. */
const struct ha_entry *ha_keys_settle(struct sim_arena *arena, struct ha_yaml *map,
                                      const struct ha_yaml *document);

#endif
