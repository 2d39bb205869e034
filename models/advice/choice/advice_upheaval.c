/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A plan searches all stores, and another store may be the cheapest way to meet a
 * requirement. But a running cluster has to move its data there, or starts empty. So a
 * plan recommends that only if nothing less will do: no design on the present store,
 * and no step that `run` would name, such as a third zone or more members of an
 * external etcd.
 */
#include "models/advice/choice/advice_upheaval.h"

#include "models/advice/advice_internal.h"

static const struct ha_store *store_of(const struct ha_advice *a, uint32_t design)
{
    return a->row[a->design[design].row].finding.target->design.vcluster.store;
}

enum ha_upheaval ha_advice_upheaval(const struct ha_advice *a, uint32_t design)
{
    if (a->design[design].migration == NULL) {
        return HA_NO_MIGRATION;
    }
    return store_of(a, design) == store_of(a, a->start_design) ? HA_MIGRATES_IN_STORE
                                                               : HA_MOVES_STORE;
}

/* A third zone may need further fixes, which `run` adds to that step. */
static bool cures(struct ha_advice *a, struct ha_waypoint *at,
                  const struct ha_step *step)
{
    const struct ha_tolerance needed = a->wishes.path.survive;

    if (step->finding != NULL) {
        return step->finding->rule == &ha_lint_rules[HA_LINT_quorum_zone] &&
               step->finding->n_fixes > 0 && needed.loss == HA_SURVIVES_ZONE &&
               !needed.has_drain;
    }
    return ha_waypoint_suffices(
        &a->waypoints, ha_waypoint_after(&a->waypoints, at, step->own_words, NULL),
        needed);
}

bool ha_advice_has_cure(struct ha_advice *a)
{
    const struct ha_advice_design *now = &a->design[a->start_design];
    struct ha_offers offers = {
        .all = &a->waypoints, .at = now->best, .service = a->path.service};

    if (a->is_search && a->row[now->row].lacks_loss) {
        ha_offers_list(&offers, HA_OFFER(outside) | HA_OFFER(fixes));
    }
    for (const struct ha_step *step = offers.first; step != NULL; step = step->next) {
        if (cures(a, now->best, step)) {
            return true;
        }
    }
    return false;
}
