/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The entry function of each driver. sim_study_run calls them through a table. It has
 * already set arena, seed, confidence, year, window and budget of the result; the
 * driver fills the rest and returns 0, or a negative error code with err filled. Inside
 * sim/ only.
 */
#ifndef SIM_DRIVERS_H
#define SIM_DRIVERS_H

#include <math.h>

#include "sim/core/stop.h"
#include "sim/exact.h"
#include "sim/study.h"

typedef int (*sim_driver_fn)(const struct sim_model *model,
                             const struct sim_study *study, struct sim_result *result,
                             struct sim_err *err);

/* The part of the work that is done, 0..1, as a range; 0: not known. */
struct sim_done {
    double least;
    double most;
};

/* Reports progress to study->progress; does nothing when that is NULL. The time left
 * follows from `done`. `down` is the unavailability of the focus service so far. */
void sim_study_report(const struct sim_study *study, struct sim_done done,
                      struct sim_estimate down, double years);

/* Returns study->granted_events, or infinity if the study has no such limit. */
static inline double sim_study_grant(const struct sim_study *study)
{
    return study->granted_events > 0.0 ? study->granted_events : HUGE_VAL;
}

/* Plain Monte Carlo simulation. Works for every model. */
int sim_crude_run(const struct sim_model *model, const struct sim_study *study,
                  struct sim_result *result, struct sim_err *err);

/* The same as a probe (sim/core/probe.h), with histories that fit its few events. */
int sim_crude_bound(const struct sim_model *model, const struct sim_study *study,
                    struct sim_result *result, struct sim_err *err);

/* Estimates when the focus service of a new system first goes down, by plain simulation
 * up to that moment. `about_s` is a guess of the mean time. Fills the mean time and the
 * probabilities of an outage within one, five and ten years. Leaves them unchanged when
 * this would take too many events. */
void sim_crude_first_outage(const struct sim_model *model,
                            const struct sim_study *study, double about_s,
                            struct sim_service_result *out);

/* Importance sampling, and the choice among the methods. sim_exact_run is declared in
 * sim/exact.h. */
int sim_biased_run(const struct sim_model *model, const struct sim_study *study,
                   struct sim_result *result, struct sim_err *err);
int sim_auto_run(const struct sim_model *model, const struct sim_study *study,
                 struct sim_result *result, struct sim_err *err);

#endif
