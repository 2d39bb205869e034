/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The sentences that the first screens of `run`, `compare` and `plan` have in
 * common. */
#include "cli/views/advice_screen.h"

#include "cli/views/advice_view.h"
#include "models/advice/words/decision_facts.h"
#include "models/advice/steps/step_migration.h"
#include "models/lint/patch.h"

#define EXTRA_LINES 2 /* An advice may have 16 lines beside its table. */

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

/* Notes one part of the decision's facts. `layout` has the columns of the table. */
static void note_facts(struct cli_advice_screen *s, struct ha_table_layout layout,
                       void (*add_part)(struct ha_facts *, const struct ha_decision *))
{
    static const enum cli_weight weight[] = {[HA_FACT_EXTRA] = CLI_MAY,
                                             [HA_FACT_USEFUL] = CLI_SHOULD,
                                             [HA_FACT_IMPORTANT] = CLI_NEARLY_MUST,
                                             [HA_FACT_NEEDED] = CLI_MUST,
                                             [HA_FACT_ANSWER] = CLI_ALWAYS};
    struct ha_facts facts = {.arena = ARENA,
                             .medium = s->is_gate ? HA_ON_GATE : HA_ON_SCREEN,
                             .layout = layout};

    add_part(&facts, s->decision);
    for (const struct ha_fact *f = facts.fact; f < facts.fact + facts.n; f++) {
        cli_note(&s->screen, weight[f->weight], f->label, f->text);
    }
}

void cli_say_choice(struct cli_advice_screen *s)
{
    const struct ha_summary *summary = s->decision->summary;

    cli_say(&s->screen, CLI_MUST,
            summary->asked->row->is_unreachable ? s->decision->summary->unread.text
                                                : NULL);
    if (!s->is_gate) {
        cli_say_recommendation(s);
        note_facts(s, (struct ha_table_layout){0}, ha_facts_add_requirements);
        cli_note_deciding(s, summary->recommended);
    }
    cli_say_reason(s);
    cli_say_doubts(s);
}

/* ---- below the table ---- */

void cli_add_findings(struct cli_advice_screen *s)
{
    s->screen.n_extra_lines = EXTRA_LINES;
    note_facts(s, cli_screen_designs(s), ha_facts_add_findings);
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
        if (cli_row_may_warn(d, row) && ha_focus(&row->finding)->is_flagged) {
            flagged = row;
        }
    }
    if (flagged != NULL) {
        cli_note(&s->screen, CLI_ALWAYS, "Warning",
                 TEXT("Unreliable estimate for %s: %s.",
                      ha_row_title(d, ARENA, flagged->name),
                      ha_focus(&flagged->finding)->why));
    }
    if (is_partial) {
        cli_note(
            &s->screen, CLI_ALWAYS, "Warning",
            TEXT("Partial result: %s.", cli_why_partial(s->effort, s->is_stopped)));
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
        return "One change may add downtime; --fix shows how to apply it. ";
    }
    return TEXT("--fix prints %s%s. ",
                patch->has_diff || ha_lint_is_rendered(patch->lint)
                    ? "the patch"
                    : "the changes to make by hand",
                needs_care(s) ? " and what to check first" : "");
}

void cli_advice_screen_end(struct cli_advice_screen *s)
{
    const struct ha_lint *patch = s->decision->patch.lint;
    const bool is_risky = patch != NULL && (patch->loses_data || patch->has_risk ||
                                            s->decision->patch.trade != NULL);

    note_health(s);
    cli_note(&s->screen, CLI_ALWAYS, "Warning",
             do_doubts_lead(s) ? NULL : unseen_words(s));
    note_facts(s, (struct ha_table_layout){0}, ha_facts_add_caveats);
    cli_note(&s->screen, CLI_ALWAYS, "Assumptions",
             do_doubts_lead(s) ? NULL : s->decision->summary->guess.text);
    if (!s->screen.doc->is_quiet) {
        cli_note(&s->screen, is_risky ? CLI_MUST : CLI_SHOULD, "Next",
                 TEXT("%s-v shows causes and intervals.", next_words(s)));
    }
    cli_screen_confine(&s->screen);
    cli_screen_end(&s->screen);
}
