/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Volumes that exist, against a new hard rule on where their pods may run. */
#ifndef HA_MISPLACED_VOLUMES_H
#define HA_MISPLACED_VOLUMES_H

#include "models/lint/lint.h"

struct ha_misplaced {
    /* One sentence: which volumes to replace, or what to check if they are not in the
     * input. NULL: no volume can contradict the rule. */
    const char *words;
    /* For --set, if some must be replaced: the rule places all pods of the workload. */
    uint32_t n;
    const char **setting;
    /* A pod is known to stay Pending, or may do so and the service cannot spare it. */
    bool can_harm;
};

/* For the rules that the fix of a finding adds, or gives an effect. */
struct ha_misplaced ha_misplaced_by_fix(struct sim_arena *arena,
                                        const struct ha_design *design,
                                        const struct ha_lint_finding *f);

/* For the rules that act on `next_w` of the design `next`, but not yet on `w`. */
struct ha_misplaced ha_misplaced_by_template(struct sim_arena *arena,
                                             const struct ha_design *design,
                                             const struct ha_workload *w,
                                             const struct ha_design *next,
                                             const struct ha_workload *next_w);

/* Do the volumes of a StatefulSet hold its pods in their zones, or on their nodes? */
bool ha_volumes_hold_pods(const struct ha_design *design, const struct ha_workload *w,
                          bool on_nodes);

/* The same, but false if that is only assumed. A rule that keeps the pods apart is then
 * still needed. */
bool ha_volumes_surely_hold(const struct ha_design *design, const struct ha_workload *w,
                            bool on_nodes);

/* The rest of a setting behind a path (may be NULL) and its dot: "b=1" or "[0]=1" or
 * "=1". NULL if the setting is about another path. */
const char *ha_setting_below(const char *setting, const char *path);

#endif
