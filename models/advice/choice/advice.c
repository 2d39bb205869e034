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
#define SHARPER      1.5 /* the ratio of two margins of error that counts */
#define BUDGET_FRAC                                                                    \
    0.02 /* of the downtime that the SLO allows: it changes no verdict */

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

/* ---- each design with its free fixes ---- */

static struct sim_estimate total_s(const struct ha_variant *variant)
{
    const struct ha_finding f = ha_variant_finding(variant);

    return ha_downtime_s(f.result, ha_focus(&f)->unavailability);
}

static const struct ha_variant *simulated(const struct ha_advice_design *d)
{
    return d->fixed != NULL ? d->fixed : &d->written;
}

static bool is_as_good(const struct ha_advice *a, double a_s, double b_s)
{
    const double allowed_s = a->slo.target_miss * SIM_YEAR_S;

    return !a->waypoints.is_direct && fabs(a_s - b_s) < HA_SMALL_FRAC * a_s &&
           (!a->slo.is_asked || fabs(a_s - b_s) < BUDGET_FRAC * allowed_s);
}

/* Do only small fixes lie between the start and `d`, which change no verdict even at
 * the ends of their interval? Periods that miss the SLO are taken to be proportional to
 * the downtime, as in advice_choice.c. */
static bool keeps_verdict(const struct ha_advice *a, const struct ha_advice_design *d)
{
    const struct ha_finding start =
        ha_variant_finding(&a->design[a->start_design].written);
    const struct sim_estimate met = ha_focus(&start)->slo_met_share;
    const struct sim_estimate gain = ha_path_gain(&a->path);
    const double level_s = a->path.start_s.value;
    struct sim_estimate mean = ha_focus(&start)->unavailability;

    mean.low *= 1 - gain.high / level_s;
    mean.high *= 1 - gain.low / level_s;
    return a->n_compared == 1 && d->action == NULL && a->wishes.is_quick &&
           a->slo.is_asked && !a->waypoints.is_direct && a->path.first != NULL &&
           a->path.first->state == HA_STEP_PRACTICE && d->best == a->path.here &&
           gain.is_known && gain.high < level_s &&
           ha_slo_judge(&a->slo,
                        (struct sim_estimate){
                            met.value, pow(met.low, 1 - gain.low / level_s),
                            pow(met.high, 1 - gain.high / level_s), met.is_known},
                        mean) != HA_SLO_OPEN;
}

/* Finds a result for d->best: its own, or that of a design with its downtime. */
static void find_answer(struct ha_advice *a, struct ha_advice_design *d)
{
    const struct ha_advice_design *start = &a->design[a->start_design];

    d->answer = d->best->twin->answered;
    if (d->answer == NULL &&
        (is_as_good(a, d->downtime_s.value, a->path.start_s.value) ||
         keeps_verdict(a, d))) {
        d->answer = &start->written;
    }
    for (const struct ha_advice_design *other = a->design;
         d->answer == NULL && other < a->design + a->n_designs; other++) {
        if (is_as_good(a, d->downtime_s.value, other->downtime_s.value)) {
            d->answer = other->answer;
        }
    }
    if (d->answer == NULL && (!a->wishes.is_quick || a->slo.is_asked)) {
        d->answer = ha_waypoint_answer(&a->waypoints, d->best);
    }
    d->answer = d->answer != NULL ? d->answer : simulated(d);
}

/* Returns the design with a known downtime whose total is nearest to that of `d`. */
static const struct ha_advice_design *find_nearest(const struct ha_advice *a,
                                                   const struct ha_advice_design *d)
{
    const struct ha_advice_design *nearest = NULL;
    double least = log(FAR_APART);

    for (const struct ha_advice_design *other = a->design;
         other < a->design + a->n_designs; other++) {
        const double own_s = total_s(simulated(d)).value;
        const double distance = fmin(fabs(log(own_s / total_s(simulated(other)).value)),
                                     fabs(log(own_s / other->downtime_s.value)));

        if (other->choice_s > 0 && distance <= least) {
            nearest = other;
            least = distance;
        }
    }
    return nearest;
}

/* What the other reading of a guess adds to the downtime of `d`, beyond what it adds to
 * that of the design that the user has. */
static double guess_s(struct ha_advice *a, const struct ha_advice_design *d)
{
    const struct ha_advice_design *start = &a->design[a->start_design];
    struct ha_waypoint *from = ha_waypoint_other_reading(&a->waypoints, start->best);
    struct ha_waypoint *to = ha_waypoint_other_reading(&a->waypoints, d->best);

    if (from == start->best && to == d->best) {
        return 0;
    }
    const struct sim_estimate gain =
        ha_waypoint_gain(&a->waypoints, from, to, start->downtime_s.value, HA_SHARP);

    return fmax(start->downtime_s.value - gain.value - d->downtime_s.value, 0);
}

/* Is an estimate clearly more precise than another? Rows that are joined by pairs have
 * errors in common, which is worth a somewhat wider interval. */
static bool is_sharper(struct sim_estimate e, struct sim_estimate than)
{
    return e.is_known &&
           (!than.is_known || SHARPER * ha_half_width(e) < ha_half_width(than));
}

/* A pair may be far vaguer than the study of a design, or of that design without its
 * fixes. */
static void keep_sharpest(struct ha_advice *a, struct ha_advice_design *d)
{
    struct ha_waypoint *const studied[] = {d->best, d->root};

    for (size_t i = 0; i < 2; i++) {
        const struct ha_variant *v = studied[i]->twin->answered;

        if (v == NULL || v->answer.result.service[v->focus].is_flagged ||
            !is_sharper(total_s(v), d->downtime_s)) {
            continue;
        }
        struct sim_estimate own_s = ha_estimate_less(
            total_s(v), ha_waypoint_gain(&a->waypoints, studied[i], d->best,
                                         total_s(v).value, HA_SHARP));

        if (is_sharper(total_s(v), own_s) && !a->wishes.is_quick &&
            ha_waypoint_answer(&a->waypoints, d->best) != NULL &&
            is_sharper(total_s(d->best->twin->answered), own_s)) {
            own_s = total_s(d->best->twin->answered);
        }
        if (is_sharper(own_s, d->downtime_s)) {
            d->downtime_s = own_s;
        }
    }
}

/* The difference to a similar design is surer than a total, unless its pair has run out
 * of events. */
static void find_downtime(struct ha_advice *a, struct ha_advice_design *d)
{
    const struct ha_advice_design *near =
        d->best->lint.design != NULL && !a->waypoints.is_direct ? find_nearest(a, d)
                                                                : NULL;

    if (near != NULL) {
        d->downtime_s = ha_estimate_less(
            near->downtime_s, ha_waypoint_gain(&a->waypoints, near->best, d->best,
                                               near->downtime_s.value, HA_SHARP));
        keep_sharpest(a, d);
    }
    if (near != NULL && d->downtime_s.is_known && d->downtime_s.low > 0 &&
        d->downtime_s.value > near->downtime_s.value / FAR_APART) {
        find_answer(a, d);
    } else {
        d->answer = ha_waypoint_answer(&a->waypoints, d->best);
        d->answer = d->answer != NULL ? d->answer : simulated(d);
        d->downtime_s = total_s(d->answer);
    }
    d->choice_s = d->downtime_s.value + guess_s(a, d);
}

static void fix_designs(struct ha_advice *a)
{
    struct ha_advice_design *start = &a->design[a->start_design];

    for (struct ha_advice_design *d = a->design; d < a->design + a->n_designs; d++) {
        d->best = ha_path_fixed(&a->path, d->root, &d->fixes);
        if (d->fixed != NULL && d->action == NULL &&
            (d->best->variant.refusal != NULL || d->fixes.edits.n > 0 ||
             d->root->twin->answered == NULL)) {
            struct ha_waypoint *fixed = ha_waypoint_of(&a->waypoints, d->fixed);

            d->best = d->best->variant.refusal != NULL ? fixed : d->best;
        }
    }
    start->downtime_s = a->path.level_s;
    if (a->waypoints.is_direct &&
        ha_waypoint_answer(&a->waypoints, start->best) != NULL) {
        start->downtime_s = total_s(start->best->twin->answered);
    }
    keep_sharpest(a, start);
    start->choice_s = start->downtime_s.value;
    find_answer(a, start);
    for (struct ha_advice_design *d = a->design; d < a->design + a->n_designs; d++) {
        if (d != start) {
            find_downtime(a, d);
        }
    }
}

/* ---- the path ---- */

/* Makes the end of the path the best form of the chosen design. The path reaches its
 * downtime by subtraction, with all the noise of its start, so the row may know
 * better. */
static void end_path(struct ha_advice *a)
{
    struct ha_advice_design *d = &a->design[a->chosen_design];
    const bool has_moved = d->best == NULL || d->best->twin != a->path.here->twin;

    if (a->chosen_design != a->start_design &&
        ha_half_width(d->downtime_s) < ha_half_width(a->path.level_s)) {
        const struct sim_estimate own_s = ha_estimate_less(
            d->downtime_s, ha_waypoint_gain(&a->waypoints, d->best, a->path.here,
                                            d->downtime_s.value, HA_SHARP));

        if (own_s.is_known && own_s.low > 0 &&
            ha_half_width(own_s) < ha_half_width(a->path.level_s)) {
            ha_path_settle(&a->path, own_s);
        }
    }
    d->best = a->path.here;
    d->fixes.edits.n = 0;
    d->downtime_s = a->path.level_s;
    if (has_moved) {
        find_answer(a, d);
    }
    keep_sharpest(a, d);
    if (d->downtime_s.value != a->path.level_s.value) {
        ha_path_settle(&a->path, d->downtime_s);
    }
    for (struct ha_step *step = a->path.first;
         step != NULL && !a->wishes.path.ignores_losses; step = step->next) {
        if (step->state < HA_STEP_HARMFUL) {
            struct ha_waypoint *to =
                step->state == HA_STEP_PRACTICE ? d->best : step->to;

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
        const struct ha_target *target = simulated(&a->design[i])->target;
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
        fix_designs(a);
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
    end_path(a);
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
