/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Lost data: how single members get their data back, and how the whole store is
 * restored.
 *
 * A member loses its data with its volume (infra marks the disk blank), with its node
 * if the volume is node-local, or with its pod object if the data is in an emptyDir.
 * The repair depends on the store:
 *
 *   deployed etcd   the empty member finds itself in its peers' member list and exits,
 *                   again and again, until an operator removes and re-adds it
 *                   (distribution operator_refill)
 *   embedded etcd   one to three restarts, then it catches up as a learner
 *                   (distribution refill)
 *   own nodes       whoever installs the new machine also joins its member
 *   lost volume     refill for both stores: the operator who replaced the disk is
 *                   already at work
 *
 * All of this needs a working cluster: a member can only be added with quorum.
 *
 * If a majority has no data, the data is lost. The store stays unusable until a
 * backup is restored (restore.event.duration of the catalogue). The restore begins
 * when the disks of a majority of the members work again. SQLite counts as a cluster
 * of one member.
 *
 * How many writes since the last backup are lost: backup.c. Not modelled: corruption
 * that spreads.
 *
 * Sources: etcd server/etcdserver/bootstrap.go; vCluster documentation,
 * backing-store/etcd/embedded (recovery) and backup-restore/backup.
 */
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

void ha_repair_pod_removed(struct ha_world *v, uint32_t pod)
{
    if (ha_quorum_has(v->p, pod) && ha_kube_volume_of(v->k, pod) == UINT32_MAX) {
        wipe(v, pod);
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

/* Counts the members that have their data, and those whose disks could hold it. */
static void count_members(const struct ha_world *v, uint32_t *intact, uint32_t *able)
{
    *intact = 0;
    *able = 0;
    for (uint32_t i = 0; i < v->p->n_pods; i++) {
        uint32_t pod = v->p->first + i;
        uint32_t volume = ha_kube_volume_of(v->k, pod);

        *intact += (v->pod[pod].data & HA_DATA_WIPED) == 0;
        *able += volume == UINT32_MAX || !is_lost_volume(v, volume);
    }
}

static void reconcile_restore(struct ha_world *v, struct ha_kube *k)
{
    uint32_t intact, able;

    count_members(v, &intact, &able);
    if (intact < v->p->needed && ha_quorum_row(v)->data_is_lost == 0) {
        ha_quorum_row(v)->data_is_lost = 1;
        ha_kube_touch(k, HA_ALL_ROWS);
    }
    ha_arm_while(v->run, v->p->slot[HA_QUORUM_RESTORE],
                 ha_quorum_row(v)->data_is_lost && able >= v->p->needed,
                 v->plan->restore);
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

static void reconcile_refills(struct ha_world *v)
{
    bool works = ha_quorum_row(v)->works;

    for (uint32_t i = 0; i < v->p->n_pods; i++) {
        uint32_t pod = v->p->first + i;
        const struct ha_process_row *p = &v->pod[pod];

        if ((p->data & HA_DATA_WIPED) == 0) {
            continue; /* its timer is not armed: refill() disarms it */
        }
        bool is_due = works && can_be_filled(v, pod);
        bool is_short =
            v->p->program->rejoins_alone || (p->data & HA_DATA_ADMITTED) != 0;

        ha_arm_while(v->run, ha_pod_timer(v, HA_QUORUM_REFILL, pod), is_due,
                     is_short ? ha_quorum_plan(v)->refill
                              : ha_quorum_plan(v)->operator_refill);
    }
}

void ha_repair_reconcile(struct ha_world *v, struct ha_kube *k)
{
    if ((k->dirty & HA_DIRTY_DISK) != 0) {
        look_at_disks(v, k);
    }
    reconcile_restore(v, k);
    reconcile_refills(v);
}

static void refill(struct ha_world *v, struct ha_kube *k, uint32_t pod)
{
    uint32_t volume = ha_kube_volume_of(k, pod);

    v->pod[pod].data &= (uint8_t) ~(HA_DATA_WIPED | HA_DATA_ADMITTED);
    sim_disarm(v->run, ha_pod_timer(v, HA_QUORUM_REFILL, pod));
    if (volume != UINT32_MAX) {
        k->infra.disk[volume].is_blank = 0;
    }
}

static void restore(struct ha_world *v, struct ha_kube *k)
{
    ha_quorum_row(v)->data_is_lost = 0;
    ha_world_notes(v)->data_cause = 0;
    for (uint32_t i = 0; i < v->p->n_pods; i++) {
        uint32_t pod = v->p->first + i;
        uint32_t volume = ha_kube_volume_of(k, pod);

        if (volume == UINT32_MAX || !is_lost_volume(v, volume)) {
            refill(v, k, pod);
        }
    }
}

void ha_repair_fire(struct ha_world *v, struct ha_kube *k, uint32_t timer, uint32_t pod)
{
    if (timer == HA_QUORUM_RESTORE) {
        restore(v, k);
    } else {
        refill(v, k, pod);
    }
    ha_kube_touch(k, HA_ALL_ROWS);
}
