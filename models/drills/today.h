/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Which losses stop a service with the pods where the input has them. */
#ifndef HA_TODAY_H
#define HA_TODAY_H

#include "models/lint/lint.h"
#include "models/readers/load.h"

struct ha_today_names {
    uint32_t n;
    const char **word;
};

struct ha_today {
    /* The input has pods of all needed workloads, or those that it has show a stop. */
    bool is_known;
    bool is_complete; /* it has pods of all of them, and no setting adds one */
    bool is_down;     /* without any loss */
    struct ha_today_names zones, nodes;
    /* Of a stop: "both pods of web are on node n1"; else NULL. */
    const char *why;
    uint32_t workload;  /* the one that `why` names */
    const char *remedy; /* of crowded pods; @ stands for the workload */
    bool is_crowded;    /* several of its pods share that node or zone */
};

/* Judges the service lint->judged by the Pods of its design. They say nothing if
 * a setting changes their placement rules, because they will be replaced. `space`
 * is the namespace of a virtual cluster that is known to run; else NULL. The texts are
 * copied into the arena. */
struct ha_today ha_today_of(struct sim_arena *arena, const struct ha_lint *lint,
                            const struct ha_design_request *request, const char *space);

#endif
