/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * What each finding of lint costs. The design is simulated with all fixes, and once for
 * each finding with all fixes but its own. The difference in downtime is the price of
 * the finding: what it costs to leave this mistake in. The design as it is gives the
 * price of all of them together.
 *
 *     ha_lint_prices_load(&prices, &lint, &request, &err);
 *     simulate prices.comparison: ha_comparison_play()
 *     ha_lint_prices_read(&prices, &lint);
 *     ha_comparison_release(&prices.comparison);
 */
#ifndef HA_LINT_PRICES_H
#define HA_LINT_PRICES_H

#include "models/analysis/comparison.h"
#include "models/lint/lint.h"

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
};

/* Two targets of the comparison; equal when there is nothing to compare. */
struct ha_lint_pair {
    uint32_t with, without; /* the fix */
};

struct ha_lint_prices {
    enum ha_severity least; /* by the caller: lesser findings get no price */
    uint32_t n_listed;      /* by the caller: only the first are printed; 0: all */
    bool has_no_sum;        /* by the caller: no price of all findings together */
    struct ha_comparison comparison;
    struct ha_lint_pair pair[HA_MOST_FINDINGS]; /* of each finding */
    struct ha_lint_pair pair_of_all;
    struct ha_lint_price of[HA_MOST_FINDINGS];
    struct ha_lint_price all;
    uint32_t order[HA_MOST_FINDINGS]; /* findings, the most downtime first */
};

/* Loads the designs to simulate. Where one is refused there is no price, and why_not
 * has the reason. Errors: as ha_target_load for the design as it is. */
int ha_lint_prices_load(struct ha_lint_prices *prices, const struct ha_lint *lint,
                        const struct ha_design_request *request, struct sim_err *err);

/* Fills the prices from the results of the comparison, and the order. Without results,
 * the order is by severity. */
void ha_lint_prices_read(struct ha_lint_prices *prices, const struct ha_lint *lint);

/* Copies the prices into the findings: they outlive the comparison. */
void ha_lint_prices_keep(const struct ha_lint_prices *prices, struct ha_lint *lint);

/* Is finding a listed before b? Shown differences come first, by their minutes; then
 * the more severe ones. */
bool ha_lint_is_before(const struct ha_lint_finding *a,
                       const struct ha_lint_finding *b);

#endif
