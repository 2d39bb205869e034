/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A history of a design.
 *
 * Every slot has a purpose, whose number says whether infra, kube or a program handles
 * its events. The handler changes its rows. Then the controllers of kube and the
 * programs run level-triggered until nothing changes, and the services are judged.
 *
 * At the start everything is healthy: pods are placed as the scheduler would place
 * them on the empty cluster, and all processes are up.
 */
#include "models/workloads/workload_events.h"

#include <stdio.h>
#include <string.h>

#include "models/kube/hanging_rollouts.h"
#include "models/infra/domain_plan.h"
#include "models/workloads/behaviour.h"
#include "models/workloads/dependencies.h"
#include "models/workloads/failed_requests.h"
#include "models/workloads/quorum.h"
#include "models/workloads/services.h"
#include "sim/check.h"

/* Changes that the programs read, except POD: see ha_world_reconcile. */
#define INPUTS                                                                         \
    (HA_DIRTY_COMMON | HA_DIRTY_ZONE | HA_DIRTY_MACHINE | HA_DIRTY_DISK |              \
     HA_DIRTY_PROCESS | HA_DIRTY_OWNER)

/* Changes that the services read. */
#define SERVICES (INPUTS | HA_DIRTY_READY)

/* ---- level-triggered programs ---- */

/* Derives from the changed pods who is reachable. */
static void refresh(struct ha_world *v, struct ha_kube *k)
{
    const uint64_t pods = k->changed.pods;
    const uint32_t n = v->plan->kube.n_pods;
    const bool has_names = ha_infra_host_dns_is_up(&k->infra);

    for (uint32_t pod = ha_row_next(pods, 0, n); pod < n;
         pod = ha_row_next(pods, pod + 1, n)) {
        struct ha_process_row *row = &v->pod[pod];
        const bool is_reachable = ha_kube_process_is_reachable(k, pod);

        if (is_reachable != row->is_reachable) {
            row->is_reachable = is_reachable;
            v->p = v->plan->main[k->plan->pod_workload[pod]];
            if (v->p->process->reach_changed != NULL) {
                v->p->process->reach_changed(v, pod);
            }
            ha_kube_touch(k, ha_row_bit(pod)); /* its probe has read the old value */
        }
        if (has_names) {
            row->lacks_names = 0;
            row->data &= (uint8_t)~HA_DATA_UNDIALED;
        }
    }
}

static bool repair_reads_pods(const struct ha_world *v)
{
    for (uint32_t w = 0; w < v->plan->kube.n_workloads; w++) {
        const struct ha_program_plan *p = v->plan->keeper[w];

        if (p != NULL && ha_repair_is_file_in_pod(p->program)) {
            return true;
        }
        for (uint32_t i = 0; p != NULL && i < p->n_pods; i++) {
            if ((v->pod[p->first + i].data & (HA_DATA_WIPED | HA_DATA_WAITING)) != 0) {
                return true;
            }
        }
        if (p != NULL && p->program->forced_after_s > 0) {
            const struct ha_world quorum = ha_world_as(v, p);

            if (ha_quorum_row(&quorum)->is_overdue) {
                return true;
            }
        }
    }
    return false;
}

/* A blank disk on which no program keeps data is used as it is. */
static void use_blank_disks(const struct ha_world_plan *plan, struct ha_kube *k)
{
    for (uint32_t volume = 0; volume < k->plan->n_volumes; volume++) {
        struct ha_infra_disk *disk = &k->infra.disk[volume];

        if (disk->is_blank && (disk->faults & HA_FM_BIT(VOLUME_LOSS)) == 0 &&
            plan->keeper[k->plan->pod_workload[k->plan->volume_pod[volume]]] == NULL) {
            disk->is_blank = 0;
        }
    }
}

void ha_world_reconcile(struct ha_kube *k, uint32_t dirty)
{
    struct ha_world v = ha_world_view(k);
    const struct ha_program_plan *end = v.plan->program + v.plan->n_programs;

    /* Only the repair of a quorum reads what a pod does without a process. */
    if ((dirty & INPUTS) == 0 &&
        !((dirty & HA_DIRTY_POD) != 0 && repair_reads_pods(&v))) {
        return;
    }
    refresh(&v, k);
    if ((k->dirty & HA_DIRTY_DISK) != 0) {
        use_blank_disks(v.plan, k);
    }
    for (const struct ha_program_plan *p = v.plan->program; p < end; p++) {
        if ((k->changed.pods & p->watches) == 0 &&
            !(p->behaviour->reads_nodes && k->changed.nodes != 0)) {
            continue;
        }
        v.p = p;
        if (p->behaviour->reconcile != NULL) {
            p->behaviour->reconcile(&v, k);
        }
        if (p == p->main && p->process->reconcile != NULL) {
            p->process->reconcile(&v, k);
        }
    }
}

/* ---- callbacks of the engine ---- */

void ha_world_start(const void *plan_ptr, struct sim_run *run)
{
    const struct ha_world_plan *plan = plan_ptr;
    struct ha_kube k = ha_kube_view(&plan->kube, run);
    struct ha_world v = ha_world_view(&k);

    ha_kube_start(&k);
    for (uint32_t pod = 0; pod < plan->kube.n_pods; pod++) {
        if (ha_kube_process_runs(&k, pod)) {
            v.pod[pod].phase = HA_APP_UP;
            v.pod[pod].is_failing = 0;
            sim_disarm(run, plan->up_slot + pod);
            sim_disarm(run, plan->limit_slot + pod);
        }
    }
    for (uint32_t i = 0; i < plan->n_programs; i++) {
        v.p = &plan->program[i];
        if (v.p->behaviour->start != NULL) {
            v.p->behaviour->start(&v);
        }
    }
    ha_extras_start(&v);
    ha_kube_touch(&k, HA_ALL_ROWS);
    ha_kube_reconcile(&k);
    ha_services_refresh(&v);
}

static void fire_own(struct ha_kube *k, struct ha_slot_use use, uint32_t slot)
{
    struct ha_world v = ha_world_view(k);

    if (use.purpose == HA_PURPOSE_EXTRA) {
        ha_extras_fire(&v, use.entity, slot);
        return;
    }
    if (use.purpose < HA_PURPOSE_PROGRAM) {
        ha_process_fire(k, use.purpose, use.entity);
    } else {
        v.p = ha_purpose_program(v.plan, use.purpose);
        v.p->behaviour->fire(&v, k, ha_purpose_timer(use.purpose), use.entity);
    }
    ha_kube_touch(k, ha_row_bit(use.entity));
}

#ifdef SIM_DEBUG
static bool services_are_fresh(const struct ha_kube *k)
{
    struct ha_world v = ha_world_view(k);
    const struct ha_world_row before = *ha_world_common(&v);

    ha_services_refresh(&v);
    return memcmp(&before, ha_world_common(&v), sizeof(before)) == 0;
}
#endif

/* Plays the event, and returns whether a service may have changed. */
static inline bool play(struct ha_kube *k, struct ha_slot_use use, uint32_t slot)
{
    if (use.purpose < HA_PURPOSE_OWNER) {
        ha_kube_fire(k, use.purpose, use.entity);
    } else {
        fire_own(k, use, slot);
    }
    return (ha_kube_reconcile(k) & SERVICES) != 0 || use.purpose == HA_PURPOSE_EXTRA;
}

void ha_world_fire(const void *plan_ptr, struct sim_run *run, uint32_t slot)
{
    const struct ha_world_plan *plan = plan_ptr;
    struct ha_kube k = ha_kube_view(&plan->kube, run);

    if (play(&k, plan->kube.use[slot], slot)) {
        struct ha_world v = ha_world_view(&k);

        ha_services_refresh(&v);
        if (plan->request_choice != HA_NEVER) {
            ha_requests_send(&v);
        }
    }
    SIM_DEBUG_CHECK(services_are_fresh(&k));
}

/* Only during a rollout does is_calm read the services: see hangs_harmlessly. */
void ha_world_fire_unjudged(const void *plan_ptr, struct sim_run *run, uint32_t slot)
{
    const struct ha_world_plan *plan = plan_ptr;
    struct ha_kube k = ha_kube_view(&plan->kube, run);

    (void)play(&k, plan->kube.use[slot], slot);
    if (k.head->rolling != 0) {
        struct ha_world v = ha_world_view(&k);

        ha_services_refresh(&v);
    }
}

static const struct ha_world_row *common_of(const struct ha_world_plan *plan,
                                            const struct sim_run *run)
{
    const unsigned char *state = sim_state_const(run);

    return (const void *)(state + plan->common_at);
}

static uint64_t down(const void *plan, const struct sim_run *run)
{
    return common_of(plan, run)->down | common_of(plan, run)->failing;
}

static bool is_failing_over(const void *plan, const struct sim_run *run)
{
    return common_of(plan, run)->n_elections > 0;
}

static void degraded(const void *plan_ptr, const struct sim_run *run, double *bad)
{
    const struct ha_world_plan *plan = plan_ptr;
    const struct ha_world_row *common = common_of(plan, run);

    if (common->is_degraded != 0) {
        const struct ha_kube k = ha_kube_view_const(&plan->kube, run);
        const struct ha_world v = ha_world_view(&k);

        (void)ha_services_down(&v, bad);
        return;
    }
    for (uint32_t s = 0; s < plan->gates->n_services; s++) {
        bad[s] = common->down >> s & 1;
    }
}

static void blame(const void *plan_ptr, const struct sim_run *run, uint32_t service,
                  double *share)
{
    const struct ha_world_plan *plan = plan_ptr;
    const struct ha_kube k = ha_kube_view_const(&plan->kube, run);
    const struct ha_world v = ha_world_view(&k);

    ha_services_blame(&v, service, share);
}

/* Returns true if a rollout hangs on this pod, and no request fails meanwhile. A
 * rollout that has stopped old pods may have left too few. It may also have freed a
 * node, and then the scheduler is about to try again. */
static bool hangs_harmlessly(const struct ha_world *v, const struct sim_run *run,
                             uint32_t pod)
{
    const struct ha_world_row *common = common_of(v->plan, run);
    const struct ha_kube_workload *load = ha_kube_workload_of(v->k, pod);

    if (ha_rollout_waits_for(v->k, pod) &&
        ha_rollout_n_kept(v->k, load) == ha_kube_n_wanted(v->k, load)) {
        return true;
    }
    return ha_rollout_hangs_on(v->k, pod) && common->down == 0 &&
           common->is_degraded == 0 &&
           !sim_is_armed(run, ha_kube_slot(v->k->plan, HA_PURPOSE_POD_STEP, pod));
}

static bool programs_are_calm(const struct ha_kube *k, const struct sim_run *run)
{
    struct ha_world v = ha_world_view(k);

    for (uint32_t pod = 0; pod < v.plan->kube.n_pods; pod++) {
        const struct ha_process_row *row = &v.pod[pod];
        const bool exists = k->pod[pod].stage != HA_POD_ABSENT;

        if (row->data != 0 || row->is_failing ||
            (exists && row->phase != HA_APP_UP && !hangs_harmlessly(&v, run, pod))) {
            return false;
        }
    }
    for (uint32_t i = 0; i < v.plan->n_programs; i++) {
        v.p = &v.plan->program[i];
        if (v.p->behaviour->is_calm != NULL && !v.p->behaviour->is_calm(&v)) {
            return false;
        }
    }
    return ha_extras_are_calm(v.plan, run);
}

static bool is_calm(const void *plan_ptr, const struct sim_run *run)
{
    const struct ha_world_plan *plan = plan_ptr;
    const struct ha_kube k = ha_kube_view_const(&plan->kube, run);

    return ha_kube_is_calm(&k) && programs_are_calm(&k, run);
}

static bool is_calm_in_use(const void *plan_ptr, const struct sim_run *run)
{
    const struct ha_world_plan *plan = plan_ptr;
    const struct ha_kube k = ha_kube_view_const(&plan->kube, run);

    return ha_kube_is_calm_in_use(&k) && programs_are_calm(&k, run);
}

static bool is_unused(const void *plan_ptr, const struct sim_run *run, uint32_t slot)
{
    const struct ha_world_plan *plan = plan_ptr;
    const struct ha_slot_use use = plan->kube.use[slot];
    const struct ha_kube k = ha_kube_view_const(&plan->kube, run);

    if (use.purpose == HA_PURPOSE_STRIKE(HA_FM_DOMAIN_OUTAGE)) {
        return !ha_kube_uses_member(
            &k, plan->kube.infra.domains->member_of_clock[use.entity]);
    }
    return use.purpose < (uint32_t)HA_N_FMS &&
           ha_fm_row[use.purpose].kind == HA_KIND_NODE &&
           !ha_kube_uses_node(&k, use.entity);
}

static int explain(const void *plan_ptr, const struct sim_run *run, uint32_t slot,
                   char *text, size_t size)
{
    const struct ha_world_plan *plan = plan_ptr;
    const struct ha_slot_use use = plan->kube.use[slot];
    const struct ha_kube k = ha_kube_view_const(&plan->kube, run);
    struct ha_world v = ha_world_view(&k);

    if (use.purpose < HA_PURPOSE_OWNER) {
        return ha_kube_explain(&k, use.purpose, use.entity, text, size);
    }
    switch (use.purpose) {
    case HA_PURPOSE_APP_UP:
        return snprintf(text, size, "%s is up", ha_world_pod_name(&v, use.entity));
    case HA_PURPOSE_APP_LIMIT:
        v = ha_world_of_pod(&k, use.entity);
        return snprintf(
            text, size, "%s is killed: %s", ha_world_pod_name(&v, use.entity),
            v.p->kill_dist != HA_NEVER ? "its probe gives up before it has started"
                                       : v.p->process->limit_words);
    case HA_PURPOSE_EXTRA:
        return ha_blocks_explain(&plan->extras->item[use.entity].at, run, slot, text,
                                 size);
    default:
        v.p = ha_purpose_program(plan, use.purpose);
        return v.p->behaviour->explain(&v, ha_purpose_timer(use.purpose), use.entity,
                                       text, size);
    }
}

void ha_world_set_callbacks(const struct ha_world_plan *plan, struct sim_model *out)
{
    out->start = ha_world_start;
    out->fire = ha_world_fire;
    out->down = down;
    out->is_calm = is_calm;
    if (plan->kube.has_many_awake) {
        out->is_calm_in_use = is_calm_in_use;
        out->is_unused = is_unused;
    }
    out->degraded = degraded;
    out->blame = blame;
    out->is_failing_over = is_failing_over;
    out->explain = explain;
}
