/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The distribution of the yearly downtime of one unit with exponential times to
 * failure.
 *
 * The downtime W(T) in a time T exceeds x exactly when the repairs that begin within
 * the first T - x of uptime last longer than x together (Takacs 1957). So
 *
 *     P(W(T) > x) = sum over n >= 1 of Poisson(n; (T - x)/mttf) P(D1 + ... + Dn > x).
 *
 * where D1, D2, ... are repair times. For exponential, gamma and constant repair times
 * the inner probability is a gamma tail or a step. For other distributions the whole
 * sum is found from its Laplace transform by Euler's method (Abate and Whitt 1995), in
 * long double. The transform of the repair time is a sum over its points
 * (dist_points.c). The absolute error is about 1e-12.
 */
#include <complex.h>
#include <gsl/gsl_sf_gamma.h>
#include <math.h>

#include "models/blocks/answers/answers_internal.h"
#include "models/problems/exact_answers.h"

struct unit {
    const struct sim_dist *repair;
    struct ha_dist_points points; /* of a distribution without a closed form */
    long double starts; /* mean number of repairs that begin: (T - x) / mttf */
    long double x_s;
};

static bool has_closed_sum(const struct sim_dist *d)
{
    return d->kind == SIM_DIST_EXPONENTIAL || d->kind == SIM_DIST_GAMMA ||
           d->kind == SIM_DIST_DETERMINISTIC;
}

/* P(D1 + ... + Dn > x). */
static double sum_tail(const struct sim_dist *d, double n, double x_s)
{
    if (d->kind == SIM_DIST_DETERMINISTIC) {
        return n * d->a > x_s;
    }
    double shape = d->kind == SIM_DIST_GAMMA ? d->b : 1;
    return gsl_sf_gamma_inc_Q(n * shape, x_s / d->a);
}

static double closed_tail(const struct unit *u)
{
    long double sum = 0;
    uint64_t last = (uint64_t)(u->starts + 40 * sqrtl(u->starts) + 200);
    for (uint64_t n = 1; n <= last; n++) {
        long double weight = expl((long double)n * logl(u->starts) - u->starts -
                                  lgammal((long double)n + 1));
        if (weight > 0) {
            sum += weight * (long double)sum_tail(u->repair, (double)n, (double)u->x_s);
        }
    }
    return (double)sum;
}

/* The transform of P(total > x): (1 - exp(-starts (1 - f(z)))) / z. */
static long double complex transform(const struct unit *u, long double complex z)
{
    long double complex f = 0;
    for (uint32_t i = 0; i < u->points.n; i++) {
        long double decay = creall(z) * u->points.point_s[i];
        if (decay < 60) {
            f += u->points.weight[i] * cexpl(-z * u->points.point_s[i]);
        }
    }
    return (1 - cexpl(-u->starts * (1 - f))) / z;
}

static double euler_tail(const struct unit *u)
{
    enum { FIRST = 60, AVERAGED = 16 };
    const long double a = 30; /* discretisation error exp(-30) */
    const long double pi = 3.14159265358979323846264338327950288L;
    long double sum = creall(transform(u, a / (2 * u->x_s))) / 2;
    long double partial[AVERAGED + 1] = {0};
    for (int k = 1; k <= FIRST + AVERAGED; k++) {
        long double complex z = (a + 2.0L * k * pi * I) / (2 * u->x_s);
        long double term = creall(transform(u, z));
        sum += k % 2 == 0 ? term : -term;
        if (k >= FIRST) {
            partial[k - FIRST] = sum;
        }
    }
    long double result = 0, choose = 1;
    for (int j = 0; j <= AVERAGED; j++) { /* binomial average of partial sums */
        result += choose * partial[j];
        choose = choose * (AVERAGED - j) / (j + 1);
    }
    result *= expl(a / 2) / u->x_s / (1 << AVERAGED);
    return (double)(result < 0 ? 0 : result > 1 ? 1 : result);
}

static double exceeds(struct unit *u, double x_s, double year_s, double mttf_s)
{
    u->starts = ((long double)year_s - (long double)x_s) / (long double)mttf_s;
    u->x_s = (long double)x_s;
    if (x_s >= year_s) {
        return 0;
    }
    if (x_s <= 0) {
        return (double)-expm1l(-u->starts);
    }
    return has_closed_sum(u->repair) ? closed_tail(u) : euler_tail(u);
}

void exact_answers_takacs(struct sim_arena *arena, const struct exact_problem *problem,
                          struct exact_answers *out)
{
    const struct ha_shop *shop = problem->blocks->shop;
    const struct sim_dist *failure = &problem->model.dist[0];
    struct unit unit = {.repair = &problem->model.dist[1]};
    const double year_s = problem->model.year_s;
    if (shop->n_units != 1 || shop->n_crews > 0 ||
        failure->kind != SIM_DIST_EXPONENTIAL) {
        return;
    }
    if (!has_closed_sum(unit.repair) && problem->n_thresholds > 0) {
        unit.points = ha_dist_points_of(arena, unit.repair);
    }
    double *prob = sim_arena_calloc(arena, problem->n_thresholds, sizeof *prob);
    for (uint32_t i = 0; i < problem->n_thresholds; i++) {
        prob[i] = exceeds(&unit, problem->threshold_s[i], year_s, failure->mean_s);
    }
    const long double years = (long double)year_s / (long double)failure->mean_s;
    out->value[EXACT_ANSWER_year1_prob_no_outage] = (double)expl(-years);
    out->value[EXACT_ANSWER_year1_prob_outage] = (double)-expm1l(-years);
    out->prob_exceeds = prob;
    out->method = "Takacs' formula for the downtime of one unit";
}
