/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * `extraNodes:` adds nodes to a host that has no pool whose count could be raised, such
 * as the Node objects of a real cluster. They are called extra-ZONE1, extra-ZONE2, and
 * so on. No other pod uses them.
 */
#include <string.h>

#include "models/design/host.h"

#define MOST_NODES 5000U

static bool has_taints(const struct ha_host_node *node)
{
    const struct ha_yaml *taints = ha_yaml_at(node->object, "spec.taints");
    bool is_cordoned = false;

    (void)ha_yaml_bool(ha_yaml_at(node->object, "spec.unschedulable"), &is_cordoned);
    return is_cordoned || (!ha_yaml_is_null(taints) && taints->n > 0);
}

/* The largest of the first n nodes in a zone, without taints if possible; or NULL. */
static const struct ha_host_node *find_model(const struct ha_host *host, uint32_t n,
                                             uint32_t zone)
{
    const struct ha_host_node *best = NULL;

    for (const struct ha_host_node *node = host->node; node < host->node + n; node++) {
        if (node->zone != zone) {
            continue;
        }
        if (best == NULL || has_taints(node) < has_taints(best) ||
            (has_taints(node) == has_taints(best) &&
             ha_host_node_amounts(node, "allocatable").amount[0] >
                 ha_host_node_amounts(best, "allocatable").amount[0])) {
            best = node;
        }
    }
    return best;
}

/* Replaces map[key] by a copy that may be changed, and returns the copy. */
static struct ha_yaml *open_map(struct sim_arena *arena, struct ha_yaml *map,
                                const char *key)
{
    const struct ha_yaml *old = ha_yaml_get(map, key);
    struct ha_yaml *copy =
        ha_yaml_is_null(old) ? ha_yaml_new_map(arena) : ha_yaml_share_map(arena, old);

    ha_yaml_set(arena, map, key, copy);
    return copy;
}

static const struct ha_yaml *empty_copy(struct sim_arena *arena,
                                        const struct ha_yaml *like, const char *name)
{
    const struct ha_yaml *old = ha_yaml_get(like, "status");
    struct ha_yaml *object = ha_yaml_share_map(arena, like);
    struct ha_yaml *metadata = open_map(arena, object, "metadata");
    struct ha_yaml *status = ha_yaml_new_map(arena);

    ha_tree_set_text(arena, metadata, "name", name);
    ha_tree_set_text(arena, open_map(arena, metadata, "labels"),
                     "kubernetes.io/hostname", name);
    for (uint32_t i = 0; i < old->n; i++) {
        if (strncmp(old->entry[i].key, "used", 4) != 0) {
            ha_yaml_set(arena, status, old->entry[i].key, old->entry[i].value);
        }
    }
    ha_yaml_set(arena, object, "status", status);
    return object;
}

int ha_host_add_extra_nodes(struct ha_host_reader *r)
{
    const struct ha_yaml *at = ha_yaml_get(r->tree, "extraNodes");
    const uint32_t count =
        (uint32_t)ha_read_int(&r->in, r->tree, "extraNodes", 0, 0, MOST_NODES);
    struct ha_host *host = r->out;
    const uint32_t n_given = host->n_nodes;

    for (uint32_t z = 0; count > 0 && z < host->n_zones; z++) {
        const struct ha_host_node *like = find_model(host, n_given, z);

        for (uint32_t i = 1; like != NULL && i <= count; i++) {
            const char *name =
                sim_arena_printf(r->in.arena, "extra-%s%u", host->zone[z].name, i);

            if (host->n_nodes == MOST_NODES) {
                return ha_yaml_error(r->in.err, at, "the host has more than %u nodes",
                                     MOST_NODES);
            }
            if (ha_intern_text(&r->node_name, name) < host->n_nodes) {
                return ha_yaml_error(r->in.err, at, "two nodes are called \"%.60s\"",
                                     name);
            }
            host->node[host->n_nodes++] = (struct ha_host_node){
                .name = name,
                .zone = z,
                .pool = "",
                .object = empty_copy(r->in.arena, like->object, name),
                .price_usd_month = like->price_usd_month};
        }
    }
    return 0;
}
