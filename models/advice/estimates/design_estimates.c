/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The order of the first stage. Proposals join the designs that were asked about, if
 * those lack something (proposals.c). The path then tries the free fixes on the design
 * that the user has. All designs get their key fixes, and those that do no harm.
 */
#include <string.h>

#include "models/advice/estimates/completion.h"
#include "models/advice/estimates/estimates_internal.h"
#include "models/advice/estimates/proposals.h"
#include "models/advice/steps/varied_settings.h"

void ha_estimates_add_seed(struct ha_estimates *e, struct ha_variant seed,
                           const char *title)
{
    seed.title = title;
    if (e->n_seeds < HA_MOST_SEEDS) {
        e->seed[e->n_seeds++] = seed;
    }
}

/* A variant also gets the quota and the volumes that its size or its store needs. The
 * user does not compare those, so the other designs may get them too. */
static bool is_forced(const struct ha_estimates *e, const struct ha_target *target,
                      const char *setting)
{
    const struct ha_target *start = e->design[e->start_design].written.target;
    const bool moves_store =
        target->design.vcluster.store != start->design.vcluster.store;

    return strstr(setting, "resourceQuota") != NULL ||
           (moves_store && strstr(setting, ".volumeClaim.enabled=auto") != NULL);
}

/* No step may undo what tells the designs apart. */
static void lock_settings(struct ha_estimates *e)
{
    for (uint32_t i = 0; i < e->n_designs && (e->n_designs > 1 || e->n_seeds > 1);
         i++) {
        struct ha_variant spelled = e->design[i].written;
        const struct ha_target *target = ha_candidate_run(&e->design[i])->target;
        const char *const *set;

        if (target->has_design) {
            ha_request_spell_replicas(&spelled.request, e->arena, &target->design);
        }
        for (uint32_t k = ha_variant_settings(&spelled, &set); k-- > 0;) {
            if (!is_forced(e, target, set[k])) {
                ha_words_add(&e->wishes.path.locked, e->arena, set[k]);
            }
            e->premises.varies_placement |= ha_is_placement_setting(set[k]);
        }
    }
}

struct ha_estimates *ha_estimates_copy(const struct ha_estimates *e)
{
    struct ha_estimates *copy = sim_arena_alloc(e->arena, sizeof(*copy));

    *copy = *e;
    copy->path = ha_path_copy(&e->path);
    copy->design = sim_arena_calloc(e->arena, e->n_designs + HA_MOST_PROPOSALS,
                                    sizeof(*e->design));
    memcpy(copy->design, e->design, e->n_designs * sizeof(*e->design));
    return copy;
}

/* An error such as a store without volumes hides all other differences, and more
 * replicas would take the credit for a part of its cure. So all designs get its fix at
 * once, unless the requirements may be met without it. */
static void share_urgent(struct ha_estimates *e)
{
    const struct ha_finding f = ha_variant_finding(&e->design[e->start_design].written);
    struct ha_path trial = e->path;

    if (e->n_designs > 1 && !e->is_search && !e->wishes.path.has_survive &&
        !e->wishes.path.is_one_block &&
        (!e->slo.is_asked ||
         ha_slo_judge_service(&e->slo, ha_focus(&f)) == HA_SLO_MISSED)) {
        ha_path_take_urgent(&trial);
        (void)ha_estimates_share(e, &trial);
    }
}

const struct ha_estimates *ha_estimate(const struct ha_estimates *asked)
{
    struct ha_estimates *e = ha_estimates_copy(asked);
    struct ha_candidate *start = &e->design[e->start_design];

    e->n_compared = e->n_designs;
    lock_settings(e);
    if (!e->is_search) {
        e->varied = e->wishes.path.locked;
    }
    ha_path_begin(&e->path, e->all, &start->written, e->wishes.path);
    for (struct ha_candidate *d = e->design; d < e->design + e->n_designs; d++) {
        d->root = d == start ? e->path.start : ha_waypoint_of(e->all, &d->written);
    }
    if (e->n_designs > 1) {
        ha_path_learn_keys(&e->path, e->design[ha_least_seed(e)].root);
    }
    share_urgent(e);
    ha_propose(e);
    if (e->n_designs > 1) {
        ha_path_take_free(&e->path);
        ha_estimates_fix(e);
    }
    return e;
}

bool ha_estimates_share(struct ha_estimates *asked, const struct ha_path *path)
{
    const uint32_t n_before = asked->paid.n;

    for (const struct ha_step *s = path->first; s != NULL; s = s->next) {
        const bool is_paid = s->state == HA_STEP_ADVISED && s->design == NULL &&
                             (!s->is_setting || s->usd_month >= HA_LEAST_USD);

        for (uint32_t i = 0; is_paid && i < (s->n_parts > 0 ? s->n_parts : 1); i++) {
            const char *id = s->n_parts > 0 ? s->part[i]->id : s->id;

            if (!ha_words_have(asked->paid, id)) {
                ha_words_add(&asked->paid, asked->arena, id);
            }
        }
    }
    return asked->paid.n > n_before;
}

static void clear_fix(struct ha_estimates *asked, const struct ha_path *tried,
                      const char *id)
{
    if (ha_path_is_harmful(tried, id) && !ha_words_have(asked->cleared, id)) {
        ha_words_add(&asked->cleared, asked->arena, id);
    }
}

bool ha_estimates_clear_fixes(struct ha_estimates *asked, const struct ha_path *tried,
                              const struct ha_path *walked)
{
    const uint32_t n_before = asked->cleared.n;

    for (const struct ha_step *s = walked->first; s != NULL; s = s->next) {
        if (!ha_step_is_advised(s)) {
            continue;
        }
        clear_fix(asked, tried, s->id);
        for (uint32_t i = 0; i < s->n_parts; i++) {
            clear_fix(asked, tried, s->part[i]->id);
        }
        for (uint32_t i = 0; i < s->with.n; i++) {
            clear_fix(asked, tried, s->with.word[i]);
        }
    }
    return asked->cleared.n > n_before;
}

bool ha_estimates_share_nodes(struct ha_estimates *asked,
                              const struct ha_estimates *walked, uint32_t winner)
{
    const struct ha_words fixes = walked->row[walked->design[winner].row].fixes;

    if (asked->avoids_spot ||
        !ha_words_have(fixes, ha_lint_rules[HA_LINT_spot_members].id)) {
        return false;
    }
    if (ha_words_set(walked->varied, "host.whatIf.spot=")) {
        return false; /* The share of spot nodes is what the rows are to differ in. */
    }
    for (uint32_t i = 0; i < walked->n_designs; i++) {
        asked->avoids_spot |= ha_lacks_on_demand(walked->design[i].best);
    }
    return asked->avoids_spot;
}
