/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The answer of `nines fleet`. For one size: what fits, what one virtual cluster gets,
 * and what losses do, each as a sentence or a small table. For several sizes: a row for
 * each.
 */
#include "cli/views/fleet_view.h"

#include <math.h>

const double cli_fleet_moment_s[] = {1, 10, 60, 600, 1800, 0};

const char *const cli_resource_name[HA_SCHED_N_RESOURCES] = {
    [HA_SCHED_OF_CPU] = "cpu",
    [HA_SCHED_OF_MEMORY] = "memory",
    [HA_SCHED_OF_PODS] = "pods",
    [HA_SCHED_OF_VOLUMES] = "volumes"};

static const char *share_words(struct cli_document *doc,
                               const struct ha_sched_share *share)
{
    return share->all > 0 ? cli_text(doc, "%.0f %%",
                                     100.0 * (double)share->used / (double)share->all)
                          : "-";
}

static const char *downtime_words(struct cli_document *doc,
                                  const struct ha_fleet_part *part)
{
    if (!part->has_result) {
        return "-";
    }
    const struct sim_estimate down =
        ha_downtime_s(&part->result, ha_fleet_service(part)->unavailability);

    return cli_text(doc, "%s (%s)", ha_duration(down).s, ha_duration_interval(down).s);
}

/* ---- several sizes ---- */

/* The zone whose loss leaves most virtual clusters without API, then without room. */
static const struct ha_fleet_loss *worst_zone(const struct ha_fleet_case *c)
{
    const struct ha_fleet_loss *worst = &c->zone[0].loss;

    for (uint32_t z = 1; z < c->n_zones; z++) {
        const struct ha_fleet_loss *l = &c->zone[z].loss;

        if (l->n_down > worst->n_down ||
            (l->n_down == worst->n_down && l->n_no_room > worst->n_no_room)) {
            worst = l;
        }
    }
    return worst;
}

static void add_sizes(struct cli_document *doc, const struct cli_fleet_answer *a)
{
    doc->indent = 2;
    cli_table(doc, "VIRTUAL CLUSTERS", "PLACED", "CPU", "MEMORY",
              "DOWNTIME OF ONE PER YEAR (95 %)", "DOWN", "PODS WITHOUT ROOM",
              "LAST POD PLACED");
    for (const struct ha_fleet_case *c = a->c; c < a->c + a->n; c++) {
        const struct ha_fleet_loss *zone = worst_zone(c);

        cli_row(doc, cli_whole(doc, c->n_wanted), cli_whole(doc, c->n_placed),
                share_words(doc, &c->share[0]), share_words(doc, &c->share[1]),
                downtime_words(doc, &c->part[0]), cli_whole(doc, zone->n_down),
                cli_whole(doc, zone->n_no_room),
                zone->n_moved > 0 ? ha_length_of_time(zone->last_s).s : "-");
    }
    cli_paragraph(doc, "The last three columns: while the worst zone is lost.");
    for (const struct ha_fleet_case *c = a->c; c < a->c + a->n; c++) {
        if (c->node.n_no_room > 0) {
            cli_below(doc,
                      "With %u, the loss of node %s leaves %u pod%s without room: the "
                      "others are short of %s.",
                      c->n_wanted, c->node.name, c->node.n_no_room,
                      cli_plural(c->node.n_no_room), c->node.short_of);
        }
    }
}

/* ---- one size ---- */

static void add_part(struct cli_document *doc, const struct ha_fleet_case *c,
                     const struct ha_fleet_part *part)
{
    const struct ha_room *room = &part->room;

    cli_below(doc, "%u virtual cluster%s like %s: ", part->n_wanted,
              cli_plural(part->n_wanted), part->target->name);
    if (part->short_of != NULL) {
        cli_add(doc, "only %u fit%s. Then the host is short of %s.", part->n_placed,
                part->n_placed == 1 ? "s" : "", part->short_of);
        cli_line(doc, "  %s", part->message);
        if (c->n_parts == 1 && part->n_placed > 0) { /* from those that fit now */
            cli_line(doc, "  All %u need about %.0f nodes like these, instead of %u.",
                     part->n_wanted,
                     ceil((double)part->n_wanted / part->n_placed * c->fleet.n_nodes),
                     c->fleet.n_nodes);
        }
    } else if (room->n == 0) {
        cli_add(doc, "all fit, but no more: the host is short of %s.", room->short_of);
    } else {
        cli_add(doc, "all fit. %u more would%s%s.", room->n,
                *room->pod != '\0' ? "; then the host is short of " : "",
                room->short_of);
    }
}

static void add_requested(struct cli_document *doc, const struct ha_fleet_case *c)
{
    cli_below(doc, "Requested on %u node%s in %u zone%s:", c->fleet.n_nodes,
              cli_plural(c->fleet.n_nodes), c->n_zones, cli_plural(c->n_zones));
    for (int r = 0; r < HA_SCHED_N_RESOURCES; r++) {
        if (c->share[r].all > 0) {
            cli_add(doc, "%s %s of %s", r == 0 ? "" : ",",
                    share_words(doc, &c->share[r]), cli_resource_name[r]);
        }
    }
    cli_add(doc, ".");
}

static void add_one(struct cli_document *doc, const struct ha_fleet_case *c)
{
    static const char *const reach[HA_N_REACHES] = {
        [HA_REACH_ALL] = "with all others",
        [HA_REACH_ZONE] = "with others in a zone",
        [HA_REACH_NODE] = "with others on a node",
        [HA_REACH_ONE] = "alone"};
    const struct ha_fleet_part *end = c->part + c->n_parts;

    cli_table(doc, "ONE VIRTUAL CLUSTER");
    for (const struct ha_fleet_part *p = c->part; p < end; p++) {
        cli_cell(doc, "%s", p->target->name);
    }
    cli_row(doc, "availability");
    for (const struct ha_fleet_part *p = c->part; p < end; p++) {
        cli_cell(doc, "%s",
                 p->has_result
                     ? ha_availability(ha_fleet_service(p)->unavailability.value).s
                     : "-");
    }
    cli_row(doc, "downtime per year (95 %)");
    for (const struct ha_fleet_part *p = c->part; p < end; p++) {
        cli_cell(doc, "%s", downtime_words(doc, p));
    }
    for (int r = 0; r < HA_N_REACHES; r++) {
        cli_item(doc, "  down %s", reach[r]);
        for (const struct ha_fleet_part *p = c->part; p < end; p++) {
            cli_cell(doc, "%s", p->has_result ? ha_about(p->reach_s[r], 2).s : "-");
        }
    }
}

static void add_loss(struct cli_document *doc, const struct ha_fleet_loss *l)
{
    const char *moved = l->is_evicted ? "0" : "0: no eviction";

    if (l->n_moved > 0) {
        moved = cli_text(doc, "%u, the last after %s", l->n_moved,
                         ha_length_of_time(l->last_s).s);
    }
    cli_row(doc, cli_text(doc, "%s %s", l->is_zone ? "zone" : "worst node:", l->name),
            cli_whole(doc, l->n_hit), cli_whole(doc, l->n_stopped),
            cli_whole(doc, l->n_down), moved, cli_whole(doc, l->n_no_room),
            cli_whole(doc, l->n_waiting + l->n_refused));
}

static void add_losses(struct cli_document *doc, const struct ha_fleet_case *c)
{
    const struct ha_fleet_loss *full = &c->node; /* the first that leaves no room */

    cli_table(doc, "LOST", "HIT", "API STOPS", "STAYS DOWN", "PODS PLACED AGAIN",
              "WITHOUT ROOM", "WAIT");
    add_loss(doc, &c->node);
    for (uint32_t z = 0; z < c->n_zones; z++) {
        add_loss(doc, &c->zone[z].loss);
        full = full->message == NULL ? &c->zone[z].loss : full;
    }
    if (full->message != NULL) {
        cli_paragraph(doc, "Without room: the other nodes are short of %s.",
                      full->short_of);
        cli_line(doc, "%s", full->message);
    }
    cli_table(doc, "API DOWN AFTER");
    for (const double *at_s = cli_fleet_moment_s; *at_s > 0; at_s++) {
        cli_cell(doc, "%s", ha_length_of_time(*at_s).s);
    }
    for (uint32_t z = 0; z < c->n_zones; z++) {
        cli_item(doc, "the loss of zone %s", c->zone[z].loss.name);
        for (const double *at_s = cli_fleet_moment_s; *at_s > 0; at_s++) {
            cli_cell(doc, "%.0f", ha_fleet_down_at(&c->zone[z], *at_s));
        }
    }
}

static void document(struct cli_document *doc, const void *answer)
{
    const struct cli_fleet_answer *a = answer;
    const struct ha_fleet_case *c = a->c;

    for (uint32_t k = 0; a->n == 1 && k < c->n_parts; k++) {
        add_part(doc, c, &c->part[k]);
    }
    if (a->n == 1) {
        add_requested(doc, c);
    }
    for (uint32_t k = 0; a->n > 0 && k < c->n_parts; k++) {
        cli_add_notes(doc, &c->part[k].target->design);
    }
    if (a->n > 1) {
        add_sizes(doc, a);
    } else if (a->n == 1 && c->n_placed > 0) {
        doc->indent = 2;
        add_one(doc, c);
        add_losses(doc, c);
    }
}

const struct cli_view cli_fleet_view = {
    .document = document, .tree = cli_fleet_json, .rows = cli_fleet_rows};
