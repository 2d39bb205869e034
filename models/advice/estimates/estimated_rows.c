/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Builds the rows of the estimates: each design as configured, and with its fixes. */
#include <math.h>
#include <string.h>

#include "models/text/estimate_text.h"
#include "models/advice/estimates/estimates_internal.h"
#include "models/analysis/fitted_totals.h"
#include "models/design/host.h"
#include "models/lint/lint_nodes.h"

static const struct {
    const char *name, *title;
} patterns[] = {{"one", "one region"},
                {"cold", "a cold second region"},
                {"pilot", "a pilot-light region"},
                {"standby", "a standby region"},
                {"active", "two active regions"}};

static bool has_pattern(const struct ha_estimates *e, const char *name)
{
    for (const struct ha_advice_row *row = e->row; row < e->row + e->n; row++) {
        const struct ha_regions *regions = row->finding.target->regions;

        if (regions != NULL && regions->n <= 2 && regions->pattern != NULL &&
            strcmp(regions->pattern, name) == 0) {
            return true;
        }
    }
    return false;
}

static const char *title_of(const struct ha_estimates *e, const struct ha_candidate *d)
{
    for (size_t i = 0; i < sizeof(patterns) / sizeof(*patterns); i++) {
        if (strcmp(d->name, patterns[i].name) == 0 && has_pattern(e, d->name)) {
            return patterns[i].title;
        }
    }
    return d->title != NULL ? d->title : d->name;
}

/* Copies of a variant share its results. */
static bool is_same_run(const struct ha_variant *a, const struct ha_variant *b)
{
    return a->answer.result.service == b->answer.result.service;
}

static struct ha_advice_row *add(struct ha_estimates *e, const struct ha_candidate *d,
                                 struct ha_waypoint *w, const struct ha_variant *answer)
{
    const struct ha_finding f = {w->variant.target, &answer->answer.result,
                                 answer->focus};
    const struct sim_service_result *s = ha_focus(&f);
    const struct ha_design *design = &f.target->design;
    const struct ha_store *store = f.target->has_design && !design->host.is_dedicated
                                       ? design->vcluster.store
                                       : NULL;
    const struct ha_path_wishes *wishes = &e->wishes.path;
    struct ha_advice_row *row = &e->row[e->n];

    *row = (struct ha_advice_row){
        .name = d->name,
        .design = d->name,
        .written = e->n++,
        .waypoint = w,
        .years = answer->years,
        .finding = f,
        .run = answer,
        .is_replaced = d->is_replaced,
        .downtime_s = ha_downtime_s(f.result, s->unavailability),
        .met_share = s->slo_met_share,
        .is_borderline = ha_slo_is_borderline(&e->slo, s),
        .licensed =
            store != NULL && ha_store_needs_license(store) ? store->title : NULL,
        .is_added = d->is_added,
        .is_proposed = d->action != NULL,
        .is_sole = e->n_compared == 1 && d->action == NULL && !e->is_search &&
                   d->written.request.replicas == 0,
        .is_unreliable =
            s->is_flagged && s->unavailability.value > 0 && !(w->twin->fitted_s > 0),
        .is_unreachable = ha_lint_unreachable(&w->lint) != NULL,
        .is_only_spot = ha_lint_is_only_spot(&w->lint),
        .is_too_dear = d->is_too_dear,
        .is_unasked = d->is_unasked,
        .lacks_recovery = !ha_recovery_meets(&f.target->recovery, &wishes->objectives)};

    struct ha_case c = ha_waypoint_case(w);

    if (e->slo.is_asked) {
        c.own.slo = d->policy != NULL &&
                            (answer == d->fixed || is_same_run(answer, &d->written))
                        ? ha_answer_judge(&answer->answer, f.focus, &e->slo, d->policy)
                        : ha_slo_judge_service(&e->slo, s);
    }
    c.cautious.slo = ha_cautious_verdict(e, w, d->policy);

    const struct ha_judgement j = ha_judge_design(e->arena, &e->demand, &c);

    row->judgement = j;
    row->verdict = e->slo.is_asked ? j.slo : HA_SLO_OPEN;
    row->lacks_loss = !j.suffices;
    row->is_decided_by_guess = j.slo == HA_SLO_OPEN && j.slo_reason != HA_REASON_NOISE;
    row->is_borderline &= !row->is_unreachable && !row->is_decided_by_guess;
    return row;
}

static void add_rules(struct ha_estimates *e, struct ha_words *rules,
                      struct ha_edits edits)
{
    for (const struct ha_lint_finding *f = edits.finding; f < edits.finding + edits.n;
         f++) {
        bool is_new = f->rule != &ha_setting_rule;

        for (uint32_t i = 0; i < rules->n; i++) {
            is_new = is_new && rules->word[i] != f->rule->id;
        }
        if (is_new) {
            ha_words_add(rules, e->arena, f->rule->id);
        }
    }
}

static void *copy_of(struct ha_estimates *e, const void *from, size_t bytes)
{
    return bytes > 0 ? memcpy(sim_arena_alloc(e->arena, bytes), from, bytes) : NULL;
}

/* A row whose downtime comes from steps gets a copy of its result, so that its causes
 * add up to that downtime. */
static void set_downtime(struct ha_estimates *e, struct ha_advice_row *row,
                         struct sim_estimate downtime_s)
{
    const struct sim_result *own = row->finding.result;
    const bool is_moved =
        downtime_s.is_known && downtime_s.value != row->downtime_s.value;

    row->downtime_s = downtime_s;
    if (!is_moved) {
        return;
    }
    struct sim_result *copy = copy_of(e, own, sizeof(*own));

    copy->service = copy_of(e, own->service, own->n_services * sizeof(*own->service));

    struct sim_service_result *s = &copy->service[row->finding.focus];

    s->cause = copy_of(e, s->cause, s->n_causes * sizeof(*s->cause));
    ha_service_move(s, ha_scaled(downtime_s, 1 / own->year_s), HA_MOVE_BY_STEPS);
    row->finding.result = copy;
}

static void add_design(struct ha_estimates *e, struct ha_candidate *d, bool is_chosen)
{
    const uint32_t first = e->n;
    const bool has_written = d->written.answer.n_looks > 0;
    struct ha_advice_row *row = has_written ? add(e, d, d->root, &d->written) : NULL;

    if (row == NULL || d->best != d->root) {
        row = add(e, d, d->best, d->answer);
        row->written = first;
        row->is_fixed = d->best != d->root;
        row->name =
            row->is_fixed ? sim_arena_printf(e->arena, "%s, fixed", d->name) : d->name;
        add_rules(e, &row->fixes, d->fixes.edits);
    }
    for (const struct ha_step *step = e->path.first; is_chosen && step != NULL;
         step = step->next) {
        if (ha_step_is_advised(step)) {
            add_rules(e, &row->fixes, step->edits);
        }
    }
    /* A quick advice has not simulated the periods of a design that is much better. */
    if (e->wishes.is_quick && !e->slo.is_asked && is_same_run(d->answer, &d->written) &&
        d->downtime_s.value < (1 - HA_SMALL_FRAC) * row->downtime_s.value) {
        row->met_share = (struct sim_estimate){.is_known = false};
    }
    if (row->is_fixed || row->is_proposed ||
        (is_chosen && !(row->waypoint->twin->fitted_s > 0))) {
        set_downtime(e, row, d->downtime_s);
    }
    d->row = e->n - 1;
}

/* Designs on different hosts also differ in the price of their nodes. */
static void fill_prices(struct ha_estimates *e)
{
    const struct ha_cost *start = &e->row[e->start].finding.target->cost;
    double least_host = HUGE_VAL;

    e->has_prices = true;
    e->prices_hosts = false;
    for (uint32_t i = 0; i < e->n; i++) {
        const struct ha_target *target = e->row[i].finding.target;

        e->has_prices = e->has_prices && target->cost.is_known;
        e->prices_hosts |= e->n_designs > 1 && !start->owns_host &&
                           target->regions != NULL && target->regions->n > 1;
        least_host = fmin(least_host, target->cost.host);
    }
    for (uint32_t i = 0; e->has_prices && i < e->n; i++) {
        e->row[i].usd_month =
            ha_cost_among(&e->row[i].finding.target->cost, least_host) +
            (e->prices_hosts ? least_host - start->pods : 0);
    }
}

uint32_t ha_quorum_size(const struct ha_design *design)
{
    uint32_t size = 0;

    for (uint32_t i = 0; i < design->n_workloads; i++) {
        const struct ha_workload *w = design->workload[i];

        if (ha_workload_votes(design, w) && w->replicas >= 3) {
            size = 3 + ha_extra_members(design);
        } else if (ha_workload_votes(design, w) && w == ha_design_varied(design)) {
            return 0;
        }
    }
    return size;
}

bool ha_adds_site(const struct ha_design *from, const struct ha_design *to)
{
    return to->host.n_zones > from->host.n_zones &&
           !ha_host_provider(to)->has_cloud_controller;
}

bool ha_adds_unpriced_site(const struct ha_advice_row *from,
                           const struct ha_advice_row *to)
{
    const struct ha_target *before = from->finding.target;
    const struct ha_target *after = to->finding.target;

    return ha_adds_site(&before->design, &after->design) &&
           after->cost.sites <= before->cost.sites;
}

enum sim_verdict ha_verdict_of(struct sim_estimate more)
{
    if (more.low > 0) {
        return SIM_VERDICT_WORSE;
    }
    return more.high < 0 ? SIM_VERDICT_BETTER : SIM_VERDICT_NONE_SHOWN;
}

void ha_estimates_list_rows(struct ha_estimates *e, uint32_t chosen)
{
    e->row = sim_arena_calloc(e->arena, 2 * (size_t)e->n_designs, sizeof(*e->row));
    e->n = 0;
    for (uint32_t i = 0; i < e->n_designs; i++) {
        e->start = i == e->start_design ? e->n : e->start;
        add_design(e, &e->design[i], i == chosen);
    }
    fill_prices(e);
    for (const struct ha_candidate *d = e->design; d < e->design + e->n_designs; d++) {
        e->row[d->row].title = e->row[e->row[d->row].written].title = title_of(e, d);
    }
}
