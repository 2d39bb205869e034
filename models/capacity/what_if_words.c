/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Puts a decision on capacity into words: its headline, and the notes below its table.
 *
 * The headline of a what-if sets the rows against each other, with counts and prices.
 * What today's nodes do, and how to get from them to the chosen row, follows in notes.
 */
#include <ctype.h>
#include <math.h>

#include "models/capacity/capacity_decision.h"
#include "models/text/estimate_text.h"
#include "models/text/printable.h"
#include "sim/check.h"

#define MOST_NAMED                                                                     \
    3 /* rows in a headline; of more, it names the cheapest and the dearest */

#define TEXT(...) sim_arena_printf(arena, __VA_ARGS__)

/* ---- parts of sentences ---- */

/* Returns " (+$420/mo)", or "" if the price stays. */
static const char *change_words(struct sim_arena *arena, double usd)
{
    return fabs(usd) < 0.5
               ? ""
               : TEXT(" (%c%s/mo)", usd > 0 ? '+' : '-', ha_money(fabs(usd)).s);
}

/* The verdict on the nodes of one row, as if it had been asked about alone. */
static struct ha_capacity_words verdict_of(struct sim_arena *arena,
                                           const struct ha_alternative *row)
{
    return row->point != NULL ? ha_growth_words(arena, row->variant->growth)
                              : ha_capacity_words(arena, row->c, "");
}

/* Returns "40 virtual clusters need", or "you need" if the load goes without saying. */
static const char *need_words(struct sim_arena *arena,
                              const struct ha_capacity_decision *d)
{
    const struct ha_capacity *c = d->row->c;
    const char *when =
        d->growth != NULL && d->growth->wish.monthly_frac > 0 ? "in a year, " : "";

    if (c->today.n_wanted < 2 || c->n_tenants != d->row[d->n - 1].c->n_tenants) {
        return TEXT("%syou need", when);
    }
    return TEXT("%s%s need", when, ha_tenants_words(arena, &c->today, c->n_tenants));
}

/* Says what a row's count is for. A drain can need more nodes than a zone outage. */
static const char *purpose_words(struct sim_arena *arena,
                                 const struct ha_capacity_decision *d,
                                 const struct ha_capacity *c, bool is_tolerant)
{
    bool is_drain = false;

    for (uint32_t i = 0; i < c->pools->n; i++) {
        is_drain |= ha_capacity_setting(c, i) == HA_RESERVE_NODE &&
                    c->limit[HA_RESERVE_NODE][i].is_drain;
    }
    return TEXT("to %s %s%s", is_tolerant ? "tolerate" : "have headroom for",
                is_drain ? "a node drain or " : "",
                ha_reserve_failure(arena, &c->today, d->aim));
}

/* Returns "9 nodes ($631/mo) with 3 zones". */
static const char *row_words(struct sim_arena *arena, const struct ha_alternative *row)
{
    return TEXT("%s with %s",
                row->size.n > 0 ? ha_nodes_words(arena, &row->size)
                                : "no number of nodes is enough",
                ha_short(row->name, 48).s);
}

/* Returns the cheapest row, or else the dearest, other than `except`. */
static const struct ha_alternative *extreme_of(const struct ha_capacity_decision *d,
                                               bool is_cheapest,
                                               const struct ha_alternative *except)
{
    const struct ha_alternative *found = NULL;

    for (const struct ha_alternative *row = d->row; row < d->row + d->n; row++) {
        if (row != except &&
            (found == NULL || ha_alternative_is_cheaper(row, found) == is_cheapest)) {
            found = row;
        }
    }
    return found;
}

/* In a cluster without a design, pods that cannot move do not mark the count. */
static bool tolerates(const struct ha_alternative *row)
{
    return row->size.is_tolerant &&
           (row->c->today.n_wanted > 0 || !row->c->today.has_stops);
}

/* ---- the headline ---- */

static struct ha_capacity_words cheapest_words(struct sim_arena *arena,
                                               const struct ha_capacity_decision *d)
{
    const struct ha_alternative *row = d->chosen;
    const bool stays = row == d->focus;
    const struct ha_alternative *rival = stays ? extreme_of(d, true, row) : d->focus;
    const char *objection = ha_capacity_objection(d, rival);
    const char *verb = d->question.varies_type ? "Switch to" : "Use";
    const char *lead = TEXT("%s %s", stays ? "Keep" : verb, row->name);
    const char *need =
        TEXT("%s %s %s", need_words(arena, d), ha_nodes_words(arena, &row->size),
             purpose_words(arena, d, row->c, tolerates(row)));
    const char *other = row_words(arena, rival);

    if (stays && d->order != NULL) {
        lead = TEXT("%s, and add nodes now", lead);
    }
    if (rival->size.n == 0) {
        other = TEXT("; %s", other);
    } else if (ha_alternative_is_cheaper(rival, row) || (!stays && objection != NULL)) {
        other = TEXT("; %s %s", other,
                     objection != NULL ? objection : "would save too little");
    } else {
        other = TEXT(", %s %s", stays ? "and" : "instead of", other);
    }
    return (struct ha_capacity_words){d->focus->lacking == NULL, lead,
                                      TEXT("%s%s.", need, other)};
}

static struct ha_capacity_words counts_words(struct sim_arena *arena,
                                             const struct ha_capacity_decision *d)
{
    const struct ha_alternative *cheapest = extreme_of(d, true, NULL);
    const struct ha_alternative *dearest = extreme_of(d, false, cheapest);
    const char *list = NULL;
    uint32_t least = UINT32_MAX;
    uint32_t most = 0;
    bool is_tolerant = true;

    for (const struct ha_alternative *row = d->row; row < d->row + d->n; row++) {
        if (d->n <= MOST_NAMED || row == cheapest || row == dearest) {
            list = list != NULL ? TEXT("%s; %s", list, row_words(arena, row))
                                : row_words(arena, row);
        }
        if (row->size.n > 0) {
            least = row->size.n < least ? row->size.n : least;
            most = row->size.n > most ? row->size.n : most;
            is_tolerant &= tolerates(row);
        }
    }
    char *lead =
        TEXT("%s %s%s %s", need_words(arena, d),
             least < most ? TEXT("%u to ", least) : "", ha_counted(arena, most, "node"),
             purpose_words(arena, d, dearest->c, is_tolerant));

    *lead = (char)toupper((unsigned char)*lead);
    return (struct ha_capacity_words){d->passes, lead, TEXT("%s.", list)};
}

/* Names the cheapest row that is enough, and says why the largest of the others is
 * not. */
static struct ha_capacity_words enough_words(struct sim_arena *arena,
                                             const struct ha_capacity_decision *d)
{
    const struct ha_alternative *told = d->chosen;

    for (const struct ha_alternative *row = d->row; row < d->row + d->n; row++) {
        if (row->lacking != NULL &&
            (told == d->chosen || !ha_alternative_is_cheaper(row, told))) {
            told = row;
        }
    }
    SIM_CHECK(told != NULL);
    struct ha_capacity_words words = ha_standing_words(
        arena, told->lacking != NULL ? &told->lacking->today : &told->c->today);

    if (d->chosen == NULL) {
        words.lead = TEXT("%s, even with %s", words.lead, told->name);
        return words;
    }
    words.lead = TEXT("You have enough headroom with %s, on %s", d->chosen->name,
                      ha_nodes_words(arena, &d->chosen->size));
    if (told != d->chosen) {
        words.lead = TEXT("%s, but not with %s", words.lead, told->name);
    }
    return words;
}

/* ---- the notes ---- */

static const char *order_words(struct sim_arena *arena,
                               const struct ha_capacity_decision *d)
{
    const struct ha_capacity *today = d->focus->c;
    const char *pools =
        ha_resized_words(arena, today->pools, d->chosen->c, d->order, 0);

    return TEXT("%s from %s %s to %s with %s%s%s.",
                d->growth != NULL ? "For now, move" : "Move", today->today.whose,
                ha_counted(arena, today->today.n_nodes, "node"),
                ha_counted(arena, d->order->n, "node"), d->chosen->name,
                change_words(arena, d->order->usd_month - today->today_usd_month),
                pools != NULL && today->pools->n > 1 ? TEXT(": %s", pools) : "");
}

static const char *saving_words(struct sim_arena *arena,
                                const struct ha_capacity_decision *d)
{
    const struct ha_capacity *c = d->focus->c;

    if (c->pools->n < 2) {
        return TEXT("%s would %s.", ha_nodes_words(arena, d->saving),
                    d->saving->is_tolerant ? "be enough" : "have the headroom too");
    }
    return TEXT(
        "For this load, you could shrink %s%s.",
        ha_resized_words(arena, c->pools, c, d->saving, -1),
        change_words(arena, d->saving->usd_month - ha_capacity_order(c)->usd_month));
}

/* Says when and why the nodes that a row starts with are not enough. */
static const char *lacking_words(struct sim_arena *arena,
                                 const struct ha_alternative *row)
{
    const struct ha_capacity_words words =
        ha_standing_words(arena, &row->lacking->today);
    const char *when = row->is_current && row->point == NULL ? " today" : "";

    if (row->point != NULL && row->lacking > row->point &&
        row->variant->growth->wish.monthly_frac > 0) {
        when = TEXT(" from month %u", (uint32_t)(row->lacking - row->point));
    }
    return TEXT("%s%s%s: %s", words.lead,
                row->variant->is_current
                    ? ""
                    : TEXT(" with %s and no order", row->variant->title),
                when, words.reason);
}

static const char *spot_words(struct sim_arena *arena, struct ha_eviction e)
{
    const char *effect = e.n_pending > 0
                             ? TEXT("%s Pending", ha_counted(arena, e.n_pending, "pod"))
                             : "room for every pod";

    return e.n_nodes == 0 ? NULL
                          : TEXT("An eviction of %s leaves %s.",
                                 e.n_nodes > 1 ? TEXT("all %u spot nodes", e.n_nodes)
                                               : "the spot node",
                                 e.n_pending == UINT32_MAX ? "no node" : effect);
}

/* Adds a note that is about one row, and names the row unless the headline does. */
static void note_row(struct ha_capacity_decision *d, struct sim_arena *arena,
                     const struct ha_alternative *row, const char *label,
                     const char *text)
{
    ha_pool_note(&d->notes, label,
                 text != NULL && d->n > 1 && row != d->chosen
                     ? TEXT("With %s: %s", row->name, text)
                     : text);
}

/* The notes that only a what-if has. */
static void note_rows(struct ha_capacity_decision *d, struct sim_arena *arena)
{
    const struct ha_alternative *lacking = d->focus;
    const struct ha_alternative *evicted = d->chosen != NULL ? d->chosen : d->row;
    bool has_estimate = false;

    for (const struct ha_alternative *row = d->row; row < d->row + d->n; row++) {
        lacking = lacking->lacking == NULL && row->lacking != NULL ? row : lacking;
        if (d->chosen == NULL &&
            row->size.eviction.n_pending >= evicted->size.eviction.n_pending &&
            row->size.eviction.n_nodes > 0) {
            evicted = row;
        }
        has_estimate |= row->size.is_price_estimate && !row->is_current;
    }
    if (d->order != NULL && d->chosen != NULL) {
        ha_pool_note(&d->notes, "Order", order_words(arena, d));
    }
    /* This explains the exit code. */
    if (d->question.ask != HA_ASK_ENOUGH && lacking->lacking != NULL) {
        ha_pool_note(&d->notes, "Headroom", lacking_words(arena, lacking));
    }
    if (d->chosen != NULL && d->chosen->size.is_arm && !d->focus->size.is_arm) {
        ha_pool_note(&d->notes, "Warning", "All images must then be built for ARM.");
    }
    if (d->chosen != NULL && d->chosen->c->today.n_zones < 3 &&
        d->focus->c->today.n_zones >= 3) {
        ha_pool_note(
            &d->notes, "Warning",
            "A quorum, such as etcd's, needs three zones to tolerate a zone outage.");
    }
    note_row(d, arena, evicted, "Spot", spot_words(arena, evicted->size.eviction));
    ha_pool_note(
        &d->notes, "Prices",
        has_estimate
            ? "An estimate is priced by its cores. Give its price as in 16x64Gi=0.77/h."
            : NULL);
}

void ha_capacity_word(struct ha_capacity_decision *d, struct sim_arena *arena)
{
    const struct ha_alternative *row =
        d->chosen != NULL ? d->chosen : extreme_of(d, false, NULL);
    const bool has_growth =
        row->point != NULL && row->point == row->variant->growth->point;
    const struct ha_pool_notes pools =
        ha_pool_notes(arena, row->c, has_growth ? row->variant->growth : NULL);

    if (d->unread != NULL) {
        d->headline =
            (struct ha_capacity_words){false, "Undecided", TEXT("%s.", d->unread)};
    } else if (d->n == 1 || extreme_of(d, true, NULL)->size.n == 0) {
        d->headline = verdict_of(arena, d->focus);
    } else if (d->question.ask == HA_ASK_ENOUGH) {
        d->headline = enough_words(arena, d);
    } else {
        d->headline =
            d->chosen != NULL ? cheapest_words(arena, d) : counts_words(arena, d);
    }
    if (d->n > 1) {
        note_rows(d, arena);
    } else {
        d->outlook = d->growth != NULL ? ha_growth_outlook(arena, d->growth) : NULL;
        ha_pool_note(&d->notes, "Spot",
                     spot_words(arena, row->variant->c->capacity.eviction));
    }
    for (uint32_t i = 0; i < pools.n; i++) {
        note_row(d, arena, row, pools.note[i].label, pools.note[i].text);
    }
    ha_pool_note(&d->notes, "Saving",
                 d->saving != NULL ? saving_words(arena, d) : NULL);
}
