/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The sentences that the first screens of `run`, `compare` and `plan` have in
 * common. */
#include "cli/views/advice_screen.h"

#include <string.h>

#include "cli/views/advice_view.h"
#include "models/advice/words/decision_facts.h"
#include "models/advice/steps/step_migration.h"
#include "models/analysis/cause_ranking.h"
#include "models/lint/patch.h"

#define TEXT(...) cli_text(s->screen.doc, __VA_ARGS__)
#define ARENA     (&s->screen.doc->arena)

const char *cli_slo_label(struct cli_advice_screen *s)
{
    return TEXT("SLO %s%%", s->decision->slo.text);
}

/* ---- above the table ---- */

void cli_say_recommendation(struct cli_advice_screen *s)
{
    const struct ha_summary *summary = s->decision->summary;

    cli_lead(&s->screen, CLI_STRONG, TEXT("Recommendation: %s", summary->action),
             TEXT("%s.", summary->place));
}

void cli_say_reason(struct cli_advice_screen *s)
{
    const struct ha_decision *d = s->decision;

    cli_say(&s->screen, CLI_MUST, s->is_gate ? NULL : d->summary->reason.text);
    cli_say(&s->screen, CLI_MUST,
            d->summary->asked->row->is_unreachable ? NULL : d->summary->unread.text);
    cli_say(&s->screen, CLI_MUST, d->premises.other_store);
}

static const char *unseen_words(struct cli_advice_screen *s)
{
    const struct sim_err *unseen =
        ha_row_unseen(s->decision->summary->asked->row, false);

    return unseen != NULL ? TEXT("Not read: %s.", unseen->message) : NULL;
}

/* Otherwise the doubts stand with the other caveats. */
static bool do_doubts_lead(const struct cli_advice_screen *s)
{
    return s->is_gate || s->decision->premises.question != NULL ||
           s->decision->summary->best.all == HA_SLO_OPEN;
}

void cli_say_doubts(struct cli_advice_screen *s)
{
    if (do_doubts_lead(s)) {
        cli_say(&s->screen, CLI_MUST, s->decision->summary->guess.text);
        cli_say(&s->screen, CLI_MUST, unseen_words(s));
    }
}

/* ---- requirements ---- */

void cli_note_deciding(struct cli_advice_screen *s, const struct ha_table_row *r)
{
    if (r->row->judgement.slo_reason == HA_REASON_NOISE && r->row->met_share.is_known) {
        cli_note(&s->screen, CLI_MUST, cli_slo_label(s),
                 TEXT("To decide, simulate longer with %s.",
                      cli_deciding_flag(s->screen.doc, r->row, s->effort)));
    }
}

static void note_requirements(struct cli_advice_screen *s)
{
    struct ha_facts facts = {.n = 0};

    ha_facts_add_requirements(&facts, s->decision, ARENA);
    for (uint32_t i = 0; i < facts.n; i++) {
        cli_note(&s->screen, CLI_MUST, facts.fact[i].label, facts.fact[i].text);
    }
    cli_note_deciding(s, s->decision->summary->recommended);
}

void cli_say_choice(struct cli_advice_screen *s)
{
    const struct ha_summary *summary = s->decision->summary;

    cli_say(&s->screen, CLI_MUST,
            summary->asked->row->is_unreachable ? s->decision->summary->unread.text
                                                : NULL);
    if (!s->is_gate) {
        cli_say_recommendation(s);
        note_requirements(s);
    }
    cli_say_reason(s);
    cli_say_doubts(s);
}

/* ---- below the table ---- */

void cli_add_findings(struct cli_advice_screen *s)
{
    const struct ha_decision *d = s->decision;
    const struct ha_summary *summary = d->summary;
    const char *help = summary->why != NULL ? ha_cause_advice(d->gap.cause) : "";
    const uint32_t n_columns = cli_screen_designs(s);
    const char *failover = ha_failover_line(d, n_columns);

    cli_note(&s->screen, CLI_MUST, "Until then", summary->until_then);
    cli_note(&s->screen, CLI_MUST, "Left out", d->premises.left_out);
    if (s->is_gate) {
        return;
    }
    if (!d->slo.is_asked && d->gap.holds != NULL && d->premises.question == NULL) {
        cli_note(&s->screen, CLI_MAY, "SLO",
                 TEXT("%s%% would be met: its error budget holds in at least %.4g%% of "
                      "years.",
                      d->gap.holds, 100 * d->slo.sure));
    }
    cli_note(&s->screen, CLI_SHOULD, "Why", summary->benefit);
    cli_note(&s->screen,
             summary->benefit != NULL &&
                     summary->recommended->row->judgement.slo == HA_SLO_MET
                 ? CLI_MAY
                 : CLI_SHOULD,
             "Why", summary->why);
    cli_note(&s->screen, CLI_MAY, "Why",
             *help != '\0' ? TEXT("%s.", ha_capital(ARENA, help)) : NULL);
    /* The two parts of a failover take two lines, which must not displace the steps. */
    s->screen.n_extra_lines = failover != NULL;
    cli_note(&s->screen, CLI_NEARLY_MUST, "Failover", failover);
    cli_note(&s->screen, CLI_NEARLY_MUST, "Failover", summary->timeout_price);
    cli_note(&s->screen, d->row[d->chosen].lacks_loss ? CLI_MUST : CLI_NEARLY_MUST,
             "Option", summary->option.text);
    cli_note(&s->screen, CLI_MUST, "Warning", summary->drawback);
    if (d->recommends) {
        cli_note_steps(s);
    }
}

static void say_warning(struct cli_screen *s, const char *warning)
{
    if (s->n_warnings < CLI_SCREEN_WARNINGS) {
        cli_note(s, CLI_MUST, "Warning", warning);
    } else if (s->n_warnings == CLI_SCREEN_WARNINGS) {
        cli_note(s, CLI_SHOULD, "Warning", "There are more; -v lists them.");
    }
    s->n_warnings++;
}

void cli_say_warnings(struct cli_screen *s, const struct ha_design *design)
{
    for (uint32_t i = 0; i < design->n_warnings; i++) {
        say_warning(s, cli_text(s->doc, "%s.", ha_brief_warning(design, i)));
    }
}

static void note_health(struct cli_advice_screen *s)
{
    const struct ha_decision *d = s->decision;
    const struct ha_advice_row *flagged = NULL;
    bool is_partial = false;

    for (const struct ha_advice_row *row = d->shown + d->n; row-- > d->shown;) {
        is_partial |= !row->is_fixed && row->finding.result->is_partial;
        /* A size on too few nodes is in no table, unless the user has it. */
        if (!row->is_aside && (!row->is_replaced || row->written == d->start) &&
            ha_focus(&row->finding)->is_flagged) {
            flagged = row;
        }
    }
    if (flagged != NULL) {
        cli_note(&s->screen, CLI_MUST, "Warning",
                 TEXT("Unreliable estimate for %s: %s.",
                      ha_row_title(d, ARENA, flagged->name),
                      ha_focus(&flagged->finding)->why));
    }
    if (is_partial) {
        cli_note(
            &s->screen, CLI_MUST, "Warning",
            TEXT("Partial result: %s.", cli_why_partial(s->effort, s->is_stopped)));
    }
}

static void note_warnings(struct cli_advice_screen *s)
{
    const struct ha_decision *d = s->decision;
    const struct ha_edits added = d->aside.warnings;

    cli_note(&s->screen, CLI_MUST, "Warning",
             do_doubts_lead(s) ? NULL : unseen_words(s));
    for (uint32_t i = 0; i < added.n && !s->is_gate; i++) {
        cli_note(&s->screen, CLI_MUST, "Warning",
                 TEXT("In the recommended design, %s.", added.finding[i].why));
    }
    cli_note(&s->screen, d->n_compared > 1 ? CLI_MUST : CLI_NEARLY_MUST, "Warning",
             s->is_gate ? NULL : d->summary->caveat.text);
    note_health(s);
    for (uint32_t i = 0; i < d->summary->warnings.n; i++) {
        say_warning(&s->screen, d->summary->warnings.word[i]);
    }
}

static void note_caveats(struct cli_advice_screen *s)
{
    const struct ha_decision *d = s->decision;
    const struct ha_summary *summary = d->summary;
    const char *range = s->is_gate ? ha_uncertainty_words(ARENA, summary->current->row)
                                   : summary->uncertainty;

    /* On a full screen, an input that changes the choice matters more than the
     * range. */
    cli_note(&s->screen, d->choice.sensitivity.changes ? CLI_NEARLY_MUST : CLI_MUST,
             "Uncertainty", range);
    cli_note(&s->screen, CLI_MUST, "Uncertainty",
             s->is_gate ? NULL : d->summary->sensitivity.text);
    cli_note(&s->screen, CLI_MUST, "Assumptions",
             do_doubts_lead(s) ? NULL : d->summary->guess.text);
    cli_note(&s->screen, CLI_MUST, "Assumptions", summary->assumptions);
    if (summary->assumptions == NULL ||
        !cli_say_more(&s->screen, summary->cost_basis)) {
        const bool would_mislead =
            d->prices_hosts ||
            (d->n_compared > 1 &&
             summary->recommended->row->finding.target->cost.has_free_pods);

        cli_note(&s->screen, would_mislead ? CLI_NEARLY_MUST : CLI_MAY, "Assumptions",
                 summary->cost_basis);
    }
}

static bool needs_care(struct cli_advice_screen *s)
{
    const struct ha_path *path = &s->decision->path;
    const struct ha_step *step = path->first;

    while (step != NULL && (!ha_step_is_advised(step) ||
                            ha_step_migration(ARENA, path, step) == NULL)) {
        step = step->next;
    }
    return step != NULL;
}

static const char *next_words(struct cli_advice_screen *s)
{
    const struct ha_decision *d = s->decision;
    const struct ha_advice_patch *patch = &d->patch;

    if (d->path.wishes.is_untried && d->summary->fix_first != NULL && !s->is_gate) {
        return "nines lint simulates the fixes. ";
    }
    if (s->is_gate || !d->recommends || !patch->has_changes) {
        return "";
    }
    if (d->interim != NULL) {
        return TEXT("--fix prints today's %s and the next command. ",
                    patch->has_diff ? "patch" : "changes");
    }
    if (patch->lint->loses_data) {
        return "One step loses data; --fix shows how to apply it. ";
    }
    if (patch->lint->has_risk) {
        return "One step is risky; --fix shows how to apply it. ";
    }
    if (patch->trade != NULL) {
        return "One change adds downtime; --fix shows how to apply it. ";
    }
    return TEXT("--fix prints %s%s. ",
                patch->has_diff || ha_lint_is_rendered(patch->lint)
                    ? "the patch"
                    : "the changes to make by hand",
                needs_care(s) ? " and what to check first" : "");
}

void cli_advice_screen_end(struct cli_advice_screen *s)
{
    note_warnings(s);
    note_caveats(s);
    if (!s->screen.doc->is_quiet) {
        cli_note(&s->screen, CLI_MUST, "Next",
                 TEXT("%s-v shows causes and intervals.", next_words(s)));
    }
    cli_screen_confine(&s->screen);
    cli_screen_end(&s->screen);
}

void cli_add_summary(struct cli_document *doc, const struct ha_decision *decision,
                     const struct cli_effort *effort)
{
    struct cli_advice_screen s = {
        {.doc = doc}, decision, effort, false, effort->fail_on == CLI_FAIL_ON_WORSE};

    if (!doc->is_page && decision->summary != NULL && decision->weakness != NULL) {
        (void)cli_screen_designs(&s);
        cli_screen_end(&s.screen);
    }
}
