/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Lists the facts below the table: the verdicts, what to do, why, and what to beware
 * of. Each call of `add` says which media print a fact, and how much it weighs. A
 * medium lacks a fact only if it has no use for it, or says it in another place.
 */
#include "models/advice/words/decision_facts.h"

#include <string.h>

#include "models/advice/steps/step_migration.h"
#include "models/advice/words/decision_words.h"
#include "models/analysis/cause_ranking.h"
#include "models/fleet/fleet_load.h"
#include "models/inputs/input_range.h"
#include "models/text/shown_values.h"

#define SCREENS (HA_ON_SCREEN | HA_ON_GATE)
#define REVIEWS (HA_ON_REPORT | HA_ON_SLIDE)
#define ADVICE  (HA_ON_SCREEN | HA_ON_DETAIL | REVIEWS)

#define TEXT(...) sim_arena_printf(f->arena, __VA_ARGS__)

const char *ha_uncertainty_words(struct sim_arena *arena,
                                 const struct ha_advice_row *row)
{
    struct ha_input_range range;

    ha_input_range(&row->finding, &range);
    if (!range.downtime_s.is_known || row->is_unreliable) {
        return row->finding.target->regions != NULL
                   ? "Failure rates, failover times and failover odds are estimates."
                   : NULL;
    }
    return sim_arena_printf(
        arena, "%s to %s/yr (%.0f%% range)%s%s.", ha_about(range.downtime_s.low, 2).s,
        ha_about(range.downtime_s.high, 2).s, 100 * HA_INPUT_CONFIDENCE,
        range.beside != NULL ? ", including " : "",
        range.beside != NULL ? range.beside : "");
}

static const char warning[] = "Warning";

/* A fact without a text is left out. */
static void add(struct ha_facts *f, unsigned media, enum ha_fact_weight weight,
                const char *label, const char *text)
{
    if (text != NULL && (f->medium & media) != 0 && f->n < HA_MOST_FACTS) {
        f->fact[f->n++] = (struct ha_fact){label, text, weight, label == warning};
    }
}

static void add_verdict(struct ha_facts *f, const char *label, const char *text,
                        bool is_missed)
{
    f->fact[f->n++] = (struct ha_fact){label, text, HA_FACT_ANSWER, is_missed};
}

static const char *form(const struct ha_facts *f, struct ha_hinted words)
{
    return f->medium == HA_ON_SLIDE ? words.plain : words.text;
}

const char *ha_fact_label(const struct ha_facts *f, uint32_t i)
{
    return i > 0 && strcmp(f->fact[i - 1].label, f->fact[i].label) == 0
               ? ""
               : f->fact[i].label;
}

/* ---- requirements ---- */

void ha_facts_add_requirements(struct ha_facts *f, const struct ha_decision *d)
{
    const struct ha_summary *s = d->summary;
    const struct ha_requirements demand = d->demand;
    const struct ha_objectives *limit = &d->wishes.path.objectives;
    const struct ha_judgement own = s->recommended->row->judgement;
    const bool lacks_recovery = s->recommended->row->lacks_recovery;

    if (d->slo.is_asked) {
        add_verdict(f, TEXT("SLO %s%%", d->slo.text), s->slo, own.slo == HA_SLO_MISSED);
    }
    if (d->aside.sure != NULL) {
        add_verdict(
            f, "Option",
            TEXT("The cheapest of those compared that is known to meet the SLO: %s.",
                 d->aside.sure->title),
            false);
    }
    if (demand.survive.loss > HA_SURVIVES_NONE) {
        const char *outcome = ha_outcome_words(own.loss, s->best.loss);

        if (own.loss == HA_SLO_MET && s->best.loss == HA_SLO_MET &&
            s->current->row->judgement.loss != HA_SLO_MET) {
            outcome = "met by the recommended design";
        }
        add_verdict(
            f, "Requirement",
            TEXT("Tolerate %s: %s.", ha_tolerance_words(demand.survive), outcome),
            own.loss == HA_SLO_MISSED);
    }
    if (limit->has_rto || limit->has_rpo) {
        const char *rto = TEXT("RTO %s", ha_length_of_time(limit->rto_s).s);
        const char *rpo = TEXT("RPO %s", ha_length_of_time(limit->rpo_s).s);
        const char *limits = limit->has_rto ? rto : rpo;

        if (limit->has_rto && limit->has_rpo) {
            limits = TEXT("%s and %s", rto, rpo);
        }
        const char *outcome = "met";

        if (lacks_recovery) {
            outcome = "not met";
        } else if (s->current->row->lacks_recovery) {
            outcome = "met only with the recommended changes";
        }
        add_verdict(f, "Requirement", TEXT("%s after a disaster: %s.", limits, outcome),
                    lacks_recovery);
    }
}

/* ---- what to do ---- */

/* Says how to simulate the settings that no patch can make. */
static const char *settings_words(const struct ha_facts *f, const struct ha_decision *d)
{
    const struct ha_words settings = d->patch.by_hand;

    if (settings.n == 0 || d->interim != NULL) {
        return NULL;
    }
    return TEXT("The patch cannot set %s%s; --set simulates that.",
                ha_shown_setting(f->arena, settings.word[0]),
                settings.n > 1 ? TEXT(" and %u more (-v)", settings.n - 1) : "");
}

/* The screen has only the first migration, because the patch names the others. Those
 * who see a slide decide without the patch. */
static void add_steps(struct ha_facts *f, const struct ha_decision *d)
{
    const struct ha_summary *s = d->summary;
    struct ha_words migrations = {.n = 0};
    uint32_t n_untried = 0;

    for (uint32_t i = 0; i < s->n_steps; i++) {
        add(f, ADVICE, HA_FACT_ANSWER, "Steps", form(f, s->step[i]));
    }
    for (const struct ha_step *step = d->path.first; step != NULL; step = step->next) {
        n_untried += step->state == HA_STEP_UNTRIED && d->path.wishes.is_untried;
        if (step->state == HA_STEP_ADVISED) {
            ha_step_list_migrations(&migrations, f->arena, &d->path, step);
        } else if (step->state == HA_STEP_HARMFUL) {
            add(f, HA_ON_SCREEN | HA_ON_REPORT, HA_FACT_EXTRA, "Steps",
                TEXT("Do not %s: %s.", step->name, step->why_not));
        } else if (step->rank == 1 && step->way != NULL) {
            add(f, HA_ON_SCREEN | REVIEWS, HA_FACT_IMPORTANT, "By hand",
                TEXT("For %s, use %s.", step->workload_title, step->way));
        }
    }
    if (n_untried > 0) {
        add(f, HA_ON_SCREEN, HA_FACT_USEFUL, "Steps",
            TEXT("%u fix%s not simulated, because this run has a fixed length.",
                 n_untried, n_untried == 1 ? " was" : "es were"));
    }
    add(f, HA_ON_SCREEN, HA_FACT_USEFUL, "By hand", settings_words(f, d));
    for (uint32_t i = 0; i < migrations.n; i++) {
        add(f, i == 0 ? HA_ON_SCREEN | REVIEWS : REVIEWS, HA_FACT_ANSWER, "Migration",
            migrations.word[i]);
    }
    add(f, ADVICE, HA_FACT_NEEDED, "Until then", s->until_then);
}

/* ---- why ---- */

/* Line 2 of the screen names a weakness. If the recommendation does not remove it, that
 * sentence would argue against the slide's title, so it becomes a fact. */
static void find_reason(struct ha_facts *f, const struct ha_decision *d)
{
    const struct ha_summary *s = d->summary;
    const struct ha_advice_row *own = s->marked != NULL ? s->marked->row : NULL;

    f->reason = s->reason.plain;
    if (own != NULL && d->by_hand == NULL && own->tolerates < HA_SURVIVES_ZONE &&
        own->tolerates <= s->asked->row->tolerates) {
        add(f, HA_ON_SLIDE, HA_FACT_NEEDED, "Risk", f->reason);
        f->reason = s->benefit;
        if (f->reason == NULL && d->slo.is_asked && own->judgement.slo == HA_SLO_MET) {
            f->reason = TEXT("That is enough for an SLO of %s%%.", d->slo.text);
        }
    }
    if (f->reason == NULL) {
        f->reason = s->why;
    }
}

/* The deck has a slide of its own for the failover. */
static void add_reasons(struct ha_facts *f, const struct ha_decision *d)
{
    const struct ha_summary *s = d->summary;
    const char *help =
        s->why != NULL && d->gap.cause != NULL ? ha_cause_advice(d->gap.cause) : "";

    if (!d->slo.is_asked && d->gap.holds != NULL && d->premises.question == NULL) {
        add(f, HA_ON_SCREEN, HA_FACT_EXTRA, "SLO",
            TEXT("%s%% would be met: its error budget holds in at least %.4g%% of "
                 "years.",
                 d->gap.holds, 100 * d->slo.sure));
    }
    add(f, ADVICE, HA_FACT_USEFUL, "Why", s->benefit != f->reason ? s->benefit : NULL);
    add(f, ADVICE, s->compares_sizes ? HA_FACT_ANSWER : HA_FACT_USEFUL, "Why",
        s->why != f->reason ? s->why : NULL);
    add(f, HA_ON_SCREEN, HA_FACT_EXTRA, "Why",
        *help != '\0' ? TEXT("%s.", ha_capital(f->arena, help)) : NULL);
    add(f, ADVICE & ~HA_ON_SLIDE, HA_FACT_USEFUL, "Failover",
        ha_failover_line(d, &f->layout));
    add(f, ADVICE & ~HA_ON_SLIDE, HA_FACT_USEFUL, "Failover", s->timeout_price);
    add(f, HA_ON_DETAIL | HA_ON_REPORT, HA_FACT_EXTRA, "Write latency", s->latency);
}

/* ---- warnings ---- */

/* Lists the warnings about each row's input, beginning with the recommended row. Only a
 * screen has those of other rows. A warning without a brief form is of no use to a
 * slide's audience. */
static void add_input_warnings(struct ha_facts *f, const struct ha_summary *s)
{
    struct ha_words said = {.n = 0};

    for (uint32_t k = 0; k <= s->n; k++) {
        const struct ha_table_row *r = k == 0 ? s->recommended : &s->row[k - 1];
        struct ha_design design = r->row->finding.target->design;

        if (f->has_nodes) {
            ha_fleet_drop_warning(&design);
        }
        for (uint32_t i = 0; i < design.n_warnings; i++) {
            const char *text =
                ha_warning_words(f->arena, s, ha_brief_warning(&design, i));
            const unsigned pages =
                design.warning_tag[i].brief[0] != '\0' ? REVIEWS : HA_ON_REPORT;

            if (!ha_words_have(said, text)) {
                ha_words_add(&said, f->arena, text);
                add(f, k == 0 ? SCREENS | pages : SCREENS,
                    k == 0 || r == s->asked || f->medium == HA_ON_GATE
                        ? HA_FACT_NEEDED
                        : HA_FACT_IMPORTANT,
                    warning, text);
            }
        }
    }
}

/* The other media say above their table what was not read, or is in doubt. */
void ha_facts_add_findings(struct ha_facts *f, const struct ha_decision *d)
{
    const struct ha_summary *s = d->summary;
    const struct ha_advice_row *own = s->recommended->row;
    const unsigned if_reliable =
        own->is_unreliable || s->current->row->is_unreliable ? 0 : REVIEWS;
    const struct sim_err *unseen = ha_row_unseen(s->current->row, false);
    const char *failed = ha_failed_requests_words(f->arena, own);

    if (d->recommends) {
        add_steps(f, d);
    }
    add(f, SCREENS | REVIEWS, HA_FACT_NEEDED, "Left out", d->premises.left_out);
    add(f, REVIEWS, HA_FACT_NEEDED, "Note", d->premises.other_store);
    if (f->medium == HA_ON_SLIDE && !f->has_nodes) {
        find_reason(f, d);
    }
    add_reasons(f, d);
    add(f, HA_ON_SCREEN | if_reliable,
        own->lacks_loss ? HA_FACT_NEEDED : HA_FACT_USEFUL, "Option",
        form(f, s->option));
    add(f, HA_ON_DETAIL, HA_FACT_USEFUL, "Option", s->options);
    if (unseen != NULL) {
        add(f, HA_ON_REPORT, HA_FACT_NEEDED, warning, TEXT("%s.", unseen->message));
        add(f, HA_ON_SLIDE, HA_FACT_NEEDED, warning,
            "A part of the input could not be read.");
    }
    add(f, if_reliable, HA_FACT_NEEDED, warning, form(f, s->guess));
    add(f, REVIEWS, HA_FACT_NEEDED, warning, form(f, s->unread));
    add(f, ADVICE, HA_FACT_ANSWER, warning, form(f, s->caveat));
    add(f, ADVICE, HA_FACT_NEEDED, warning, s->drawback);
    add(f, ADVICE, HA_FACT_ANSWER, warning, form(f, s->remaining));
    add(f, SCREENS | REVIEWS, HA_FACT_NEEDED, warning, failed);
    add(f, SCREENS, HA_FACT_NEEDED, warning,
        failed == NULL ? ha_failed_requests_words(f->arena, s->asked->row) : NULL);
    add_input_warnings(f, s);
}

/* A screen names as many assumptions as one line holds, and a page names all. On a full
 * screen, an input that changes the choice matters more than the range. */
void ha_facts_add_caveats(struct ha_facts *f, const struct ha_decision *d)
{
    const struct ha_summary *s = d->summary;
    const struct ha_advice_row *own = s->recommended->row;
    const bool has_figures = !own->is_unreliable && !s->current->row->is_unreliable;
    const bool may_mislead =
        d->prices_hosts ||
        (d->n_compared > 1 && own->finding.target->cost.has_free_pods);

    add(f, HA_ON_GATE, HA_FACT_NEEDED, "Uncertainty",
        ha_uncertainty_words(f->arena, s->current->row));
    add(f, ADVICE, HA_FACT_IMPORTANT, "Uncertainty", s->uncertainty);
    add(f, has_figures ? ADVICE : HA_ON_SCREEN, HA_FACT_NEEDED, "Uncertainty",
        form(f, s->sensitivity));
    add(f, SCREENS, HA_FACT_ANSWER, "Assumptions", s->assumptions);
    add(f, SCREENS, may_mislead ? HA_FACT_IMPORTANT : HA_FACT_EXTRA, "Assumptions",
        s->cost_basis);
    add(f, REVIEWS, HA_FACT_ANSWER, "Assumptions",
        ha_join(
            f->arena,
            ha_notes_brief(f->arena, s->asked->row->finding.target->notes, SIZE_MAX),
            s->cost_basis));
}
