/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Lists and simulates the rows of an advice. The designs as written come first, so
 * their results are those of a plain comparison. What importance sampling has learned
 * about the first one starts the fixed designs.
 */
#include <math.h>
#include <string.h>

#include "models/design/fingerprint.h"
#include "models/variants/advice_steps.h"

/* Fixed designs are not simulated more precisely: the choice has a tolerance of 5 %. */
#define FINEST_FIXED 0.02

/* Whether a loss stops a service shows soon. Following it to its repair takes ten times
 * as long on a full host, where pods keep asking for room. */
#define ODDS_WATCH_S 600.0

/* ---- rows ---- */

void ha_advice_begin(struct ha_advice *a, const struct ha_slo *slo, uint32_t most)
{
    *a = (struct ha_advice){.slo = *slo};
    sim_arena_init(&a->arena);
    a->row = sim_arena_calloc(&a->arena, most + 1, sizeof(*a->row));
}

struct ha_advice_row *ha_advice_add(struct ha_advice *a, const char *name,
                                    const struct ha_variant *variant)
{
    const struct ha_finding f = ha_variant_finding(variant);
    const struct sim_service_result *s = ha_focus(&f);
    const struct ha_design *d = &f.target->design;
    const struct ha_store *store =
        f.target->has_design && !d->owns_host ? d->vcluster.store : NULL;

    a->row[a->n] = (struct ha_advice_row){
        .name = name,
        .design = name,
        .written = a->n,
        .variant = variant,
        .finding = f,
        .downtime_s = ha_downtime_s(f.result, s->unavailability),
        .met_share = s->slo_met_share,
        .verdict =
            a->slo.is_asked ? ha_slo_judge(&a->slo, s->slo_met_share) : HA_SLO_OPEN,
        .is_borderline = ha_slo_is_borderline(&a->slo, s->slo_met_share),
        .licensed =
            store != NULL && ha_store_needs_license(store) ? store->title : NULL};
    a->n_designs++;
    return &a->row[a->n++];
}

struct ha_advice_row *ha_advice_add_fixed(struct ha_advice *a, uint32_t written,
                                          const struct ha_variant *variant,
                                          struct ha_free_fixes fixes)
{
    const char *design = a->row[written].design;
    struct ha_advice_row *row =
        ha_advice_add(a, sim_arena_printf(&a->arena, "%s, fixed", design), variant);

    row->design = design;
    row->written = written;
    row->is_fixed = true;
    row->fixes = a->row[written].fixes = fixes;
    a->n_designs--;
    return row;
}

const char *ha_replicas_name(struct sim_arena *arena, const struct ha_design *design,
                             uint32_t n)
{
    return sim_arena_printf(arena, "%u %s%s", n, design->owns_host ? "node" : "replica",
                            n == 1 ? "" : "s");
}

const char *ha_advice_verdict(const struct ha_advice_row *row)
{
    static const char *const word[] = {
        [HA_SLO_MET] = "met", [HA_SLO_MISSED] = "missed", [HA_SLO_OPEN] = "undecided"};

    return row->is_borderline ? "borderline" : word[row->verdict];
}

void ha_advice_release(struct ha_advice *a)
{
    for (uint32_t i = 0; i < a->n; i++) {
        ha_survival_release(&a->row[i].survival);
    }
    for (uint32_t i = 0; i < a->n_own; i++) {
        ha_variant_release(&a->own[i]);
    }
    sim_arena_clear(&a->arena);
    *a = (struct ha_advice){.n = 0};
}

/* ---- the designs of a comparison, fixed ---- */

/* A note about another service is no reason to simulate a design again. Without
 * `fixes`, all findings count. */
static bool is_worth_a_row(const struct ha_lint *lint,
                           const struct ha_free_fixes *fixes, const char *service)
{
    for (uint32_t i = 0; i < lint->n; i++) {
        const struct ha_lint_rule *rule = lint->finding[i].rule;

        if (lint->finding[i].ignored == NULL &&
            (fixes == NULL || ha_free_fixes_have(fixes, rule)) &&
            (rule->severity > HA_SEVERITY_NOTE ||
             (service != NULL && strcmp(service, lint->finding[i].service) == 0))) {
            return true;
        }
    }
    return false;
}

/* Makes the fixed variant of a target. Returns its fixes; none if it needs no row. */
static struct ha_free_fixes list_fixed(struct ha_advice *a, struct ha_target *target,
                                       const char *service, struct ha_variant *fixed)
{
    struct ha_free_fixes fixes = {.n = 0};
    struct ha_design design;
    struct sim_err ignored;

    if (!target->has_design || !is_worth_a_row(&target->lint, NULL, service)) {
        return fixes;
    }
    fixed->request.original = &target->design;
    if (ha_variant_read(fixed, &design, &ignored) != 0) {
        return fixes;
    }
    fixes = ha_variant_fix(fixed, &a->arena, &design);
    fixed->name = sim_arena_printf(&a->arena, "%s, fixed", target->name);
    ha_design_release(&design);
    fixes.n = is_worth_a_row(&target->lint, &fixes, service) ? fixes.n : 0;
    return fixes;
}

/* Has the user written this design, too? */
static bool is_written(const struct ha_comparison *c, const struct ha_target *fixed)
{
    for (uint32_t i = 0; i < c->n; i++) {
        if (c->target[i].fingerprint == fixed->fingerprint) {
            return true;
        }
    }
    return false;
}

/* Only lack of memory is an error: the designs as written are an answer without it. */
static int simulate_fixed(struct ha_runner *runner, const struct ha_comparison *c,
                          struct ha_variant *fixed, uint32_t n_left,
                          struct sim_err *err)
{
    if (sim_study_is_interrupted(&runner->study) || !ha_variant_load(fixed) ||
        is_written(c, fixed->target)) {
        return 0;
    }
    const int rc = ha_runner_simulate(runner, fixed, n_left, err);

    if (rc != 0 || sim_study_is_interrupted(&runner->study)) {
        ha_answer_release(&fixed->answer);
    }
    return rc == -(int)SIM_ERR_MEMORY ? rc : 0;
}

/* The runner for designs that the user has not written. */
static struct ha_runner runner_after(struct ha_runner runner, struct ha_comparison *c)
{
    runner.experience = &c->target[0].experience;
    runner.policy = HA_POLICY_DECIDE;
    runner.study.precision = fmax(runner.study.precision, FINEST_FIXED);
    runner.study.sensitivity = false;
    runner.study.first_year = false;
    runner.study.all_causes = false;
    return runner;
}

static int simulate_rows(struct ha_advice *a, struct ha_comparison *c,
                         struct ha_runner runner, struct ha_advice_wishes wishes,
                         struct sim_err *err)
{
    struct ha_free_fixes fixes[HA_MOST_DESIGNS] = {{0}};
    struct ha_runner later = runner_after(runner, c);
    uint32_t n_left = 0;

    a->own = sim_arena_calloc(&a->arena, c->n_targets, sizeof(*a->own));
    for (; a->n_own < c->n_targets; a->n_own++) {
        const uint32_t i = a->n_own;

        a->own[i] = ha_variant_of(&c->target[i].request);
        a->own[i].n_given = c->n_common;
        fixes[i] = list_fixed(a, &c->target[i], runner.service, &a->own[i]);
        n_left += fixes[i].n > 0 && !wishes.skips_fixed;
    }
    later.study.is_rough = wishes.is_quick && !runner.slo.is_asked;
    later.study.max_time_s *= (double)n_left / (n_left + c->n_targets);
    runner.study.max_time_s -= later.study.max_time_s;

    int rc = ha_comparison_play(c, runner, err);

    for (uint32_t i = 0; rc == 0 && i < c->n; i++) {
        struct ha_advice_row *row = ha_advice_add(a, c->target[i].name, &c->variant[i]);

        row->fixes = fixes[i];
        if (fixes[i].n > 0 && !wishes.skips_fixed) {
            a->own[i].years = c->variant[i].years; /* so that the two can be paired */
            rc = simulate_fixed(&later, c, &a->own[i], n_left--, err);
        }
        if (a->own[i].answer.n_looks > 0) {
            ha_advice_add_fixed(a, row->written, &a->own[i], fixes[i]);
        }
    }
    return rc;
}

/* A row whose drills cannot be played has no figures. */
static void play_losses(struct ha_advice *a, unsigned losses,
                        const struct sim_study *study)
{
    struct ha_survival_request request = ha_survival_default(losses);

    request.stop = study->stop;
    request.watch_s = losses == HA_LOSE_ZONES ? ODDS_WATCH_S : request.watch_s;
    for (struct ha_advice_row *row = a->row; row < a->row + a->n; row++) {
        struct ha_survival survival;
        struct sim_err ignored;

        request.service = row->finding.focus;
        if (row->finding.target->has_design && !sim_study_is_interrupted(study) &&
            ha_survival_study(row->finding.target, &request, &survival, &ignored) ==
                0) {
            row->survival = survival;
        }
    }
}

/* ---- what to change ---- */

static bool has_same_files(const struct ha_comparison *c)
{
    const struct ha_design_request *first = &c->target[0].request;

    for (uint32_t i = 1; i < c->n_targets; i++) {
        const struct ha_design_request *other = &c->target[i].request;

        for (uint32_t k = 0; k < other->n_files; k++) {
            if (other->n_files != first->n_files ||
                strcmp(first->file[k], other->file[k]) != 0) {
                return false;
            }
        }
    }
    return true;
}

/* 0 when the design cannot be read. */
static uint64_t fingerprint_of(const struct ha_variant *variant)
{
    struct ha_design design;
    struct sim_err ignored;

    if (ha_variant_read(variant, &design, &ignored) != 0) {
        return 0;
    }
    const uint64_t fingerprint = ha_fingerprint_design(&design);

    ha_design_release(&design);
    return fingerprint;
}

/* Do the settings that tell this design from the others change what its files say? */
static bool differs_from_files(const struct ha_variant *design)
{
    struct ha_variant files = *design;

    files.request.n_sets = design->n_given;
    files.request.replicas = 0;
    return (design->request.n_sets > design->n_given || design->request.replicas > 0) &&
           fingerprint_of(&files) != fingerprint_of(design);
}

static void add_settings(struct ha_advice *a, const struct ha_design_request *request,
                         uint32_t from)
{
    for (uint32_t i = from; i < request->n_sets; i++) {
        a->setting[a->n_settings++] = request->set[i];
    }
}

static void list_settings(struct ha_advice *a, const struct ha_comparison *c)
{
    const struct ha_target *today = a->row[a->today].finding.target;
    const struct ha_variant *fixed = &a->own[today - c->target];
    struct ha_variant design = ha_variant_of(&today->request);

    design.n_given = fixed->n_given;
    design.request.original = today->has_design ? &today->design : NULL;

    const bool differs = today->has_design && differs_from_files(&design);

    a->keeps = !differs && has_same_files(c);
    if (differs) {
        ha_variant_spell(&design, &a->arena, &today->design);
    }
    a->setting = sim_arena_calloc(
        &a->arena, design.request.n_sets + fixed->request.n_sets + 1, sizeof(char *));
    if (differs) {
        add_settings(a, &design.request, design.n_given);
    }
    a->n_design_settings = a->n_settings;
    if (a->fixes.n > 0) {
        add_settings(a, &fixed->request, today->request.n_sets);
    }
}

int ha_advise(struct ha_advice *a, struct ha_comparison *c, struct ha_runner runner,
              struct ha_advice_wishes wishes, struct sim_err *err)
{
    struct ha_runner later = runner_after(runner, c);
    const bool is_free = !ha_runner_is_fixed(&runner);

    ha_advice_begin(a, &runner.slo, 2 * c->n_targets);

    int rc = simulate_rows(a, c, runner, wishes, err);

    if (rc != 0) {
        return rc;
    }
    ha_advice_choose(a, false);
    list_settings(a, c);
    if (wishes.losses != 0) {
        play_losses(a, wishes.losses, &runner.study);
    }
    rc = ha_advice_find_gap(a, is_free ? &later : NULL, err);
    if (rc == 0) {
        const struct ha_pricing how = {.has_notes = wishes.prices_notes,
                                       .was_first = a->today == 0};

        rc = ha_advice_list_fixes(a, is_free && wishes.prices_fixes ? &runner : NULL,
                                  how, err);
    }
    ha_advice_put_in_words(a);
    return rc;
}
