/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The first screen of `fleet`: the headline of the decision, what the worst failure
 * does, the table, and notes. */
#include <string.h>

#include "cli/views/advice_screen.h"
#include "cli/views/fleet_view.h"
#include "models/advice/words/decision_words.h"
#include "models/advice/decision.h"
#include "models/drills/outside_losses.h"
#include "models/lint/finding_words.h"

#define TEXT(...) cli_text(s->doc, __VA_ARGS__)

/* ---- above the table ---- */

/* Why virtual clusters go down although their pods have room; or NULL. */
static const char *cause_words(struct cli_screen *s, const struct ha_fleet_case *c)
{
    for (const struct ha_fleet_part *p = c->part; p < c->part + c->n_parts; p++) {
        const struct ha_lint_finding *f = p->cause.finding;
        const char *outside = ha_outside_fault_words(
            &s->doc->arena, p->target, 0,
            p->cause.failure == HA_RESERVE_ZONE ? HA_LOSE_ZONES : HA_LOSE_NODE);

        if (f != NULL) {
            return TEXT("Cause: %s%s.",
                        ha_weakness_words(&s->doc->arena, &p->target->design, f),
                        ha_line_words(&s->doc->arena, f->place));
        }
        if (p->cause.too_small != NULL) {
            return cli_replicas_words(s->doc, c, &p->cause);
        }
        if (outside != NULL || p->cause.why != NULL) {
            return TEXT("Cause: %s.", outside != NULL ? outside : p->cause.why);
        }
    }
    return NULL;
}

static void say_loss(struct cli_screen *s, const struct ha_fleet_case *c,
                     bool has_cause_only)
{
    const struct ha_reserves *r = &c->reserves;
    /* Line 1 has that node failure already. */
    const bool is_told =
        r->standing.lack == HA_LACKS_SPREAD && r->standing.lacking == HA_RESERVE_NODE;
    const struct ha_fleet_loss *l = is_told && r->worst != NULL && r->worst->n_down > 0
                                        ? r->worst
                                        : cli_worst_loss(r);
    const bool is_by_drills = cli_drills_words(s->doc, c) != NULL;

    cli_say(s, has_cause_only ? NULL : cli_unplaced_words(s->doc, &c->fleet));
    if (c->n_seeds_down > 0) {
        cli_say(
            s,
            TEXT("In %u of %u other placements, a zone outage takes one of them down.",
                 c->n_seeds_down, c->n_other_seeds));
    } else if (is_by_drills) {
        cli_say(s, cli_drills_words(s->doc, c));
    } else if (!has_cause_only && r->fits) {
        cli_say(s, cli_loss_words(s->doc, &c->fleet, l));
        cli_say(s, cli_autoscaler_words(s->doc, l));
    }
    if (r->fits && (l->n_down + l->n_stopped + c->n_seeds_down > 0 || is_by_drills)) {
        cli_say(s, cause_words(s, c));
    } else if (ha_nodes_footnote(&c->capacity) != NULL && cause_words(s, c) != NULL) {
        cli_say(s, r->standing.lack != HA_LACKS_NOTHING &&
                           !ha_capacity_advised(&c->capacity)->is_tolerant
                       ? "Even with enough nodes, a failure can cause an outage."
                       : "On a count with a *, a failure may cause an outage.");
        cli_say(s, cause_words(s, c));
    }
    cli_say(s, has_cause_only ? NULL : cli_node_only_words(r));
}

static void say_answer(struct cli_screen *s, const struct ha_capacity_decision *d)
{
    const struct ha_fleet_case *c = d->focus->fleet;
    const struct ha_fleet_case *today = d->growth != NULL ? d->focus->variant->c : c;

    if (c->fleet.contradiction != NULL) {
        cli_lead(
            s, CLI_BAD, "The inputs contradict each other:",
            TEXT(" %s. Check --running and the host's usage.", c->fleet.contradiction));
    }
    cli_lead(s, d->headline.is_good ? CLI_GOOD : CLI_BAD, TEXT("%s:", d->headline.lead),
             TEXT(" %s", d->headline.reason));
    cli_say(s, d->outlook);
    if (d->n == 1 && today->reserves.standing.lack == HA_LACKS_ROOM) {
        say_loss(s, today, false);
    } else if (d->n == 1) {
        say_loss(s, c, d->growth != NULL);
    } else if (d->starred != NULL && cause_words(s, d->starred->fleet) != NULL) {
        cli_say(s, TEXT("With %s, a failure may cause an outage. %s", d->starred->name,
                        cause_words(s, d->starred->fleet)));
    }
    cli_say(s, cli_stuck_words(s->doc, &today->fleet, &today->reserves));
    cli_say(s, cli_down_words(s->doc, &today->fleet));
    cli_say(s, ha_control_loss_words(&s->doc->arena, &today->reserves.standing));
}

/* ---- the table ---- */

static void add_cell(struct cli_screen *s, const char *text)
{
    cli_screen_cell(s, text, s->n_rows == 1 ? CLI_STRONG : CLI_PLAIN);
}

static void begin_row(struct cli_screen *s, const char *name, bool is_chosen)
{
    cli_screen_row(s, TEXT("%s %s", is_chosen ? ">" : " ", name),
                   is_chosen || s->n_rows == 0 ? CLI_STRONG : CLI_PLAIN);
}

static void add_table(struct cli_screen *s, const struct ha_capacity_table *t)
{
    begin_row(s, cli_capitals(s->doc, t->heading), false);
    for (uint32_t k = 0; k < t->n_columns; k++) {
        add_cell(s, cli_capitals(s->doc, t->column[k].heading));
    }
    for (uint32_t i = 0; i < t->n_rows; i++) {
        begin_row(s, t->row[i].name, t->row[i].is_chosen);
        for (uint32_t k = 0; k < t->n_columns; k++) {
            add_cell(s, t->column[k].cell[i]);
        }
    }
}

/* ---- below it ---- */

void cli_fleet_screen(struct cli_document *doc, const struct ha_capacity_decision *d,
                      struct ha_notes notes)
{
    const struct ha_fleet_variant *v = d->focus->variant;
    const struct ha_fleet_case *c = d->focus->fleet;
    struct cli_screen screen = {.doc = doc};
    struct cli_screen *s = &screen;

    say_answer(s, d);
    if (d->table.n_rows > 0) {
        add_table(s, &d->table);
    } else {
        cli_say(s, "The search for the number of nodes was stopped.");
    }
    s->footnote = d->starred != NULL ? ha_nodes_footnote(d->starred->c) : NULL;
    cli_note(s, HA_LABEL_WARNING, cli_step_words(&c->capacity));
    for (uint32_t i = 0; i < d->notes.n; i++) {
        enum ha_screen_label label = HA_LABEL_ORDER;

        while (label < HA_LABEL_WARNING &&
               strcmp(ha_label_text(label), d->notes.note[i].label) != 0) {
            label++;
        }
        cli_note(s, label, d->notes.note[i].text);
    }
    if (c->n_parts == 0 && !v->target->design.host.has_usage) {
        cli_note(
            s, HA_LABEL_WARNING,
            "The nodes are taken as empty: add -f pods.json, or --set host.usage=60%.");
    }
    cli_say_warnings(s, &v->target->design);
    cli_note(s, HA_LABEL_WARNING,
             d->aim == HA_RESERVE_NODE
                 ? "All nodes are in one zone, so only node failures are judged."
                 : NULL);
    cli_note(s, HA_LABEL_ASSUMPTIONS, ha_notes_brief(&doc->arena, notes));
    cli_screen_end(s);
}
