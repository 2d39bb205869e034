/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Noise is no reason to pay more. So a short run would keep the cheapest design, even a
 * single point of failure that a longer run shows to be far worse. The drills need no
 * long run, so they decide instead.
 */
#include "models/advice/choice/short_runs.h"

constexpr double FAR_WORSE = 2; /* a factor in downtime */

/* Could a longer run recommend the rival without any requirement? */
static bool may_replace(const struct ha_contender *rival, const struct ha_contender *o)
{
    static const enum ha_row_objection grave[] = {HA_ONLY_SPOT, HA_GIVES_UP_FAILURE,
                                                  HA_GIVES_UP_HEADROOM,
                                                  HA_UNPRICED_SITE, HA_FURTHER_SITE};

    for (size_t k = 0; k < sizeof(grave) / sizeof(*grave); k++) {
        if (rival->has[grave[k]]) {
            return false;
        }
    }
    return !ha_is_barred(rival) && rival->shortfall == 0 &&
           rival->upheaval <= o->upheaval;
}

static bool may_be_far_worse(const struct ha_contender *o,
                             const struct ha_contender *rival)
{
    return o->estimate_s.is_known && rival->estimate_s.is_known &&
           o->estimate_s.high > FAR_WORSE * rival->estimate_s.low;
}

void ha_doubt_single_points(struct ha_contest *c)
{
    const struct ha_contender *end = c->offer + c->n;

    for (struct ha_contender *o = c->offer; o < end; o++) {
        for (const struct ha_contender *rival = c->offer; rival < end; rival++) {
            if (o->tolerance == 0 && o->shortfall == 0 && rival->tolerance > 0 &&
                may_replace(rival, o) && may_be_far_worse(o, rival)) {
                o->shortfall = 1;
            }
        }
    }
}
