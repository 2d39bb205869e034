/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The fixes of the setup, which all alternatives of a comparison share.
 *
 * They are a fixed list of lint rules: those with `setup` in rules.def. A design gets
 * them without a search, so no row has a fix that another one lacks by chance. Lint
 * writes the settings for each size. An accepted finding is not fixed, and neither is
 * one whose fix would blur the compared values (varied_settings.h).
 *
 * The path to the winner then takes exactly the fixes of its row. It measures them only
 * to say which of them matter.
 */
#include <string.h>

#include "models/advice/steps/path_internal.h"
#include "models/lint/fix_risks.h"
#include "models/lint/lint_pods.h"
#include "models/lint/seating.h"
#include "models/specs/old_labels.h"

/* ---- which fixes ---- */

/* Has the finding's workload a hard rule with this topologyKey, even a broken one? */
static bool has_rule(struct ha_waypoint *at, const struct ha_lint_finding *f,
                     const char *key)
{
    struct ha_lint *lint = &at->lint;
    struct ha_seating seating;

    ha_seating_open(&seating, lint->design);
    lint->seating = &seating;

    const struct ha_lint_pods pods =
        ha_lint_look_at(lint, lint->design->workload[f->workload]);
    const bool has = ha_lint_is_spread(&pods, key);

    lint->seating = NULL;
    ha_seating_release(&seating);
    return has;
}

/* Returns the topologyKey of the rule whose selector a finding corrects, or "". */
static const char *repaired_key(const struct ha_lint *lint,
                                const struct ha_lint_finding *f)
{
    const bool is_repair = f->rule == &ha_lint_rules[HA_LINT_no_selector] ||
                           f->rule == &ha_lint_rules[HA_LINT_wrong_selector];
    const char *end =
        is_repair && f->n_fixes > 0 ? strstr(f->fix[0], ".labelSelector") : NULL;

    if (end == NULL) {
        return "";
    }
    const char *path =
        HA_LINT_TEXT(lint, "%.*s.topologyKey", (int)(end - f->fix[0]), f->fix[0]);

    return ha_label_today(ha_yaml_text(ha_lint_written(lint, path), ""));
}

/* Does the step of a finding repair a rule with this topologyKey? A step fixes all
 * findings of one lint rule in a workload. */
static bool repairs(const struct ha_lint *lint, const struct ha_lint_finding *of,
                    const char *key)
{
    for (const struct ha_lint_finding *f = lint->finding; f < lint->finding + lint->n;
         f++) {
        if (f->rule == of->rule && f->workload == of->workload &&
            strcmp(repaired_key(lint, f), key) == 0) {
            return true;
        }
    }
    return false;
}

/* One of two zones always holds half of a quorum. A hard spread across them then
 * prevents no outage, and keeps a pod from restarting in the other zone. It remains
 * only if nothing else would keep the pods on separate nodes. */
static bool spreads_in_vain(struct ha_waypoint *at, const struct ha_lint_finding *f)
{
    const struct ha_design *design = at->lint.design;

    if (design->host.n_zones != 2 || ha_quorum_size(design) == 0) {
        return false;
    }
    const struct ha_lint *lint = &at->lint;
    const bool spreads_zones =
        f->rule == &ha_lint_rules[HA_LINT_shared_zone] ||
        (repairs(lint, f, HA_LINT_ZONE_LABEL) && has_rule(at, f, HA_LINT_ZONE_LABEL));

    if (!spreads_zones) {
        return false;
    }
    return ha_lint_has_fix(lint, HA_LINT_shared_node, f->workload) ||
           (has_rule(at, f, HA_LINT_NODE_LABEL) &&
            !repairs(lint, f, HA_LINT_NODE_LABEL));
}

/* A lease and CoreDNS matter only to a service of their own. */
static bool is_for_other_service(const struct ha_path *p, const struct ha_step *step)
{
    const char *own = step->finding->rule->service;

    if (strcmp(own, ha_lint_rules[HA_LINT_single_replica].service) != 0) {
        return strcmp(own, p->service) != 0;
    }
    return step->service != NULL;
}

/* The replicas of a control plane, and of the compared workload, are the user's choice.
 * Another single pod would hide what that choice does. */
static bool may_add_pods(const struct ha_path *p, const struct ha_waypoint *at,
                         const struct ha_step *step)
{
    const struct ha_design *design = at->lint.design;

    if (step->finding->rule == &ha_lint_rules[HA_LINT_single_dns]) {
        return true;
    }
    return p->wishes.doubles_pods && !design->has_control_plane &&
           step->finding->kind == HA_FIX_COUNT &&
           design->workload[step->workload] != ha_design_varied(design);
}

bool ha_is_setup_fix(const struct ha_path *p, struct ha_waypoint *at,
                     const struct ha_step *step)
{
    const struct ha_lint_finding *f = step->finding;

    if (f == NULL || f->rule->setup == NULL || step->own_words.n == 0 ||
        ha_step_is_locked(p, step) || is_for_other_service(p, step)) {
        return false;
    }
    /* Such a PDB may be meant to hold each drain until somebody has chosen a time. */
    if (ha_fix_exposes_needed_pods(&p->all->arena, at->lint.design, f)) {
        return false;
    }
    return step->is_setting ? !spreads_in_vain(at, f) : may_add_pods(p, at, step);
}

/* ---- a design in the setup ---- */

/* Does the fix come before the others, which may depend on it? */
static bool comes_first(const struct ha_step *fix)
{
    return !fix->is_setting ||
           fix->finding->rule == &ha_lint_rules[HA_LINT_temporary_data];
}

static void add_fix(struct ha_path *p, struct ha_step *all, const struct ha_step *fix)
{
    struct ha_edits edits = all->edits;
    struct ha_waypoint *to = ha_waypoint_after(p->all, all->to, fix->own_words, &edits);

    if (to != all->to && to->variant.refusal == NULL) {
        ha_words_add(&all->words, &p->all->arena, fix->own_words.word[0]);
        ha_step_add_ids(p, all, fix);
        all->edits = edits;
        all->to = to;
    }
}

/* Returns one step that gives a design its volumes and its second replicas. */
static struct ha_step add_first(const struct ha_path *path, struct ha_waypoint *design)
{
    struct ha_path p = *path;
    struct ha_step all = {.to = design};

    p.wishes.keeps_setup = true;
    for (const struct ha_step *fix = ha_path_offered(&p, design, HA_OFFER(fixes));
         fix != NULL && !p.wishes.is_untried; fix = fix->next) {
        if (comes_first(fix)) {
            add_fix(&p, &all, fix);
        }
    }
    return all;
}

struct ha_step ha_path_setup(struct ha_path *p, struct ha_waypoint *design)
{
    struct ha_step all = add_first(p, design);
    struct ha_step free;

    if (p->wishes.is_untried) {
        return all;
    }
    if (p->wishes.keeps_setup) {
        ha_step_add_settings(p, &all);
        return all;
    }
    (void)ha_path_fixed(p, all.to, &free);
    all.to = ha_waypoint_after(p->all, all.to, free.words, &all.edits);
    return all;
}

bool ha_setup_tolerates(struct ha_path *p, struct ha_waypoint *design,
                        struct ha_tolerance needed)
{
    if (needed.loss == HA_SURVIVES_NONE) {
        return true;
    }
    if (p->wishes.keeps_setup) {
        return ha_waypoint_suffices(p->all, ha_path_setup(p, design).to, needed);
    }
    return ha_path_can_tolerate(p, add_first(p, design).to, needed);
}

/* ---- the path to the winner ---- */

/* A fix with a price is a step of its own, whatever it gains. Returns true if one has
 * been taken. */
static bool take_paid(struct ha_path *p)
{
    ha_path_list(p, HA_OFFER(fixes));
    for (struct ha_step *step = p->open; step != NULL; step = step->next) {
        if (step->state == HA_STEP_UNTRIED && ha_step_apply(p, step) &&
            !ha_step_is_free(step)) {
            ha_step_try(p, step, true);
            step->is_key =
                ha_waypoint_tolerates_more(p->all, ha_path_setup(p, step->to).to,
                                           ha_path_key_fixes(p, p->here).to);
            ha_path_take(p, step);
            return true;
        }
    }
    return false;
}

/* One fix may call for another, as a spread constraint calls for matchLabelKeys. */
static void take_rest(struct ha_path *p)
{
    const struct ha_waypoint *before = NULL;

    while (before != p->here && !ha_path_is_over(p)) {
        before = p->here;
        ha_path_list(p, HA_OFFER(fixes));
        for (struct ha_step *step = p->open; step != NULL; step = step->next) {
            (void)ha_step_apply(p, step);
        }
        ha_path_take_small(p);
    }
}

/* Could this step, which is outside the setup, meet a requirement that the winner
 * misses, or let it tolerate a node failure or a zone outage? */
static bool may_be_option(struct ha_path *p, const struct ha_step *step)
{
    const struct ha_lint_finding *f = step->finding;

    if (step->service != NULL || p->wishes.is_one_block || p->wishes.ignores_losses) {
        return false;
    }
    if (p->lacks_loss) {
        return !step->is_setting || f->rule->loss != HA_LOSS_OF_NOTHING;
    }
    return !step->is_setting && (f == NULL || f->rule->is_fatal) &&
           ha_waypoint_assures(p->all, p->here) < HA_SURVIVES_ZONE;
}

static void try_option(struct ha_path *p, struct ha_step *step)
{
    ha_step_try(p, step, true);
    if (step->state != HA_STEP_UNTRIED || !step->saved_s.is_known ||
        ha_step_harms(p, step, false)) {
        return;
    }
    step->state = step->needs != NULL ? HA_STEP_LEFT : HA_STEP_UNNEEDED;
    step->why_not =
        step->needs != NULL
            ? sim_arena_printf(&p->all->arena, "it needs %s, at an unknown price",
                               step->needs)
            : "the comparison chooses among its own values";
}

/* A larger size is an option only if no compared one meets --survive. */
static void list_others(struct ha_path *p)
{
    const unsigned offers = p->wishes.offers;

    p->given = NULL;
    p->open = NULL;
    p->lacks_loss = p->wishes.survive.loss > HA_SURVIVES_NONE &&
                    !ha_waypoint_suffices(p->all, p->here, p->wishes.survive);
    if (offers != 0) {
        p->wishes.offers = p->lacks_loss ? HA_OFFER_ALL : offers & ~HA_OFFER(replicas);
    }
    p->wishes.keeps_setup = false;
    ha_path_list(p, p->wishes.is_one_block ? HA_OFFER(fixes) : HA_OFFER_ALL);
    p->wishes.keeps_setup = true;
    for (struct ha_step *step = p->open; step != NULL; step = step->next) {
        if (step->own_words.n == 0) {
            (void)ha_step_apply(p, step);
        } else if (!ha_path_is_over(p) && may_be_option(p, step)) {
            try_option(p, step);
        }
    }
}

void ha_path_follow(struct ha_path *p)
{
    while (!ha_path_is_over(p) && take_paid(p)) {
    }
    ha_path_take_free(p);
    if (!ha_path_is_over(p)) {
        ha_path_put_in_order(p);
    }
    take_rest(p);
    list_others(p);
    ha_path_close(p);
}
