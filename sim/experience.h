/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * What importance sampling has learned about one model, for runs of similar ones.
 *
 * Two designs that differ in one setting mostly fail in the same ways. A run that is
 * given an empty experience fills it. A run that is given a full one takes over what
 * fits and needs no pilot. This saves time and never changes what is estimated: bad
 * experience only makes a run longer.
 *
 * Causes that the models have in common (sim_model.common_causes) are simulated by the
 * run that fills it. The others take over their sums.
 *
 * One experience may be read by several runs at the same time. But only one may fill
 * it, and which one decides the random numbers of the others. So let it always be the
 * same one.
 */
#ifndef SIM_EXPERIENCE_H
#define SIM_EXPERIENCE_H

#include "sim/arena.h"

struct sim_experience {
    struct sim_arena arena;
    struct sim_bias_memory *memory;    /* NULL: empty */
    struct sim_bias_memory *for_rough; /* of the run itself, not its pilot; or NULL */
    struct sim_bias_common *common;    /* estimates of common causes; NULL: none */
};

void sim_experience_init(struct sim_experience *experience);
void sim_experience_release(struct sim_experience *experience);

#endif
