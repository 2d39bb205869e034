/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What one design of a comparison has learned for the next. Inside sim/biased/ only. */
#ifndef SIM_BIAS_MEMORY_H
#define SIM_BIAS_MEMORY_H

#include "sim/biased/biased_internal.h"

/* Gives all recoveries their untuned mixture. The sums of the last pilot round then
 * decide the plan alone, as they do for a run that recalls them. */
void sim_bias_plan_forget_sizes(struct sim_bias_plan *plan);

/* A copy of the sums for runs of similar models. */
struct sim_bias_memory *sim_bias_remember(struct sim_arena *arena,
                                          const struct sim_bias_plan *plan,
                                          const struct sim_bias_learned *learned);
/* Fills empty sums from the experience, and tunes the plan with them. False: there is
 * none that fits. */
bool sim_bias_recall(const struct sim_experience *experience,
                     struct sim_bias_plan *plan, struct sim_bias_learned *learned);

#endif
