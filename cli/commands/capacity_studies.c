/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Sizes each variant of a question (capacity_question.c) for every load, and hands the
 * results to the decision (capacity_decision.h).
 *
 * Sizing takes long, so a count that the screen will not show is left out. One case is
 * a bet: if a higher priority leads the answer, it takes the column of N+1. But that is
 * decided only after the months have been sized without it. A lost bet costs a second
 * study, and never changes the answer.
 */
#include "cli/commands/capacity_question.h"

#include <string.h>

#include "cli/commands/unchanged_load.h"
#include "cli/console/signals.h"
#include "models/fleet/fleet_load.h"
#include "models/host/changed_loads.h"
#include "models/host/pod_changes.h"

/* No size needs fewer nodes than a smaller one, nor than the growth has found for it.
 * Sizes of several designs have no order unless they lie on one growth. */
static void raise_counts(struct ha_fleet_variant *v)
{
    for (struct ha_fleet_case *c = v->c; c < v->c + v->n; c++) {
        for (uint32_t i = 0; v->request.n_targets == 1 && i < v->n; i++) {
            if (v->c[i].capacity.n_tenants < c->capacity.n_tenants) {
                ha_capacity_raise(&c->capacity, &v->c[i].capacity);
            }
        }
        if (v->growth != NULL && v->growth->wish.from < c->capacity.n_tenants &&
            v->growth->wish.to == c->capacity.n_tenants) {
            const struct ha_growth *g = v->growth;

            /* The growth may have split the pods among the pools in another way. */
            c->capacity = v->request.n_targets == 1 ? g->point[g->asked] : c->capacity;
            ha_capacity_raise(&c->capacity, &g->point[g->asked]);
            for (uint32_t k = 0; k < HA_MOST_NODE_SIZES && g->resized[k] != NULL; k++) {
                ha_capacity_raise(&c->resized[k], &g->resized[k][g->asked]);
            }
        }
    }
}

/* Is the answer sure to compare alternatives? A single type may be today's own. */
static bool has_rival(const struct cli_capacity *q)
{
    const struct ha_node_sizes *all = &q->flags->sizes;

    return q->answer.question.n_variants > 1 ||
           (all->n > 1 && strcmp(all->size[0].name, all->size[1].name) != 0);
}

/* Do the variants differ only in their workloads, and have today's nodes? */
static bool share_nodes(const struct cli_capacity *q)
{
    const struct ha_space *space = q->answer.space;

    for (uint32_t i = 0; space != NULL && i < space->n; i++) {
        if (!cli_varies_pods(&space->parameter[i])) {
            return false;
        }
    }
    return q->flags->sizes.n == 0 && !q->are_rivals;
}

static bool has_smaller_load(const struct ha_fleet_variant *v,
                             const struct ha_fleet_variant *than)
{
    const struct ha_host *host[] = {&v->target->design.host,
                                    &than->target->design.host};

    return ha_load_is_within(ha_changes_of(host[0]), ha_changes_of(host[1])) &&
           !ha_changes_are_equal(host[0], host[1]);
}

/* More or larger pods may happen to pack better, but nobody should plan on that. So
 * their search starts from the smaller load that needs most nodes, which this returns,
 * or else NULL. */
static const struct ha_capacity *find_smaller_load(const struct cli_capacity *q,
                                                   const struct ha_fleet_variant *v)
{
    const struct ha_capacity_question *all = &q->answer.question;
    const struct ha_capacity *found = NULL;

    if (!share_nodes(q) || v->request.raised != NULL) {
        return NULL;
    }
    if (ha_load_is_within((struct ha_load_changes){0},
                          ha_changes_of(&v->target->design.host))) {
        found = all->unchanged;
    }
    for (const struct ha_fleet_variant *w = all->variant;
         w < all->variant + all->n_variants; w++) {
        if (w->n > 0 && has_smaller_load(w, v) &&
            (found == NULL || ha_capacity_advised(&w->c->capacity)->n >=
                                  ha_capacity_advised(found)->n)) {
            found = &w->c->capacity;
        }
    }
    return found;
}

/* Returns the next variant to study, or NULL. Smaller loads come first. */
static struct ha_fleet_variant *next_variant(const struct cli_capacity *q)
{
    const struct ha_capacity_question *all = &q->answer.question;
    struct ha_fleet_variant *next = NULL;

    for (struct ha_fleet_variant *v = all->variant; v < all->variant + all->n_variants;
         v++) {
        if (v->c == NULL && (next == NULL || has_smaller_load(v, next))) {
            next = v;
        }
    }
    return next;
}

/* Will the first screen show only the largest count of each month, or none? */
static bool hides_months(struct cli_capacity *q, const struct ha_fleet_variant *v)
{
    if (has_rival(q) || v->request.raised != NULL) {
        return true;
    }
    if (!v->request.is_brief || q->flags->sizes.n > 0 || q->bet == CLI_BET_LOST ||
        !ha_priority_is_likely(q->arena, ha_fleet_largest(v))) {
        return false;
    }
    q->bet = CLI_BET_PLACED;
    return true;
}

static int study_variant(struct cli_capacity *q, struct ha_fleet_variant *v,
                         bool has_growth, struct sim_err *err)
{
    const struct cli_fleet_flags *flags = q->flags;
    struct ha_growth_wish wish = cli_fleet_wish(flags, 0);
    struct ha_capacity_request *request = &v->request;
    const bool simulates = q->simulates && !v->is_implied && request->raised == NULL;
    int rc = 0;

    request->is_alternative = q->answer.question.n_variants > 1 || flags->sizes.n > 0;
    request->is_brief = false;
    v->c = sim_arena_calloc(q->arena, flags->n_sizes, sizeof(*v->c));
    while (rc == 0 && v->n < flags->n_sizes && !cli_is_stopped()) {
        for (uint32_t k = 0; k < request->n_targets && request->raised == NULL; k++) {
            ha_fleet_unload(&v->target[k].design);
        }
        memcpy(request->n_wanted, flags->n_wanted[v->n], sizeof(request->n_wanted));
        request->load_frac =
            ha_growth_load(flags->monthly_frac, v->n * HA_GROWTH_MONTHS);
        request->before = v->n == 0 ? find_smaller_load(q, v) : NULL;
        request->guide = v->n > 0 && flags->monthly_frac > 0 ? &v->c->capacity : NULL;
        rc = ha_fleet_study(&v->c[v->n], request, simulates ? v->target : NULL,
                            &flags->sizes, err);
        v->n += rc == 0;
    }
    request->load_frac = 0;
    request->guide = NULL;
    request->before = NULL;
    memcpy(request->n_wanted, flags->n_wanted[0], sizeof(request->n_wanted));
    if (rc == 0 && has_growth && !cli_is_stopped()) {
        struct ha_growth *growth = sim_arena_alloc(q->arena, sizeof(*growth));

        wish.known[0] = v->c;
        /* Several designs may have another ratio in their last size. */
        wish.known[1] = request->n_targets == 1 ? &v->c[v->n - 1] : NULL;
        wish.sizes = flags->is_range ? &flags->sizes : NULL;
        request->is_brief = q->has_no_chart && !q->simulates && wish.monthly_frac > 0 &&
                            request->n_targets == 1;
        request->hides_months = hides_months(q, v);
        rc = ha_growth_study(growth, q->arena, request, wish, err);
        v->growth = rc != 0 || cli_is_stopped() ? NULL : growth;
    }
    raise_counts(v);
    return rc;
}

static void release_cases(struct ha_fleet_variant *v)
{
    while (v != NULL && v->n > 0) {
        ha_fleet_case_release(&v->c[--v->n]);
    }
}

static void forget_study(struct ha_fleet_variant *v)
{
    release_cases(v);
    v->c = NULL;
    v->growth = NULL;
}

/* Sizes a row again if a higher priority for its large pods may save nodes, and keeps
 * the result if it beats the best so far. A what-if needs only its last load. */
static int study_priority(struct cli_capacity *q, const struct ha_alternative *row,
                          struct ha_higher_priority *best, struct sim_err *err)
{
    const struct ha_capacity_decision *d = best->decision[0];
    struct ha_higher_priority p = ha_priority_propose(d, row);

    if (p.pods == NULL || cli_is_stopped()) {
        return 0;
    }
    struct ha_fleet_variant *v = sim_arena_alloc(q->arena, sizeof(*v));

    *v = *row->variant;
    v->request.raised = p.pods;
    v->n = 0;
    v->growth = NULL;
    const int rc = study_variant(q, v, q->flags->is_range && d->n == 1, err);

    if (rc == 0 && !cli_is_stopped()) {
        ha_priority_decide(&p, q->arena, v);
    }
    if (ha_priority_beats(&p, best)) {
        release_cases(q->raised);
        q->raised = v;
        *best = p;
    } else {
        release_cases(v);
    }
    return rc;
}

/* Studies all variants for one failure. That is a node failure if their studies show
 * that each of them has too few zones for its quorum. */
static int study_variants(struct cli_capacity *q, struct sim_err *err)
{
    struct ha_fleet_variant *const first = q->answer.question.variant;
    struct ha_fleet_variant *const end = first + q->answer.question.n_variants;
    bool is_for_zone = !ha_may_all_split_quorum(&q->answer.question);
    int rc = 0;

    for (struct ha_fleet_variant *v; rc == 0 && (v = next_variant(q)) != NULL;) {
        v->request.has_zone_rival = is_for_zone;
        rc = study_variant(q, v, q->flags->is_range || q->wants_growth, err);
        is_for_zone |= v->n > 0 && !ha_fleet_largest(v)->capacity.splits_quorum;
        for (v = first; v < end && is_for_zone; v++) {
            if (v->n > 0 && ha_fleet_largest(v)->capacity.splits_quorum) {
                forget_study(v);
            }
        }
    }
    return rc;
}

static int study_and_decide(struct cli_capacity *q, struct sim_err *err)
{
    int rc = study_variants(q, err);
    struct ha_capacity_question all = q->answer.question;

    if (cli_is_stopped()) { /* the best alternative may be missing */
        all.ask = HA_ASK_COUNTS;
        all.is_growing = false;
    }
    if (rc != 0 || all.variant->n == 0) {
        return rc;
    }
    struct ha_higher_priority *priority = sim_arena_alloc(q->arena, sizeof(*priority));
    const struct ha_capacity_decision *d = ha_capacity_decide(q->arena, all);

    *priority = (struct ha_higher_priority){.decision = {d}};
    for (uint32_t i = 0; rc == 0 && i < d->n; i++) {
        rc = study_priority(q, &d->row[i], priority, err);
    }
    if (q->bet == CLI_BET_PLACED && priority->role != HA_PRIORITY_LEADS && rc == 0 &&
        !cli_is_stopped()) {
        q->bet = CLI_BET_LOST;
        return 0;
    }
    q->answer.plan = ha_close_capacity(q->arena, priority);
    return rc;
}

int cli_capacity_decide(struct cli_capacity *q, struct sim_err *err)
{
    int rc = cli_study_unchanged(q, err);

    rc = rc == 0 ? study_and_decide(q, err) : rc;
    if (q->bet == CLI_BET_LOST) {
        release_cases(q->raised);
        forget_study(q->answer.question.variant);
        rc = study_and_decide(q, err);
    }
    return rc;
}

void cli_capacity_release(struct cli_capacity *q)
{
    cli_release_unchanged(q);
    release_cases(q->raised);
    for (uint32_t i = 0; i < q->answer.question.n_variants; i++) {
        struct ha_fleet_variant *v = &q->answer.question.variant[i];

        release_cases(v);
        while (v->request.running != NULL && v->request.n_targets > 0) {
            ha_target_release(&v->target[--v->request.n_targets]);
        }
    }
}
