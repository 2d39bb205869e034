/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Lists every estimate that a comparison prints, and gives the designs behind it long
 * studies of their own (stressed_coverage.py).
 *
 * This file is linked with the whole program, as row_studies.c is. A design is named by
 * its fingerprint, because the seed decides which steps are tried, and in which order.
 * Designs that the variable STUDIED names get no further study. If RATES is set, the
 * points of the slide `rates` are listed instead. All times are minutes per year.
 *
 *   study  DESIGN  ESTIMATE LOW HIGH
 *   row    NAME  DESIGN  -        ESTIMATE LOW HIGH
 *   point  NAME  DESIGN  -        ESTIMATE LOW HIGH
 *   step   NAME  BEFORE  AFTER    ESTIMATE LOW HIGH
 */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "models/advice/higher_rates.h"
#include "models/advice/closing/listed_rows.h"
#include "sim/check.h"

#define LONG_SEED      1000003
#define LONG_PRECISION 0.015
#define LONG_EVENTS    6e6
#define LONGEST_EVENTS 20e6 /* while it is unreliable or vague */

/* The linker prescribes the names of the symbols. */
extern typeof(ha_advise) real_advise __asm__("__real_ha_advise");
extern typeof(ha_advise) advise_and_list __asm__("__wrap_ha_advise");

struct listing {
    struct sim_arena *arena;
    uint32_t focus;
    const char *studied; /* the names of the designs that have a long study */
};

static void end_line(struct sim_estimate time_s)
{
    fprintf(stderr, "\t%.5g\t%.5g\t%.5g\n", time_s.value / 60, time_s.low / 60,
            time_s.high / 60);
}

/* Returns the name of the design, which has a long study from now on. */
static const char *study(struct listing *list, const struct ha_target *target)
{
    const char *name =
        sim_arena_printf(list->arena, "%016" PRIx64, target->fingerprint);
    struct sim_study wish = sim_study_default();
    struct sim_result result;
    struct sim_err err;

    if (strstr(list->studied, name) != NULL) {
        return name;
    }
    wish.seed = LONG_SEED;
    wish.precision = LONG_PRECISION;
    wish.granted_events = LONG_EVENTS;
    wish.reserve_events = LONGEST_EVENTS;
    wish.focus = list->focus;
    SIM_CHECK(sim_study_run(target->model, &wish, &result, &err) == 0);
    fprintf(stderr, "study\t%s", name);
    end_line(sim_estimate_scale(result.service[wish.focus].unavailability,
                                target->model->year_s));
    sim_result_release(&result);
    list->studied = sim_arena_printf(list->arena, "%s %s", list->studied, name);
    return name;
}

static void list_points(struct listing *list, const struct ha_advice_row *row,
                        const struct ha_rate_curve *curve)
{
    for (int k = 1; k < HA_N_RATE_FACTORS; k++) {
        struct ha_variant variant = ha_variant_of(&row->waypoint->variant.request);

        ha_request_add(&variant.request, list->arena,
                       sim_arena_printf(list->arena, "catalog.failureRate=%gx",
                                        ha_rate_factor[k]));
        SIM_CHECK(ha_variant_load(&variant));
        fprintf(stderr, "point\t%s at %gx\t%s\t-", row->name, ha_rate_factor[k],
                study(list, variant.target));
        end_line(curve->down_s[k]);
        ha_variant_release(&variant);
    }
}

/* Steps of good practice share one line, so none has a figure of its own. */
static void list_step(struct listing *list, const struct ha_step *step)
{
    if (!step->saved_s.is_known || step->service != NULL ||
        step->state == HA_STEP_PRACTICE || step->state >= HA_STEP_REFUSED) {
        return;
    }
    const bool is_left_out = step->state == HA_STEP_UNNEEDED && step->is_minor;
    const struct ha_step *trial =
        is_left_out && step->with_others != NULL ? step->with_others : step;
    const char *before = study(list, trial->from->variant.target);
    const char *after = study(list, trial->to->variant.target);

    fprintf(stderr, "step\t%s\t%s\t%s", step->name, before, after);
    end_line(step->saved_s);
}

int advise_and_list(struct ha_advice *advice, struct ha_comparison *comparison,
                    struct ha_runner runner, struct ha_advice_wishes wishes,
                    struct sim_err *err)
{
    const struct ha_decision *d = &advice->decision;

    SIM_CHECK(real_advise(advice, comparison, runner, wishes, err) == 0);

    struct listing list = {d->arena, d->row->finding.focus, getenv("STUDIED")};

    SIM_CHECK(list.studied != NULL);
    if (getenv("RATES") != NULL) {
        ha_try_higher_rates(advice);
        SIM_CHECK(d->answer->rates != NULL);
        for (uint32_t i = 0; i < d->answer->rates->n; i++) {
            list_points(&list, ha_source_row(d, &d->answer->row[i]),
                        &d->answer->rates->curve[i]);
        }
        return 0;
    }
    for (uint32_t i = 0; i < d->answer->n_rows; i++) {
        const struct ha_advice_row *row = ha_source_row(d, &d->answer->row[i]);

        fprintf(stderr, "row\t%s\t%s\t-", row->name,
                study(&list, row->waypoint->variant.target));
        end_line(row->downtime_s);
    }
    for (const struct ha_step *step = d->path.first; step != NULL; step = step->next) {
        list_step(&list, step);
    }
    return 0;
}
