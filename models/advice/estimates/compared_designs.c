/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The designs of a comparison, before any fix. They are simulated as they are written,
 * and in pairs where that leaves a difference vague. One of them is the user's own.
 */
#include <string.h>

#include "models/advice/estimates/estimates_internal.h"
#include "models/lint/misplaced_volumes.h"
#include "models/readers/build/host_notes.h"
#include "models/variants/parameters/vary_domain.h"
#include "models/variants/shared_store.h"

#define TEXT(...) sim_arena_printf(e->arena, __VA_ARGS__)

static bool reshapes_host(const struct ha_candidate *d)
{
    const char *const *set;
    bool does = false;

    for (uint32_t i = ha_variant_settings(&d->written, &set); i-- > 0;) {
        does |= ha_setting_below(set[i], "host.whatIf") != NULL;
    }
    return does;
}

struct ha_variant ha_variant_of_files(const struct ha_comparison *c)
{
    struct ha_variant files = ha_variant_of(&c->target[0].request);

    files.request.n_sets = files.n_given = c->n_common;
    files.request.replicas = 0;
    return files;
}

/* Names the design of the files by its own values, as its rivals are named. */
static void name_files(struct ha_estimates *e, const struct ha_comparison *c,
                       struct ha_candidate *d)
{
    const struct ha_target *target = d->written.target;
    const uint32_t n = ha_design_varied(&target->design)->replicas;

    d->title_parts = c->title_parts;
    if (c->target[0].request.replicas > 0) {
        d->name =
            TEXT("%s (your files)", ha_replicas_name(e->arena, &target->design, n));
        d->title = ha_replicas_title(e->arena, &target->design, n);
        if (c->present_title != NULL) {
            d->title = TEXT("%s, %s", d->title, c->present_title);
        }
        return;
    }
    d->title = c->present_title;
    if (d->title == NULL) {
        const bool varies_regions = c->target[0].regions != NULL;

        d->title =
            varies_regions && target->regions == NULL ? "one region" : target->name;
    }
    d->name =
        reshapes_host(e->design) ? "today's nodes" : TEXT("%s (your files)", d->title);
}

/* Are the compared values replicas or nodes of one design, at the usual effort? */
static bool resizes_one_design(const struct ha_estimates *e,
                               const struct ha_comparison *c)
{
    const struct ha_design_request *first = &c->target[0].request;

    if (e->all->is_direct ||
        !ha_has_same_files(first, &c->target[c->n_targets - 1].request)) {
        return false;
    }
    return first->replicas > 0 || (c->assumption == NULL && reshapes_host(e->design));
}

static bool lacks_varied_domain(const struct ha_design *files,
                                const struct ha_comparison *c)
{
    bool does = true;

    for (const struct ha_target *t = c->target; t < c->target + c->n_targets; t++) {
        does &= t->has_design && ha_lacks_domain_of(files, &t->design);
    }
    return does;
}

/* The compared values may all differ from the files. The path begins at what
 * the user has, so that design is added. It is simulated as `run` does it: importance
 * sampling that is tuned for three replicas misses outages of a single one. */
static void add_files(struct ha_estimates *e, const struct ha_comparison *c)
{
    struct ha_variant files = ha_variant_of_files(c);
    struct ha_waypoint *w = ha_waypoint_of(e->all, &files);
    const struct ha_runner usual = e->all->runner;

    if (w->lint.design != NULL && (ha_host_lacks_size(w->lint.design) ||
                                   lacks_varied_domain(w->lint.design, c))) {
        return;
    }
    e->all->runner.experience = NULL;

    const struct ha_variant *answer = ha_waypoint_study(e->all, w, HA_STAKE_ROW);

    e->all->runner = usual;
    if (answer != NULL && answer->target->has_design) {
        struct ha_candidate *d = &e->design[e->n_designs++];

        *d = (struct ha_candidate){.written = *answer, .origin = HA_ORIGIN_FILES};
        name_files(e, c, d);
    }
}

/* --baseline, or else the design that the files describe; n_targets: there is none. */
static uint32_t find_current(struct ha_comparison *c)
{
    for (uint32_t i = 0; i < c->n_targets && c->baseline == c->n_targets; i++) {
        struct ha_variant written = ha_variant_lend(&c->target[i]);

        written.n_given = c->n_common;
        if (!ha_advice_differs_from_files(&written)) {
            return i;
        }
    }
    return c->baseline;
}

/* The current design, if it was simulated; else that of the files, or the first one. */
static uint32_t find_start(struct ha_estimates *e, const struct ha_comparison *c,
                           uint32_t current)
{
    if (current < c->n_targets) {
        return current < e->n_designs ? current : 0;
    }
    /* Revisions are only set against each other. */
    const bool is_choice =
        c->n_targets + c->n_misfits + c->n_refused > 1 && !e->wishes.judges_change;

    if (is_choice || resizes_one_design(e, c) || e->all->has_sample) {
        add_files(e, c);
    }
    return e->n_designs > c->n ? c->n : 0;
}

/* A size that does not fit may be the right one, once it has its nodes. */
static void add_seeds(struct ha_estimates *e, const struct ha_comparison *c)
{
    const bool has_titles = c->n + c->n_misfits + c->n_refused > 1;

    for (const struct ha_candidate *d = e->design; d < e->design + c->n; d++) {
        const char *title = d->title != NULL ? d->title : d->name;

        if (c->bare_title[d - e->design] !=
            NULL) { /* A proposal names its own nodes. */
            title = c->bare_title[d - e->design];
        }
        ha_estimates_add_seed(e, d->written, has_titles ? title : NULL);
    }
    if (e->design[e->start_design].origin == HA_ORIGIN_FILES) {
        const struct ha_candidate *d = &e->design[e->start_design];

        ha_estimates_add_seed(e, d->written, has_titles ? d->title : NULL);
    }
    for (uint32_t i = 0; i < c->n_misfits; i++) {
        const struct ha_misfit *m = &c->misfit[i];
        struct ha_variant seed = ha_variant_of(&m->request);

        seed.n_given = c->n_common;
        seed.name = m->name;
        ha_estimates_add_seed(
            e, seed,
            m->drops_zone_limit ? TEXT("%s (no limit per zone)", m->title) : m->title);
    }
    for (uint32_t i = 0; i < e->n_seeds; i++) {
        e->seed[i].title_parts = c->title_parts;
    }
}

/* A doubt about the host, the failure data or the load balancer has no bearing on the
 * number of pods. Nor has one about an etcd that the sample replaces under both
 * readings. A doubt without a second reading may decide whether it is replaced. */
static const struct ha_guess *varied_guess(const struct ha_estimates *e,
                                           const struct ha_design *design)
{
    const bool is_replaced = e->all->has_sample && ha_needs_sample(design);

    for (uint32_t i = 0; i < design->n_guesses; i++) {
        if (design->guess[i].workload == ha_design_varied(design) &&
            (!is_replaced || design->guess[i].other == nullptr) &&
            strncmp(design->guess[i].taken, "host.", strlen("host.")) != 0 &&
            ha_setting_below(design->guess[i].taken, "catalog") == NULL &&
            ha_setting_below(design->guess[i].taken, "loadBalancer") == NULL) {
            return &design->guess[i];
        }
    }
    return NULL;
}

/* Finds an open doubt about the workload whose replicas the designs compare. */
static void find_question(struct ha_estimates *e)
{
    const struct ha_target *start = e->design[e->start_design].written.target;
    bool replicas_differ = false;

    if (!start->has_design || e->wishes.judges_change ||
        e->premises.assumption != NULL) {
        return;
    }
    const struct ha_design *questioned = &start->design;

    for (uint32_t i = 0; i < e->n_designs; i++) {
        const struct ha_target *target = e->design[i].written.target;

        if (target->has_design && ha_design_varied(&target->design)->replicas !=
                                      ha_design_varied(&start->design)->replicas) {
            replicas_differ = true;
            /* A single pod raises no doubt; its rivals may. */
            questioned =
                varied_guess(e, questioned) != NULL ? questioned : &target->design;
        }
    }
    if (replicas_differ && varied_guess(e, questioned) != NULL) {
        e->premises.question = varied_guess(e, questioned);
        e->premises.questioned = questioned;
        e->wishes.path.is_one_block = true; /* no paid step rests on the assumption */
    }
}

/* Returns true if the table is going to show a variant of the user's design only with
 * its fixes. Its figure without them then decides nothing. */
static bool is_outdone(const struct ha_estimates *e, const struct ha_candidate *d)
{
    const struct ha_candidate *start = &e->design[e->start_design];

    return e->recommends && e->all->runner.policy.budget != NULL && d != start &&
           !e->premises.compares_files &&
           ha_has_same_files(&d->written.request, &start->written.request) &&
           ha_has_grave_fix(&d->written.target->lint);
}

/* Designs that the table does not show get no pair. */
static void pair_written(struct ha_estimates *e, const struct ha_comparison *c)
{
    for (const struct ha_difference *d = c->difference;
         d < c->difference + c->n_differences; d++) {
        const struct ha_candidate *before = &e->design[d->a];
        const struct ha_candidate *after = &e->design[d->b];

        if (!is_outdone(e, before) && !is_outdone(e, after)) {
            struct ha_waypoint *from = ha_waypoint_of(e->all, &before->written);

            ha_sharpen(e->all, from, ha_waypoint_of(e->all, &after->written));
        }
    }
}

static bool has_several_files(const struct ha_comparison *c)
{
    for (uint32_t i = 1; i < c->n_targets; i++) {
        if (!ha_has_same_files(&c->target[0].request, &c->target[i].request)) {
            return true;
        }
    }
    return false;
}

int ha_estimates_ask(struct ha_estimates *e, struct ha_comparison *c,
                     struct ha_runner runner, struct sim_err *err)
{

    const uint32_t current = find_current(c);

    /* So the current design has the total that `run` gives it. */
    c->teacher = current < c->n_targets && !e->all->is_direct ? current : 0;
    e->all->runner.experience = &c->target[c->teacher].experience;
    e->all->has_sample = c->other_store != NULL && c->target[0].design.reading != NULL;
    e->premises.other_store = c->other_store;
    e->premises.assumption = c->assumption;
    e->premises.grid = c->grid;
    e->premises.left_out = c->left_out;
    e->premises.compares_files = has_several_files(c) && !e->wishes.judges_change;
    for (uint32_t i = 0; i < c->n_targets && !e->wishes.path.is_untried; i++) {
        runner.study.max_time_s -=
            c->target[i].lint.n > 0 ? e->all->runner.study.max_time_s : 0;
    }
    /* The user may have asked for one design, or for the precision of each. */
    if (c->n_targets > 1 && runner.study.precision >= sim_study_default().precision) {
        runner.policy.budget = e->all->runner.policy.budget;
        runner.policy.prints_figure = has_several_files(c) || c->assumption != NULL;
    }

    int rc = ha_comparison_play(c, runner, err);

    for (; rc == 0 && e->n_designs < c->n; e->n_designs++) {
        struct ha_candidate *d = &e->design[e->n_designs];

        d->name = c->target[e->n_designs].name;
        d->title = c->target[e->n_designs].title;
        d->origin =
            e->premises.compares_files ? HA_ORIGIN_NAMED_FILE : HA_ORIGIN_COMPARED;
        d->title_parts = c->title_parts;
        d->written = c->variant[e->n_designs];
        d->written.n_given = c->n_common;
    }
    if (rc != 0) {
        return rc;
    }
    e->comparison = c;
    e->start_design = find_start(e, c, current);
    add_seeds(e, c);
    find_question(e);
    e->recommends = c->assumption == NULL && e->premises.question == NULL;
    pair_written(e, c);
    return 0;
}
