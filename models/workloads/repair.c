/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Lost data and lost majorities: how single members get their data back, how the whole
 * store is restored, and how people force a new quorum.
 *
 * A member loses its data with its volume (infra marks the disk blank), with its node
 * if the volume is node-local, or with its pod object if the data is in an emptyDir.
 * The repair depends on the store:
 *
 *   deployed etcd   the empty member finds itself in its peers' member list and exits,
 *                   again and again, until an operator removes and re-adds it
 *                   (distribution operator_refill; never during a drill)
 *   embedded etcd   one to three restarts, then it catches up as a learner
 *                   (distribution refill)
 *   own nodes       whoever installs the new machine also joins its member
 *   lost volume     refill for both stores: the operator who replaced the disk is
 *                   already at work
 *
 * All of this needs a working cluster: a member can only be added with quorum.
 *
 * If the members with data are no majority, the store stays unusable until people act:
 *
 *   a member survives   they start a new cluster from it (etcd --force-new-cluster,
 *                       k3s --cluster-reset)
 *   none survives       they restore a backup, as soon as one disk works
 *                       (restore.event.duration of the catalogue)
 *
 * A write is acknowledged when a majority has it. So data counts as lost if a majority
 * is wiped, even with a survivor, and not if one member of two is.
 *
 * Both times, the members that can run join at once. The others are removed, and do not
 * count in the majority until they are filled. SQLite counts as a cluster of one
 * member.
 *
 * A majority that is only away has its data, so by default people wait for it. With
 * `forced_after_s` they force a new quorum once the old one has been lost for so long,
 * or as soon after that as a survivor runs. The survivors that reach each other form
 * the new cluster, and people restart whatever has crashed meanwhile. The other members
 * are removed, and their data is stale. Each rejoins when it runs and reaches the
 * leader. Until then the smaller cluster can lose its quorum too.
 *
 * How many writes since the last backup are lost: backup.c. Not modelled: corruption
 * that spreads; a quorum that is forced from stale data; an old majority that returns
 * and forms a second quorum (forced_quorum.h says when it can).
 *
 * Sources: etcd server/etcdserver/bootstrap.go (ForceNewCluster); vCluster
 * documentation, backing-store/etcd/embedded (recovery) and backup-restore/backup.
 */
#include "models/kube/kube.h"
#include "models/workloads/counters.h"
#include "models/workloads/quorum.h"

static bool is_lost_volume(const struct ha_world *v, uint32_t volume)
{
    return (v->k->infra.disk[volume].faults & HA_FM_BIT(VOLUME_LOSS)) != 0;
}

static void wipe(struct ha_world *v, uint32_t pod)
{
    v->pod[pod].data |= HA_DATA_WIPED;
    ha_world_notes(v)->data_cause = (uint8_t)(ha_blame_pod_cause(v, pod) + 1);
}

bool ha_repair_is_file_in_pod(const struct ha_program *program)
{
    return program->is_file && !program->workload->has_volume;
}

static void lose_file(struct ha_world *v)
{
    struct ha_quorum_row *row = ha_quorum_row(v);

    v->pod[v->p->first].data |= HA_DATA_WIPED;
    ha_world_notes(v)->data_cause = (uint8_t)(ha_blame_pod_cause(v, row->holder) + 1);
    row->holder = HA_NO_POD;
}

void ha_repair_pod_removed(struct ha_world *v, uint32_t pod)
{
    if (ha_repair_is_file_in_pod(v->p->program)) {
        if (pod == ha_quorum_row(v)->holder) {
            lose_file(v);
        }
    } else if (ha_quorum_has(v->p, pod) && ha_kube_volume_of(v->k, pod) == UINT32_MAX) {
        wipe(v, pod);
    }
}

/* A Deployment replaces a pod as soon as it is deleted, although the old object may
 * stay on a dead node for hours. The new pod starts without the file. */
static void follow_file(struct ha_world *v, const struct ha_kube *k)
{
    const struct ha_kube_workload *load = ha_kube_workload_of(k, v->p->first);
    const uint32_t end = load->first_pod + load->n_pods;
    struct ha_quorum_row *row = ha_quorum_row(v);

    if (row->holder != HA_NO_POD && !ha_pod_is_active(k, row->holder)) {
        lose_file(v);
    }
    for (uint32_t pod = load->first_pod; pod < end && row->holder == HA_NO_POD; pod++) {
        if (ha_pod_is_active(k, pod)) {
            row->holder = (uint16_t)pod;
        }
    }
}

/* A blank disk of a member means that its data is lost. */
static void look_at_disks(struct ha_world *v, struct ha_kube *k)
{
    for (uint32_t pod = v->p->first; pod < v->p->first + v->p->n_pods; pod++) {
        uint32_t volume = ha_kube_volume_of(k, pod);

        if (volume == UINT32_MAX || !k->infra.disk[volume].is_blank) {
            continue;
        }
        if ((v->pod[pod].data & HA_DATA_WIPED) == 0) {
            wipe(v, pod);
            ha_kube_touch(k, ha_row_bit(pod));
        }
        if (is_lost_volume(v, volume)) {
            v->pod[pod].data |= HA_DATA_ADMITTED;
        }
    }
}

/* Can the member get its data back? It needs a reachable node and a working disk. It
 * may be between two crashes: an empty deployed member exits again and again while the
 * operator repairs it. */
static bool can_be_filled(const struct ha_world *v, uint32_t pod)
{
    const struct ha_pod_row *row = &v->k->pod[pod];
    bool is_placed = row->stage == HA_POD_STARTING || row->stage == HA_POD_RUNNING ||
                     row->stage == HA_POD_CRASHED;

    return is_placed && ha_infra_is_reachable(&v->k->infra, row->node) &&
           ha_kube_disk_works(v->k, pod);
}

static bool has_data(const struct ha_world *v, uint32_t pod)
{
    return (v->pod[pod].data & HA_DATA_WIPED) == 0;
}

static bool has_machine(const struct ha_kube *k, uint32_t pod)
{
    return ha_pod_is_bound(k, pod) && ha_infra_is_powered(&k->infra, k->pod[pod].node);
}

/* Could a backup be written to its disk? A lost volume must be replaced first, and so
 * must the machine that holds a local one. */
static bool has_disk(const struct ha_world *v, uint32_t pod)
{
    const uint32_t volume = ha_kube_volume_of(v->k, pod);

    if (volume == UINT32_MAX) {
        return true;
    }
    if (ha_kube_workload_of(v->k, pod)->is_local && !has_machine(v->k, pod)) {
        return false;
    }
    return !is_lost_volume(v, volume);
}

static bool can_seed(const struct ha_world *v, uint32_t pod)
{
    return has_data(v, pod) && can_be_filled(v, pod);
}

static uint32_t count(const struct ha_world *v,
                      bool (*holds)(const struct ha_world *, uint32_t))
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < v->p->n_pods; i++) {
        n += holds(v, v->p->first + i);
    }
    return n;
}

static void reconcile_people(struct ha_world *v, struct ha_kube *k)
{
    struct ha_quorum_row *row = ha_quorum_row(v);
    const uint32_t intact = count(v, has_data);
    const bool needs_people = intact < ha_quorum_majority(v);
    const bool is_lost =
        v->p->n_pods - row->n_removed - intact >= ha_quorum_majority(v);

    if (!needs_people && !row->needs_people) {
        return;
    }
    if (row->needs_people != needs_people || row->data_is_lost != is_lost) {
        row->needs_people = needs_people;
        row->data_is_lost = is_lost;
        ha_kube_touch(k, HA_ALL_ROWS);
    }
    ha_arm_while(v->run, v->p->slot[HA_QUORUM_RESTORE],
                 intact == 0 && count(v, has_disk) > 0, v->plan->restore);
    ha_arm_while(v->run, v->p->slot[HA_QUORUM_REBUILD],
                 needs_people && count(v, can_seed) > 0,
                 ha_quorum_plan(v)->operator_refill);
}

/* ---- a forced quorum ---- */

/* A member whose node has just come back is about to start, so people wait for it. */
static bool can_join(const struct ha_world *v, uint32_t seed, uint32_t pod)
{
    const struct ha_pod_row *row = &v->k->pod[pod];
    const bool is_booting = row->stage == HA_POD_DEAD &&
                            ha_infra_is_reachable(&v->k->infra, row->node) &&
                            ha_kube_disk_works(v->k, pod);

    return has_data(v, pod) && (can_be_filled(v, pod) || is_booting) &&
           ha_infra_link_works(&v->k->infra, seed, pod);
}

/* Returns the survivor that most members can join. Returns HA_NO_POD if there is none,
 * or if the quorum is about to return by itself. */
static uint32_t find_seed(const struct ha_world *v)
{
    const uint32_t end = v->p->first + v->p->n_pods;
    uint32_t best = HA_NO_POD;
    uint32_t most = 0;

    for (uint32_t seed = v->p->first; seed < end; seed++) {
        uint32_t n = 0;

        for (uint32_t pod = v->p->first; pod < end && can_seed(v, seed); pod++) {
            n += can_join(v, seed, pod);
        }
        if (n > most) {
            most = n;
            best = seed;
        }
    }
    const bool waits_for_peer =
        best != HA_NO_POD && (v->pod[best].data & HA_DATA_WAITING) != 0;

    return most < ha_quorum_majority(v) || waits_for_peer ? best : HA_NO_POD;
}

static void reconcile_force(struct ha_world *v)
{
    struct ha_quorum_row *row = ha_quorum_row(v);
    const uint32_t slot = v->p->slot[HA_QUORUM_FORCE];

    if (ha_raft_has_quorum(v)) {
        row->is_overdue = 0;
        sim_disarm(v->run, slot);
    } else if (row->is_overdue) {
        ha_arm_while(v->run, slot, find_seed(v) != HA_NO_POD,
                     ha_quorum_plan(v)->force_now);
    } else {
        ha_arm_while(v->run, slot, true, ha_quorum_plan(v)->force);
    }
}

void ha_repair_remove(struct ha_world *v, uint32_t pod)
{
    if ((v->pod[pod].data & HA_DATA_REMOVED) == 0) {
        ha_quorum_row(v)->n_removed++;
    }
    v->pod[pod].data |=
        HA_DATA_WIPED | HA_DATA_ADMITTED | HA_DATA_REMOVED | HA_DATA_STALE;
    SIM_CHECK(ha_quorum_row(v)->n_removed < v->p->n_pods);
}

/* Ends the back-offs of the members, and of the programs that need them. */
static void restart_crashed(const struct ha_world *v, struct ha_kube *k)
{
    for (uint32_t i = 0; i < v->plan->n_programs; i++) {
        const struct ha_program_plan *p = &v->plan->program[i];

        for (uint32_t n = 0; n < p->n_pods && (p == v->p || p->store == v->p); n++) {
            ha_kubelet_end_backoff(k, p->first + n);
        }
    }
}

void ha_repair_force(struct ha_world *v, struct ha_kube *k, uint32_t seed)
{
    for (uint32_t pod = v->p->first; pod < v->p->first + v->p->n_pods; pod++) {
        if (!can_join(v, seed, pod)) {
            ha_repair_remove(v, pod);
        }
    }
    v->pod[seed].data &= (uint8_t)~HA_DATA_WAITING;
    restart_crashed(v, k);
    ha_kube_touch(k, HA_ALL_ROWS);
}

static void force(struct ha_world *v, struct ha_kube *k)
{
    const uint32_t seed = find_seed(v);

    ha_quorum_row(v)->is_overdue = seed == HA_NO_POD;
    if (seed != HA_NO_POD) {
        ha_count_event(v, HA_COUNT_MANUAL_RECOVERIES);
        ha_repair_force(v, k, seed);
    }
}

/* ---- members that get their data back ---- */

/* A stale member joins as a learner, which votes only once it has caught up. */
static bool can_catch_up(const struct ha_world *v, uint32_t pod)
{
    return (v->pod[pod].data & HA_DATA_STALE) == 0 ||
           (ha_raft_has_process(v, pod) && ha_raft_hears_leader(v, pod));
}

static void reconcile_refills(struct ha_world *v)
{
    bool works = ha_quorum_row(v)->works;

    for (uint32_t i = 0; i < v->p->n_pods; i++) {
        uint32_t pod = v->p->first + i;
        const struct ha_process_row *p = &v->pod[pod];

        if ((p->data & HA_DATA_WIPED) == 0) {
            continue; /* its timer is not armed: refill() disarms it */
        }
        bool is_due = works && can_be_filled(v, pod) && can_catch_up(v, pod);
        bool is_short =
            v->p->program->rejoins_alone || (p->data & HA_DATA_ADMITTED) != 0;

        ha_arm_while(v->run, ha_pod_timer(v, HA_QUORUM_REFILL, pod),
                     is_due && (is_short || !v->k->plan->is_drill),
                     is_short ? ha_quorum_plan(v)->refill
                              : ha_quorum_plan(v)->operator_refill);
    }
}

void ha_repair_reconcile(struct ha_world *v, struct ha_kube *k)
{
    if ((k->dirty & HA_DIRTY_DISK) != 0) {
        look_at_disks(v, k);
    }
    if (ha_repair_is_file_in_pod(v->p->program)) {
        follow_file(v, k);
    }
    reconcile_people(v, k);
    if (v->p->program->forced_after_s > 0) {
        reconcile_force(v);
    }
    reconcile_refills(v);
}

static void refill(struct ha_world *v, struct ha_kube *k, uint32_t pod)
{
    uint32_t volume = ha_kube_volume_of(k, pod);

    if ((v->pod[pod].data & HA_DATA_REMOVED) != 0) {
        ha_quorum_row(v)->n_removed--;
    }
    v->pod[pod].data &= (uint8_t) ~(HA_DATA_WIPED | HA_DATA_ADMITTED | HA_DATA_REMOVED |
                                    HA_DATA_STALE | HA_DATA_WAITING);
    sim_disarm(v->run, ha_pod_timer(v, HA_QUORUM_REFILL, pod));
    if (volume != UINT32_MAX) {
        k->infra.disk[volume].is_blank = 0;
    }
}

/* If no member can run just now, the backup goes to all that have a disk. */
static void rebuild(struct ha_world *v, struct ha_kube *k)
{
    struct ha_quorum_row *row = ha_quorum_row(v);
    const bool can_any_run = count(v, can_be_filled) > 0;

    ha_count_event(v, HA_COUNT_MANUAL_RECOVERIES);
    row->data_is_lost = 0;
    row->needs_people = 0;
    ha_world_notes(v)->data_cause = 0;
    for (uint32_t pod = v->p->first; pod < v->p->first + v->p->n_pods; pod++) {
        if (can_any_run ? can_be_filled(v, pod) : has_disk(v, pod)) {
            refill(v, k, pod);
        } else if (!has_data(v, pod) && (v->pod[pod].data & HA_DATA_REMOVED) == 0) {
            v->pod[pod].data |= HA_DATA_REMOVED;
            row->n_removed++;
        }
    }
}

void ha_repair_fire(struct ha_world *v, struct ha_kube *k, uint32_t timer, uint32_t pod)
{
    if (timer == HA_QUORUM_REFILL) {
        refill(v, k, pod);
    } else if (timer == HA_QUORUM_FORCE) {
        force(v, k);
    } else {
        rebuild(v, k);
    }
    ha_kube_touch(k, HA_ALL_ROWS);
}
