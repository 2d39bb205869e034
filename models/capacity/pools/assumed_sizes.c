/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A host file need not say how large its nodes are, and many installers' files cannot.
 * Defaults then stand in. That is harmless until the pods run out of such a resource: a
 * cluster that holds twelve tenants on assumed disks may hold seven on the real ones.
 * So the answer names that size in its head, and offers no saving.
 *
 * Node objects state all their sizes, so nothing is assumed about them.
 */
#include "models/capacity/pools/assumed_sizes.h"

#include <string.h>

#include "models/design/fields.h"
#include "models/design/node_edit.h"
#include "models/text/source_line.h"

#define TEXT(...) sim_arena_printf(arena, __VA_ARGS__)

static const struct {
    const char *key, *example;
} kinds[HA_N_SIZE_KINDS] = {[HA_SIZE_MACHINE] = {"cpu", "8"},
                            [HA_SIZE_DISK] = {"ephemeral-storage", "50Gi"},
                            [HA_SIZE_PODS] = {"pods", "250"}};

/* Returns the capacity of a pool or a node of the host's settings, or else the
 * default. */
static const struct ha_yaml *capacity_of(struct sim_arena *arena,
                                         const struct ha_yaml *item)
{
    const struct ha_yaml *own = ha_yaml_get(item, "capacity");

    return own != NULL ? own : ha_host_default(arena, "nodePools[].capacity");
}

/* Does a pool or a node of the host's settings leave a resource to the default? */
static bool omits(const struct ha_yaml *item, const struct ha_yaml *usual,
                  const char *resource)
{
    const struct ha_yaml *amount = ha_yaml_get(ha_yaml_get(item, "capacity"), resource);

    return (amount == NULL || (amount->place.file != NULL &&
                               strcmp(amount->place.file, usual->place.file) == 0)) &&
           ha_yaml_get(ha_yaml_get(item, "allocatable"), resource) == NULL;
}

/* Returns the first node or spare that a pool or node of the settings describes. */
static const struct ha_host_node *node_of(const struct ha_host *host,
                                          const struct ha_yaml *item)
{
    const char *name = ha_yaml_text_at(item, "name");

    for (uint32_t n = 0; n < host->n_nodes + host->n_spares; n++) {
        const struct ha_host_node *node = ha_host_node_at(host, n);

        if (strcmp(node->pool, name) == 0 || strcmp(node->name, name) == 0) {
            return node;
        }
    }
    return NULL;
}

/* Returns the size that is assumed for a pool or node of the settings, or NULL. An
 * instance type settles all sizes but the disk. */
static const char *amount_of(struct sim_arena *arena, const struct ha_design *d,
                             const struct ha_yaml *item,
                             const struct ha_host_node *node, enum ha_size_kind kind)
{
    const struct ha_yaml *usual = ha_host_default(arena, "nodePools[].capacity");
    const struct ha_yaml *what_if = ha_yaml_get(d->host_values, "whatIf");
    const bool is_omitted = omits(item, usual, kinds[kind].key);

    if (kind != HA_SIZE_DISK && *ha_yaml_text_at(what_if, "nodeType") != '\0') {
        return NULL;
    }
    if (kind == HA_SIZE_MACHINE) {
        return is_omitted || omits(item, usual, "memory") || d->host.is_default
                   ? ha_yaml_text_at(capacity_of(arena, item), "cpu")
                   : NULL;
    }
    if (!is_omitted ||
        (kind == HA_SIZE_PODS && (*ha_node_type(node->object) != '\0' ||
                                  *ha_yaml_text_at(what_if, "maxPods") != '\0'))) {
        return NULL;
    }
    return ha_yaml_text_at(ha_yaml_at(node->object, "status.capacity"),
                           kinds[kind].key);
}

/* A what-if on the type is the shortest way to size all workers. But it keeps their
 * load, which a share of the assumed size has given. */
static const char *setting_of(struct sim_arena *arena, const struct ha_host *host,
                              const char *item, enum ha_size_kind kind)
{
    const char *first =
        TEXT("host.%s.capacity.%s=%s", item, kinds[kind].key, kinds[kind].example);

    if (kind != HA_SIZE_MACHINE) {
        return first;
    }
    return host->has_usage ? TEXT("%s,host.%s.capacity.memory=32Gi", first, item)
                           : "host.whatIf.nodeType=8x32Gi";
}

struct ha_assumed_size ha_assumed_size(struct sim_arena *arena,
                                       const struct ha_design *d,
                                       enum ha_size_kind kind)
{
    const struct ha_yaml *pools = ha_yaml_get(d->host_values, "nodePools");
    const struct ha_yaml *nodes = ha_yaml_get(d->host_values, "nodes");
    struct ha_assumed_size size = {0};

    /* A Node that nines has made has no line in any file. */
    if (ha_yaml_count(pools) + ha_yaml_count(nodes) == 0 &&
        ha_yaml_get(d->host.node->object, "metadata")->place.line == 0) {
        pools = ha_host_default(arena, "nodePools");
    }
    const uint32_t n_pools = ha_yaml_count(pools);

    for (uint32_t i = n_pools + ha_yaml_count(nodes); i-- > 0;) {
        const bool is_pool = i < n_pools;
        const struct ha_yaml *item =
            is_pool ? pools->item[i] : nodes->item[i - n_pools];
        const struct ha_host_node *node = node_of(&d->host, item);

        if (node == NULL || ha_node_is_dedicated(node)) {
            continue;
        }
        const char *amount = amount_of(arena, d, item, node, kind);

        if (amount == NULL) {
            size.is_partial = true;
            continue;
        }
        /* With uneven zones, --nodes makes two pools, which the user does not see. */
        const char *other = ha_source_is_flags(d->host.file) && kind != HA_SIZE_MACHINE
                                ? size.setting
                                : NULL;

        size.amount = amount;
        size.memory = ha_yaml_text_at(capacity_of(arena, item), "memory");
        size.setting = setting_of(
            arena, &d->host,
            is_pool ? TEXT("nodePools[%u]", i) : TEXT("nodes[%u]", i - n_pools), kind);
        if (other != NULL) {
            size.setting = TEXT("%s,%s", size.setting, other);
        }
    }
    return size;
}
