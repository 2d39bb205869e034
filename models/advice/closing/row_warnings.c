/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Gathers what is wrong with each row, and the risks and conditions of the choice. */
#include "models/advice/closing/row_warnings.h"

#include <string.h>

#include "models/advice/closing/change_list.h"
#include "models/advice/closing/listed_rows.h"
#include "models/advice/closing/open_issues.h"
#include "models/design/services/reading_words.h"
#include "models/lint/finding_words.h"
#include "models/lint/fix_risks.h"
#include "models/lint/migration.h"
#include "models/text/short_list.h"
#include "models/workloads/election.h"

/* ---- a row ---- */

/* Numbers the texts in the order in which they first occur. Each design has been read
 * by itself, so only its text tells that two of them have the same warning. */
static uint32_t id_of(struct sim_arena *arena, struct ha_words *seen, const char *text)
{
    const uint32_t id = ha_find_name(seen->word, seen->n, text);

    if (id == seen->n) {
        ha_words_add(seen, arena, text);
    }
    return id;
}

/* The head tells of a cluster that could not be read. */
static struct ha_row_warnings warnings_of(const struct ha_decision *d,
                                          const struct ha_answer_row *r,
                                          struct ha_words *seen)
{
    const struct ha_finding *f = &ha_source_row(d, r)->finding;
    const struct ha_design *design = &f->target->design;
    struct ha_reader_warning *input =
        sim_arena_calloc(d->arena, design->n_warnings + 1, sizeof(*input));
    struct ha_row_warnings own = {
        .is_size_asked = f->target->request.replicas != 0,
        .failed_s = ha_downtime_s(f->result, ha_focus(f)->failed_share),
        .input = input};

    for (uint32_t i = 0; i < design->n_warnings; i++) {
        const struct ha_note_tag *tag = &design->warning_tag[i];

        input[own.n_inputs++] = (struct ha_reader_warning){
            .text = design->warning[i],
            .brief = ha_brief_warning(design, i),
            .is_decisive = tag->weight == HA_DECISIVE,
            .is_about_room = tag->kind == HA_NOTE_NO_ROOM,
            .is_about_data = tag->kind == HA_NOTE_LOST_DATA,
            .id = id_of(d->arena, seen, ha_brief_warning(design, i))};
    }
    return own;
}

/* ---- risky steps ---- */

/* Does the Migration line already name the risk for which --fix withholds this fix? */
static bool is_migration(struct sim_arena *arena, const struct ha_advice_patch *patch,
                         const struct ha_lint_finding *fix)
{
    if (fix->withheld.kind == HA_WITHHELD_RISK) {
        return ha_migration_can_harm(arena, patch->lint->design, fix);
    }
    return ha_new_store_of(patch->lint->design, fix) != NULL;
}

/* Returns the recommended step that makes this fix, or NULL. */
static const struct ha_step *step_with(const struct ha_path *path,
                                       const struct ha_lint_finding *fix)
{
    for (const struct ha_step *step = path->first; step != NULL; step = step->next) {
        for (uint32_t i = 0; ha_step_is_advised(step) && i < step->edits.n; i++) {
            const struct ha_lint_finding *own = &step->edits.finding[i];

            if (own->n_fixes > 0 && fix->n_fixes > 0 &&
                (strcmp(own->fix[0], fix->fix[0]) == 0 ||
                 (own->rule == fix->rule && own->rule->cure != NULL &&
                  own->workload == fix->workload))) {
                return step;
            }
        }
    }
    return NULL;
}

/* Returns the design on which the reader takes a step's fix, if earlier steps may have
 * changed its risk; or NULL. A switch to more replicas lets a PDB spare a pod. */
static const struct ha_design *design_before(const struct ha_decision *d,
                                             const struct ha_step *step,
                                             const struct ha_lint_finding *fix)
{
    const struct ha_design *chosen = &d->row[d->chosen].finding.target->design;

    if (ha_fix_exposes_needed_pods(d->arena, d->patch.lint->design, fix) &&
        fix->workload < chosen->n_workloads) {
        return chosen;
    }
    return step != NULL && step != d->path.first && step->from != NULL
               ? step->from->lint.design
               : NULL;
}

/* --fix judges each fix by today's files, because it may leave out the earlier steps.
 * The reader takes the steps in their order, and a rollout loses no data once the pods
 * have volumes. Lists the withheld fixes with the risks that remain then, except those
 * whose migration tells of it or whose step has its cure. The patch for today's nodes
 * may have a fix that is no step, because the recommended design does not need it. A
 * hard spread puts no data at risk, so only the details and the patch tell of it. */
static void list_risky_steps(const struct ha_decision *d,
                             struct ha_warning_facts *facts)
{
    struct ha_risky_step *risky =
        sim_arena_calloc(d->arena, d->patch.risky.n + 1, sizeof(*risky));
    struct ha_words seen = {.n = 0};

    for (uint32_t i = 0; i < d->patch.risky.n; i++) {
        const struct ha_lint_finding *fix = &d->patch.risky.finding[i];
        const struct ha_step *step = step_with(&d->path, fix);
        const char *cure = fix->cure != NULL ? fix->cure : fix->rule->cure;
        const bool is_step =
            step != NULL || d->interim == NULL || fix->rule->cure == NULL;
        struct ha_hinted why = {.text = fix->withheld.why,
                                .plain = fix->withheld.plain};

        if (fix->withheld.is_of_quota) { /* Only a patch has the command for it. */
            why.text = ha_quota_matters(d) ? why.plain : NULL;
        }
        const struct ha_design *before =
            fix->withheld.kind == HA_WITHHELD_RISK ? design_before(d, step, fix) : NULL;

        if (before != NULL &&
            ha_fix_risk(d->arena, d->patch.lint->design, fix).text != NULL) {
            why = ha_fix_risk(d->arena, before, fix);
        }
        const bool is_cured = fix->withheld.is_cured_by_steps || why.first != NULL;

        if (is_step && !is_cured && why.text != NULL && !ha_is_pending_risk(why.text) &&
            !is_migration(d->arena, &d->patch, fix)) {
            const char *name = cure != NULL && fix->title != NULL
                                   ? ha_step_name(d->arena, cure, fix->title)
                                   : NULL;
            const uint32_t name_id = id_of(d->arena, &seen, name != NULL ? name : "");

            risky[facts->n_risky++] = (struct ha_risky_step){
                name, why.text, why.plain, name_id, id_of(d->arena, &seen, why.text)};
        }
    }
    facts->risky = risky;
}

/* ---- the conditions of the choice ---- */

static void find_conditions(const struct ha_decision *d, struct ha_warning_facts *facts)
{
    const struct ha_advice_row *start = &d->row[d->start];
    const struct ha_advice_row *chosen = &d->row[d->chosen];
    const struct ha_design *design = &chosen->finding.target->design;
    const struct ha_workload *varied = ha_design_varied(design);

    for (const struct ha_advice_row *row = d->row; row < d->row + d->n; row++) {
        facts->has_only_spot |= row->is_only_spot;
        facts->may_not_fit |=
            ha_shrinks_blindly(start, row) && row->tolerates >= chosen->tolerates;
    }
    if (chosen->licensed != NULL && (d->n_compared > 1 || start->licensed == NULL)) {
        facts->licence = ha_store_licence(design->vcluster.store);
    }
    if (d->n_designs > 1 && design->reading != NULL && varied->why_not_more != NULL &&
        ha_main_program(design, varied)->is_assumed &&
        varied->replicas > ha_design_varied(&start->finding.target->design)->replicas) {
        facts->assumed_to_share = varied->name;
    }
}

/* ---- timers ---- */

static double election_s(const struct ha_program *p)
{
    return p->election_s > 0 ? p->election_s : ha_etcd_timing_default().election_s;
}

static enum ha_shorter_timer shorter_timer(const struct ha_design *own,
                                           const struct ha_design *other)
{
    if (own->vcluster.has_syncer &&
        own->vcluster.lease.duration_s < other->vcluster.lease.duration_s) {
        return HA_SHORTER_SYNCER_LEASE;
    }
    for (uint32_t i = 0; i < own->n_programs * other->n_programs; i++) {
        const struct ha_program *p = &own->program[i / other->n_programs];
        const struct ha_program *q = &other->program[i % other->n_programs];

        if (strcmp(p->name, q->name) != 0 || strcmp(p->behaviour, q->behaviour) != 0) {
            continue;
        }
        if (p->lease.duration_s < q->lease.duration_s) {
            return HA_SHORTER_LEASE;
        }
        if (p->failover.max_s < q->failover.max_s || election_s(p) < election_s(q)) {
            return HA_SHORTER_TIMEOUT;
        }
    }
    return HA_NO_SHORTER_TIMER;
}

/* If no row is the current design, the recommendation replaces any of them. */
static enum ha_shorter_timer find_shorter_timer(const struct ha_decision *d,
                                                const struct ha_closed_answer *a)
{
    const struct ha_design *chosen = &d->shown[d->chosen].finding.target->design;

    HA_FOR_ROWS(r, a) {
        const enum ha_shorter_timer timer =
            shorter_timer(chosen, &ha_source_row(d, r)->finding.target->design);

        if (timer != HA_NO_SHORTER_TIMER &&
            (r->is_current || !a->current->is_current)) {
            return timer;
        }
    }
    return HA_NO_SHORTER_TIMER;
}

void ha_close_warnings(const struct ha_decision *d, struct ha_closed_answer *a,
                       struct ha_answer_row *row)
{
    const char *on_asked = a->asked->design.judgement.settling;
    const char *on_recommended = a->recommended->design.judgement.settling;
    struct ha_words seen = {.n = 0};

    for (uint32_t i = 0; i < a->n_rows; i++) {
        row[i].warnings = warnings_of(d, &row[i], &seen);
    }
    a->warnings = (struct ha_warning_facts){.missing_row = d->premises.left_out,
                                            .is_short_run = d->is_direct,
                                            .is_trade = d->patch.trade != NULL};
    a->warnings.shares_settling = on_asked != NULL && on_recommended != NULL &&
                                  strcmp(on_asked, on_recommended) == 0;
    if (d->recommends) {
        find_conditions(d, &a->warnings);
        a->warnings.shorter_timer = find_shorter_timer(d, a);
        list_risky_steps(d, &a->warnings);
        ha_list_open_issues(d, &a->warnings);
    }
}
