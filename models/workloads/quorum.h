/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The parts of the behaviour `quorum`, from the top to the ground:
 *
 *   quorum.c         its row in the table: is it up, whose fault is it, timelines
 *   quorum_plan.c    distributions and timers
 *   quorum_member.c  the process of a member that has its own container
 *   fencing.c        one of two members powers the other off, and continues alone
 *   repair.c         members without data; what people do when a majority is gone
 *   raft.c           who votes, who leads, and how long nobody does
 *   links.c          members that cannot reach each other
 *
 * In each function, v->p is a quorum. Its members are its n_pods rows, and `needed` of
 * them are a majority, unless people have removed some (ha_quorum_majority).
 */
#ifndef HA_QUORUM_H
#define HA_QUORUM_H

#include "models/workloads/behaviour.h"
#include "models/workloads/election.h"

enum ha_quorum_timer {
    HA_QUORUM_ELECTION,   /* a leader is elected, or one steps down */
    HA_QUORUM_SLOW_FSYNC, /* the disk of the leader was too slow */
    HA_QUORUM_RESTORE,    /* the lost data is restored from a backup */
    HA_QUORUM_REFILL,     /* [member] its lost data is restored */
    HA_QUORUM_STICKY,     /* [member] connections to its silent node end */
    HA_QUORUM_REBUILD,    /* people start a new cluster from a surviving member */
    HA_QUORUM_FORCE,      /* they do so because the quorum has been lost for too long */
    HA_QUORUM_FENCE       /* a member has powered its only peer off */
};

struct ha_quorum_row {
    uint16_t leader; /* pod row, or HA_NO_POD */
    uint16_t winner; /* of the election that is under way, or HA_NO_POD */
    uint16_t holder; /* of a file without a volume: the pod that has it, or HA_NO_POD */
    uint8_t data_is_lost;  /* a majority has lost its data */
    uint8_t is_leaderless; /* the disks are too slow for any leader to stay */
    uint8_t members_up;    /* derived: members that vote and store */
    uint8_t works;         /* derived: leader, majority and data are there */
    uint8_t needs_people;  /* derived: the members with data are no majority */
    uint8_t n_removed;     /* members marked HA_DATA_REMOVED */
    uint8_t is_overdue;    /* people would force a quorum, but lack a survivor */
    uint8_t pad;
};
static_assert(sizeof(struct ha_quorum_row) == 14, "no hidden padding");

/* Indexes of distributions and choices. */
struct ha_quorum_plan {
    uint32_t step_down, regained;
    uint32_t *lost;      /* [survivors]: election after a leader's death */
    uint32_t closed;     /* election after its process has ended, if that is sooner */
    uint32_t deposed;    /* election after the return of a member with a higher term */
    uint32_t slow_fsync; /* the leader's disk is too slow; HA_NO_DIST: it never is */
    uint32_t slow_gap;   /* time without leader then; HA_NO_DIST: one election */
    double n_merged;     /* the elections for which that time stands */
    uint32_t refill, operator_refill, sticky;
    uint32_t force, force_now, fence; /* only with these settings of the program */
    uint32_t leader_choice;
};

/* The state of the quorum. */
static inline struct ha_quorum_row *ha_quorum_row(const struct ha_world *v)
{
    return ha_world_row(v);
}

/* The constants of the quorum. */
static inline const struct ha_quorum_plan *ha_quorum_plan(const struct ha_world *v)
{
    return v->p->constants;
}

/* The number of members that must be up. Removed members do not count in it. */
static inline uint32_t ha_quorum_majority(const struct ha_world *v)
{
    const uint32_t n_removed = ha_quorum_row(v)->n_removed;

    return n_removed == 0 ? v->p->needed : (v->p->n_pods - n_removed) / 2 + 1;
}

/* Is the pod row that of a member? */
static inline bool ha_quorum_has(const struct ha_program_plan *p, uint32_t pod)
{
    return pod - p->first < p->n_pods;
}

/* False: the link between this member and the leader has failed. */
static inline bool ha_raft_hears_leader(const struct ha_world *v, uint32_t pod)
{
    const uint16_t leader = ha_quorum_row(v)->leader;

    return leader == HA_NO_POD || ha_infra_link_works(&v->k->infra, pod, leader);
}

/* Does this member answer its clients while the quorum works? */
static inline bool ha_member_serves(const struct ha_world *v, uint32_t pod)
{
    return v->pod[pod].is_member && ha_raft_hears_leader(v, pod);
}

/* ---- quorum.c ---- */

/* Is the pod on a node that fell silent? New connections to it hang; they are not
 * refused. */
bool ha_member_is_silent(const struct ha_world *v, uint32_t pod);
/* The share of connections that hang, of clients that connect to all members. */
double ha_quorum_hanging_share(const struct ha_world *v);

/* ---- quorum_plan.c ---- */

/* `plan` of the behaviour. */
void ha_quorum_make_plan(const struct ha_world_plan *plan, struct ha_program_plan *p,
                         struct ha_builder *b);
/* Election timing by the program and the catalogue. */
struct ha_etcd_timing ha_raft_timing(const struct ha_design *design,
                                     const struct ha_program *program);

/* ---- quorum_member.c ---- */

extern const struct ha_process ha_member_process;

/* ---- fencing.c; only for a program with fencing_s ---- */

/* Marks the members that must wait for their peer. Call it before ha_raft_refresh. */
void ha_fencing_watch_boots(struct ha_world *v, struct ha_kube *k);
/* Arms the timer FENCE while a member can fence its peer. */
void ha_fencing_reconcile(struct ha_world *v);
/* That timer has fired. */
void ha_fencing_fire(struct ha_world *v, struct ha_kube *k);
/* The process received SIGTERM: its member leaves the cluster first. */
void ha_fencing_member_leaves(struct ha_world *v, uint32_t pod);

/* ---- repair.c ---- */

/* Such a file is the one member of its store, whichever row its pod has. It is lost
 * when the pod is deleted, even if no process ends then. */
bool ha_repair_is_file_in_pod(const struct ha_program *program);
/* Notices lost data, and arms the timers that bring it back. */
void ha_repair_reconcile(struct ha_world *v, struct ha_kube *k);
/* Takes a member out of the cluster. It rejoins with new data when it can. */
void ha_repair_remove(struct ha_world *v, uint32_t pod);
/* Starts a new cluster from this member, without those that cannot join it now. */
void ha_repair_force(struct ha_world *v, struct ha_kube *k, uint32_t seed);
/* The timer RESTORE, REBUILD, FORCE or REFILL has fired. */
void ha_repair_fire(struct ha_world *v, struct ha_kube *k, uint32_t timer,
                    uint32_t pod);
/* The pod object was deleted, and data in an emptyDir with it. */
void ha_repair_pod_removed(struct ha_world *v, uint32_t pod);

/* ---- raft.c ---- */

/* Does the process of this member run? Pure. */
bool ha_raft_has_process(const struct ha_world *v, uint32_t pod);
/* Brings the derived fields of the members and the quorum up to date. */
void ha_raft_refresh(struct ha_world *v);
/* Arms or stops the timers of elections. */
void ha_raft_reconcile(struct ha_world *v);
/* The timer ELECTION, SLOW_FSYNC or STICKY has fired. */
void ha_raft_fire(struct ha_world *v, uint32_t timer, uint32_t pod);
/* The process received SIGTERM: if it leads, it hands leadership over. */
void ha_raft_leader_leaves(struct ha_world *v, uint32_t pod);
/* The process of a member has ended. */
void ha_raft_member_stopped(struct ha_world *v, uint32_t pod, enum ha_stop how);
/* The member's node fell silent: connections hang until keepalive ends them. */
void ha_raft_keep_connections(struct ha_world *v, uint32_t pod);
/* Connections reach the member again. */
void ha_raft_drop_connections(struct ha_world *v, uint32_t pod);

/* ---- links.c; pure, after ha_raft_refresh ---- */

/* Could this member lead, that is, does it reach a majority? */
bool ha_raft_can_lead(const struct ha_world *v, uint32_t pod);
/* Some member could lead. */
bool ha_raft_has_quorum(const struct ha_world *v);

#endif
