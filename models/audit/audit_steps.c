/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The steps of rows. Each row lists what lint offers it. For a few shapes, each step of
 * their own workloads is tried once, on the design as it is. The rows that need such a
 * workload gain up to as much: outages of single pods overlap. The host is shared by
 * all services, so no step of one service changes it.
 */
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "models/audit/audit.h"
#include "models/fleet/fleet_load.h"
#include "models/lint/finding_words.h"

#define MOST_STEPS 64
#define N_GROUPS   5 /* of changes in one tier */

/* A record of the store. It holds for all rows of a shape. */
struct ha_tried_step {
    char rule[48];
    char name[200]; /* "@" stands for the workload */
    char way[240];
    struct ha_step_facts facts;
    double workload_usd_month; /* in the row in which it was tried */
};

static struct ha_tried_step record_of(const struct ha_step *s)
{
    struct ha_tried_step t;
    struct ha_step_facts *f = &t.facts;

    memset(&t, 0, sizeof(t));
    snprintf(t.rule, sizeof(t.rule), "%s", s->rule);
    snprintf(t.name, sizeof(t.name), "%s", s->pattern);
    snprintf(t.way, sizeof(t.way), "%s", s->way != NULL ? s->way : "");
    f->workload = s->workload;
    f->state = s->own_words.n == 0 ? HA_STEP_BY_HAND : s->state;
    f->saved_s = s->saved_s;
    f->has_price = s->has_price && s->needs == NULL;
    f->usd_month = s->usd_month;
    for (uint32_t i = 0; i < s->edits.n && f->n_with < HA_MOST_WITH; i++) {
        const struct ha_lint_finding *edit = &s->edits.finding[i];

        if (edit->rule != &ha_setting_rule && strcmp(edit->rule->id, s->rule) != 0) {
            f->with[f->n_with].rule = (uint8_t)(edit->rule - ha_lint_rules);
            f->with[f->n_with++].workload = (uint8_t)edit->workload;
        }
    }
    return t;
}

static uint32_t list_records(const struct ha_audit_row *row,
                             const struct ha_step *first, struct ha_tried_step *out)
{
    uint32_t n = 0;

    for (const struct ha_step *s = first; s != NULL; s = s->next) {
        for (uint32_t i = 0; i < (s->n_parts > 0 ? s->n_parts : 1); i++) {
            const struct ha_step *one = s->n_parts > 0 ? s->part[i] : s;

            if (one->service == NULL && one->pattern != NULL &&
                one->workload < row->n_workloads && n < MOST_STEPS) {
                out[n] = record_of(one);
                out[n++].workload_usd_month = row->workload[one->workload].usd_month;
            }
        }
    }
    return n;
}

/* Rows of one shape may request other amounts, and further pods cost in proportion. */
static struct ha_audit_step step_of(struct ha_audit *a, const struct ha_audit_row *row,
                                    const struct ha_tried_step *t)
{
    const struct ha_audit_workload *w = &row->workload[t->facts.workload];
    struct ha_audit_step step = {.rule = sim_arena_strdup(&a->arena, t->rule),
                                 .name = ha_step_name(&a->arena, t->name, w->name),
                                 .near_name =
                                     ha_step_name(&a->arena, t->name, w->near_name),
                                 .is = t->facts};
    const uint32_t n = step.is.n_with;

    step.title = n == 0 ? step.name
                        : sim_arena_printf(&a->arena, "%s, with %u free fix%s",
                                           step.name, n, n == 1 ? "" : "es");
    step.way = t->way[0] != '\0' ? sim_arena_strdup(&a->arena, t->way) : NULL;
    step.is.usd_month *=
        t->workload_usd_month > 0 ? w->usd_month / t->workload_usd_month : 1;
    return step;
}

/* The load says that the host is too full. If all workloads are simulated there is no
 * load, and a single pod that nothing ties to its node shows it. */
static const char *why_full(struct ha_audit *a, const struct ha_lint *lint)
{
    const char *why = ha_fleet_warning(lint->design);

    if (ha_host_has_one_node(&lint->design->host)) {
        return "the cluster has one node, so its failure takes every service down";
    }
    for (uint32_t i = 0; why == NULL && i < lint->n; i++) {
        const struct ha_workload *w = lint->design->workload[lint->finding[i].workload];
        const struct ha_yaml *spec = ha_yaml_get(w->pod_template, "spec");

        if (lint->finding[i].rule == &ha_lint_rules[HA_LINT_no_room] &&
            w->replicas == 1 && !w->has_volume && lint->design->host.n_nodes > 1 &&
            ha_yaml_get(spec, "nodeSelector") == NULL &&
            ha_yaml_get(spec, "affinity") == NULL) {
            why = lint->finding[i].why;
        }
    }
    return why != NULL ? sim_arena_strdup(&a->arena, why) : NULL;
}

void ha_row_offer_steps(struct ha_audit *a, struct ha_audit_row *row,
                        struct ha_waypoints *all, struct ha_waypoint *at)
{
    struct ha_offers offers = {
        .all = all, .at = at, .service = at->lint.design->service[0].name};
    struct ha_tried_step record[MOST_STEPS];

    if (a->host_warning == NULL) {
        a->host_warning = why_full(a, &at->lint);
    }
    ha_offers_list(&offers, HA_OFFER(fixes));
    row->n_steps = list_records(row, offers.first, record);
    row->step = sim_arena_calloc(&a->arena, row->n_steps + 1, sizeof(*row->step));
    for (uint32_t i = 0; i < row->n_steps; i++) {
        row->step[i] = step_of(a, row, &record[i]);
        for (const struct ha_lint_finding *f = at->lint.finding;
             f < at->lint.finding + at->lint.n; f++) {
            if (f->migration != NULL && f->workload == record[i].facts.workload &&
                strcmp(f->rule->id, record[i].rule) == 0) {
                row->step[i].migration = sim_arena_strdup(&a->arena, f->migration);
            }
        }
    }
}

/* ---- trying ---- */

static int try_each(const struct ha_audit *a, struct ha_shape *shape,
                    struct ha_runner runner, struct sim_err *err)
{
    struct ha_waypoints all = {.runner = runner, .config = a->wishes.config};
    const struct ha_cell *cell = &shape->cell;
    struct ha_path path;

    /* All steps that are worth their price count, also if the SLO is met. */
    all.runner.slo = ha_slo_default();
    all.runner.began_s = 0;
    sim_arena_init(&all.arena);
    ha_path_try_each(&path, &all, &shape->variant, shape->first->own,
                     ha_scaled(cell->unavailability, cell->year_s), cell->changeable_s);
    *err = all.rc != 0 ? all.err : *err;
    shape->has_steps = all.rc == 0 && !ha_runner_is_over(&all.runner);
    shape->n_steps = list_records(shape->first, path.first, shape->step);
    ha_waypoints_release(&all);
    return all.rc;
}

int ha_shape_try_steps(struct ha_audit *a, struct ha_shape *shape,
                       struct ha_runner runner, struct sim_err *err)
{
    struct ha_cell_store *store = a->cells.store;
    const size_t size = sizeof(*shape->step);

    shape->step = sim_arena_calloc(&a->arena, MOST_STEPS, size);

    struct ha_record record = {HA_RECORD_STEPS, shape->step, MOST_STEPS * size};

    if (store != NULL &&
        ha_cell_store_find_record(store, shape->cell.store_key, &record)) {
        shape->has_steps = true;
        shape->n_steps = (uint32_t)(record.size / size);
        return 0;
    }
    const int rc = try_each(a, shape, runner, err);

    record.size = shape->n_steps * size;
    return rc == 0 && shape->has_steps && store != NULL && runner.study.max_time_s <= 0
               ? ha_cell_store_keep_record(store, shape->cell.store_key, record, err)
               : rc;
}

/* ---- rows ---- */

static bool gains(const struct ha_audit_step *step)
{
    const struct ha_step_facts *is = &step->is;

    return (is->state == HA_STEP_ADVISED || is->state == HA_STEP_LEFT) &&
           is->saved_s.is_known && (is->saved_s.low > 0 || step->is_borrowed);
}

/* A step by hand whose upper limit was measured. It is ranked with those that gain. */
static bool is_remedy(const struct ha_audit_row *row, const struct ha_audit_step *step)
{
    const struct ha_step own = {.state = step->is.state,
                                .way = step->way,
                                .saved_s = step->is.saved_s,
                                .level_s = ha_row_downtime_s(row).value};

    return ha_step_is_remedy(&own) ||
           (step->is_borrowed && own.state == HA_STEP_BY_HAND);
}

static const struct ha_audit_step *best_step(const struct ha_audit_row *row,
                                             bool takes_remedies)
{
    const struct ha_audit_step *best = NULL;

    for (const struct ha_audit_step *s = row->step; s < row->step + row->n_steps; s++) {
        if ((gains(s) || (takes_remedies && is_remedy(row, s))) &&
            (best == NULL || s->is.saved_s.value > best->is.saved_s.value)) {
            best = s;
        }
    }
    return best;
}

const struct ha_audit_step *ha_row_best_step(const struct ha_audit_row *row)
{
    return best_step(row, true);
}

const struct ha_audit_step *ha_row_applied_step(const struct ha_audit_row *row)
{
    return best_step(row, false);
}

/* Replaces the offer of this rule and workload, or adds the step. The list is new, so
 * that changes can point into the old one. It is in the order of states and gains. */
static void put_step(struct ha_audit *a, struct ha_audit_row *row,
                     struct ha_audit_step step)
{
    struct ha_audit_step *list =
        sim_arena_calloc(&a->arena, row->n_steps + 2, sizeof(*list));
    uint32_t n = 0;

    for (const struct ha_audit_step *s = row->step; s < row->step + row->n_steps; s++) {
        if (s->is.workload != step.is.workload || strcmp(s->rule, step.rule) != 0) {
            list[n++] = *s;
        } else {
            step.migration = s->migration;
        }
    }
    row->n_steps = n + 1;
    for (;
         n > 0 && (list[n - 1].is.state > step.is.state ||
                   (list[n - 1].is.state == step.is.state &&
                    fabs(list[n - 1].is.saved_s.value) < fabs(step.is.saved_s.value)));
         n--) {
        list[n] = list[n - 1];
    }
    list[n] = step;
    row->step = list;
}

/* ---- changes ---- */

/* A database with one pod needs more than a setting. */
static bool is_lone(const struct ha_audit_step *s)
{
    return s->is.state == HA_STEP_BY_HAND &&
           (strcmp(s->rule, ha_lint_rules[HA_LINT_single_replica].id) == 0 ||
            strcmp(s->rule, ha_lint_rules[HA_LINT_single_member].id) == 0);
}

bool ha_change_is_lone(const struct ha_audit_change *c)
{
    return is_lone(c->step);
}

static bool is_by_hand(const struct ha_audit_step *s)
{
    return is_lone(s) || (s->is.state == HA_STEP_BY_HAND && s->is.saved_s.is_known &&
                          s->is.saved_s.low > 0);
}

/* Returns NULL for a workload that belongs to another row. */
static struct ha_audit_change *change_for(struct ha_audit *a,
                                          const struct ha_audit_row *row,
                                          const struct ha_audit_step *s,
                                          struct ha_index *index)
{
    const char *workload = row->workload[s->is.workload].name;
    struct ha_hits hits = ha_index_find(index, "", "%s %s", s->rule, workload);

    if ((row->own >> s->is.workload & 1) == 0 || ha_hits_next(&hits)) {
        return hits.n > 0 ? &a->change[hits.at] : NULL;
    }
    ha_index_add(index, a->n_changes, "", "%s %s", s->rule, workload);
    ha_index_add(index, a->n_changes, "", "%s", workload);
    a->change[a->n_changes] = (struct ha_audit_change){
        .row = row,
        .step = s,
        .tier = row->tier,
        .own_s = is_by_hand(s) && !s->is.saved_s.is_known ? ha_row_own_s(row)
                 : gains(s) || is_by_hand(s)              ? s->is.saved_s.value
                                                          : 0,
        .n_tried = gains(s)};
    return &a->change[a->n_changes++];
}

/* A rule that spreads the pods also replaces them. Without one, a new pod is enough. */
static const struct ha_audit_step *spreading_step(struct ha_audit *a,
                                                  const struct ha_audit_row *row)
{
    const uint32_t w = row->input.pods.workload;
    const char *rule = ha_lint_rules[row->input.pods.nodes.n > 0 ? HA_LINT_shared_node
                                                                 : HA_LINT_shared_zone]
                           .id;
    struct ha_audit_step *own = sim_arena_alloc(&a->arena, sizeof(*own));

    for (const struct ha_audit_step *s = row->step; s < row->step + row->n_steps; s++) {
        if (s->is.workload == w && strcmp(s->rule, rule) == 0 &&
            (s->is.state <= HA_STEP_PRACTICE || s->is.state == HA_STEP_UNTRIED)) {
            return s;
        }
    }
    *own = (struct ha_audit_step){
        .rule = "today",
        .is = {.workload = w, .state = HA_STEP_BY_HAND, .has_price = true}};
    own->title = own->name = own->near_name =
        ha_step_name(&a->arena, row->input.pods.remedy, row->workload[w].name);
    return own;
}

static void add_changes(struct ha_audit *a, struct ha_audit_row *row,
                        struct ha_index *index)
{
    for (const struct ha_audit_step *s = row->step; s < row->step + row->n_steps; s++) {
        if (gains(s) || is_by_hand(s)) {
            (void)change_for(a, row, s, index);
        }
    }
    if (row->input.pods.is_crowded &&
        ha_row_is_skewed(row, a->cluster.design.host.n_zones)) {
        const struct ha_audit_step *step = spreading_step(a, row);
        struct ha_audit_change *c = change_for(a, row, step, index);

        row->today_step = step->near_name;
        if (c != NULL) {
            c->today = row->input.pods.why;
        }
    }
}

static void credit(struct ha_audit *a, struct ha_audit_row *row, uint32_t w,
                   struct ha_audit_change *c)
{
    const double saved_s =
        row == c->row ? c->own_s : fmin(c->own_s, row->shape->cell.changeable_s.value);
    struct ha_audit_step step = *c->step;

    c->saved_s += saved_s;
    c->n_services++;
    c->tier = row->tier < c->tier ? row->tier : c->tier;
    step.near_name =
        strcmp(row->space, c->row->space) == 0 ? step.near_name : step.name;
    if (c->today != NULL && row->today_step != NULL && row->input.pods.workload == w) {
        row->today_step = step.near_name;
    }
    if (row != c->row && (c->n_tried > 0 || is_remedy(c->row, c->step))) {
        step.is.workload = w;
        step.is.saved_s = (struct sim_estimate){saved_s, 0, step.is.saved_s.high, true};
        step.is_borrowed = true;
        put_step(a, row, step);
    }
}

static int largest_first(const void *first, const void *second)
{
    const struct ha_audit_change *a = first;
    const struct ha_audit_change *b = second;

    if (a->saved_s != b->saved_s) {
        return a->saved_s > b->saved_s ? -1 : 1;
    }
    return strcmp(a->step->title, b->step->title);
}

/* What users would feel comes first. Within a tier: the pods of today, measured gains,
 * small ones, then what must be done by hand. Single pods follow all tiers. */
static uint32_t group_of(const struct ha_audit_change *c)
{
    const uint32_t tier = c->tier == HA_TIER_NEEDED ? HA_TIER_USERS : c->tier;
    const bool is_small = c->own_s < HA_WORTH_FRAC * ha_row_downtime_s(c->row).value;

    if (is_lone(c->step)) {
        return N_GROUPS * HA_TIER_UNJUDGED + tier;
    }
    return N_GROUPS * tier + (c->today != NULL ? 0
                              : c->n_tried > 0 ? 1U + is_small
                                               : 3U + is_small);
}

static void rank_changes(struct ha_audit *a)
{
    uint32_t n = 0;

    a->fix = sim_arena_calloc(&a->arena, a->n_changes + 1, sizeof(void *));
    for (uint32_t group = 0; n < a->n_changes; group++) {
        for (struct ha_audit_change *c = a->change; c < a->change + a->n_changes; c++) {
            if (group_of(c) == group) {
                a->fix[n] = c;
                c->rank = ++n;
            }
        }
        a->n_leading_fixes = group < N_GROUPS * HA_TIER_OTHER ? n : a->n_leading_fixes;
    }
}

void ha_audit_list_changes(struct ha_audit *a)
{
    struct ha_index by_workload;
    uint32_t n = 0; /* rows with figures */
    size_t most = 1;

    for (; n < a->n_rows && ha_row_has_figures(a->row[n]); n++) {
        const struct ha_shape *shape = a->row[n]->shape;

        for (uint32_t i = 0; shape->has_steps && i < shape->n_steps; i++) {
            put_step(a, a->row[n], step_of(a, a->row[n], &shape->step[i]));
        }
        most += a->row[n]->n_steps + 1;
    }
    a->change = sim_arena_calloc(&a->arena, most, sizeof(*a->change));
    ha_index_init(&by_workload, &a->arena);
    for (uint32_t i = 0; i < n; i++) {
        add_changes(a, a->ranked[i], &by_workload);
    }
    for (uint32_t i = 0; i < n; i++) {
        for (uint32_t w = 0; w < a->row[i]->n_workloads; w++) {
            const struct ha_audit_workload *own = &a->row[i]->workload[w];
            struct ha_hits hits = ha_index_find(&by_workload, "", "%s", own->name);

            while (own->is_needed && ha_hits_next(&hits)) {
                credit(a, a->row[i], w, &a->change[hits.at]);
            }
        }
    }
    qsort(a->change, a->n_changes, sizeof(*a->change), largest_first);
    rank_changes(a);
}
