/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Planned drain: each node is emptied and rebooted or replaced from time to time
 * (kernel patches, node images, Kubernetes versions).
 *
 * The strike only marks the work as due. models/kube/drain.c cordons the node, evicts
 * its pods and waits for disruption budgets. When the node is empty, it takes the
 * node down and arms the healing timer: the time the machine is away
 * (node.drain.node_down). The next drain is due one period after the last one ended.
 * All nodes have the same period and the same phase, which is random: maintenance comes
 * in campaigns.
 *
 * Drains delay one another, so the nodes become due one after the other. If several are
 * drained at the same time, the first one makes all of them due.
 *
 * With surge upgrades a new machine joins first, and the emptied machine is deleted.
 * Then no healing timer runs, and the new machine's next drain is one period away.
 *
 * A drain of an idle node on a large host (models/kube/groups/idle_nodes.c) changes
 * nothing but the time of its next drain.
 *
 * Karpenter's consolidation drains the nodes of some pools at random times, and far
 * more often. Such a node takes no part in campaigns: its patches come at random times
 * too.
 *
 * Sources: configs/catalog, rows node.drain.* and node.consolidation.rate.
 */
#include "models/infra/failure.h"

static double patches_per_year(const struct ha_infra_spec *spec)
{
    return ha_catalog_rate_per_year(spec->catalog, HA_PARAM_NODE_DRAIN_RATE);
}

static double consolidations_per_year(const struct ha_infra_spec *spec)
{
    return spec->node_is_consolidated == NULL
               ? 0
               : ha_catalog_rate_per_year(spec->catalog,
                                          HA_PARAM_NODE_CONSOLIDATION_RATE);
}

static double rate(const struct ha_infra_spec *spec)
{
    return patches_per_year(spec) > 0 ? patches_per_year(spec)
                                      : consolidations_per_year(spec);
}

static void plan(struct ha_fm_plan *fm, struct ha_builder *b,
                 const struct ha_infra_spec *spec)
{
    if (spec->node_is_consolidated == NULL) {
        return;
    }
    const double patches = patches_per_year(spec);
    const double all = patches + consolidations_per_year(spec);
    const uint32_t often = ha_build_dist(b, sim_dist_exponential(SIM_YEAR_S / all));
    const uint32_t usual = patches > 0 ? HA_USUAL_DIST : HA_NO_DIST;
    uint32_t *own = sim_arena_calloc(b->arena, fm->n, sizeof *own);
    for (uint32_t n = 0; n < fm->n; n++) {
        own[n] = spec->node_is_consolidated[n] ? often : usual;
    }
    fm->own_dist = own;
    fm->patch_p = patches / all;
    fm->patch_choice = ha_build_choice(b, "node/all/patch");
    ha_build_scales(b, often, HA_PARAM_NODE_CONSOLIDATION_RATE, -1);
}

static bool can_strike(const struct ha_infra *w, uint32_t node)
{
    return w->machine[node].maintenance == 0 && w->machine[node].is_spare == 0;
}

/* All nodes are due, so that a batch can be chosen among them. */
static void begin_campaign(struct ha_infra *w)
{
    for (uint32_t n = 0; n < w->plan->n_of[HA_KIND_NODE]; n++) {
        if (w->machine[n].maintenance != HA_MAINTENANCE_NONE) {
            return; /* it has begun already */
        }
    }
    for (uint32_t n = 0; n < w->plan->n_of[HA_KIND_NODE]; n++) {
        if (w->machine[n].is_spare == 0 && w->machine[n].is_idle == 0 &&
            !ha_infra_is_consolidated(w, n)) {
            w->machine[n].maintenance = HA_MAINTENANCE_DUE;
            ha_mark_node(w, n, HA_DIRTY_MACHINE);
        }
    }
}

static void strike(struct ha_infra *w, uint32_t node)
{
    if (w->machine[node].is_idle != 0) {
        ha_infra_postpone_drain(w, node);
        return;
    }
    if (w->plan->has_campaigns && !ha_infra_is_consolidated(w, node)) {
        begin_campaign(w);
    }
    w->machine[node].maintenance = HA_MAINTENANCE_DUE;
    ha_mark_node(w, node, HA_DIRTY_MACHINE);
}

const struct ha_fm_code ha_fm_node_drain = {
    .rate = rate,
    .plan = plan,
    .can_strike = can_strike,
    .strike = strike,
};
