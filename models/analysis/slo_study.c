/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The number of simulations depends on results only, so equal seeds give equal answers,
 * unless a time limit stops them. */
#include "models/analysis/slo_study.h"

#include "sim/clock.h"

#define MOST_AGAIN 3

static bool is_open(const struct sim_study *study, const struct ha_slo *slo,
                    const struct sim_result *result)
{
    const struct sim_service_result *s = &result->service[study->focus];

    return slo->is_asked && study->years <= 0 && !result->is_partial &&
           result->is_repeatable && s->slo_met_share.is_known && !s->is_flagged &&
           ha_slo_judge(slo, s->slo_met_share) == HA_SLO_OPEN;
}

int ha_slo_study_run(const struct sim_model *model, const struct sim_study *study,
                     const struct ha_slo *slo, struct sim_result *result,
                     struct sim_err *err)
{
    const double began_s = sim_clock_s();
    struct sim_study next = *study;
    const int rc = sim_study_run(model, study, result, err);

    for (int i = 0; rc == 0 && i < MOST_AGAIN && is_open(study, slo, result); i++) {
        struct sim_result longer;
        struct sim_err ignored;

        next.precision = ha_slo_next_precision(slo, &result->service[study->focus]);
        next.max_time_s = study->max_time_s - (sim_clock_s() - began_s);
        if (next.precision <= 0 || (study->max_time_s > 0 && next.max_time_s <= 0)) {
            break;
        }
        next.max_time_s = study->max_time_s > 0 ? next.max_time_s : 0;
        if (sim_study_run(model, &next, &longer, &ignored) != 0) {
            break; /* stopped: the first answer is complete */
        }
        if (longer.is_partial || !longer.is_repeatable) {
            sim_result_release(&longer);
            break;
        }
        sim_result_release(result);
        *result = longer;
    }
    if (rc == 0 && sim_study_is_interrupted(study) && is_open(study, slo, result)) {
        result->is_partial = true; /* the run would have gone on to a verdict */
        result->is_repeatable = false;
    }
    return rc;
}
