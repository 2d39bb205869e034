/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "models/variants/mistakes.h"

#include <string.h>

#include "models/variants/lint_prices.h"

/* Variants of a design share a mistake, perhaps with other numbers in its text. */
static bool is_listed(const struct ha_mistakes *list, const struct ha_lint_finding *f,
                      uint32_t target)
{
    for (uint32_t i = 0; i < list->n; i++) {
        const struct ha_lint_finding *other = list->of[i];

        if (f->rule == other->rule && f->place.line == other->place.line &&
            (list->target[i] != target || strcmp(f->why, other->why) == 0) &&
            strcmp(f->place.file, other->place.file) == 0) {
            return true;
        }
    }
    return false;
}

static void insert(struct ha_mistakes *list, const struct ha_lint_finding *f,
                   uint32_t target)
{
    uint32_t at = list->n++;

    for (; at > 0 && ha_lint_is_before(f, list->of[at - 1]); at--) {
        list->of[at] = list->of[at - 1];
        list->target[at] = list->target[at - 1];
    }
    list->of[at] = f;
    list->target[at] = target;
}

void ha_mistakes_list(struct ha_mistakes *list, const struct ha_target *target,
                      uint32_t n)
{
    list->n = 0;
    for (uint32_t t = 0; t < n; t++) {
        for (uint32_t i = 0; i < target[t].lint.n && list->n < HA_MOST_MISTAKES; i++) {
            const struct ha_lint_finding *f = &target[t].lint.finding[i];

            if (f->rule->severity > HA_SEVERITY_NOTE && f->ignored == NULL &&
                !is_listed(list, f, t)) {
                insert(list, f, t);
            }
        }
    }
}

int ha_mistakes_price(struct ha_target *target, uint32_t n, uint32_t n_listed,
                      const struct ha_runner *runner, struct sim_err *err)
{
    struct ha_mistakes list;
    int rc = 0;

    ha_mistakes_list(&list, target, n);
    for (uint32_t i = 0;
         rc == 0 && i < list.n && !sim_study_is_interrupted(&runner->study); i++) {
        if (list.of[i]->price == NULL) {
            const struct ha_pricing how = {.n_listed = n_listed,
                                           .was_first = list.target[i] == 0};

            rc = ha_lint_prices_add(&target[list.target[i]], runner, how, err);
        }
    }
    return rc;
}
