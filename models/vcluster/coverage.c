/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The table of rules that the model follows, fully or in part.
 *
 * R1-R16 are rules of the tenant control plane (quorum, replicas, probes, leases,
 * DNS, data). E1-E12 are rules of the host (nodes, pods, controllers, volumes,
 * budgets, drains). Each row says done, partly or not yet, and what is not modelled.
 * `nines doctor` and docs/reference/rules.md show the table.
 */
#include "models/vcluster/coverage.h"

#include <stddef.h>

static const struct ha_coverage rows[] = {
#define HA_COVERAGE(rule, state, title, note)                                          \
    {rule, title, HA_COVERAGE_##state, note, NULL},
#define HA_WITH_GAP(rule, state, title, note, gap)                                     \
    {rule, title, HA_COVERAGE_##state, note " Not modelled: " gap, gap},
#include "models/vcluster/coverage.def"
#undef HA_WITH_GAP
#undef HA_COVERAGE
};

const struct ha_coverage *ha_coverage_rows(uint32_t *n)
{
    *n = (uint32_t)(sizeof(rows) / sizeof(rows[0]));
    return rows;
}

const char *ha_coverage_word(enum ha_coverage_state state)
{
    static const char *const word[] = {"done", "partly", "not yet"};

    return word[state];
}
