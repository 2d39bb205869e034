/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A design often lacks several things at once: a third zone is of no use without a
 * spread rule, and five members are of none on three nodes. No single step shows a gain
 * then. So this file counts what is lacking, and lets the drills judge the whole.
 *
 * 1. On ample nodes, the design takes each step that the failures call for: zones, a
 *    cure for an outside system, and more pods where too few would be left.
 * 2. It gets the fewest nodes on which it passes the drills with its fixes
 *    (completion_nodes.c).
 *
 * The counting only proposes. A wrong count costs a candidate, and cannot give a pass.
 */
#include "models/advice/estimates/completion.h"

#include <math.h>

#include "models/advice/estimates/completion_nodes.h"
#include "models/design/outside/outside.h"
#include "models/design/outside/sites.h"
#include "models/design/services/service_needs.h"
#include "models/design/services/guess_words.h"
#include "models/design/services/reading_words.h"
#include "models/drills/outside_losses.h"
#include "models/readers/build/control_plane_balancer.h"
#include "sim/check.h"

#define MOST_STEPS (2 * HA_MOST_WORKLOADS)

#define ARENA (&c->path->all->arena)

struct ha_variant ha_variant_without(struct sim_arena *arena,
                                     const struct ha_variant *variant,
                                     struct ha_words left)
{
    struct ha_variant rest = ha_variant_of(&variant->request);
    const char *const *set;
    const uint32_t n = ha_variant_settings(variant, &set);

    rest.request.n_sets = rest.n_given = variant->n_given;
    for (uint32_t i = 0; i < n; i++) {
        struct ha_words later = left;

        for (uint32_t k = i + 1; k < n; k++) {
            ha_words_add(&later, arena, set[k]);
        }
        if (!ha_words_set(later, set[i])) {
            ha_request_add(&rest.request, arena, set[i]);
        }
    }
    return rest;
}

/* ---- zones, members and outside systems ---- */

/* Would the failures leave too few pods of a workload, however they are spread? */
static bool is_too_small(const struct ha_completion *c, const struct ha_design *design,
                         const struct ha_workload *w)
{
    const uint32_t n_voters = ha_workload_voters(design, w);
    const uint32_t n_pods = n_voters > 0 ? n_voters : w->replicas;
    const uint32_t n_needed =
        n_voters > 0 ? n_voters / 2 + 1 : ha_program_needs(ha_main_program(design, w));
    const bool needs_spare = c->has_spare_replica && w == design->vcluster.cp;
    uint32_t n_lost = c->needed.has_drain || needs_spare ? 2 : 1;

    if (c->needed.loss == HA_SURVIVES_ZONE) {
        n_lost = (uint32_t)fmax(
            n_lost, ceil(n_pods / fmax(design->host.n_zones, HA_QUORUM_ZONES)));
    }
    return n_pods < n_needed + n_lost;
}

/* The outside system that the failures take down, and that more zones would not
 * save. */
static const struct ha_extra *outside_fault(const struct ha_completion *c,
                                            const struct ha_waypoint *w)
{
    const struct ha_extra *system =
        ha_outside_limit(w->variant.target, w->lint.judged,
                         c->needed.has_drain ? HA_LOSE_NODE_IN_DRAIN : HA_LOSE_NODE);

    if (system == NULL && c->needed.loss == HA_SURVIVES_ZONE &&
        w->lint.design->host.n_zones >= HA_QUORUM_ZONES) {
        return ha_outside_limit(w->variant.target, w->lint.judged, HA_LOSE_ZONES);
    }
    return system;
}

static bool adds_pods(const struct ha_step *step)
{
    return step->finding == NULL || step->finding->kind == HA_FIX_COUNT;
}

static bool gives_zones(const struct ha_step *step)
{
    return step != NULL && step->finding != NULL &&
           step->finding->rule == &ha_lint_rules[HA_LINT_quorum_zone];
}

static void note_rule(struct ha_completion *c, const char *rule)
{
    c->rule = c->rule != NULL ? c->rule : rule;
}

/* Returns a step that is no free fix, and without which the design must fail; or
 * NULL. */
static const struct ha_step *find_lacking(struct ha_completion *c,
                                          struct ha_waypoint *w)
{
    const struct ha_design *design = w->lint.design;
    struct ha_offers offers = {
        .all = c->path->all, .at = w, .service = c->path->service};

    ha_offers_list(&offers, HA_OFFER(fixes) | HA_OFFER(replicas));
    for (const struct ha_step *s = offers.first; s != NULL; s = s->next) {
        const bool is_fatal = s->finding != NULL && s->finding->rule->is_fatal &&
                              (int)s->finding->rule->loss <= (int)c->needed.loss;

        if (!s->is_setting && s->own_words.n > 0 && s->service == NULL &&
            (is_fatal || (adds_pods(s) &&
                          is_too_small(c, design, design->workload[s->workload])))) {
            return s;
        }
    }
    return NULL;
}

/* Applies a setting that no patch can make. Returns NULL if the user varies it. */
static struct ha_waypoint *set_by_hand(struct ha_completion *c, struct ha_waypoint *w,
                                       const char *setting)
{
    if (ha_words_set(c->varied, setting)) {
        return NULL;
    }
    ha_words_add(&c->by_hand, ARENA, setting);
    return ha_waypoint_after(c->path->all, w, (struct ha_words){1, &setting}, NULL);
}

/* Returns the finding that a required failure domain has too few members for a quorum,
 * or NULL. */
static const struct ha_lint_finding *find_small_domain(const struct ha_completion *c,
                                                       const struct ha_lint *lint)
{
    const struct ha_domain_names *required = &c->needed.domains;

    for (uint32_t i = 0; i < lint->n; i++) {
        const struct ha_lint_finding *f = &lint->finding[i];
        const bool adds_members = f->domain != NULL && f->kind == HA_FIX_HOST;

        if (adds_members && f->ignored == NULL &&
            ha_domain_names_find(required, f->domain) < required->n) {
            return f;
        }
    }
    return NULL;
}

static struct ha_waypoint *add_members(struct ha_completion *c, struct ha_waypoint *w)
{
    const struct ha_lint_finding *f = find_small_domain(c, &w->lint);

    if (f == NULL) {
        return w;
    }
    note_rule(c, f->rule->id);
    ha_words_add(&c->members, ARENA, f->needs);
    return set_by_hand(c, w, f->fix[0]);
}

/* Another zone is of no use to a single pod, unless it is going to get replicas. */
static bool lacks_zones(const struct ha_completion *c, const struct ha_design *design,
                        uint32_t n_zones)
{
    const uint32_t n_pods = ha_design_varied(design)->replicas;

    if (design->host.n_zones >= n_zones) {
        return false;
    }
    return c->needed.loss == HA_SURVIVES_ZONE ||
           n_pods >= (design->host.is_dedicated ? n_zones : 2);
}

/* Returns NULL if nines knows no cure. Only a virtual IP replaces an outside system
 * without being one. */
static struct ha_waypoint *cure_outside(struct ha_completion *c, struct ha_waypoint *w,
                                        const struct ha_extra *system)
{
    const char *setting = system->layout.setting;

    note_rule(c, "outside");
    w = setting != NULL ? set_by_hand(c, w, setting) : NULL;
    if (w != NULL && w->variant.refusal == NULL) {
        const struct ha_extra *cured = ha_outside_named(w->lint.design, system->name);

        c->outside = cured != NULL ? cured->layout.words : "a virtual IP";
    }
    return w;
}

/* Returns the design after the next thing that it lacks: `w` if it lacks nothing, and
 * NULL if it may not have that. */
static struct ha_waypoint *grow(struct ha_completion *c, struct ha_waypoint *w)
{
    const struct ha_design *design = w->lint.design;
    const bool has_need = c->needed.loss > HA_SURVIVES_NONE;
    const struct ha_extra *system = has_need ? outside_fault(c, w) : NULL;
    const struct ha_step *step = has_need ? find_lacking(c, w) : NULL;
    const uint32_t n_zones = gives_zones(step) ? HA_QUORUM_ZONES : c->least_zones;

    if (lacks_zones(c, design, n_zones)) {
        note_rule(c, gives_zones(step) ? step->rule : "zones");
        c->changes_zones = true;
        return set_by_hand(c, w, ha_zones_setting(ARENA, design, n_zones));
    }
    if (has_need && ha_has_doubt_about(design, "loadBalancer.") &&
        ha_vip_spans_cloud(design)) {
        note_rule(c, "outside");
        c->outside = "a managed load balancer";
        w = set_by_hand(c, w, "loadBalancer.kind=cloud");
        return w != NULL &&
                       ha_yaml_at(design->keys.document, "loadBalancer.vip") != NULL
                   ? set_by_hand(c, w, "loadBalancer.vip=null")
                   : w;
    }
    if (system != NULL) {
        return cure_outside(c, w, system);
    }
    if (step == NULL) {
        return add_members(c, w);
    }
    if (ha_step_blurs(step, c->varied) || (adds_pods(step) && c->keeps_size)) {
        return NULL;
    }
    note_rule(c, step->rule);
    for (uint32_t i = 0; !adds_pods(step) && i < step->finding->n_fixes; i++) {
        ha_words_add(&c->by_hand, ARENA, step->finding->fix[i]);
    }
    if (gives_zones(step)) {
        c->changes_zones = true;
    } else if (!adds_pods(step)) {
        c->manual = step->name;
    }
    return ha_waypoint_after(c->path->all, w, step->own_words, NULL);
}

/* ---- the whole ---- */

static bool try_completion(struct ha_completion *c)
{
    const struct ha_target *own =
        c->seed.target != NULL ? c->seed.target : c->path->start->variant.target;
    const struct ha_workers today = own->design.host.workers;
    const char *ample = ha_nodes_setting(c, (uint32_t)fmax(today.most, HA_AMPLE_NODES));
    const bool may_add_nodes = !own->design.host.is_dedicated && today.n > 0 &&
                               !ha_words_set(c->varied, ample);
    struct ha_variant variant = ha_variant_of(&c->seed.request);

    SIM_CHECK(c->needed.loss <= HA_SURVIVES_ZONE);
    if (may_add_nodes) {
        ha_request_add(&variant.request, ARENA, ample);
    }
    struct ha_waypoint *w = ha_waypoint_of(c->path->all, &variant);
    const struct ha_waypoint *last = NULL;

    c->before = w->lint.design;
    for (int i = 0; w != last; i++) {
        if (w == NULL || w->variant.refusal != NULL || i == MOST_STEPS) {
            return false;
        }
        last = w;
        w = grow(c, w);
    }
    variant.request = w->variant.request;
    variant.n_given = c->seed.n_given;
    variant =
        ha_variant_without(ARENA, &variant, (struct ha_words){may_add_nodes, &ample});
    if (c->needed.loss == HA_SURVIVES_ZONE &&
        ha_outside_limit(w->variant.target, w->lint.judged, HA_LOSE_ZONES) != NULL) {
        return false;
    }
    if (!may_add_nodes) {
        return ha_completion_is_enough(c, variant, 0);
    }
    return ha_complete_nodes(c, variant, &own->design.host,
                             w->lint.design->host.workers.n_zones);
}

/* Can a silent etcd member restart the only replica that a failure leaves
 * (silent_member.c)? Only the drills tell whether that takes the API down. */
static bool may_lose_survivor(const struct ha_design *design)
{
    return design->has_control_plane && design->vcluster.store->has_pods &&
           design->vcluster.cp->replicas < 3;
}

/* In today's zones, a further replica is an ordinary step. */
bool ha_complete(struct ha_completion *c)
{
    const struct ha_completion input = *c;

    if (try_completion(c)) {
        return true;
    }
    if (!c->changes_zones || !may_lose_survivor(c->before)) {
        return false;
    }
    *c = input;
    c->has_spare_replica = true;
    return try_completion(c);
}
