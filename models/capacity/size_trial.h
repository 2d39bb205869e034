/* SPDX-License-Identifier: GPL-3.0-or-later */
/* One size of the cluster that the search for nodes tries, and the state of that
 * search. */
#ifndef HA_SIZE_TRIAL_H
#define HA_SIZE_TRIAL_H

#include "models/capacity/capacity_search.h"

struct ha_size_trial {
    struct ha_size_trial *next;
    int32_t steps[HA_MOST_POOLS];
    struct ha_settings settings; /* that give the cluster this size */
    bool is_price_estimate, is_arm, is_for_drain, lacks_zones;
    struct ha_eviction eviction;
    bool has_room[HA_N_RESERVES], has_pool_room[HA_N_RESERVES], stays_up[HA_N_RESERVES];
    const char *short_of[HA_N_RESERVES]; /* literals */
    const char *pending;                 /* see ha_pending_workload */
    const char *waiting;                 /* as in ha_nodes_needed */
    bool is_drilled[HA_N_RESERVES], is_tolerant[HA_N_RESERVES];
    uint32_t n_nodes, n_workers;
    struct ha_pool_use *pool; /* NULL if the host was refused */
    double usd_month;
    double needed_frac[HA_N_RESERVES]; /* estimate, as a share of these nodes */
};

struct ha_size_search {
    const struct ha_capacity_request *request;
    struct sim_arena *arena;
    struct ha_host_scale scale;
    const char *type;
    const struct ha_capacity *before; /* of a smaller load; or NULL */
    struct ha_size_trial *trials;
    struct ha_capacity *out;
    uint32_t n_tenant_pods; /* of the first design */
    bool runs_load[HA_MOST_POOLS +
                   1]; /* The load that is sized runs in the pool today. */
    /* What is tested. */
    enum ha_reserve reserve;
    bool needs_up, ignores_stranded;
    /* If the size must be safe to shrink to, the size that it replaces; else NULL. */
    const struct ha_size_trial *shrunk;
    int32_t steps[HA_MOST_POOLS];
    int32_t pool; /* the one that varies; negative: all grow from `base` */
    int32_t base[HA_MOST_POOLS], floor[HA_MOST_POOLS];
};

/* Fills a trial from a fleet that is placed already. */
void ha_trial_note(struct ha_size_search *s, struct ha_size_trial *t,
                   struct ha_fleet *f, const struct ha_reserves *r);

/* A host that the readers refuse, as too small for the design, has no reserve. Returns
 * false then, and fills err. */
bool ha_trial_run(struct ha_size_search *s, struct ha_size_trial *t,
                  struct sim_err *err);

/* Adds an empty trial for s->steps. */
struct ha_size_trial *ha_trial_add(struct ha_size_search *s);

/* The trial with x steps; s->steps has them afterwards. */
struct ha_size_trial *ha_trial_at(struct ha_size_search *s, int32_t x);

/* Do the drills of a reserve, and of those before it, pass on the host of a trial? */
bool ha_trial_is_tolerant(struct ha_size_search *s, struct ha_size_trial *t,
                          enum ha_reserve reserve);

/* Does a trial keep each pool's declared minimum, and lose no more pods to an eviction
 * of the spot nodes than s->shrunk does? */
bool ha_trial_is_safe(const struct ha_size_search *s, const struct ha_size_trial *t);

/* Does the host with x steps pass what the search tests? `context` is the search. */
bool ha_trial_passes(void *context, int32_t x);

/* Returns a trial with one node fewer than `t`, which is that of a pool in a zone, if
 * that trial passes and is safe. Otherwise it returns `t`. */
struct ha_size_trial *ha_trial_without(struct ha_size_search *s,
                                       struct ha_size_trial *t, uint32_t pool,
                                       uint32_t zone);

/* Returns a trial that passes as the size for s->reserve. */
struct ha_nodes_needed ha_trial_describe(struct ha_size_search *s,
                                         struct ha_size_trial *t, const char *short_of);

/* Returns what the host with x steps lacks, and notes it as the limit of a pool. The
 * host must not pass. */
const char *ha_trial_lack(struct ha_size_search *s, uint32_t pool, int32_t x);

#endif
