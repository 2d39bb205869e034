/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What to do after an audit: the table of fixes, and the next commands. */
#include <math.h>
#include <string.h>

#include "cli/views/audit_view.h"
#include "models/lint/finding_words.h"

#define MOST_LONE 5 /* named in their line */

#define TEXT(...) sim_arena_printf(arena, __VA_ARGS__)

/* What else the user must know of a change, one fact in each line. */
static struct ha_words notes_of(struct cli_document *doc,
                                const struct ha_audit_change *c)
{
    struct sim_arena *arena = &doc->arena;
    const struct ha_audit_step *step = c->step;
    const struct ha_audit_workload *w = c->row->workload;
    const bool is_long = doc->has_detail || doc->is_page;
    struct ha_words notes = {0, NULL};

    if (c->today != NULL) {
        ha_words_add(&notes, arena, TEXT("today %s", c->today));
    }
    if (w[step->is.workload].owner != NULL) {
        ha_words_add(&notes, arena, TEXT("in the %s", w[step->is.workload].owner));
    }
    if (step->way != NULL && is_long) {
        ha_words_add(&notes, arena, TEXT("use %s", step->way));
    }
    if (step->migration != NULL) {
        ha_words_add(&notes, arena,
                     is_long ? step->migration : "needs a migration (-v)");
    }
    for (uint32_t i = 0; i < step->is.n_with && is_long; i++) {
        ha_words_add(&notes, arena,
                     TEXT("also %s",
                          ha_step_name(arena, ha_lint_rules[step->is.with[i].rule].cure,
                                       w[step->is.with[i].workload].near_name)));
    }
    return notes;
}

static void add_change(struct cli_document *doc, const struct ha_audit_change *c,
                       bool has_notes)
{
    const struct ha_step_facts *is = &c->step->is;
    const struct ha_words notes = notes_of(doc, c);

    cli_item(doc, "%s%s", c->step->name,
             is->state == HA_STEP_BY_HAND && c->today == NULL ? ", by hand" : "");
    cli_cell(doc, "%u", c->n_services);
    cli_cell(doc, "%s%s", c->saved_s > 0 && c->n_tried < c->n_services ? "up to " : "",
             c->saved_s > 0 ? ha_about(c->saved_s, 2).s : "-");
    cli_cell(doc, "%s",
             !is->has_price                       ? "-"
             : fabs(is->usd_month) < HA_LEAST_USD ? "free"
                                                  : ha_money(is->usd_month).s);
    if (has_notes) {
        cli_cell(doc, "%s", notes.n > 0 ? notes.word[0] : "");
    }
    for (uint32_t i = 1; i < notes.n; i++) {
        cli_line(doc, "%s", notes.word[i]);
    }
}

/* One line for all single pods that users would feel. */
static void add_lone(struct cli_document *doc, const struct ha_audit *a)
{
    const char *names = "";
    uint32_t n = 0;

    for (uint32_t i = 0; i < a->n_changes; i++) {
        const struct ha_audit_change *c = a->fix[i];

        if (ha_change_is_lone(c) && c->tier < HA_TIER_OTHER && n++ < MOST_LONE) {
            names = cli_text(doc, "%s%s%s", names, n > 1 ? ", " : "",
                             c->row->workload[c->step->is.workload].name);
        }
    }
    if (n > 0) {
        cli_paragraph(doc,
                      "%u workload%s %s data or state in one pod, which more replicas "
                      "cannot fix: %s%s. "
                      "-v lists what can be done by hand.",
                      n, n == 1 ? " keeps" : "s keep", n == 1 ? "its" : "their", names,
                      n > MOST_LONE ? cli_text(doc, " and %u more", n - MOST_LONE)
                                    : "");
        doc->last->is_folded = true;
    }
}

void cli_audit_add_changes(struct cli_document *doc, const struct ha_audit *a)
{
    const uint32_t n = doc->has_detail ? a->n_changes : ha_audit_n_first_fixes(a);
    bool has_notes = false;

    for (uint32_t i = 0; i < n; i++) {
        has_notes = has_notes || notes_of(doc, a->fix[i]).n > 0;
    }
    struct cli_block *table = cli_table(doc, "FIX FIRST", "SERVICES", "SAVES/YR",
                                        "COST/MO", has_notes ? "NOTE" : NULL);

    table->has_long_texts = has_notes;
    table->column[1].is_right = table->column[2].is_right = table->column[3].is_right =
        true;
    for (uint32_t i = 0; i < n; i++) {
        add_change(doc, a->fix[i], has_notes);
    }
    if (!doc->has_detail) {
        add_lone(doc, a);
    }
}

static void add_fix_command(struct cli_document *doc, const struct cli_audit_answer *v)
{
    const struct ha_audit_wishes *wishes = &v->audit->wishes;

    cli_add_design_command(doc, "nines audit", v->request);
    if (wishes->space != NULL) {
        fputs(" -n ", doc->more);
        cli_put_word(doc->more, wishes->space);
    }
    if (wishes->config != NULL) {
        fputs(" --config ", doc->more);
        cli_put_word(doc->more, wishes->config);
    }
    if (wishes->n_top != CLI_AUDIT_ROWS) {
        fprintf(doc->more, " --top %u", wishes->n_top);
    }
    fputs(" --fix", doc->more);
    cli_cell(doc, "the patch; --write applies it");
}

/* A pipe cannot be read again, and what fills it is not known. */
void cli_audit_add_next(struct cli_document *doc, const struct cli_audit_answer *v)
{
    const struct ha_audit *a = v->audit;
    const char *service = v->can_run ? a->ranked[0]->service : NULL;
    bool has_patch = false;
    bool has_pipe = false;

    for (uint32_t i = 0; i < ha_audit_n_first_fixes(a); i++) {
        has_patch = has_patch || ha_change_is_patched(a, a->fix[i]);
    }
    for (uint32_t i = 0; i < v->request.n_files; i++) {
        has_pipe = has_pipe || strcmp(v->request.file[i], "-") == 0 ||
                   strstr(v->request.file[i], "/fd/") != NULL;
    }
    if (doc->is_quiet || (service == NULL && !has_patch)) {
        return;
    }
    if (has_pipe) {
        cli_paragraph(
            doc, "Repeat the pipe %s%s%s.", has_patch ? "with --fix for the patch" : "",
            has_patch && service != NULL ? ", or " : "",
            service != NULL
                ? cli_text(doc, "into run --service %s for its causes", service)
                : "");
        return;
    }
    cli_begin_commands(doc, "Next:");
    if (has_patch) {
        add_fix_command(doc, v);
    }
    if (service != NULL) {
        cli_add_design_command(doc, "nines run", v->request);
        fputs(" --service ", doc->more);
        cli_put_word(doc->more, service);
        cli_cell(doc, "its causes");
    }
}
