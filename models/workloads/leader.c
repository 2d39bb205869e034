/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The behaviour `leader`: one pod holds a Lease on the host's API and does the work.
 * The syncer of a vCluster is such a program. With one replica there is no lease.
 *
 * Phases of a lease after a failure (distributions: lease.c):
 *
 *   HELD       -> CUT        the holder cannot reach the host's API
 *   CUT        -> DOOMED     its last try to renew fails
 *   DOOMED     -> EXPIRING   R + RD after the last renewal it exits, and with it the
 *                            container, with all its programs
 *   HELD       -> EXPIRING   the holder's process ends
 *   EXPIRING   -> OPEN       LD after the last renewal
 *   OPEN       -> HELD       the first candidate that polls takes the lease
 *
 * A pod whose name is in the lease takes it back at its first try, at any time. This
 * happens after container restarts, and when a StatefulSet creates a pod again under
 * its old name. The replacement of a Deployment's pod has another name and waits. A
 * graceful stop does not release the lease.
 *
 * While the host's API is down, the polls of the candidates fail. If the lease was
 * lost in this outage, a candidate that had not read the last renewal before the
 * outage begins to count LD only after it. (Probability 11/16, drawn when the API is
 * back, with the right dependence between candidates.) The other candidates take over
 * at their next poll.
 *
 * A takeover can fail (failover.fail_prob): the new holder renews the lease, but its
 * controllers do nothing until people restart the container.
 *
 * Approximation: an outage of the API costs nothing to candidates that are already
 * counting and whose time is not yet up when the API is back.
 *
 * Sources: loft-sh/vcluster pkg/leaderelection/leaderelection.go,
 * cmd/vcluster/cmd/start.go; client-go tools/leaderelection.
 */
#include "models/workloads/leader.h"

#include <stdio.h>

#include "models/workloads/lease.h"

/* Start of the controllers with warm caches: a few seconds (an estimate, no source). */
#define CONTROLLERS_MIN_S 2.0
#define CONTROLLERS_MAX_S 8.0

enum timer {
    LEASE,       /* next phase of the lease */
    CONTROLLERS, /* the new holder's controllers run */
    CANDIDATE    /* [pod] takes the expired lease */
};

/* Indexes of distributions (struct ha_lease_dists) and choices. */
struct lease_plan {
    uint32_t expiry, takeover, last_try, give_up, expiry_after;
    uint32_t looks, looks_and_waits, waits, controllers;
    uint32_t read_choice, takeover_choice;
    double *read_p; /* [asked * n_pods + read], see lease.h */
};

static const struct lease_plan *plan_of(const struct ha_world *v)
{
    return v->p->constants;
}

static bool has_lease(const struct ha_world *v)
{
    return v->p->constants != NULL;
}

static void make_plan(const struct ha_world_plan *plan, struct ha_program_plan *p,
                      struct ha_builder *b)
{
    const struct ha_program *program = p->program;
    struct ha_lease_dists dists;

    if (program->workload->replicas < 2 || !plan->has_leases) {
        return;
    }
    struct lease_plan *out = sim_arena_calloc(b->arena, 1, sizeof(*out));

    ha_lease_dists_make(b->arena, &program->lease, &dists);
    out->expiry = ha_build_dist(b, dists.expiry);
    out->takeover = ha_build_dist(b, dists.takeover);
    out->last_try = ha_build_dist(b, dists.last_try);
    out->give_up = ha_build_dist(b, dists.give_up);
    out->expiry_after = ha_build_dist(b, dists.expiry_after);
    out->looks = ha_build_dist(b, dists.looks);
    out->looks_and_waits = ha_build_dist(b, dists.looks_and_waits);
    out->waits = ha_build_dist(b, dists.waits);
    out->controllers =
        ha_build_dist(b, sim_dist_uniform(CONTROLLERS_MIN_S, CONTROLLERS_MAX_S));
    out->read_p =
        sim_arena_calloc(b->arena, (size_t)p->n_pods * p->n_pods, sizeof(*out->read_p));
    for (uint32_t asked = 0; asked < p->n_pods; asked++) {
        for (uint32_t read = 0; read <= asked; read++) {
            out->read_p[asked * p->n_pods + read] = ha_lease_read_p(read, asked);
        }
    }
    out->read_choice = ha_build_choice(b, "%s/lease_read", program->stream);
    out->takeover_choice = ha_build_choice(b, "%s/takeover", program->stream);
    ha_program_add_pod_timers(plan, p, b, CANDIDATE, SIM_RECOVERY, "candidate");
    ha_program_add_timer(p, b, LEASE, SIM_OTHER, "lease");
    ha_program_add_timer(p, b, CONTROLLERS, SIM_RECOVERY, "controllers");
    p->leader_title = sim_arena_printf(b->arena, "%s lease", program->name);
    p->constants = out;
}

/* By symmetry it does not matter which pod leads at first. */
static void start(struct ha_world *v)
{
    *ha_lease_row(v) = (struct ha_lease_row){
        .holder = has_lease(v) ? (uint16_t)v->p->first : HA_NO_POD,
        .phase = HA_LEASE_HELD,
        .has_controllers = 1,
        .api_was_up = 1};
}

static bool host_api_is_up(const struct ha_world *v)
{
    return ha_infra_host_api_is_up(&v->k->infra);
}

/* Leader election in this pod runs, and its calls reach the host's API. */
static bool can_try(const struct ha_world *v, uint32_t pod)
{
    return ha_process_is_up(v, pod) && host_api_is_up(v) && v->pod[pod].is_reachable;
}

/* No later pod will have the name of a Deployment's pod. */
static void removed(struct ha_world *v, uint32_t pod)
{
    if (ha_lease_row(v)->holder == pod && !v->p->program->workload->is_statefulset) {
        ha_lease_row(v)->holder = HA_NO_POD;
    }
}

/* ---- candidates ---- */

static uint32_t candidate_slot(const struct ha_world *v, uint32_t pod)
{
    return ha_pod_timer(v, CANDIDATE, pod);
}

static void disarm_candidates(struct ha_world *v)
{
    for (uint32_t i = 0; i < v->p->n_pods; i++) {
        sim_disarm(v->run, candidate_slot(v, v->p->first + i));
    }
}

/* Arms the candidates that can poll and are not counting yet. */
static void arm_candidates(struct ha_world *v, uint32_t dist)
{
    for (uint32_t i = 0; i < v->p->n_pods; i++) {
        uint32_t pod = v->p->first + i;

        if (can_try(v, pod) && !sim_is_armed(v->run, candidate_slot(v, pod))) {
            sim_arm(v->run, candidate_slot(v, pod), dist);
        }
    }
}

/* The API is back, and the lease was lost during the outage. */
static void arm_after_outage(struct ha_world *v)
{
    uint32_t asked = 0;
    uint32_t read = 0;

    for (uint32_t i = 0; i < v->p->n_pods; i++) {
        uint32_t pod = v->p->first + i;
        uint32_t dist = plan_of(v)->looks;

        if (!can_try(v, pod) || sim_is_armed(v->run, candidate_slot(v, pod))) {
            continue;
        }
        if (ha_lease_row(v)->is_unread) {
            double p = plan_of(v)->read_p[asked * v->p->n_pods + read];
            double weight[2] = {p, 1.0 - p};

            if (sim_choose(v->run, plan_of(v)->read_choice, 2, weight) == 0) {
                read++;
            } else {
                dist = plan_of(v)->looks_and_waits;
            }
            asked++;
        }
        sim_arm(v->run, candidate_slot(v, pod), dist);
    }
    ha_lease_row(v)->is_unread = 0;
}

/* ---- the phases of the lease ---- */

static void enter(struct ha_world *v, enum ha_lease_phase phase, uint32_t dist)
{
    ha_lease_row(v)->phase = (uint8_t)phase;
    sim_arm(v->run, v->p->slot[LEASE], dist);
}

static void hold(struct ha_world *v, uint32_t pod)
{
    ha_lease_row(v)->holder = (uint16_t)pod;
    ha_lease_row(v)->phase = HA_LEASE_HELD;
    ha_lease_row(v)->is_unread = 0;
    ha_world_notes(v)->leader_cause = 0;
    sim_disarm(v->run, v->p->slot[LEASE]);
    disarm_candidates(v);
}

static void lose_controllers(struct ha_world *v)
{
    uint32_t pod = ha_lease_row(v)->holder;

    if (ha_world_notes(v)->leader_cause == 0 && pod != HA_NO_POD) {
        ha_world_notes(v)->leader_cause = (uint8_t)(ha_blame_pod_cause(v, pod) + 1);
    }
    ha_lease_row(v)->has_controllers = 0;
    sim_disarm(v->run, v->p->slot[CONTROLLERS]);
}

static void stopping(struct ha_world *v, uint32_t pod)
{
    if (ha_lease_row(v)->holder == pod) {
        lose_controllers(v);
    }
}

static void reconcile_holder(struct ha_world *v)
{
    uint32_t pod = ha_lease_row(v)->holder;
    bool runs = pod != HA_NO_POD && ha_process_is_up(v, pod);
    bool can = runs && can_try(v, pod);
    bool is_restarted;

    if (!runs && ha_lease_row(v)->phase != HA_LEASE_OPEN) {
        lose_controllers(v);
    }
    is_restarted = can && ha_lease_row(v)->has_controllers == 0;
    switch ((enum ha_lease_phase)ha_lease_row(v)->phase) {
    case HA_LEASE_HELD:
        if (!runs) {
            enter(v, HA_LEASE_EXPIRING, plan_of(v)->expiry);
        } else if (!can) {
            enter(v, HA_LEASE_CUT, plan_of(v)->last_try);
        }
        break;
    case HA_LEASE_CUT:
        if (can) {
            hold(v, pod);
        }
        break;
    case HA_LEASE_DOOMED: /* only a new process with the old name can renew it */
    case HA_LEASE_EXPIRING:
    case HA_LEASE_OPEN:
        if (is_restarted) {
            hold(v, pod);
        }
        break;
    }
}

static void reconcile_candidates(struct ha_world *v)
{
    bool is_up = host_api_is_up(v);
    bool is_back = is_up && ha_lease_row(v)->api_was_up == 0;

    ha_lease_row(v)->api_was_up = is_up;
    if (ha_lease_row(v)->phase != HA_LEASE_OPEN) {
        return; /* nobody counts before the lease has expired */
    }
    for (uint32_t i = 0; i < v->p->n_pods; i++) {
        uint32_t pod = v->p->first + i;

        if (!ha_process_is_up(v, pod)) {
            sim_disarm(v->run, candidate_slot(v, pod));
        }
    }
    if (is_back) {
        arm_after_outage(v);
    }
    arm_candidates(v, plan_of(v)->waits); /* candidates that started meanwhile */
}

static void reconcile(struct ha_world *v, struct ha_kube *k)
{
    uint32_t slot = v->p->slot[CONTROLLERS];

    (void)k;
    if (!has_lease(v)) {
        return;
    }
    reconcile_holder(v);
    reconcile_candidates(v);
    if (ha_lease_row(v)->phase == HA_LEASE_HELD && !ha_lease_row(v)->has_controllers &&
        !sim_is_armed(v->run, slot) && !ha_leader_hangs(v, ha_lease_row(v)->holder)) {
        sim_arm(v->run, slot, plan_of(v)->controllers);
    }
}

/* The last try has failed and the deadline has passed: the holder exits. */
static void holder_stops(struct ha_world *v, struct ha_kube *k)
{
    uint32_t pod = ha_lease_row(v)->holder;

    ha_lease_row(v)->is_unread = !host_api_is_up(v);
    enter(v, HA_LEASE_EXPIRING, plan_of(v)->expiry_after);
    if (pod != HA_NO_POD && ha_process_is_up(v, pod)) {
        uint8_t cause = ha_infra_common_cause(&k->infra);

        ha_kube_kill_container(k, pod, cause);
    }
}

static void lease_step(struct ha_world *v, struct ha_kube *k)
{
    switch ((enum ha_lease_phase)ha_lease_row(v)->phase) {
    case HA_LEASE_CUT:
        enter(v, HA_LEASE_DOOMED, plan_of(v)->give_up);
        break;
    case HA_LEASE_DOOMED:
        holder_stops(v, k);
        break;
    case HA_LEASE_EXPIRING:
        ha_lease_row(v)->phase = HA_LEASE_OPEN;
        arm_candidates(v, plan_of(v)->takeover);
        break;
    case HA_LEASE_HELD:
    case HA_LEASE_OPEN:
        break;
    }
}

bool ha_leader_takeover_fails(struct ha_world *v, struct ha_kube *k, uint32_t choice,
                              uint32_t pod)
{
    const double p =
        ha_catalog_probability(&v->plan->design->catalog, HA_PARAM_FAILOVER_FAIL_PROB);
    const double weight[2] = {p, 1.0 - p};

    if (!(p > 0) || sim_choose(v->run, choice, 2, weight) != 0) {
        return false;
    }
    ha_kube_hang(k, pod);
    return true;
}

/* The first candidate that polls. A takeover that fails has the cause of the loss. */
static void take_over(struct ha_world *v, struct ha_kube *k, uint32_t pod)
{
    const uint8_t cause = ha_world_notes(v)->leader_cause;

    hold(v, pod);
    if (ha_leader_takeover_fails(v, k, plan_of(v)->takeover_choice, pod)) {
        ha_world_notes(v)->leader_cause = cause;
    }
}

static void fire(struct ha_world *v, struct ha_kube *k, uint32_t timer, uint32_t pod)
{
    if (timer == LEASE) {
        lease_step(v, k);
    } else if (timer == CONTROLLERS) {
        ha_lease_row(v)->has_controllers = 1;
    } else if (ha_lease_row(v)->phase == HA_LEASE_OPEN && can_try(v, pod)) {
        take_over(v, k, pod);
    }
}

/* ---- questions ---- */

static bool is_calm(const struct ha_world *v)
{
    return ha_lease_row(v)->phase == HA_LEASE_HELD && ha_lease_row(v)->has_controllers;
}

static bool is_up(const struct ha_world *v, double *bad)
{
    *bad = 0.0;
    if (!host_api_is_up(v)) {
        return false;
    }
    return has_lease(v)
               ? is_calm(v) && v->p->process->serves(v, ha_lease_row(v)->holder)
               : ha_process_any_serves(v);
}

static void blame(const struct ha_world *v, struct ha_shares *s)
{
    const uint8_t host = ha_infra_host_api_cause(&v->k->infra);

    if (!host_api_is_up(v) && host != SIM_NO_CAUSE) {
        ha_blame_add(s, host, 1.0);
    } else if (!has_lease(v)) {
        ha_behaviour_replicas.blame(v, s);
    } else if (ha_world_notes(v)->leader_cause != 0) {
        ha_blame_add(s, ha_blame_noted(ha_world_notes(v)->leader_cause), 1.0);
    } else if (ha_lease_row(v)->holder != HA_NO_POD) {
        ha_process_blame(v, ha_lease_row(v)->holder, s);
    }
}

uint32_t ha_leader_holder(const struct ha_world *v)
{
    return ha_lease_row(v)->phase == HA_LEASE_HELD ? ha_lease_row(v)->holder
                                                   : HA_NO_POD;
}

static bool is_vacant(const struct ha_world *v)
{
    return !is_calm(v) && ha_process_any_serves(v);
}

/* ---- timelines ---- */

int ha_leader_explain_phase(const struct ha_world *v, char *text, size_t size)
{
    const char *title = v->p->leader_title;
    const char *holder = ha_world_pod_name(v, ha_lease_row(v)->holder);

    switch ((enum ha_lease_phase)ha_lease_row(v)->phase) {
    case HA_LEASE_DOOMED:
        return snprintf(text, size, "last renewal of the %s by %s failed", title,
                        holder);
    case HA_LEASE_EXPIRING:
        return snprintf(text, size, "the holder of the %s gives up and exits", title);
    case HA_LEASE_OPEN:
        return snprintf(text, size, "the %s has expired: candidates may acquire it",
                        title);
    case HA_LEASE_HELD:
        return snprintf(text, size, "the %s is held by %s", title, holder);
    case HA_LEASE_CUT:
        break;
    }
    return snprintf(text, size, "the %s cannot be renewed", title);
}

static int explain(const struct ha_world *v, uint32_t timer, uint32_t pod, char *text,
                   size_t size)
{
    const uint16_t holder = ha_lease_row(v)->holder;

    if (timer == CONTROLLERS) {
        return snprintf(text, size, "the %s's controllers run on %s",
                        v->p->program->name, ha_world_pod_name(v, holder));
    }
    if (timer == CANDIDATE && ha_leader_hangs(v, pod)) {
        return snprintf(text, size, "%s takes the %s, but its controllers hang",
                        ha_world_pod_name(v, pod), v->p->leader_title);
    }
    /* A holder whose container has restarted meanwhile has nothing left to give up. */
    if (timer == LEASE && ha_lease_row(v)->phase == HA_LEASE_EXPIRING &&
        (holder == HA_NO_POD || v->k->pod[holder].stage != HA_POD_CRASHED)) {
        return snprintf(
            text, size, "nobody renews the %s: its holder %s", v->p->leader_title,
            holder == HA_NO_POD ? "is gone" : "has restarted and is not up");
    }
    return ha_leader_explain_phase(v, text, size);
}

static bool is_detail(const struct ha_world *v, uint32_t timer)
{
    return timer == LEASE && ha_lease_row(v)->phase == HA_LEASE_DOOMED;
}

static uint32_t needed(const struct ha_program *program)
{
    (void)program;
    return 1;
}

const struct ha_behaviour ha_behaviour_leader = {
    .process = &ha_plain_process,
    .row_bytes = sizeof(struct ha_lease_row),
    .needed = needed,
    .plan = make_plan,
    .start = start,
    .reconcile = reconcile,
    .fire = fire,
    .stopping = stopping,
    .removed = removed,
    .is_up = is_up,
    .blame = blame,
    .is_calm = is_calm,
    .leader = ha_leader_holder,
    .is_vacant = is_vacant,
    .explain = explain,
    .is_detail = is_detail,
};
