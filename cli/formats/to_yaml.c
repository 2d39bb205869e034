/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A tree as YAML, with the numbers that its JSON has. */
#include <stdlib.h>

#include "cli/formats/format.h"
#include "models/text/yaml_write.h"

static struct ha_yaml *scalar_of(struct sim_arena *arena, const json_t *value)
{
    if (json_is_string(value)) {
        return ha_yaml_new_scalar(arena, json_string_value(value), false);
    }
    char *text =
        cli_allocated(json_dumps(value, JSON_ENCODE_ANY | JSON_REAL_PRECISION(17)));
    struct ha_yaml *node = ha_yaml_new_scalar(arena, text, true);

    free(text);
    return node;
}

/* The recursion is shallow: only results of this program come here. */
static struct ha_yaml *yaml_of(struct sim_arena *arena, json_t *value)
{
    const struct ha_origin nowhere = {NULL, 0, 0};
    struct ha_yaml *node;
    const char *key;
    json_t *item;
    size_t i;

    if (!json_is_object(value) && !json_is_array(value)) {
        return scalar_of(arena, value);
    }
    node = json_is_object(value) ? ha_yaml_new_map(arena) : ha_yaml_new_list(arena);
    json_object_foreach(value, key, item)
    {
        ha_yaml_push_entry(arena, node, key, nowhere, yaml_of(arena, item));
    }
    json_array_foreach(value, i, item)
    {
        ha_yaml_append(arena, node, yaml_of(arena, item));
    }
    return node;
}

void cli_write_yaml(FILE *out, const struct cli_content *content)
{
    struct sim_arena arena;

    sim_arena_init(&arena);
    fputs(content->is_continued ? "---\n" : "", out);
    ha_yaml_write(out, yaml_of(&arena, content->tree), false);
    sim_arena_clear(&arena);
}
