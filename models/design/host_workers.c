/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The workers of a host are the nodes that a what-if changes: those without taints that
 * the design's pods may use. If at least half of its workloads can run only on tainted
 * nodes, these are the workers. A cordoned node is none. Of pools that the selectors of
 * a dump's pods tell apart, only one has workers: the main one, if the design may use
 * it. Control plane nodes without taints are workers only if no other node is.
 */
#include <string.h>

#include "models/design/node_edit.h"
#include "models/design/workload_pods.h"

struct ha_host_node *ha_host_node_at(const struct ha_host *host, uint32_t n)
{
    return n < host->n_nodes ? &host->node[n] : &host->spare[n - host->n_nodes];
}

bool ha_host_has_one_node(const struct ha_host *host)
{
    return host->n_nodes == 1 && host->workers.most_max == 1 && !host->is_dedicated;
}

/* Sets is_usable. Returns, for each node, whether a workload is confined to it and to
 * other tainted nodes; or NULL if most workloads are not. */
static const bool *mark_usable(struct ha_host_reader *r, const bool *is_plain)
{
    const struct ha_yaml *specs = r->objects->specs;
    const uint32_t n_all = r->out->n_nodes + r->out->n_spares;
    bool *holds = sim_arena_calloc(r->in.arena, n_all, sizeof(*holds));
    int *vote = sim_arena_calloc(r->in.arena, ha_yaml_count(specs) + 1, sizeof(*vote));
    struct ha_intern seen;
    int lead = 0;
    bool has_confined = false;

    ha_intern_init(&seen, r->in.arena);
    for (uint32_t i = 0; i < ha_yaml_count(specs); i++) {
        const struct ha_yaml *spec = specs->item[i];
        const uint64_t rules = ha_spec_reach_id(spec);
        const uint32_t n_seen = seen.n;
        const uint32_t at = ha_intern(&seen, &rules, sizeof(rules));
        const bool *may =
            at == n_seen ? ha_spec_nodes(r->in.arena, spec, r->out) : NULL;

        for (uint32_t n = 0; may != NULL && n < n_all; n++) {
            ha_host_node_at(r->out, n)->is_usable |= may[n];
            vote[at] = !may[n] || vote[at] < 0 ? vote[at] : is_plain[n] ? -1 : 1;
        }
        for (uint32_t n = 0; may != NULL && vote[at] > 0 && n < n_all; n++) {
            holds[n] |= may[n];
        }
        has_confined |= vote[at] > 0;
        lead += vote[at];
    }
    return has_confined && lead >= 0 ? holds : NULL;
}

static const char *selection_of(const struct ha_host_node *node)
{
    return ha_node_label(node->object, HA_SELECTION_LABEL);
}

void ha_host_mark_workers(struct ha_host_reader *r)
{
    const uint32_t n_all = r->out->n_nodes + r->out->n_spares;
    const bool *is_plain = ha_spec_nodes(r->in.arena, NULL, r->out);
    const bool *holds = mark_usable(r, is_plain);
    bool has_usable = false;
    bool has_agent =
        false; /* a usable node without taints, outside the control plane */
    const char *kept = NULL;

    for (uint32_t n = 0; n < n_all; n++) {
        const struct ha_host_node *node = ha_host_node_at(r->out, n);

        has_usable |= node->is_usable;
        has_agent |=
            node->is_usable && is_plain[n] && !ha_node_is_control_plane(node->object);
    }
    for (uint32_t n = 0; n < n_all; n++) {
        struct ha_host_node *node = ha_host_node_at(r->out, n);

        node->is_usable = has_usable ? node->is_usable : is_plain[n];
        node->is_worker = holds != NULL ? holds[n] : node->is_usable && is_plain[n];
        node->is_worker &=
            !has_agent || holds != NULL || !ha_node_is_control_plane(node->object);
        if (node->is_worker && (kept == NULL || selection_of(node)[0] == '\0')) {
            kept = selection_of(node);
        }
    }
    for (uint32_t n = 0; n < n_all && kept != NULL; n++) {
        struct ha_host_node *node = ha_host_node_at(r->out, n);

        node->is_worker &= strcmp(selection_of(node), kept) == 0;
    }
}

void ha_host_count_workers(struct sim_arena *arena, struct ha_host *host)
{
    struct ha_node_group *zone = sim_arena_calloc(arena, host->n_zones, sizeof(*zone));
    struct ha_workers *w = &host->workers;

    for (uint32_t n = 0; n < host->n_nodes + host->n_spares; n++) {
        const struct ha_host_node *node = ha_host_node_at(host, n);
        const struct ha_node_group *group = &host->group[node->group];

        if (node->is_worker && n < host->n_nodes) {
            zone[node->zone].count++;
            zone[node->zone].max++;
        } else if (node->is_worker &&
                   (n == host->n_nodes || node[-1].group != node->group)) {
            zone[node->zone].max += group->max - group->count;
        }
    }
    *w = (struct ha_workers){0};
    for (const struct ha_node_group *z = zone; z < zone + host->n_zones; z++) {
        if (z->max > 0) {
            w->least = w->n_zones++ == 0 || z->count < w->least ? z->count : w->least;
            w->most = z->count > w->most ? z->count : w->most;
            w->most_max = z->max > w->most_max ? z->max : w->most_max;
            w->n += z->count;
        }
    }
}
