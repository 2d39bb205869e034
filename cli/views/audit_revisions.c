/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * What differs between two revisions of a cluster, short enough for a comment on a pull
 * request. A service counts as changed if it survives other losses, or if the intervals
 * of its downtime do not overlap.
 */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "cli/views/audit_view.h"

#define MOST_SHOWN 7

/* In the order in which they are listed. */
enum kind { BROKEN, WEAKER, WORSE, ADDED, BETTER, REMOVED, N_KINDS };

struct change {
    enum kind kind;
    const struct ha_audit_row *before, *after; /* one of them may be NULL */
    double more_s;
};

struct changes {
    uint32_t n, n_of[N_KINDS];
    struct change *item;
};

static enum kind kind_of(const struct ha_audit_row *before,
                         const struct ha_audit_row *after)
{
    if (before == NULL || after == NULL) {
        return after == NULL ? REMOVED : ADDED;
    }
    if (!ha_row_has_figures(before) || !ha_row_has_figures(after)) {
        return ha_row_has_figures(before)  ? BROKEN
               : ha_row_has_figures(after) ? BETTER
                                           : N_KINDS;
    }
    if (before->shape->key == after->shape->key) {
        return N_KINDS;
    }
    const struct sim_estimate x = ha_row_downtime_s(before);
    const struct sim_estimate y = ha_row_downtime_s(after);

    if (ha_row_survives(after) < ha_row_survives(before)) {
        return WEAKER;
    }
    if (y.low > x.high) {
        return WORSE;
    }
    return y.high < x.low || ha_row_survives(after) > ha_row_survives(before) ? BETTER
                                                                              : N_KINDS;
}

static void add(struct changes *c, const struct ha_audit_row *before,
                const struct ha_audit_row *after)
{
    const enum kind kind = kind_of(before, after);
    const bool has_both = before != NULL && after != NULL &&
                          ha_row_has_figures(before) && ha_row_has_figures(after);

    if (kind != N_KINDS) {
        c->n_of[kind]++;
        c->item[c->n++] = (struct change){kind, before, after,
                                          has_both ? ha_row_downtime_s(after).value -
                                                         ha_row_downtime_s(before).value
                                                   : 0};
    }
}

static const struct ha_audit_row *row_of(const struct change *c)
{
    return c->after != NULL ? c->after : c->before;
}

static int in_order(const void *first, const void *second)
{
    const struct change *a = first;
    const struct change *b = second;

    if (a->kind != b->kind) {
        return a->kind < b->kind ? -1 : 1;
    }
    if (fabs(a->more_s) != fabs(b->more_s)) {
        return fabs(a->more_s) > fabs(b->more_s) ? -1 : 1;
    }
    return strcmp(row_of(a)->title, row_of(b)->title);
}

static struct changes find_changes(struct sim_arena *arena,
                                   const struct cli_audit_answer *v)
{
    const struct ha_audit *old = v->before;
    struct changes c = {.item = sim_arena_calloc(arena, old->n_rows + v->audit->n_rows,
                                                 sizeof(struct change))};
    bool *is_kept = sim_arena_calloc(arena, old->n_rows, sizeof(bool));
    struct ha_index titles;

    ha_index_init(&titles, arena);
    for (uint32_t i = 0; i < old->n_rows; i++) {
        ha_index_add(&titles, i, "", "%s", old->row[i]->title);
    }
    for (uint32_t i = 0; i < v->audit->n_rows; i++) {
        struct ha_hits hits = ha_index_find(&titles, "", "%s", v->audit->row[i]->title);
        const struct ha_audit_row *before = NULL;

        while (before == NULL && ha_hits_next(&hits)) {
            before = is_kept[hits.at] ? NULL : old->row[hits.at];
            is_kept[hits.at] = true;
        }
        add(&c, before, v->audit->row[i]);
    }
    for (uint32_t i = 0; i < old->n_rows; i++) {
        if (!is_kept[i]) {
            add(&c, old->row[i], NULL);
        }
    }
    qsort(c.item, c.n, sizeof(*c.item), in_order);
    return c;
}

static uint32_t count_worse(const struct changes *c)
{
    return c->n_of[BROKEN] + c->n_of[WEAKER] + c->n_of[WORSE];
}

uint32_t cli_audit_count_worse(const struct ha_audit *audit,
                               const struct ha_audit *before)
{
    struct sim_arena arena;

    sim_arena_init(&arena);

    const struct changes all = find_changes(
        &arena, &(struct cli_audit_answer){.audit = audit, .before = before});

    sim_arena_clear(&arena);
    return count_worse(&all);
}

/* The needed service from which most of a change comes; else the change itself. */
static const struct change *source_of(const struct changes *all, const struct change *c)
{
    const struct change *source = c;
    double most_s = c->more_s / 2;

    for (const struct change *k = all->item; k < all->item + all->n; k++) {
        for (uint32_t i = 0; i < c->after->n_needs; i++) {
            if (k->after == c->after->need[i] && k->more_s > fmax(most_s, 0)) {
                source = k;
                most_s = k->more_s;
            }
        }
    }
    /* The recursion is bounded, because services have no circles. */
    return source == c ? c : source_of(all, source);
}

static bool needs_workload(const struct ha_audit_row *row, const char *name)
{
    for (uint32_t i = 0; i < row->n_workloads; i++) {
        if (row->workload[i].is_needed && strcmp(row->workload[i].name, name) == 0) {
            return true;
        }
    }
    return false;
}

/* The first finding that the old revision lacks, about a workload of the service
 * itself. */
static const struct ha_lint_finding *cause_of(const struct cli_audit_answer *v,
                                              const struct ha_audit_row *row)
{
    for (const struct ha_audit_finding *f = v->audit->finding; f != NULL; f = f->next) {
        const char *name = f->row->workload[f->finding.workload].name;
        bool is_cause = needs_workload(row, name);

        for (uint32_t i = 0; i < row->n_needs; i++) {
            is_cause = is_cause && !needs_workload(row->need[i], name);
        }
        for (const struct ha_audit_finding *old = v->before->finding;
             is_cause && old != NULL; old = old->next) {
            is_cause =
                old->finding.rule != f->finding.rule ||
                strcmp(old->row->workload[old->finding.workload].name, name) != 0;
        }
        if (is_cause) {
            return &f->finding;
        }
    }
    return NULL;
}

static const char *downtime_words(struct cli_document *doc,
                                  const struct ha_audit_row *row)
{
    if (row == NULL || !ha_row_has_figures(row)) {
        return row == NULL ? "-" : "not judged";
    }
    return cli_text(doc, "%s", ha_duration(ha_row_downtime_s(row)).s);
}

static void add_row(struct cli_document *doc, const struct cli_audit_answer *v,
                    const struct changes *all, const struct change *c)
{
    const bool has_figures = c->after != NULL && ha_row_has_figures(c->after);
    const bool is_worse = has_figures && c->kind < BETTER;
    const struct ha_audit_row *source = row_of(is_worse ? source_of(all, c) : c);
    const struct ha_lint_finding *f = is_worse ? cause_of(v, source) : NULL;

    cli_row(doc, row_of(c)->title, downtime_words(doc, c->before),
            downtime_words(doc, c->after));
    cli_cell(doc, "%s%s",
             has_figures ? cli_audit_stop_words(&doc->arena, c->after) : "-",
             c->kind == WEAKER ? " (new)" : "")
        ->role = c->kind == WEAKER ? CLI_BAD : CLI_PLAIN;
    if (f != NULL) {
        cli_cell(doc, "%s: %s", cli_place_words(&doc->arena, f), f->rule->id);
    } else if (c->after != NULL && !has_figures) {
        cli_cell(doc, "%s", cli_audit_refusal_words(&doc->arena, c->after));
    } else {
        cli_cell(doc, "%s:%d", source->place.file, source->place.line);
    }
}

/* Services share outages, so their minutes do not add up. The cost lacks workloads that
 * cannot be read, and is not compared if those differ. */
static void add_amounts(struct cli_document *doc, const struct cli_audit_answer *v,
                        const struct changes *all)
{
    const double more_usd = v->audit->usd_month - v->before->usd_month;
    const struct change *most = NULL;
    bool has_prices = v->audit->usd_month > 0;

    for (const struct change *c = all->item; c < all->item + all->n; c++) {
        if (fabs(c->more_s) > (most != NULL ? fabs(most->more_s) : 0)) {
            most = c;
        }
        has_prices = has_prices && (c->before == NULL || c->before->refusal == NULL) &&
                     (c->after == NULL || c->after->refusal == NULL);
    }
    if (most != NULL) {
        cli_add(doc, ": %s has %s %s downtime a year", row_of(most)->title,
                ha_step_time(fabs(most->more_s)).s, most->more_s > 0 ? "more" : "less");
    }
    cli_add(doc, ".");
    if (has_prices && fabs(more_usd) >= HA_LEAST_USD) {
        cli_add(doc, " Pods and volumes cost %s a month %s.",
                ha_money(fabs(more_usd)).s, more_usd > 0 ? "more" : "less");
    }
}

void cli_audit_add_revisions(struct cli_document *doc, const struct cli_audit_answer *v)
{
    const struct changes c = find_changes(&doc->arena, v);
    const uint32_t n_worse = count_worse(&c);
    const uint32_t most = doc->has_detail ? UINT32_MAX : MOST_SHOWN;

    cli_paragraph(doc, "%u of %u service%s get%s worse, %u better", n_worse,
                  v->audit->n_rows, cli_plural(v->audit->n_rows),
                  n_worse == 1 ? "s" : "", c.n_of[BETTER])
        ->role = n_worse > 0 ? CLI_BAD : CLI_GOOD;
    add_amounts(doc, v, &c);
    if (c.n_of[ADDED] + c.n_of[REMOVED] > 0) {
        cli_add(doc, " %u added, %u removed.", c.n_of[ADDED], c.n_of[REMOVED]);
    }
    if (c.n > most) {
        cli_add(doc, " The first %u (all: -v):", most);
    }
    cli_table(doc, "SERVICE", "DOWN BEFORE", "DOWN NOW", "STOPS WITH", "LOOK AT")
        ->has_long_texts = true;
    for (uint32_t i = 0; i < c.n && i < most; i++) {
        add_row(doc, v, &c, &c.item[i]);
    }
}

json_t *cli_audit_revisions_tree(const struct cli_audit_answer *v)
{
    static const char *const word[N_KINDS] = {"not-judged", "survives-less", "worse",
                                              "added",      "better",        "removed"};
    json_t *list = json_array();
    struct sim_arena arena;

    sim_arena_init(&arena);

    const struct changes all = find_changes(&arena, v);

    for (const struct change *c = all.item; c < all.item + all.n; c++) {
        cli_json_push(list,
                      json_pack("{s:o, s:o, s:s, s:o}", "name",
                                cli_json_text(row_of(c)->name), "namespace",
                                cli_json_text(row_of(c)->space), "change",
                                word[c->kind], "downtime_before_min_per_year",
                                c->before != NULL
                                    ? cli_json_estimate(ha_row_downtime_s(c->before),
                                                        1.0 / 60, v->confidence)
                                    : json_null()));
    }
    sim_arena_clear(&arena);
    return list;
}
