/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * One outage that shows what a better design is good for: the cause of which it avoids
 * the most downtime, played as a drill on both designs.
 */
#ifndef HA_AVOIDABLE_OUTAGE_H
#define HA_AVOIDABLE_OUTAGE_H

#include "models/analysis/quantities.h"
#include "models/drills/drill.h"

#define HA_MOST_FAILURES 2

/* A drill that was played on one design. */
struct ha_played_drill {
    bool is_played;
    uint32_t n_failures;
    const char *order[HA_MOST_FAILURES]; /* as for `nines trace --do` */
    const char *failure;                 /* what happened: "zone a failed" */
    const char *reason; /* "etcd has 1 of 3 members and needs 2"; or NULL */
    double downtime_s;  /* of the judged service; infinity: it never ended */
    struct ha_trace trace;
    struct ha_drill drill; /* private */
};

/* It must not be moved. */
struct ha_avoidable_outage {
    const char *cause;        /* NULL: there is nothing to show */
    bool is_largest;          /* else a larger cause cannot be played */
    double before_s, after_s; /* downtime a year of the cause in the two designs */
    /* `after` is not played without a better design, or if the failure cannot happen
     * there. */
    struct ha_played_drill before, after;
    struct sim_arena arena;
};

/* Chooses the cause and a typical outage of it. `after` is the better design; with NULL
 * the cause is the largest one of `before` that does not stop every design alike. The
 * drills have seeds from `seed` on. The targets must outlive the result. */
void ha_avoidable_outage_find(const struct ha_finding *before,
                              const struct ha_finding *after, uint64_t seed,
                              struct ha_avoidable_outage *out);

/* Frees a result. One that is all zero may be released, too. */
void ha_avoidable_outage_release(struct ha_avoidable_outage *outage);

#endif
