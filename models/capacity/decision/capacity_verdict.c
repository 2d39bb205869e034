/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The verdict is about the clusters that the user has asked about, before any order.
 * Today's cluster counts too if the answer is to keep it. A new cluster has no nodes
 * that could be too few, so it fails only if no number of nodes is enough.
 */
#include "models/capacity/decision/capacity_verdict.h"

static enum ha_capacity_miss find_miss(struct ha_capacity_evidence e)
{
    if (e.sizes_new_cluster) {
        return e.has_count ? HA_MISSES_NOTHING : HA_MISSES_ANY_COUNT;
    }
    return e.has_shortage || e.keeps_shortage ? HA_MISSES_HEADROOM : HA_MISSES_NOTHING;
}

static enum ha_capacity_doubt find_doubt(struct ha_capacity_evidence e)
{
    if (e.is_unread) {
        return HA_DOUBTS_NODES;
    }
    if (e.is_load_unknown) {
        return HA_DOUBTS_LOAD;
    }
    return e.resizes_assumed ? HA_DOUBTS_SIZE : HA_DOUBTS_NOTHING;
}

struct ha_capacity_verdict ha_capacity_judge(struct ha_capacity_evidence e)
{
    return (struct ha_capacity_verdict){find_miss(e), find_doubt(e)};
}
