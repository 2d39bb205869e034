/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Exact answers to a problem, with the names of the problem format. They come from
 * closed forms and one-dimensional integrals where these exist, else from the Markov
 * chain.
 */
#ifndef EXACT_ANSWERS_H
#define EXACT_ANSWERS_H

#include "sim/exact.h"
#include "models/problems/exact_problem.h"

/* The numbers of an answer; an unknown number is NaN. X-macro: ANSWER(name). */
#define EXACT_ANSWERS(ANSWER)                                                          \
    ANSWER(steady_unavailability)                                                      \
    ANSWER(outages_per_year)                                                           \
    ANSWER(mean_outage_s)                                                              \
    ANSWER(mean_uptime_s)                                                              \
    ANSWER(mttff_s)                                                                    \
    ANSWER(year1_interval_unavailability)                                              \
    ANSWER(year1_expected_outages)                                                     \
    ANSWER(year1_point_unavailability_end)                                             \
    ANSWER(year1_prob_outage)                                                          \
    ANSWER(year1_prob_no_outage)                                                       \
    ANSWER(mean_time_to_loss_s)                                                        \
    ANSWER(prob_loss_1y)                                                               \
    ANSWER(prob_loss_5y)                                                               \
    ANSWER(prob_loss_10y)                                                              \
    ANSWER(reach_probability)                                                          \
    ANSWER(unavailability_outside_windows)                                             \
    ANSWER(unavailability_inside_windows)

enum exact_answer {
#define ANSWER(name) EXACT_ANSWER_##name,
    EXACT_ANSWERS(ANSWER)
#undef ANSWER
        EXACT_N_ANSWERS
};

/* The importance of one component; independent components only. U: unavailability. */
struct exact_importance {
    const char *name;
    double birnbaum;          /* U when it is down, minus U when it is up */
    double criticality;       /* birnbaum x its own unavailability / U */
    double raw;               /* U when it is down / U */
    double rrw;               /* U / U when it is up; may be infinite */
    double trigger_share;     /* share of outages that begin with its failure */
    double down_given_outage; /* P(it is down | the system is down) */
    double fussell_vesely;    /* P(a failed minimal cut contains it | down), or NaN */
};

struct exact_cut {
    uint32_t n;
    const char *const *component; /* names, sorted */
};

struct exact_elasticity {
    const char *parameter;
    double value; /* d ln U / d ln parameter */
};

struct exact_answers {
    const char *method; /* one line of text */
    bool is_exact;      /* false: distributions were approximated by phases */
    uint32_t order;     /* most phases of a distribution; 0 without a chain */
    uint32_t n_states;  /* 0 without a chain */
    uint32_t n_lumped;
    double value[EXACT_N_ANSWERS];
    uint32_t n_thresholds;
    const double *threshold_s;
    const double *prob_exceeds; /* NULL when not known */
    uint32_t n_elasticities;
    const struct exact_elasticity *elasticity;
    uint32_t n_importances;
    struct exact_importance *importance;
    uint32_t n_cuts; /* 0 when there are none, or too many to list */
    const struct exact_cut *cut;
};

struct exact_answer_options {
    struct sim_statespace_limits limits;
    bool wants_chain; /* solve the chain even if there is a closed form */
};

/* Finds all answers. Errors are those of sim_exact_solve. `out` points into the
 * arena. */
int exact_answers_find(struct sim_arena *arena, const struct exact_problem *problem,
                       const struct exact_answer_options *options,
                       struct exact_answers *out, struct sim_err *err);

/* Finds the minimal cuts of independent components, and fills fussell_vesely in each of
 * out->importance. */
void exact_answers_cuts(struct sim_arena *arena, const struct ha_blocks *blocks,
                        struct exact_answers *out);

/* The answers about the first year, for one unit with exponential times to failure. */
void exact_answers_takacs(struct sim_arena *arena, const struct exact_problem *problem,
                          struct exact_answers *out);

/* The key of an answer in the problem format. */
const char *exact_answer_key(enum exact_answer answer);

#endif
