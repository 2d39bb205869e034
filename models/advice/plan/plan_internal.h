/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Shared by the files of this folder. */
#ifndef HA_PLAN_INTERNAL_H
#define HA_PLAN_INTERNAL_H

#include "models/advice/plan/plan.h"

/* Fills a design from a variant, for its cost; with_fixes: completed with the free
 * fixes of lint. `running` is the design as it is. Errors: those of ha_design_load. */
int ha_plan_make(struct ha_plan *plan, const struct ha_design *running,
                 const struct ha_variant *variant, bool with_fixes,
                 struct ha_plan_design *out, struct sim_err *err);

enum ha_plan_goal {
    HA_PLAN_GLANCE,   /* a rough answer */
    HA_PLAN_VERDICT,  /* the SLO is decided, or that would take too long */
    HA_PLAN_WHAT_IF,  /* as HA_PLAN_VERDICT, for a design that is no proposal */
    HA_PLAN_PRECISION /* an answer as precise as those that are printed */
};

/* How far a design is simulated for a goal, and how its SLO is judged. */
struct ha_policy ha_plan_policy(const struct ha_plan *plan,
                                const struct ha_plan_design *design,
                                enum ha_plan_goal goal);

/* Simulates a design as far as the goal needs, and sets its state. HA_PLAN_NO_BETTER
 * stays, unless the verdict is asked for. Errors: as ha_runner_simulate. */
int ha_plan_look(struct ha_plan *plan, struct ha_plan_design *design,
                 enum ha_plan_goal goal, struct sim_err *err);

/* Is this design within the budget? */
bool ha_plan_is_affordable(const struct ha_plan *plan, uint32_t design);

/* Begins the advice, and tries the free fixes on the design as it is. If some do harm,
 * lists the designs again without them. Errors: as ha_runner_simulate. */
int ha_plan_try_fixes(struct ha_plan *plan, struct sim_err *err);

/* Lists the designs that `base`, the design as it is, can become. */
int ha_plan_list(struct ha_plan *plan, const struct ha_design *base,
                 struct sim_err *err);

/* Does a design survive this loss? It is played once. */
bool ha_plan_design_survives(const struct ha_plan *plan, struct ha_plan_design *design,
                             struct ha_tolerance needed);

/* What these drills have found so far, under both readings. */
struct ha_tolerance ha_plan_drilled(const struct ha_plan_design *design);

/* Returns what an advised design must keep tolerating, as ha_path_floor does. */
struct ha_tolerance ha_plan_floor(struct ha_plan *plan);

/* Fills the advice from the present results, and sets plan->best. The designs must not
 * be simulated afterwards. Errors: as ha_advice_find. */
int ha_plan_advise(struct ha_plan *plan, struct sim_err *err);

/* Returns the `world` of a design. */
uint64_t ha_plan_world_of(const struct ha_design *design);

/* Sets plan->is_hopeless, after a look at the design as it is.
 * Errors: SIM_ERR_MEMORY. */
int ha_plan_ask_shared(struct ha_plan *plan, struct sim_err *err);

/* Do the shared causes and the cheaper designs show that this one can be neither listed
 * nor advised? */
bool ha_plan_is_needless(struct ha_plan *plan, uint32_t design);

/* Finds out which limits keep the best design from the SLO. */
int ha_plan_find_limits(struct ha_plan *plan, struct sim_err *err);

#endif
