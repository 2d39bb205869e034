/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Turns the node groups of a cloud into the pools of a host. */
#ifndef HA_NODE_GROUPS_H
#define HA_NODE_GROUPS_H

#include "models/readers/installers/draft.h"

/* One group of equal nodes. Each number is for all its zones together. */
struct ha_cloud_group {
    struct ha_yaml *pool;        /* from ha_group_new_pool, with what each node has */
    const struct ha_yaml *zones; /* list */
    int64_t count;
    int64_t least;         /* the declared minimum */
    int64_t limit;         /* the declared maximum, with or without an autoscaler */
    const char *limit_key; /* If given, a note says whether that maximum acts. */
    bool can_grow;         /* It has an autoscaler, */
    int64_t most;          /* which adds nodes up to this number. */
    int64_t n_on_demand;   /* The first so many nodes are never spot nodes, */
    int64_t spot_percent;  /* and this share of the others is. */
    int64_t batch;         /* the nodes that an update drains at a time */
    bool is_repaired;
};

/* The groups of one cluster so far. */
struct ha_cloud_groups {
    struct ha_draft *d;
    struct ha_yaml *zones;       /* of the cluster */
    struct ha_yaml *empty_pools; /* for zones that a group has no node in yet */
    int64_t n_nodes, n_repaired, concurrency;
};

/* Starts without groups, and gives the draft its list of zones. */
struct ha_cloud_groups ha_groups_begin(struct ha_draft *d);

/* Takes over the pools of earlier files about the same cluster. Those of another
 * cluster fail the draft. */
void ha_groups_keep_earlier(struct ha_cloud_groups *all);

/* Adds the pools of a group to the draft. */
void ha_groups_add(struct ha_cloud_groups *all, struct ha_cloud_group group);

/* Adds the pools without nodes. Call it after the last group. */
void ha_groups_keep_empty(struct ha_cloud_groups *all);

/* Sets the host's automatic repair and its concurrent drains. */
void ha_groups_set_upkeep(const struct ha_cloud_groups *all);

/* Returns a pool that has only its name. Messages about it will point to `at`. */
struct ha_yaml *ha_group_new_pool(struct ha_draft *d, const char *name,
                                  const struct ha_yaml *at);

/* Returns the type with the least memory in the list at a path, or `fallback` if there
 * is no list. */
const char *ha_group_smallest_type(struct ha_draft *d, const struct ha_yaml *map,
                                   const char *path, const char *fallback);

/* Gives a pool a limit on pods that holds for every node type. */
void ha_group_fix_pod_limit(struct ha_draft *d, struct ha_yaml *pool, int64_t n_pods);

/* Enters the nodes' route to the public endpoint of EKS as unread. The entry gives
 * its object, path and place. `key` is the setting that makes the endpoint private. */
void ha_leave_out_route(struct ha_draft *d, struct ha_account_entry entry,
                        const char *key);

#endif
