/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * One model's side of paired comparisons: a table of downtimes, by stratum (the first
 * group of excursions) and history. Inside sim/ only.
 *
 * Each entry depends only on the model, the seed, the pace and its place. So the table
 * can be filled in any order, and serves all comparisons of this model.
 */
#ifndef SIM_PAIRED_SAMPLE_H
#define SIM_PAIRED_SAMPLE_H

#include "sim/biased/biased_internal.h"
#include "sim/paired.h"

#define SIM_SAMPLE_HISTORIES 1024
#define SIM_SAMPLE_EARLY     32 /* histories with few excursions */

/* How the histories of a sample are simulated. Both sides need the same. */
struct sim_sample_kind {
    double warmup_s;
    bool is_plain; /* no excursions: all downtime is one stratum */
};

struct sim_sample_stratum {
    uint64_t id;
    bool is_blanket; /* its values are shares of the healthy time */
    bool is_settled; /* by the start of a history: see sim_sample_is_fresh */
    uint32_t n;      /* histories so far */
    /* Unavailability. NaN: excursions do not fit this model. */
    double value[SIM_SAMPLE_HISTORIES];
    double n_events[SIM_SAMPLE_HISTORIES];
};

struct sim_sample {
    struct sim_sample *next;
    uint64_t seed;
    struct sim_sample_kind kind;
    struct sim_arena arena;
    struct sim_bias_plan plan;
    bool is_tuned;
    bool is_unfit;     /* the pilot showed that excursions do not fit */
    double hit_score;  /* plan.hit_score at effort 1 */
    double unseen;     /* plain: what one unseen outage would add to a history */
    uint64_t n_unpaid; /* events that no comparison has counted as its own yet */
    uint32_t n_strata;
    struct sim_sample_stratum *stratum;
    double n_main_events[SIM_SAMPLE_HISTORIES];
    double healthy_share[SIM_SAMPLE_HISTORIES]; /* of the time */
};

/* The warm-up that suits a model: a year, halved until it has few enough events. So
 * similar models mostly get the same. */
double sim_sample_warmup_s(const struct sim_study *study, struct sim_paired_side side);

/* Finds a sample, or makes it. NULL: the study was stopped. */
struct sim_sample *sim_sample_open(const struct sim_study *study,
                                   struct sim_paired_side side,
                                   struct sim_sample_kind kind);

/* The excursions of history i, as a multiple of those of the first one. Late histories
 * are simulated for a few strata only, and should be worth their warm-ups. */
double sim_sample_effort(const struct sim_sample *sample, uint32_t i);

/* Is this entry simulated apart, at the very start of its history? Where the start
 * settles a stratum, it takes hundreds of histories to learn how often the start is
 * bad, and their warm-ups would teach nothing. */
bool sim_sample_is_fresh(const struct sim_sample_stratum *stratum, uint32_t i);

/* Gives each stratum s at least wanted[s] histories. False: the study was stopped. */
bool sim_sample_extend(struct sim_sample *sample, const struct sim_study *study,
                       const uint32_t *wanted);

#endif
