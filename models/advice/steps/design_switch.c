/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The first step of a path to another design.
 *
 * A new store is created at its final size. An etcd that starts with one member keeps
 * its own list of members, so pods that a later step adds may form a second cluster.
 */
#include "models/advice/steps/path_internal.h"

#define TEXT(...) sim_arena_printf(&p->all->arena, __VA_ARGS__)

/* Returns the paid step that changes the members of the design's new store, or NULL. */
static struct ha_step *find_sizing(struct ha_path *p, struct ha_waypoint *design,
                                   struct ha_words paid)
{
    const struct ha_design *now = p->start->lint.design;
    const struct ha_design *next = design->lint.design;

    if (now == NULL || next == NULL || now->vcluster.store == next->vcluster.store) {
        return NULL;
    }
    for (struct ha_step *step = ha_path_offered(p, design, HA_OFFER(fixes));
         step != NULL; step = step->next) {
        if (!ha_words_have(paid, step->id) || ha_step_is_locked(p, step)) {
            continue;
        }
        const struct ha_waypoint *sized =
            ha_waypoint_after(p->all, design, step->own_words, NULL);

        if (sized->variant.refusal == NULL &&
            ha_etcd_members(sized->lint.design) > ha_etcd_members(next)) {
            return step;
        }
    }
    return NULL;
}

void ha_path_turn(struct ha_path *p, const char *name, struct ha_waypoint *design,
                  bool is_whole, struct ha_words paid)
{
    struct ha_step *step = sim_arena_alloc(&p->all->arena, sizeof(*step));
    const char *title = TEXT("take %s", name);

    ha_path_go_back(p);
    *step = (struct ha_step){.id = "design",
                             .rule = "design",
                             .name = title,
                             .workload = HA_NO_WORKLOAD,
                             .is_whole = is_whole,
                             .design = design,
                             .sizing = find_sizing(p, design, paid)};
    if (step->sizing != NULL) {
        step->own_words = step->sizing->own_words;
        step->name = TEXT("%s, %s", title, step->sizing->name);
    }
    ha_step_try(p, step, true);
    p->open = NULL;
    ha_path_take(p, step);
}
