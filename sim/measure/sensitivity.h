/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * What the downtime is sensitive to: importance of components and elasticities of
 * parameters, measured along simulated paths. Inside sim/ only. The definitions are in
 * docs/failure-data.md.
 *
 * A driver keeps one trail per path and calls, in this order:
 *
 *     sim_sense_start     a history begins
 *     sim_sense_leave     the system is healthy and `slot` is about to fire
 *     sim_sense_pass      time passes, then `slot` will fire: updates the score
 *     sim_sense_count     adds this time, multiplied by its weight, to the sums
 *     sim_sense_look      after `slot` fired: did an outage begin or end? Is the
 *                         system healthy again?
 *
 * Sums are plain arrays of plan->n_sums doubles, one array per batch, added element by
 * element. sim/measure/sensitivity_result.c makes estimates from batches of them.
 */
#ifndef SIM_SENSITIVITY_H
#define SIM_SENSITIVITY_H

#include "sim/arena.h"
#include "sim/core/world.h"
#include "sim/result.h"

#define SIM_SENSE_BATCHES 64
#define SIM_SENSE_NONE    UINT32_MAX /* no slot */

/* Indexes in an array of sums: first single numbers, then one block per kind of sum. */
enum sim_sense_sum {
    SIM_SENSE_TIME,        /* all time */
    SIM_SENSE_DOWN,        /* time down */
    SIM_SENSE_OUTAGES,     /* number of outages */
    SIM_SENSE_EXC_DOWN,    /* time down in excursions that are followed */
    SIM_SENSE_EXC_OUTAGES, /* outages in excursions that are followed */
    SIM_SENSE_EXCURSIONS,  /* number of excursions, unweighted */
    SIM_SENSE_SINGLES
};

/* What is measured; constant. */
struct sim_sense_plan {
    const struct sim_model *model;
    uint32_t focus; /* service whose downtime is measured */
    uint32_t n_components;
    uint32_t n_parameters;
    const uint16_t *of_law; /* [n_dists] parameter; NULL: there are none */
    bool *dist_is_smooth;   /* [n_dists] */
    size_t n_sums;
    size_t broken_at;      /* [n_components] time broken */
    size_t broken_down_at; /* [n_components] time broken and down */
    size_t triggered_at;   /* [n_components] outages it began */
    size_t length_at;      /* [n_parameters] length of excursions, times score */
    size_t exc_down_at;    /* [n_parameters] time down, times score */
    size_t exc_outages_at; /* [n_parameters] outages, times score */
    size_t edges_at;       /* [n_parameters] firings that have no score */
};

/* One path: when its excursion began, and its score so far. Flat; may be copied. */
struct sim_sense_trail {
    double begin_s; /* start of the excursion; negative: none is followed */
    /* Timer that began an outage which has no length yet, or SIM_SENSE_NONE. */
    uint32_t opened_by;
    bool is_calm;
    double score[SIM_MAX_PARAMETERS];
};

/* Fills the plan for a model and its focus service; memory from the arena. */
void sim_sense_plan_init(struct sim_sense_plan *plan, struct sim_arena *arena,
                         const struct sim_model *model, uint32_t focus);

/* Call at the start of a history. Checks whether the system is healthy. */
void sim_sense_start(const struct sim_sense_plan *plan, struct sim_sense_trail *trail,
                     const struct sim_run *run);

/* Call when all is healthy and `slot` is about to fire at time_s. Begins an excursion
 * and counts it in the sums. If the system is still healthy after the firing,
 * sim_sense_look ends the excursion. */
void sim_sense_leave(const struct sim_sense_plan *plan, struct sim_sense_trail *trail,
                     const struct sim_run *run, uint32_t slot, double time_s,
                     double *sums);

/* Call before the state changes: delay_s pass, then `slot` (or none) fires. Updates the
 * score up to and including this firing. Marks firings that have no score in `sums`. */
void sim_sense_pass(const struct sim_sense_plan *plan, struct sim_sense_trail *trail,
                    const struct sim_run *run, double delay_s, uint32_t slot,
                    double *sums);

/* Adds delay_s, multiplied by `weight`, to the sums. Call before the state changes. */
void sim_sense_count(const struct sim_sense_plan *plan, struct sim_sense_trail *trail,
                     const struct sim_run *run, double delay_s, double weight,
                     bool is_down, double *sums);

/* Call after `slot` fired. Checks whether the system is healthy, and whether an outage
 * of the focus service began or ended. */
void sim_sense_look(const struct sim_sense_plan *plan, struct sim_sense_trail *trail,
                    const struct sim_run *run, uint32_t slot, bool was_down,
                    bool is_down);

/* Counts the outage that has just begun, although it has no length yet. For paths that
 * end with the outage. */
void sim_sense_count_outage(const struct sim_sense_plan *plan,
                            struct sim_sense_trail *trail, double weight, double *sums);

/* ---- Batches of replications, in order ------------------------------------- */

/* Up to SIM_SENSE_BATCHES arrays of sums, each over an equal number of replications.
 * When there is no room for more, neighbours are added together. */
struct sim_sense_tally {
    const struct sim_sense_plan *plan;
    double *sums;       /* [SIM_SENSE_BATCHES][plan->n_sums] */
    uint32_t n;         /* batches begun */
    uint64_t n_each;    /* replications of a full batch */
    uint64_t n_in_last; /* replications in the last one */
};

void sim_sense_tally_init(struct sim_sense_tally *tally, struct sim_arena *arena,
                          const struct sim_sense_plan *plan);
/* Adds the sums of the next replication. */
void sim_sense_tally_add(struct sim_sense_tally *tally, const double *sums);

/* ---- Estimates ------------------------------------------------------------- */

/* n batches of sums (batch i at sums + i * n_sums), and what the intervals need
 * besides. */
struct sim_sense_sample {
    const double *sums;
    uint32_t n;
    double effective;      /* effective number of outages */
    double unseen_down;    /* share of the downtime that unseen outages may carry */
    double unseen_outages; /* share of the outages that may be unseen */
    double confidence;     /* 0.95 */
    double widen;          /* >= 1, multiplies half-widths */
};

/* Fills components and elasticities of a service; memory from the arena. Leaves both
 * empty when there was no outage. */
void sim_sense_fill(const struct sim_sense_plan *plan,
                    const struct sim_sense_sample *sample, struct sim_arena *arena,
                    struct sim_service_result *out);

#endif
