/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "models/advice/revision.h"

#include <math.h>
#include <string.h>

#include "models/advice/changes/added_downtime.h"
#include "models/design/services/guess_words.h"
#include "models/readers/input/folder_faults.h"
#include "models/readers/merge/form_table.h"

#define MOST_LOADED   64
#define MOST_MEASURED 8
#define CAUSE_FRAC    0.2 /* of the whole difference: a smaller change is no cause */

struct trial {
    struct ha_waypoint *from, *to; /* NULL: the change cannot be tried alone */
};

static struct trial load_trial(const struct ha_decision *d, const struct ha_revision *r,
                               const struct ha_changed_value *v)
{
    struct ha_waypoint *own = (v->undoes ? r->after : r->before)->waypoint;
    const char *setting = v->setting;
    struct ha_waypoint *other =
        ha_waypoint_after(d->path.all, own, (struct ha_words){1, &setting}, NULL);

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
static void list_changes(const struct ha_decision *d, struct ha_revision *r,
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
                t = load_trial(d, r, v);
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

struct ha_revision ha_revision_study(const struct ha_decision *d,
                                     const struct ha_comparison *c)
{
    const struct ha_difference *pair = &c->difference[0];
    struct ha_revision r = {.before = ha_written_row(d, pair->a),
                            .after = ha_written_row(d, pair->b)};
    const struct ha_target *before = &c->target[pair->a];
    const struct ha_target *after = &c->target[pair->b];

    if (!before->has_design || !after->has_design ||
        before->fingerprint == after->fingerprint) {
        return r;
    }
    const struct ha_changed_values values =
        ha_changed_values_find(d->arena, &before->design, &after->design);
    const double whole_s =
        pair->found.difference.value * c->finding[pair->b].result->year_s;
    struct trial *trial = sim_arena_calloc(d->arena, values.n + 1, sizeof(*trial));

    r.change = sim_arena_calloc(d->arena, values.n + 1, sizeof(*r.change));
    d->path.all->runner.progress = NULL; /* its display has ended with the advice */
    list_changes(d, &r, values, trial);
    if (pair->found.verdict == SIM_VERDICT_NONE_SHOWN) {
        return r;
    }
    if (r.n == 1 && (trial->from == NULL || is_whole(&r, *trial))) {
        r.n_causes = 1;
        return r;
    }
    for (uint32_t i = 0, n_measured = 0; i < r.n && n_measured < MOST_MEASURED; i++) {
        if (trial[i].from != NULL) {
            r.change[i].more_s =
                ha_waypoint_gain(d->path.all, trial[i].to, trial[i].from,
                                 r.before->downtime_s.value, HA_SHARP);
            rank(&r, i, whole_s);
            n_measured++;
        }
    }
    return r;
}

/* ---- the verdict ---- */

bool ha_review_touches(const struct ha_review *r, const struct ha_guess *doubt,
                       uint32_t n)
{
    bool does = r->adds_address;

    for (const struct ha_guess *g = doubt; g < doubt + n; g++) {
        const bool has_suspects = g->other != NULL && strncmp(g->other, "services.",
                                                              strlen("services.")) == 0;

        does = does || (!has_suspects &&
                        (g->workload == NULL || g->workload->object == NULL ||
                         ha_change_of(&r->changed, g->workload->object) != NULL));
    }
    return does;
}

void ha_review_add_doubts(struct ha_review *r, const struct ha_guess *doubt, uint32_t n)
{
    for (const struct ha_guess *g = doubt; g < doubt + n; g++) {
        if (g->taken != NULL && !ha_words_have(r->doubts, g->taken)) {
            ha_words_add(&r->doubts, r->arena, sim_arena_strdup(r->arena, g->taken));
        }
    }
}

static uint32_t needed_bits(const struct ha_lint *lint)
{
    uint32_t bits = 0;

    for (uint32_t i = 0; i < lint->design->n_workloads; i++) {
        bits |= (uint32_t)(lint->design->reading == NULL ||
                           ha_lint_is_needed(lint, lint->design->workload[i]))
                << i;
    }
    return bits;
}

static bool needs(const struct ha_lint *lint, const char *name)
{
    bool does = false;

    for (uint32_t i = 0; lint->design != NULL && i < lint->design->n_workloads; i++) {
        const struct ha_workload *w = lint->design->workload[i];

        does = does || (strcmp(w->name, name) == 0 && ha_lint_is_needed(lint, w));
    }
    return does;
}

int ha_review_targets(struct ha_review *r, struct sim_arena *arena,
                      const struct ha_target *before, const struct ha_target *after,
                      struct sim_err *err)
{
    const int code = ha_review_begin(r, arena, &before->request, &after->request, err);
    const struct ha_design *now = &after->design;

    for (struct ha_changed_object *c = r->changed.item;
         c < r->changed.item + r->changed.n; c++) {
        const struct ha_yaml *doc = c->after != NULL ? c->after : c->before;

        c->is_judged = c->is_judged || !after->has_design ||
                       (now->has_control_plane &&
                        (ha_yaml_get(doc, "kind") == NULL || ha_form_of(doc) != NULL));
    }
    if (code != 0 || !before->has_design || !after->has_design) {
        return code;
    }
    ha_review_read_resources(r, now->manifests);
    if (before->design.reading != NULL && now->reading != NULL) {
        ha_review_links(r, before->design.reading->links, now->reading->links);
    }
    for (struct ha_change_harm **at = &r->harm;
         *at != NULL && after->request.service != NULL;) {
        if (((*at)->before == NULL && (*at)->after == NULL) ||
            needs(&before->lint, ha_yaml_text_at((*at)->before, "metadata.name")) ||
            needs(&after->lint, ha_yaml_text_at((*at)->after, "metadata.name"))) {
            at = &(*at)->next;
        } else {
            *at = (*at)->next;
        }
    }
    (void)ha_review_designs(r, &before->lint, &after->lint, needed_bits(&after->lint));
    (void)ha_review_unread(r, &before->design.account, &now->account, false);
    r->is_repair =
        r->is_repair || ha_review_starts_need(r, &before->lint, &after->lint);
    return 0;
}

/* Have two designs with one model also one under their cautious readings? */
static bool have_same_doubts(const struct ha_target *before,
                             const struct ha_target *after)
{
    const struct ha_variant both[] = {ha_variant_of(&before->request),
                                      ha_variant_of(&after->request)};
    struct ha_waypoints all = {.is_unsimulated = true};

    sim_arena_init(&all.arena);

    const bool is_same =
        before->design.n_guesses == after->design.n_guesses &&
        ha_doubts_are_unbounded(&before->design) ==
            ha_doubts_are_unbounded(&after->design) &&
        ha_waypoint_other_reading(&all, ha_waypoint_of(&all, &both[0]))->twin ==
            ha_waypoint_other_reading(&all, ha_waypoint_of(&all, &both[1]))->twin;

    ha_waypoints_release(&all);
    return is_same;
}

bool ha_judge_equal(const struct ha_review *r, const struct ha_target *before,
                    const struct ha_target *after, struct ha_change_verdict *change)
{
    static const struct sim_estimate none = {0, 0, 0, true};

    if (!before->has_design || !after->has_design ||
        before->fingerprint != after->fingerprint ||
        (before->design.n_guesses + after->design.n_guesses > 0 && r->changed.n > 0 &&
         !have_same_doubts(before, after))) {
        return false;
    }
    const struct ha_revised old = {.is_unreachable =
                                       ha_lint_unreachable(&before->lint) != NULL};
    const struct ha_revised now = {
        .is_unreachable = ha_lint_unreachable(&after->lint) != NULL,
        .is_unsure = ha_folder_is_unsure(&after->request, &after->design),
        .is_changed = r->changed.n > 0,
        .harm = r->harm};

    *change = ha_judge_change(&old, &now, none, none);
    return true;
}

/* `from` and `to` are the cautious readings of `old` and `now`. The suspects are the
 * workloads that only `to` needs. */
static bool has_old_doubts(const struct ha_review *r, const struct ha_waypoint *old,
                           const struct ha_waypoint *from,
                           const struct ha_waypoint *now, const struct ha_waypoint *to)
{
    const struct ha_design *design = now->lint.design;
    const struct ha_design *cautious = to->lint.design;

    if (old->lint.design == NULL || design == NULL ||
        ha_review_touches(r, design->guess, design->n_guesses)) {
        return false;
    }
    bool has_more =
        design->n_guesses > old->lint.design->n_guesses ||
        ha_doubts_are_unbounded(design) > ha_doubts_are_unbounded(old->lint.design);

    for (uint32_t i = 0; cautious != NULL && i < cautious->n_workloads; i++) {
        const struct ha_workload *w = cautious->workload[i];

        if (ha_lint_is_needed(&to->lint, w) && !needs(&now->lint, w->name)) {
            if (ha_change_of(&r->changed, w->object) != NULL) {
                return false;
            }
            has_more = has_more || !needs(&from->lint, w->name);
        }
    }
    return has_more;
}

static struct ha_revised revised(const struct ha_decision *d,
                                 const struct ha_advice_row *row,
                                 const struct ha_finding *f)
{
    const struct ha_target *target = f->target;
    const enum ha_survives both = ha_waypoint_assures(d->path.all, row->waypoint);

    return (struct ha_revised){
        .is_unsure =
            ha_folder_is_unsure(&row->waypoint->variant.request, &target->design),
        .is_unreachable = row->is_unreachable,
        .is_lucky = ha_waypoint_luck(row->waypoint) != NULL,
        .own = {.knows_losses = true,
                .survives = row->waypoint->twin->drilled.survives},
        .cautious = {.knows_losses = !(target->has_design &&
                                       ha_doubts_are_unbounded(&target->design)),
                     .survives = both},
        .downtime_s = ha_downtime_s(f->result, ha_focus(f)->unavailability).value};
}

/* Given years in which both designs had the very same history say little about a
 * change. It is mostly one without any effect, which forced failures show at once. */
static void look_again(const struct ha_decision *d, const struct ha_comparison *c,
                       struct ha_difference *pair, double level_s)
{
    const struct sim_result *old = c->finding[pair->a].result;
    const struct sim_result *now = c->finding[pair->b].result;

    if (!d->is_direct || !c->target[pair->a].has_design || old->n_events == 0 ||
        old->n_events != now->n_events || pair->found.difference.value != 0) {
        return;
    }
    d->path.all->is_direct = false;

    const struct sim_estimate more_s =
        ha_waypoint_gain(d->path.all, ha_written_row(d, pair->b)->waypoint,
                         ha_written_row(d, pair->a)->waypoint, level_s, true);

    d->path.all->is_direct = true;
    if (more_s.is_known && more_s.high <= HA_SMALL_FRAC * level_s &&
        more_s.low >= -HA_SMALL_FRAC * level_s) {
        ha_difference_take(
            pair,
            (struct sim_estimate){0, fmin(more_s.low, 0), fmax(more_s.high, 0), true},
            now->year_s);
    }
}

/* Returns what the change adds in a year. A trifle is no longer called worse. */
static struct sim_estimate first_estimate(const struct ha_comparison *c,
                                          struct ha_difference *d, double level_s)
{
    struct sim_estimate more_s =
        ha_downtime_s(c->finding[d->b].result, d->found.difference);

    if (c->target[d->a].fingerprint == c->target[d->b].fingerprint) {
        more_s = (struct sim_estimate){0, 0, 0, true};
    } else if (d->found.verdict != SIM_VERDICT_WORSE && !d->is_sure) {
        more_s.is_known = false;
    } else if (d->found.verdict == SIM_VERDICT_WORSE &&
               !ha_adds_downtime(more_s, level_s)) {
        d->found.verdict = SIM_VERDICT_NONE_SHOWN;
    }
    return more_s;
}

/* Returns the downtime that counts against a change which its first estimate would
 * fail. A run of a given length may stay vague. */
static struct sim_estimate confirmed(const struct ha_decision *d,
                                     const struct ha_comparison *c,
                                     struct ha_difference *pair, double level_s,
                                     struct sim_estimate more_s)
{
    struct ha_waypoint *old = ha_written_row(d, pair->a)->waypoint;
    struct ha_waypoint *now = ha_written_row(d, pair->b)->waypoint;
    const bool is_vague = !more_s.is_known || more_s.high > HA_VAGUE_FRAC * level_s;

    if (old->lint.design == NULL ||
        !(ha_adds_downtime(more_s, level_s) || (is_vague && !d->is_direct))) {
        return more_s;
    }
    more_s = ha_added_downtime(d->path.all, old, now, level_s, more_s);
    if (more_s.is_known && ha_with_mended_rollouts(d->path.all, old, now) == old &&
        (more_s.low > 0) != (pair->found.verdict == SIM_VERDICT_WORSE)) {
        ha_difference_take(pair, more_s, c->finding[pair->b].result->year_s);
        pair->found.verdict =
            more_s.low > 0 ? SIM_VERDICT_WORSE : SIM_VERDICT_NONE_SHOWN;
    }
    return more_s;
}

/* Variants of one design have no review, but may differ in a field that is unread. */
static const struct ha_change_harm *harm_of_variant(struct sim_arena *arena,
                                                    const struct ha_target *before,
                                                    const struct ha_target *after)
{
    return before->has_design && after->has_design
               ? ha_review_unread(&(struct ha_review){.arena = arena},
                                  &before->design.account, &after->design.account,
                                  false)
               : NULL;
}

struct ha_change_verdict ha_judge_difference(const struct ha_decision *d,
                                             const struct ha_comparison *c,
                                             struct ha_difference *pair,
                                             struct ha_review *review)
{
    const struct ha_advice_row *old = ha_written_row(d, pair->a);
    const struct ha_advice_row *now = ha_written_row(d, pair->b);
    const struct ha_revised before = revised(d, old, &c->finding[pair->a]);
    struct ha_revised after = revised(d, now, &c->finding[pair->b]);
    struct ha_waypoint *from = ha_waypoint_other_reading(d->path.all, old->waypoint);
    struct ha_waypoint *to = ha_waypoint_other_reading(d->path.all, now->waypoint);
    struct sim_estimate cautious_more_s = {.is_known = false};

    d->path.all->runner.progress = NULL; /* its display has ended with the advice */
    look_again(d, c, pair, before.downtime_s);

    struct sim_estimate more_s = first_estimate(c, pair, before.downtime_s);

    if (review != NULL) {
        after.is_changed = review->changed.n > 0;
        after.has_old_doubts =
            has_old_doubts(review, old->waypoint, from, now->waypoint, to);
        after.harm = review->harm;
        review->is_repair =
            review->is_repair ||
            (old->waypoint->twin != now->waypoint->twin &&
             ha_with_mended_rollouts(d->path.all, old->waypoint, now->waypoint)->twin ==
                 now->waypoint->twin);
        after.is_repair = review->is_repair;
    } else {
        after.harm =
            harm_of_variant(d->arena, &c->target[pair->a], &c->target[pair->b]);
    }
    after.loses_drain =
        after.own.survives >= before.own.survives &&
        ha_waypoint_loses_drain(d->path.all, old->waypoint, now->waypoint);
    after.lost_domain = ha_waypoint_lost_domain(d->path.all, old->waypoint,
                                                now->waypoint, &after.domain_verdict);
    if (!after.has_old_doubts && (from != old->waypoint || to != now->waypoint)) {
        cautious_more_s =
            ha_waypoint_gain(d->path.all, to, from, before.downtime_s, false);
    }
    struct ha_change_verdict change =
        ha_judge_change(&before, &after, more_s, cautious_more_s);

    if (!after.is_repair &&
        (change.kind == HA_CHANGE_ADDS_DOWNTIME || change.kind >= HA_CHANGE_IN_DOUBT)) {
        more_s = confirmed(d, c, pair, before.downtime_s, more_s);
        if (ha_adds_downtime(cautious_more_s, before.downtime_s)) {
            cautious_more_s = ha_added_downtime(d->path.all, from, to,
                                                before.downtime_s, cautious_more_s);
        }
        change = ha_judge_change(&before, &after, more_s, cautious_more_s);
    }
    if (review != NULL && change.kind == HA_CHANGE_IN_DOUBT) {
        ha_review_add_doubts(review, c->target[pair->b].design.guess,
                             c->target[pair->b].design.n_guesses);
    }
    return change;
}
