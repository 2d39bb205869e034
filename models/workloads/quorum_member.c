/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The process of a member that has its own container.
 *
 * A member that starts without a majority never passes its startup probe (readyz is a
 * linearizable read) and is killed after 250 s, again and again. A member that was up
 * before is not killed (livez is a local read). There is no readiness probe: the pod is
 * Ready from its first passed startup probe on.
 *
 * That is the etcd of the vCluster chart. The members of other charts are never killed;
 * see enum ha_member_probe.
 *
 * Sources: etcd server/etcdserver/api/etcdhttp/health.go; loft-sh/vcluster
 * chart/templates/etcd-statefulset.yaml.
 */
#include "models/workloads/quorum.h"

#define STARTUP_S 250.0 /* the startup probe: 10 s + 24 x 10 s */

static void make_plan(const struct ha_world_plan *plan, struct ha_program_plan *p,
                      struct ha_builder *b)
{
    p->start_dist = plan->member_start;
    p->limit_dist = ha_build_dist(b, sim_dist_deterministic(STARTUP_S));
}

static void started(struct ha_world *v, uint32_t pod)
{
    ha_process_begin(v, pod);
    if (v->p->program->probe == HA_PROBE_STARTUP) {
        sim_arm(v->run, v->plan->limit_slot + pod, v->p->limit_dist);
    }
    ha_raft_drop_connections(v, pod);
}

static void stopping(struct ha_world *v, uint32_t pod)
{
    if (v->p->program->sees_exit) {
        ha_process_leave(v, pod);
    } else {
        v->pod[pod].phase = HA_APP_LEAVING;
    }
}

static void reach_changed(struct ha_world *v, uint32_t pod)
{
    if (v->pod[pod].is_reachable) {
        ha_raft_drop_connections(v, pod);
    } else if (ha_kube_process_runs(v->k, pod)) {
        ha_raft_keep_connections(v, pod);
    }
}

static bool serves(const struct ha_world *v, uint32_t pod)
{
    return ha_quorum_row(v)->works && ha_member_serves(v, pod);
}

static bool passes_probe(const struct ha_world *v, uint32_t pod)
{
    const enum ha_member_probe probe = v->p->program->probe;

    if (probe == HA_PROBE_PROCESS) {
        return ha_process_is_up(v, pod);
    }
    return (probe == HA_PROBE_STARTUP && v->pod[pod].was_ready != 0) || serves(v, pod);
}

static void reconcile(struct ha_world *v, struct ha_kube *k)
{
    for (uint32_t pod = v->p->first; pod < v->p->first + v->p->n_pods; pod++) {
        if (v->pod[pod].was_ready != passes_probe(v, pod)) {
            v->pod[pod].was_ready ^= 1;
            sim_disarm(v->run, v->plan->limit_slot + pod);
            ha_kube_touch(k, ha_row_bit(pod));
        }
    }
}

static uint8_t limit_cause(const struct ha_world *v, uint32_t pod)
{
    (void)pod;
    return ha_program_cause(v);
}

static bool is_ready(const struct ha_kube *k, uint32_t pod)
{
    return ha_world_view(k).pod[pod].was_ready != 0;
}

/* Number of members that run, or that their kubelets may start at any moment. Those
 * that cannot vote, as without data or after a forced quorum, do not count. */
static uint32_t count_startable(const struct ha_world *v)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < v->p->n_pods; i++) {
        const struct ha_pod_row *row = &v->k->pod[v->p->first + i];

        n += (row->stage == HA_POD_STARTING || row->stage == HA_POD_RUNNING ||
              row->stage == HA_POD_CRASHED) &&
             ha_infra_is_powered(&v->k->infra, row->node) &&
             (v->pod[v->p->first + i].data & (HA_DATA_WIPED | HA_DATA_WAITING)) == 0;
    }
    return n;
}

/* While too few members can run together, or cannot resolve one another, every start
 * fails. */
static bool is_doomed(const struct ha_kube *k, uint32_t pod)
{
    const struct ha_world v = ha_world_of_pod(k, pod);

    return v.p->program->probe == HA_PROBE_STARTUP &&
           (ha_process_lacks_names(&v) ||
            (!ha_quorum_row(&v)->works &&
             count_startable(&v) < ha_quorum_majority(&v)));
}

const struct ha_process ha_member_process = {
    .plan = make_plan,
    .started = started,
    .stopping = stopping,
    .reach_changed = reach_changed,
    .reconcile = reconcile,
    .limit_cause = limit_cause,
    .limit_words = "startup probe failed, it has no quorum",
    .serves = serves,
    .answers = {.is_serving = is_ready, .is_doomed = is_doomed},
};
