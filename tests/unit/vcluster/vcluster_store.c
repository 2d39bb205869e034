/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The store: quorum and leader, what their loss does to the replicas, lost data.
 *
 * Fixed scenarios under the scripted driver. Where delays are drawn, seeds are fixed
 * and means may differ by 4.5 standard errors (false alarm 7e-6).
 */
#include <criterion/criterion.h>
#include <math.h>

#include "tests/support/scene.h"

static uint32_t other_member(struct scene *s, uint32_t k)
{
    uint32_t leader = scene_common(s).leader;
    uint32_t first = s->t.store->first;
    uint32_t n = s->t.store->n_pods;

    return first + (leader - first + k) % n;
}

Test(vcluster_store, a_follower_lost_is_not_noticed)
{
    struct scene s;

    scene_open(&s, SCENE_CORRECTED, NULL, false);
    scene_wait(&s, 1000.0);
    scene_strike(&s, HA_FM_POD_CRASH, other_member(&s, 1), -1.0);
    scene_wait(&s, 600.0);
    cr_assert_eq(scene_downtime(&s, HA_SERVICE_API_READ, 1600.0), 0.0);
    cr_assert(s.t.model.is_calm(s.t.model.plan, &s.script.run) ||
              scene_kube(&s).pod[other_member(&s, 1)].restarts == 1);
    scene_close(&s);
}

/* The raft leader crashes: one election, mean 12.36 ticks for three members with
 * pre-vote, and a new leader among the survivors. */
Test(vcluster_store, leader_crash_costs_one_election)
{
    enum { N = 200 };
    struct scene s;
    double sum = 0.0;

    scene_open(&s, SCENE_CORRECTED, NULL, false);
    for (uint64_t seed = 1; seed <= N; seed++) {
        uint32_t leader;

        scene_draw(&s, seed);
        leader = scene_common(&s).leader;
        scene_strike(&s, HA_FM_POD_CRASH, leader, -1.0);
        cr_assert(scene_is_down(&s, HA_SERVICE_API_WRITE));
        cr_assert_float_eq(scene_blame(&s, HA_SERVICE_API_READ, HA_FM_POD_CRASH), 1.0,
                           1e-12);
        scene_wait(&s, 30.0);
        cr_assert_neq(scene_common(&s).leader, leader);
        sum += scene_downtime(&s, HA_SERVICE_API_READ, 30.0);
    }
    /* network delay of the aws catalogue: about 5 ms more than the tabulated 1.236 s */
    cr_assert_float_eq(sum / N, 1.245, 4.5 * 0.241 / sqrt(N) + 0.01, "%.4f", sum / N);
    scene_close(&s);
}

/* Without a liveness probe nothing kills a replica that has lost its store, except the
 * controller manager that has lost its lease. */
Test(vcluster_store, a_disabled_liveness_probe_kills_nothing)
{
    static const char *const set[] = {
        "controlPlane.statefulSet.probes.livenessProbe.enabled=false", NULL};
    struct scene s;
    uint32_t other;

    scene_open(&s, SCENE_CORRECTED, set, false);
    other = s.t.api->first + (scene_common(&s).kcm_holder == s.t.api->first);
    scene_strike(&s, HA_FM_VOLUME_STALL, 0, 900.0);
    scene_strike(&s, HA_FM_VOLUME_STALL, 1, 900.0);
    scene_wait(&s, 800.0);
    cr_assert(scene_is_down(&s, HA_SERVICE_API_READ));
    cr_assert_eq(scene_kube(&s).pod[other].restarts, 0);
    cr_assert_eq(scene_kube(&s).pod[other].stage, HA_POD_RUNNING);
    scene_close(&s);
}

/* A drained leader hands over: requests wait some milliseconds, none fails. */
Test(vcluster_store, a_leader_that_stops_hands_over)
{
    struct scene s;
    uint32_t leader;

    scene_open(&s, SCENE_CORRECTED, NULL, true);
    leader = scene_common(&s).leader;
    scene_strike(&s, HA_FM_NODE_DRAIN, scene_node_of(&s, leader), 300.0);
    scene_wait(&s, 900.0);
    cr_assert_neq(scene_common(&s).leader, leader);
    cr_assert_eq(scene_downtime(&s, HA_SERVICE_API_READ, 900.0), 0.0);
    scene_close(&s);
}

/* Five members: the leader crashes, then the survivor that was about to win. The others
 * need one more campaign. A dead member does not win. */
Test(vcluster_store, a_second_fault_inside_an_election)
{
    static const char *const set[] = {
        "controlPlane.statefulSet.highAvailability.replicas=5", NULL};
    struct scene s;
    uint32_t winner;

    scene_open(&s, SCENE_EMBEDDED, set, false);
    scene_strike(&s, HA_FM_POD_CRASH, scene_common(&s).leader, -1.0);
    winner = scene_common(&s).winner;
    cr_assert_neq(winner, HA_NO_POD);
    scene_wait(&s, 0.2);
    for (uint32_t i = 0; i < 5; i++) { /* a survivor that would have lost: no matter */
        uint32_t pod = s.t.store->first + i;
        struct ha_kube k = scene_kube(&s);

        if (pod != winner && k.pod[pod].stage == HA_POD_RUNNING) {
            scene_strike(&s, HA_FM_POD_CRASH, pod, -1.0);
            break;
        }
    }
    cr_assert_eq(scene_common(&s).winner, winner);
    cr_assert_eq(scene_common(&s).members_up, 3);
    scene_wait(&s, 0.2);
    scene_close(&s);

    scene_open(&s, SCENE_EMBEDDED, set, false);
    scene_strike(&s, HA_FM_POD_CRASH, scene_common(&s).leader, -1.0);
    winner = scene_common(&s).winner;
    scene_wait(&s, 0.4);
    scene_strike(&s, HA_FM_POD_CRASH, winner, -1.0);
    cr_assert_neq(scene_common(&s).winner, HA_NO_POD);
    cr_assert_neq(scene_common(&s).winner, winner);
    winner = scene_common(&s).winner;
    scene_wait(&s, 3.0);
    cr_assert_eq(scene_common(&s).leader, winner);
    cr_assert_gt(scene_downtime(&s, HA_SERVICE_API_READ, 3.4), 0.5);
    scene_close(&s);
}

/* Deployed members crash at etcd's rate, pods without a member at the rate of pods, and
 * a container with both at the sum. */
Test(vcluster_store, crash_rates_by_what_runs_in_the_pod)
{
    static const char *const set[] = {"catalog.pod.crash.rate=3/y",
                                      "catalog.etcd.crash.rate=0.7/y", NULL};
    static const char *const off[] = {"catalog.etcd.crash.rate=off", NULL};
    const struct ha_fm_plan *crash;
    struct scene s;

    scene_open(&s, SCENE_CORRECTED, set, false);
    crash = &s.t.plan->kube.infra.fm[HA_FM_POD_CRASH];
    cr_assert_float_eq(s.t.model.dist[crash->own_dist[s.t.store->first]].mean_s,
                       SIM_YEAR_S / 0.7, 1.0);
    cr_assert_float_eq(s.t.model.dist[crash->own_dist[s.t.api->first]].mean_s,
                       SIM_YEAR_S / 3.0, 1.0);
    scene_close(&s);
    scene_open(&s, SCENE_EMBEDDED, set, false);
    crash = &s.t.plan->kube.infra.fm[HA_FM_POD_CRASH];
    cr_assert_float_eq(s.t.model.dist[crash->own_dist[s.t.api->first]].mean_s,
                       SIM_YEAR_S / 3.7, 1.0);
    scene_close(&s);
    scene_open(&s, SCENE_CORRECTED, off, false);
    crash = &s.t.plan->kube.infra.fm[HA_FM_POD_CRASH];
    cr_assert_not(sim_is_armed(&s.script.run, crash->strike_slot + s.t.store->first));
    cr_assert(sim_is_armed(&s.script.run, crash->strike_slot + s.t.api->first));
    scene_close(&s);
}

/* A pause shorter than the election timeout is an outage of equal length, and the
 * leader stays. After a longer pause there is a new leader. */
Test(vcluster_store, a_short_pause_deposes_nobody)
{
    struct scene s;
    uint32_t leader;

    scene_open(&s, SCENE_CORRECTED, NULL, false);
    leader = scene_common(&s).leader;
    scene_strike(&s, HA_FM_NODE_PAUSE, scene_node_of(&s, leader), 0.4);
    scene_wait(&s, 100.0);
    cr_assert_eq(scene_common(&s).leader, leader);
    cr_assert_float_eq(scene_downtime(&s, HA_SERVICE_API_READ, 100.0), 0.4, 1e-9);
    scene_strike(&s, HA_FM_NODE_PAUSE, scene_node_of(&s, leader), 8.0);
    scene_wait(&s, 100.0);
    cr_assert_neq(scene_common(&s).leader, leader);
    cr_assert_float_eq(scene_downtime(&s, HA_SERVICE_API_READ, 100.0), 1.2, 0.4);
    scene_close(&s);
}

/* Loss of quorum: the leader steps down after E to 2E ticks. The liveness probes kill
 * the control plane after 120-180 s. It then runs 300 s at a time until the store is
 * back, and may have to wait for a restart delay then. */
Test(vcluster_store, quorum_loss_kills_replicas_through_their_probes)
{
    static const char *const nobody_on_call[] = {"catalog.oncall.ack=off", NULL};
    struct scene s;
    uint32_t leader, cp;

    scene_open(&s, SCENE_CORRECTED, nobody_on_call, false);
    leader = scene_common(&s).leader;
    cp = s.t.api->first + 1; /* 0 holds the controller-manager's lease */
    scene_strike(&s, HA_FM_HOST_FAIL, scene_node_of(&s, other_member(&s, 1)), 3600.0);
    scene_strike(&s, HA_FM_HOST_FAIL, scene_node_of(&s, other_member(&s, 2)), 3600.0);
    cr_assert(scene_is_down(&s, HA_SERVICE_API_READ));
    cr_assert_eq(scene_common(&s).leader, leader, "it does not know yet");
    scene_wait(&s, 0.9);
    cr_assert_eq(scene_common(&s).leader, leader, "not before one election timeout");
    scene_wait(&s, 1.2);
    cr_assert_eq(scene_common(&s).leader, HA_NO_POD, "at most two");
    scene_wait(&s, 110.0);
    cr_assert_eq(scene_kube(&s).pod[cp].restarts, 0);
    scene_wait(&s, 80.0);
    for (uint32_t i = 0; i < s.t.api->n_pods; i++) {
        struct ha_kube k;
        struct ha_world v = scene_vc(&s, &k);

        cr_assert(k.pod[i].stage == HA_POD_ABSENT || !ha_process_is_up(&v, i), "pod %u",
                  i);
    }
    cr_assert_float_eq(scene_blame(&s, HA_SERVICE_API_READ, HA_FM_HOST_FAIL), 1.0,
                       1e-9);
    scene_wait(&s, 2000.0);
    cr_assert_gt(scene_kube(&s).pod[cp].restarts, 2, "300 s at a time");
    scene_wait(&s, 3000.0);
    cr_assert_not(scene_is_down(&s, HA_SERVICE_API_READ));
    cr_assert_geq(scene_downtime(&s, HA_SERVICE_API_READ, 6000.0), 3600.0);
    cr_assert_leq(scene_downtime(&s, HA_SERVICE_API_READ, 6000.0), 3600.0 + 420.0);
    scene_close(&s);
}

/* Loss of quorum with embedded etcd: the kill also ends the surviving member. */
Test(vcluster_store, embedded_survivor_restarts_with_its_container)
{
    struct scene s;
    uint32_t leader;

    scene_open(&s, SCENE_EMBEDDED, NULL, false);
    leader = scene_common(&s).leader;
    scene_strike(&s, HA_FM_HOST_FAIL, scene_node_of(&s, other_member(&s, 1)), 3600.0);
    scene_strike(&s, HA_FM_HOST_FAIL, scene_node_of(&s, other_member(&s, 2)), 3600.0);
    scene_wait(&s, 100.0);
    cr_assert_eq(scene_common(&s).members_up, 1);
    cr_assert_eq(scene_kube(&s).pod[leader].restarts, 1, "controller-manager, at 12 s");
    scene_wait(&s, 350.0);
    cr_assert_geq(scene_kube(&s).pod[leader].restarts, 2, "start without a store");
    scene_wait(&s, 4200.0);
    cr_assert_not(scene_is_down(&s, HA_SERVICE_API_READ));
    scene_close(&s);
}

/* A member that starts without a majority never passes its startup probe. */
Test(vcluster_store, member_without_quorum_is_restarted_by_its_startup_probe)
{
    struct scene s;
    uint32_t pod;

    scene_open(&s, SCENE_CORRECTED, NULL, false);
    pod = scene_common(&s).leader;
    scene_strike(&s, HA_FM_HOST_FAIL, scene_node_of(&s, other_member(&s, 1)), 7200.0);
    scene_strike(&s, HA_FM_HOST_FAIL, scene_node_of(&s, other_member(&s, 2)), 7200.0);
    scene_wait(&s, 600.0);
    cr_assert_eq(scene_kube(&s).pod[pod].restarts, 0, "it had passed: left alone");
    scene_strike(&s, HA_FM_POD_CRASH, pod, -1.0);
    scene_wait(&s, 1500.0);
    cr_assert_geq(scene_kube(&s).pod[pod].restarts, 3);
    scene_close(&s);
}

/* The store cannot write for 10 to 12 s: exactly one container restarts, the one that
 * holds the controller-manager's lease. This also happens with one replica. */
Test(vcluster_store, a_stall_restarts_the_controller_manager_once)
{
    struct scene s;
    uint32_t cp;

    scene_open(&s, SCENE_SINGLE, NULL, false);
    cp = s.t.api->first;
    scene_strike(&s, HA_FM_VOLUME_STALL, 0, 7.0);
    scene_wait(&s, 60.0);
    cr_assert_eq(scene_kube(&s).pod[cp].restarts, 0, "7 s are survived");
    scene_strike(&s, HA_FM_VOLUME_STALL, 0, 20.0);
    scene_wait(&s, 9.0);
    cr_assert_eq(scene_kube(&s).pod[cp].restarts, 0);
    scene_wait(&s, 4.0);
    cr_assert_eq(scene_kube(&s).pod[cp].restarts, 1);
    scene_wait(&s, 120.0);
    cr_assert_eq(scene_kube(&s).pod[cp].restarts, 1);
    cr_assert_not(scene_is_down(&s, HA_SERVICE_API_READ));
    scene_close(&s);
}

/* A third of the API servers' connections go to the member whose node died. */
Test(vcluster_store, connections_to_a_dead_node_hang_for_a_while)
{
    struct scene s;
    uint32_t pod;

    scene_open(&s, SCENE_CORRECTED, NULL, false);
    pod = other_member(&s, 1);
    for (uint32_t i = 0; i < s.t.api->n_pods; i++) {
        if (scene_node_of(&s, i) == scene_node_of(&s, pod)) {
            pod = other_member(&s, 2); /* a node without a replica, if there is one */
        }
    }
    scene_strike(&s, HA_FM_HOST_FAIL, scene_node_of(&s, pod), 1000.0);
    scene_wait(&s, 5.0);
    cr_assert_gt(scene_bad_share(&s, HA_SERVICE_API_READ), 1.0 / 3.0 - 1e-9);
    scene_wait(&s, 80.0);
    cr_assert_lt(scene_bad_share(&s, HA_SERVICE_API_READ), 1e-9);
    scene_close(&s);
}

/* ---- data ---- */

Test(vcluster_store, a_lost_volume_is_replaced_and_refilled)
{
    struct scene s;
    uint32_t pod;
    struct ha_kube k;

    scene_open(&s, SCENE_CORRECTED, NULL, false);
    pod = other_member(&s, 1);
    k = scene_kube(&s);
    scene_strike(&s, HA_FM_VOLUME_LOSS, ha_kube_volume_of(&k, pod), 3600.0);
    scene_wait(&s, 3500.0);
    cr_assert_eq(scene_common(&s).members_up, 2);
    cr_assert_neq(scene_vc(&s, &k).pod[pod].data & HA_DATA_WIPED, 0);
    scene_wait(&s, 1000.0);
    cr_assert_eq(scene_common(&s).members_up, 3, "operator, then catch-up");
    cr_assert_eq(scene_vc(&s, &k).pod[pod].data, 0);
    cr_assert_eq(scene_downtime(&s, HA_SERVICE_API_READ, 4500.0), 0.0);
    cr_assert_eq(scene_downtime(&s, HA_SERVICE_DATA, 4500.0), 0.0);
    scene_close(&s);
}

/* The disks of two members are gone for a week. The survivor serves alone meanwhile. */
Test(vcluster_store, people_continue_from_a_surviving_member)
{
    const double week_s = 7 * 86400.0;
    struct scene s;
    struct ha_kube k;

    scene_open(&s, SCENE_EMBEDDED, NULL, false);
    k = scene_kube(&s);
    const uint32_t lost[] = {other_member(&s, 1), other_member(&s, 2)};

    scene_strike(&s, HA_FM_VOLUME_LOSS, ha_kube_volume_of(&k, lost[0]), week_s);
    scene_strike(&s, HA_FM_VOLUME_LOSS, ha_kube_volume_of(&k, lost[1]), week_s);
    cr_assert(scene_is_down(&s, HA_SERVICE_DATA), "it may lack acknowledged writes");
    cr_assert(scene_is_down(&s, HA_SERVICE_API_READ));
    cr_assert_float_eq(scene_blame(&s, HA_SERVICE_API_READ, HA_FM_VOLUME_LOSS), 1.0,
                       1e-9);
    scene_wait(&s, 86400.0);
    cr_assert_not(scene_is_down(&s, HA_SERVICE_API_WRITE));
    cr_assert_eq(scene_common(&s).members_up, 1);
    cr_assert_gt(scene_downtime(&s, HA_SERVICE_API_READ, 86400.0), 600.0);
    cr_assert_not(scene_is_down(&s, HA_SERVICE_DATA));

    /* With all three back, one member is no majority any more. */
    scene_wait(&s, week_s);
    cr_assert_eq(scene_common(&s).members_up, 3);
    k = scene_kube(&s);
    const uint32_t again[] = {other_member(&s, 1), other_member(&s, 2)};

    scene_strike(&s, HA_FM_VOLUME_LOSS, ha_kube_volume_of(&k, again[0]), 3600.0);
    cr_assert_not(scene_is_down(&s, HA_SERVICE_API_READ));
    scene_strike(&s, HA_FM_VOLUME_LOSS, ha_kube_volume_of(&k, again[1]), 3600.0);
    cr_assert(scene_is_down(&s, HA_SERVICE_API_READ));
    scene_close(&s);
}

Test(vcluster_store, a_majority_without_data_is_a_loss)
{
    struct scene s;
    struct ha_kube k;

    scene_open(&s, SCENE_EMBEDDED, NULL, false);
    k = scene_kube(&s);
    for (uint32_t pod = 0; pod < 3; pod++) {
        cr_assert_eq(scene_is_down(&s, HA_SERVICE_DATA), pod == 2);
        scene_wait(&s, 100.0);
        scene_strike(&s, HA_FM_VOLUME_LOSS, ha_kube_volume_of(&k, pod), 3600.0);
    }
    cr_assert(scene_is_down(&s, HA_SERVICE_DATA));
    cr_assert(scene_is_down(&s, HA_SERVICE_API_READ));
    cr_assert_float_eq(scene_blame(&s, HA_SERVICE_DATA, HA_FM_VOLUME_LOSS), 1.0, 1e-9);
    scene_wait(&s, 86400.0);
    cr_assert_not(scene_is_down(&s, HA_SERVICE_DATA));
    cr_assert_not(scene_is_down(&s, HA_SERVICE_API_READ));
    /* one disk is replaced, then the data is restored: median 1.5 h */
    cr_assert_gt(scene_downtime(&s, HA_SERVICE_DATA, 86400.0), 3600.0);
    scene_close(&s);
}

Test(vcluster_store, sqlite_on_a_lost_volume_is_lost)
{
    struct scene s;

    scene_open(&s, SCENE_SINGLE, NULL, false);
    scene_strike(&s, HA_FM_VOLUME_LOSS, 0, 1800.0);
    cr_assert(scene_is_down(&s, HA_SERVICE_DATA));
    scene_wait(&s, 86400.0);
    cr_assert_not(scene_is_down(&s, HA_SERVICE_API_READ));
    scene_close(&s);
}

/* With an emptyDir a drain deletes the data of the member. Deployed etcd then waits for
 * an operator, in a crash loop or not. Embedded etcd recovers by itself. */
Test(vcluster_store, a_drained_emptydir_member_is_wiped)
{
    static const char *const deployed[] = {"controlPlane.backingStore.etcd.deploy."
                                           "statefulSet.persistence.volumeClaim.enabled"
                                           "=false",
                                           NULL};
    static const char *const embedded[] = {
        "controlPlane.statefulSet.persistence.volumeClaim.enabled=false", NULL};
    struct ha_kube k;
    struct scene s;
    uint32_t pod;

    scene_open(&s, SCENE_CORRECTED, deployed, false);
    k = scene_kube(&s);
    pod = other_member(&s, 1);
    ha_kube_delete_pod(&k, pod, HA_FM_NODE_DRAIN);
    ha_kube_reconcile(&k);
    scene_wait(&s, 1200.0);
    cr_assert_eq(scene_common(&s).members_up, 2);
    cr_assert_geq(scene_kube(&s).pod[pod].restarts, 2);
    scene_wait(&s, 5.0 * 3600.0);
    cr_assert_eq(scene_common(&s).members_up, 3);
    scene_close(&s);

    scene_open(&s, SCENE_EMBEDDED, embedded, false);
    k = scene_kube(&s);
    ha_kube_delete_pod(&k, other_member(&s, 1), HA_FM_NODE_DRAIN);
    ha_kube_reconcile(&k);
    scene_wait(&s, 600.0);
    cr_assert_eq(scene_common(&s).members_up, 3);
    scene_close(&s);
}

/* The process ended with its machine, so the eviction changes only the pod object. */
Test(vcluster_store, a_file_in_a_pod_is_lost_with_the_eviction_from_a_dead_node)
{
    const char *sets[] = {
        "controlPlane.statefulSet.persistence.volumeClaim.enabled=false", NULL};
    struct ha_kube k;
    struct scene s;

    scene_open(&s, SCENE_SINGLE, sets, false);
    scene_wait(&s, 1000.0);
    scene_strike(&s, HA_FM_HOST_FAIL, scene_node_of(&s, s.t.store->first), 9000.0);
    scene_wait(&s, 10.0);
    cr_assert_not(scene_is_down(&s, HA_SERVICE_DATA));
    k = scene_kube(&s);
    ha_kube_delete_pod(&k, s.t.store->first, HA_FM_HOST_FAIL);
    ha_kube_reconcile(&k);
    scene_wait(&s, 0.0);
    k = scene_kube(&s);
    cr_assert(scene_vc(&s, &k).pod[s.t.store->first].data & HA_DATA_WIPED);
    scene_close(&s);
}

/* All volumes hang together: members in three zones do not help. */
Test(vcluster_store, a_storage_outage_takes_down_all_members)
{
    const char *sets[] = {"catalog.storage.outage.rate=1/y", NULL};
    struct scene s;

    scene_open(&s, SCENE_EMBEDDED, sets, false);
    scene_wait(&s, 1000.0);
    scene_strike(&s, HA_FM_STORAGE_OUTAGE, 0, 60.0);
    scene_wait(&s, 30.0);
    cr_assert_eq(scene_common(&s).members_up, 0);
    cr_assert(scene_is_down(&s, HA_SERVICE_API_READ));
    cr_assert_float_eq(scene_blame(&s, HA_SERVICE_API_READ, HA_FM_STORAGE_OUTAGE), 1.0,
                       1e-12);
    scene_wait(&s, 60.0);
    cr_assert_not(scene_is_down(&s, HA_SERVICE_API_READ));
    scene_close(&s);
}

/* The node of the only member falls silent; connections to it end, and nothing else. */
Test(vcluster_store, connections_to_a_single_member_end_quietly)
{
    const char *sets[] = {"controlPlane.backingStore.etcd.deploy.statefulSet."
                          "highAvailability.replicas=1",
                          NULL};
    struct scene s;

    scene_open(&s, SCENE_CORRECTED, sets, false);
    scene_wait(&s, 1000.0);
    scene_strike(&s, HA_FM_HOST_FAIL, scene_node_of(&s, s.t.store->first), 900.0);
    scene_wait(&s, 60.0);
    cr_assert(scene_is_down(&s, HA_SERVICE_API_READ));
    scene_wait(&s, 3000.0);
    cr_assert_not(scene_is_down(&s, HA_SERVICE_API_READ));
    scene_close(&s);
}
