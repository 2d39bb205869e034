/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Simulates the designs of a comparison and finds their differences.
 *
 * All designs are simulated with the same seed, so designs that share a node share its
 * failures. With plain simulation, replication k of one design is compared with
 * replication k of the other. The interval of this paired difference is much narrower
 * than those of the two downtimes. Pairing needs equal numbers of years, so designs
 * that stopped earlier are simulated again, for as long as the longest.
 *
 * Importance sampling gives weighted excursions, which cannot be paired. There the
 * ratio of the estimates is used (sim/compare.h chooses). What is learned about the
 * first design starts the others, and causes common to all are simulated for the first
 * alone.
 *
 * After a request to stop, the designs simulated so far are kept. The last one is
 * partial.
 */
#include "models/analysis/comparison.h"

#include <math.h>
#include <string.h>

#include "models/analysis/slo_study.h"
#include "sim/clock.h"

#define LEAST_TIME_S 0.1 /* for each design, also when the time limit is used up */

uint32_t ha_comparison_find(const struct ha_comparison *c, const char *name)
{
    uint32_t i = 0;

    while (i < c->n_targets && strcmp(c->target[i].name, name) != 0) {
        i++;
    }
    return i;
}

int ha_comparison_check(const struct ha_comparison *c, struct sim_err *err)
{
    const struct sim_model *first = c->target[0].model;

    for (uint32_t i = 1; i < c->n_targets; i++) {
        const struct sim_model *other = c->target[i].model;
        bool is_same = first->n_services == other->n_services;

        for (uint32_t s = 0; is_same && s < first->n_services; s++) {
            is_same = strcmp(first->service[s], other->service[s]) == 0;
        }
        if (!is_same) {
            return sim_err_set(
                err, SIM_ERR_USAGE,
                "cannot compare %s with %s: they have different services",
                c->target[0].name, c->target[i].name);
        }
    }
    return 0;
}

static bool is_stopped(const struct ha_comparison *c)
{
    return c->study[0].stop != NULL && *c->study[0].stop != 0;
}

/* Simulates a design. The remaining time is divided among the remaining designs. */
static int simulate(struct ha_comparison *c, uint32_t i, double began_s,
                    struct sim_err *err)
{
    const double left_s = c->max_time_s - (sim_clock_s() - began_s);

    if (c->max_time_s > 0) {
        c->study[i].max_time_s = fmax(left_s / (c->n_targets - i), LEAST_TIME_S);
    }
    c->study[i].experience =
        c->experience != NULL ? c->experience : &c->target[0].experience;
    return ha_slo_study_run(c->target[i].model, &c->study[i], &c->slo, &c->result[i],
                            err);
}

/* The years for which all designs must be simulated to be paired; 0 when they cannot be
 * paired, or when their years are already equal. */
static double years_to_pair(const struct ha_comparison *c)
{
    double most = 0;
    double least = 0;

    for (uint32_t i = 0; i < c->n; i++) {
        const struct sim_result *r = &c->result[i];

        if (strcmp(r->method, "crude") != 0 || r->is_partial || !r->is_repeatable) {
            return 0;
        }
        most = r->simulated_years > most ? r->simulated_years : most;
        least = i == 0 || r->simulated_years < least ? r->simulated_years : least;
    }
    return c->study[0].years > 0 || is_stopped(c) || least == most ? 0 : most;
}

static int simulate_all(struct ha_comparison *c, struct sim_err *err)
{
    const double began_s = sim_clock_s();
    double years;

    for (uint32_t i = 0; i < c->n_targets && (i == 0 || !is_stopped(c)); i++) {
        const int rc = simulate(c, i, began_s, err);

        if (rc != 0) {
            return rc;
        }
        c->n++;
    }
    years = years_to_pair(c);
    for (uint32_t i = 0; years > 0 && i < c->n; i++) {
        if (c->result[i].simulated_years < years && !is_stopped(c)) {
            struct sim_result shorter = c->result[i];

            c->study[i].method = SIM_METHOD_CRUDE;
            c->study[i].years = years;

            const int rc = simulate(c, i, began_s, err);

            sim_result_release(&shorter);
            if (rc != 0) {
                c->n = i; /* not released: the process ends after this error */
                return rc;
            }
        }
    }
    return 0;
}

/* A result with only the first n replications of the judged service. */
struct prefix {
    struct sim_result result;
    struct sim_service_result service[SIM_MAX_SERVICES];
};

static void cut(struct prefix *prefix, const struct sim_result *r, uint32_t focus,
                uint32_t n)
{
    prefix->result = *r;
    memcpy(prefix->service, r->service, r->n_services * sizeof(*r->service));
    prefix->service[focus].n_parts = n;
    prefix->result.service = prefix->service;
}

/* Compares the first n replications of both, which share their random numbers. */
static void compare_first(const struct sim_result *a, const struct sim_result *b,
                          uint32_t service, uint32_t n, struct sim_comparison *found)
{
    struct prefix cut_a;
    struct prefix cut_b;

    cut(&cut_a, a, service, n);
    cut(&cut_b, b, service, n);
    sim_compare(&cut_a.result, &cut_b.result, service, found);
}

void ha_compare(const struct sim_result *a, const struct sim_result *b,
                uint32_t service, struct sim_comparison *found)
{
    const uint32_t n_a = a->service[service].n_parts;
    const uint32_t n_b = b->service[service].n_parts;

    if (n_a == n_b || n_a == 0 || n_b == 0 ||
        fabs(a->simulated_years / n_a - b->simulated_years / n_b) > 1e-9) {
        sim_compare(a, b, service, found);
    } else {
        compare_first(a, b, service, n_a < n_b ? n_a : n_b, found);
    }
    if (found->is_paired && !(found->difference.low < found->difference.high)) {
        compare_first(a, b, service, 0, found);
    }
}

static void find_differences(struct ha_comparison *c)
{
    const bool is_chain = c->baseline == c->n_targets;

    for (uint32_t i = 0; i < c->n; i++) {
        struct ha_difference *d = &c->difference[c->n_differences];

        if (is_chain ? i == 0 : i == c->baseline || c->baseline >= c->n) {
            continue;
        }
        d->a = is_chain ? i - 1 : c->baseline;
        d->b = i;
        ha_compare(&c->result[d->a], &c->result[d->b], c->finding[0].focus, &d->found);
        c->n_differences++;
    }
}

int ha_comparison_play(struct ha_comparison *c, struct sim_err *err)
{
    int rc;

    c->n = 0;
    c->n_differences = 0;
    rc = simulate_all(c, err);
    if (rc != 0) {
        return rc;
    }
    for (uint32_t i = 0; i < c->n; i++) {
        c->finding[i] =
            (struct ha_finding){&c->target[i], &c->result[i], c->study[i].focus};
    }
    find_differences(c);
    return 0;
}

static bool has_less(const struct ha_comparison *c, uint32_t a, uint32_t b)
{
    return ha_focus(&c->finding[a])->unavailability.value <
           ha_focus(&c->finding[b])->unavailability.value;
}

static bool is_candidate(const struct ha_comparison *c, uint32_t i, uint32_t best,
                         bool meets_slo)
{
    struct sim_comparison found;

    if (meets_slo) {
        return ha_slo_judge(&c->slo, ha_focus(&c->finding[i])->slo_met_share) ==
               HA_SLO_MET;
    }
    sim_compare(c->finding[best].result, c->finding[i].result, c->finding[0].focus,
                &found);
    return i == best || found.verdict != SIM_VERDICT_WORSE;
}

struct ha_choice ha_comparison_choose(const struct ha_comparison *c)
{
    struct ha_choice out = {.is_cheapest = true};
    uint32_t best = 0;
    bool is_found = false;

    for (uint32_t i = 0; i < c->n; i++) {
        best = has_less(c, i, best) ? i : best;
        out.is_cheapest = out.is_cheapest && c->finding[i].target->cost.is_known;
        out.meets_slo =
            out.meets_slo ||
            (c->slo.is_asked &&
             ha_slo_judge(&c->slo, ha_focus(&c->finding[i])->slo_met_share) ==
                 HA_SLO_MET);
    }
    for (uint32_t i = 0; i < c->n; i++) {
        const struct ha_cost *cost = &c->finding[i].target->cost;
        const struct ha_cost *least = &c->finding[out.design].target->cost;

        if (is_candidate(c, i, best, out.meets_slo) &&
            (!is_found || (out.is_cheapest && ha_cost_own(cost) != ha_cost_own(least)
                               ? ha_cost_own(cost) < ha_cost_own(least)
                               : has_less(c, i, out.design)))) {
            out.design = i;
            is_found = true;
        }
    }
    return out;
}

void ha_comparison_release(struct ha_comparison *c)
{
    for (uint32_t i = 0; i < c->n; i++) {
        sim_result_release(&c->result[i]);
    }
    for (uint32_t i = 0; i < c->n_targets; i++) {
        ha_target_release(&c->target[i]);
    }
    c->n = 0;
    c->n_targets = 0;
}
