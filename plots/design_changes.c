/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Fills the slide `changes` with the first screen's steps and caveats, in their plain
 * forms. Those of the screen's head stand on the first slide instead. */
#include "models/advice/words/decision_facts.h"
#include "models/advice/words/decision_words.h"
#include "models/advice/words/slide_words.h"
#include "plots/changes_slide.h"
#include "plots/draw_charts.h"

static void add_facts(struct plot_changes *changes, const struct ha_facts *facts,
                      enum ha_screen_label label)
{
    for (uint32_t i = 0; i < facts->n; i++) {
        const struct ha_fact *f = &facts->fact[i];

        if (f->label == label) {
            plot_changes_add(
                changes, (struct plot_change){ha_label_text(label), f->plain, NULL});
        }
    }
}

/* The title has no count if there are further steps for the time until the cluster has
 * changed, since the first slide does not count those. */
static const char *title_words(struct sim_arena *arena, const struct ha_summary *s,
                               uint32_t n_steps)
{
    static const char *const count[] = {
        "These changes are", "One change is",    "Two changes are", "Three changes are",
        "Four changes are",  "Five changes are", "Six changes are"};
    const bool is_counted =
        n_steps <= s->n_fixes + 1 && n_steps < sizeof(count) / sizeof(*count);

    return sim_arena_printf(arena, "%s recommended", count[is_counted ? n_steps : 0]);
}

int plot_design_changes_draw(const struct ha_decision *d, bool has_nodes,
                             struct plot_deck *deck, struct sim_err *err)
{
    const struct ha_summary *s = d->summary;
    const char *warning = ha_label_text(HA_LABEL_WARNING);
    /* In a comparison, a warning may be about a row that is not recommended. */
    struct plot_changes changes = {
        .panel_title = d->n_compared > 1 ? "The comparison comes with caveats"
                                         : "The recommendation comes with caveats",
        .heading = {"Change", "What it brings"}};
    struct sim_arena arena;

    sim_arena_init(&arena);
    const struct ha_facts facts =
        ha_facts_of(&arena, d, (struct ha_facts_wishes){.has_nodes = has_nodes});

    for (uint32_t i = 0; i < s->n_changes; i++) {
        const struct ha_change_words *c = &s->change[i];

        plot_changes_add(&changes, (struct plot_change){NULL, c->what, c->brings});
    }
    /* The screen has no step for a single change that the headline names in full. */
    if (s->n_changes == 0 && !s->is_new && d->recommends &&
        s->recommended->row->written != s->current->row->written) {
        plot_changes_add(
            &changes, (struct plot_change){NULL, s->headline, ha_switch_words(d, s)});
    }
    changes.title = title_words(&arena, s, changes.n);
    add_facts(&changes, &facts, HA_LABEL_MIGRATION);
    add_facts(&changes, &facts, HA_LABEL_WHY);
    add_facts(&changes, &facts, HA_LABEL_WARNING);
    plot_changes_add(&changes, (struct plot_change){warning, s->timeout_price, NULL});

    const uint32_t n_needed = changes.n;

    add_facts(&changes, &facts, HA_LABEL_OPTION);
    changes.has_option = changes.n > n_needed;

    const int rc = plot_changes_draw(&changes, deck, err);

    sim_arena_clear(&arena);
    return rc;
}
