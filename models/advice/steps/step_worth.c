/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * How much a step must gain to be taken for its gain. A free step needs 1% of the
 * downtime, and a paid one 5%.
 *
 * A single point of failure costs few minutes in a usual year, and hours in a bad one.
 * So a paid step that ends one needs only the gain of a free step, and none at all if
 * the design then tolerates a further failure. It is then marked as a key fix.
 */
#include <math.h>

#include "models/advice/steps/path_internal.h"

/* Does the step fix a single replica or member, or members without volumes? */
static bool ends_single_point(const struct ha_step *step)
{
    const struct ha_lint_rule *rule =
        step->finding != NULL ? step->finding->rule : NULL;

    return rule != NULL && (rule == &ha_lint_rules[HA_LINT_temporary_data] ||
                            (rule->is_fatal && rule->loss == HA_LOSS_OF_NODE));
}

/* A free step that is not shown to gain is tried with the small ones. A paid step has
 * no second chance, so its whole interval counts. */
bool ha_step_may_gain(struct ha_path *p, struct ha_step *step)
{
    const bool is_free = ha_step_is_free(step);
    const double frac =
        is_free || ends_single_point(step) ? HA_SMALL_FRAC : HA_WORTH_FRAC;

    if (step->from != p->here || !step->saved_s.is_known ||
        !(is_free ? step->state == HA_STEP_UNTRIED : ha_path_can_buy(p, step)) ||
        ha_step_needs_requirement(p, step) != NULL) {
        return false;
    }
    step->is_key = !is_free && ends_single_point(step) && !ha_step_gains(step, frac) &&
                   ha_waypoint_tolerates_more(p->all, ha_path_key_fixes(p, step->to).to,
                                              ha_path_key_fixes(p, p->here).to);
    if (step->is_key) {
        return true;
    }
    if (step->is_sharp) {
        return ha_step_gains(step, frac);
    }
    return is_free ? step->least_s >=
                         fmax(frac * step->level_s, ha_half_width(step->saved_s) / 3)
                   : step->saved_s.high >= frac * step->level_s;
}

bool ha_step_is_worth_its_price(struct ha_path *p, struct ha_step *step)
{
    return ha_step_gains(step, HA_WORTH_FRAC) ||
           (ends_single_point(step) && ha_step_may_gain(p, step) &&
            (step->is_sharp || step->is_key));
}
