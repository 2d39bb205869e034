/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Chooses the node that a drill drains or crashes.
 *
 * People ask whether a service tolerates the failure of any node, and simulating every
 * node, or every pair, would take too long. So each workload is tried with its worst
 * node only. That is the node with most of its pods. Among equals, it is:
 *
 *   1. the only node of its zone, because a drained pod with a volume cannot leave the
 *      zone, and must wait for its node (this does not matter for the second node);
 *   2. else the one without which most services are down at once, because the pods of
 *      two workloads may stand in for each other;
 *   3. else the one with most pods of any workload.
 *
 * The choice does not depend on the service that is asked about. So a front end meets
 * every failure that its store meets, and never looks safer than the store.
 */
#include "models/drills/worst_node.h"

#include "models/workloads/behaviour.h"
#include "models/workloads/service_gates.h"
#include "sim/check.h"

#define OWN_PODS_SHIFT 40 /* of the first criterion in a harm */

/* Counts the pods among n rows whose process runs on the node. */
static uint32_t count_rows_on(const struct ha_kube *k, uint32_t first, uint32_t n_rows,
                              uint32_t node)
{
    uint32_t n = 0;

    for (uint32_t pod = first; pod < first + n_rows; pod++) {
        n += k->pod[pod].node == node && ha_kube_process_runs(k, pod);
    }
    return n;
}

uint32_t ha_count_pods_on(const struct ha_kube *k, uint32_t node, uint32_t workload)
{
    if (workload == HA_ALL_WORKLOADS) {
        return count_rows_on(k, 0, k->plan->n_pods, node);
    }
    const struct ha_program_plan *own = ha_world_view(k).plan->main[workload];

    return count_rows_on(k, own->first, own->n_pods, node);
}

/* A pod counts from the time that its process answers until it is deleted, and a member
 * of a quorum only while it votes. */
uint32_t ha_lacking_services(const struct ha_kube *k, uint32_t node, uint32_t other)
{
    const struct ha_world v = ha_world_view(k);
    struct ha_census census = {0};

    for (uint32_t pod = 0; pod < k->plan->n_pods; pod++) {
        const uint32_t w = k->plan->pod_workload[pod];
        const uint32_t at = k->pod[pod].node;
        const bool is_placed = k->pod[pod].stage >= HA_POD_BOUND;
        const bool counts = ha_process_answers(&v, pod) && at != node && at != other &&
                            (k->pod[pod].flags & HA_POD_TERMINATING) == 0 &&
                            (v.plan->keeper[w] == NULL || v.pod[pod].is_member);

        if (ha_pod_is_wanted(&v, pod)) {
            ha_census_add(&census, w,
                          is_placed ? k->infra.plan->node_zone[at] : HA_CENSUS_NO_ZONE,
                          counts);
        }
    }
    /* No replica can serve while the store that it reads has no majority. */
    for (uint32_t w = 0; w < v.plan->design->n_workloads; w++) {
        const struct ha_program_plan *store = v.plan->main[w]->store;

        if (store != NULL &&
            census.running[store->program->workload->index] < store->needed) {
            census.running[w] = 0;
        }
    }
    return ha_gates_count(v.plan->gates, v.plan->design, 0, &census).all_down;
}

static bool is_alone_in_zone(const struct ha_kube *k, uint32_t node)
{
    const uint8_t *zone = k->infra.plan->node_zone;

    for (uint32_t other = 0; other < k->plan->n_own_nodes; other++) {
        if (other != node && zone[other] == zone[node]) {
            return false;
        }
    }
    return true;
}

/* Packs the three criteria for equal nodes into one number, the first one highest. */
static uint64_t break_tie(const struct ha_kube *k, uint32_t node, uint32_t drained)
{
    const uint64_t strands_pods =
        drained == HA_NO_WORST_NODE && is_alone_in_zone(k, node);
    const uint64_t n_down =
        (uint64_t)__builtin_popcount(ha_lacking_services(k, node, drained));

    return strands_pods << 32 | n_down << 24 |
           ha_count_pods_on(k, node, HA_ALL_WORKLOADS);
}

uint32_t ha_worst_node(const struct ha_kube *k, uint32_t workload, uint32_t drained)
{
    const struct ha_program_plan *own = ha_world_view(k).plan->main[workload];
    uint32_t worst = HA_NO_WORST_NODE;
    uint64_t most_harm = 0;

    SIM_CHECK(own != NULL);
    /* Its own pods come first, so that most other nodes are ruled out cheaply. */
    for (uint32_t i = 0; i < k->plan->n_pods; i++) {
        const uint32_t pod = (own->first + i) % k->plan->n_pods;
        const uint32_t node = k->pod[pod].node;

        if (!ha_kube_process_runs(k, pod) || node == drained || node == worst ||
            (drained == HA_ALL_DRAINED_NODES &&
             k->infra.machine[node].maintenance != 0)) {
            continue;
        }
        const uint64_t n_own = count_rows_on(k, own->first, own->n_pods, node);

        if (n_own < most_harm >> OWN_PODS_SHIFT) {
            continue;
        }
        const uint64_t harm = n_own << OWN_PODS_SHIFT | break_tie(k, node, drained);

        if (harm > most_harm) {
            most_harm = harm;
            worst = node;
        }
    }
    return worst;
}

uint32_t ha_worst_server(const struct ha_kube *k, uint32_t workload, unsigned duties,
                         uint32_t drained)
{
    uint32_t worst = HA_NO_WORST_NODE;
    uint32_t most = 0;

    for (uint32_t node = 0; node < k->plan->n_nodes; node++) {
        const bool has_duty = (ha_infra_duties(&k->infra, node) & duties) != 0;
        const uint32_t n = has_duty ? ha_count_pods_on(k, node, workload) : 0;

        if (n > most && node != drained) {
            most = n;
            worst = node;
        }
    }
    return worst;
}
