/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "models/advice/revision.h"

#include <math.h>

#include "models/advice/verdict.h"

#define MOST_LOADED   64
#define MOST_MEASURED 8
#define CAUSE_FRAC    0.2 /* of the whole difference: a smaller change is no cause */

struct trial {
    struct ha_waypoint *from, *to; /* NULL: the change cannot be tried alone */
};

static struct trial load_trial(struct ha_advice *a, const struct ha_revision *r,
                               const struct ha_changed_value *v)
{
    struct ha_waypoint *own = (v->undoes ? r->after : r->before)->waypoint;
    const char *setting = v->setting;
    struct ha_waypoint *other =
        ha_waypoint_after(&a->waypoints, own, (struct ha_words){1, &setting}, NULL);

    if (other->variant.refusal != NULL) {
        return (struct trial){NULL, NULL};
    }
    return v->undoes ? (struct trial){other, own} : (struct trial){own, other};
}

static bool alters_findings(struct trial t)
{
    return t.from != NULL && t.from->lint.n != t.to->lint.n;
}

/* Changes that make or mend a mistake are likely causes, so they come first. */
static void keep(struct ha_revision *r, struct trial *trial,
                 const struct ha_changed_value *v, struct trial t)
{
    uint32_t at = r->n++;

    for (; at > 0 && alters_findings(t) && !alters_findings(trial[at - 1]); at--) {
        trial[at] = trial[at - 1];
        r->change[at] = r->change[at - 1];
    }
    trial[at] = t;
    r->change[at] = (struct ha_revision_change){.value = *v};
}

/* Keeps the changes that alter the model, and those for which that is not known. */
static void list_changes(struct ha_advice *a, struct ha_revision *r,
                         struct ha_changed_values values, struct trial *trial)
{
    uint32_t n_loaded = 0;

    for (int turn = 0; turn < 2; turn++) { /* first what the model is known to read */
        for (const struct ha_changed_value *v = values.value;
             v < values.value + values.n; v++) {
            struct trial t = {NULL, NULL};

            if (v->is_read != (turn == 0)) {
                continue;
            }
            if (v->setting != NULL && n_loaded++ < MOST_LOADED) {
                t = load_trial(a, r, v);
            }
            if (t.from != NULL ? t.from->twin != t.to->twin : v->is_read) {
                keep(r, trial, v, t);
            }
        }
    }
}

static bool is_whole(const struct ha_revision *r, struct trial t)
{
    return t.from->twin == r->before->waypoint->twin &&
           t.to->twin == r->after->waypoint->twin;
}

/* Moves change i among the causes, if it is one. `whole_s` is the whole difference. */
static void rank(struct ha_revision *r, uint32_t i, double whole_s)
{
    const struct ha_revision_change own = r->change[i];
    const double share = own.more_s.value / whole_s;

    if (!own.more_s.is_known || share < CAUSE_FRAC ||
        (own.more_s.low <= 0 && own.more_s.high >= 0)) {
        return;
    }
    for (;
         i > 0 && (i > r->n_causes || r->change[i - 1].more_s.value / whole_s < share);
         i--) {
        r->change[i] = r->change[i - 1];
    }
    r->change[i] = own;
    r->n_causes++;
}

struct ha_revision ha_revision_study(struct ha_advice *a, const struct ha_comparison *c)
{
    const struct ha_difference *d = &c->difference[0];
    struct ha_revision r = {.before = ha_advice_written(a, d->a),
                            .after = ha_advice_written(a, d->b)};
    const struct ha_target *before = &c->target[d->a];
    const struct ha_target *after = &c->target[d->b];

    if (!before->has_design || !after->has_design ||
        before->fingerprint == after->fingerprint) {
        return r;
    }
    const struct ha_changed_values values =
        ha_changed_values_find(&a->arena, &before->design, &after->design);
    const double whole_s = d->found.difference.value * c->finding[d->b].result->year_s;
    struct trial *trial = sim_arena_calloc(&a->arena, values.n + 1, sizeof(*trial));

    r.change = sim_arena_calloc(&a->arena, values.n + 1, sizeof(*r.change));
    a->waypoints.runner.progress = NULL; /* its display has ended with the advice */
    list_changes(a, &r, values, trial);
    if (d->found.verdict == SIM_VERDICT_NONE_SHOWN) {
        return r;
    }
    if (r.n == 1 && (trial->from == NULL || is_whole(&r, *trial))) {
        r.n_causes = 1;
        return r;
    }
    for (uint32_t i = 0, n_measured = 0; i < r.n && n_measured < MOST_MEASURED; i++) {
        if (trial[i].from != NULL) {
            r.change[i].more_s =
                ha_waypoint_gain(&a->waypoints, trial[i].to, trial[i].from,
                                 r.before->downtime_s.value, HA_SHARP);
            rank(&r, i, whole_s);
            n_measured++;
        }
    }
    return r;
}
