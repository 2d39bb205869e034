/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Most noise between histories comes from their placement: one in four may put two
 * members into one zone. A placement costs a hundredth of a history. So many are looked
 * at first, and a study begins with few histories where all of them agree.
 */
#include "models/analysis/alike_starts.h"

#include "models/workloads/service_gates.h"
#include "models/workloads/workload_world.h"
#include "sim/script.h"

#define STARTS 96 /* they show 19 in 20 placements that occur 3 times in 100 */

static bool needs_zone(const struct ha_world_plan *plan, const struct ha_kube *k,
                       uint32_t service, uint32_t lost)
{
    struct ha_census census = {0};

    for (uint32_t pod = 0; pod < k->plan->n_pods; pod++) {
        const bool runs = ha_kube_process_runs(k, pod);
        const uint32_t zone =
            runs ? k->infra.plan->node_zone[k->pod[pod].node] : HA_CENSUS_NO_ZONE;

        ha_census_add(&census, k->plan->pod_workload[pod], zone, runs && zone != lost);
    }
    return !ha_gates_count(plan->gates, plan->design, service, &census).is_up;
}

static uint32_t count_needed_zones(const struct sim_model *model, uint32_t service,
                                   uint64_t seed)
{
    const struct ha_world_plan *plan = model->plan;
    struct sim_script *script = sim_script_new(model, seed);
    uint32_t n = 0;

    sim_script_set_delays(script, SIM_SCRIPT_DRAWN);
    sim_script_play(script, 0);

    const struct ha_kube k = ha_kube_view_const(&plan->kube, sim_script_run(script));

    for (uint32_t zone = 0; zone < plan->design->host.n_zones; zone++) {
        n += needs_zone(plan, &k, service, zone);
    }
    sim_script_free(script);
    return n;
}

bool ha_starts_are_alike(const struct sim_model *model, uint32_t service)
{
    const struct ha_world_plan *plan = model->plan;

    /* People repair a machine in days. Rare second failures then need many
     * histories. In one zone, the count of needed zones tells no placements apart. */
    if (!plan->design->host.has_cloud_controller || plan->design->host.n_zones < 2) {
        return false;
    }
    const uint32_t first = count_needed_zones(model, service, 1);

    for (uint64_t seed = 2; seed <= STARTS; seed++) {
        if (count_needed_zones(model, service, seed) != first) {
            return false;
        }
    }
    return true;
}
