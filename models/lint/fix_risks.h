/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Which fixes are written only if the user names them. */
#ifndef HA_FIX_RISKS_H
#define HA_FIX_RISKS_H

#include "models/lint/lint.h"

/* Is it the risk of a hard rule on assumed nodes? The address of the text decides. */
bool ha_is_pending_risk(const char *why);

/* The risk of a minDomains that gives each pod its own node, with none to spare. */
#define HA_WAITING_RISK                                                                \
    "while a node is down, its pod stays Pending, so rollouts and further drains may " \
    "hang until that node is back"

/* The name of such a fix, if it only helps against a node failure during a drain. Its
 * finding is a note, and may follow another one of its rule. */
#define HA_CURE_FOR_DRAINS "limit @ to one pod per node"
/* The same for more members than nodes. No requirement ends its risk. */
#define HA_CURE_FOR_SHARED_NODES "add minDomains to @'s spread constraint"

bool ha_fix_is_for_drains(const struct ha_lint_finding *f);

/* Lets a patch have such fixes if the user demands that this failure is tolerated. */
void ha_fixes_demand_drains(struct ha_lint *lint, bool is_demanded);

/* Why applying a fix as it stands can lose or split data, or stop the service; NULL if
 * it cannot. It continues "because". `running` is the design of the user's files. */
struct ha_hinted ha_fix_risk(struct sim_arena *arena, const struct ha_design *running,
                             const struct ha_lint_finding *f);

/* Does the fix relax a PDB that covers only a workload which can spare no pod? */
bool ha_fix_exposes_needed_pods(struct sim_arena *arena,
                                const struct ha_design *running,
                                const struct ha_lint_finding *f);

/* Returns the risk of the rollout that a fix starts, as a part of this patch. */
struct ha_hinted ha_rollout_risk(const struct ha_lint *patch,
                                 const struct ha_lint_finding *f);

/* Returns what the user must do before this fix of a patch, or NULL. */
const char *ha_fix_precondition(const struct ha_lint *patch,
                                const struct ha_lint_finding *f);

/* Returns the part of that which keeps a new probe from locking the pods out. */
const char *ha_against_lock_out(struct sim_arena *arena,
                                const struct ha_design *running,
                                const struct ha_lint_finding *f);

/* Does a rollout stop the next pod before a new one serves, for lack of a probe? */
bool ha_rolls_too_fast(const struct ha_design *design, const struct ha_workload *w);

/* Returns the store to which a fix adds members, or NULL. */
const struct ha_workload *ha_gets_members(const struct ha_design *running,
                                          const struct ha_lint_finding *f);

/* Does the fix say where the pods of this workload may run? */
bool ha_fix_places_pods(const struct ha_lint_finding *f, const struct ha_workload *w);

/* Returns the number of pods that a workload has after a setting. */
long ha_pods_after(const struct ha_workload *w, const char *setting);

/* Does the setting replace the pods of this workload? */
bool ha_rolls_out(const struct ha_design *design, const struct ha_workload *w,
                  const char *setting);

/* The workload that a setting gives a second pod or a further member, if nothing
 * vouches that this is safe; else NULL. */
const struct ha_workload *ha_blindly_scaled(const struct ha_design *running,
                                            const char *setting);

#endif
