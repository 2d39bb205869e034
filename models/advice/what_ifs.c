/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "models/advice/what_ifs.h"

#include <string.h>

#define N_PLACEMENTS 40 /* of a design that only the what-ifs show */
#define MOST_STEPS   6  /* before the last one */

static bool is_listed(const struct ha_what_ifs *all, const struct ha_target *target)
{
    for (uint32_t i = 0; i < all->n; i++) {
        if (all->design[i].target->fingerprint == target->fingerprint) {
            return true;
        }
    }
    return false;
}

static void add(struct ha_what_ifs *all, const struct ha_advice *a, const char *name,
                const struct ha_target *target, double downtime_s)
{
    struct ha_survival_request request = a->row[a->start].survival.request;
    struct sim_err ignored;

    if (all->n == HA_MOST_WHAT_IFS || is_listed(all, target)) {
        return;
    }
    struct ha_what_if *w = &all->design[all->n];

    request.n_placements = N_PLACEMENTS;
    *w = (struct ha_what_if){.name = name, .target = target, .downtime_s = downtime_s};
    for (const struct ha_advice_row *row = a->shown; row < a->shown + a->n; row++) {
        if (row->finding.target->fingerprint == target->fingerprint &&
            row->survival.n_placements > 0) {
            w->survival = &row->survival;
        }
    }
    if (w->survival == NULL &&
        ha_survival_study(target, &request, &w->own, &ignored) == 0) {
        w->survival = &w->own;
    }
    if (w->survival != NULL && w->survival->n_placements > 0) {
        all->n++;
    } else {
        ha_survival_release(&w->own);
    }
}

static void add_row(struct ha_what_ifs *all, const struct ha_advice *a,
                    const char *name, const struct ha_advice_row *row)
{
    add(all, a, name, row->finding.target,
        row->downtime_s.is_known && !row->is_unreliable ? row->downtime_s.value : -1);
}

/* The steps have the numbers of their table. */
static void add_advised(struct ha_what_ifs *all, const struct ha_advice *a,
                        struct sim_arena *arena)
{
    double then_s = a->path.start_s.value;
    uint32_t n = 0;

    for (const struct ha_step *step = a->path.first; step != NULL; step = step->next) {
        if (step->state == HA_STEP_ADVISED && ++n <= MOST_STEPS &&
            step->to->variant.refusal == NULL) {
            then_s -= step->saved_s.value;
            add(all, a, sim_arena_printf(arena, "after step %u: %s", n, step->title),
                step->to->variant.target, then_s);
        }
    }
    add_row(all, a, "after all recommended steps", &a->row[a->chosen]);
}

static bool is_alternative(const struct ha_step *step)
{
    return !ha_step_is_advised(step) && step->state < HA_STEP_REFUSED &&
           step->service == NULL && step->to->variant.refusal == NULL &&
           (step->state < HA_STEP_HARMFUL || strcmp(step->rule, "replicas") == 0);
}

void ha_what_ifs_play(struct ha_what_ifs *out, const struct ha_advice *a,
                      struct sim_arena *arena)
{
    const struct ha_advice_row *start = &a->shown[a->start];

    out->n = 0;
    if (start->survival.n_placements == 0) {
        return;
    }
    add_row(out, a,
            a->n_compared > 1 ? ha_advice_title(a, arena, start->name) : "current",
            start);
    if (a->aside.question == NULL) {
        add_advised(out, a, arena);
    }
    for (const struct ha_advice_row *row = a->shown; row < a->shown + a->n; row++) {
        if (!row->is_aside) {
            add_row(out, a, ha_advice_title(a, arena, row->name), row);
        }
    }
    for (const struct ha_step *step = a->path.first; step != NULL; step = step->next) {
        if (a->aside.question == NULL && is_alternative(step)) {
            add(out, a,
                sim_arena_printf(arena, "%s: %s",
                                 step->state < HA_STEP_HARMFUL ? "optional"
                                                               : "not recommended",
                                 step->name),
                step->to->variant.target,
                step->saved_s.is_known ? step->level_s - step->saved_s.value : -1);
        }
    }
    for (struct ha_what_if *w = out->design; w < out->design + out->n; w++) {
        w->regions = ha_region_losses_play(w->target, w->survival, arena);
    }
}

void ha_what_ifs_release(struct ha_what_ifs *what_ifs)
{
    for (uint32_t i = 0; i < what_ifs->n; i++) {
        ha_survival_release(&what_ifs->design[i].own);
    }
    what_ifs->n = 0;
}
