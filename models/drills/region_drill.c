/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The regions go away as a whole, so the time line shows the failover and no pods. */
#include "models/drills/region_drill.h"

#include <math.h>

#define USUAL_OUTAGE_S 14400.0 /* without a catalogue */
#define STEP_S         30.0    /* between two looks whether all is healthy again */

struct change {
    double at_s;
    uint32_t slot;
};

double ha_region_outage_s(const struct ha_target *target)
{
    struct sim_dist time;

    return target->has_design &&
                   ha_catalog_duration(&target->design.catalog,
                                       HA_PARAM_REGION_DATAPLANE_DURATION, &time)
               ? sim_dist_quantile(&time, 0.5)
               : USUAL_OUTAGE_S;
}

/* Fills the beginning and the end of each loss, by time. Returns their number. */
static uint32_t list_changes(const struct ha_target *target,
                             const struct ha_drill_plan *plan, struct change *change)
{
    uint32_t n = 0;

    for (; n < 2 * plan->n_steps; n++) {
        const struct ha_drill_step *step = &plan->step[n / 2];
        const double for_s =
            step->for_s >= 0 ? step->for_s : ha_region_outage_s(target);
        const struct change one = {step->at_s + (n % 2 == 1 ? for_s : 0),
                                   ha_regions_loss_slot(step->target.entity) + (n % 2)};
        uint32_t at = n;

        for (; at > 0 && change[at - 1].at_s > one.at_s; at--) {
            change[at] = change[at - 1];
        }
        change[at] = one;
    }
    return n;
}

void ha_region_drill_play(const struct ha_target *target,
                          const struct ha_drill_plan *plan,
                          const struct ha_drill_run *how, struct ha_trace *t)
{
    const struct sim_model *model = target->model;
    struct ha_measuring *m = how->measuring;
    struct change change[2 * HA_MOST_STEPS];
    const uint32_t n = list_changes(target, plan, change);

    ha_trace_open(t, target, how->seed);
    sim_script_set_delays(t->script,
                          how->seed == 0 ? SIM_SCRIPT_QUANTILE : SIM_SCRIPT_DRAWN);
    if (how->seed == 0) {
        sim_script_set_choice(t->script, HA_FAILOVER_CHOICE, 0);
    }
    for (uint32_t i = 0; i < model->n_slots; i++) {
        if (model->slot[i].cause != SIM_NO_CAUSE) { /* also planned work */
            sim_script_set_off(t->script, i, true);
        }
    }
    t->from_s = t->to_s = HA_DRILL_QUIET_S;
    for (uint32_t i = 0; i < n; i++) {
        t->to_s = t->from_s + change[i].at_s;
        sim_script_play(t->script, t->to_s);
        (void)sim_script_fire(t->script, change[i].slot, true);
    }
    const double end_s = t->to_s + plan->watch_s;

    do {
        t->to_s = fmin(t->to_s + STEP_S, end_s);
        sim_script_play(t->script, t->to_s);
    } while (t->to_s < end_s &&
             !model->is_calm(model->plan, sim_script_run(t->script)));
    ha_trace_settle(t);
    for (uint32_t i = 0; i < m->n; i++) {
        m->value_s[i] =
            sim_script_downtime(t->script, m->measure[i].service, t->from_s, t->to_s);
    }
}

double ha_region_takeover_s(const struct ha_target *target,
                            const struct sim_timeline *line, uint32_t service,
                            double from_s)
{
    const struct ha_regions *regions = ha_regions_of(target->model);

    if (regions == NULL || regions->n < 2) {
        return HUGE_VAL;
    }
    if (ha_regions_are_routed(regions)) {
        return 0; /* the others serve all along */
    }
    for (size_t i = 0; i < line->n_outages; i++) {
        const struct sim_outage *o = &line->outage[i];
        const double at_s = fmax(o->began_s, from_s) + target->recovery.rto_s;

        if (o->service == service && o->ended_s > at_s) {
            return at_s;
        }
    }
    return HUGE_VAL;
}
