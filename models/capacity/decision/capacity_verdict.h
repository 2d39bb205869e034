/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The verdict on a question of capacity, which sets the exit code. */
#ifndef HA_CAPACITY_VERDICT_H
#define HA_CAPACITY_VERDICT_H

#include <stdbool.h>

/* What the searches and the choice have found. */
struct ha_capacity_evidence {
    bool has_shortage;   /* A cluster that the user asked about fails with some load. */
    bool keeps_shortage; /* The answer keeps today's row, whose nodes fail. */
    bool sizes_new_cluster; /* No nodes run today, and the user has named no number. */
    bool has_count;         /* Some row has a number of nodes that is enough. */
    bool is_unread; /* Assumed nodes stand in for those that the input describes. */
    bool is_load_unknown;
    bool resizes_assumed; /* ha_resizes_assumed holds for a cluster that is judged. */
};

/* A miss gives exit code 3. */
enum ha_capacity_miss { HA_MISSES_NOTHING, HA_MISSES_HEADROOM, HA_MISSES_ANY_COUNT };

/* Without a miss, a doubt gives exit code 4. */
enum ha_capacity_doubt {
    HA_DOUBTS_NOTHING,
    HA_DOUBTS_NODES,
    HA_DOUBTS_LOAD,
    HA_DOUBTS_SIZE
};

struct ha_capacity_verdict {
    enum ha_capacity_miss miss;
    enum ha_capacity_doubt doubt;
};

/* Gives the verdict for all formats and for the exit code. */
struct ha_capacity_verdict ha_capacity_judge(struct ha_capacity_evidence e);

#endif
