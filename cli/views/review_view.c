/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The parts of an answer on two revisions that `compare` and `audit` share, so that
 * both say them in the same words.
 *
 * The harms come first, then what was not compared or not judged: a reader must see the
 * limits of a pass. A change that does not pass ends with the lines that let it pass.
 * If only doubts stand in its way, those lines confirm the assumptions, which then hold
 * for later changes too. Otherwise they accept this one change.
 */
#include "cli/views/review_view.h"

#include <string.h>

#include "models/readers/apps/application.h"
#include "models/text/printable.h"
#include "sim/check.h"

#define MOST_ITEMS 3
#define REASON     "reason: WHY"

const char *cli_review_lead(const struct ha_review *review, enum ha_verdict verdict)
{
    static const char *const word[] = {[HA_SLO_MET] = "Not worse",
                                       [HA_SLO_MISSED] = "Worse",
                                       [HA_SLO_OPEN] = "Undecided"};

    return review != NULL && review->accepted != NULL && verdict != HA_SLO_MET
               ? "Accepted"
               : word[verdict];
}

const char *cli_harm_words(struct sim_arena *arena, const struct ha_change_harm *harm)
{
    return harm->place.line > 0 ? sim_arena_printf(arena, "%s:%d: %s", harm->place.file,
                                                   harm->place.line, harm->words)
                                : harm->words;
}

const char *cli_unjudged_words(struct cli_document *doc, const struct ha_review *review,
                               uint32_t most)
{
    const struct ha_changed_objects *all = &review->changed;
    const char *list = NULL;
    uint32_t n = 0;

    for (const struct ha_changed_object *c = all->item; c < all->item + all->n; c++) {
        const char *what = c->after == NULL ? "removed" : c->unjudged_path;

        if (c->is_judged || n++ >= most) {
            continue;
        }
        list = list != NULL ? cli_text(doc, "%s, %s", list, c->title) : c->title;
        if (what != NULL) {
            list = cli_text(doc, "%s (%.200s)", list, ha_printable(&doc->arena, what));
        }
    }
    return n > most ? cli_text(doc, "%s and %u more", list, n - most) : list;
}

static void add_item(struct cli_document *doc, const char *label, const char *words)
{
    cli_row(doc, label)->role = CLI_STRONG;
    cli_add(doc, ": %s", words);
}

static const char *label_of(const struct ha_change_harm *harm)
{
    static const char *const label[] = {[HA_CHANGE_LOSES_DATA] = "Data loss",
                                        [HA_CHANGE_LACKS] = "Broken link",
                                        [HA_CHANGE_NEW_ERROR] = "New error",
                                        [HA_CHANGE_MIGRATION] = "Needs a migration",
                                        [HA_CHANGE_UNSURE_LINK] = "Unconfirmed port",
                                        [HA_CHANGE_UNJUDGED] = "Needs its own check",
                                        [HA_CHANGE_UNREAD_INPUT] = "Not read"};

    SIM_CHECK(harm->kind < sizeof(label) / sizeof(*label) && label[harm->kind] != NULL);
    return label[harm->kind];
}

uint32_t cli_review_add_items(struct cli_document *doc, const struct ha_review *review,
                              const struct ha_change_harm *known, uint32_t most)
{
    const char *unjudged = cli_unjudged_words(doc, review, 2 * most);
    uint32_t n = 0;

    if (review->accepted != NULL) {
        add_item(doc, "Accepted in " HA_CONFIG_FILE, review->accepted);
    }
    for (const struct ha_change_harm *h = review->harm; h != NULL; h = h->next) {
        if (h != known && n++ < most) {
            add_item(doc, label_of(h), cli_harm_words(&doc->arena, h));
        }
    }
    if (n > most) {
        cli_add(doc, "; and %u more (-v)", n - most);
    }
    if (review->is_repair) {
        add_item(
            doc, "Not compared",
            "downtime, because the old figure leaves out the fault that is repaired");
    }
    if (unjudged != NULL) {
        add_item(doc, "Changed, not evaluated", unjudged);
    }
    return (uint32_t)(review->accepted != NULL) + review->is_repair +
           (n < most ? n : most) + (unjudged != NULL);
}

void cli_review_add_scope(struct cli_document *doc, const struct ha_lint *lint)
{
    const struct ha_design *design = lint->design;
    uint32_t n =
        design != NULL && design->reading != NULL ? design->reading->n_workloads : 0;

    for (uint32_t i = 0; n > 0 && i < design->n_workloads; i++) {
        n -= ha_lint_is_needed(lint, design->workload[i]);
    }
    if (n > 0) {
        add_item(doc, "Not evaluated",
                 cli_text(doc,
                          "%u workload%s that %s does not need. nines audit OLD NEW "
                          "evaluates all services",
                          n, cli_plural(n), design->service[lint->judged].name));
    }
}

/* Returns the text for a YAML string in single quotes, where each quote is doubled. */
static const char *quoted(struct cli_document *doc, const char *text)
{
    char *out = sim_arena_alloc(&doc->arena, 2 * strlen(text) + 1);

    for (char *to = out; *text != '\0'; text++) {
        *to++ = *text;
        if (*text == '\'') {
            *to++ = *text;
        }
    }
    return out;
}

/* Do the entries confirm doubts, rather than accept the change? */
static bool settles(const struct ha_review *review, enum ha_verdict verdict)
{
    return verdict == HA_SLO_OPEN && review->doubts.n > 0;
}

/* The entries for the list `accept`, with `joint` between them. */
static const char *entries_of(struct cli_document *doc, const struct ha_review *review,
                              enum ha_verdict verdict, const char *joint)
{
    const char *all = "";

    if (!settles(review, verdict)) {
        return cli_text(doc, "{change: %s, " REASON "}", review->id);
    }
    for (uint32_t i = 0; i < review->doubts.n; i++) {
        all = cli_text(doc, "%s%s{doubt: '%s', " REASON "}", all, i > 0 ? joint : "",
                       quoted(doc, review->doubts.word[i]));
    }
    return all;
}

const char *cli_review_line(struct cli_document *doc, const struct ha_review *review,
                            enum ha_verdict verdict)
{
    return cli_text(doc, "add to " HA_CONFIG_FILE ": accept: [%s]",
                    entries_of(doc, review, verdict, ", "));
}

void cli_review_add_lines(struct cli_document *doc, const struct ha_review *review,
                          enum ha_verdict verdict)
{
    if (ha_review_verdict(review, verdict) != HA_SLO_MET) {
        cli_paragraph(doc, "%s, add this to " HA_CONFIG_FILE " with your reason:",
                      settles(review, verdict) ? "If the assumption is right"
                                               : "To accept this change");
        cli_code(doc, "yaml",
                 cli_text(doc, "accept:\n  - %s\n",
                          entries_of(doc, review, verdict, "\n  - ")));
    }
}

json_t *cli_review_json(const struct ha_review *review, enum ha_verdict verdict)
{
    const struct ha_changed_objects *all = &review->changed;
    json_t *harms = json_array();
    json_t *unjudged = json_array();
    json_t *doubts = cli_json_texts(review->doubts.n, review->doubts.word);

    for (const struct ha_change_harm *h = review->harm; h != NULL; h = h->next) {
        cli_json_push(harms,
                      json_pack("{s:s, s:o, s:i, s:o}", "kind", ha_change_id(h->kind),
                                "file", cli_json_text_or_null(h->place.file), "line",
                                h->place.line, "why", cli_json_text(h->words)));
    }
    for (const struct ha_changed_object *c = all->item; c < all->item + all->n; c++) {
        if (!c->is_judged) {
            cli_json_push(unjudged,
                          json_pack("{s:o, s:o}", "object", cli_json_text(c->title),
                                    "field", cli_json_text_or_null(c->field)));
        }
    }
    return json_pack("{s:s, s:s, s:o, s:o, s:o, s:o}", "verdict",
                     ha_change_word((struct ha_change_verdict){.verdict = verdict}),
                     "change", review->id, "accepted",
                     cli_json_text_or_null(review->accepted), "harms", harms,
                     "not_judged", unjudged, "doubts", doubts);
}

/* Two revisions with one model have no figures to compare, but may still have harms. */
static void document_of_equal(struct cli_document *doc, const void *answer)
{
    const struct cli_equal_answer *a = answer;

    if (a->change.verdict == HA_SLO_MET && a->is_repair) {
        cli_paragraph(doc, "Better:")->role = CLI_GOOD;
        cli_add(doc, " requests reach the service again.");
    } else if (a->change.verdict == HA_SLO_MET) {
        cli_paragraph(doc, "No change in downtime:")->role = CLI_GOOD;
        cli_add(doc, " both revisions have the same model.");
    } else {
        cli_paragraph(doc, "%s:", cli_review_lead(a->review, a->change.verdict))->role =
            CLI_BAD;
        cli_add(doc, " %s.",
                a->change.harm != NULL
                    ? cli_harm_words(&doc->arena, a->change.harm)
                    : cli_text(doc, "%s %s",
                               a->lint->design->service[a->lint->judged].name,
                               ha_change_why(&doc->arena, a->change)));
    }
    doc->last->is_answer = true;
    cli_block(doc, CLI_LIST);
    (void)cli_review_add_items(doc, a->review, a->change.harm, MOST_ITEMS);
    cli_review_add_scope(doc, a->lint);
    cli_review_add_lines(doc, a->review, a->is_gate ? a->change.verdict : HA_SLO_MET);
}

const struct cli_view cli_equal_view = {.document = document_of_equal};
