/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The order of an advice. The designs as written are simulated first, and their totals
 * are fitted to their differences. Proposals join them, if they lack something
 * (proposals.c). The path then tries the free fixes on the design that the user has.
 * All designs get their key fixes and those that do no harm, and one design is chosen.
 * The path leads there. It buys further steps only for an application, for a missed
 * SLO, or if no failure was required.
 */
#include <math.h>
#include <string.h>

#include "models/advice/advice_internal.h"
#include "models/lint/misplaced_volumes.h"
#include "models/advice/choice/proposals.h"
#include "models/advice/words/decision_words.h"

/* Designs that the user has not written are not simulated more precisely. */
#define FINEST_FIXED 0.02

void ha_advice_begin(struct ha_advice *a, struct ha_runner runner,
                     struct ha_advice_wishes wishes, uint32_t most)
{
    *a = (struct ha_advice){.slo = runner.slo, .wishes = wishes};
    sim_arena_init(&a->arena);
    sim_arena_init(&a->waypoints.arena);
    sim_arena_init(&a->replay.arena);
    a->row = sim_arena_calloc(&a->arena, 2 * (size_t)most + HA_MOST_PROPOSALS + 1,
                              sizeof(*a->row));
    a->shown = a->row;
    a->design =
        sim_arena_calloc(&a->arena, most + HA_MOST_PROPOSALS + 1, sizeof(*a->design));
    a->seed = sim_arena_calloc(&a->arena, HA_MOST_DESIGNS, sizeof(*a->seed));
    a->waypoints.is_direct = wishes.is_direct || ha_runner_is_fixed(&runner);
    runner.policy = HA_POLICY_DECIDE;
    runner.study.precision =
        fmax(runner.study.precision, wishes.is_direct ? 0 : FINEST_FIXED);
    runner.study.sensitivity = false;
    runner.study.first_year = false;
    runner.study.all_causes = false;
    runner.study.is_rough =
        wishes.is_quick && !runner.slo.is_asked && !a->waypoints.is_direct;
    runner.study.max_time_s /=
        2 * most; /* for each simulation: see ha_waypoint_answer */
    a->waypoints.runner = runner;
    a->waypoints.rules = wishes.rules;
    a->waypoints.config = wishes.config;
}

void ha_advice_add_seed(struct ha_advice *a, struct ha_variant seed, const char *title)
{
    seed.title = title;
    if (a->n_seeds < HA_MOST_DESIGNS) {
        a->seed[a->n_seeds++] = seed;
    }
}

void ha_advice_release(struct ha_advice *a)
{
    for (uint32_t i = 0; i < a->n; i++) {
        ha_survival_release(&a->shown[i].survival);
    }
    ha_waypoints_release(&a->replay);
    ha_waypoints_release(&a->waypoints);
    sim_arena_clear(&a->arena);
    *a = (struct ha_advice){.n = 0};
}

/* ---- the path ---- */

/* Notes what the design tolerates after each step. */
static void drill_steps(struct ha_advice *a)
{
    for (struct ha_step *step = a->path.first;
         step != NULL && !a->wishes.path.ignores_losses; step = step->next) {
        if (step->state < HA_STEP_HARMFUL) {
            struct ha_waypoint *to =
                step->state == HA_STEP_PRACTICE ? a->path.here : step->to;

            a->start_survives = ha_waypoint_assures(&a->waypoints, a->path.start);
            step->survives = ha_waypoint_assures(&a->waypoints, to);
            step->survives_drain = a->wishes.path.survive.has_drain &&
                                   ha_waypoint_survives_drain(&a->waypoints, to);
        }
    }
}

/* A row whose drills cannot be played has no figures. The comment on a change needs
 * both of its designs as they are written. */
static void play_losses(struct ha_advice *a)
{
    const unsigned losses = a->wishes.losses;
    const struct sim_study *study = &a->waypoints.runner.study;
    struct ha_survival_request request = ha_survival_default(losses);

    request.stop = study->stop;
    for (struct ha_advice_row *row = a->shown; row < a->shown + a->n; row++) {
        const bool is_wanted = !row->is_aside || (a->n_compared == 2 && !row->is_fixed);
        struct ha_survival survival;
        struct sim_err ignored;

        request.service = row->finding.focus;
        if (losses != 0 && is_wanted && row->finding.target->has_design &&
            !sim_study_is_interrupted(study) &&
            ha_survival_study(row->finding.target, &request, &survival, &ignored) ==
                0) {
            row->survival = survival;
        }
    }
}

/* No step may undo what tells the designs apart. */
static void lock_settings(struct ha_advice *a)
{
    for (uint32_t i = 0; i < a->n_designs && (a->n_designs > 1 || a->n_seeds > 1);
         i++) {
        struct ha_variant spelled = a->design[i].written;
        const struct ha_target *target = ha_advice_simulated(&a->design[i])->target;
        const char *const *set;

        if (target->has_design) {
            ha_request_spell_replicas(&spelled.request, &a->arena, &target->design);
        }
        for (uint32_t k = ha_variant_settings(&spelled, &set); k-- > 0;) {
            if (strstr(set[k], "resourceQuota") == NULL) {
                ha_words_add(&a->wishes.path.locked, &a->arena, set[k]);
            }
        }
    }
}

/* Begins the path, and adds the proposals. */
static void begin_path(struct ha_advice *a)
{
    struct ha_advice_design *start = &a->design[a->start_design];

    ha_path_begin(&a->path, &a->waypoints, &start->written, a->wishes.path);
    for (struct ha_advice_design *d = a->design; d < a->design + a->n_designs; d++) {
        d->root =
            d == start ? a->path.start : ha_waypoint_of(&a->waypoints, &d->written);
    }
    ha_advice_propose(a);
    a->saving_design = a->n_designs;
}

/* Is the chosen design a control plane that tolerates what it was chosen for? */
static bool is_complete(struct ha_advice *a)
{
    const struct ha_advice_design *d = &a->design[a->chosen_design];
    const struct ha_path_wishes *w = &a->wishes.path;

    return d->root->lint.design != NULL && d->root->lint.design->has_control_plane &&
           !a->slo.is_asked && !w->objectives.has_rto && !w->objectives.has_rpo &&
           (d->action != NULL || w->survive.loss > HA_SURVIVES_NONE) &&
           ha_waypoint_suffices(&a->waypoints, ha_path_key_fixes(&a->path, d->root).to,
                                w->survive);
}

static int choose_and_walk(struct ha_advice *a, struct sim_err *err)
{
    if (a->n_designs > 1) {
        ha_path_take_free(&a->path);
        ha_advice_fix_designs(a);
        ha_advice_list_rows(a);
        ha_advice_choose(a);
        if (!a->is_search &&
            a->row[a->design[a->chosen_design].row].verdict == HA_SLO_MISSED) {
            a->path.wishes.offers |= HA_OFFER(replicas); /* of the other workloads */
        }
    }
    a->path.wishes.is_complete = is_complete(a);
    if (a->chosen_design != a->start_design) {
        const struct ha_advice_design *d = &a->design[a->chosen_design];

        ha_advice_find_interim(a);
        ha_path_turn(&a->path, d->name,
                     d->root->variant.refusal == NULL ? d->root : d->best,
                     d->by_hand.n > 0);
        a->path.first->rule = d->rule != NULL ? d->rule : a->path.first->rule;
    }
    ha_path_finish(&a->path);
    ha_advice_end_path(a);
    drill_steps(a);
    ha_advice_list_rows(a);
    if (a->row[a->chosen].is_proposed &&
        ha_more_cost(a, &a->row[a->start], &a->row[a->chosen]).adds_site) {
        a->path.first->needs = "another site";
    }
    ha_advice_compare_rows(a);
    ha_advice_make_patch(a);
    ha_advice_find_aside(a);
    ha_advice_show_rows(a);
    play_losses(a);
    if (a->waypoints.rc != 0) {
        *err = a->waypoints.err;
    }
    return a->waypoints.rc;
}

int ha_advice_find(struct ha_advice *a, uint32_t start, struct sim_err *err)
{
    a->start_design = a->chosen_design = start;
    a->n_compared = a->n_designs;
    lock_settings(a);
    if (!a->is_search) {
        a->varied = a->wishes.path.locked;
    }
    begin_path(a);
    return choose_and_walk(a, err);
}

static int find_words(struct ha_advice *a, struct sim_err *err)
{
    const int rc = ha_advice_find_gap(
        a, a->waypoints.is_direct ? NULL : &a->waypoints.runner, err);

    ha_advice_put_in_words(a);
    return rc;
}

int ha_advise_further(struct ha_advice *a, struct sim_err *err)
{
    const struct ha_path first = a->path;

    a->path.wishes.offers |= HA_OFFER(zones);
    ha_advice_propose(a);
    if (a->n_designs == a->n_compared) {
        return 0;
    }
    ha_path_begin(&a->path, &a->waypoints, &a->design->written, first.wishes);
    a->design->root = a->path.start;
    a->saving_design = a->n_designs;
    a->aside = (struct ha_advice_aside){.tied = NULL};
    a->gap = (struct ha_advice_gap){.cause = NULL};

    const int rc = choose_and_walk(a, err);

    return rc == 0 ? find_words(a, err) : rc;
}

/* ---- a comparison ---- */

static bool reshapes_host(const struct ha_advice_design *d)
{
    const char *const *set;
    bool does = false;

    for (uint32_t i = ha_variant_settings(&d->written, &set); i-- > 0;) {
        does |= ha_setting_below(set[i], "host.whatIf") != NULL;
    }
    return does;
}

/* The compared replicas or nodes may all differ from the files. The path begins at what
 * the user has, so that design is added. It is simulated as `run` does it: importance
 * sampling that is tuned for three replicas misses outages of a single one. */
static void add_files(struct ha_advice *a, const struct ha_comparison *c)
{
    struct ha_variant files = ha_variant_of(&c->target[0].request);

    files.request.n_sets = files.n_given = c->n_common;
    files.request.replicas = 0;

    struct ha_waypoint *w = ha_waypoint_of(&a->waypoints, &files);
    const struct ha_runner usual = a->waypoints.runner;

    a->waypoints.runner.experience = NULL;

    const struct ha_variant *answer = ha_waypoint_answer(&a->waypoints, w);

    a->waypoints.runner = usual;
    if (answer != NULL && answer->target->has_design) {
        const struct ha_design *design = &answer->target->design;
        const uint32_t n = ha_design_varied(design)->replicas;
        struct ha_advice_design *d = &a->design[a->n_designs++];

        *d = (struct ha_advice_design){
            .name = "today's nodes", .written = *answer, .is_added = true};
        if (c->target[0].request.replicas > 0) {
            d->name = sim_arena_printf(&a->arena, "%s (your files)",
                                       ha_replicas_name(&a->arena, design, n));
            d->title = sim_arena_printf(&a->arena, "%s (your files)",
                                        ha_replicas_title(&a->arena, design, n));
        }
    }
}

/* --baseline, or else the design that the files describe; n_targets: there is none. */
static uint32_t find_current(struct ha_comparison *c)
{
    for (uint32_t i = 0; i < c->n_targets && c->baseline == c->n_targets; i++) {
        struct ha_variant written = ha_variant_lend(&c->target[i]);

        written.n_given = c->n_common;
        if (!c->target[i].has_design || !ha_advice_differs_from_files(&written)) {
            return i;
        }
    }
    return c->baseline;
}

/* The current design, if it was simulated; else that of the files, or the first one. */
static uint32_t find_start(struct ha_advice *a, const struct ha_comparison *c,
                           uint32_t current)
{
    if (current < c->n_targets) {
        return current < a->n_designs ? current : 0;
    }
    if (!a->waypoints.is_direct &&
        (c->target[0].request.replicas > 0 ||
         (c->assumption == NULL && reshapes_host(a->design))) &&
        ha_has_same_files(&c->target[0].request,
                          &c->target[c->n_targets - 1].request)) {
        add_files(a, c);
    }
    return a->n_designs > c->n ? c->n : 0;
}

/* A size that does not fit may be the right one, once it has its nodes. */
static void add_seeds(struct ha_advice *a, const struct ha_comparison *c)
{
    for (const struct ha_advice_design *d = a->design; d < a->design + c->n; d++) {
        const char *title = d->title != NULL ? d->title : d->name;

        ha_advice_add_seed(a, d->written, c->n + c->n_misfits > 1 ? title : NULL);
    }
    for (uint32_t i = 0; i < c->n_misfits; i++) {
        struct ha_variant seed = ha_variant_of(&c->misfit[i].request);

        seed.n_given = c->n_common;
        ha_advice_add_seed(a, seed, c->misfit[i].title);
    }
}

int ha_advise(struct ha_advice *a, struct ha_comparison *c, struct ha_runner runner,
              struct ha_advice_wishes wishes, struct sim_err *err)
{
    ha_advice_begin(a, runner, wishes, c->n_targets + 1);

    const uint32_t current = find_current(c);

    /* So the current design has the total that `run` gives it. */
    c->teacher = current < c->n_targets && !a->waypoints.is_direct ? current : 0;
    a->waypoints.runner.experience = &c->target[c->teacher].experience;
    a->aside.other_store = c->other_store;
    a->aside.assumption = c->assumption;
    a->aside.left_out = c->left_out;
    for (uint32_t i = 0; i < c->n_targets && !wishes.path.is_untried; i++) {
        runner.study.max_time_s -=
            c->target[i].lint.n > 0 ? a->waypoints.runner.study.max_time_s : 0;
    }
    int rc = ha_comparison_play(c, runner, err);

    for (; rc == 0 && a->n_designs < c->n; a->n_designs++) {
        struct ha_advice_design *d = &a->design[a->n_designs];

        d->name = c->target[a->n_designs].name;
        d->title = c->target[a->n_designs].title;
        d->written = c->variant[a->n_designs];
        d->written.n_given = c->n_common;
    }
    if (rc != 0) {
        return rc;
    }
    const uint32_t start = find_start(a, c, current);

    a->start_design = start;
    add_seeds(a, c);
    ha_advice_find_question(a);
    ha_advice_fit(a, c);
    rc = ha_advice_find(a, start, err);
    if (rc != 0) {
        return rc;
    }
    ha_advice_pair_savings(a, c);
    return find_words(a, err);
}
