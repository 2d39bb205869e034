/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The answer of `nines run`: the verdict and the advice, then result, causes and next
 * commands. In a terminal without -v, a design gets its first screen instead.
 * Nothing depends on how long the run took, so that equal seeds give equal text.
 */
#include "cli/views/run_view.h"

#include <math.h>
#include <string.h>

#include "cli/views/advice_screen.h"
#include "cli/views/changes_view.h"
#include "cli/views/recovery_view.h"
#include "cli/views/outcomes_json.h"
#include "cli/views/result_tree.h"
#include "cli/views/steps_view.h"
#include "models/inputs/input_range.h"
#include "models/advice/verdict.h"

#define MORE_CAUSES  8
#define BAR_CELLS    12
#define BAR          "████████████" /* BAR_CELLS of them */
#define LEAST_CHANCE 0.001          /* smaller ones are shown as "one in N" */

static void begin_values(struct cli_document *doc)
{
    cli_block(doc, CLI_VALUES);
    doc->last->column[0].least = 20;
    doc->last->column[1].least = 17;
}

static void add_sure(struct cli_document *doc, const struct sim_result *r,
                     const char *label, const char *value, const char *interval)
{
    cli_row(doc, label, value,
            strcmp(r->method, "exact") == 0 ? "exact"
                                            : cli_text(doc, "%.0f%% confidence: %s",
                                                       100 * r->confidence, interval));
}

static void add_duration(struct cli_document *doc, const struct sim_result *r,
                         const char *label, struct sim_estimate seconds)
{
    if (seconds.is_known) {
        add_sure(doc, r, label, ha_duration(seconds).s,
                 ha_duration_interval(seconds).s);
    }
}

static void add_method(struct cli_document *doc, const struct cli_run_answer *a)
{
    const struct sim_result *r = a->finding.result;

    cli_below(doc, "%s", cli_method_words(doc, &a->finding));
    doc->last->is_quiet = true;
    if (strcmp(r->method, "exact") != 0) {
        cli_add(doc, ", seed %llu", (unsigned long long)r->seed);
    }
}

static void add_head(struct cli_document *doc, const struct cli_run_answer *a)
{
    const struct sim_result *r = a->finding.result;

    cli_add_target(doc, a->finding.target);
    add_method(doc, a);
    if (r->is_partial) {
        cli_below(doc, "Partial result:")->role = CLI_BAD;
        cli_add(doc, " %s; the intervals are those reached so far",
                cli_why_partial(a->effort, a->is_stopped));
    }
}

static const char *rarer_than(struct cli_document *doc, const struct sim_result *r,
                              double years)
{
    return cli_text(doc, "%.0f%% confidence: fewer than one in %s years",
                    100 * r->confidence,
                    ha_rounded(years, ha_step(years, years / 10)).s);
}

static void add_outages(struct cli_document *doc, const struct sim_result *r,
                        const struct sim_service_result *s)
{
    const double half = ha_duration_quantile(s, 0.5);

    add_sure(doc, r, "Outages per year", ha_frequency(s->outages_per_year).s,
             ha_frequency_interval(s->outages_per_year).s);
    if (half > 0) {
        cli_row(doc, "  duration", cli_text(doc, "half under %s", ha_about(half, 2).s));
        cli_cell(doc, "1 in 100 over %s", ha_about(ha_duration_quantile(s, 0.99), 2).s);
    } else if (s->mean_outage_s.is_known) {
        cli_row(doc, "  duration");
        cli_cell(doc, "%s on average", ha_duration(s->mean_outage_s).s);
    }
}

/* Some requests also fail while others succeed. Of an application this is the second
 * measure; of other designs it is said when it adds 2 % or more. */
static void add_failed(struct cli_document *doc, const struct cli_run_answer *a)
{
    const struct sim_service_result *s = ha_focus(&a->finding);

    if (s->failed_share.is_known &&
        (a->finding.target->design.counts_failed_requests ||
         s->failed_share.value > 1.02 * s->unavailability.value)) {
        cli_row(
            doc, "Failed requests",
            cli_text(doc, "%s/yr",
                     ha_duration(ha_downtime_s(a->finding.result, s->failed_share)).s),
            "partial failures included");
    }
}

static void add_periods(struct cli_document *doc, const struct cli_run_answer *a)
{
    const struct sim_result *r = a->finding.result;
    const struct sim_service_result *s = ha_focus(&a->finding);
    const struct ha_slo *slo = &a->effort->slo;
    const struct ha_window_words words = ha_slo_words(slo, r->year_s);
    const double worst = ha_window_quantile(s, 0.95);

    if (s->slo_met_share.is_known) {
        cli_item(doc, "%s%s met in", slo->is_asked ? "SLO" : slo->text,
                 slo->is_asked ? "" : "%");
        cli_cell(doc, "%s%% of %s", ha_of_100(s->slo_met_share).s, words.plural);
        cli_cell(doc, "error budget: %s %s", ha_about(r->budget_s, 3).s, words.per);
    }
    if (worst >= 0 && slo->window_s == 0) {
        cli_row(doc, "Worst year in 20",
                worst > 0 ? ha_about(worst, 3).s : "no downtime");
    }
}

static void add_cost(struct cli_document *doc, const struct ha_target *target)
{
    const struct ha_cost *cost = &target->cost;

    if (cost->is_known) {
        cli_row(doc, "Cost per month", ha_money(ha_cost_own(cost)).s,
                cli_cost_words(target));
    }
    if (cost->is_known && !target->design.host.is_dedicated) {
        cli_add(doc, "; whole cluster %s", ha_money(cost->host).s);
    }
}

/* "2.3 %", or "one in 35 000" for small chances. */
static const char *chance_words(struct cli_document *doc, double p)
{
    return p > 0 && p < LEAST_CHANCE
               ? cli_text(doc, "one in %s",
                          ha_rounded(1 / p, ha_step(1 / p, 0.05 / p)).s)
               : cli_text(doc, "%s%%",
                          ha_of_100((struct sim_estimate){p, p, p, true}).s);
}

/* The probability of an event within 1, 5 and 10 years of the start. */
static void add_chances(struct cli_document *doc, const struct sim_result *r,
                        const struct sim_service_result *s, const char *first_label)
{
    const char *const label[] = {first_label, "  within 5 years", "  within 10 years"};
    const struct sim_estimate p[] = {s->prob_outage_first_year, s->prob_outage_5y,
                                     s->prob_outage_10y};

    for (size_t i = 0; i < 3; i++) {
        if (p[i].is_known) {
            add_sure(doc, r, label[i], chance_words(doc, p[i].value),
                     p[i].value > 0 && p[i].value < LEAST_CHANCE
                         ? cli_text(doc, "%s to %s", chance_words(doc, p[i].low),
                                    chance_words(doc, p[i].high))
                         : cli_text(doc, "%s%%", ha_of_100_interval(p[i]).s));
        }
    }
}

static void add_downtime(struct cli_document *doc, const struct cli_run_answer *a)
{
    const struct sim_result *r = a->finding.result;
    const struct sim_service_result *s = ha_focus(&a->finding);
    const struct sim_estimate part = ha_changeable_s(r, s);
    const bool by_requests = a->finding.target->design.measures_requests;

    cli_row(doc, "Availability", ha_availability(s->unavailability.value).s);
    cli_cell(doc, "%s nines", ha_nines(s->unavailability.value).s);
    add_duration(doc, r, by_requests ? "Failed requests/yr" : "Downtime per year",
                 ha_downtime_s(r, s->unavailability));
    if (part.is_known && part.high <= 0) {
        cli_row(doc, "  avoidable by design", "nothing");
    } else {
        add_duration(doc, r, "  avoidable by design", part);
    }
    add_periods(doc, a);
    if (!by_requests) {
        add_outages(doc, r, s);
        add_failed(doc, a);
    }
    cli_add_change_rows(doc, &a->finding.target->design);
    if (a->effort->is_first_year) { /* in a new system, no part has aged */
        add_duration(doc, r, "Time to first outage", s->mttff_s);
        add_duration(doc, r, "Downtime in year 1",
                     ha_downtime_s(r, s->first_year_unavailability));
        add_chances(doc, r, s, "Outage within 1 year");
    }
}

static void add_result(struct cli_document *doc, const struct cli_run_answer *a)
{
    const struct sim_result *r = a->finding.result;
    const struct sim_service_result *s = ha_focus(&a->finding);
    double years;

    begin_values(doc);
    if (a->finding.target->model->is_absorbing) { /* it ends with its first loss */
        add_duration(doc, r, "Mean time to loss", s->mttff_s);
        if (!s->mttff_s.is_known) {
            cli_row(doc, "Mean time to loss", "unknown");
        }
        add_chances(doc, r, s, "Lost within 1 year");
        return;
    }
    if (!s->unavailability.is_known) {
        cli_row(doc, "Availability", "unknown: stopped too early");
        return;
    }
    if (ha_none_seen(r, s, &years)) {
        cli_row(doc, "Availability");
        cli_cell(doc, "at least %s, %.0f%% confidence (%s nines)",
                 ha_availability(s->unavailability.high).s, 100 * r->confidence,
                 ha_nines(s->unavailability.high).s);
        cli_row(doc, "Outages");
        cli_cell(doc, "none seen in %s years; %s", ha_count(r->simulated_years).s,
                 rarer_than(doc, r, years));
        add_periods(doc, a);
    } else {
        add_downtime(doc, a);
    }
    cli_add_recovery_rows(doc, &a->finding);
    add_cost(doc, a->finding.target);
}

static void add_input_range(struct cli_document *doc, const struct ha_finding *finding)
{
    struct ha_input_range range;

    ha_input_range(finding, &range);
    if (range.downtime_s.is_known) {
        cli_paragraph(doc,
                      "Failure rates are estimates, and the simulation takes them as "
                      "exact. The real downtime may be %s.",
                      ha_input_range_words(&range).s);
        doc->last->is_folded = true;
    }
    cli_add_sentence(doc, range.left_out);
}

/* One row for a service other than the judged one. */
static void add_service(struct cli_document *doc, const struct sim_result *r,
                        const struct sim_service_result *s)
{
    const struct sim_estimate down = ha_downtime_s(r, s->unavailability);
    const struct sim_estimate rate = s->outages_per_year;
    const char *label = ha_service_words(s->name);
    double years;

    if (ha_none_seen(r, s, &years)) {
        cli_row(doc, label, cli_text(doc, "none seen; %s", rarer_than(doc, r, years)));
    } else if (ha_service_is_event(s->name)) {
        add_sure(doc, r, label,
                 cli_text(doc, "%s%s", ha_frequency(rate).s,
                          rate.value >= 0.2 ? " a year" : ""),
                 ha_frequency_interval(rate).s);
    } else {
        add_sure(doc, r, label,
                 cli_text(doc, "%s%s", ha_duration(down).s,
                          strcmp(ha_duration(down).s, "not known") == 0 ? "" : "/yr"),
                 ha_duration_interval(down).s);
    }
}

/* Writes lost by each loss of data. They follow from the backup schedule. */
static void add_lost_writes(struct cli_document *doc, const struct ha_backup *backup)
{
    const struct ha_text most = ha_length_of_time(backup->most_lost_s);

    cli_row(doc, "  each loses");
    if (!backup->is_made) {
        cli_cell(doc, "all writes");
        cli_cell(doc, "no backup: %s is off", backup->by);
        return;
    }
    cli_cell(doc, "%s of writes", ha_length_of_time(backup->mean_lost_s).s);
    if (backup->is_assumed) {
        cli_cell(doc, "on average; a backup every %s is assumed", most.s);
    } else {
        cli_cell(doc, "on average; at most %s (%s)", most.s, backup->by);
    }
}

static void add_services(struct cli_document *doc, const struct cli_run_answer *a)
{
    const struct sim_result *r = a->finding.result;
    int n_shown = 0;

    for (uint32_t i = 0; i < r->n_services; i++) {
        if (i == a->finding.focus || !r->service[i].unavailability.is_known ||
            strcmp(r->service[i].name, HA_FAILOVER_SERVICE) == 0) {
            continue;
        }
        if (n_shown++ == 0) {
            cli_paragraph(doc, "Downtime above means: %s. Other services:",
                          ha_service_words(ha_focus(&a->finding)->name));
            begin_values(doc);
            doc->last->is_attached = true;
        }
        add_service(doc, r, &r->service[i]);
        if (ha_service_is_event(r->service[i].name) && a->finding.target->has_design) {
            add_lost_writes(doc, &a->finding.target->backup);
        }
    }
    cli_add_service_hint(doc, &a->finding, 1, a->effort);
}

static void add_cause(struct cli_document *doc, const char *name, struct ha_text time,
                      double share, double largest)
{
    const long cells = lround(BAR_CELLS * fmin(share / largest, 1));

    cli_row(doc, cli_text(doc, "  %s", ha_short(ha_cause_words(name), 60).s), time.s,
            share < 0.005 ? "<1%" : cli_text(doc, "%.0f%%", 100 * share),
            cells > 0 ? cli_text(doc, "%.*s", (int)(cells * (long)strlen("█")), BAR)
                      : "▏");
}

static void add_causes(struct cli_document *doc, const struct cli_run_answer *a)
{
    const double total_s =
        ha_focus(&a->finding)->unavailability.value * a->finding.result->year_s;
    const struct ha_scale scale = ha_scale_column(total_s);
    struct ha_cause_rows rows;
    const uint32_t n_causes =
        a->n_causes == CLI_USUAL_CAUSES ? MORE_CAUSES : a->n_causes;
    double rest_s = 0;

    ha_causes_rank(&a->finding, 1, &rows);
    if (rows.n == 0 || !(total_s > 0)) {
        return;
    }
    const struct ha_column column = ha_column_for(rows.row[0].of_most_s, scale);
    const double largest = rows.row[0].most_s / total_s;
    struct cli_block *table = cli_block(doc, CLI_TABLE);

    table->may_split = true;
    table->column[0].least = 42;
    table->column[1] = (struct cli_column){.least = 8, .is_right = true};
    table->column[2] = (struct cli_column){.least = 5, .is_right = true};
    table->column[3].is_optional = true;
    cli_row(doc, cli_causes_title(doc, &a->finding))->role = CLI_STRONG;
    cli_cell(doc, "%s", scale.per_year);
    for (uint32_t i = 0; i < rows.n; i++) {
        const double down_s = rows.row[i].most_s;

        if (i < n_causes) {
            add_cause(doc, ha_cause_words(rows.row[i].name),
                      ha_in_column(down_s, column), down_s / total_s, largest);
        } else {
            rest_s += down_s;
        }
    }
    if (rows.n > n_causes) {
        const uint32_t n = rows.n - n_causes;

        add_cause(doc, cli_text(doc, "%u other cause%s", n, cli_plural(n)),
                  ha_in_column(rest_s, column), rest_s / total_s, largest);
    }
    if (a->decision->gap.setting == NULL) { /* else the sentence on the gap says it */
        cli_add_cause_advice(doc, &a->finding, 1);
    }
}

static void add_verdict(struct cli_document *doc, const struct cli_run_answer *a)
{
    const struct ha_slo *slo = &a->effort->slo;
    const struct ha_finding *f = &a->finding;
    const struct sim_result *r = f->result;
    const struct sim_service_result *s = ha_focus(f);
    const struct ha_window_words words = ha_slo_words(slo, r->year_s);
    const enum ha_verdict verdict = ha_slo_judge_service(slo, s);
    const bool is_met = verdict == HA_SLO_MET;
    const struct ha_advice_row *row = &a->decision->row[0];
    const char *rule = cli_text(doc, "%% of %s meet %s%% (target %.4g%%)", words.plural,
                                slo->text, 100 * slo->sure);

    if (row->is_unreachable) {
        cli_paragraph(doc, "SLO not met:")->role = CLI_BAD;
        cli_add(doc, " No request succeeds.");
    } else if (row->judgement.slo_reason == HA_REASON_UNREAD) {
        cli_paragraph(doc, "SLO undecided: %s.", ha_reason_words(HA_REASON_UNREAD));
    } else if (verdict != row->verdict) {
        cli_paragraph(doc, "SLO undecided: it is met only if an assumption holds.");
    } else if (ha_slo_mean_decides(slo, s->slo_met_share, s->unavailability)) {
        cli_paragraph(doc, "SLO %s: %s.", ha_met_words(verdict),
                      ha_slo_mean_words(slo, s->unavailability).s);
    } else if (verdict != HA_SLO_OPEN) {
        cli_paragraph(doc, "SLO %s:", ha_met_words(verdict))->role =
            is_met ? CLI_GOOD : CLI_BAD;
        cli_add(doc, " %s%s%s.", ha_of_100(s->slo_met_share).s, rule,
                !is_met && s->unavailability.value <= slo->target_miss
                    ? ", although the average availability does"
                    : "");
    } else if (s->slo_met_share.is_known) {
        cli_paragraph(doc, "SLO %s: %s%s.", ha_advice_verdict(row),
                      ha_of_100_interval(s->slo_met_share).s, rule);
    } else if (!s->unavailability.is_known) {
        cli_paragraph(doc, "SLO undecided: stopped too early. Give it more time.");
    } else {
        cli_paragraph(doc,
                      "SLO undecided: method %s does not give single %s. "
                      "Simulate them: --method crude",
                      r->method, words.plural);
    }
}

static void add_health(struct cli_document *doc, const struct cli_run_answer *a)
{
    const struct sim_result *r = a->finding.result;

    for (uint32_t i = 0; i < r->n_services; i++) {
        if (r->service[i].is_flagged && (i == a->finding.focus || doc->has_detail)) {
            cli_paragraph(doc, "Unreliable estimate")->role = CLI_BAD;
            cli_add(doc, " (%s): %s", r->service[i].name, r->service[i].why);
        }
    }
    if (!r->is_repeatable && r->years_to_repeat > 0) {
        cli_paragraph(doc, "Stopped by %s. To repeat this result: --years %.17g",
                      a->is_stopped ? "an interruption" : "the time limit",
                      r->years_to_repeat);
    }
}

/* The verdict on the design as written gives the exit code, so it comes first. */
static void add_answer(struct cli_document *doc, const struct cli_run_answer *a)
{
    const struct ha_decision *decision = a->decision;
    const bool is_asked = a->effort->slo.is_asked;
    const char *verdict =
        !is_asked || decision->row[decision->chosen].finding.result != a->finding.result
            ? decision->summary->verdict
            : decision->summary->holds;

    const struct ha_judgement j = decision->row[0].judgement;
    const bool loss_leads =
        j.loss == j.all && j.slo != j.all && (is_asked || j.loss == HA_SLO_OPEN);
    const bool guess_leads = j.all == HA_SLO_OPEN;

    if (loss_leads) {
        cli_add_survive_verdict(doc, decision);
    }
    if (is_asked) {
        cli_add_sentence(doc, decision->summary->unread.text);
        add_verdict(doc, a);
        doc->last->is_attached = doc->last->is_attached || loss_leads;
    }
    cli_add_sentence(doc, guess_leads ? decision->summary->guess.text : NULL);
    cli_add_headline(doc, decision, is_asked || loss_leads);
    cli_add_sentence(doc, is_asked ? NULL : decision->summary->unread.text);
    cli_add_sentence(doc, guess_leads ? NULL : decision->summary->guess.text);
    cli_add_sentence(doc, verdict);
    cli_add_slo_rule(doc, decision, a->effort);
    if (!loss_leads) {
        cli_add_survive_verdict(doc, decision);
    }
    cli_add_caveats(doc, decision);
    cli_add_summary(doc, decision, a->effort);
    cli_add_path(doc, decision);
    cli_add_changes(doc, decision);
}

static void document(struct cli_document *doc, const void *answer)
{
    const struct cli_run_answer *a = answer;

    if (a->weakness != NULL && cli_is_brief(doc)) {
        struct cli_advice_screen s = {
            {.doc = doc}, a->decision, a->effort, a->is_stopped, HA_FOR_DESIGN};

        cli_say_head(&s);
        cli_advice_screen_end(&s);
        return;
    }
    add_answer(doc, a);
    add_head(doc, a);
    doc->indent = 2;
    add_result(doc, a);
    add_input_range(doc, &a->finding);
    add_services(doc, a);
    add_causes(doc, a);
    if (a->effort->is_sensitivity) {
        cli_run_sensitivity(doc, &a->finding);
    }
    if (doc->has_detail) {
        cli_run_details(doc, &a->finding);
    }
    add_health(doc, a);
    if (a->finding.target->has_design) {
        cli_add_sentence(
            doc, a->decision->gap.setting != NULL ? a->decision->summary->gap : NULL);
        cli_add_step_details(doc, a->decision);
        cli_run_next(doc, a);
    }
}

static json_t *tree(const void *answer)
{
    const struct cli_run_answer *a = answer;

    json_t *root = cli_result_tree(&a->finding, a->effort);

    cli_json_set(root, "advice", cli_advice_tree(a->decision));
    cli_json_set(root, "fixed", cli_fixed_tree(a->decision));
    return root;
}

static json_t *rows(const void *answer)
{
    const struct cli_run_answer *a = answer;

    return cli_rows_list_outcomes(cli_result_rows(&a->finding, 1), a->decision);
}

static json_t *tests(const void *answer)
{
    const struct cli_run_answer *a = answer;

    return cli_result_tests(&a->finding, 1, a->effort, a->decision);
}

static json_t *year_rows(const void *answer)
{
    const struct cli_run_answer *a = answer;
    const struct sim_service_result *s = ha_focus(&a->finding);
    json_t *list = cli_rows("service,rank,downtime_s,weight");

    for (uint32_t i = 0; i < s->n_windows; i++) {
        const double weight = s->window_weight != NULL ? s->window_weight[i] : 1;

        cli_json_push(list, json_pack("[o, i, o, o]", cli_json_text(s->name), i + 1,
                                      cli_json_number(s->window_downtime_s[i]),
                                      cli_json_number(weight)));
    }
    return list;
}

const struct cli_view cli_run_view = {
    .document = document, .tree = tree, .rows = rows, .tests = tests};
const struct cli_view cli_years_view = {.rows = year_rows};
