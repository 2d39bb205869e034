/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The first screen of `fleet`: the nodes that it takes, the worst loss, and one
 * table. */
#include <string.h>

#include "cli/views/advice_screen.h"
#include "cli/views/fleet_view.h"
#include "models/advice/weakness.h"

#define MOST_ROWS 5

#define TEXT(...) cli_text(s->doc, __VA_ARGS__)

static const struct ha_design *design_of(const struct ha_fleet_case *c)
{
    return &c->part[0].target->design;
}

/* The largest loss that the host has the zones for. */
static enum ha_reserve reserve_of(const struct ha_fleet_case *c)
{
    return c->reserves.n_used_zones > 1 ? HA_RESERVE_ZONE : HA_RESERVE_NODE;
}

static const char *tenants_words(struct cli_screen *s, const struct ha_fleet_case *c,
                                 uint32_t n)
{
    return TEXT("%u %s%s", n, design_of(c)->nouns.tenant, cli_plural(n));
}

static const char *nodes_words(struct cli_screen *s,
                               const struct ha_nodes_needed *needed)
{
    return TEXT("%u node%s%s", needed->n, cli_plural(needed->n),
                needed->usd_month > 0
                    ? TEXT(" (%s a month)", ha_money(needed->usd_month).s)
                    : "");
}

/* ---- above the table ---- */

static void say_answer(struct cli_screen *s, const struct ha_fleet_case *c)
{
    const struct ha_reserves *r = &c->reserves;
    const enum ha_reserve reserve = reserve_of(c);
    const struct ha_nodes_needed *needed = &c->capacity.needed[reserve];
    const char *loss =
        reserve == HA_RESERVE_ZONE && r->has_room[HA_RESERVE_NODE] ? "zone" : "node";
    const char *tenants = tenants_words(s, c, c->n_wanted);
    const uint32_t n_today = design_of(c)->host.n_nodes;

    if (r->has_room[reserve] && ha_reserves_pass(r)) {
        cli_lead(s, CLI_GOOD,
                 TEXT("Today's %u nodes have room to lose a %s", n_today, loss),
                 TEXT(" with %s.", tenants));
        (void)cli_say_more(s, needed->is_enough && needed->n > 0 && needed->n < n_today
                                  ? TEXT("%s would do.", nodes_words(s, needed))
                                  : NULL);
    } else if (r->has_room[reserve]) {
        cli_lead(s, CLI_BAD,
                 TEXT("Today's %u nodes have room for %s, but not all stay up:",
                      n_today, tenants),
                 " more nodes do not help.");
    } else {
        const char *lack =
            r->fits ? TEXT("today's %u nodes have no room to lose a %s", n_today, loss)
                    : TEXT("today's %u nodes hold only %u", n_today, c->n_placed);

        cli_lead(s, CLI_BAD,
                 c->capacity.is_partial
                     ? TEXT("The search for %s was stopped:", tenants)
                 : needed->n == 0
                     ? TEXT("No number of these nodes is enough for %s:", tenants)
                     : TEXT("Take %s for %s:", nodes_words(s, needed), tenants),
                 TEXT(" %s.", lack));
    }
}

/* The loss after which most stay down, then most stop, then most pods find no room. */
static const struct ha_fleet_loss *worst_loss(const struct ha_reserves *r)
{
    const struct ha_fleet_loss *worst = &r->node;

    for (const struct ha_fleet_loss *l = r->zone; l < r->zone + r->n_zones; l++) {
        if (l->n_down != worst->n_down         ? l->n_down > worst->n_down
            : l->n_stopped != worst->n_stopped ? l->n_stopped > worst->n_stopped
                                               : l->n_no_room >= worst->n_no_room) {
            worst = l;
        }
    }
    return worst;
}

static const char *mistake_words(struct cli_screen *s, const struct ha_fleet_case *c)
{
    if (c->reserves.node.n_stopped == 0 && ha_reserves_lack_zones(&c->reserves)) {
        return c->reserves.n_used_zones < 2 ? ": the host has one zone"
                                            : ": a majority needs three zones";
    }
    for (uint32_t k = 0; k < c->n_parts; k++) {
        const struct ha_lint_finding *f = ha_capacity_mistake(c->part[k].target);

        if (f != NULL) {
            return TEXT(
                ": %s%s",
                ha_weakness_words(&s->doc->arena, &c->part[k].target->design, f),
                cli_line_words(s->doc, f->place));
        }
    }
    return "";
}

static void say_loss(struct cli_screen *s, const struct ha_fleet_case *c)
{
    const struct ha_fleet_loss *l = worst_loss(&c->reserves);
    const char *losing =
        TEXT("%s %s %s",
             ha_reserves_pass(&c->reserves)
                 ? "Losing"
                 : TEXT("With %u on today's nodes, losing", c->n_placed),
             l->is_zone ? "zone" : "node", ha_short(l->name, 30).s);

    if (l->n_down + l->n_stopped > 0) {
        cli_sayf(s, CLI_MUST, "%s stops %u of them%s%s.", losing,
                 l->n_down > 0 ? l->n_down : l->n_stopped,
                 l->n_down > 0 ? "" : " for minutes", mistake_words(s, c));
    } else if (c->n_seeds_down > 0) {
        cli_sayf(s, CLI_MUST,
                 "In %u of %u other placements, a loss stops one of them%s.",
                 c->n_seeds_down, c->n_other_seeds, mistake_words(s, c));
    } else if (l->n_no_room > 0) {
        cli_sayf(s, CLI_MUST, "%s stops none, but %u pod%s no room for lack of %s.",
                 losing, l->n_no_room, l->n_no_room == 1 ? " finds" : "s find",
                 l->short_of);
    } else if (c->n_placed > 0) {
        cli_say(s, CLI_MUST, "Losing a node or a zone stops none of them.");
    }
}

/* ---- the table ---- */

static void add_head(struct cli_screen *s, const struct ha_fleet_case *c,
                     const char *first)
{
    cli_screen_row(s, TEXT("  %s", first), CLI_STRONG);
    cli_screen_cell(s, "nodes to fit", CLI_STRONG);
    cli_screen_cell(s, "to lose a node", CLI_STRONG);
    if (reserve_of(c) == HA_RESERVE_ZONE) {
        cli_screen_cell(s, "to lose a zone", CLI_STRONG);
    }
    cli_screen_cell(s, "a month", CLI_STRONG);
    cli_screen_cell(s, "limited by", CLI_STRONG);
}

static void add_row(struct cli_screen *s, const struct ha_fleet_case *c,
                    const char *name, const struct ha_capacity *capacity,
                    bool is_chosen)
{
    const struct ha_nodes_needed *last = &capacity->needed[reserve_of(c)];

    cli_screen_row(s, TEXT("%s %s", is_chosen ? ">" : " ", name),
                   is_chosen ? CLI_STRONG : CLI_PLAIN);
    for (const struct ha_nodes_needed *needed = capacity->needed; needed <= last;
         needed++) {
        cli_screen_cell(s, needed->n > 0 ? cli_whole(s->doc, needed->n) : "never",
                        CLI_PLAIN);
    }
    cli_screen_cell(
        s, last->usd_month > 0 ? TEXT("%s", ha_money(last->usd_month).s) : "unknown",
        CLI_PLAIN);
    cli_screen_cell(s, last->short_of != NULL ? last->short_of : "", CLI_PLAIN);
}

static const char *size_words(struct cli_screen *s, const struct ha_node_sizes *sizes,
                              uint32_t k)
{
    return TEXT("%s cpu, %s", ha_cpu(sizes->size[k].mcpu).s,
                ha_bytes(sizes->size[k].bytes).s);
}

static void add_node_sizes(struct cli_screen *s, const struct ha_fleet_case *c,
                           const struct ha_node_sizes *sizes)
{
    const struct ha_nodes_needed *best = &c->capacity.needed[reserve_of(c)];
    uint32_t cheapest = sizes->n;

    for (uint32_t k = 0; k < sizes->n; k++) {
        const struct ha_nodes_needed *needed = &c->resized[k].needed[reserve_of(c)];

        if (needed->usd_month > 0 && needed->is_enough >= best->is_enough &&
            (best->n == 0 || needed->usd_month < best->usd_month)) {
            best = needed;
            cheapest = k;
        }
    }
    if (cheapest < sizes->n) {
        cli_sayf(s, CLI_MUST, "The cheapest size is %s: %s%s.",
                 size_words(s, sizes, cheapest), nodes_words(s, best),
                 sizes->size[cheapest].usd_month < 0 ? ", at a guessed price" : "");
    } else if (best->usd_month > 0) {
        cli_say(s, CLI_MUST, "Today's size of nodes is the cheapest.");
    }
    add_head(s, c, "size of a node");
    add_row(s, c, "as today", &c->capacity, cheapest == sizes->n);
    for (uint32_t k = 0; k < sizes->n; k++) {
        add_row(s, c, size_words(s, sizes, k), &c->resized[k], k == cheapest);
    }
}

/* Of many numbers, the first, the last and some between. */
static void add_numbers(struct cli_screen *s, const struct cli_fleet_answer *a,
                        const struct ha_fleet_case *c)
{
    const uint32_t n = a->growth != NULL ? a->growth->n_points : a->n;
    const uint32_t most = a->growth != NULL ? MOST_ROWS : CLI_SCREEN_ROWS - 1;
    const uint32_t n_rows = n < most ? n : most;

    add_head(s, c, TEXT("%ss", design_of(c)->nouns.tenant));
    for (uint32_t k = 0; k < n_rows; k++) {
        const uint32_t i = n_rows > 1 ? k * (n - 1) / (n_rows - 1) : 0;
        const struct ha_capacity *capacity =
            a->growth != NULL ? &a->growth->point[i] : &a->c[i].capacity;

        add_row(s, c, cli_whole(s->doc, capacity->n_tenants), capacity,
                n > 1 && capacity->n_tenants == c->n_wanted);
    }
}

/* ---- below it ---- */

static void say_next(struct cli_screen *s, const struct ha_fleet_case *c)
{
    const struct ha_nodes_needed *needed = &c->capacity.needed[reserve_of(c)];
    const char *flags = "";

    for (uint32_t i = 0; i < needed->settings.n; i++) {
        flags = TEXT("%s --set %s", flags, ha_shell_word(needed->settings.item[i]).s);
    }
    if (*flags != '\0' && needed->n > c->fleet.n_nodes) {
        cli_sayf(s, CLI_SHOULD,
                 "To simulate the same load on %u nodes (count is per zone), add%s",
                 needed->n, flags);
    }
    cli_say(s, CLI_MUST, "Downtime, each loss, all assumptions: -v");
}

void cli_fleet_screen(struct cli_document *doc, const struct cli_fleet_answer *a,
                      const struct ha_fleet_case *c, struct ha_notes notes)
{
    struct cli_screen screen = {.doc = doc};
    struct cli_screen *s = &screen;

    if (c->fleet.contradiction != NULL) {
        cli_lead(s, CLI_BAD, "The inputs contradict each other:",
                 TEXT(" %s. Check --running and the usage of the host.",
                      c->fleet.contradiction));
    }
    say_answer(s, c);
    say_loss(s, c);
    if (a->sizes->n > 0) {
        add_node_sizes(s, c, a->sizes);
    } else if (!c->capacity.is_partial) {
        add_numbers(s, a, c);
    }
    s->is_below = true;
    if (a->growth != NULL && a->growth->most_tenants[reserve_of(c)] > 0) {
        cli_sayf(s, CLI_SHOULD, "Today's nodes have room to lose a %s with up to %s.",
                 reserve_of(c) == HA_RESERVE_ZONE ? "zone" : "node",
                 tenants_words(s, c, a->growth->most_tenants[reserve_of(c)]));
    }
    cli_say_warnings(s, design_of(c));
    cli_say(s, CLI_MUST, ha_notes_line(&doc->arena, notes, CLI_SCREEN_WIDTH));
    if (!doc->is_quiet) {
        say_next(s, c);
    }
    cli_screen_end(s);
}
