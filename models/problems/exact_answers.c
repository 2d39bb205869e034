/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Finds the exact answers to a problem.
 *
 * A closed form is tried first: it approximates no distribution and takes almost no
 * time. The Markov chain (sim/exact.h) follows when there is no closed form, or when a
 * small chain gives further answers. Answers from approximated distributions are
 * marked.
 *
 * The elasticity d ln U / d ln parameter, where U is the unavailability, comes from
 * solving the chain again with the parameter scaled by 1 +- h, 1 +- 2h and 1 +- 4h, and
 * Richardson extrapolation. The steady state has about 18 correct digits, so an
 * elasticity has 10 or more. A parameter at the edge of its range, such as a
 * probability of 1, is scaled to one side only.
 */
#include "models/problems/exact_answers.h"

#include <math.h>
#include <string.h>

#include "models/blocks/blocks_internal.h"
#include "sim/result.h"

#define FIRST_STEP  2e-4
#define GOOD_ENOUGH 1e-10L

enum { N_STEPS = 3, N_ATTEMPTS = 3, MAX_ELASTICITY_STATES = 3000 };

struct answerer {
    struct sim_arena *arena;
    const struct exact_problem *problem;
    const struct exact_answer_options *options;
    struct exact_answers *out;
    struct sim_err *err;
};

const char *exact_answer_key(enum exact_answer answer)
{
    static const char *const keys[] = {
#define ANSWER(name) #name,
        EXACT_ANSWERS(ANSWER)
#undef ANSWER
    };
    return keys[answer];
}

static void fill(struct exact_answers *out, enum exact_answer answer, double value)
{
    if (isnan(out->value[answer])) {
        out->value[answer] = value;
    }
}

/* ---- The Markov chain ---- */

static void take_chain(struct answerer *a, const struct sim_exact *exact)
{
    const struct sim_exact_service *s = &exact->service[0];
    struct exact_answers *out = a->out;
    double year_s = a->problem->model.year_s;
    out->is_exact = exact->is_exact;
    out->order = exact->largest_law;
    out->n_states = exact->n_states;
    out->n_lumped = exact->n_lumped;
    out->prob_exceeds = s->prob_exceeds;
    out->method = strcmp(exact->solver, "elimination") != 0
                      ? "Markov chain: Gauss-Seidel sweeps with multilevel aggregation"
                      : "Markov chain: elimination without subtraction (GTH)";
    if (a->problem->model.is_absorbing) {
        fill(out, EXACT_ANSWER_mean_time_to_loss_s, s->mttff_s);
        fill(out, EXACT_ANSWER_prob_loss_1y, s->prob_loss[0]);
        fill(out, EXACT_ANSWER_prob_loss_5y, s->prob_loss[1]);
        fill(out, EXACT_ANSWER_prob_loss_10y, s->prob_loss[2]);
        return;
    }
    fill(out, EXACT_ANSWER_steady_unavailability, s->unavailability);
    fill(out, EXACT_ANSWER_outages_per_year, s->outages_per_s * year_s);
    fill(out, EXACT_ANSWER_mean_outage_s, s->mean_outage_s);
    fill(out, EXACT_ANSWER_mean_uptime_s, s->mean_uptime_s);
    fill(out, EXACT_ANSWER_mttff_s, s->mttff_s);
    fill(out, EXACT_ANSWER_year1_interval_unavailability, s->interval);
    fill(out, EXACT_ANSWER_year1_expected_outages, s->outages);
    fill(out, EXACT_ANSWER_year1_point_unavailability_end, s->point_end);
    fill(out, EXACT_ANSWER_year1_prob_outage, s->prob_outage);
}

static int solve_chain(struct answerer *a)
{
    struct sim_exact_options options = sim_exact_default();
    struct sim_exact exact;
    options.limits = a->options->limits;
    options.wants_causes = false;
    options.n_thresholds = a->problem->n_thresholds;
    options.threshold_s = a->problem->threshold_s;
    int rc = sim_exact_solve(a->arena, &a->problem->model, &options, &exact, a->err);
    if (rc == 0) {
        take_chain(a, &exact);
    }
    return rc;
}

/* ---- Elasticities ---- */

/* ln U with one parameter scaled. False when the scaled model is invalid. */
static bool scaled_log(struct answerer *a, const char *parameter, long double factor,
                       long double *out)
{
    struct sim_arena arena;
    struct exact_problem scaled;
    struct sim_exact exact;
    struct sim_err ignored;
    struct sim_exact_options options = {
        .limits = a->options->limits, .wants_all_digits = true, .budget_s = -1};
    sim_arena_init(&arena);
    bool is_good = exact_problem_load_scaled(&arena, a->problem->doc, parameter,
                                             (double)factor, &scaled, &ignored) == 0;
    if (is_good) {
        is_good =
            sim_exact_solve(&arena, &scaled.model, &options, &exact, &ignored) == 0 &&
            exact.service[0].unavailability > 0;
    }
    if (is_good) {
        *out = exact.service[0].log_unavailability;
    }
    sim_arena_clear(&arena);
    return is_good;
}

/* Extrapolates the difference quotients at h, 2h and 4h: central ones (side 0), or
 * below (1) or above (2) the parameter. *error is the change by the last
 * extrapolation. */
static bool differences(struct answerer *a, const char *parameter, long double here,
                        int side, double h, long double *value, long double *error)
{
    long double row[N_STEPS];
    for (int i = 0; i < N_STEPS; i++) {
        double up = side == 1 ? 1 : 1 + h * (1 << i);
        double down = side == 2 ? 1 : 1 - h * (1 << i);
        long double high = here, low = here;
        if ((side != 1 && !scaled_log(a, parameter, (long double)up, &high)) ||
            (side != 2 && !scaled_log(a, parameter, (long double)down, &low))) {
            return false;
        }
        row[i] = (high - low) / ((long double)up - (long double)down);
    }
    for (int order = 1; order < N_STEPS; order++) {
        long double power = side == 0 ? (1 << (2 * order)) : (1 << order);
        *error = fabsl(row[0]);
        for (int i = 0; i + order < N_STEPS; i++) {
            long double better = (power * row[i] - row[i + 1]) / (power - 1);
            *error = i == 0 ? fabsl(better - row[0]) : *error;
            row[i] = better;
        }
    }
    *value = row[0];
    return true;
}

/* The step is shortened until extrapolation changes little. Near the edge of its range
 * a parameter has a strongly curved U: for a coverage of 0.9999, a step of 1e-4 is too
 * long. */
static double elasticity(struct answerer *a, const char *parameter)
{
    long double here = 0, best = (long double)NAN, least = HUGE_VALL, value, error;
    if (!scaled_log(a, parameter, 1, &here)) {
        return (double)NAN;
    }
    for (int side = 0; side < 3; side++) {
        double h = FIRST_STEP;
        for (int attempt = 0; attempt < N_ATTEMPTS; attempt++, h /= 16) {
            if (!differences(a, parameter, here, side, side == 0 ? h : h / 16, &value,
                             &error)) {
                continue;
            }
            if (error < least) {
                best = value;
                least = error;
            }
            if (error <= GOOD_ENOUGH * fabsl(value)) {
                return (double)value;
            }
        }
        if (!isnan(best)) {
            return (double)best;
        }
    }
    return (double)NAN;
}

static void find_elasticities(struct answerer *a)
{
    const struct problem_events *events = a->problem->events;
    uint32_t n = events->n_parameters;
    if (a->problem->model.is_absorbing || a->out->n_states > MAX_ELASTICITY_STATES ||
        !(a->out->value[EXACT_ANSWER_steady_unavailability] > 0)) {
        return;
    }
    struct exact_elasticity *e = sim_arena_calloc(a->arena, n, sizeof *e);
    for (uint32_t i = 0; i < n; i++) {
        e[i].parameter = events->parameter[i];
        e[i].value = elasticity(a, e[i].parameter);
    }
    a->out->n_elasticities = n;
    a->out->elasticity = e;
}

/* ---- Reach ---- */

/* Bit 0: in the target. Bit 1: in the states to avoid. */
static uint64_t reach_down(const void *plan, const struct sim_run *run)
{
    const struct problem_events *events = plan;
    const double *variable = sim_state_const(run);
    bool is_there = problem_expr_eval(&events->target, variable) != 0;
    bool is_lost = problem_expr_eval(&events->avoid, variable) != 0;
    return (is_there ? 1u : 0u) | (is_lost ? 2u : 0u);
}

static int find_reach(struct answerer *a)
{
    struct sim_model model = a->problem->model;
    struct problem_events shifted = *a->problem->events;
    uint32_t n_states;
    shifted.init = shifted.reach_start;
    model.plan = &shifted;
    model.n_services = 2;
    model.down = reach_down;
    model.is_absorbing = false;
    return sim_exact_race(&model, &a->options->limits,
                          &a->out->value[EXACT_ANSWER_reach_probability], &n_states,
                          a->err);
}

/* ---- Closed forms ---- */

/* The importance of each unit. The units of a component share its triggered outages. */
static void take_components(struct answerer *a, const struct sim_closed_form *known)
{
    const struct ha_shop *shop = a->problem->blocks->shop;
    struct exact_importance *to = sim_arena_calloc(a->arena, shop->n_units, sizeof *to);
    a->out->importance = to;
    a->out->n_importances = shop->n_units;
    for (uint32_t c = 0; c < known->n_components; c++) {
        const struct sim_component_result *from = &known->component[c];
        const uint32_t n = shop->class_units[c];
        for (uint32_t u = 0; u < n; u++) {
            *to++ = (struct exact_importance){
                .name = n == 1 ? from->name
                               : sim_arena_printf(a->arena, "%s[%u]", from->name, u),
                .birnbaum = from->birnbaum.value,
                .criticality = from->criticality.value,
                .raw = from->raw.value,
                .rrw = from->rrw.value,
                .trigger_share = from->trigger_share.value / n,
                .down_given_outage = from->down_given_outage.value};
        }
    }
    exact_answers_cuts(a->arena, a->problem->blocks, a->out);
}

/* Takes the answers of a closed form. *has_chain: a small chain gives further
 * answers. */
static bool take_closed_form(struct answerer *a, bool *has_chain)
{
    const struct sim_model *model = &a->problem->model;
    struct sim_closed_form known = {.outages_per_s = (long double)NAN,
                                    .mttff_s = (double)NAN};
    double *value = a->out->value;
    if (model->closed_form == NULL ||
        !model->closed_form(model->plan, a->arena, &known)) {
        return false;
    }
    const long double down = known.unavailability, outages = known.outages_per_s;
    value[EXACT_ANSWER_steady_unavailability] = (double)down;
    value[EXACT_ANSWER_outages_per_year] =
        (double)(outages * (long double)model->year_s);
    value[EXACT_ANSWER_mean_outage_s] = (double)(down / outages);
    value[EXACT_ANSWER_mean_uptime_s] = (double)((1 - down) / outages);
    value[EXACT_ANSWER_mttff_s] = known.mttff_s;
    a->out->method = known.method;
    *has_chain = known.has_small_chain;
    if (a->problem->rolling != NULL) {
        value[EXACT_ANSWER_unavailability_outside_windows] =
            (double)problem_rolling_down(a->problem->rolling, false);
        value[EXACT_ANSWER_unavailability_inside_windows] =
            (double)problem_rolling_down(a->problem->rolling, true);
    } else {
        if (known.n_components > 0) {
            take_components(a, &known);
        }
        exact_answers_takacs(a->arena, a->problem, a->out);
    }
    return true;
}

/* ---- All answers ---- */

int exact_answers_find(struct sim_arena *arena, const struct exact_problem *problem,
                       const struct exact_answer_options *options,
                       struct exact_answers *out, struct sim_err *err)
{
    struct answerer a = {arena, problem, options, out, err};
    bool has_chain = false;
    memset(out, 0, sizeof *out);
    out->is_exact = true;
    out->n_thresholds = problem->n_thresholds;
    out->threshold_s = problem->threshold_s;
    for (int i = 0; i < EXACT_N_ANSWERS; i++) {
        out->value[i] = (double)NAN;
    }
    if (!options->wants_chain && take_closed_form(&a, &has_chain)) {
        const char *method = out->method;
        const double *exceeds = out->prob_exceeds;
        int rc = has_chain ? solve_chain(&a) : 0;
        out->method = method;
        out->prob_exceeds = exceeds != NULL ? exceeds : out->prob_exceeds;
        return rc;
    }
    int rc = solve_chain(&a);
    if (rc == 0 && problem->events != NULL) {
        find_elasticities(&a);
        rc = problem->events->has_reach ? find_reach(&a) : 0;
    }
    return rc;
}
