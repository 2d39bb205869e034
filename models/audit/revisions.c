/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "models/audit/revisions.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "models/advice/changes/added_downtime.h"
#include "models/advice/revision.h"
#include "models/readers/apps/app_idle.h"
#include "models/text/source_line.h"

/* What is known of two shapes. Several services may have the same two. */
struct pair {
    bool knows_more, knows_drain;
    struct sim_estimate more_s;
    bool loses_drain;
    const char *lost_domain; /* as in struct ha_revised */
    enum ha_verdict domain_verdict;
};

struct search {
    struct ha_revisions *all;
    struct ha_runner runner;
    struct ha_intern keys; /* of the pairs */
    struct pair *pair;
};

/* A new service is compared with one that lacks nothing. If the input lacks its pods,
 * it is only not judged. */
static struct ha_revised revised(const struct ha_audit_row *row,
                                 const struct ha_audit_row *next)
{
    if (row == NULL) {
        return (struct ha_revised){.is_unread = next->service == NULL &&
                                                !next->is_guest && !next->is_input};
    }
    struct ha_evidence evidence = ha_row_evidence(row);

    evidence.own.survives = ha_assured(evidence.own.survives, row->input.syncing);
    evidence.cautious.survives =
        ha_assured(evidence.cautious.survives, row->input.syncing);
    evidence.cautious.survives =
        ha_assured(evidence.cautious.survives, row->input.luck);
    if (row->is_unbounded || row->is_unsure) {
        evidence.cautious = HA_OUTCOME_UNKNOWN;
    }
    return (struct ha_revised){.is_unplaced = row->is_unplaced && row->refusal != NULL,
                               .is_unread = row->refusal != NULL,
                               .is_unsure = row->is_unsure && !row->is_input,
                               .is_unreachable = row->input.is_unreachable,
                               .is_lucky = row->input.luck.why != NULL,
                               .own = evidence.own,
                               .cautious = evidence.cautious,
                               .downtime_s = ha_row_downtime_s(row).value};
}

/* ---- what the files show ---- */

static bool is_at(const struct ha_yaml *object, struct ha_origin place)
{
    return object != NULL && object->place.line == place.line &&
           strcmp(object->place.file, place.file) == 0;
}

/* Returns the first change among the objects of a row; or NULL. A row without a slice
 * stands for the object at its place. */
static const struct ha_changed_object *
first_change(const struct ha_audit *a, const struct ha_changed_objects *all,
             const struct ha_audit_row *row)
{
    const struct ha_slice *slice = row->request.slice;

    for (uint32_t i = a->cluster.host->n; slice != NULL && i < slice->docs.n; i++) {
        const struct ha_changed_object *change = ha_change_of(all, slice->docs.doc[i]);

        if (change != NULL) {
            return change;
        }
    }
    for (uint32_t i = 0; slice == NULL && i < all->n; i++) {
        if (is_at(all->item[i].before, row->place) ||
            is_at(all->item[i].after, row->place)) {
            return &all->item[i];
        }
    }
    return NULL;
}

static bool is_changed(const struct ha_revisions *all, const struct ha_revised_row *r)
{
    const char *text[2] = {"", ""};
    size_t length = 0;

    if (r->before != NULL && r->after->is_input) {
        (void)ha_source_read(r->before->name, &text[0], &length, NULL);
        (void)ha_source_read(r->after->name, &text[1], &length, NULL);
        return strcmp(text[0], text[1]) != 0;
    }
    return r->before == NULL ||
           first_change(all->before, &all->review.changed, r->before) != NULL ||
           first_change(all->after, &all->review.changed, r->after) != NULL;
}

static const struct ha_yaml *workload_of(const struct ha_audit *a,
                                         const struct ha_audit_row *row)
{
    return row != NULL && row->service != NULL
               ? a->cluster.survey.service[row->surveyed].workload
               : NULL;
}

/* NULL if the row has no design. */
static const struct ha_lint *lint_of(struct ha_waypoints *all,
                                     const struct ha_audit_row *row)
{
    if (row == NULL || row->request.slice == NULL || row->n_workloads == 0) {
        return NULL;
    }
    const struct ha_variant variant = ha_variant_of(&row->request);
    const struct ha_waypoint *w = ha_waypoint_of(all, &variant);

    return w->variant.refusal == NULL ? &w->lint : NULL;
}

static bool has_more_doubts(const struct ha_revised_row *r)
{
    const struct ha_audit_row *a = r->before;
    const struct ha_audit_row *b = r->after;

    return a != NULL && (b->n_suspects > a->n_suspects || b->n_doubts > a->n_doubts ||
                         (b->is_unbounded && !a->is_unbounded) ||
                         (b->other != NULL && a->other == NULL));
}

/* An audit does not simulate a service that no request reaches. */
static struct ha_outcome outcome_if_reached(const struct search *s,
                                            const struct ha_audit_row *row)
{
    const struct ha_variant variant = ha_variant_of(&row->request);
    struct ha_waypoints all = {.runner = s->runner};

    sim_arena_init(&all.arena);

    struct ha_waypoint *w = ha_waypoint_of(&all, &variant);

    (void)ha_waypoint_survives(&all, w);

    const struct ha_outcome own = {.knows_losses = true,
                                   .survives = w->twin->drilled.survives};

    ha_waypoints_release(&all);
    return own;
}

/* An unread entry is no part of the model, so rows that are alike may differ in one. */
static const struct ha_change_harm *review_unread(struct ha_revisions *all,
                                                  struct ha_waypoints *designs,
                                                  const struct ha_revised_row *r)
{
    const struct ha_lint *now =
        r->after->excluded != NULL ? lint_of(designs, r->after) : NULL;

    if (now == NULL) {
        return NULL;
    }
    const struct ha_lint *old = lint_of(designs, r->before);
    const struct ha_design *before =
        old != NULL ? old->design : &all->before->cluster.design;

    return ha_review_unread(&all->review, &before->account, &now->design->account,
                            old == NULL);
}

/* Fills what only the new revision has. */
static void review(struct ha_revisions *all, const struct ha_revised_row *r,
                   struct ha_revised *after)
{
    const struct ha_audit_row *row = r->after;
    struct ha_waypoints designs = {.config = all->after->wishes.config,
                                   .is_unsimulated = true};
    bool is_touched = ha_review_touches(&all->review, row->doubt, row->n_doubts);

    after->is_changed = is_changed(all, r);
    after->is_repair = all->review.is_repair;
    after->harm = ha_review_link_of(&all->review, workload_of(all->before, r->before),
                                    workload_of(all->after, row));
    sim_arena_init(&designs.arena);
    if (after->is_changed || (row->shape != NULL && !row->shape->is_spared)) {
        const struct ha_lint *old = lint_of(&designs, r->before);
        const struct ha_lint *now = lint_of(&designs, row);

        if (now != NULL && (old != NULL || r->before == NULL)) {
            after->harm = ha_review_worse(
                after->harm, ha_review_designs(&all->review, old, now,
                                               row->refusal == NULL ? row->own : 0));
            after->is_repair =
                after->is_repair || ha_review_starts_need(&all->review, old, now);
            is_touched =
                is_touched || ha_review_touches(&all->review, now->design->guess,
                                                now->design->n_guesses);
        }
    }
    after->harm = ha_review_worse(after->harm, review_unread(all, &designs, r));
    ha_waypoints_release(&designs);
    for (uint32_t i = 0; i < row->n_suspects; i++) {
        is_touched = is_touched ||
                     ha_change_of(&all->review.changed,
                                  workload_of(all->after, row->suspect[i])) != NULL;
    }
    after->has_old_doubts = has_more_doubts(r) && !is_touched;
}

static void list_doubts(struct ha_revisions *all, const struct ha_audit_row *row)
{
    struct ha_waypoints designs = {.is_unsimulated = true};

    sim_arena_init(&designs.arena);

    const struct ha_lint *lint = lint_of(&designs, row);

    ha_review_add_doubts(&all->review, row->doubt, row->n_doubts);
    if (lint != NULL) {
        ha_review_add_doubts(&all->review, lint->design->guess,
                             lint->design->n_guesses);
    }
    ha_waypoints_release(&designs);
}

/* ---- what the figures show ---- */

/* From two totals, of which each may be at an end of its interval. */
static struct sim_estimate rough_more_s(const struct ha_shape *before,
                                        const struct ha_shape *after)
{
    if (before != NULL && after != NULL && before->key == after->key) {
        return (struct sim_estimate){0, 0, 0, true};
    }
    if (before == NULL || after == NULL || before->cell.state < HA_CELL_DONE ||
        after->cell.state < HA_CELL_DONE) {
        return (struct sim_estimate){.is_known = false};
    }
    const struct sim_estimate x =
        ha_scaled(before->cell.unavailability, before->cell.year_s);
    const struct sim_estimate y =
        ha_scaled(after->cell.unavailability, after->cell.year_s);

    return (struct sim_estimate){y.value - x.value, y.low - x.high, y.high - x.low,
                                 true};
}

/* As `compare` measures a difference. */
static struct sim_estimate measure(const struct search *s,
                                   const struct ha_audit_row *before,
                                   const struct ha_audit_row *after, bool is_cautious,
                                   struct sim_estimate rough_s)
{
    const struct ha_variant variant[] = {ha_variant_of(&before->request),
                                         ha_variant_of(&after->request)};
    const double level_s = ha_row_downtime_s(before).value;
    struct ha_waypoints all = {.runner = s->runner};

    sim_arena_init(&all.arena);

    struct ha_waypoint *old = ha_waypoint_of(&all, &variant[0]);
    struct ha_waypoint *now = ha_waypoint_of(&all, &variant[1]);

    if (is_cautious) {
        old = ha_waypoint_other_reading(&all, old);
        now = ha_waypoint_other_reading(&all, now);
    }
    const struct sim_estimate more_s =
        ha_added_downtime(&all, old, now, level_s, rough_s);

    ha_waypoints_release(&all);
    return more_s;
}

static struct pair *pair_of(struct search *s, const struct ha_revised_row *r)
{
    const uint64_t key[] = {r->before->shape->key, r->after->shape->key};

    return &s->pair[ha_intern(&s->keys, key, sizeof(key))];
}

static struct sim_estimate paired_more_s(struct search *s,
                                         const struct ha_revised_row *r,
                                         struct sim_estimate rough_s)
{
    struct pair *pair = pair_of(s, r);

    if (!pair->knows_more) {
        pair->knows_more = true;
        pair->more_s = measure(s, r->before, r->after, false, rough_s);
    }
    return pair->more_s;
}

/* Drills the failures that the figures of an audit leave out. */
static void drill_pair(struct search *s, const struct ha_revised_row *r,
                       struct ha_revised *after)
{
    const struct ha_variant variant[] = {ha_variant_of(&r->before->request),
                                         ha_variant_of(&r->after->request)};
    struct ha_waypoints all = {.runner = s->runner};
    struct pair *pair = pair_of(s, r);

    if (!pair->knows_drain) {
        sim_arena_init(&all.arena);

        struct ha_waypoint *old = ha_waypoint_of(&all, &variant[0]);
        struct ha_waypoint *now = ha_waypoint_of(&all, &variant[1]);
        const char *domain =
            ha_waypoint_lost_domain(&all, old, now, &pair->domain_verdict);

        pair->knows_drain = true;
        pair->loses_drain = ha_waypoint_loses_drain(&all, old, now);
        if (domain != NULL) {
            pair->lost_domain = sim_arena_strdup(&s->all->after->arena, domain);
        }
        ha_waypoints_release(&all);
    }
    after->loses_drain = pair->loses_drain;
    after->lost_domain = pair->lost_domain;
    after->domain_verdict = pair->domain_verdict;
}

/* The totals are too rough to show what a new doubt may cost. A suspect is no part of
 * the design, and adds its own downtime if an address is new, or if it is new beside a
 * changed workload. */
static struct sim_estimate doubtful_more_s(struct search *s,
                                           const struct ha_revised_row *r)
{
    const struct ha_changed_objects *changed = &s->all->review.changed;
    const struct sim_estimate unknown = {.is_known = false};

    for (uint32_t i = 0; i < r->after->n_suspects; i++) {
        const struct ha_audit_row *suspect = r->after->suspect[i];
        const struct ha_changed_object *c =
            ha_change_of(changed, workload_of(s->all->after, suspect));

        if (ha_row_has_figures(suspect) &&
            (s->all->review.adds_address ||
             (c != NULL && c->before == NULL &&
              ha_change_of(changed, workload_of(s->all->after, r->after)) != NULL))) {
            return ha_row_downtime_s(suspect);
        }
    }
    return r->after->other != NULL ? measure(s, r->before, r->after, true, unknown)
                                   : unknown;
}

static enum ha_revision_kind kind_of(const struct ha_revised_row *r,
                                     struct sim_estimate more_s)
{
    const enum ha_change_kind kind = r->change.kind;

    if (r->change.verdict == HA_SLO_MISSED) {
        return r->after->refusal != NULL && kind != HA_CHANGE_LACKS ? HA_REVISION_BROKEN
               : kind == HA_CHANGE_SURVIVES_LESS                    ? HA_REVISION_WEAKER
                                                                    : HA_REVISION_WORSE;
    }
    if (r->before == NULL && kind != HA_CHANGE_UNJUDGED) {
        return HA_REVISION_ADDED;
    }
    if (r->before == NULL || r->change.verdict == HA_SLO_OPEN) {
        return HA_REVISION_UNDECIDED;
    }
    return ha_row_has_figures(r->after) &&
                   (r->before->refusal != NULL || more_s.high < 0 ||
                    (ha_row_has_figures(r->before) &&
                     ha_row_survives(r->after) > ha_row_survives(r->before)))
               ? HA_REVISION_BETTER
               : HA_N_REVISION_KINDS;
}

static void judge(struct search *s, struct ha_revised_row *r)
{
    struct ha_revised before = revised(r->before, r->after);
    struct ha_revised after = revised(r->after, NULL);
    struct sim_estimate more_s = {0, 0, 0, true};
    struct sim_estimate cautious_s = more_s;

    review(s->all, r, &after);
    if (before.is_unreachable && !after.is_repair && ha_row_has_figures(r->after)) {
        before.own = outcome_if_reached(s, r->before);
    }
    if (r->before != NULL) {
        more_s = rough_more_s(r->before->shape, r->after->shape);
        cautious_s = rough_more_s(r->before->other, r->after->other);
    }
    const bool has_figures = r->before != NULL && ha_row_has_figures(r->before) &&
                             ha_row_has_figures(r->after);

    if (r->is_alike) {
        more_s = (struct sim_estimate){0, 0, 0, true};
        after.own = before.own;
    }
    if (r->is_alike &&
        (!has_figures || r->before->shape->key != r->after->shape->key)) {
        cautious_s = more_s;
        after.cautious = before.cautious;
    } else if (!r->is_alike && has_figures && before.own.survives > HA_SURVIVES_NONE &&
               after.own.survives >= before.own.survives) {
        drill_pair(s, r, &after);
    }
    r->change = ha_judge_change(&before, &after, more_s, cautious_s);
    if (r->before != NULL && !after.is_repair && more_s.is_known && more_s.high > 0 &&
        (r->change.verdict != HA_SLO_MISSED ||
         r->change.kind == HA_CHANGE_ADDS_DOWNTIME)) {
        more_s = paired_more_s(s, r, more_s);
        r->change = ha_judge_change(&before, &after, more_s, cautious_s);
    }
    if (r->change.kind == HA_CHANGE_IN_DOUBT && has_figures &&
        ha_adds_downtime(cautious_s, before.downtime_s)) {
        cautious_s = measure(s, r->before, r->after, true, cautious_s);
        r->change = ha_judge_change(&before, &after, more_s, cautious_s);
    }
    if (r->change.kind > HA_CHANGE_IN_DOUBT && has_more_doubts(r) &&
        !after.has_old_doubts && !after.is_repair && has_figures) {
        r->change = ha_judge_change(&before, &after, more_s, doubtful_more_s(s, r));
    }
    r->kind = kind_of(r, more_s);
    if (r->change.kind == HA_CHANGE_IN_DOUBT) {
        list_doubts(s->all, r->after);
    }
    if (r->change.kind == HA_CHANGE_UNREAD && r->after->is_idle) {
        static const struct ha_change_harm idle = {
            HA_CHANGE_LACKS, .words = "its workload " HA_IDLE_WORDS};

        r->change.kind = idle.kind;
        r->change.harm = &idle;
    }
    /* Without what it needs, the figure of a service says nothing. */
    r->more_s =
        more_s.is_known && r->change.kind > HA_CHANGE_UNREACHABLE ? more_s.value : 0;
}

const struct ha_audit_row *ha_revised_row_of(const struct ha_revised_row *r)
{
    return r->after != NULL ? r->after : r->before;
}

static int in_order(const void *first, const void *second)
{
    const struct ha_revised_row *a = first;
    const struct ha_revised_row *b = second;

    if (a->kind != b->kind) {
        return a->kind < b->kind ? -1 : 1;
    }
    if (fabs(a->more_s) != fabs(b->more_s)) {
        return fabs(a->more_s) > fabs(b->more_s) ? -1 : 1;
    }
    return strcmp(ha_revised_row_of(a)->title, ha_revised_row_of(b)->title);
}

static void review_files(struct ha_revisions *all)
{
    const struct ha_cluster *both[] = {&all->before->cluster, &all->after->cluster};

    for (int k = 0; k < 2; k++) {
        ha_review_read_resources(&all->review, both[k]->design.manifests);
        for (const struct ha_guest *g = both[k]->guest; g != NULL; g = g->next) {
            ha_review_read(&all->review, g->object);
        }
    }
    ha_review_links(&all->review, both[0]->survey.links, both[1]->survey.links);
}

/* A gate that has judged nothing must not pass. */
void ha_revisions_judge(struct ha_revisions *all, struct ha_runner runner)
{
    struct sim_arena *arena = &all->after->arena;
    const uint32_t n = all->n;
    struct search s = {.all = all,
                       .runner = runner,
                       .pair = sim_arena_calloc(arena, n + 1, sizeof(*s.pair))};

    s.runner.began_s = all->after->began_s;
    ha_intern_init(&s.keys, arena);
    review_files(all);
    all->n = 0;
    for (uint32_t i = 0; i < n; i++) {
        struct ha_revised_row r = all->item[i];

        r.kind = HA_REVISION_REMOVED;
        r.change.kind = HA_CHANGE_HARMLESS;
        if (r.after != NULL) {
            judge(&s, &r);
            r.changed = first_change(all->after, &all->review.changed, r.after);
            all->n_judged += r.after->refusal == NULL;
        }
        if (r.kind != HA_N_REVISION_KINDS) {
            all->n_of[r.kind]++;
            all->item[all->n++] = r;
            all->verdict = ha_verdict_of_all(all->verdict, r.change.verdict);
        }
    }
    if (all->review.harm != NULL) {
        all->verdict = ha_verdict_of_all(all->verdict,
                                         ha_change_verdict_of(all->review.harm->kind));
    }
    all->verdict =
        ha_verdict_of_all(all->verdict, all->n_judged > 0 ? HA_SLO_MET : HA_SLO_OPEN);
    qsort(all->item, all->n, sizeof(*all->item), in_order);
}
