/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * All designs are simulated with common random numbers, as in every comparison.
 *
 * The price of a mistake is its cost in a design without other mistakes. A design full
 * of mistakes has so much downtime that the price of a small one is lost in it, and one
 * mistake can hide another: with one replica, it does not matter where replicas run.
 * Prices do not add up, so the sum is simulated, too.
 */
#include "models/analysis/lint_prices.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#include "models/analysis/lint_fixes.h"
#include "models/text/input_faults.h"

#define API        "api-read"
#define LOOP       "control-loop"
#define LOOP_YEARS 100
#define NO_TARGET  UINT32_MAX

/* The control loop stops some 30 times a year, whenever its leader is lost. Plain
 * simulation in pairs shows a difference there much sooner than importance sampling. */
static struct ha_aim aim_at(const char *service)
{
    return (struct ha_aim){service, strcmp(service, LOOP) == 0 ? LOOP_YEARS : 0};
}

/* Adds the design with all fixes but those of `left` (NULL: with all), judged by a
 * service. Returns its index, or NO_TARGET with the reason in why_not. */
static uint32_t add_target(struct ha_lint_prices *p, const struct ha_lint *lint,
                           const struct ha_design_request *request,
                           const struct ha_lint_finding *left, const char *service,
                           char *why_not, size_t size)
{
    struct ha_comparison *c = &p->comparison;
    const struct ha_design_request fixed = ha_lint_fixed(lint, request, left);
    ha_fault_listener *listener;
    struct sim_err err;
    int rc;

    listener = ha_fault_listen(NULL); /* the user has not made this design */
    rc = ha_target_load(&fixed, &c->target[c->n_targets], &err);
    ha_fault_listen(listener);
    if (rc != 0) {
        snprintf(why_not, size, "%.255s", err.message);
        return NO_TARGET;
    }
    c->target[c->n_targets].name = left != NULL ? left->rule->id : "all fixes";
    c->aim[c->n_targets] = aim_at(service);
    return c->n_targets++;
}

/* The design with all fixes, judged by a service. */
static uint32_t find_fixed(struct ha_lint_prices *p, const struct ha_lint *lint,
                           const struct ha_design_request *request, const char *service)
{
    const struct ha_comparison *c = &p->comparison;

    for (uint32_t i = p->has_no_sum ? 0 : 1; i < c->n_targets; i++) {
        if (strcmp(c->target[i].name, "all fixes") == 0 &&
            strcmp(c->aim[i].service, service) == 0) {
            return i;
        }
    }
    return add_target(p, lint, request, NULL, service, p->all.why_not,
                      sizeof(p->all.why_not));
}

/* Is the design as it is, the first target, the one with all fixes but those of f? */
static bool is_as_it_is(const struct ha_lint_prices *p, const struct ha_lint *lint,
                        const struct ha_lint_finding *f)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < lint->n; i++) {
        n += lint->finding[i].ignored == NULL;
    }
    return n == 1 && !p->has_no_sum && f->risk == NULL &&
           strcmp(f->rule->service, API) == 0;
}

static void add_pair(struct ha_lint_prices *p, const struct ha_lint *lint,
                     const struct ha_design_request *request, uint32_t i)
{
    const struct ha_lint_finding *f = &lint->finding[i];
    struct ha_lint_price *price = &p->of[i];
    struct ha_lint_pair *pair = &p->pair[i];

    pair->with = find_fixed(p, lint, request, f->rule->service);
    if (pair->with == NO_TARGET) {
        memcpy(price->why_not, p->all.why_not, sizeof(price->why_not));
        pair->without = NO_TARGET;
        return;
    }
    pair->without = is_as_it_is(p, lint, f)
                        ? 0
                        : add_target(p, lint, request, f, f->rule->service,
                                     price->why_not, sizeof(price->why_not));
    price->assumes = f->risk_words;
}

/* The price of a risk begins at 0, so it moves no finding up in the order. It is not
 * needed when the list is full with findings that come before it by their severity. */
static bool is_never_listed(const struct ha_lint *lint, uint32_t i, uint32_t n_listed)
{
    const enum ha_severity severity = lint->finding[i].rule->severity;
    uint32_t n_before = 0;

    for (uint32_t j = 0; j < lint->n; j++) {
        const struct ha_lint_finding *f = &lint->finding[j];

        n_before += f->ignored == NULL && (j < i ? f->rule->severity >= severity
                                                 : f->rule->severity > severity);
    }
    return lint->finding[i].risk != NULL && n_listed > 0 && n_before >= n_listed;
}

int ha_lint_prices_load(struct ha_lint_prices *p, const struct ha_lint *lint,
                        const struct ha_design_request *request, struct sim_err *err)
{
    const enum ha_severity least = p->least;
    const uint32_t n_listed = p->n_listed;
    const bool has_no_sum = p->has_no_sum;
    struct ha_comparison *c = &p->comparison;

    memset(p, 0, sizeof(*p));
    p->least = least;
    p->n_listed = n_listed;
    p->has_no_sum = has_no_sum;
    if (!p->has_no_sum) {
        const int rc = ha_target_load(request, &c->target[0], err);

        if (rc != 0) {
            return rc;
        }
        c->n_targets = 1;
        c->aim[0] = aim_at(API);
    }
    for (uint32_t i = 0; i < lint->n; i++) {
        if (lint->finding[i].ignored == NULL &&
            lint->finding[i].rule->severity >= p->least &&
            !is_never_listed(lint, i, n_listed)) {
            add_pair(p, lint, request, i);
        }
    }
    if (!p->has_no_sum && c->n_targets > 1) {
        p->pair_of_all.with = find_fixed(p, lint, request, API);
    }
    return 0;
}

/* Pairs of histories do not show outages that are too rare for them. Without any in n
 * years, there are fewer than 3/n a year (95 % sure); they may last as long as the
 * longest 1 in 100. */
static double unseen_s(const struct sim_result *r, uint32_t service)
{
    return 3 / r->simulated_years *
           fmax(ha_duration_quantile(&r->service[service], 0.99), 0);
}

static void read_price(const struct ha_comparison *c, struct ha_lint_pair pair,
                       struct ha_lint_price *price)
{
    const struct sim_result *without = &c->result[pair.without];
    struct sim_comparison found;
    uint32_t s;

    if (pair.with == pair.without || pair.with >= c->n || pair.without >= c->n) {
        return; /* not loaded, or stopped before */
    }
    s = c->study[pair.with].focus;
    if (without->service[s].is_flagged || c->result[pair.with].service[s].is_flagged) {
        snprintf(price->why_not, sizeof(price->why_not),
                 "the simulation was too short for a reliable estimate");
        return;
    }
    ha_compare(&c->result[pair.with], without, s, &found);
    price->service = c->aim[pair.with].service;
    price->has_cost =
        c->target[pair.with].cost.is_known && c->target[pair.without].cost.is_known;
    price->cost_usd_month = ha_cost_own(&c->target[pair.with].cost) -
                            ha_cost_own(&c->target[pair.without].cost);
    price->saved_s = ha_downtime_s(without, found.difference);
    price->is_known = price->saved_s.is_known;
    if (found.is_paired) {
        price->saved_s.low -= unseen_s(without, s);
        price->saved_s.high += unseen_s(without, s);
    }
    if (price->assumes != NULL) {
        price->saved_s =
            (struct sim_estimate){0, 0, fmax(price->saved_s.high, 0), true};
    }
    price->verdict = price->saved_s.low > 0    ? SIM_VERDICT_BETTER
                     : price->saved_s.high < 0 ? SIM_VERDICT_WORSE
                                               : SIM_VERDICT_NONE_SHOWN;
}

/* A finding that uses up the whole SLO budget is an error, whatever its rule says. */
static enum ha_severity judge(const struct ha_comparison *c, enum ha_severity severity,
                              const struct ha_lint_price *price)
{
    double year_s;

    if (!c->slo.is_asked || price->verdict != SIM_VERDICT_BETTER) {
        return severity;
    }
    year_s = c->result[0].year_s;
    return price->saved_s.value * ha_slo_window(&c->slo, year_s) / year_s >
                   ha_slo_budget(&c->slo, year_s)
               ? HA_SEVERITY_ERROR
               : severity;
}

static bool is_dearer(const struct ha_lint_price *a, const struct ha_lint_price *b)
{
    const bool is_shown_a = a->verdict == SIM_VERDICT_BETTER;
    const bool is_shown_b = b->verdict == SIM_VERDICT_BETTER;

    if (is_shown_a != is_shown_b) {
        return is_shown_a;
    }
    return is_shown_a ? a->saved_s.value > b->saved_s.value : a->severity > b->severity;
}

bool ha_lint_is_before(const struct ha_lint_finding *a, const struct ha_lint_finding *b)
{
    const struct ha_lint_price unknown_a = {.severity = a->rule->severity};
    const struct ha_lint_price unknown_b = {.severity = b->rule->severity};

    return is_dearer(a->price != NULL ? a->price : &unknown_a,
                     b->price != NULL ? b->price : &unknown_b);
}

void ha_lint_prices_read(struct ha_lint_prices *p, const struct ha_lint *lint)
{
    for (uint32_t i = 0; i < lint->n; i++) {
        uint32_t at = i;

        read_price(&p->comparison, p->pair[i], &p->of[i]);
        p->of[i].severity =
            judge(&p->comparison, lint->finding[i].rule->severity, &p->of[i]);
        for (; at > 0 && is_dearer(&p->of[i], &p->of[p->order[at - 1]]); at--) {
            p->order[at] = p->order[at - 1];
        }
        p->order[at] = i;
    }
    read_price(&p->comparison, p->pair_of_all, &p->all);
}

void ha_lint_prices_keep(const struct ha_lint_prices *p, struct ha_lint *lint)
{
    for (uint32_t i = 0; i < lint->n; i++) {
        struct ha_lint_price *kept = sim_arena_alloc(lint->arena, sizeof(*kept));

        *kept = p->of[i];
        lint->finding[i].price = kept;
    }
}
