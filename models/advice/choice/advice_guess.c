/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The rows of an advice under the other reading of their guesses (struct ha_guess). */
#include <math.h>

#include "models/advice/advice_internal.h"
#include "models/advice/verdict.h"
#include "models/design/guess_words.h"
#include "models/text/estimate_text.h"

/* A rough run may miss the rare, long outages that only the other reading has, and so
 * may a run that is tuned for the first reading. */
static const struct ha_variant *simulate(struct ha_advice *a, struct ha_waypoint *other)
{
    const struct ha_runner usual = a->waypoints.runner;

    a->waypoints.runner.study.is_rough = false;
    a->waypoints.runner.experience = NULL;

    const struct ha_variant *answer = ha_waypoint_answer(&a->waypoints, other);

    a->waypoints.runner = usual;
    return answer;
}

void ha_advice_add_other_reading(struct ha_advice *a, struct ha_advice_row *row,
                                 const struct ha_policy *policy)
{
    struct ha_target *target = row->waypoint->variant.target;
    struct ha_waypoint *other = ha_waypoint_other_reading(&a->waypoints, row->waypoint);

    if (other == row->waypoint) {
        return;
    }
    const struct ha_variant *answer =
        ha_doubts_are_unbounded(&target->design) ? NULL : simulate(a, other);

    target->lacks_other_reading = answer == NULL;
    if (answer != NULL) {
        struct ha_finding *f = sim_arena_alloc(&a->arena, sizeof(*f));

        *f = ha_variant_finding(answer);
        target->other_reading = f;
        row->cautious_slo =
            policy != NULL ? ha_answer_judge(&answer->answer, f->focus, &a->slo, policy)
                           : ha_slo_judge_service(&a->slo, ha_focus(f));
    }
}

struct sim_estimate ha_advice_other_s(const struct ha_advice_row *row)
{
    return ha_other_downtime_s(&row->finding);
}

static bool readings_differ(const struct ha_advice *a, const struct ha_advice_row *row)
{
    const struct ha_target *target = row->finding.target;
    const struct ha_requirements demand = ha_advice_demand(a);
    const struct sim_estimate other_s = ha_advice_other_s(row);

    return (target->other_reading != NULL || target->lacks_other_reading) &&
           (!other_s.is_known || row->is_decided_by_guess ||
            ha_judge_row(&demand, row).loss == HA_SLO_OPEN ||
            fabs(other_s.value - row->downtime_s.value) >
                HA_WORTH_FRAC * row->downtime_s.value);
}

static bool any_readings_differ(const struct ha_advice *a)
{
    bool do_differ = false;

    for (const struct ha_advice_row *row = a->row; row < a->row + a->n; row++) {
        do_differ = do_differ || readings_differ(a, row);
    }
    return do_differ;
}

/* For the command that judges a store by itself. */
static const char *requirement_flags(struct ha_advice *a)
{
    const struct ha_tolerance needed = a->wishes.path.survive;
    const char *flags = "";

    if (needed.loss > HA_SURVIVES_NONE) {
        flags = sim_arena_printf(&a->arena, " --survive %s", ha_tolerance_key(needed));
    }
    return a->slo.is_asked
               ? sim_arena_printf(&a->arena, "%s --slo %s", flags, a->slo.text)
               : flags;
}

/* The design as written gives the exit code, so its doubts come first. */
const char *ha_advice_guess_words(struct ha_advice *a)
{
    const struct ha_advice_row *row = &a->row[a->start];

    if (!any_readings_differ(a)) {
        return NULL;
    }
    for (uint32_t i = 0; !readings_differ(a, row); i++) {
        row = &a->row[i];
    }
    const struct sim_estimate other_s = ha_advice_other_s(row);
    const char *design = "";

    if (a->n_designs > 1) {
        design = sim_arena_printf(&a->arena, " with %s%s", row->title,
                                  row->is_fixed ? " and its fixes" : "");
    } else if (a->n > 1) {
        design = row->is_fixed ? " after the steps" : " as configured";
    }
    const struct ha_design *own = &row->finding.target->design;
    const char *other = "an unknown downtime";

    if (other_s.is_known) {
        other = sim_arena_printf(&a->arena, "%s a year%s", ha_about(other_s.value, 2).s,
                                 design);
    }
    if (a->is_for_slide) {
        return ha_assumption_words(&a->arena, own, other);
    }
    return sim_arena_printf(&a->arena, "%s%s", ha_guess_words(&a->arena, own, other),
                            own->guess->command != NULL ? requirement_flags(a) : "");
}
