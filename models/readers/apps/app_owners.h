/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Workloads for the pods whose owner the input lacks, or is of a kind not read. */
#ifndef HA_APP_OWNERS_H
#define HA_APP_OWNERS_H

#include "models/design/live_pods.h"

/* Which pods become workloads, beside those that a Service of the input selects. The
 * others stay load on their nodes. */
struct ha_adoption {
    bool takes_all;
    bool has_nodes; /* without Nodes, the pods of CloudNativePG and Strimzi are taken */
    const char *service; /* the pods whose workload has this name; or NULL */
};

/* Appends these workloads to `objects`. They have no apiVersion, and the kind of the
 * true owner under nines.owner. `pods` may be NULL. */
void ha_app_adopt_pods(struct sim_arena *arena, struct ha_yaml *objects,
                       const struct ha_live_pods *pods, struct ha_adoption wanted);

/* The name of a Pod's workload: that of its owner without a revision, else its own. */
const char *ha_app_owner_name(struct sim_arena *arena, const struct ha_yaml *pod);

/* Was this workload made from pods? */
bool ha_app_is_adopted(const struct ha_yaml *object);

#endif
