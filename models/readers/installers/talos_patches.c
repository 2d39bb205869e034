/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A patch is a part of a machine configuration, a JSON patch of one (RFC 6902), or
 * "@FILE". Source: Talos documentation, "Configuration patches" and "v1alpha1".
 */
#include "models/readers/installers/talos_patches.h"

#include <string.h>

#include "models/readers/installers/component_flags.h"
#include "models/readers/installers/kubelet_settings.h"
#include "models/text/yaml_embedded.h"

#define MOST_KEYS  16 /* of a JSON pointer */
#define KUBE_PRISM "machine.features.kubePrism.enabled"

/* The key at the start of a JSON pointer, with ~1 as "/" and ~0 as "~". */
static const char *key_of(struct sim_arena *arena, const char *pointer)
{
    char *key = sim_arena_alloc(arena, strlen(pointer) + 1);

    for (char *out = key; *pointer != '\0' && *pointer != '/'; pointer++) {
        const bool is_escape = pointer[0] == '~' && pointer[1] != '\0';

        pointer += is_escape;
        *out++ = (char)(!is_escape ? *pointer : *pointer == '1' ? '/' : '~');
    }
    return key;
}

/* The part of a configuration that has this value at a JSON pointer. */
static struct ha_yaml *tree_at(struct sim_arena *arena, const char *pointer,
                               const struct ha_yaml *value, uint32_t depth)
{
    if (*pointer != '/' || depth == MOST_KEYS) {
        return ha_yaml_merge(arena, NULL, value);
    }
    const char *key = key_of(arena, pointer + 1);
    struct ha_yaml *below =
        tree_at(arena, pointer + 1 + strcspn(pointer + 1, "/"), value, depth + 1);
    const bool is_item = key[strspn(key, "-0123456789")] == '\0';
    struct ha_yaml *tree = is_item ? ha_yaml_new_list(arena) : ha_yaml_new_map(arena);

    tree->place = value->place;
    if (is_item) {
        ha_yaml_append(arena, tree, below);
    } else {
        ha_yaml_push_entry(arena, tree, key, value->place, below);
    }
    return tree;
}

static void apply(struct ha_draft *d, struct ha_machine *machine,
                  const struct ha_yaml *patch, const char *path)
{
    static const char *const flags[] = {
        "machine.kubelet.extraArgs", "cluster.etcd.extraArgs",
        "cluster.apiServer.extraArgs", "cluster.controllerManager.extraArgs"};

    ha_draft_add_labels(d, machine->node, ha_yaml_at(patch, "machine.nodeLabels"));
    ha_draft_add_taints(d, machine->node, ha_yaml_at(patch, "machine.nodeTaints"));
    ha_kubelet_apply(d, (struct ha_kubelet_source){machine->node, NULL, path},
                     ha_yaml_at(patch, "machine.kubelet.extraConfig"));
    if (strcmp(ha_yaml_text_at(patch, "kind"), "KubeletConfig") == 0) {
        ha_kubelet_apply(d, (struct ha_kubelet_source){machine->node, NULL, path},
                         ha_yaml_get(patch, "config"));
        ha_flags_apply(d, machine->node, NULL,
                       sim_arena_printf(d->in.arena, "%s.extraArgs", path),
                       ha_yaml_get(patch, "extraArgs"));
    }
    if (ha_is_true_at(patch, "cluster.allowSchedulingOnControlPlanes") ||
        ha_is_true_at(patch, "cluster.allowSchedulingOnMasters")) {
        machine->is_worker = true;
    }
    if (ha_yaml_at(patch, KUBE_PRISM) != NULL) {
        machine->has_api_proxy = ha_is_true_at(patch, KUBE_PRISM);
    }
    for (size_t i = 0; i < sizeof(flags) / sizeof(flags[0]); i++) {
        ha_flags_apply(d, machine->node, NULL,
                       sim_arena_printf(d->in.arena, "%s.%s", path, flags[i]),
                       ha_yaml_at(patch, flags[i]));
    }
    ha_draft_search(d, NULL, "TalosPatch", patch, path);
}

void ha_talos_patch(struct ha_draft *d, struct ha_machine *machine,
                    const struct ha_yaml *map, const char *path)
{
    struct sim_arena *arena = d->in.arena;
    const struct ha_yaml *list = ha_yaml_get(map, "patches");

    for (uint32_t i = 0; i < ha_yaml_count(list); i++) {
        const char *at = sim_arena_printf(arena, "%spatches[%u]", path, i);
        const struct ha_yaml *patch = NULL;
        struct sim_err ignored = {0};

        if (ha_yaml_parse_embedded(arena, list->item[i], &patch, &ignored) != 0 ||
            patch->kind == HA_YAML_SCALAR) {
            ha_draft_add_field(d, NULL, HA_BEARS_unparsed, at,
                               "a patch in a file or template", list->item[i]->place);
        } else if (patch->kind == HA_YAML_MAP) {
            apply(d, machine, patch, at);
        }
        for (uint32_t k = 0; ignored.code == 0 && k < ha_yaml_count(patch); k++) {
            const struct ha_yaml *value = ha_yaml_get(patch->item[k], "value");

            if (!ha_yaml_is_null(value)) {
                apply(d, machine,
                      tree_at(arena, ha_yaml_text_at(patch->item[k], "path"), value, 0),
                      at);
            }
        }
    }
}
