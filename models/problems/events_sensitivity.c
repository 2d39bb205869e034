/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The components and parameters of guarded events, for measures of importance and
 * sensitivity (docs/failure-data.md).
 *
 * Each name of a failure event is a component, of which only the outages it triggers
 * are known. The parameters are those that occur in rates only. A rate may depend on a
 * parameter in any way, so its slope is a difference quotient: each rate is compiled
 * again with the parameter scaled by 1 - 1e-7 and by 1 + 1e-7. The error is about 1e-9,
 * far below the error of a simulation.
 */
#include <math.h>
#include <string.h>

#include "models/problems/exact_problem.h"

#define STEP       1e-7
#define MOST_RATES 100000 /* events x parameters; above, no elasticities */

static const struct sim_components *
event_components(struct sim_arena *arena, const struct problem_events *events,
                 const struct sim_slot *slot)
{
    struct sim_components *c = sim_arena_calloc(arena, 1, sizeof *c);
    const char **name = sim_arena_calloc(arena, SIM_MAX_COMPONENTS, sizeof *name);
    uint16_t *of_slot = sim_arena_calloc(arena, events->n_events, sizeof *of_slot);
    for (uint32_t s = 0; s < events->n_events; s++) {
        uint32_t i = 0;
        of_slot[s] = SIM_NO_PART;
        if (slot[s].cls != SIM_FAILURE) {
            continue;
        }
        while (i < c->n && strcmp(name[i], events->event[s].name) != 0) {
            i++;
        }
        if (i < SIM_MAX_COMPONENTS) {
            name[i] = events->event[s].name;
            of_slot[s] = (uint16_t)i;
            c->n = i < c->n ? c->n : i + 1;
        }
    }
    c->name = name;
    c->of_slot = of_slot;
    return c;
}

static void event_rate_slope(const void *plan, const struct sim_run *run, uint32_t slot,
                             double *slope)
{
    const struct problem_events *events = plan;
    const struct problem_event *event = &events->event[slot];
    const double *variable = sim_state_const(run);
    const double width = log1p(STEP) - log1p(-STEP);
    for (uint32_t i = 0; i < event->n_slopes; i++) {
        const struct problem_rate_slope *s = &event->slope[i];
        const double low = problem_expr_eval(&s->below, variable);
        const double high = problem_expr_eval(&s->above, variable);
        if (low > 0 && high > 0 && isfinite(high / low)) {
            slope[s->parameter] = log(high / low) / width;
        }
    }
}

static bool same_expr(const struct problem_expr *a, const struct problem_expr *b)
{
    if (a->is_constant || b->is_constant || a->n != b->n) {
        return a->is_constant && b->is_constant && a->constant == b->constant;
    }
    for (uint32_t i = 0; i < a->n; i++) {
        if (a->step[i].value != b->step[i].value) {
            return false;
        }
    }
    return true;
}

/* Compiles all rates with parameter p a step smaller and larger. Keeps those that
 * differ. */
static bool add_slopes(struct sim_arena *arena, const struct problem_events *events,
                       uint32_t p)
{
    struct problem_event *event = events->event;
    struct sim_err ignored;
    struct problem_reader reader = {
        .arena = arena, .scaled = events->parameter[p], .err = &ignored};
    struct problem_expr *below =
        sim_arena_calloc(arena, events->n_events, sizeof *below);
    struct problem_expr *above =
        sim_arena_calloc(arena, events->n_events, sizeof *above);
    reader.factor = 1 - STEP;
    bool is_good = problem_events_read_rates(&reader, events, below) == 0;
    reader.factor = 1 + STEP;
    is_good = is_good && problem_events_read_rates(&reader, events, above) == 0;
    for (uint32_t e = 0; is_good && e < events->n_events; e++) {
        if (same_expr(&below[e], &above[e])) {
            continue;
        }
        struct problem_rate_slope *grown =
            sim_arena_calloc(arena, event[e].n_slopes + 1, sizeof *grown);
        if (event[e].n_slopes > 0) {
            memcpy(grown, event[e].slope, event[e].n_slopes * sizeof *grown);
        }
        grown[event[e].n_slopes++] =
            (struct problem_rate_slope){(uint16_t)p, below[e], above[e]};
        event[e].slope = grown;
    }
    return is_good;
}

static const struct sim_parameters *
event_parameters(struct sim_arena *arena, const struct problem_events *events)
{
    uint32_t n = events->n_parameters;
    n = n < SIM_MAX_PARAMETERS ? n : SIM_MAX_PARAMETERS;
    if (n == 0 || (uint64_t)n * events->n_events > MOST_RATES) {
        return NULL;
    }
    struct sim_parameters *p = sim_arena_calloc(arena, 1, sizeof *p);
    p->n = n;
    p->name = events->parameter;
    p->rate_slope = event_rate_slope;
    for (uint32_t i = 0; i < n; i++) {
        if (!add_slopes(arena, events, i)) {
            return NULL;
        }
    }
    return p;
}

void problem_events_declare(struct sim_arena *arena,
                            const struct problem_events *events, struct sim_model *out)
{
    out->components = event_components(arena, events, out->slot);
    out->parameters = event_parameters(arena, events);
}
