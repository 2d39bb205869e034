/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The rows of an advice: each design as written, and with its fixes. */
#include <math.h>
#include <string.h>

#include "models/text/estimate_text.h"
#include "models/advice/advice_internal.h"
#include "models/advice/verdict.h"
#include "models/analysis/fitted_totals.h"
#include "models/lint/lint_nodes.h"

#define ROUNDING 1e-9 /* of a downtime: what a subtraction leaves of nothing */

static const struct {
    const char *name, *title;
} patterns[] = {{"one", "one region"},
                {"cold", "a cold second region"},
                {"pilot", "a pilot-light region"},
                {"standby", "a standby region"},
                {"active", "two active regions"}};

static bool has_pattern(const struct ha_advice *a, const char *name)
{
    for (const struct ha_advice_row *row = a->row; row < a->row + a->n; row++) {
        const struct ha_regions *regions = row->finding.target->regions;

        if (regions != NULL && regions->n <= 2 && regions->pattern != NULL &&
            strcmp(regions->pattern, name) == 0) {
            return true;
        }
    }
    return false;
}

static const char *title_of(const struct ha_advice *a, const struct ha_advice_design *d)
{
    for (size_t i = 0; i < sizeof(patterns) / sizeof(*patterns); i++) {
        if (strcmp(d->name, patterns[i].name) == 0 && has_pattern(a, d->name)) {
            return patterns[i].title;
        }
    }
    return d->title != NULL ? d->title : d->name;
}

const char *ha_advice_title(const struct ha_advice *a, struct sim_arena *arena,
                            const char *name)
{
    for (const struct ha_advice_row *row = a->row; row < a->row + a->n; row++) {
        if (strcmp(name, row->design) == 0) {
            return row->title;
        }
        if (strcmp(name, row->name) == 0) {
            return sim_arena_printf(arena, "%s + fixes", row->title);
        }
    }
    return name;
}

const char *ha_advice_verdict(const struct ha_advice_row *row)
{
    return row->is_borderline ? "borderline" : ha_verdict_word(row->verdict);
}

struct ha_text ha_advice_time(const struct ha_advice *a, double downtime_s)
{
    const struct sim_estimate start = a->path.start_s;

    return ha_duration(start.value > 0 && downtime_s > ROUNDING * start.value
                           ? ha_scaled(start, downtime_s / start.value)
                           : a->row[a->chosen].downtime_s);
}

bool ha_advice_is_same(const struct ha_advice *a, const struct ha_advice_row *row)
{
    const struct ha_advice_row *chosen = &a->row[a->chosen];
    const struct sim_estimate more_s =
        ha_downtime_s(row->finding.result, row->against.difference);

    return row != chosen && more_s.is_known &&
           row->against.verdict == SIM_VERDICT_NONE_SHOWN &&
           fmax(more_s.high, -more_s.low) < HA_WORTH_FRAC * chosen->downtime_s.value;
}

bool ha_advice_recommends(const struct ha_advice *a)
{
    return a->aside.assumption == NULL && a->aside.question == NULL;
}

static struct ha_advice_row *add(struct ha_advice *a, const struct ha_advice_design *d,
                                 struct ha_waypoint *w, const struct ha_variant *answer)
{
    const struct ha_finding f = {w->variant.target, &answer->answer.result,
                                 answer->focus};
    const struct sim_service_result *s = ha_focus(&f);
    const struct ha_design *design = &f.target->design;
    const struct ha_store *store = f.target->has_design && !design->host.is_dedicated
                                       ? design->vcluster.store
                                       : NULL;
    const struct ha_path_wishes *wishes = &a->wishes.path;
    struct ha_advice_row *row = &a->row[a->n];

    *row = (struct ha_advice_row){
        .name = d->name,
        .design = d->name,
        .written = a->n++,
        .waypoint = w,
        .years = answer->years,
        .finding = f,
        .downtime_s = ha_downtime_s(f.result, s->unavailability),
        .met_share = s->slo_met_share,
        .cautious_slo = HA_SLO_OPEN,
        .is_borderline = ha_slo_is_borderline(&a->slo, s),
        .licensed =
            store != NULL && ha_store_needs_license(store) ? store->title : NULL,
        .is_added = d->is_added,
        .is_proposed = d->action != NULL,
        .is_sole = a->n_compared == 1 && d->action == NULL && !a->is_search &&
                   d->written.request.replicas == 0,
        .is_unreliable =
            s->is_flagged && s->unavailability.value > 0 && !(w->twin->fitted_s > 0),
        .is_unreachable = ha_lint_unreachable(&w->lint) != NULL,
        .is_only_spot = ha_lint_is_only_spot(&w->lint),
        .is_too_dear = d->is_too_dear,
        .lacks_recovery = !ha_recovery_meets(&f.target->recovery, &wishes->objectives)};
    if (a->slo.is_asked) {
        row->own_slo =
            d->policy != NULL && (answer == d->fixed || answer == &d->written)
                ? ha_answer_judge(&answer->answer, f.focus, &a->slo, d->policy)
                : ha_slo_judge_service(&a->slo, s);
    }
    ha_advice_add_other_reading(a, row, d->policy);

    const struct ha_requirements demand = ha_advice_demand(a);
    const struct ha_judgement j = ha_judge_row(&demand, row);

    row->verdict = a->slo.is_asked ? j.slo : HA_SLO_OPEN;
    row->lacks_loss = !j.suffices;
    row->is_decided_by_guess = j.slo == HA_SLO_OPEN && j.slo_reason != HA_REASON_NOISE;
    row->is_borderline &= !row->is_unreachable && !row->is_decided_by_guess;
    return row;
}

static void add_rules(struct ha_advice *a, struct ha_words *rules,
                      struct ha_edits edits)
{
    for (const struct ha_lint_finding *f = edits.finding; f < edits.finding + edits.n;
         f++) {
        bool is_new = f->rule != &ha_setting_rule;

        for (uint32_t i = 0; i < rules->n; i++) {
            is_new = is_new && rules->word[i] != f->rule->id;
        }
        if (is_new) {
            ha_words_add(rules, &a->arena, f->rule->id);
        }
    }
}

static void *copy_of(struct ha_advice *a, const void *from, size_t bytes)
{
    return bytes > 0 ? memcpy(sim_arena_alloc(&a->arena, bytes), from, bytes) : NULL;
}

/* A row whose downtime comes from steps gets a copy of its result, so that its causes
 * add up to that downtime. */
static void set_downtime(struct ha_advice *a, struct ha_advice_row *row,
                         struct sim_estimate downtime_s)
{
    const struct sim_result *own = row->finding.result;
    const bool is_moved =
        downtime_s.is_known && downtime_s.value != row->downtime_s.value;

    row->downtime_s = downtime_s;
    if (!is_moved) {
        return;
    }
    struct sim_result *copy = copy_of(a, own, sizeof(*own));

    copy->service = copy_of(a, own->service, own->n_services * sizeof(*own->service));

    struct sim_service_result *s = &copy->service[row->finding.focus];

    s->cause = copy_of(a, s->cause, s->n_causes * sizeof(*s->cause));
    ha_service_move(s, ha_scaled(downtime_s, 1 / own->year_s), HA_MOVE_BY_STEPS);
    row->finding.result = copy;
}

static void add_design(struct ha_advice *a, struct ha_advice_design *d, bool is_chosen)
{
    const uint32_t first = a->n;
    const bool has_written = d->written.answer.n_looks > 0;
    struct ha_advice_row *row = has_written ? add(a, d, d->root, &d->written) : NULL;

    if (row == NULL || d->best != d->root) {
        row = add(a, d, d->best, d->answer);
        row->written = first;
        row->is_fixed = d->best != d->root;
        row->name =
            row->is_fixed ? sim_arena_printf(&a->arena, "%s, fixed", d->name) : d->name;
        add_rules(a, &row->fixes, d->fixes.edits);
    }
    for (const struct ha_step *step = a->path.first; is_chosen && step != NULL;
         step = step->next) {
        if (ha_step_is_advised(step)) {
            add_rules(a, &row->fixes, step->edits);
        }
    }
    /* A quick advice has not simulated the periods of a design that is much better. */
    if (a->wishes.is_quick && !a->slo.is_asked && d->answer == &d->written &&
        d->downtime_s.value < (1 - HA_SMALL_FRAC) * row->downtime_s.value) {
        row->met_share = (struct sim_estimate){.is_known = false};
    }
    if (row->is_fixed || row->is_proposed ||
        (is_chosen && !(row->waypoint->twin->fitted_s > 0))) {
        set_downtime(a, row, d->downtime_s);
    }
    d->row = a->n - 1;
}

/* Designs on different hosts also differ in the price of their nodes. */
static void fill_prices(struct ha_advice *a)
{
    const struct ha_cost *start = &a->row[a->start].finding.target->cost;
    double least_host = HUGE_VAL;

    a->has_prices = true;
    a->prices_hosts = false;
    for (uint32_t i = 0; i < a->n; i++) {
        const struct ha_target *target = a->row[i].finding.target;

        a->has_prices = a->has_prices && target->cost.is_known;
        a->prices_hosts |= a->n_designs > 1 && !start->owns_host &&
                           target->regions != NULL && target->regions->n > 1;
        least_host = fmin(least_host, target->cost.host);
    }
    for (uint32_t i = 0; a->has_prices && i < a->n; i++) {
        a->row[i].usd_month =
            ha_cost_among(&a->row[i].finding.target->cost, least_host) +
            (a->prices_hosts ? least_host - start->pods : 0);
    }
}

enum sim_verdict ha_verdict_of(struct sim_estimate more)
{
    if (more.low > 0) {
        return SIM_VERDICT_WORSE;
    }
    return more.high < 0 ? SIM_VERDICT_BETTER : SIM_VERDICT_NONE_SHOWN;
}

/* Two totals may be joined by other pairs than the one that was measured. Then their
 * difference counts, and the interval grows by the disagreement. */
static struct sim_estimate span(struct sim_estimate measured, double of_totals)
{
    const double apart = of_totals - measured.value;

    return (struct sim_estimate){
        of_totals, of_totals - hypot(measured.value - measured.low, apart),
        of_totals + hypot(measured.high - measured.value, apart), true};
}

/* The difference that the advice went by, where two rows have one. */
static void find_difference(struct ha_advice *a, struct ha_advice_row *row)
{
    const struct ha_advice_row *chosen = &a->row[a->chosen];
    const double year_s = row->finding.result->year_s;
    const bool is_start = row == &a->row[a->start];
    /* No pair is spent on a design that a proposal has replaced. */
    const bool is_out = chosen->is_proposed && row->lacks_loss;
    const struct sim_estimate of_totals =
        ha_estimate_less(row->downtime_s, chosen->downtime_s);
    struct sim_estimate more = {.is_known = false};

    ha_compare(&chosen->finding, &row->finding, &row->against);
    if (is_start) {
        more = ha_path_gain(&a->path);
    } else if (!a->waypoints.is_direct && row->waypoint->lint.design != NULL &&
               !is_out &&
               row->downtime_s.value < FAR_APART * chosen->downtime_s.value) {
        /* The lead over the design that is given up has decided the choice. */
        more = ha_waypoint_gain(&a->waypoints, row->waypoint, chosen->waypoint,
                                chosen->downtime_s.value,
                                row->written == a->start ? HA_SHARP : HA_SCREENING);
    }
    if (more.is_known) {
        more = span(more, of_totals.value);
    }
    if (of_totals.is_known &&
        (more.is_known ? ha_half_width(of_totals) < ha_half_width(more) : is_out)) {
        more = of_totals;
    }
    if (more.is_known) {
        row->against.difference = ha_scaled(more, 1 / year_s);
        row->against.verdict = ha_verdict_of(more);
    }
}

/* The one list of rows: the current design, and every design with its fixes. No figure
 * has a say in it, so it is the same for every seed. Revisions and assumptions are
 * compared as they are written. */
static bool is_listed(const struct ha_advice *a, uint32_t i)
{
    const struct ha_advice_row *row = &a->row[i];

    if (i == a->start || i == a->asked) {
        return true;
    }
    if (a->aside.assumption != NULL) {
        return !row->is_fixed;
    }
    if (a->wishes.judges_change) {
        return !row->is_fixed || i == a->chosen;
    }
    return i + 1 == a->n || row[1].written != row->written;
}

void ha_advice_list_rows(struct ha_advice *a)
{
    a->n = 0;
    for (uint32_t i = 0; i < a->n_designs; i++) {
        a->start = i == a->start_design ? a->n : a->start;
        add_design(a, &a->design[i], i == a->chosen_design);
    }
    a->chosen = a->design[a->chosen_design].row;
    a->today = a->row[a->chosen].written;
    a->asked = a->n_compared == 2 && a->row[a->start].is_added ? 0 : a->start;
    for (uint32_t i = 0; i < a->n; i++) {
        a->row[i].is_aside = !is_listed(a, i);
    }
    fill_prices(a);
    for (const struct ha_advice_design *d = a->design; d < a->design + a->n_designs;
         d++) {
        a->row[d->row].title = a->row[a->row[d->row].written].title = title_of(a, d);
    }
}

static struct sim_estimate above_chosen_s(const struct ha_advice *a,
                                          const struct ha_advice_row *row)
{
    return row == &a->row[a->chosen]
               ? sim_estimate_exact(0)
               : ha_downtime_s(row->finding.result, row->against.difference);
}

void ha_advice_compare_rows(struct ha_advice *a)
{
    for (uint32_t i = 0; i < a->n; i++) {
        if (i != a->chosen) {
            find_difference(a, &a->row[i]);
        }
    }
    for (struct ha_advice_row *row = a->row; row < a->row + a->n; row++) {
        row->saved_s = ha_estimate_less(above_chosen_s(a, &a->row[a->start]),
                                        above_chosen_s(a, row));
        if (row->saved_s.is_known && row->downtime_s.is_known) {
            row->saved_s = span(row->saved_s, a->row[a->start].downtime_s.value -
                                                  row->downtime_s.value);
        }
    }
}

/* Adds up the differences from the start to each design that they lead to. */
static void follow_differences(const struct ha_advice *a, const struct ha_comparison *c,
                               struct sim_estimate *saved_s)
{
    saved_s[a->start_design] = sim_estimate_exact(0);
    for (uint32_t turn = 0; turn < c->n * c->n_differences; turn++) {
        const struct ha_difference *d = &c->difference[turn % c->n_differences];
        const struct sim_estimate more_s =
            ha_downtime_s(c->finding[d->a].result, d->found.difference);

        if (saved_s[d->a].is_known && !saved_s[d->b].is_known) {
            saved_s[d->b] = ha_estimate_less(saved_s[d->a], more_s);
        } else if (saved_s[d->b].is_known && !saved_s[d->a].is_known) {
            saved_s[d->a] = ha_estimate_plus(saved_s[d->b], more_s);
        }
    }
}

void ha_advice_pair_savings(struct ha_advice *a, const struct ha_comparison *c)
{
    const struct ha_advice_row *start = &a->row[a->start];
    struct sim_estimate paired_s[HA_MOST_DESIGNS + 1] = {{.is_known = false}};

    follow_differences(a, c, paired_s);
    for (uint32_t i = 0; i < a->n_compared; i++) {
        struct ha_advice_row *row = &a->row[a->row[a->design[i].row].written];

        if (paired_s[i].is_known &&
            (!row->saved_s.is_known ||
             ha_half_width(paired_s[i]) <= ha_half_width(row->saved_s))) {
            row->saved_s =
                span(paired_s[i], start->downtime_s.value - row->downtime_s.value);
        }
    }
}
