/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Measures the difference in downtime between two similar models, at a known cost.
 *
 * Both meet the same failures at the same moments, so what they have in common cancels.
 * Only the kinds of failures that keep the difference noisy are simulated further. This
 * is far cheaper than two studies and sim_compare(), and tells nothing else.
 */
#ifndef SIM_PAIRED_H
#define SIM_PAIRED_H

#include "sim/compare.h"
#include "sim/study.h"

/* What has been simulated of one model. It saves work, and changes a result only if the
 * granted events would not suffice without it. */
struct sim_samples;

struct sim_paired_side {
    const struct sim_model *model;
    uint32_t service;
    struct sim_samples **samples; /* of this model; *samples is NULL at first */
    /* True if a history's start settles what a wide failure does to the service. */
    bool is_settled_at_start;
};

/* The comparison ends when its half-width is within one of the two bounds. */
struct sim_paired_goal {
    double relative;    /* to the difference */
    double absolute;    /* unavailability */
    double most_events; /* of both models, for all but the first round */
    bool is_first_look; /* only a first round, and a short one */
    double negligible;  /* it also ends when the whole interval is within this of 0 */
    double slack;       /* and when it is within so many times both bounds; or 0 */
};

/* Fills other minus base, and returns the events that this call has simulated. Of the
 * study, only seed, jobs, confidence, granted_events and the ways to stop count. The
 * difference is not known when it was stopped, or for absorbing models.
 * Memory is taken without a guard (sim/memory.h). */
double sim_paired_compare(const struct sim_study *study, struct sim_paired_side base,
                          struct sim_paired_side other, struct sim_paired_goal goal,
                          struct sim_comparison *comparison);

/* `samples` may be NULL. */
void sim_samples_release(struct sim_samples *samples);

#endif
