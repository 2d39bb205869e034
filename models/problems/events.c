/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Guarded events: a Markov model written as variables and events. An event has a guard,
 * a rate, and updates of variables.
 *
 * Each event has one timer slot. When an event fires, the events that read a variable
 * it wrote are checked again: an enabled one is armed with its present rate, any other
 * is disarmed. Arming again with a new rate keeps the remaining cumulative hazard, so
 * the simulation is exactly the Markov chain. An event that would change nothing is not
 * armed.
 *
 * All updates of an event use the values from before it. Variables are doubles in the
 * state. Zero is always +0, so that equal states have equal bytes.
 *
 * A run cannot report errors, so an invalid rate (negative, infinite or not a number)
 * disables its event there. Reading the file checks the states near the initial one and
 * refuses invalid rates in them (events_classify.c).
 */
#include <math.h>
#include <stdio.h>
#include <string.h>

#include "models/problems/exact_problem.h"

/* ---- In a run ---- */

static bool is_rate(double rate)
{
    return rate > 0 && isfinite(rate);
}

/* Writes the new values of an event to `value`. True when one of them is different. */
static bool event_moves(const struct problem_event *event, const double *variable,
                        double *value)
{
    bool moves = false;
    for (uint32_t u = 0; u < event->n_updates; u++) {
        value[u] = problem_expr_eval(&event->value[u], variable) + 0.0; /* no -0 */
        moves |= value[u] != variable[event->target[u]];
    }
    return moves;
}

static void refresh(const struct problem_events *events, struct sim_run *run,
                    uint32_t e)
{
    const struct problem_event *event = &events->event[e];
    const double *variable = sim_state_const(run);
    double rate = 0;
    if (problem_expr_eval(&event->guard, variable) != 0) {
        double value[PROBLEM_MAX_UPDATES];
        if (event->always_moves || event_moves(event, variable, value)) {
            rate = problem_expr_eval(&event->rate, variable);
        }
    }
    if (is_rate(rate)) {
        sim_arm_rate(run, e, rate);
    } else {
        sim_disarm(run, e);
    }
}

static void start(const void *plan, struct sim_run *run)
{
    const struct problem_events *events = plan;
    memcpy(sim_state(run), events->init, events->n_variables * sizeof(double));
    for (uint32_t e = 0; e < events->n_events; e++) {
        refresh(events, run, e);
    }
}

static void fire(const void *plan, struct sim_run *run, uint32_t slot)
{
    const struct problem_events *events = plan;
    const struct problem_event *event = &events->event[slot];
    double *variable = sim_state(run);
    double value[PROBLEM_MAX_UPDATES];
    event_moves(event, variable, value);
    for (uint32_t u = 0; u < event->n_updates; u++) {
        if (isfinite(value[u])) {
            variable[event->target[u]] = value[u];
        }
    }
    for (uint32_t i = 0; i < event->n_touched; i++) {
        refresh(events, run, event->touched[i]);
    }
}

static uint64_t find_down(const void *plan, const struct sim_run *run)
{
    return !problem_events_is_up(plan, sim_state_const(run));
}

/* Healthy: up, and no event of the waiting list is armed. */
static bool is_calm(const void *plan, const struct sim_run *run)
{
    const struct problem_events *events = plan;
    for (uint32_t i = 0; i < events->n_waiting; i++) {
        if (sim_is_armed(run, events->waiting[i])) {
            return false;
        }
    }
    return find_down(plan, run) == 0;
}

void problem_events_model(const struct problem_events *events, struct sim_model *out)
{
    out->plan = events;
    out->start = start;
    out->fire = fire;
    out->down = find_down;
    out->is_calm = is_calm;
}

bool problem_events_is_up(const struct problem_events *events, const double *variable)
{
    return problem_expr_eval(&events->up, variable) != 0;
}

bool problem_event_step(const struct problem_events *events, uint32_t e,
                        const double *from, double *to, double *rate_per_s,
                        bool *is_bad)
{
    const struct problem_event *event = &events->event[e];
    double value[PROBLEM_MAX_UPDATES];
    if (problem_expr_eval(&event->guard, from) == 0 ||
        !event_moves(event, from, value)) {
        return false;
    }
    *rate_per_s = problem_expr_eval(&event->rate, from);
    memcpy(to, from, events->n_variables * sizeof *to);
    for (uint32_t u = 0; u < event->n_updates; u++) {
        to[event->target[u]] = value[u];
        *is_bad |= !isfinite(value[u]);
    }
    *is_bad |= !(*rate_per_s >= 0 && isfinite(*rate_per_s));
    return is_rate(*rate_per_s);
}
