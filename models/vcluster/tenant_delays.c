/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Distributions of the tenant control plane: the duration of process starts,
 * elections, lease takeovers and work by people.
 *
 * If a source gives bounds, the distribution is uniform between them. If the
 * catalogue has a row, that row is used. Elections and leases are tabulated from
 * their samplers. Numbers without a source are named below, with the reason for the
 * choice.
 */
#include "models/vcluster/host/evictions.h"
#include "models/vcluster/host/memory_limit.h"
#include "models/vcluster/tenant_delays.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "models/design/etcd_flags.h"
#include "models/infra/delay_tables.h"
#include "models/infra/people.h"
#include "models/vcluster/slow_fsync.h"
#include "sim/check.h"

/* A start without a store ends after five minutes: loft-sh/vcluster pkg/k8s/k8s.go
 * (wait for readyz). */
#define STORE_LIMIT_S 300.0
/* etcd's startup probe: 10 s + 24 x 10 s (chart/templates/etcd-statefulset.yaml). */
#define ETCD_STARTUP_S 250.0
/* A probe that times out takes 3 s instead of 2: up to 1.5 times as long. */
#define PROBE_STRETCH 1.5
/* kube-apiserver's etcd client: keepalive every 30 s, 10 s to answer. The time since
 * the last ping is unknown (factory/etcd3.go). */
#define STICKY_MIN_S 10.0
#define STICKY_MAX_S 40.0
/* Start of the controllers with warm caches: a few seconds (an estimate, no source). */
#define CONTROLLERS_MIN_S 2.0
#define CONTROLLERS_MAX_S 8.0
/* One to three container restarts of about 30 s, then a learner's catch-up of about
 * a minute (vCluster documentation, embedded etcd). */
#define REFILL_MIN_S (30.0 + 60.0)
#define REFILL_MAX_S (90.0 + 60.0)

#define FALLBACK_SIGMA 0.7 /* of durations that the catalogue does not have */

/* Leaders lost to a slow disk: a rate below the least never matters. Above the most,
 * several losses are simulated as one outage of their total duration. */
#define LEAST_LOSSES_PER_YEAR 0.01
#define MOST_LOSSES_PER_YEAR  10000.0

#define TABLE_SAMPLES 8192u
#define TABLE_CELLS   512u
#define TABLE_SEED    0x6b636d6c65617365u

/* ---- etcd timing from values and catalogue ---- */

static double milliseconds(const char *text, double fallback_s)
{
    char *end = NULL;
    double ms = text == NULL ? 0.0 : strtod(text, &end);

    return text != NULL && *end == '\0' && ms > 0.0 ? ms * 1e-3 : fallback_s;
}

struct ha_etcd_timing ha_raft_timing(const struct ha_design *design)
{
    const struct ha_catalog *c = &design->catalog;
    const struct ha_param_value *p50 = &c->value[HA_PARAM_FSYNC_P50];
    const struct ha_param_value *p99 = &c->value[HA_PARAM_FSYNC_P99];
    const struct ha_param_value *rtt =
        &c->value[design->host.n_zones > 1 ? HA_PARAM_NET_RTT_INTER_ZONE
                                           : HA_PARAM_NET_RTT_INTRA_ZONE];
    struct ha_etcd_timing t = ha_etcd_timing_default();
    const char *prevote = ha_etcd_flag(design, "pre-vote");

    t.heartbeat_s =
        milliseconds(ha_etcd_flag(design, "heartbeat-interval"), t.heartbeat_s);
    t.election_s = milliseconds(ha_etcd_flag(design, "election-timeout"), t.election_s);
    if (t.election_s < 5.0 * t.heartbeat_s) {
        t.election_s = 5.0 * t.heartbeat_s; /* etcd refuses less: embed/config.go */
    }
    t.prevote = prevote == NULL || strcmp(prevote, "false") != 0;
    if (p50->is_set && p99->is_set && p99->mid > p50->mid && p50->mid > 0.0) {
        t.fsync.median_s = p50->mid * 1e-3;
        t.fsync.sigma = log(p99->mid / p50->mid) / 2.3263478740408408;
    }
    if (rtt->is_set && rtt->mid > 0.0) {
        t.network.median_s = rtt->mid * 1e-3 / 2.0;
        t.network.sigma = 0.4; /* catalogue: lognormal s = 0.4 */
    }
    return t;
}

static void make_raft_dists(struct ha_vc_plan *plan, struct ha_builder *b)
{
    struct ha_etcd_timing t = ha_raft_timing(plan->design);
    uint32_t n = plan->n_members;
    struct ha_election_case regained = {
        .members = n, .waiting = plan->quorum - 1, .newcomers = 1};

    if (n == 1) { /* until its client port answers: tests/data/timing/README.md */
        t.boot_min_s = 0.020;
        t.boot_max_s = 0.040;
    }
    plan->has_prevote = t.prevote;
    plan->dist.step_down = ha_build_dist(b, ha_election_step_down_dist(&t));
    plan->dist.regained = ha_build_dist(b, ha_election_dist(b->arena, &t, &regained));
    plan->dist.lost = sim_arena_calloc(b->arena, n + 1, sizeof(*plan->dist.lost));
    for (uint32_t up = plan->quorum; up < n; up++) {
        struct ha_election_case lost = {.members = n, .survivors = up};

        plan->dist.lost[up] = ha_build_dist(b, ha_election_dist(b->arena, &t, &lost));
    }
    if (!t.prevote && n > 1) {
        struct ha_election_case back = {
            .members = n, .survivors = n - 2, .waiting = 1, .deposed = 1};

        plan->dist.deposed = ha_build_dist(b, ha_election_dist(b->arena, &t, &back));
    }
}

/* A slow disk ends leaderships; where the store has one member, it ends the process of
 * the controller-manager. */
static void make_slow_fsync_dists(struct ha_vc_plan *plan, struct ha_builder *b)
{
    struct ha_etcd_timing t = ha_raft_timing(plan->design);
    bool is_alone = plan->n_members < 2;
    bool is_here = ha_store_members(&plan->design->vcluster) > 0 && plan->has_leases;
    double losses =
        SIM_YEAR_S * (is_alone ? is_here * ha_slow_fsync_exits_per_s(&t)
                               : ha_slow_fsync_losses_per_s(&t, plan->n_members));
    double merged = fmax(1.0, losses / MOST_LOSSES_PER_YEAR);

    plan->dist.slow_fsync = HA_NO_DIST;
    plan->dist.slow_gap = HA_NO_DIST;
    if (losses < LEAST_LOSSES_PER_YEAR) {
        return;
    }
    plan->dist.slow_fsync =
        ha_build_dist(b, sim_dist_exponential(merged * SIM_YEAR_S / losses));
    if (merged > 1.0 && !is_alone) {
        double one_s = b->dist[plan->dist.lost[plan->n_members - 1]].mean_s;

        plan->dist.slow_gap = ha_build_dist(b, sim_dist_deterministic(merged * one_s));
    }
}

/* ---- leases ---- */

static void make_lease_dists(struct ha_vc_plan *plan, struct ha_builder *b)
{
    struct ha_lease_dists dists;
    struct ha_vc_dists *l = &plan->dist;
    uint32_t side = plan->n_cp + 1;

    ha_lease_dists_make(b->arena, &plan->design->vcluster.lease, &dists);
    l->lease_expiry = ha_build_dist(b, dists.expiry);
    l->lease_takeover = ha_build_dist(b, dists.takeover);
    l->lease_last_try = ha_build_dist(b, dists.last_try);
    l->lease_give_up = ha_build_dist(b, dists.give_up);
    l->lease_expiry_after = ha_build_dist(b, dists.expiry_after);
    l->lease_looks = ha_build_dist(b, dists.looks);
    l->lease_looks_and_waits = ha_build_dist(b, dists.looks_and_waits);
    l->lease_waits = ha_build_dist(b, dists.waits);
    plan->read_p =
        sim_arena_calloc(b->arena, (size_t)side * side, sizeof(*plan->read_p));
    for (uint32_t asked = 0; asked < side; asked++) {
        for (uint32_t read = 0; read <= asked; read++) {
            plan->read_p[asked * side + read] = ha_lease_read_p(read, asked);
        }
    }
}

/* Candidates for the lease of kube-controller-manager: n of them, after a crash of the
 * holder, or after a stall of the store that lasted longer than the lease (counted from
 * the end of the stall). */
struct candidates {
    const struct ha_lease_times *times;
    uint32_t n;
    bool is_stall;
};

/* Time until the first candidate leads. */
static double sample_kcm(const void *context, const struct ha_uniforms *u)
{
    const struct candidates *c = context;
    const struct ha_lease_times *t = c->times;
    double age = ha_lease_sample_age(t, u);
    double first = HUGE_VAL;

    if (!c->is_stall) {
        return ha_lease_sample_crash(t, c->n, age, u);
    }
    for (uint32_t i = 0; i < c->n; i++) {
        bool had_read = ha_lease_sample_look(t, u) <= age;
        double at = ha_lease_sample_look(t, u);

        at += had_read ? 0.0 : ha_lease_sample_wait(t, u);
        first = at < first ? at : first;
    }
    return first;
}

static uint32_t tabulate_kcm(struct ha_builder *b, const struct ha_lease_times *t,
                             uint32_t n, bool is_stall)
{
    const struct candidates candidates = {.times = t, .n = n, .is_stall = is_stall};
    const double parameter[] = {t->duration_s, t->renew_deadline_s, t->retry_period_s};

    return ha_build_dist(
        b, ha_delay_sampled(b->arena, &(struct ha_delay_sampler){
                                          .seed = TABLE_SEED + 2 * n + is_stall,
                                          .n_samples = TABLE_SAMPLES,
                                          .cells = TABLE_CELLS,
                                          .n_parameters = 3,
                                          .parameter = parameter,
                                          .sample = sample_kcm,
                                          .context = &candidates}));
}

static void make_kcm_dists(struct ha_vc_plan *plan, struct ha_builder *b)
{
    struct ha_lease_times t = ha_lease_times_upstream();
    struct ha_lease_dists dists;
    struct ha_vc_dists *l = &plan->dist;

    ha_lease_dists_make(b->arena, &t, &dists);
    l->kcm_last_try = ha_build_dist(b, dists.last_try);
    l->kcm_give_up = ha_build_dist(b, dists.give_up);
    l->kcm_waits = ha_build_dist(b, dists.waits);
    l->kcm_crash = sim_arena_calloc(b->arena, plan->n_cp + 1, sizeof(uint32_t));
    l->kcm_stall = sim_arena_calloc(b->arena, plan->n_cp + 1, sizeof(uint32_t));
    for (uint32_t n = 1; n <= plan->n_cp; n++) {
        l->kcm_crash[n] = tabulate_kcm(b, &t, n, false);
        l->kcm_stall[n] = tabulate_kcm(b, &t, n, true);
    }
}

/* ---- processes ---- */

static struct sim_dist duration(const struct ha_design *design, enum ha_param row,
                                double fallback_s)
{
    struct sim_dist dist;

    if (!ha_catalog_duration(&design->catalog, row, &dist)) {
        dist = sim_dist_lognormal_median(fallback_s, FALLBACK_SIGMA);
    }
    return dist;
}

/* The distribution of a catalogue row, or a lognormal one with median fallback_s. */
static uint32_t add_row(const struct ha_vc_plan *plan, struct ha_builder *b,
                        enum ha_param row, double fallback_s)
{
    uint32_t dist = ha_build_dist(b, duration(plan->design, row, fallback_s));

    if (plan->design->catalog.value[row].is_set) {
        ha_build_scales(b, dist, row, 1);
    }
    return dist;
}

void ha_vc_dists_make(struct ha_vc_plan *plan, struct ha_builder *b)
{
    const struct ha_design *design = plan->design;
    double act_s = design->vcluster.liveness_act_s;
    struct ha_vc_dists *l = &plan->dist;

    l->start_cp = add_row(plan, b, HA_PARAM_POD_RESTART, 25.0);
    l->start_etcd = add_row(plan, b, HA_PARAM_ETCD_RESTART, 10.0);
    l->start_dns = ha_build_dist(b, sim_dist_uniform(1.0, 3.0));
    l->store_limit = ha_build_dist(b, sim_dist_deterministic(STORE_LIMIT_S));
    l->liveness = ha_build_dist(b, sim_dist_uniform(act_s, PROBE_STRETCH * act_s));
    l->startup_etcd = ha_build_dist(b, sim_dist_deterministic(ETCD_STARTUP_S));
    l->sticky = ha_build_dist(b, sim_dist_uniform(STICKY_MIN_S, STICKY_MAX_S));
    l->controllers =
        ha_build_dist(b, sim_dist_uniform(CONTROLLERS_MIN_S, CONTROLLERS_MAX_S));
    l->refill = ha_build_dist(b, sim_dist_uniform(REFILL_MIN_S, REFILL_MAX_S));
    l->operator_refill =
        ha_build_dist(b, ha_people_delay(b->arena, &plan->design->catalog));
    l->restore = add_row(plan, b, HA_PARAM_RESTORE_EVENT_DURATION, 5400.0);
    if (plan->store->is_raft) {
        make_raft_dists(plan, b);
    }
    make_slow_fsync_dists(plan, b);
    if (plan->has_lease) {
        make_lease_dists(plan, b);
    }
    make_kcm_dists(plan, b);
}

void ha_vc_fill_workload(struct ha_kube_workload_spec *spec,
                         const struct ha_design *design)
{
    spec->kills_per_year = ha_oom_kills_per_year(spec->workload);
    spec->pressure_p = ha_pressure_p(spec->workload);
    spec->preempted_share = ha_preempted_share(design, spec->workload);
}

/* ---- slots and choices ---- */

struct slot_kind {
    enum ha_vc_purpose purpose;
    enum sim_class cls;
    const char *name;
    bool is_per_pod;
};

static const struct slot_kind slot_kinds[] = {
    {HA_PURPOSE_APP_UP, SIM_RECOVERY, "app_up", true},
    {HA_PURPOSE_APP_LIMIT, SIM_OTHER, "app_limit", true},
    {HA_PURPOSE_CANDIDATE, SIM_RECOVERY, "candidate", true},
    {HA_PURPOSE_REFILL, SIM_RECOVERY, "refill", true},
    {HA_PURPOSE_STICKY, SIM_RECOVERY, "sticky", true},
    {HA_PURPOSE_ELECTION, SIM_OTHER, "election", false},
    {HA_PURPOSE_SLOW_FSYNC, SIM_OTHER, "slow_fsync", false},
    {HA_PURPOSE_RESTORE, SIM_RECOVERY, "restore", false},
    {HA_PURPOSE_LEASE, SIM_OTHER, "lease", false},
    {HA_PURPOSE_CONTROLLERS, SIM_RECOVERY, "controllers", false},
    {HA_PURPOSE_KCM, SIM_OTHER, "kcm", false},
};

void ha_vc_slots_make(struct ha_vc_plan *plan, struct ha_builder *b,
                      const char *const *pod_name)
{
    for (size_t i = 0; i < sizeof(slot_kinds) / sizeof(slot_kinds[0]); i++) {
        const struct slot_kind *kind = &slot_kinds[i];
        uint32_t n = kind->is_per_pod ? plan->kube.n_pods : 1;

        plan->slot[kind->purpose - HA_PURPOSE_OWNER] = b->n_slots;
        for (uint32_t e = 0; e < n; e++) {
            const char *name = kind->is_per_pod ? pod_name[e] : "tenant";

            (void)ha_build_slot(b, kind->purpose, e, kind->cls, "%s/%s", name,
                                kind->name);
        }
    }
    plan->leader_choice = ha_build_choice(b, "tenant/raft_leader");
    plan->holder_choice = ha_build_choice(b, "tenant/lease_holder");
    plan->read_choice = ha_build_choice(b, "tenant/lease_read");
    plan->kcm_choice = ha_build_choice(b, "tenant/kcm_holder");
    plan->takeover_choice = ha_build_choice(b, "tenant/takeover");
    plan->takeover_fails_p =
        ha_catalog_probability(&plan->design->catalog, HA_PARAM_FAILOVER_FAIL_PROB);
}
