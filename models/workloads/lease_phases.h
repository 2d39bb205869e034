/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The state of a Lease and of its candidates, for every program that has one: the
 * behaviour `leader`, and kube-controller-manager. In each function, v->p is the
 * program.
 */
#ifndef HA_LEASE_PHASES_H
#define HA_LEASE_PHASES_H

#include "models/workloads/behaviour.h"

enum ha_lease_phase {
    HA_LEASE_HELD,     /* a holder leads and can renew */
    HA_LEASE_CUT,      /* the holder cannot renew; a later try may still succeed */
    HA_LEASE_DOOMED,   /* its last try failed: it will stop */
    HA_LEASE_EXPIRING, /* no holder; the record has not expired */
    HA_LEASE_OPEN      /* expired: the first candidate that polls takes it */
};

/* The row of the program. One byte for each pod follows it (`pod_bytes`). */
struct ha_lease_row {
    uint16_t holder;         /* pod row whose name is in the lease, or HA_NO_POD */
    uint8_t phase;           /* enum ha_lease_phase */
    uint8_t has_controllers; /* the holder has begun to work */
    uint8_t is_late;         /* the holder stops after its record has expired */
    uint8_t pad[3];
};
static_assert(sizeof(struct ha_lease_row) == 8, "no hidden padding");

/* The timers of a lease. Those of the program come after them. */
enum ha_lease_timer {
    HA_LEASE_NEXT_PHASE,
    HA_LEASE_CANDIDATE, /* [pod] its first poll after its waiting time */
    HA_LEASE_LAST_POLL, /* [pod] a lease duration after its last poll before a cut */
    HA_LEASE_N_TIMERS
};

/* Indexes of distributions (struct ha_lease_dists). The constants of a program with a
 * lease begin with this struct. */
struct ha_lease_plan {
    /* The election runs in this pod, and its calls reach the lease. Pure. */
    bool (*can_try)(const struct ha_world *v, uint32_t pod);
    uint32_t expiry, last_try, give_up, expiry_after, looks, looks_and_waits, waits;
    uint32_t takeover[2], last_poll[2], after_read[2]; /* [is_late] */
    bool stops_late;
};

/* What a timer of the lease asks of the program. */
enum ha_lease_news {
    HA_LEASE_NO_NEWS,
    HA_LEASE_GIVEN_UP, /* the deadline has passed: the holder exits */
    HA_LEASE_WON       /* the pod of the timer may take the lease: ha_lease_hold() */
};

/* The state of the lease. */
static inline struct ha_lease_row *ha_lease_row(const struct ha_world *v)
{
    return ha_world_row(v);
}

/* Fills `out`, except can_try, and makes the timers. */
void ha_lease_make_plan(const struct ha_world_plan *plan, struct ha_program_plan *p,
                        struct ha_builder *b, struct ha_lease_plan *out);

/* From now on the pod holds the lease. */
void ha_lease_hold(struct ha_world *v, uint32_t pod);

/* The holder gives up a lease that it holds: the next candidate that polls takes it. */
void ha_lease_release(struct ha_world *v);

/* Follows the holder and the candidates after a change of their pods or links. */
void ha_lease_reconcile(struct ha_world *v);

/* A timer below HA_LEASE_N_TIMERS has fired. */
enum ha_lease_news ha_lease_fire(struct ha_world *v, uint32_t timer, uint32_t pod);

/* One sentence about such a timer, like snprintf. */
int ha_lease_explain(const struct ha_world *v, uint32_t timer, uint32_t pod, char *text,
                     size_t size);

/* Did the timer concern only a candidate, and leave the lease as it was? */
bool ha_lease_is_idle_poll(const struct ha_world *v, uint32_t timer);

#endif
