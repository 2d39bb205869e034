/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * kube-controller-manager's lease inside the tenant (15/10/2 s).
 *
 * The lease has two effects. If the store stalls for 10 to 12 s, the active
 * controller-manager loses its lease and exits, and the whole container with it: one
 * API replica, and with embedded etcd one member, even if there is only one replica.
 * And while nobody holds the lease, the tenant's Deployments are not reconciled, so a
 * lost CoreDNS pod is not replaced.
 *
 * The phases are those of the syncer's lease (CUT, DOOMED, exit), with the tenant's
 * store in place of the host's API. The identity has a random part, so a restarted
 * process waits like any other candidate.
 *
 * One timer stands for all candidates: the distribution of their minimum, by the
 * number of live candidates. There is one distribution after a crash of the holder,
 * one after a stall (some candidates had not read the last renewal), and one for
 * candidates that have just started. This is exact as long as no candidate fails:
 * they are alike, so it does not matter who is first. If one fails while the timer
 * runs, the distribution for one candidate more stays in use (the lease is then taken
 * a second or two too early, once in thousands of years). If the last one fails, the
 * timer stops.
 *
 * On a control plane without syncer (not a vCluster) this lease decides whether the
 * control loop works, and a takeover can fail (failover.fail_prob). If the processes
 * are separate pods, a controller-manager that lost its lease exits alone.
 *
 * kube-scheduler has a lease of this kind too, without effect on the services.
 *
 * Sources: loft-sh/vcluster pkg/k8s/k8s.go, issues 2644 and 3343; component-base
 * config/v1alpha1/defaults.go.
 */
#include <math.h>
#include <stdio.h>

#include "models/infra/delay_tables.h"
#include "models/vcluster/tenant.h"
#include "models/workloads/leader.h"
#include "models/workloads/lease.h"
#include "models/workloads/quorum.h"
#include "models/workloads/slow_fsync.h"

#define TABLE_SAMPLES 8192u
#define TABLE_CELLS   512u
#define TABLE_SEED    0x6b636d6c65617365u

enum timer {
    KCM,       /* next phase of the lease */
    SLOW_FSYNC /* a write of a store with one member took longer than the lease */
};

/* Indexes of distributions and choices. */
struct kcm_plan {
    uint32_t last_try, give_up, waits;
    uint32_t *crash;     /* [candidates]: the holder ended, the store works */
    uint32_t *stall;     /* [candidates]: after a stall of the store */
    uint32_t slow_fsync; /* HA_NO_DIST: never */
    uint32_t holder_choice, takeover_choice;
};

/* ---- the plan ---- */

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

static uint32_t plan_slow_fsync(const struct ha_world_plan *plan,
                                struct ha_program_plan *p, struct ha_builder *b)
{
    if (p->store == NULL || p->store->n_pods > 1 || !plan->has_leases) {
        return HA_NO_DIST;
    }
    const struct ha_etcd_timing t = ha_raft_timing(plan->design, p->store->program);
    const double exits = SIM_YEAR_S * ha_slow_fsync_exits_per_s(&t);
    const double merged = fmax(1.0, exits / HA_MOST_SLOW_PER_YEAR);

    if (exits < HA_LEAST_SLOW_PER_YEAR) {
        return HA_NO_DIST;
    }
    ha_program_add_timer(p, b, SLOW_FSYNC, SIM_OTHER, "slow_fsync");
    return ha_build_dist(b, sim_dist_exponential(merged * SIM_YEAR_S / exits));
}

static void make_plan(const struct ha_world_plan *plan, struct ha_program_plan *p,
                      struct ha_builder *b)
{
    const struct ha_program *program = p->program;
    struct kcm_plan *out = sim_arena_calloc(b->arena, 1, sizeof(*out));
    struct ha_lease_dists dists;

    ha_lease_dists_make(b->arena, &program->lease, &dists);
    out->last_try = ha_build_dist(b, dists.last_try);
    out->give_up = ha_build_dist(b, dists.give_up);
    out->waits = ha_build_dist(b, dists.waits);
    out->crash = sim_arena_calloc(b->arena, p->n_pods + 1, sizeof(*out->crash));
    out->stall = sim_arena_calloc(b->arena, p->n_pods + 1, sizeof(*out->stall));
    for (uint32_t n = 1; n <= p->n_pods; n++) {
        out->crash[n] = tabulate_kcm(b, &program->lease, n, false);
        out->stall[n] = tabulate_kcm(b, &program->lease, n, true);
    }
    out->slow_fsync = plan_slow_fsync(plan, p, b);
    out->holder_choice = ha_build_choice(b, "%s/kcm_holder", program->stream);
    if (!plan->design->vcluster.has_syncer) {
        out->takeover_choice = ha_build_choice(b, "%s/takeover", program->stream);
    }
    ha_program_add_timer(p, b, KCM, SIM_OTHER, "kcm");
    p->leader_title = "controller-manager lease";
    p->constants = out;
}

/* ---- the lease ---- */

static const struct kcm_plan *plan_of(const struct ha_world *v)
{
    return v->p->constants;
}

static bool has_syncer(const struct ha_world *v)
{
    return ha_vc_plan(v)->syncer != NULL;
}

static void start(struct ha_world *v)
{
    ha_lease_row(v)->holder = (uint16_t)v->p->first;
}

static bool can_write(const struct ha_world *v, uint32_t pod)
{
    return ha_process_is_up(v, pod) && ha_store_is_usable(v, pod);
}

static uint32_t kcm_slot(const struct ha_world *v)
{
    return v->p->slot[KCM];
}

static uint32_t count_candidates(const struct ha_world *v)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < v->p->n_pods; i++) {
        n += can_write(v, v->p->first + i);
    }
    return n;
}

bool ha_kcm_works(const struct ha_world *v)
{
    if (!v->plan->has_leases) {
        return count_candidates(v) > 0;
    }
    return ha_lease_row(v)->phase == HA_LEASE_HELD &&
           ha_lease_row(v)->holder != HA_NO_POD &&
           can_write(v, ha_lease_row(v)->holder) &&
           (has_syncer(v) || !ha_leader_hangs(v, ha_lease_row(v)->holder));
}

static void open_lease(struct ha_world *v, bool is_stalled)
{
    uint32_t n = count_candidates(v);

    if (ha_world_notes(v)->leader_cause == 0 && ha_lease_row(v)->holder != HA_NO_POD) {
        ha_world_notes(v)->leader_cause =
            (uint8_t)(ha_blame_pod_cause(v, ha_lease_row(v)->holder) + 1);
    }

    ha_lease_row(v)->phase = HA_LEASE_OPEN;
    ha_lease_row(v)->is_unread = is_stalled;
    ha_lease_row(v)->holder = HA_NO_POD;
    sim_disarm(v->run, kcm_slot(v));
    if (n > 0 && !is_stalled) {
        sim_arm(v->run, kcm_slot(v), plan_of(v)->crash[n]);
    }
}

static void reconcile_open(struct ha_world *v)
{
    uint32_t n = count_candidates(v);

    if (n == 0) {
        sim_disarm(v->run, kcm_slot(v));
    } else if (!sim_is_armed(v->run, kcm_slot(v))) {
        sim_arm(v->run, kcm_slot(v),
                ha_lease_row(v)->is_unread ? plan_of(v)->stall[n] : plan_of(v)->waits);
    }
}

/* Where the store has one member, a slow disk ends the holder from time to time. */
static void reconcile_slow_fsync(struct ha_world *v)
{
    uint32_t pod = ha_lease_row(v)->holder;

    if (plan_of(v)->slow_fsync != HA_NO_DIST) {
        ha_arm_while(v->run, v->p->slot[SLOW_FSYNC],
                     ha_lease_row(v)->phase == HA_LEASE_HELD && pod != HA_NO_POD &&
                         can_write(v, pod),
                     plan_of(v)->slow_fsync);
    }
}

/* One write took longer than the lease: the holder exits. */
static void lose_lease(struct ha_world *v, struct ha_kube *k)
{
    uint32_t pod = ha_lease_row(v)->holder;

    open_lease(v, true);
    ha_kube_kill_container(k, pod, HA_FM_VOLUME_STALL);
}

static void reconcile(struct ha_world *v, struct ha_kube *k)
{
    uint32_t pod = ha_lease_row(v)->holder;
    bool runs = pod != HA_NO_POD && ha_process_is_up(v, pod);

    (void)k;
    if (!v->plan->has_leases) {
        return;
    }
    if (ha_lease_row(v)->phase != HA_LEASE_OPEN && !runs) {
        open_lease(v, ha_lease_row(v)->phase != HA_LEASE_HELD);
    }
    switch ((enum ha_lease_phase)ha_lease_row(v)->phase) {
    case HA_LEASE_HELD:
        if (!can_write(v, pod)) {
            ha_lease_row(v)->phase = HA_LEASE_CUT;
            sim_arm(v->run, kcm_slot(v), plan_of(v)->last_try);
        }
        break;
    case HA_LEASE_CUT:
        if (can_write(v, pod)) {
            ha_lease_row(v)->phase = HA_LEASE_HELD;
            sim_disarm(v->run, kcm_slot(v));
        }
        break;
    case HA_LEASE_OPEN:
        reconcile_open(v);
        break;
    case HA_LEASE_DOOMED:
    case HA_LEASE_EXPIRING:
        break;
    }
    reconcile_slow_fsync(v);
}

static void take_over(struct ha_world *v, struct ha_kube *k)
{
    uint32_t first = v->p->first;
    uint32_t n = v->p->n_pods;
    uint32_t live = count_candidates(v);
    uint32_t wanted = 0;

    if (live == 0) {
        return;
    }
    if (live > 1) {
        wanted = sim_choose(v->run, plan_of(v)->holder_choice, live, NULL);
    }
    for (uint32_t i = 0; i < n; i++) {
        if (can_write(v, first + i) && wanted-- == 0) {
            ha_lease_row(v)->holder = (uint16_t)(first + i);
            break;
        }
    }
    ha_lease_row(v)->phase = HA_LEASE_HELD;
    ha_lease_row(v)->is_unread = 0;
    if (has_syncer(v) || !ha_leader_takeover_fails(v, k, plan_of(v)->takeover_choice,
                                                   ha_lease_row(v)->holder)) {
        ha_world_notes(v)->leader_cause = 0;
    }
}

static void step(struct ha_world *v, struct ha_kube *k)
{
    uint32_t pod = ha_lease_row(v)->holder;

    switch ((enum ha_lease_phase)ha_lease_row(v)->phase) {
    case HA_LEASE_CUT:
        ha_lease_row(v)->phase = HA_LEASE_DOOMED;
        sim_arm(v->run, kcm_slot(v), plan_of(v)->give_up);
        break;
    case HA_LEASE_DOOMED:
        open_lease(v, true);
        if (has_syncer(v) || ha_vc_plan(v)->store->is_in_replica) {
            ha_kube_kill_container(k, pod, ha_store_cause(v));
        }
        break;
    case HA_LEASE_OPEN:
        take_over(v, k);
        break;
    case HA_LEASE_HELD:
    case HA_LEASE_EXPIRING:
        break;
    }
}

static void fire(struct ha_world *v, struct ha_kube *k, uint32_t timer, uint32_t pod)
{
    (void)pod;
    if (timer == SLOW_FSYNC) {
        lose_lease(v, k);
    } else {
        step(v, k);
    }
}

/* ---- questions ---- */

static bool is_up(const struct ha_world *v, double *bad)
{
    *bad = 0.0;
    return ha_kcm_works(v) && v->pod[ha_lease_row(v)->holder].is_reachable;
}

static void blame(const struct ha_world *v, struct ha_shares *s)
{
    const uint8_t host = ha_infra_host_api_cause(&v->k->infra);

    if (!ha_infra_host_api_is_up(&v->k->infra) && host != SIM_NO_CAUSE) {
        ha_blame_add(s, host, 1.0);
    } else if (ha_world_notes(v)->leader_cause != 0) {
        ha_blame_add(s, ha_blame_noted(ha_world_notes(v)->leader_cause), 1.0);
    } else {
        ha_behaviour_replicas.blame(v, s);
    }
}

static bool is_calm(const struct ha_world *v)
{
    return ha_lease_row(v)->phase == HA_LEASE_HELD;
}

static bool is_vacant(const struct ha_world *v)
{
    return !is_calm(v) && ha_process_any_serves(v);
}

/* A vCluster has one process for all components, so a lost lease restarts them. */
static int explain(const struct ha_world *v, uint32_t timer, uint32_t pod, char *text,
                   size_t size)
{
    (void)pod;
    if (timer == SLOW_FSYNC) {
        return snprintf(text, size,
                        "the controller-manager exits: a write was too slow");
    }
    if (ha_lease_row(v)->phase == HA_LEASE_OPEN) {
        return snprintf(text, size,
                        "the leading controller-manager loses its lease and exits%s",
                        has_syncer(v) ? ", and its container with it" : "");
    }
    return ha_leader_explain_phase(v, text, size);
}

static bool is_detail(const struct ha_world *v, uint32_t timer)
{
    return timer == KCM && ha_lease_row(v)->phase != HA_LEASE_OPEN;
}

const struct ha_behaviour ha_kcm_behaviour = {
    .row_bytes = sizeof(struct ha_lease_row),
    .plan = make_plan,
    .start = start,
    .reconcile = reconcile,
    .fire = fire,
    .is_up = is_up,
    .blame = blame,
    .is_calm = is_calm,
    .leader = ha_leader_holder,
    .is_vacant = is_vacant,
    .explain = explain,
    .is_detail = is_detail,
};
