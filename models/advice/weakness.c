/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Drills say which loss stops the service. The mistake behind it is one that can cause
 * that loss. Of several, the one whose step comes first is named.
 */
#include "models/advice/weakness.h"

#include <string.h>

#include "models/advice/verdict.h"

/* The rules that let a loss stop a service, most telling first. */
static const struct {
    int rule;
    enum ha_survives loss; /* the least one that it can make fatal */
    const char *why;       /* "@" is the workload */
} causes[] = {
    {HA_LINT_single_replica, HA_SURVIVES_NODE, "@ has one pod"},
    {HA_LINT_single_member, HA_SURVIVES_NODE, "@ has one member"},
    {HA_LINT_fixed_address, HA_SURVIVES_NODE, "clients know the address of one node"},
    {HA_LINT_few_nodes, HA_SURVIVES_NODE, "@ has too few nodes"},
    {HA_LINT_shared_node, HA_SURVIVES_NODE, "pods of @ can share a node"},
    {HA_LINT_quorum_zone, HA_SURVIVES_ZONE, "one zone holds the majority of @"},
    {HA_LINT_pinned_zone, HA_SURVIVES_ZONE, "@ is pinned to one zone"},
    {HA_LINT_no_selector, HA_SURVIVES_NODE, "a spread rule of @ has no labelSelector"},
    {HA_LINT_wrong_selector, HA_SURVIVES_NODE, "a spread rule of @ selects no pod"},
    {HA_LINT_wrong_key, HA_SURVIVES_NODE,
     "a spread rule of @ has an unknown topologyKey"},
    {HA_LINT_shared_zone, HA_SURVIVES_ZONE, "pods of @ can share a zone"},
    {HA_LINT_zone_blind_copies, HA_SURVIVES_ZONE, "@ can keep all copies in one zone"},
    {HA_LINT_even_members, HA_SURVIVES_NODE, "@ has an even number of members"},
};
#define N_CAUSES (sizeof(causes) / sizeof(*causes))

static uint32_t rank_of(struct ha_advice *a, const struct ha_lint *lint,
                        const struct ha_lint_finding *f)
{
    const struct ha_step *step = ha_path_find(&a->path, ha_step_id(&a->arena, lint, f));

    return step != NULL && step->rank > 0 ? step->rank : UINT32_MAX - 1;
}

const char *ha_weakness_words(struct sim_arena *arena, const struct ha_design *design,
                              const struct ha_lint_finding *f)
{
    if (f->rule == &ha_lint_rules[HA_LINT_even_members] &&
        design->workload[f->workload]->replicas == 2) {
        return ha_step_name(arena, "@ has two members, and needs both",
                            design->workload[f->workload]->title);
    }
    for (size_t i = 0; i < N_CAUSES; i++) {
        if (f->rule == &ha_lint_rules[causes[i].rule]) {
            return ha_step_name(arena, causes[i].why,
                                design->workload[f->workload]->title);
        }
    }
    return f->rule->title;
}

static const struct ha_lint_finding *
find_mistake(struct ha_advice *a, const struct ha_weakness *w, enum ha_survives loss)
{
    const struct ha_lint *lint = &a->row[w->row].waypoint->lint;
    const struct ha_lint_finding *found = NULL;
    uint32_t least = UINT32_MAX;

    for (size_t i = 0; i < N_CAUSES; i++) {
        for (const struct ha_lint_finding *f = lint->finding;
             f < lint->finding + lint->n; f++) {
            if (f->rule == &ha_lint_rules[causes[i].rule] && causes[i].loss <= loss &&
                strcmp(f->service, a->path.service) == 0 &&
                rank_of(a, lint, f) < least) {
                least = rank_of(a, lint, f);
                found = f;
            }
        }
    }
    return found;
}

/* Today's pods may stand worse than the rules place them. Returns how, or NULL. */
static const char *play(struct ha_advice *a, struct ha_weakness *w, uint32_t i)
{
    const struct ha_advice_row *row = &a->row[i];
    const char *why = NULL;

    w->surely_survives[i] = ha_waypoint_survives(&a->waypoints, row->waypoint);
    w->survives[i] = row->waypoint->twin->survives;
    for (enum ha_survives loss = HA_SURVIVES_NODE;
         loss <= w->survives[i] && loss <= HA_SURVIVES_ZONE; loss++) {
        why = ha_row_stop_today(&a->arena, loss, row);
        w->survives[i] = why != NULL ? loss - 1 : w->survives[i];
    }
    return why;
}

const struct ha_weakness *ha_advice_weakness(struct ha_advice *a)
{
    struct ha_weakness *w = sim_arena_alloc(&a->arena, sizeof(*w));
    const char *today = NULL;

    /* `run --replicas` asks about one design, although the files have another. */
    w->row = a->n_designs == 2 && a->row[a->start].is_added ? 0 : a->start;

    const struct ha_design *design = &a->row[w->row].finding.target->design;

    w->survives = sim_arena_calloc(&a->arena, a->n, sizeof(*w->survives));
    w->surely_survives = sim_arena_calloc(&a->arena, a->n, sizeof(*w->survives));
    for (uint32_t i = 0; i < a->n; i++) {
        const char *why = a->row[i].written == i ? play(a, w, i) : NULL;

        today = i == w->row ? why : today;
    }
    if (today != NULL) {
        w->why = sim_arena_printf(&a->arena, "today, %s", today);
    } else if (w->survives[w->row] == HA_SURVIVES_NODE && design->host.n_zones == 1) {
        w->why = "all nodes are in one zone";
    } else if (w->survives[w->row] < HA_SURVIVES_ZONE) {
        w->finding = find_mistake(a, w, w->survives[w->row] + 1);
        w->why = w->finding != NULL ? ha_weakness_words(&a->arena, design, w->finding)
                                    : NULL;
    }
    return w;
}
