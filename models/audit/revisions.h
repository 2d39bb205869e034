/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What differs between two revisions of a cluster. */
#ifndef HA_REVISIONS_H
#define HA_REVISIONS_H

#include "models/audit/audit.h"

/* In the order in which they are listed. */
enum ha_revision_kind {
    HA_REVISION_BROKEN,
    HA_REVISION_WEAKER,
    HA_REVISION_WORSE,
    HA_REVISION_UNDECIDED,
    HA_REVISION_ADDED,
    HA_REVISION_BETTER,
    HA_REVISION_REMOVED,
    HA_N_REVISION_KINDS
};

struct ha_revised_row {
    enum ha_revision_kind kind;
    const struct ha_audit_row *before, *after; /* one of them may be NULL */
    struct ha_change_verdict change;
    double more_s; /* downtime a year; 0 if the figures cannot be compared */
};

struct ha_revisions {
    uint32_t n, n_of[HA_N_REVISION_KINDS];
    struct ha_revised_row *item; /* the services that differ, worst first */
    enum ha_verdict verdict;     /* missed: one of them is worse */
};

/* Compares two finished audits. It simulates pairs of shapes where their totals leave
 * the change undecided. The result lives as long as both audits. */
struct ha_revisions ha_revisions_find(const struct ha_audit *before,
                                      struct ha_audit *after, struct ha_runner runner);

/* The row of the new revision, else that of the old one. */
const struct ha_audit_row *ha_revised_row_of(const struct ha_revised_row *revised);

#endif
