/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A path orders its steps by their gains. But a running system can lose data if it
 * takes them in that order, so each change also has a rank, by which every format lists
 * it. The rank follows from the current design and the final one, so it does not matter
 * which setting was varied, or which step brings the new pods.
 */
#include "models/advice/closing/change_order.h"

#include "models/advice/closing/row_sizes.h"

#include <string.h>

#include "models/advice/steps/step_migration.h"
#include "models/lint/fix_risks.h"

/* ---- the evidence ---- */

static const enum ha_change_aim aim_of[HA_N_LINT_RULES] = {
    [HA_LINT_temporary_data] = HA_ADDS_VOLUMES, [HA_LINT_no_selector] = HA_SPREADS_PODS,
    [HA_LINT_wrong_selector] = HA_SPREADS_PODS, [HA_LINT_shared_zone] = HA_SPREADS_PODS,
    [HA_LINT_shared_domain] = HA_SPREADS_PODS,  [HA_LINT_shared_node] = HA_SPREADS_PODS,
    [HA_LINT_spot_members] = HA_AVOIDS_SPOT};

/* Another store may bring a workload of its own, so indices do not match. */
static const struct ha_workload *find_workload(const struct ha_design *design,
                                               const char *name)
{
    for (uint32_t i = 0; i < design->n_workloads; i++) {
        if (strcmp(design->workload[i]->name, name) == 0) {
            return design->workload[i];
        }
    }
    return NULL;
}

struct ha_change_evidence ha_change_evidence_of(const struct ha_design *now,
                                                const struct ha_design *last,
                                                enum ha_change_role role,
                                                const struct ha_lint_finding *f)
{
    struct ha_change_evidence e = {
        .role = role,
        .n_workers = now->host.workers.n,
        .moves_store = now->vcluster.store != last->vcluster.store,
        .adds_zones = last->host.n_zones > now->host.n_zones,
        .adds_nodes = last->host.n_nodes > now->host.n_nodes,
        .adds_spot = ha_count_spot_nodes(&last->host) > ha_count_spot_nodes(&now->host),
        .removes_machines =
            last->host.is_dedicated && last->host.n_nodes < now->host.n_nodes};

    if (f == NULL || f->rule == &ha_setting_rule) {
        return e;
    }
    e.aim = aim_of[f->rule - ha_lint_rules];
    if (f->workload >= last->n_workloads) {
        return e;
    }
    const struct ha_workload *then = last->workload[f->workload];
    const struct ha_workload *today = find_workload(now, then->name);
    const bool slows_rollouts = f->rule == &ha_lint_rules[HA_LINT_no_probe] &&
                                today != NULL && ha_rolls_too_fast(now, today);

    if (slows_rollouts || ha_probe_protects_quorum(last, f)) {
        e.aim = HA_PROTECTS_ROLLOUTS;
    }
    e.n_pods = today != NULL ? today->replicas : 0;
    e.adds_pods = then->replicas > e.n_pods;
    e.has_volumes = then->has_volume;
    return e;
}

/* ---- the rule ---- */

/* Must the fix be in place before something else changes where the pods run? */
static bool guides_placement(struct ha_change_evidence e)
{
    if (e.aim == HA_AVOIDS_SPOT && e.adds_spot) {
        return true;
    }
    if (e.aim != HA_SPREADS_PODS && e.aim != HA_AVOIDS_SPOT) {
        return false;
    }
    /* One pod has nothing to be spread from, and without a volume it can move later. */
    if (e.aim == HA_SPREADS_PODS && e.n_pods == 1 && !e.has_volumes && !e.moves_store) {
        return false;
    }
    return e.adds_pods || e.moves_store;
}

/* Could the fix leave one of today's pods without a node, until the cluster grows? */
static bool needs_hosts(struct ha_change_evidence e)
{
    if (e.adds_zones) {
        return true;
    }
    return e.adds_nodes && (e.aim == HA_AVOIDS_SPOT || e.n_pods >= e.n_workers);
}

enum ha_change_rank ha_rank_change(struct ha_change_evidence e)
{
    if (e.aim == HA_ADDS_VOLUMES) {
        return HA_VOLUMES_FIRST;
    }
    if (e.aim == HA_PROTECTS_ROLLOUTS) {
        return HA_PROBE_BEFORE_ROLLOUTS;
    }
    if (e.role == HA_QUOTA_RAISE) {
        return HA_QUOTA_BEFORE_PODS;
    }
    if (guides_placement(e)) {
        return needs_hosts(e) ? HA_PLACEMENT_ON_NEW_HOSTS : HA_PLACEMENT_BEFORE_GROWTH;
    }
    if (e.role == HA_DESIGN_SWITCH && e.removes_machines) {
        return HA_REMOVAL_LAST;
    }
    if (e.brings_hosts) {
        return HA_HOSTS_BEFORE_PLACEMENT;
    }
    return e.role == HA_MINOR_FIX ? HA_MINOR_CHANGE : HA_MAJOR_CHANGE;
}
