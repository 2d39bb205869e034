/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Decides whether a step does harm. It does if it adds downtime, breaks a requirement,
 * or gives up a failure that the user's design tolerates today.
 */
#include "models/advice/steps/path_internal.h"
#include "models/design/guess_words.h"

#define TEXT(...) sim_arena_printf(&p->all->arena, __VA_ARGS__)

struct ha_tolerance ha_tolerance_to_keep(const struct ha_path_wishes *wishes,
                                         struct ha_tolerance today)
{
    const struct ha_tolerance asked = wishes->survive;
    const bool asks_only_drain = asked.has_drain && asked.loss == HA_SURVIVES_NODE;
    const enum ha_survives most =
        wishes->has_survive && !asks_only_drain ? asked.loss : HA_SURVIVES_ZONE;
    const enum ha_survives loss = today.loss < most ? today.loss : most;

    return (struct ha_tolerance){loss, loss > HA_SURVIVES_NONE && today.has_drain};
}

struct ha_tolerance ha_path_floor(const struct ha_path *p)
{
    if (p->wishes.ignores_losses) {
        return (struct ha_tolerance){HA_SURVIVES_NONE, false};
    }
    return ha_tolerance_to_keep(
        &p->wishes,
        (struct ha_tolerance){ha_waypoint_may_survive(p->all, p->start),
                              ha_waypoint_may_survive_drain(p->all, p->start)});
}

const char *ha_path_given_up(const struct ha_path *p, struct ha_waypoint *w)
{
    const struct ha_tolerance floor = ha_path_floor(p);

    if (floor.loss > HA_SURVIVES_NONE &&
        ha_waypoint_may_survive(p->all, w) < floor.loss) {
        return ha_failure_words(floor.loss);
    }
    if (floor.has_drain && !ha_waypoint_may_survive_drain(p->all, w)) {
        return HA_DRAIN_WORDS;
    }
    return NULL;
}

static struct sim_estimate risk_at(const struct ha_path *p, struct ha_waypoint *w,
                                   enum ha_loss_kind kind)
{
    return ha_outage_risk(w->variant.target, p->all->runner.service,
                          p->all->runner.study.stop, kind, &w->twin->drilled);
}

/* Does this loss take the service down more often, beyond the noise of the drills? */
static bool raises_risk(const struct ha_path *p, struct ha_waypoint *from,
                        struct ha_waypoint *to, enum ha_loss_kind kind)
{
    if (from->twin == to->twin || from->variant.refusal != NULL ||
        to->variant.refusal != NULL || risk_at(p, from, kind).value == 1) {
        return false;
    }
    const struct sim_estimate more =
        ha_estimate_less(risk_at(p, to, kind), risk_at(p, from, kind));

    return more.is_known && more.low > 0;
}

bool ha_path_gives_up_requirement(const struct ha_path *p, struct ha_waypoint *from,
                                  struct ha_waypoint *to)
{
    const struct ha_tolerance needed = p->wishes.survive;

    if (ha_waypoint_suffices(p->all, to, needed)) {
        return false;
    }
    return ha_waypoint_suffices(p->all, from, needed) ||
           (needed.has_drain && raises_risk(p, from, to, HA_LOSE_NODE_IN_DRAIN)) ||
           raises_risk(p, from, to,
                       needed.loss >= HA_SURVIVES_ZONE ? HA_LOSE_ZONES : HA_LOSE_NODE);
}

static bool meets_recovery(const struct ha_path *p, const struct ha_waypoint *w)
{
    return ha_recovery_meets(&w->variant.target->recovery, &p->wishes.objectives);
}

bool ha_step_harms(struct ha_path *p, struct ha_step *step, bool plays_losses)
{
    const double small_s = HA_SMALL_FRAC * step->level_s;
    /* A free step would be advised, so it is left out also on a strong suspicion; whole
     * runs are too rough for that. A paid step would not, so it is called harmful only
     * beyond doubt. */
    const double sure_s = step->is_setting ? 0 : HA_WORTH_FRAC * step->level_s;
    const bool is_harm = step->saved_s.is_known && step->least_s < -small_s;
    const bool is_sure = step->saved_s.high < -sure_s;
    const bool depends_on_reading =
        step->harms_if_cautious && step->least_s < step->saved_s.value;

    if (is_harm && (is_sure || depends_on_reading)) {
        const struct ha_design *design = &step->to->variant.target->design;

        design = design->n_guesses > 0 ? design : &p->start->variant.target->design;
        step->why_not =
            TEXT("it adds %s of downtime per year%s", ha_step_time(-step->least_s).s,
                 step->saved_s.value < -small_s || design->n_guesses == 0
                     ? ""
                     : TEXT(", if %s", ha_other_reading_words(&p->all->arena, design)));
    } else if (is_harm && !p->all->is_direct && step->is_setting &&
               step->least_s < -2 * small_s) {
        step->why_not = "it may add downtime";
    } else if (meets_recovery(p, p->start) && !meets_recovery(p, step->to)) {
        step->why_not = "a recovery would no longer meet --rto or --rpo";
    } else if (plays_losses && ha_path_given_up(p, step->to) != NULL) {
        step->why_not = TEXT("the service would no longer tolerate %s",
                             ha_path_given_up(p, step->to));
    } else if (plays_losses && ha_path_gives_up_requirement(p, p->here, step->to)) {
        step->why_not = TEXT(ha_waypoint_suffices(p->all, p->here, p->wishes.survive)
                                 ? "the service would no longer tolerate %s"
                                 : "it raises the outage risk for %s",
                             ha_tolerance_words(p->wishes.survive));
    } else {
        return false;
    }
    step->state = HA_STEP_HARMFUL;
    return true;
}
