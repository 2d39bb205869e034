/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The outcomes of a design agree with repeated drills, and with real programs. */
#include "models/drills/outcomes/outcome_drills.h"

#include <criterion/criterion.h>
#include <math.h>

#include "models/drills/play/repeats.h"
#include "tests/support/kept.h"
#include "tests/support/samples.h"

#define DESIGNS "configs/designs/"
#define GUIDE   DESIGNS "guide-corrected.yaml"
#define KUBEADM DESIGNS "kubeadm-3-nodes-3-zones.yaml"
#define HA      "controlPlane.statefulSet.highAvailability."
#define ETCD    "controlPlane.backingStore.etcd.deploy.statefulSet."
#define TIMERS(heartbeat, election)                                                    \
    ETCD "extraArgs={--heartbeat-interval=" #heartbeat                                 \
         ",--election-timeout=" #election ",--pre-vote=false}"

enum { API, CONTROL, DNS, RESTORE, WRITE, ELECTION };

static struct ha_target target;

/* Loads `target`, with one --set or none. */
static struct ha_outcomes measure(const char *file, const char *set)
{
    const struct ha_design_request request = {
        .n_files = 1, .file = &file, .n_sets = set != NULL, .set = &set};
    struct sim_err err;

    if (target.model != NULL) {
        ha_target_release(&target);
    }
    cr_assert_eq(ha_target_load(&request, &target, &err), 0, "%s", err.message);
    return ha_outcomes_measure(&target, 0);
}

static void teardown(void)
{
    if (target.model != NULL) {
        ha_target_release(&target);
    }
}

TestSuite(outcomes, .fini = teardown);

/* Plays the pause's own drill once, and then `trace --do node-crash=ROLE --repeat`. */
static void expect_as_traced(const struct ha_figure *pause, const char *role)
{
    const struct ha_measure down = {.service = pause->service};
    const sig_atomic_t stop = 0;
    struct ha_drill drill;
    struct ha_drill_plan plan = {
        1,
        {{0, HA_FM_HOST_FAIL, {.kind = HA_KIND_NODE, .entity = pause->node}, -1}},
        HA_DRILL_WATCH_S};
    struct ha_repeats r;
    struct ha_suggest near;

    cr_assert(ha_outcome_open_drill(&drill, &target), "%s", role);
    ha_repeats_play(&drill, &plan, 1, &down, pause->seed, 1, &stop, &r);
    cr_expect_float_eq(r.value_s[0], pause->typical_s, 1e-6, "%s", role);
    ha_repeats_release(&r);

    cr_assert(ha_drill_find(&drill, HA_KIND_NODE, role, &plan.step[0].target, &near));
    ha_repeats_play(&drill, &plan, 1, &down, 1, 100, &stop, &r);
    cr_expect_float_eq(ha_repeats_quantile(&r, 0, 0.5), pause->typical_s, 1e-6,
                       "%s: %g", role, pause->typical_s);
    cr_expect_float_eq(ha_repeats_quantile(&r, 0, 0.95), pause->tail_s, 1e-6, "%s: %g",
                       role, pause->tail_s);
    ha_repeats_release(&r);
    ha_drill_close(&drill);
}

Test(outcomes, pauses_are_those_of_repeated_traces)
{
    static const struct {
        const char *file, *role;
        int kind;
        bool is_failover;
    } cases[] = {{GUIDE, "etcd leader", API, true},
                 {GUIDE, "syncer leader", CONTROL, true},
                 {DESIGNS "embedded-etcd.yaml", "etcd leader", API, true},
                 {KUBEADM, "controller-manager leader", CONTROL, true},
                 {DESIGNS "single-replica.yaml", "API replica", API, false},
                 {DESIGNS "single-replica.yaml", "CoreDNS pod", DNS, false},
                 {"configs/applications/zookeeper.yaml", "zk leader", API, true}};

    for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
        const struct ha_figure pause = measure(cases[i].file, NULL).of[cases[i].kind];

        cr_expect_eq(pause.is_failover, cases[i].is_failover, "case %zu", i);
        expect_as_traced(&pause, cases[i].role);
    }
}

static double recorded(const char *file, const char *column, const char *const *rows,
                       double p)
{
    struct samples s = samples_read(file, column, rows);

    samples_sort(s.n, s.value);

    const double value = s.value[(size_t)(p * (double)s.n)];

    samples_release(&s);
    return value;
}

/* The 95th percentile of a hundred elections rests on five, so it gets more room. */
Test(outcomes, the_api_pauses_as_long_as_real_etcd_elects)
{
    static const struct {
        const char *set, *rows[4];
    } cases[] = {{NULL, {"members=3", "election_ms=1000", "prevote=on"}},
                 {TIMERS(50, 500), {"members=3", "election_ms=500"}},
                 {TIMERS(250, 2500), {"members=3", "election_ms=2500"}},
                 {TIMERS(100, 1000) "," ETCD "highAvailability.replicas=5",
                  {"members=5", "election_ms=1000"}}};
    const char *file = "tests/data/timing/etcd_leader_kill.csv";

    for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
        const struct ha_figure o = measure(GUIDE, cases[i].set).of[API];
        const double median_s = recorded(file, "write_ok_ms", cases[i].rows, 0.5) / 1e3;
        const double p95_s = recorded(file, "write_ok_ms", cases[i].rows, 0.95) / 1e3;

        cr_expect_float_eq(o.typical_s, median_s, 0.1 * median_s, "%g against %g",
                           o.typical_s, median_s);
        cr_expect_float_eq(o.tail_s, p95_s, 0.25 * p95_s, "%g against %g", o.tail_s,
                           p95_s);
    }
}

/* The recordings end when the lease is taken. The new leader then starts its
 * controllers, which takes up to ten seconds. */
Test(outcomes, syncing_pauses_as_long_as_client_go_takes_over)
{
    static const struct {
        const char *set, *rows[2];
    } cases[] = {{NULL, {"set=crash_60_n3"}},
                 {HA "replicas=2", {"set=crash_60_n2"}},
                 {HA "replicas=5", {"set=crash_60_n5"}},
                 {HA "replicas=2," HA "leaseDuration=15," HA "renewDeadline=10," HA
                     "retryPeriod=2",
                  {"set=crash_15_n2"}}};
    const char *file = "tests/data/timing/lease_failover.csv";

    for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
        const struct ha_figure o = measure(GUIDE, cases[i].set).of[CONTROL];
        const double median_s = recorded(file, "new_leader_s", cases[i].rows, 0.5);
        const double p95_s = recorded(file, "new_leader_s", cases[i].rows, 0.95);

        cr_expect_float_eq(o.typical_s, median_s + 5, 5, "%g against %g", o.typical_s,
                           median_s);
        cr_expect_float_eq(o.tail_s, p95_s + 5, 10, "%g against %g", o.tail_s, p95_s);
    }
}

/* In the recordings, the API server survives. So it does here: the guide's pods have
 * nodes of their own, and kubeadm's virtual address is not on the node of etcd's
 * leader. The recorded client wrote five times a second. */
Test(outcomes, a_client_sees_what_that_of_a_real_api_server_saw)
{
    static const struct {
        const char *file, *set, *role, *rows[3];
    } cases[] = {{KUBEADM, NULL, "etcd leader", {"route=local", "lost=leader"}},
                 {KUBEADM,
                  "etcd.placement=external",
                  "etcd leader",
                  {"route=list", "lost=leader"}},
                 {GUIDE, NULL, "etcd leader", {"route=service", "lost=leader"}},
                 {KUBEADM,
                  "etcd.placement=external",
                  "etcd follower",
                  {"route=list", "lost=follower"}},
                 {GUIDE, NULL, "etcd follower", {"route=service", "lost=follower"}}};
    const struct ha_measure measures[] = {
        {.kind = HA_MEASURE_SERVICE, .service = HA_SERVICE_API_WRITE},
        {.kind = HA_MEASURE_FAILED, .service = HA_SERVICE_API_WRITE}};
    const char *file = "tests/data/timing/apiserver_member_loss.csv";
    const sig_atomic_t stop = 0;

    for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
        struct ha_drill_plan plan = {
            1, {{.order = HA_FM_HOST_FAIL, .for_s = -1}}, HA_DRILL_WATCH_S};
        struct ha_drill drill;
        struct ha_repeats r;
        struct ha_suggest near;

        (void)measure(cases[i].file, cases[i].set);
        cr_assert(ha_outcome_open_drill(&drill, &target));
        cr_assert(ha_drill_find(&drill, HA_KIND_NODE, cases[i].role,
                                &plan.step[0].target, &near));
        ha_repeats_play(&drill, &plan, 2, measures, 1, 100, &stop, &r);

        const double answer = ha_repeats_quantile(&r, 0, 0.5) /
                              recorded(file, "first_answer_s", cases[i].rows, 0.5);
        const double failed = 5 * ha_repeats_quantile(&r, 1, 0.5) /
                              recorded(file, "failed_writes", cases[i].rows, 0.5);

        if (plan.step[0].target.role.task == HA_TASK_LEADER) {
            cr_expect(answer > 0.5 && answer < 2, "case %zu: factor %g", i, answer);
        } else { /* the very next write was answered */
            cr_expect_eq(answer, 0, "case %zu", i);
        }
        cr_expect(failed > 0.5 && failed < 2, "case %zu: factor %g", i, failed);
        ha_repeats_release(&r);
        ha_drill_close(&drill);
    }
}

/* One of n endpoints is dead until its node is NotReady, after 40 to 55 s, or until a
 * health check or a connection's timeout notices it. */
Test(outcomes, requests_fail_until_nothing_leads_to_the_dead_node)
{
    static const struct {
        const char *file, *set;
        int kind;
        double share, least_s, most_s;
    } cases[] = {
        {GUIDE, NULL, API, 1.0 / 3, 45, 52},
        {GUIDE, NULL, DNS, 1.0 / 2, 45, 52},
        {GUIDE, NULL, CONTROL, 0, 0, 0},
        {DESIGNS "embedded-etcd.yaml", HA "replicas=5", API, 1.0 / 5, 45, 52},
        {DESIGNS "single-replica.yaml", NULL, API, 0, 0, 0},
        {KUBEADM, NULL, API, 0, 0, 0}, /* a virtual address leads to one server */
        {KUBEADM, "etcd.placement=external,etcd.members=5", API, 1.0 / 5, 10, 12},
        {KUBEADM, "loadBalancer.kind=cloud,loadBalancer.healthCheck=130s", API, 1.0 / 3,
         65, 135},
        {"configs/applications/web.yaml", NULL, API, 1.0 / 3, 45, 52}};

    for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
        const struct ha_partial_failure p =
            measure(cases[i].file, cases[i].set).of[cases[i].kind].partial;

        cr_expect_float_eq(p.largest_share, cases[i].share, 1e-9, "case %zu: %g", i,
                           p.largest_share);
        cr_expect(cases[i].least_s <= p.median_s && p.median_s <= cases[i].most_s,
                  "case %zu: %g s", i, p.median_s);
    }
}

Test(outcomes, a_partial_failure_breaks_no_tie)
{
    const struct ha_outcomes three = measure(DESIGNS "embedded-etcd.yaml", NULL);
    const struct ha_outcomes seven =
        measure(DESIGNS "embedded-etcd.yaml", HA "replicas=7");

    cr_expect_gt(three.of[API].partial.largest_share,
                 2 * seven.of[API].partial.largest_share);
    cr_expect_eq(ha_outcomes_first_difference(&three, &seven), HA_N_OUTCOMES);
}

/* Each survivor waits for one to two timeouts, so the first of two for about 1.3. */
Test(outcomes, the_election_shows_behind_a_slower_address)
{
    const struct ha_outcomes fast = measure(KUBEADM, NULL);
    const struct ha_outcomes slow = measure(KUBEADM, "etcd.electionTimeout=4s");

    cr_expect_float_eq(slow.of[ELECTION].typical_s, 1.3 * 4, 0.5);
    cr_expect_eq(ha_outcomes_first_difference(&fast, &slow), HA_OUTCOME_ELECTION);
    cr_expect(ha_has_own_election(&fast));
}

Test(outcomes, nobody_is_elected_without_a_quorum)
{
    cr_expect(!measure(KUBEADM, "nodes=2").of[ELECTION].is_known);
    cr_expect(!measure(DESIGNS "single-replica.yaml", NULL).of[ELECTION].is_known);
    cr_expect(!measure(DESIGNS "external-etcd.yaml", "host.externalEtcd.members=1")
                   .of[ELECTION]
                   .is_known);
}

Test(outcomes, an_outside_system_has_its_own_pause)
{
    const struct ha_figure three = measure(DESIGNS "external-etcd.yaml", NULL).of[API];
    const struct ha_figure one =
        measure(DESIGNS "external-etcd.yaml", "host.externalEtcd.members=1").of[API];

    cr_expect(three.is_failover && three.typical_s > 1 && three.typical_s < 2);
    cr_expect(!one.is_failover && one.typical_s > 60 && one.seed == 0);
}

Test(outcomes, a_restore_loses_half_of_the_time_between_backups)
{
    const struct ha_outcomes o = measure(GUIDE, "catalog.backup.interval=1h");

    cr_expect_str_eq(KEPT(ha_outcome_text(&o, HA_OUTCOME_RESTORE_LOSS)).s, "30 min");
    cr_expect_eq(o.of[RESTORE].tail_s, 3600);
}

Test(outcomes, stateless_replicas_have_no_failover_and_nothing_of_a_control_plane)
{
    const struct ha_outcomes o = measure("configs/applications/web.yaml", NULL);

    cr_expect(o.of[API].is_known && !o.of[API].is_failover);
    for (int kind = CONTROL; kind <= ELECTION; kind++) {
        cr_expect(!o.of[kind].is_known);
    }
}

Test(outcomes, neither_noise_nor_a_small_difference_counts)
{
    const struct ha_figure slow = {true, 76, .low_s = 73, .high_s = 79};
    const struct ha_figure fast = {true, 21, .low_s = 20, .high_s = 22};
    const struct ha_figure near = {true, 68, .low_s = 67, .high_s = 69};
    const struct ha_figure noisy = {true, 21, .low_s = 1, .high_s = 300};

    cr_expect(ha_outcome_is_better(&fast, &slow));
    cr_expect(!ha_outcome_is_better(&slow, &fast));
    cr_expect(!ha_outcome_is_better(&near, &slow));
    cr_expect(!ha_outcome_is_better(&noisy, &slow));
    cr_expect(!ha_outcome_is_better(&(struct ha_figure){.is_known = false}, &slow));
}
