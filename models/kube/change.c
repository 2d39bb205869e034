/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The changes that several controllers share: a pod is created, bound, deleted or
 * removed; a process starts or ends; a Node object is changed or deleted.
 *
 * Each change also updates, here and nowhere else:
 *   - the scheduler's state (which pod is on which node, terminating pods, node flags),
 *   - the processes and disks of models/infra,
 *   - the owner of the workload, through its callbacks.
 * Controllers and timers decide when a change happens.
 *
 * Invariants: an ABSENT row is all zero and has no armed timer; a pod on a node is
 * bound in the scheduler's state unless it is an orphan; process.is_running is set in
 * stage RUNNING and in no other.
 *
 * Leaves out: pods that keep running on a cut-off node after their object was removed
 * by force. They count as stopped, because no client can reach them.
 */
#include "models/kube/kube.h"

/* These flags concern few controllers, so their changes are a kind of their own. */
#define READY_FLAGS (HA_POD_READY | HA_POD_ENDPOINT | HA_POD_PROBED | HA_POD_FRESH)

/* After any other change of a pod. Clients notice it if the pod is an endpoint. */
static void mark_pod(struct ha_kube *k, uint32_t pod, uint32_t dirty)
{
    bool is_endpoint = ha_pod_has(k, pod, HA_POD_ENDPOINT);
    ha_mark_pod(&k->infra, pod, dirty | (is_endpoint ? HA_DIRTY_READY : 0));
}

/* ---- nodes ---- */

/* Copies condition and marks of a node into the scheduler's state. */
static void sync_node(struct ha_kube *k, uint32_t node)
{
    const struct ha_node_row *row = &k->node[node];
    bool is_silent = (row->marks & HA_MARK_SILENT) != 0;
    uint32_t flags = 0;
    if (row->phase != HA_NODE_IS_GONE) {
        flags |= HA_SCHED_NODE_PRESENT;
    }
    if ((row->marks & HA_MARK_CORDONED) != 0) {
        flags |= HA_SCHED_CORDON;
    }
    if (row->phase == HA_NODE_IS_NOT_READY) {
        flags |= is_silent ? HA_SCHED_TAINT_FLAG(UNREACHABLE)
                           : HA_SCHED_TAINT_FLAG(NOT_READY);
    }
    if ((row->marks & HA_MARK_NO_EXECUTE) != 0) {
        flags |= is_silent ? HA_SCHED_TAINT_FLAG(UNREACHABLE_EXEC)
                           : HA_SCHED_TAINT_FLAG(NOT_READY_EXEC);
    }
    if ((row->marks & HA_MARK_OUT_OF_SERVICE) != 0) {
        flags |= HA_SCHED_TAINT_FLAG(OUT_OF_SERVICE);
    }
    ha_sched_node_set(k->plan->sched, k->sched_state, node, flags);
}

/* Drained or absent: the node has no pods of other tenants either. */
static bool is_closed(const struct ha_node_row *row)
{
    return row->phase == HA_NODE_IS_GONE || (row->marks & HA_MARK_CORDONED) != 0;
}

void ha_node_update(struct ha_kube *k, uint32_t node, enum ha_node_phase phase,
                    uint32_t marks)
{
    struct ha_node_row *row = &k->node[node];
    bool was_closed = is_closed(row);
    if (row->phase == (uint8_t)phase && row->marks == (uint8_t)marks) {
        return;
    }
    struct ha_zone_row *zone = &k->zone[k->plan->infra.node_zone[node]];
    zone->n_in_phase[row->phase]--;
    zone->n_in_phase[phase]++;
    zone->n_queued -= (row->marks & HA_MARK_QUEUED) != 0;
    zone->n_queued += (marks & HA_MARK_QUEUED) != 0;
    row->phase = (uint8_t)phase;
    row->marks = (uint8_t)marks;
    sync_node(k, node);
    ha_mark_node(&k->infra, node, HA_DIRTY_NODE);
    if (was_closed && !is_closed(row)) {
        ha_host_load_clear(k, node);
    }
    ha_host_load_follow(k);
}

void ha_node_set_upkeep(struct ha_kube *k, uint32_t node, enum ha_upkeep upkeep)
{
    if (k->node[node].upkeep != (uint8_t)upkeep) {
        k->node[node].upkeep = (uint8_t)upkeep;
        ha_mark_node(&k->infra, node, HA_DIRTY_NODE);
    }
}

void ha_node_remove(struct ha_kube *k, uint32_t node)
{
    for (uint32_t p = 0; p < k->plan->n_pods; p++) {
        if (k->pod[p].node != node || !ha_pod_is_bound(k, p)) {
            continue;
        }
        if (k->pod[p].stage == HA_POD_RUNNING) {
            ha_pod_end_process(k, p, HA_STOP_POWER);
        }
        if (k->pod[p].stage != HA_POD_STOPPED) {
            ha_pod_set_stage(k, p, HA_POD_DEAD);
        }
        ha_sched_unbind(k->plan->sched, k->sched_state, p);
        ha_pod_set(k, p, HA_POD_READY | HA_POD_PROBED, false);
        ha_pod_set(k, p, HA_POD_ORPHAN, true);
    }
    for (uint32_t v = 0; v < k->plan->n_volumes; v++) {
        if (k->infra.disk[v].node == node && k->volume[v].stage != HA_VOLUME_DETACHED) {
            k->volume[v].is_left = 1;
            ha_mark_volume(&k->infra, v, HA_DIRTY_VOLUME);
        }
    }
    ha_node_update(k, node, HA_NODE_IS_GONE, 0);
}

/* ---- processes ---- */

void ha_pod_begin_process(struct ha_kube *k, uint32_t pod)
{
    const struct ha_kube_owner *owner = ha_kube_workload_of(k, pod)->owner;
    ha_pod_set_stage(k, pod, HA_POD_RUNNING);
    k->infra.process[pod].is_running = 1;
    ha_mark_pod(&k->infra, pod, HA_DIRTY_PROCESS);
    if (ha_kube_workload_of(k, pod)->first_probe != HA_NEVER) {
        k->pod[pod].flags |= HA_POD_EARLY;
        sim_arm(k->run, ha_purpose_slot(k, HA_PURPOSE_POD_FIRST_PROBE, pod),
                ha_kube_workload_of(k, pod)->first_probe);
    }
    if (owner != NULL && owner->started != NULL) {
        owner->started(k, pod);
    }
}

void ha_pod_end_process(struct ha_kube *k, uint32_t pod, enum ha_stop how)
{
    const struct ha_kube_owner *owner = ha_kube_workload_of(k, pod)->owner;
    SIM_DEBUG_CHECK(k->pod[pod].stage == HA_POD_RUNNING);
    k->infra.process[pod].is_running = 0;
    k->infra.process[pod].is_crashed = 0;
    k->infra.process[pod].evicted_by = 0;
    k->pod[pod].stage = HA_POD_DEAD; /* the caller may set another stage */
    k->pod[pod].flags &= (uint16_t)~HA_POD_PROBED;
    ha_readiness_end_delay(k, pod);
    sim_disarm(k->run, ha_purpose_slot(k, HA_PURPOSE_POD_READY, pod));
    sim_disarm(k->run, ha_purpose_slot(k, HA_PURPOSE_POD_RESET, pod));
    ha_mark_pod(&k->infra, pod, HA_DIRTY_PROCESS | HA_DIRTY_POD);
    if (owner != NULL && owner->stopped != NULL) {
        owner->stopped(k, pod, how);
    }
}

/* ---- pods ---- */

void ha_pod_set(struct ha_kube *k, uint32_t pod, uint32_t flag, bool is_on)
{
    uint16_t flags = (uint16_t)(is_on ? k->pod[pod].flags | flag
                                      : k->pod[pod].flags & (uint16_t)~flag);
    if (flags != k->pod[pod].flags) {
        k->pod[pod].flags = flags;
        ha_mark_pod(&k->infra, pod,
                    (flag & ~(uint32_t)READY_FLAGS) == 0 ? HA_DIRTY_READY
                                                         : HA_DIRTY_POD);
    }
}

void ha_pod_set_stage(struct ha_kube *k, uint32_t pod, enum ha_pod_stage stage)
{
    if (k->pod[pod].stage != (uint8_t)stage) {
        k->pod[pod].stage = (uint8_t)stage;
        k->pod[pod].flags &= (uint16_t) ~(HA_POD_ASLEEP | HA_POD_HUNG);
        mark_pod(k, pod, HA_DIRTY_POD);
    }
}

void ha_pod_create(struct ha_kube *k, uint32_t pod)
{
    SIM_DEBUG_CHECK(k->pod[pod].stage == HA_POD_ABSENT);
    k->pod[pod].node = HA_NOWHERE;
    k->head->n_pending++;
    ha_pod_set_stage(k, pod, HA_POD_PENDING);
}

/* The first placement binds the claim for good: a WaitForFirstConsumer volume to the
 * zone of the chosen node, a local volume to the node. */
static void tie_volume(struct ha_kube *k, uint32_t pod, uint32_t node)
{
    const struct ha_kube_workload *load = ha_kube_workload_of(k, pod);
    uint32_t volume = ha_kube_volume_of(k, pod);
    if (volume == UINT32_MAX) {
        return;
    }
    uint32_t claim = k->plan->volume_claim[volume];
    struct ha_infra_disk *disk = &k->infra.disk[volume];
    if (load->is_local) {
        disk->node = (uint16_t)node;
    }
    if (ha_sched_claim_binding(k->plan->sched, k->sched_state, claim) !=
        HA_SCHED_UNBOUND) {
        return;
    }
    enum ha_sched_binding kind = load->is_local   ? HA_SCHED_ON_NODE
                                 : load->is_zonal ? HA_SCHED_IN_ZONE
                                                  : HA_SCHED_ANYWHERE;
    ha_sched_claim_bind(k->plan->sched, k->sched_state, claim, kind, (int32_t)node);
    if (kind != HA_SCHED_ANYWHERE) {
        disk->zone = k->plan->infra.node_zone[node];
    }
    ha_mark_volume(&k->infra, volume, HA_DIRTY_DISK);
}

void ha_pod_bind(struct ha_kube *k, uint32_t pod, uint32_t node)
{
    const struct ha_kube_workload *load = ha_kube_workload_of(k, pod);
    SIM_DEBUG_CHECK(k->pod[pod].stage == HA_POD_PENDING);
    k->head->n_pending--;
    k->pod[pod].node = (uint16_t)node;
    k->pod[pod].nominated = 0; /* and its gate */
    ha_pod_set(k, pod, HA_POD_UNPLACEABLE | HA_POD_NOMINATED, false);
    tie_volume(k, pod, node);
    ha_sched_bind(k->plan->sched, k->sched_state, pod, node);
    ha_pod_set_stage(k, pod,
                     load->has_volume && load->is_attachable ? HA_POD_BOUND
                                                             : HA_POD_STARTING);
}

void ha_kube_delete_pod(struct ha_kube *k, uint32_t pod, uint8_t cause)
{
    const struct ha_kube_owner *owner = ha_kube_workload_of(k, pod)->owner;
    if (!ha_pod_is_active(k, pod)) {
        return;
    }
    ha_pod_blame(k, pod, cause);
    if (k->pod[pod].stage == HA_POD_PENDING) {
        ha_pod_remove(k, pod);
        return;
    }
    ha_pod_set(k, pod, HA_POD_TERMINATING, true);
    if (!ha_pod_has(k, pod, HA_POD_ORPHAN)) {
        ha_sched_set_terminating(k->plan->sched, k->sched_state, pod, true);
    }
    if (k->pod[pod].stage == HA_POD_RUNNING && owner != NULL &&
        owner->stopping != NULL) {
        owner->stopping(k, pod);
    }
}

void ha_pod_remove(struct ha_kube *k, uint32_t pod)
{
    static const enum ha_kube_purpose timer[] = {
        HA_PURPOSE_POD_STEP,  HA_PURPOSE_POD_STOP,     HA_PURPOSE_POD_GC,
        HA_PURPOSE_POD_READY, HA_PURPOSE_POD_ENDPOINT, HA_PURPOSE_POD_EVICT,
        HA_PURPOSE_POD_DRAIN, HA_PURPOSE_POD_RESET};
    const struct ha_kube_owner *owner = ha_kube_workload_of(k, pod)->owner;
    if (k->pod[pod].stage == HA_POD_RUNNING) {
        ha_pod_end_process(k, pod, HA_STOP_POWER);
    }
    if (ha_pod_is_bound(k, pod)) {
        ha_sched_unbind(k->plan->sched, k->sched_state, pod);
    }
    for (size_t i = 0; i < sizeof timer / sizeof timer[0]; i++) {
        sim_disarm(k->run, ha_purpose_slot(k, timer[i], pod));
    }
    if (ha_pod_has(k, pod, HA_POD_FRESH)) {
        sim_disarm(k->run, ha_purpose_slot(k, HA_PURPOSE_POD_AVAILABLE, pod));
    }
    if (k->pod[pod].stage == HA_POD_PENDING) {
        k->head->n_pending--;
    }
    mark_pod(k, pod, HA_DIRTY_POD);
    k->pod[pod] = (struct ha_pod_row){.stage = HA_POD_ABSENT};
    if (owner != NULL && owner->removed != NULL) {
        owner->removed(k, pod);
    }
}

/* ---- for models/workloads ---- */

void ha_kube_kill_container(struct ha_kube *k, uint32_t pod, uint8_t cause)
{
    if (k->pod[pod].stage == HA_POD_RUNNING) {
        ha_pod_blame(k, pod, cause);
        k->infra.process[pod].is_crashed = 1;
        ha_mark_pod(&k->infra, pod, HA_DIRTY_PROCESS);
    }
}

void ha_kube_fail_start(struct ha_kube *k, uint32_t pod)
{
    ha_pod_set(k, pod, HA_POD_LOOPING, true);
    ha_kube_kill_container(k, pod, SIM_NO_CAUSE);
}

void ha_kube_pass_start(struct ha_kube *k, uint32_t pod)
{
    ha_pod_set(k, pod, HA_POD_LOOPING | HA_POD_SPARED, false);
}

void ha_kube_hang(struct ha_kube *k, uint32_t pod)
{
    ha_pod_set(k, pod, HA_POD_HUNG, true);
}

void ha_kube_touch(struct ha_kube *k, uint64_t pods)
{
    k->infra.common->dirty |= HA_DIRTY_OWNER;
    k->infra.common->changed.pods |= pods;
}
