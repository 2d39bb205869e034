/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * What each finding of lint costs. The design is simulated with all fixes, and once for
 * each finding with all fixes but its own. The difference in downtime is the price of
 * the finding: what it costs to leave this mistake in. The design as it is gives the
 * price of all of them together.
 *
 * The usual price depends on the design and the seed alone, so all commands print the
 * same one.
 */
#ifndef HA_LINT_PRICES_H
#define HA_LINT_PRICES_H

#include "models/variants/runner.h"
#include "models/lint/lint.h"
#include "sim/compare.h"

struct ha_lint_price {
    enum ha_severity severity; /* of the rule; error if the SLO allows less downtime */
    bool is_known;
    char why_not[256];           /* why it is not known; "" */
    const char *service;         /* whose downtime it is */
    const char *assumes;         /* the worst case that the interval covers; or NULL */
    struct sim_estimate saved_s; /* seconds a year that the fix saves */
    enum sim_verdict verdict;    /* on the fix */
    bool has_cost;
    double cost_usd_month; /* what the fix adds */
    const char *needs;     /* what it takes besides: "a third zone"; or NULL */
};

struct ha_lint_prices {
    bool is_simulated;
    double confidence; /* of the intervals */
    struct ha_lint_price of[HA_MOST_FINDINGS];
    struct ha_lint_price all;
    uint32_t order[HA_MOST_FINDINGS]; /* findings, the most downtime first */
};

/* Fills the prices of all findings, and of their sum. With `is_usual`, only seed,
 * threads and progress of the runner count. Where a design is refused there is no
 * price, and why_not has the reason. Errors: as ha_target_load for the design as it is,
 * and as ha_runner_run. */
int ha_lint_prices_find(struct ha_lint_prices *prices, const struct ha_lint *lint,
                        const struct ha_design_request *request,
                        const struct ha_runner *runner, bool is_usual,
                        struct sim_err *err);

/* Fills the severities and the order. Without prices, the order is by severity. */
void ha_lint_prices_sort(struct ha_lint_prices *prices, const struct ha_lint *lint,
                         const struct ha_slo *slo);

struct ha_pricing {
    uint32_t n_listed; /* only findings that may be among the first ones; 0: all */
    bool has_notes;    /* notes get a price, too */
    bool was_first;    /* the runner has simulated this target before any other */
};

/* Gives the warnings and errors of a target their usual prices. Errors: as
 * ha_runner_run. */
int ha_lint_prices_add(struct ha_target *target, const struct ha_runner *runner,
                       struct ha_pricing how, struct sim_err *err);

/* Is finding a listed before b? Shown differences come first, by their minutes; then
 * the more severe ones. */
bool ha_lint_is_before(const struct ha_lint_finding *a,
                       const struct ha_lint_finding *b);

#endif
