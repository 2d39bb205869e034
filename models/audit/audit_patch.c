/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The first fixes of an audit as edits. A shape keeps only the rules of a step, so the
 * design of its row is read again, and they are looked up there. The fixes of one
 * workload are applied one after the other, because a fix may name the index of a list.
 */
#include <string.h>

#include "models/audit/audit.h"
#include "models/readers/apps/app_owners.h"

#define MOST_FIRST 5
#define N_ROUNDS   2 /* further replicas call for further fixes */

uint32_t ha_audit_n_first_fixes(const struct ha_audit *a)
{
    return a->n_leading_fixes < MOST_FIRST ? a->n_leading_fixes : MOST_FIRST;
}

/* No file has a workload that was made from its pods. */
static bool has_manifests(const struct ha_audit *a, const struct ha_audit_row *row)
{
    return row->service != NULL &&
           !ha_app_is_adopted(a->cluster.survey.service[row->surveyed].workload);
}

bool ha_change_is_patched(const struct ha_audit *a, const struct ha_audit_change *c)
{
    const enum ha_step_state state = c->step->is.state;

    return has_manifests(a, c->row) && !a->cluster.is_unsure &&
           (state <= HA_STEP_PRACTICE || state == HA_STEP_UNTRIED);
}

struct patcher {
    const struct ha_audit_row *row;
    struct ha_waypoints *all;
    struct ha_waypoint *at;
    struct ha_edits edits;
};

/* Applies the steps of the workloads with these bits; with a rule, only its step. */
static void apply(struct patcher *p, const char *rule, uint32_t workloads)
{
    struct ha_offers offers = {
        .all = p->all, .at = p->at, .service = p->at->lint.design->service[0].name};

    ha_offers_list(&offers, HA_OFFER(fixes) | (rule != NULL ? HA_OFFER(replicas) : 0));
    for (const struct ha_step *s = offers.first; s != NULL; s = s->next) {
        if (s->workload < p->row->n_workloads && (workloads >> s->workload & 1) != 0 &&
            (rule != NULL ? strcmp(s->rule, rule) == 0 : s->needs == NULL)) {
            struct ha_edits edits = p->edits;
            struct ha_waypoint *to =
                ha_waypoint_after(p->all, p->at, s->own_words, &edits);

            p->edits = to->variant.refusal == NULL ? edits : p->edits;
            p->at = to->variant.refusal == NULL ? to : p->at;
        }
    }
}

static void apply_changes(const struct ha_audit *a, struct patcher *p)
{
    for (uint32_t i = 0; i < ha_audit_n_first_fixes(a); i++) {
        const struct ha_audit_step *step = a->fix[i]->step;

        if (a->fix[i]->row == p->row && ha_change_is_patched(a, a->fix[i])) {
            apply(p, step->rule, 1U << step->is.workload);
            for (uint32_t k = 0; k < step->is.n_with; k++) {
                apply(p, ha_lint_rules[step->is.with[k].rule].id,
                      1U << step->is.with[k].workload);
            }
        }
    }
}

/* The own workloads of a row that no earlier row has had. */
static uint32_t new_workloads(const struct ha_audit_row *row, struct ha_intern *seen)
{
    uint32_t bits = 0;

    for (uint32_t w = 0; w < row->n_workloads; w++) {
        const uint32_t n = seen->n;

        if ((row->own >> w & 1) != 0 &&
            ha_intern_text(seen, row->workload[w].name) == n) {
            bits |= 1U << w;
        }
    }
    return bits;
}

static bool has_fix(const struct ha_audit *a, const struct ha_audit_row *row)
{
    bool has = false;

    for (uint32_t i = 0; i < ha_audit_n_first_fixes(a); i++) {
        has = has || (a->fix[i]->row == row && ha_change_is_patched(a, a->fix[i]));
    }
    return has;
}

/* The files have more objects than the slice, so keys may need their namespace. */
static const struct ha_lint *lint_of(struct ha_audit *a, const struct patcher *p)
{
    struct sim_arena *arena = &p->all->arena;
    struct ha_design *design = sim_arena_alloc(arena, sizeof(*design));
    struct ha_lint *lint = ha_edits_as_lint(p->edits, design, arena);

    *design = *p->at->files->lint.design;
    for (struct ha_lint_finding *f = lint->finding; f < lint->finding + lint->n; f++) {
        struct ha_workload *w = sim_arena_alloc(arena, sizeof(*w));

        /* A plain setting names no workload. */
        f->workload = f->rule == &ha_setting_rule ? (uint32_t)__builtin_ctz(p->row->own)
                                                  : f->workload;
        *w = *design->workload[f->workload];
        w->keys.root = ha_audit_setting(a, w->keys.root, w->object);
        design->workload[f->workload] = w;
        for (uint32_t i = 0; i < f->n_fixes; i++) {
            f->fix[i] = ha_audit_setting(a, f->fix[i], w->object);
        }
    }
    return lint;
}

struct ha_audit_patch ha_audit_patch_of(struct ha_audit *a)
{
    struct ha_audit_patch patch = {
        .lint = sim_arena_calloc(&a->arena, a->n_leading + 1, sizeof(void *)),
        .all = sim_arena_calloc(&a->arena, a->n_leading + 1, sizeof(*patch.all)),
        .request =
            sim_arena_calloc(&a->arena, a->n_leading + 1, sizeof(*patch.request)),
        .is_untried = !a->wishes.tries_steps || a->wishes.n_top == 0};
    struct ha_intern seen;

    ha_intern_init(&seen, &a->arena);
    for (uint32_t i = 0; i < a->n_leading; i++) {
        const struct ha_audit_row *row = a->ranked[i];
        const struct ha_variant variant = ha_variant_of(&row->request);
        struct patcher p = {.row = row, .all = &patch.all[patch.n]};

        if (patch.is_untried ? !has_manifests(a, row) || row->n_steps == 0
                             : !has_fix(a, row)) {
            continue;
        }
        *p.all =
            (struct ha_waypoints){.config = a->wishes.config, .is_unsimulated = true};
        sim_arena_init(&p.all->arena);
        p.at = ha_waypoint_of(p.all, &variant);

        const uint32_t own = new_workloads(row, &seen);

        for (int round = 0; round < N_ROUNDS && patch.is_untried; round++) {
            apply(&p, NULL, own);
        }
        if (!patch.is_untried) {
            apply_changes(a, &p);
        }
        patch.request[patch.n] = row->request;
        patch.lint[patch.n++] = lint_of(a, &p);
    }
    return patch;
}

void ha_audit_patch_release(struct ha_audit_patch *patch)
{
    for (uint32_t i = 0; i < patch->n; i++) {
        ha_waypoints_release(&patch->all[i]);
    }
}
