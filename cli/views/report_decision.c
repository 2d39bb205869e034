/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The first page of a report. */
#include "cli/views/report_view.h"
#include "models/inputs/input_range.h"

static struct sim_estimate downtime_of(const struct ha_finding *f)
{
    return ha_downtime_s(f->result, ha_focus(f)->unavailability);
}

static enum ha_verdict verdict_of(const struct ha_comparison *c, uint32_t i)
{
    return ha_slo_judge(&c->slo, ha_focus(&c->finding[i])->slo_met_share);
}

static const char *const verdict_words[] = {"meets", "misses", "may or may not meet"};

static void add_range_and_cost(struct cli_document *doc, const struct ha_finding *f)
{
    struct ha_input_range range;

    ha_input_range(f, &range);
    if (range.downtime_s.is_known) {
        cli_add(doc, " Failure rates are estimates: the real downtime may be %s.",
                ha_input_range_words(&range).s);
    }
    if (f->target->cost.is_known) {
        cli_add(doc, " It costs %s a month (%s).",
                ha_money(ha_cost_own(&f->target->cost)).s, cli_cost_words(f->target));
    }
}

/* ---- one design ---- */

/* " About 27 % of years exceed the 52.6 min of downtime that 99.99 % allows." */
static void add_periods(struct cli_document *doc, const struct ha_finding *f,
                        const struct ha_slo *slo)
{
    const struct sim_estimate met = ha_focus(f)->slo_met_share;
    const struct ha_window_words words = ha_slo_words(slo, f->result->year_s);
    const struct sim_estimate broken = {1 - met.value, 1 - met.high, 1 - met.low, true};

    if (!met.is_known || !(f->result->budget_s > 0)) {
        return;
    }
    if (broken.value < 1e-3) {
        cli_add(doc, " Practically all %s stay within", words.plural);
    } else {
        cli_add(doc, " About %s %% of %s exceed", ha_of_100(broken).s, words.plural);
    }
    cli_add(doc, " the %s of downtime that %s %% allows.",
            ha_about(f->result->budget_s, 3).s, slo->text);
}

static void add_downtime(struct cli_document *doc, const struct ha_finding *f,
                         const struct ha_slo *slo)
{
    const struct sim_service_result *s = ha_focus(f);
    const struct sim_estimate down = downtime_of(f);
    struct ha_cause_rows rows;

    cli_add(doc, " for ");
    cli_add(doc, "%s", ha_duration(down).s)->role = CLI_STRONG;
    cli_add(doc, " in an average year");
    if (down.low < down.high) {
        cli_add(doc, " (%.0f %% sure: %s)", 100 * f->result->confidence,
                ha_duration_interval(down).s);
    }
    cli_add(doc, ", which is %s availability.",
            ha_availability(s->unavailability.value).s);
    add_periods(doc, f, slo);
    ha_causes_rank(f, 1, &rows);
    if (rows.n > 0) {
        cli_add(doc, " Largest cause: %s (%.0f %%).", rows.row[0].name,
                100 * rows.row[0].most_s / down.value);
    }
    add_range_and_cost(doc, f);
    if (s->is_flagged) {
        cli_line(doc, "Unreliable estimate")->role = CLI_STRONG;
        cli_add(doc, ": %s.", s->why);
    }
}

static void add_one(struct cli_document *doc, const struct ha_comparison *c)
{
    const struct ha_finding *f = &c->finding[0];
    double years;

    if (c->slo.is_asked) {
        cli_paragraph(doc, "%s ", f->target->name);
        cli_add(doc, "%s", verdict_words[verdict_of(c, 0)])->role = CLI_STRONG;
        cli_add(doc, " the SLO: %s %% in at least %.4g %% of %s.", c->slo.text,
                100 * c->slo.sure, ha_slo_words(&c->slo, f->result->year_s).plural);
        doc->last->is_answer = true;
    }
    cli_add_name(doc, f->target->name, NULL);
    doc->last->is_answer = true;
    if (f->target->about[0] != '\0') {
        cli_add(doc, " (%s)", f->target->about);
    }
    cli_add(doc, ": %s", ha_service_words(ha_focus(f)->name));
    if (!ha_focus(f)->unavailability.is_known) {
        cli_add(doc, ": nothing was simulated.");
    } else if (ha_none_seen(f->result, ha_focus(f), &years)) {
        cli_add(doc, " was never seen in %s simulated years.",
                ha_count(f->result->simulated_years).s);
    } else {
        add_downtime(doc, f, &c->slo);
    }
}

/* ---- several designs ---- */

/* Cheaper designs than the chosen one, of which it is not known whether they meet the
 * SLO. */
static void add_undecided(struct cli_document *doc, const struct ha_comparison *c,
                          const struct ha_cost *chosen)
{
    for (uint32_t i = 0; i < c->n; i++) {
        const struct ha_target *target = c->finding[i].target;

        if (chosen->is_known && target->cost.is_known &&
            ha_cost_own(&target->cost) < ha_cost_own(chosen) &&
            verdict_of(c, i) == HA_SLO_OPEN) {
            cli_line(doc, "%s", target->name)->role = CLI_STRONG;
            cli_add(doc,
                    " costs less and may meet the SLO too: simulate longer to decide.");
        }
    }
}

static void add_choice(struct cli_document *doc, const struct ha_comparison *c)
{
    const struct ha_choice choice = ha_comparison_choose(c);
    const struct ha_finding *f = &c->finding[choice.design];

    cli_paragraph(doc, "%sTake ",
                  c->slo.is_asked && !choice.meets_slo
                      ? cli_text(doc, "None of these designs is known to meet %s %%. ",
                                 c->slo.text)
                      : "");
    doc->last->is_answer = true;
    cli_add(doc, "%s", f->target->name)->role = CLI_STRONG;
    if (choice.meets_slo) {
        cli_add(doc, ": the %sdesign that meets %s %%",
                choice.is_cheapest ? "cheapest " : "", c->slo.text);
    } else {
        cli_add(doc, choice.is_cheapest
                         ? ": the cheapest of those with the least downtime"
                         : ": it has the least downtime");
    }
    cli_add(doc, ", with %s of downtime in an average year.",
            ha_duration(downtime_of(f)).s);
    add_range_and_cost(doc, f);
    if (choice.meets_slo) {
        add_undecided(doc, c, &f->target->cost);
    }
}

static void add_designs(struct cli_document *doc, const struct ha_comparison *c)
{
    cli_table(doc, "design", "downtime a year", "worst year in 20");
    if (c->slo.is_asked) {
        cli_cell(doc, "%s %%", c->slo.text);
    }
    cli_cell(doc, "cost a month");
    for (uint32_t i = 0; i < c->n; i++) {
        const struct ha_finding *f = &c->finding[i];
        const struct ha_cost *cost = &f->target->cost;
        const double worst = ha_window_quantile(ha_focus(f), 0.95);

        cli_row(doc, f->target->name)->role = CLI_STRONG;
        cli_line(doc, "%s", f->target->about);
        cli_cell(doc, "%s", ha_duration(downtime_of(f)).s);
        cli_line(doc, "%s", ha_duration_interval(downtime_of(f)).s);
        cli_cell(doc, "%s", worst >= 0 ? ha_about(worst, 3).s : "-");
        if (c->slo.is_asked) {
            cli_cell(doc, "%s", verdict_words[verdict_of(c, i)])->role = CLI_STRONG;
            cli_add(doc, " the SLO");
        }
        cli_cell(doc, "%s", cost->is_known ? ha_money(ha_cost_own(cost)).s : "-");
    }
}

void cli_report_decision(struct cli_document *doc, const struct cli_compare_answer *a)
{
    if (a->comparison->n == 1) {
        add_one(doc, a->comparison);
    } else {
        add_choice(doc, a->comparison);
        add_designs(doc, a->comparison);
    }
    if (a->is_stopped) {
        cli_paragraph(doc, "Partial")->role = CLI_STRONG;
        cli_add(doc, ": the simulation was interrupted.");
    }
}
