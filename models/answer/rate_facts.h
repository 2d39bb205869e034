/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the rows of a comparison of sizes would do with more frequent failures. These
 * figures change no recommendation; models/advice/higher_rates.h simulates them. */
#ifndef HA_RATE_FACTS_H
#define HA_RATE_FACTS_H

#include "sim/result.h"

#define HA_N_RATE_FACTORS   3
#define HA_MOST_RATE_CURVES 8

/* The factors on the failure rates of nodes, pods, disks and zones. The first is 1. */
extern const double ha_rate_factor[HA_N_RATE_FACTORS];

struct ha_rate_curve {
    /* The downtimes per year. One at a higher rate is not known if it is too vague. */
    struct sim_estimate down_s[HA_N_RATE_FACTORS];
    bool is_supported[HA_N_RATE_FACTORS]; /* Otherwise only a bound is printed. */
    bool is_larger;      /* True if it has more replicas than the recommended design. */
    uint32_t n_may_lose; /* The members that its quorum may lose. */
    /* True if it tolerates a zone outage, but its spread counts the failed zone. */
    bool counts_failed_zone;
};

/* Has a curve for each row of the table, in the same order. */
struct ha_rate_curves {
    uint32_t n;
    uint32_t recommended;
    struct ha_rate_curve curve[HA_MOST_RATE_CURVES];
    bool are_specified; /* True if the first rates are the user's own. */
    /* Which kinds of failures are simulated in any row, and so become more frequent. */
    bool nodes_fail, pods_fail, disks_fail, zones_fail;
};

#endif
