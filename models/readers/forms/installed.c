/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Keeps the cluster of an installer for later, and fills in its variables. */
#include "models/readers/forms/installed.h"

#include <string.h>

#include "models/readers/input/variables.h"

void ha_installed_add(const struct ha_form_call *call, const struct ha_yaml *doc,
                      const char *name, ha_installed_reader *read,
                      struct ha_form_result *out)
{
    out->installer.is_present = true;
    out->cluster = sim_arena_alloc(call->arena, sizeof(*out->cluster));
    *out->cluster = (struct ha_installed){
        .doc = doc, .path = call->path, .name = name, .read = read};
}

bool ha_belongs_to_installer(const struct ha_yaml *object)
{
    const char *version = ha_yaml_text_at(object, "apiVersion");

    return strstr(version, "cluster.x-k8s.io/") != NULL ||
           strstr(version, "k0s.k0sproject.io/") != NULL ||
           strstr(version, "kamaji.clastix.io/") != NULL;
}

#define MOST_NAMED 60 /* characters of the names of variables in the note */

/* Appends the variables that the copy has filled in. The recursion is bounded by the
 * depth limit of the reader. */
static const char *name_filled(struct sim_arena *arena, const char *list,
                               const struct ha_yaml *node, const struct ha_yaml *copy)
{
    if (node->kind == HA_YAML_SCALAR && strcmp(node->text, copy->text) != 0 &&
        strstr(node->text, "${") != NULL && strlen(list) < MOST_NAMED) {
        const char *name = strstr(node->text, "${") + 2;
        const char *item =
            sim_arena_printf(arena, ", %.*s", (int)strcspn(name, ":=}"), name);

        return strstr(list, item) != NULL
                   ? list
                   : sim_arena_printf(arena, "%s%.60s", list, item);
    }
    for (uint32_t i = 0; node->kind != HA_YAML_SCALAR && i < node->n; i++) {
        list =
            node->kind == HA_YAML_MAP
                ? name_filled(arena, list, node->entry[i].value, copy->entry[i].value)
                : name_filled(arena, list, node->item[i], copy->item[i]);
    }
    return list;
}

const struct ha_yaml *ha_installed_fill(struct sim_arena *arena,
                                        const struct ha_yaml *tree,
                                        struct ha_notes *notes)
{
    const struct ha_yaml *filled = ha_fill_defaults(arena, tree);
    const char *list = name_filled(arena, "", tree, filled);

    if (list[0] != '\0') {
        ha_notes_add(notes, arena, ha_assumed(HA_MAJOR, "default template variables"),
                     "variables are assumed to use their default values: %s%s",
                     list + 2, strlen(list) < MOST_NAMED ? "" : ", ...");
    }
    return filled;
}
