/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the rows of a comparison of sizes would do with more frequent failures. These
 * figures change no recommendation; models/advice/higher_rates.h simulates them. */
#ifndef HA_RATE_CURVES_H
#define HA_RATE_CURVES_H

#include "sim/result.h"

#define HA_N_RATE_FACTORS   3
#define HA_MOST_RATE_CURVES 8

/* The factors on the failure rates of nodes, pods, disks and zones. The first is 1. */
extern const double ha_rate_factor[HA_N_RATE_FACTORS];

struct ha_rate_curve {
    /* The downtimes per year. One in the middle is not known if it is too vague. */
    struct sim_estimate down_s[HA_N_RATE_FACTORS];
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
};

/* What the curves show. If several findings hold, the first one is given. */
enum ha_rate_finding {
    /* A row has much less downtime than the recommended one at the given rates. */
    HA_RATES_WINS_AS_GIVEN,
    /* The other findings are about the highest factor. */
    HA_RATES_LARGER_WINS,   /* A larger size has much less downtime. */
    HA_RATES_LACKS_SETTING, /* See ha_rate_failed_zone. */
    HA_RATES_OTHER_WINS,    /* Another row has much less downtime. */
    HA_RATES_NO_GAIN,       /* Every larger size has more downtime. */
    HA_RATES_LITTLE_GAIN,   /* No larger size has much less. */
    HA_RATES_STILL_LEAST,   /* There is no larger size, and all other rows have more. */
    HA_RATES_UNCLEAR        /* The intervals are too wide for any of these. */
};

/* Two rows, of which the first has less downtime. */
struct ha_rate_pair {
    uint32_t better, worse;
};

/* Returns the finding, and writes the rows that it compares. For HA_RATES_NO_GAIN, the
 * worse one is the last larger size. Otherwise both may be the recommended one. */
enum ha_rate_finding ha_rate_finding_of(const struct ha_rate_curves *c,
                                        struct ha_rate_pair *pair);

/* Does the better row surely have less downtime at factor k? */
bool ha_rate_pair_holds(const struct ha_rate_curves *c, struct ha_rate_pair pair,
                        int k);

/* Finds a row that counts a failed zone, and at the highest factor has more downtime
 * than a row that may lose fewer members. That setting is then the likely cause, and
 * the size is not. Returns false if there is none. */
bool ha_rate_failed_zone(const struct ha_rate_curves *c, struct ha_rate_pair *pair);

/* Returns the row whose curve stands for row i, because they differ only by noise. That
 * is the recommended row if possible, or else an earlier row, or else i itself. */
uint32_t ha_rate_leader(const struct ha_rate_curves *c, uint32_t i);

#endif
