/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The state of a lease, and what all programs with a lease share (leader.c). */
#ifndef HA_LEADER_H
#define HA_LEADER_H

#include "models/workloads/behaviour.h"

enum ha_lease_phase {
    HA_LEASE_HELD,     /* a holder leads and can renew */
    HA_LEASE_CUT,      /* the holder cannot renew; a later try may still succeed */
    HA_LEASE_DOOMED,   /* its last try failed: it will stop */
    HA_LEASE_EXPIRING, /* no holder; the record has not expired */
    HA_LEASE_OPEN      /* expired: the first candidate that polls takes it */
};

struct ha_lease_row {
    uint16_t holder;         /* pod row whose name is in the lease, or HA_NO_POD */
    uint8_t phase;           /* enum ha_lease_phase */
    uint8_t has_controllers; /* the holder has begun to work */
    uint8_t is_unread;       /* lost in an outage of the API: some had not read it */
    uint8_t api_was_up;      /* at the last reconcile */
    uint8_t pad[2];
};
static_assert(sizeof(struct ha_lease_row) == 8, "no hidden padding");

/* The state of the lease of v->p. */
static inline struct ha_lease_row *ha_lease_row(const struct ha_world *v)
{
    return ha_world_row(v);
}

/* A takeover by this pod has failed. */
static inline bool ha_leader_hangs(const struct ha_world *v, uint32_t pod)
{
    return (v->k->pod[pod].flags & HA_POD_HUNG) != 0;
}

/* The pod has taken over a lease. True, with the probability failover.fail_prob drawn
 * from the stream `choice`: it does not do the work, until people restart it. */
bool ha_leader_takeover_fails(struct ha_world *v, struct ha_kube *k, uint32_t choice,
                              uint32_t pod);

/* The pod that holds the lease and can renew it, or HA_NO_POD. */
uint32_t ha_leader_holder(const struct ha_world *v);

/* One sentence about the phase that the lease has entered, like snprintf. */
int ha_leader_explain_phase(const struct ha_world *v, char *text, size_t size);

#endif
