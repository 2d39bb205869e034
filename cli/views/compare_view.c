/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The answer of `nines compare`: its first screen; with -v the advice, its table and
 * the designs side by side. A difference is "better" or "worse" only when its interval
 * excludes equality. Reliability systems differ by factors, and get a ratio.
 */
#include "cli/views/compare_view.h"

#include <math.h>
#include <string.h>

#include "cli/views/advice_screen.h"
#include "cli/views/advice_view.h"
#include "cli/views/guess_view.h"
#include "cli/views/recovery_view.h"
#include "cli/views/outcomes_json.h"
#include "cli/views/result_tree.h"
#include "cli/views/review_view.h"
#include "cli/views/steps_view.h"
#include "cli/views/write_time_view.h"

/* Each column is rounded by itself: 1 600 min may stand beside 0.021 min. */
static void add_cause_cells(struct cli_document *doc, const struct ha_comparison *c,
                            const struct ha_cause_row *row, uint32_t n,
                            struct ha_scale scale)
{
    for (const struct ha_finding *f = c->finding; f < c->finding + c->n; f++) {
        const struct sim_service_result *s = ha_focus(f);
        struct ha_text text = {""};
        double sum_s = 0;

        for (uint32_t k = 0; k < n; k++) {
            sum_s += ha_cause_s(f, row[k].name);
        }
        if (s->n_causes > 0) {
            const struct sim_estimate largest =
                ha_downtime_s(f->result, s->cause[0].unavailability);

            text = ha_in_column(sum_s, ha_column_for(largest, scale));
        }
        cli_cell(doc, "%s", text.s);
    }
}

/* `first` and `second` name the columns of two designs; NULL: their own names do. */
static void add_causes(struct cli_document *doc, const struct cli_compare_answer *a,
                       const char *first, const char *second)
{
    const struct ha_comparison *c = a->comparison;
    struct ha_cause_rows rows;
    double most_s = 0;

    for (uint32_t i = 0; i < c->n; i++) {
        most_s = fmax(most_s, ha_focus(&c->finding[i])->unavailability.value *
                                  c->finding[i].result->year_s);
    }
    const struct ha_scale scale = ha_scale_column(most_s);

    const char *corner =
        cli_text(doc, "%s, %s", cli_causes_title(doc, c->finding), scale.per_year);

    if (first != NULL) {
        cli_table(doc, corner, first, second);
    } else {
        cli_compare_begin_table(doc, c, corner);
    }
    ha_causes_rank(c->finding, c->n, &rows);
    for (uint32_t k = 0; k < rows.n && k < a->n_causes; k++) {
        cli_item(doc, "  %s", ha_short(ha_cause_words(rows.row[k].name), 60).s);
        add_cause_cells(doc, c, &rows.row[k], 1, scale);
    }
    if (rows.n > a->n_causes) {
        cli_item(doc, "  other causes");
        add_cause_cells(doc, c, &rows.row[a->n_causes], rows.n - a->n_causes, scale);
    }
}

/* ---- differences ---- */

static const char *signed_text(struct cli_document *doc, double value, double step)
{
    const struct ha_text text = ha_rounded(value, step);

    return cli_text(doc, "%s%s", value > 0 && strcmp(text.s, "0") != 0 ? "+" : "",
                    text.s);
}

/* Minutes wherever they are readable, so that rows have the same unit. */
static struct ha_scale difference_scale(double size_s)
{
    return size_s == 0 || (size_s >= 6 && size_s < 100 * 3600)
               ? ha_scale_column(60)
               : ha_scale_column(size_s);
}

/* The rounding step: fine enough that an interval that excludes `neutral` still does so
 * after rounding. */
static double clear_step(struct sim_estimate e, double neutral)
{
    double step = ha_step(e.value, ha_half_width(e));

    while (step > 1e-6 * fabs(e.value) &&
           ((e.low > neutral && round(e.low / step) * step <= neutral) ||
            (e.high < neutral && round(e.high / step) * step >= neutral))) {
        step /= 10;
    }
    return step;
}

struct cli_difference_words cli_describe_difference(struct cli_document *doc,
                                                    const struct ha_comparison *c,
                                                    const struct ha_difference *d)
{
    const struct ha_name a = ha_short(c->finding[d->a].target->name, 36);
    const struct ha_name b = ha_short(c->finding[d->b].target->name, 36);
    struct sim_estimate e = d->found.ratio;

    if (!d->found.is_paired && !c->finding[0].target->has_design && e.is_known &&
        e.value > 0) {
        /* "1 190 times less" instead of "0.00084 times" */
        const bool is_less = e.value < 0.1 && e.low > 0;

        e = is_less ? (struct sim_estimate){1 / e.value, 1 / e.high, 1 / e.low, true}
                    : e;
        const double step = clear_step(e, 1);

        return (struct cli_difference_words){
            cli_text(doc, "%s / %s", b.s, a.s),
            cli_text(doc, "%s times%s", ha_rounded(e.value, step).s,
                     is_less ? " less" : ""),
            cli_text(doc, "(%s to %s)", ha_rounded(e.low, step).s,
                     ha_rounded(e.high, step).s)};
    }
    e = ha_downtime_s(c->finding[d->b].result, d->found.difference);
    const struct ha_scale scale =
        difference_scale(fmax(fabs(e.value), ha_half_width(e)));

    e = ha_scaled(e, 1 / scale.unit_s);
    const double step = clear_step(e, 0);

    return (struct cli_difference_words){
        cli_text(doc, "%s - %s", b.s, a.s),
        cli_text(doc, "%s %s", signed_text(doc, e.value, step), scale.per_year),
        cli_text(doc, "(%s to %s)", signed_text(doc, e.low, step),
                 signed_text(doc, e.high, step))};
}

static void add_differences(struct cli_document *doc, const struct ha_comparison *c)
{
    const struct ha_difference *first = &c->difference[0];

    cli_paragraph(doc, "Differences")->role = CLI_STRONG;
    if (first->found.is_paired) {
        cli_add(doc, ", over the same %s simulated years",
                ha_count(fmin(c->finding[first->a].result->simulated_years,
                              c->finding[first->b].result->simulated_years))
                    .s);
    }
    doc->indent = 2;
    cli_table(doc, "designs", "downtime", "interval", "verdict")->is_head_hidden = true;
    doc->last->is_attached = true;
    for (const struct ha_difference *d = first; d < first + c->n_differences; d++) {
        const struct cli_difference_words words = cli_describe_difference(doc, c, d);

        cli_row(doc, words.name, words.value, words.interval,
                sim_verdict_text(d->found.verdict));
    }
    cli_below(doc, "%s", first->found.how);
    doc->last->is_quiet = true;
    doc->indent = 0;
}

void cli_compare_tables(struct cli_document *doc, const struct cli_compare_answer *a)
{
    const struct ha_comparison *c = a->comparison;

    cli_compare_measures(doc, c);
    doc->indent = 2;
    cli_add_service_hint(doc, c->finding, c->n, a->effort);
    doc->indent = 0;
    add_causes(doc, a, NULL, NULL);
    doc->indent = 2;
    cli_add_cause_advice(doc, c->finding, c->n);
    doc->indent = 0;
    if (c->n_differences > 0) {
        add_differences(doc, c);
    }
    cli_compare_costs(doc, c);
    cli_add_write_note(doc, c);
}

/* ---- sentences ---- */

static void add_health(struct cli_document *doc, const struct cli_compare_answer *a)
{
    const struct ha_comparison *c = a->comparison;
    uint32_t n_partial = 0;

    for (const struct ha_finding *f = c->finding; f < c->finding + c->n; f++) {
        if (ha_focus(f)->is_flagged) {
            cli_paragraph(doc, "Unreliable estimate:")->role = CLI_BAD;
            cli_add(doc, " %s: %s", f->target->name, ha_focus(f)->why);
        }
    }
    for (const struct ha_finding *f = c->finding; f < c->finding + c->n; f++) {
        if (f->result->is_partial && n_partial++ == 0) {
            cli_paragraph(doc, "Partial result:")->role = CLI_BAD;
            cli_add(doc, " %s: %s", cli_why_partial(a->effort, a->is_stopped),
                    f->target->name);
        } else if (f->result->is_partial) {
            cli_add(doc, ", %s", f->target->name);
        }
    }
    if (n_partial > 0) {
        cli_add(doc, ".%s",
                a->effort->max_time_s > 0 ? " With --years the result is repeatable."
                                          : "");
    }
}

static void add_head(struct cli_document *doc, const struct cli_compare_answer *a)
{
    const struct ha_comparison *c = a->comparison;
    const struct ha_finding *f = c->finding;

    for (uint32_t i = 0; i < c->n; i++) {
        cli_add_name(doc, f[i].target->name, f[i].target->about);
        doc->last->is_attached = i > 0;
    }
    cli_add_note_list(doc, f[0].target->notes);
    for (uint32_t i = 0; i < c->n; i++) {
        cli_add_warnings(doc, &f[i].target->design);
    }
    cli_below(doc, "Downtime means: %s. Seed %llu.",
              ha_service_words(ha_focus(f)->name), (unsigned long long)a->effort->seed);
    doc->last->is_quiet = true;
    for (uint32_t i = 0; i < c->n; i++) {
        cli_line(doc, "  %s: %s%s%s", f[i].target->name, cli_method_words(doc, &f[i]),
                 doc->has_detail ? ": " : "",
                 doc->has_detail ? f[i].result->reason : "");
    }
}

/* The designs of a comment often have one name. */
static void add_comment(struct cli_document *doc, const struct cli_compare_answer *a)
{
    const bool is_old_first = a->comparison->difference[0].a == 0;

    cli_compare_comment(doc, a);
    add_causes(doc, a, is_old_first ? "before" : "after",
               is_old_first ? "after" : "before");
    cli_add_note_list(doc, a->revision->after->finding.target->notes);
    cli_add_warnings(doc, &a->revision->after->finding.target->design);
}

static const char *change_words(struct sim_arena *arena,
                                const struct cli_compare_answer *a, uint32_t i)
{
    const struct ha_comparison *c = a->comparison;
    const struct ha_difference *d = &c->difference[i];
    const bool is_repair = a->change[i].verdict == HA_SLO_MET && a->review != NULL &&
                           cli_review_of(a, i)->is_repair;

    return sim_arena_printf(arena, "%s to %s, %s %s",
                            ha_short(c->target[d->a].name, 36).s,
                            ha_short(c->target[d->b].name, 36).s,
                            ha_subject_words(arena, &c->finding[d->b]),
                            is_repair ? "is repaired, so its downtime is not compared"
                                      : ha_change_why(arena, a->change[i]));
}

struct change_sentence {
    const char *lead; /* Its first words, which have the role. */
    enum cli_role role;
    const char *text;
};

static struct change_sentence change_verdict(struct cli_document *doc,
                                             const struct cli_compare_answer *a)
{
    uint32_t worst = 0;

    for (uint32_t i = 0; i < a->comparison->n_differences; i++) {
        worst = a->change[i].kind < a->change[worst].kind ? i : worst;
    }
    const char *lead =
        cli_review_lead(cli_review_of(a, worst), a->change[worst].verdict);
    const char *unmet = cli_unmet_words(doc, a, worst);
    const char *words = change_words(&doc->arena, a, worst);

    return (struct change_sentence){
        .lead = cli_text(doc, "%s%s", lead, unmet[0] != '\0' ? "." : ":"),
        .role = a->change[worst].verdict == HA_SLO_MET ? CLI_GOOD : CLI_BAD,
        .text = cli_text(
            doc, "%s %s %s.%s", unmet, unmet[0] != '\0' ? "From" : "from", words,
            a->change[worst].kind == HA_CHANGE_VAGUE ? cli_vague_hint(a->effort) : "")};
}

static void say_change(struct cli_screen *s, const struct cli_compare_answer *a)
{
    const struct ha_revision *r = a->revision;
    const struct ha_review *review = cli_review_of(a, 0);
    const char *unjudged =
        review != NULL ? cli_unjudged_words(s->doc, review, 3) : NULL;

    if (a->change[0].harm != NULL && a->change[0].harm->place.line > 0) {
        cli_sayf(s, "See %s:%d.", a->change[0].harm->place.file,
                 a->change[0].harm->place.line);
        r = NULL;
    }
    if (unjudged != NULL) {
        cli_sayf(s, "Changed, not judged: %s.", unjudged);
    }
    if (r != NULL && r->n > 0) {
        cli_sayf(s, "%s: %s.", r->n_causes > 0 ? "Cause" : "Changed",
                 cli_change_words(s->doc, r, r->change));
    }
    if (r != NULL && r->n > 1) {
        cli_sayf(s, "All %u changes: -o markdown", r->n);
    }
    if (review != NULL &&
        ha_review_verdict(review, a->change[0].verdict) != HA_SLO_MET) {
        cli_sayf(s, "To accept, %s",
                 cli_review_line(s->doc, review, a->change[0].verdict));
    }
}

static void add_screen(struct cli_document *doc, const struct cli_compare_answer *a)
{
    const bool is_gate = a->change != NULL && a->effort->fail_on == CLI_FAIL_ON_WORSE;
    struct cli_advice_screen s = {{.doc = doc},
                                  a->decision,
                                  a->effort,
                                  a->is_stopped,
                                  is_gate ? HA_FOR_GATE : HA_FOR_CHOICE};

    if (is_gate) {
        const struct change_sentence verdict = change_verdict(doc, a);

        cli_lead(&s.screen, verdict.role, verdict.lead, verdict.text);
        say_change(&s.screen, a);
    }
    cli_say_head(&s);
    cli_advice_screen_end(&s);
}

const char *cli_vague_hint(const struct cli_effort *effort)
{
    return effort->years > 0 ? " Simulate more --years." : " Give a finer --precision.";
}

static void document(struct cli_document *doc, const void *answer)
{
    const struct cli_compare_answer *a = answer;
    const struct ha_comparison *c = a->comparison;

    if (a->weakness != NULL && cli_is_brief(doc)) {
        add_screen(doc, a);
        return;
    }
    if (doc->is_page && a->revision != NULL) {
        add_comment(doc, a);
        if (!doc->has_detail) {
            return;
        }
    }
    if (a->change != NULL && !(doc->is_page && a->revision != NULL) &&
        a->effort->fail_on == CLI_FAIL_ON_WORSE) {
        const struct change_sentence verdict = change_verdict(doc, a);

        cli_paragraph(doc, "%s", verdict.lead)->role = verdict.role;
        cli_add(doc, "%s", verdict.text);
        doc->last->is_folded = true;
    }
    cli_add_decision(doc, a->decision);
    add_health(doc, a);
    cli_add_summary(doc, a->decision, a->effort);
    cli_add_failed_requests(doc, a->decision);
    cli_add_slo_rule(doc, a->decision, a->effort);
    if (c->left_out != NULL) {
        cli_paragraph(doc, "%s%s", c->n_misfits > 0 ? "Left out: " : "", c->left_out);
        doc->last->is_folded = true;
    }
    cli_add_recovery_table(doc, c, a->decision);
    if (a->decision->shown != a->decision->row) {
        cli_paragraph(doc,
                      "Unlike the table above, the details below assume that %s %s.",
                      ha_short(a->decision->premises.question->workload->name, 40).s,
                      a->decision->premises.question->taken_words);
        doc->last->is_folded = true;
    }
    cli_add_path(doc, a->decision);
    cli_add_changes(doc, a->decision);
    cli_add_outlook(doc, a->decision->summary, true);
    add_head(doc, a);
    cli_compare_tables(doc, a);
    cli_add_step_details(doc, a->decision);
}

/* ---- for programs ---- */

static json_t *difference_tree(const struct ha_comparison *c,
                               const struct ha_difference *d)
{
    const struct sim_comparison *found = &d->found;
    const struct ha_finding *b = &c->finding[d->b];

    return json_pack(
        "{s:o, s:o, s:o, s:o, s:o, s:s, s:b, s:o}", "a",
        cli_json_text(c->finding[d->a].target->name), "b",
        cli_json_text(b->target->name), "service", cli_json_text(ha_focus(b)->name),
        "difference_min_per_year",
        cli_json_estimate(found->difference, b->result->year_s / 60, found->confidence),
        "ratio", cli_json_estimate(found->ratio, 1, found->confidence), "verdict",
        sim_verdict_text(found->verdict), "paired", found->is_paired, "how",
        cli_json_text(found->how));
}

static json_t *misfits_tree(const struct ha_comparison *c)
{
    json_t *list = json_array();

    for (uint32_t at = 0; at < c->n_misfits; at++) {
        const struct ha_misfit *m = &c->misfit[at];

        cli_json_push(
            list, json_pack("{s:o, s:o, s:o}", "design", cli_json_text(m->name),
                            "nodes_needed",
                            m->n_needed > 0 ? json_integer(m->n_needed) : json_null(),
                            "setting", cli_json_text_or_null(m->setting)));
    }
    return list;
}

static json_t *tree(const void *answer)
{
    const struct cli_compare_answer *a = answer;
    const struct ha_comparison *c = a->comparison;
    json_t *root = cli_json_root("nines.compare/v1");
    json_t *designs = json_array();
    json_t *differences = json_array();

    for (uint32_t i = 0; i < c->n; i++) {
        cli_json_push(designs, cli_result_tree(&c->finding[i], a->effort));
    }
    for (uint32_t i = 0; i < c->n_differences; i++) {
        json_t *difference = difference_tree(c, &c->difference[i]);

        if (a->change != NULL) {
            cli_json_set(difference, "change", cli_change_json(a->change[i]));
        }
        if (a->change != NULL && a->review != NULL) {
            cli_json_set(difference, "gate",
                         cli_review_json(cli_review_of(a, i), a->change[i].verdict));
        }
        cli_json_push(differences, difference);
    }
    cli_json_set(root, "seed", json_integer((json_int_t)a->effort->seed));
    cli_json_set(root, "advice", cli_advice_tree(a->decision));
    cli_json_set(root, "designs", designs);
    cli_json_set(root, "fixed", cli_fixed_tree(a->decision));
    cli_json_set(root, "differences", differences);
    cli_json_set(root, "break_even", cli_break_even_json(c));
    cli_json_set(root, "left_out", cli_json_text_or_null(c->left_out));
    cli_json_set(root, "do_not_fit", misfits_tree(c));
    return root;
}

static json_t *rows(const void *answer)
{
    const struct cli_compare_answer *a = answer;
    const struct ha_comparison *c = a->comparison;
    json_t *list = cli_result_rows(c->finding, c->n);

    for (uint32_t i = 0; i < c->n_differences; i++) {
        const struct ha_difference *d = &c->difference[i];
        const struct ha_finding *b = &c->finding[d->b];
        char measure[sizeof(struct ha_name) + 16];

        snprintf(measure, sizeof(measure), "downtime_minus_%s",
                 ha_short(c->finding[d->a].target->name, 60).s);
        cli_result_row(list, b, ha_focus(b)->name, "", measure, "min/year",
                       ha_scaled(d->found.difference, b->result->year_s / 60));
    }
    return cli_rows_list_outcomes(list, a->decision);
}

static json_t *tests(const void *answer)
{
    const struct cli_compare_answer *a = answer;
    const struct ha_comparison *c = a->comparison;
    json_t *suites = cli_result_tests(c->finding, c->n, a->effort, a->decision);
    struct sim_arena arena;

    if (a->change == NULL || a->effort->fail_on != CLI_FAIL_ON_WORSE) {
        return suites;
    }
    json_t *suite = cli_test_suite(suites, "changes", NULL);

    sim_arena_init(&arena);
    for (uint32_t i = 0; i < c->n_differences; i++) {
        const char *name = c->target[c->difference[i].b].name;

        cli_test_outcome(
            cli_test_case(suite, sim_arena_printf(&arena, "%s is not worse", name)),
            cli_outcome_of(
                ha_review_verdict(cli_review_of(a, i), a->change[i].verdict)),
            change_words(&arena, a, i), "");
    }
    sim_arena_clear(&arena);
    return suites;
}

const struct cli_view cli_compare_view = {
    .document = document, .tree = tree, .rows = rows, .tests = tests};
