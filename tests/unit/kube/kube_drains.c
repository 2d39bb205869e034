/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Disruption budgets and drains. Scripts use median delays, and only scripted failures
 * happen. */
#include <criterion/criterion.h>
#include <math.h>
#include <string.h>

#include "models/kube/kube.h"
#include "tests/support/kube_world.h"

static struct kube_world w;
static struct sim_script script;
static struct ha_kube k;

static void begin(const struct kube_setup *setup)
{
    k = kube_begin(&w, setup, &script);
}

static void teardown(void)
{
    sim_script_release(&script);
    kube_world_clear(&w);
}

TestSuite(kube_drains, .fini = teardown);

#define DRAINS KUBE_DRAINS(180)

/* How many Ready pods can be evicted one after another. */
static int32_t allowed(const struct kube_setup *setup, uint32_t n_not_ready)
{
    begin(setup);
    for (uint32_t p = 0; p < n_not_ready; p++) {
        ha_pod_set(&k, p, HA_POD_READY, false);
    }
    const uint32_t n_pods = w.plan.workload[0].replicas;
    int32_t n = 0;
    for (uint32_t p = n_not_ready; p < n_pods; p++) {
        if (ha_pdb_evict(&k, p) == HA_EVICT_ACCEPTED) {
            ha_pod_set(&k, p, HA_POD_TERMINATING, true);
            n++;
        }
    }
    for (uint32_t p = 0; p < n_pods; p++) {
        ha_pod_set(&k, p, HA_POD_TERMINATING, false);
    }
    return n;
}

Test(kube_drains, budget_min_available_2_of_3)
{
    const struct kube_setup setup = {.min_available = "2"};
    cr_assert(allowed(&setup, 0) == 1);
    teardown();
    cr_assert(allowed(&setup, 1) == 0);
    cr_assert(ha_pdb_evict(&k, 0) == HA_EVICT_ACCEPTED, "the unready one, 2 >= 2");
    cr_assert(ha_pdb_evict(&k, 1) == HA_EVICT_REFUSED);
    teardown();
    cr_assert(allowed(&setup, 2) == 0);
    cr_assert(ha_pdb_evict(&k, 0) == HA_EVICT_REFUSED, "IfHealthyBudget");
    teardown();
    const struct kube_setup lax = {.min_available = "2",
                                   .always_allow_unhealthy = true};
    cr_assert(allowed(&lax, 2) == 0);
    cr_assert(ha_pdb_evict(&k, 0) == HA_EVICT_ACCEPTED, "AlwaysAllow");
}

Test(kube_drains, budget_percentages_round_up)
{
    struct kube_setup setup = {.replicas = 5, .nodes_per_zone = 2};
    setup.min_available = "50%";
    cr_assert(allowed(&setup, 0) == 2);
    teardown();
    setup.min_available = "100%";
    cr_assert(allowed(&setup, 0) == 0);
    teardown();
    setup.min_available = NULL;
    setup.max_unavailable = "30%";
    cr_assert(allowed(&setup, 0) == 2);
    teardown();
    setup.max_unavailable = "1";
    cr_assert(allowed(&setup, 1) == 0);
}

static void drain_all(double until_s)
{
    for (uint32_t n = 0; n < w.plan.n_nodes; n++) {
        sim_script_at(&script, 100, kube_strike(&w, HA_FM_NODE_DRAIN, n));
    }
    sim_script_play(&script, until_s);
}

static uint32_t count_running(void)
{
    uint32_t n = 0;
    for (uint32_t p = 0; p < w.plan.n_pods; p++) {
        n += ha_kube_process_is_reachable(&k, p);
    }
    return n;
}

Test(kube_drains, drains_take_one_node_at_a_time)
{
    begin(&(struct kube_setup){
        .has_volume = true, .min_available = "2", .n_rates = 1, .rate = {DRAINS}});
    drain_all(150);
    cr_assert(kube_count_marked(&k, HA_MARK_CORDONED) == 1);
    sim_script_play(&script, 86400);
    cr_assert(ha_kube_is_calm(&k));
    for (uint32_t n = 0; n < 3; n++) {
        cr_assert(k.infra.machine[n].maintenance == 0);
    }
}

/* Without a budget, a batch of two stops two of three replicas at the same time. With
 * one, the second node waits for the first. */
Test(kube_drains, a_batch_is_drained_at_the_same_time)
{
    struct kube_setup setup = {.drain_batch = 2, .n_rates = 1, .rate = {DRAINS}};
    begin(&setup);
    sim_script_at(&script, 100, kube_strike(&w, HA_FM_NODE_DRAIN, 0));
    sim_script_play(&script, 101);
    cr_assert(kube_count_marked(&k, HA_MARK_CORDONED) == 2 && k.head->n_drains == 2);
    sim_script_play(&script, 110);
    cr_assert(count_running() == 1);
    sim_script_play(&script, 86400);
    cr_assert(ha_kube_is_calm(&k) && k.head->n_drains == 0);
    for (uint32_t n = 0; n < 3; n++) {
        cr_assert(k.infra.machine[n].maintenance == 0);
    }
    teardown();
    setup.min_available = "2";
    begin(&setup);
    sim_script_at(&script, 100, kube_strike(&w, HA_FM_NODE_DRAIN, 0));
    sim_script_play(&script, 110);
    cr_assert(kube_count_marked(&k, HA_MARK_CORDONED) == 2);
    cr_assert(count_running() == 2);
}

Test(kube_drains, a_budget_without_values_blocks_every_drain)
{
    begin(&(struct kube_setup){.empty_budget = true, .n_rates = 1, .rate = {DRAINS}});
    drain_all(30 * 86400.0);
    cr_assert(ha_drain_has(&k, 0) && k.node[0].upkeep == HA_UPKEEP_EVICTING);
    cr_assert(sim_script_downtime(&script, 0, 0, 30 * 86400.0) == 0);
}

Test(kube_drains, the_provider_gives_up_or_forces_after_its_limit)
{
    begin(&(struct kube_setup){
        .empty_budget = true, .drain_limit_s = 900, .n_rates = 1, .rate = {DRAINS}});
    drain_all(86400);
    cr_assert(ha_kube_is_calm(&k), "given up, uncordoned");
    cr_assert(sim_script_downtime(&script, 0, 0, 86400) == 0);
    teardown();
    begin(&(struct kube_setup){.empty_budget = true,
                               .drain_limit_s = 3600,
                               .forced_drain = true,
                               .n_rates = 1,
                               .rate = {DRAINS}});
    drain_all(86400);
    cr_assert(ha_kube_is_calm(&k));
    const struct sim_event *away = sim_script_change(&script, 0, true, 0);
    cr_assert(away != NULL && fabs(away->time_s - 3700) < 5);
}

static bool member_0_works;

static bool is_serving(const struct ha_kube *kube, uint32_t pod)
{
    (void)kube;
    return pod != 0 || member_0_works;
}

Test(kube_drains, a_drain_evicts_when_the_budget_allows_it)
{
    static const struct ha_kube_owner owner = {.is_serving = is_serving};
    member_0_works = false;
    begin(&(struct kube_setup){
        .min_available = "2", .owner = &owner, .n_rates = 1, .rate = {DRAINS}});
    sim_script_play(&script, 100);
    sim_script_at(&script, 200, kube_strike(&w, HA_FM_NODE_DRAIN, 1));
    sim_script_play(&script, 1000);
    uint32_t pod = kube_pod_on(&k, 1);
    cr_assert(ha_pod_has(&k, pod, HA_POD_REFUSED));
    cr_assert(!ha_pod_has(&k, pod, HA_POD_TERMINATING));
    member_0_works = true;
    ha_kube_touch(&k, HA_ALL_ROWS);
    ha_kube_reconcile(&k);
    sim_script_play(&script, 5000);
    cr_assert(ha_kube_is_calm(&k));
    const struct sim_event *asked =
        sim_script_find(&script, ha_purpose_slot(&k, HA_PURPOSE_POD_DRAIN, pod), 0);
    cr_assert(asked != NULL && asked->time_s > 1000);
}

/* Node 1 is due for maintenance at 200 s; when does it begin? */
static double drain_begins_at(void)
{
    sim_script_at(&script, 200, kube_strike(&w, HA_FM_NODE_DRAIN, 1));
    for (double now_s = 200; now_s < 20000; now_s += 10) {
        sim_script_play(&script, now_s);
        if (ha_drain_has(&k, 1)) {
            return now_s;
        }
    }
    return -1;
}

Test(kube_drains, no_drain_begins_while_a_replica_is_lost)
{
    begin(&(struct kube_setup){.n_rates = 2, .rate = {KUBE_CRASH, DRAINS}});
    cr_assert(drain_begins_at() <= 200);
    teardown();
    begin(&(struct kube_setup){.n_rates = 2, .rate = {KUBE_CRASH, DRAINS}});
    kube_hit(&w, &script, HA_FM_HOST_FAIL, 0, 100, 1000);
    cr_assert(drain_begins_at() >= 1100);
}

Test(kube_drains, no_drain_begins_while_a_zone_is_out)
{
    begin(&(struct kube_setup){.nodes_per_zone = 2,
                               .n_rates = 2,
                               .rate = {{HA_PARAM_ZONE_PARTITION_RATE, 1,
                                         HA_PARAM_ZONE_PARTITION_DURATION, 1920, 0.9},
                                        DRAINS}});
    kube_hit(&w, &script, HA_FM_ZONE_PARTITION, 2, 100, 1000);
    cr_assert(drain_begins_at() >= 1100);
}

Test(kube_drains, spot_notice_drains_and_a_new_machine_comes)
{
    begin(&(struct kube_setup){
        .nodes_per_zone = 2,
        .is_spot = true,
        .n_rates = 2,
        .rate = {{HA_PARAM_NODE_SPOT_EVICT_RATE, 1, HA_N_PARAMS, 0, 0},
                 {HA_N_PARAMS, 0, HA_PARAM_NODE_PROVISION, 120, 0.5}}});
    uint32_t node = k.pod[0].node;
    sim_script_at(&script, 100, kube_strike(&w, HA_FM_SPOT_EVICTION, node));
    sim_script_play(&script, 125);
    cr_assert(ha_kube_process_is_reachable(&k, 0), "moved within the notice");
    cr_assert(k.pod[0].node != node);
    sim_script_play(&script, 2000);
    cr_assert(ha_kube_is_calm(&k));
}

/* Plays ten years of drains. Counts how often service 0 went down, and in how many
 * hours it did. */
static void play_drains(const struct kube_setup *setup, uint32_t *n_down,
                        uint32_t *n_hours)
{
    double last_s = -1e9;

    kube_world_init(&w, setup);
    sim_script_init(&script, &w.model, 1);
    script.delays = SIM_SCRIPT_DRAWN;
    sim_script_play(&script, 10 * SIM_YEAR_S);
    *n_down = 0;
    *n_hours = 0;
    for (size_t i = 0; i < script.n_events; i++) {
        const struct sim_event *e = &script.event[i];

        if ((e->down_after & 1) != 0 && (e->down_before & 1) == 0) {
            ++*n_down;
            *n_hours += e->time_s > last_s + 3600;
            last_s = e->time_s;
        }
    }
}

/* Eight campaigns a year. In each, three nodes with a pod are drained in a row. */
Test(kube_drains, nodes_are_maintained_in_campaigns)
{
    uint32_t n_down, n_hours;

    play_drains(
        &(struct kube_setup){.min_available = "2", .n_rates = 1, .rate = {DRAINS}},
        &n_down, &n_hours);
    cr_assert(n_hours >= 79 && n_hours <= 81, "%u", n_hours);
    cr_assert(n_down >= 237 && n_down <= 243, "%u", n_down);
}

/* The other nodes are drained in the same campaign, after the pod has moved there. */
Test(kube_drains, a_campaign_moves_a_pod_once)
{
    uint32_t n_down, n_hours;

    play_drains(
        &(struct kube_setup){
            .nodes_per_zone = 4, .replicas = 1, .n_rates = 1, .rate = {DRAINS}},
        &n_down, &n_hours);
    cr_assert(n_down >= 79 && n_down <= 81, "%u", n_down);
}

/* A roll-out makes the pod anew while the other node is drained. Its node has not been
 * patched by that. */
Test(kube_drains, a_pod_that_returns_to_its_local_volume_leaves_the_node_due)
{
    begin(&(struct kube_setup){.zones = 1,
                               .nodes_per_zone = 2,
                               .replicas = 1,
                               .has_volume = true,
                               .storage = HA_STORAGE_LOCAL,
                               .rollouts_per_year = 4,
                               .n_rates = 1,
                               .rate = {KUBE_DRAINS(3600)}});
    const uint32_t own = k.pod[0].node;

    sim_script_at(&script, 100, kube_strike(&w, HA_FM_NODE_DRAIN, 1 - own));
    sim_script_at(&script, 101, kube_strike(&w, HA_FM_NODE_DRAIN, own));
    sim_script_at(&script, 102, kube_strike(&w, HA_FM_ROLLOUT, 0));
    sim_script_play(&script, 1000);
    cr_assert(count_running() == 1 && k.pod[0].node == own);
    cr_assert(k.infra.machine[own].maintenance == HA_MAINTENANCE_DUE);
}

/* Five nodes in one zone, two of them with a replica, are drained two at a time. The
 * replicas are in the same batch with probability 1/4, so they stop together in 2 of
 * the 8 campaigns a year: 20 +- 3.9 times in ten years. Chance of a false alarm, at 4
 * standard deviations: less than 1 in 10,000. */
Test(kube_drains, a_batch_is_a_random_choice_of_nodes)
{
    uint32_t n_down, n_hours;

    play_drains(&(struct kube_setup){.zones = 1,
                                     .nodes_per_zone = 5,
                                     .replicas = 2,
                                     .drain_batch = 2,
                                     .n_rates = 1,
                                     .rate = {DRAINS}},
                &n_down, &n_hours);
    uint32_t n_together = 160 - n_down;
    cr_assert(n_together >= 5 && n_together <= 35, "%u", n_together);
}
