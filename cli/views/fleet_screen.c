/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The first screen of `fleet`: the headline of the decision, what the worst failure
 * does, the table, and notes. */
#include "cli/views/advice_screen.h"
#include "cli/views/fleet_view.h"
#include "models/advice/words/decision_words.h"
#include "models/advice/decision.h"
#include "models/drills/outside_losses.h"

#define HEAD_LINES 3  /* for the headline and its reasons */
#define NOTE_WIDTH 87 /* beside the labels */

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

/* Adds a sentence above the table while the head has room for it, and otherwise as a
 * note. A text of several lines is assumed to lose a short word's width in each. */
static void say(struct cli_screen *s, const char *label, const char *text)
{
    int n_lines = 0;

    cli_say(s, CLI_MUST, text);
    for (const struct cli_sentence *t = s->sentence; t < s->sentence + s->n; t++) {
        const int width =
            ha_text_width(t->text) + (t->lead != NULL ? ha_text_width(t->lead) : 0);

        n_lines += width <= CLI_SCREEN_WIDTH ? 1 : 1 + width / (CLI_SCREEN_WIDTH - 6);
    }
    if (text != NULL && (n_lines > HEAD_LINES || s->is_below)) {
        s->n--;
        cli_note(s, CLI_MUST, label, text);
    }
}

static void say_on(struct cli_screen *s, const char *text)
{
    if (!cli_say_more(s, text)) {
        say(s, "Failures", text);
    }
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

    say(s, "Failures", has_cause_only ? NULL : cli_unplaced_words(s->doc, &c->fleet));
    if (c->n_seeds_down > 0) {
        say(s, "Failures",
            TEXT("In %u of %u other placements, a zone outage takes one of them down.",
                 c->n_seeds_down, c->n_other_seeds));
    } else if (is_by_drills) {
        say(s, "Failures", cli_drills_words(s->doc, c));
    } else if (!has_cause_only && r->fits) {
        say(s, "Failures", cli_loss_words(s->doc, &c->fleet, l));
        say_on(s, cli_autoscaler_words(s->doc, l));
    }
    if (r->fits && (l->n_down + l->n_stopped + c->n_seeds_down > 0 || is_by_drills)) {
        say_on(s, cause_words(s, c));
    } else if (ha_nodes_footnote(&c->capacity) != NULL && cause_words(s, c) != NULL) {
        say(s, "Failures",
            r->standing.lack != HA_LACKS_NOTHING &&
                    !ha_capacity_advised(&c->capacity)->is_tolerant
                ? "Even with enough nodes, a failure can cause an outage."
                : "On a count with a *, a failure may cause an outage.");
        say_on(s, cause_words(s, c));
    }
    say(s, "Failures", has_cause_only ? NULL : cli_node_only_words(r));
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
    say(s, "Growth", d->outlook);
    s->is_below = d->n > 1;
    if (d->n == 1 && today->reserves.standing.lack == HA_LACKS_ROOM) {
        say_loss(s, today, false);
    } else if (d->n == 1) {
        say_loss(s, c, d->growth != NULL);
    } else if (d->starred != NULL && cause_words(s, d->starred->fleet) != NULL) {
        say(s, "Failures",
            TEXT("With %s, a failure may cause an outage. %s", d->starred->name,
                 cause_words(s, d->starred->fleet)));
    }
    say(s, "Failures", cli_stuck_words(s->doc, &today->fleet, &today->reserves));
    say(s, "Failures", cli_down_words(s->doc, &today->fleet));
    say(s, "Failures",
        ha_control_loss_words(&s->doc->arena, &today->reserves.standing));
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

static void say_capacity(struct cli_screen *s, const struct ha_fleet_case *c)
{
    const struct ha_room *room = &c->part->room;

    if (c->n_parts == 1 && c->part->short_of == NULL && room->n > 0 &&
        *room->pod != '\0') {
        cli_note(
            s, CLI_SHOULD, "Capacity",
            TEXT("%s nodes hold %s without any headroom (limit: %s).",
                 c->part->target->design.host.is_default ? "The assumed" : "Today's",
                 ha_tenants_words(&s->doc->arena, &c->reserves.standing,
                                  c->n_placed + room->n),
                 ha_shortage_words(room->short_of)));
    }
}

static void say_next(struct cli_screen *s, const struct ha_capacity_decision *d)
{
    const char *flags = "";

    for (uint32_t i = 0; d->order != NULL && i < d->order->settings.n; i++) {
        flags = TEXT("%s --set %s", flags, ha_shell_word(d->order->settings.item[i]).s);
    }
    if (d->growth == NULL && d->order != NULL) {
        cli_note(s, CLI_SHOULD, "Next",
                 TEXT("To simulate %u nodes, %s%s", d->order->n,
                      d->aim == HA_RESERVE_ZONE ? "set the count per zone:" : "add",
                      flags));
    }
    cli_note(s, CLI_MAY, "Next",
             "-v shows the downtime, each failure and all assumptions.");
}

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
        cli_say(s, CLI_MUST, "The search for the number of nodes was stopped.");
    }
    s->is_below = true;
    cli_say(s, CLI_MUST, d->starred != NULL ? ha_nodes_footnote(d->starred->c) : NULL);
    cli_say(s, CLI_SHOULD, cli_step_words(&c->capacity));
    for (uint32_t i = 0; i < d->notes.n; i++) {
        cli_note(s, CLI_MUST, d->notes.note[i].label, d->notes.note[i].text);
    }
    if (d->n == 1 && c->capacity.pools->n < 2 &&
        (c->n_parts == 0 || v->c->fleet.n > 0 || v->target->design.host.has_usage)) {
        cli_note(s, c->n_parts == 0 ? CLI_MUST : CLI_SHOULD, "Requested",
                 cli_requested_words(doc, v->c));
    }
    if (c->n_parts == 0 && !v->target->design.host.has_usage) {
        cli_note(
            s, CLI_MUST, "Warning",
            "The nodes are taken as empty: add -f pods.json, or --set host.usage=60%.");
    }
    cli_say_warnings(s, &v->target->design);
    if (d->outlook != NULL && d->growth->point->today.lack != HA_LACKS_ZONES) {
        cli_note(s, CLI_SHOULD, "If you wait",
                 ha_growth_ends_words(&doc->arena, d->growth));
    } else if (d->growth == NULL && d->question.n_variants == 1 && d->chosen == NULL) {
        say_capacity(s, c);
    }
    cli_note(s, CLI_MUST, "Zones",
             d->aim == HA_RESERVE_NODE
                 ? "All nodes are in one zone, so only node failures are judged."
                 : NULL);
    cli_note(s, CLI_MUST, "Assumptions",
             ha_notes_brief(&doc->arena, notes,
                            s->n_rows > 6 ? NOTE_WIDTH : 2 * NOTE_WIDTH - 20));
    if (!doc->is_quiet) {
        say_next(s, d);
    }
    cli_screen_end(s);
}
