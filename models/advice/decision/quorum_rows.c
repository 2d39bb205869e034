/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * How often each row of a comparison of sizes loses its quorum.
 *
 * Each row is estimated by itself, from its design and the seed alone. No other row
 * changes its estimate.
 *
 * The figure comes after the choice, and cannot change it.
 */
#include "models/advice/decision/decision_internal.h"
#include "models/analysis/quorum_losses.h"

static uint32_t size_of(const struct ha_advice_row *row)
{
    return row->is_aside || row->is_unasked ? 0 : ha_quorum_of(&row->finding).n_members;
}

static bool sizes_differ(const struct ha_advice_row *row, uint32_t n)
{
    uint32_t first = 0;

    for (uint32_t i = 0; i < n; i++) {
        first = first > 0 ? first : size_of(&row[i]);
        if (size_of(&row[i]) > 0 && size_of(&row[i]) != first) {
            return true;
        }
    }
    return false;
}

void ha_estimate_quorums(const struct ha_decision *d, struct ha_advice_row *row)
{
    const struct ha_runner *runner = &d->path.all->runner;
    const uint32_t n = d->n;

    if (d->weakness == NULL || d->wishes.judges_change || ha_runner_is_fixed(runner) ||
        d->is_search || d->n_designs < 2 || !sizes_differ(row, n)) {
        return;
    }
    for (uint32_t i = 0; i < n; i++) {
        const bool is_dropped =
            row[i].is_replaced && row[i].written != d->start && i != d->asked;

        if (size_of(&row[i]) > 0 && !is_dropped) {
            row[i].losses = ha_quorum_losses(&row[i].finding, &runner->study);
        }
    }
}
