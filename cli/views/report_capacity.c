/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The nodes that the host needs: the answer on the first page of a report, and its
 * section. */
#include "cli/views/capacity_view.h"
#include "cli/views/report_view.h"

bool cli_report_leads_with_nodes(const struct cli_report_answer *a)
{
    return a->need != NULL &&
           (a->fleet_flags != NULL || a->on_given_host != NULL ||
            ha_host_need_is_unmet(a->need) || a->need->fleet.contradiction != NULL);
}

/* "150 virtual clusters need 45 nodes for room to lose a zone; ..." */
static void add_headline(struct cli_document *doc, const struct cli_report_answer *a)
{
    const struct ha_host_need *need = a->need;
    const struct ha_design *design = need->fleet.kind[0].tenant.design;
    const struct ha_nodes_needed *needed = &need->capacity.needed[need->aim];
    const uint32_t n = design->host.n_tenants;
    const bool is_unmet = ha_host_need_is_unmet(need);

    cli_paragraph(doc, "%s",
                  n > 1 ? cli_text(doc, "%u %ss need", n, design->nouns.tenant)
                        : "The host needs")
        ->role = is_unmet ? CLI_BAD : CLI_STRONG;
    doc->last->is_answer = true;
    if (needed->n == 0) {
        fputs(" other nodes: no number of these gives every pod room.", doc->more);
        return;
    }
    fprintf(doc->more, " %u node%s for room to lose a %s; ", needed->n,
            cli_plural(needed->n), need->aim == HA_RESERVE_ZONE ? "zone" : "node");
    if (a->growth != NULL && a->growth->most_tenants[need->aim] > 0) {
        fprintf(doc->more, "today's %u last until %u.", need->fleet.n_nodes,
                a->growth->most_tenants[need->aim]);
    } else {
        fprintf(doc->more, "there are %u.", need->fleet.n_nodes);
    }
}

static void add_price(struct cli_document *doc, const struct ha_host_need *need)
{
    const struct ha_nodes_needed *needed = &need->capacity.needed[need->aim];
    const double today_usd =
        ha_nodes_usd_month(&need->fleet.kind[0].tenant.design->host);

    if (needed->n > 0 && today_usd > 0) {
        cli_add(doc, " These nodes cost %s a month", ha_money(needed->usd_month).s);
        cli_add(doc, "%s.",
                needed->n != need->fleet.n_nodes
                    ? cli_text(doc, " instead of %s", ha_money(today_usd).s)
                    : "");
    }
}

void cli_report_nodes(struct cli_document *doc, const struct cli_report_answer *a)
{
    const struct ha_host_need *need = a->need;
    const struct ha_fleet *fleet = &need->fleet;
    const struct ha_nodes_needed *needed = &need->capacity.needed[need->aim];

    cli_add_contradiction(doc, fleet);
    add_headline(doc, a);
    add_price(doc, need);
    if (!need->reserves.fits) {
        cli_add(doc, " Only %u fit today, because the host is short of %s.", fleet->n,
                need->reserves.short_of[HA_RESERVE_FIT]);
    }
    if (a->on_given_host != NULL) {
        cli_add(doc, " Downtime and losses below are for a host of %u nodes.",
                a->compared.comparison->target->design.host.n_nodes);
    } else if (!need->reserves.fits) {
        cli_add(doc, " The downtime and cost below are those of one %s that fits.",
                fleet->kind[0].tenant.design->nouns.tenant);
    }
    if (needed->n > 0 && !needed->is_enough) {
        cli_add(doc, " More nodes alone do not keep the %s up.",
                fleet->kind[0].tenant.design->nouns.service);
    }
    if (a->n_advised_nodes > needed->n) {
        cli_add(
            doc, " With the advised steps it takes %u nodes%s.", a->n_advised_nodes,
            needed->n > 0 && needed->usd_month > 0
                ? cli_text(
                      doc, ", for about %s",
                      ha_money(needed->usd_month / needed->n * a->n_advised_nodes).s)
                : "");
    }
}

void cli_report_capacity(struct cli_document *doc, const struct cli_report_answer *a)
{
    const struct ha_host_need *need = a->need;

    if (need == NULL) {
        return;
    }
    const struct ha_nodes_needed *needed = &need->capacity.needed[need->aim];

    cli_heading(doc, "Capacity");
    cli_paragraph(doc, "%s", a->on_given_host != NULL ? "Today: " : "");
    cli_add_zone_verdict(doc, &need->fleet, &need->reserves);
    if (a->growth != NULL) {
        cli_line(doc, "%s", "");
        cli_add_growth_ends(doc, a->growth);
        if (!cli_report_leads_with_nodes(a)) {
            cli_report_add_picture(doc, cli_report_chart(a, "capacity"));
        }
        cli_add_growth_table(doc, a->growth);
    }
    if (a->fleet_flags != NULL) {
        cli_add_node_sizes(doc, &need->capacity, need->resized, &a->fleet_flags->sizes);
    }
    cli_add_nodes_settings(doc, needed, need->fleet.n_nodes);
}
