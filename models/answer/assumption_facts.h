/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the figures of an answer on designs rest on, and what its costs cover. */
#ifndef HA_ASSUMPTION_FACTS_H
#define HA_ASSUMPTION_FACTS_H

#include "sim/result.h"

struct ha_answer_row;

struct ha_assumption_facts {
    const char *briefs; /* those of the notes (design/notes.h), or NULL */

    /* The downtime of one row within the uncertainty of the failure rates. */
    const struct ha_answer_row *ranged;
    struct sim_estimate range_s;
    const char *beside; /* what the high end includes beyond the downtime, or NULL */
    bool is_unbounded;  /* True if a doubt leaves the downtime unknown. */

    bool prices_hosts;     /* True if the costs are those of whole regions. */
    bool is_whole_bill;    /* True if the recommended row pays for more than pods. */
    bool has_outside_cost; /* True if any row pays for a service outside the cluster. */
    bool has_free_pods;    /* True if any row has pods without requests. */
};

#endif
