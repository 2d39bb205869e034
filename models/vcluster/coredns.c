/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The process of a pod that needs the tenant's control plane, such as its DNS.
 *
 * Separate (default): a Deployment inside the tenant whose pods are synced to the
 * host. Running pods answer from memory, whatever happens to the control plane. The
 * host computes the endpoints, so failed pods leave the Service even while the tenant
 * is down. But a new pod needs the tenant's API before it is ready. And a lost pod is
 * replaced only when everything works: the host evicts it, the syncer's leader
 * mirrors the deletion, controller-manager creates a new pod, and the syncer creates
 * it on the host (may_create below).
 *
 * Embedded: DNS runs in each control-plane container, leader or not. It answers while
 * at least one of these pods is in the endpoints and its process runs. If the
 * containers are killed because they have no store, DNS is down too.
 *
 * Applications inside the tenant are replaced in the same way. Those with a StatefulSet
 * or a leader keep the process of their behaviour, which starts without the API.
 *
 * Not modelled: new records (they need the API); lookups of names outside the
 * cluster.
 *
 * Sources: loft-sh/vcluster pkg/coredns/template.go,
 * pkg/controllers/resources/pods/syncer.go; vCluster documentation,
 * understand/coredns-bottlenecks.
 */
#include "models/vcluster/tenant.h"

static void started(struct ha_world *v, uint32_t pod)
{
    v->pod[pod].phase = HA_APP_WAITING;
}

static bool may_create(const struct ha_kube *k)
{
    const struct ha_world v = ha_world_view(k);

    return ha_api_row(&v)->can_create != 0;
}

/* The controller-manager creates a pod, and the syncer mirrors it to the host. */
static bool controllers_work(const struct ha_world *v)
{
    const struct ha_vc_plan *vc = ha_vc_plan(v);
    const struct ha_world kcm = ha_world_as(v, vc->kcm);
    const struct ha_world last =
        ha_world_as(v, vc->syncer != NULL ? vc->syncer : vc->kcm);
    double bad = 0.0;

    return ha_kcm_works(&kcm) && last.p->behaviour->is_up(&last, &bad);
}

/* Brings can_create up to date. Returns whether the API serves. */
static bool follow_control_plane(struct ha_world *v, struct ha_kube *k)
{
    const struct ha_world servers = ha_world_as(v, ha_vc_plan(v)->api);
    const bool api = ha_process_any_serves(&servers);
    const bool can_create = api && controllers_work(v);

    if (ha_api_row(v)->can_create != can_create) {
        ha_api_row(v)->can_create = can_create;
        ha_kube_touch(k, HA_ALL_ROWS);
    }
    return api;
}

static void reconcile(struct ha_world *v, struct ha_kube *k)
{
    const bool api = follow_control_plane(v, k);

    for (uint32_t pod = v->p->first; pod < v->p->first + v->p->n_pods; pod++) {
        if (v->pod[pod].phase == HA_APP_WAITING && api) {
            ha_process_begin(v, pod);
        } else if (v->pod[pod].phase == HA_APP_STARTING && !api) {
            v->pod[pod].phase = HA_APP_WAITING;
            sim_disarm(v->run, v->plan->up_slot + pod);
        }
    }
}

/* A pod that answers and only waits for its endpoint takes no share. */
static void blame(const struct ha_world *v, uint32_t pod, struct ha_shares *s)
{
    if (!ha_process_answers(v, pod)) {
        ha_blame_add(s, ha_blame_pod(v, pod), 1.0);
    }
}

static const struct ha_process tenant_process = {
    .started = started,
    .stopping = ha_process_leave,
    .reconcile = reconcile,
    .serves = ha_process_answers,
    .blame = blame,
    .answers = {.is_serving = ha_process_is_ready, .may_create = may_create},
};

static void reconcile_stateful(struct ha_world *v, struct ha_kube *k)
{
    const struct ha_process *own = v->p->behaviour->process;

    (void)follow_control_plane(v, k);
    if (own->reconcile != NULL) {
        own->reconcile(v, k);
    }
}

void ha_tenant_adopt(struct ha_program_plan *p, const struct ha_program_plan *api,
                     struct sim_arena *arena)
{
    p->api = api;
    p->watches = HA_ALL_ROWS;
    if (p->behaviour->leader == NULL && !p->program->workload->is_statefulset) {
        p->process = &tenant_process;
        return;
    }
    struct ha_process *process = sim_arena_alloc(arena, sizeof(*process));

    *process = *p->behaviour->process;
    process->reconcile = reconcile_stateful;
    process->answers.may_create = may_create;
    p->process = process;
}
