/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Gives each printed row of a comparison a long study of its own (row_coverage.py).
 *
 * This file is linked with the whole program. The linker's --wrap sends the call of
 * ha_advise through the function here, which takes only the rows' designs from it. The
 * long studies have another seed, and share neither tuning nor outages.
 */
#include <stdio.h>

#include "models/advice/advice.h"
#include "models/advice/closing/listed_rows.h"
#include "sim/check.h"

#define LONG_SEED      1000003
#define LONG_PRECISION 0.01
#define LONG_EVENTS    6000000

/* The linker prescribes the names of the symbols. */
extern typeof(ha_advise) real_advise __asm__("__real_ha_advise");
extern typeof(ha_advise) advise_and_study __asm__("__wrap_ha_advise");

static void study_row(const struct ha_advice_row *row)
{
    const struct sim_model *model = row->waypoint->variant.target->model;
    struct sim_study study = sim_study_default();
    struct sim_result result;
    struct sim_err err;

    study.seed = LONG_SEED;
    study.precision = LONG_PRECISION;
    study.granted_events = LONG_EVENTS;
    study.focus = row->finding.focus;
    SIM_CHECK(sim_study_run(model, &study, &result, &err) == 0);

    const struct sim_estimate minutes = sim_estimate_scale(
        result.service[study.focus].unavailability, model->year_s / 60);

    fprintf(stderr, "row\t%s\t%.5g\t%.5g\t%.5g\n", row->name, minutes.value,
            minutes.low, minutes.high);
    sim_result_release(&result);
}

int advise_and_study(struct ha_advice *advice, struct ha_comparison *comparison,
                     struct ha_runner runner, struct ha_advice_wishes wishes,
                     struct sim_err *err)
{
    const int rc = real_advise(advice, comparison, runner, wishes, err);

    for (uint32_t i = 0; rc == 0 && i < advice->decision.answer->n_rows; i++) {
        study_row(ha_source_row(&advice->decision, &advice->decision.answer->row[i]));
    }
    return rc;
}
