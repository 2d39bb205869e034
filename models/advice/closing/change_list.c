/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The changes are the recommended steps, the free fixes that come with them, and a
 * quota that they need. The switch to another design is given as the difference
 * between the two designs. One minor fix to several workloads is one change.
 * change_order.h has the rule that sorts them.
 */
#include "models/advice/closing/change_list.h"

#include <string.h>

#include "models/advice/closing/change_order.h"
#include "models/advice/closing/design_difference.h"
#include "models/advice/closing/listed_rows.h"
#include "models/advice/closing/row_titles.h"
#include "models/design/pods/raised_quota.h"
#include "models/lint/misplaced_volumes.h"
#include "models/readers/apps/app_hosts.h"
#include "sim/check.h"

/* Parts of the settings whose effect ha_shifts_between covers. */
#define STRUCTURAL                                                                     \
    "fromSample=|loadBalancer.kind=|keepNodes=|fencing=never|"                         \
    "eplicas=|nodes=|addNodes|members=|zones=|embedded.enabled=|deploy.enabled="

#define TEXT(...) sim_arena_printf(d->arena, __VA_ARGS__)

static bool is_in_headline(const struct ha_decision *d, const char *id)
{
    for (uint32_t i = 0; i < d->named.n; i++) {
        if (ha_step_has(d->named.step[i], id)) {
            return true;
        }
    }
    return false;
}

const char *ha_change_manifest(const struct ha_listed_change *c)
{
    return c->finding != NULL ? c->finding->manifest : NULL;
}

static struct ha_change_evidence evidence_of(const struct ha_decision *d,
                                             enum ha_change_role role,
                                             const struct ha_lint_finding *f)
{
    return ha_change_evidence_of(&d->row[d->start].finding.target->design,
                                 &d->row[d->chosen].finding.target->design, role, f);
}

static enum ha_change_rank rank_of(const struct ha_decision *d,
                                   const struct ha_lint_finding *f)
{
    return ha_rank_change(evidence_of(d, HA_MINOR_FIX, f));
}

static bool adds_hosts(const struct ha_design *from, const struct ha_design *to)
{
    return to->host.n_nodes > from->host.n_nodes ||
           to->host.n_zones > from->host.n_zones;
}

/* Can it share a line with the same fix to other workloads? */
static bool may_merge(const struct ha_listed_change *c)
{
    return c->step == NULL && !c->is_switch && ha_change_manifest(c) == NULL;
}

static void add(const struct ha_decision *d, struct ha_change_list *all,
                struct ha_listed_change own)
{
    for (struct ha_listed_change *c = all->change; c < all->change + all->n; c++) {
        if (may_merge(c) && may_merge(&own) &&
            c->is_in_headline == own.is_in_headline &&
            strcmp(c->pattern, own.pattern) == 0) {
            if (rank_of(d, own.finding) < rank_of(d, c->finding)) {
                c->finding = own.finding; /* It gives the whole change its rank. */
            }
            c->n_workloads++;
            c->workloads = c->n_workloads == 2
                               ? TEXT("%s and %s", c->workloads, own.workloads)
                               : TEXT("%u workloads", c->n_workloads);
            return;
        }
    }
    if (all->n < HA_MOST_FINDINGS) {
        all->change[all->n++] = own;
    }
}

/* Of the fixes that come with another design, only a load balancer has a price. */
static double price_of(const struct ha_step *step, const struct ha_lint_finding *f)
{
    if (step->design == NULL || f->rule != &ha_lint_rules[HA_LINT_fixed_address]) {
        return 0;
    }
    return step->to->variant.target->cost.outside -
           step->design->variant.target->cost.outside;
}

/* Adds the fixes that a step makes as minor changes, except those of the rule `own`. */
static void add_fixes(const struct ha_decision *d, struct ha_change_list *all,
                      const struct ha_step *step, const struct ha_lint_rule *own)
{
    for (uint32_t i = 0; i < step->edits.n; i++) {
        const struct ha_lint_finding *f = &step->edits.finding[i];
        const struct ha_waypoint *at =
            f->rule == own && step->from != NULL && step->design == NULL ? step->from
                                                                         : step->to;

        SIM_CHECK(at != NULL);
        const struct ha_lint *lint = &at->lint;
        const char *id = ha_step_id(d->arena, lint, f);

        if (f->rule != own && f->rule->cure != NULL && !ha_words_have(all->ids, id)) {
            add(d, all,
                (struct ha_listed_change){
                    .pattern = f->cure != NULL ? f->cure : f->rule->cure,
                    .workloads = lint->design->workload[f->workload]->title,
                    .n_workloads = 1,
                    .finding = f,
                    .is_in_headline = is_in_headline(d, id),
                    .adds_hosts = f->rule == &ha_lint_rules[HA_LINT_no_room],
                    .usd_month = price_of(step, f)});
        }
        ha_words_add(&all->ids, d->arena, id);
    }
}

/* A placement rule that needs further nodes or zones must come after them, but before
 * the new pods. So a switch that brings both is two changes. This adds the first one,
 * and returns the design after it. A control plane's own machines are its pods. */
static const struct ha_design *add_hosts(const struct ha_decision *d,
                                         struct ha_change_list *all,
                                         const struct ha_design *from,
                                         const struct ha_design *to)
{
    if (!all->waits_for_hosts || !adds_hosts(from, to) || to->host.is_dedicated) {
        return from;
    }
    struct ha_design *between = sim_arena_alloc(d->arena, sizeof(*between));

    *between = *from;
    between->host = to->host;

    const struct ha_design_shifts shifts = ha_shifts_between(d->arena, from, between);

    if (!shifts.has_any || !ha_shifts_between(d->arena, between, to).has_any) {
        return from;
    }
    add(d, all,
        (struct ha_listed_change){.action.shifts = shifts,
                                  .is_in_headline = true,
                                  .is_switch = true,
                                  .adds_hosts = true});
    return between;
}

static struct ha_action named_switch(const struct ha_decision *d)
{
    const struct ha_advice_row *row = &d->shown[d->chosen];

    if (row->origin == HA_ORIGIN_PROPOSED) {
        return (struct ha_action){.cure = d->design[d->choice.design].action};
    }
    return (struct ha_action){.article = ha_design_article(row, false),
                              .design = ha_design_words(d, row)};
}

/* Adds the switch to another design, if there is one. The action also names that design
 * if it may differ in more than ha_shifts_between covers, such as a lease.
 * Returns true if the designs differ in more than that name. */
static bool add_switch(const struct ha_decision *d, const struct ha_answer_row *first,
                       struct ha_change_list *all)
{
    /* The table may lack the design that the user has. */
    const bool lacks_current = !first->is_current && d->patch.lint != NULL;

    if (d->keeps || (d->today == d->start && !lacks_current)) {
        return false;
    }
    const struct ha_waypoint *next = d->design[d->choice.design].root;
    const struct ha_design *to = &next->variant.target->design;
    const struct ha_design *from =
        add_hosts(d, all,
                  lacks_current ? d->patch.lint->design
                                : &ha_source_row(d, first)->finding.target->design,
                  to);
    const struct ha_design_shifts shifts = ha_shifts_between(d->arena, from, to);
    struct ha_action action = named_switch(d);
    bool is_all = d->patch.n_design_settings > 0;

    for (uint32_t i = 0; i < d->patch.n_design_settings && i < d->patch.settings.n;
         i++) {
        is_all &= ha_has_any(d->patch.settings.word[i], STRUCTURAL);
    }
    if (shifts.has_any && (first->is_current || lacks_current)) {
        if (is_all) {
            action = (struct ha_action){.cure = NULL};
        }
        action.shifts = shifts;
    }
    add(d, all,
        (struct ha_listed_change){.action = action,
                                  .is_in_headline = true,
                                  .is_switch = true,
                                  .adds_hosts = adds_hosts(from, to)});
    return shifts.has_any;
}

/* A step that gains much, or changes more than settings, is a change of its own. If it
 * joins fixes that gain only together (small_steps.c), each of them is one. */
static void add_step(const struct ha_decision *d, struct ha_change_list *all,
                     const struct ha_step *step, enum ha_survives before)
{
    if (step->design != NULL || (step->state == HA_STEP_PRACTICE && step->is_setting)) {
        add_fixes(d, all, step, NULL);
        return;
    }
    const struct ha_lint_finding *f =
        step->finding != NULL ? ha_step_finding(step) : NULL;
    struct ha_listed_change own = {.pattern = "@",
                                   .workloads = step->name,
                                   .n_workloads = 1,
                                   .finding = f,
                                   .step = step,
                                   .before = before,
                                   .is_in_headline = is_in_headline(d, step->id)};
    struct ha_change_list parts = {.ids = all->ids};
    const struct ha_design *from = step->from != NULL ? step->from->lint.design : NULL;
    const bool has_designs = from != NULL && step->to != NULL;
    const bool changes_count = f != NULL && f->kind == HA_FIX_COUNT;

    if (has_designs) {
        own.adds_hosts = adds_hosts(from, &step->to->variant.target->design);
    }
    /* Further API servers may bring a store and an address with them, and further
     * machines a zone. */
    if (changes_count && has_designs &&
        (from->host.is_dedicated || from->workload[f->workload] == from->vcluster.cp)) {
        own.action.shifts = ha_shifts_between(d->arena, from, step->to->lint.design);
        own.pattern = own.action.shifts.has_any ? NULL : own.pattern;
    }
    /* Only the shifts say where the new machines go. */
    if (f == NULL && has_designs && from->host.is_dedicated) {
        const struct ha_design_shifts shifts =
            ha_shifts_between(d->arena, from, &step->to->variant.target->design);

        if (shifts.n_seats > 0) {
            own.action.shifts = shifts;
            own.pattern = NULL;
        }
    }
    if (f != NULL && step->workload_title == NULL) {
        add_fixes(d, &parts, step, NULL);
        all->ids = parts.ids;
    }
    for (uint32_t i = parts.n; i-- > 0;) {
        own.pattern = parts.change[i].pattern;
        own.workloads = parts.change[i].workloads;
        own.n_workloads = parts.change[i].n_workloads;
        own.finding = parts.change[i].finding;
        own.is_joined = parts.n > 1;
        add(d, all, own);
    }
    if (parts.n == 0) {
        add(d, all, own);
    }
    add_fixes(d, all, step, f != NULL ? f->rule : NULL);
}

static void add_steps(const struct ha_decision *d, const struct ha_closed_answer *a,
                      struct ha_change_list *all)
{
    enum ha_survives best = a->current->design.tolerates;

    for (uint32_t rank = 1; ha_path_ranked(&d->path, rank) != NULL; rank++) {
        for (const struct ha_step *step = d->path.first; step != NULL;
             step = step->next) {
            if (step->rank == rank) {
                add_step(d, all, step, best);
                best = step->survives > best ? step->survives : best;
            }
        }
    }
}

/* A manifest must keep a line of its own if the minor changes share one. */
static enum ha_change_role role_of(const struct ha_change_list *all,
                                   const struct ha_listed_change *c)
{
    if (c->is_switch) {
        return HA_DESIGN_SWITCH;
    }
    if (c->is_quota) {
        return HA_QUOTA_RAISE;
    }
    if (c->step != NULL || c->is_in_headline) {
        return HA_MAJOR_FIX;
    }
    return ha_change_manifest(c) != NULL && all->n > HA_MANY_CHANGES ? HA_MAJOR_FIX
                                                                     : HA_MINOR_FIX;
}

/* A change to several workloads is as urgent as it is for any of them. */
static enum ha_change_rank find_rank(const struct ha_decision *d,
                                     const struct ha_change_list *all,
                                     const struct ha_listed_change *c)
{
    struct ha_change_evidence e = evidence_of(d, role_of(all, c), c->finding);

    e.brings_hosts = c->adds_hosts && all->waits_for_hosts;

    enum ha_change_rank rank = ha_rank_change(e);

    for (uint32_t i = 0; c->step != NULL && !c->is_joined && i < c->step->n_parts;
         i++) {
        const enum ha_change_rank own = rank_of(d, c->step->part[i]->finding);

        if (own < rank) {
            rank = own;
        }
    }
    return rank;
}

static bool waits_for_hosts(const struct ha_decision *d,
                            const struct ha_closed_answer *a)
{
    struct ha_change_list all = {.n = 0};

    add_steps(d, a, &all);
    for (const struct ha_listed_change *c = all.change; c < all.change + all.n; c++) {
        if (find_rank(d, &all, c) == HA_PLACEMENT_ON_NEW_HOSTS) {
            return true;
        }
    }
    return false;
}

/* Sorts the changes by their ranks, and counts those that are not minor. */
static void sort_changes(const struct ha_decision *d, struct ha_change_list *all)
{
    const struct ha_change_list listed = *all;

    all->n = 0;
    for (enum ha_change_rank rank = 0; rank < HA_N_CHANGE_RANKS; rank++) {
        if (rank == HA_MINOR_CHANGE) {
            all->n_major = all->n;
        }
        for (const struct ha_listed_change *c = listed.change;
             c < listed.change + listed.n; c++) {
            if (find_rank(d, &listed, c) == rank) {
                all->change[all->n++] = *c;
            }
        }
    }
    SIM_CHECK(all->n == listed.n);
}

static bool sets_quota(const char *const *setting, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        if (ha_setting_below(setting[i], "policies.resourceQuota") != NULL) {
            return true;
        }
    }
    return false;
}

bool ha_quota_matters(const struct ha_decision *d)
{
    const struct ha_design_request *own = &d->row[d->chosen].finding.target->request;
    const uint32_t n_given = d->patch.files.n_sets;
    const char *raised[HA_QUOTA_USES];

    if (!d->setup.is_shared || ha_quota_raised(&d->row[d->today].finding.target->design,
                                               d->arena, raised) > 0) {
        return true;
    }
    return own->n_sets > n_given &&
           sets_quota(own->set + n_given, own->n_sets - n_given);
}

void ha_list_changes(const struct ha_decision *d, const struct ha_closed_answer *a,
                     struct ha_change_list *all)
{
    *all = (struct ha_change_list){.waits_for_hosts = waits_for_hosts(d, a)};
    if (sets_quota(d->patch.settings.word, d->patch.settings.n) &&
        ha_quota_matters(d)) {
        add(d, all,
            (struct ha_listed_change){"raise the ResourceQuota", .workloads = "",
                                      .is_quota = true});
    }
    all->has_difference = !a->question.is_new && add_switch(d, a->current, all);
    add_steps(d, a, all);
    sort_changes(d, all);
}
