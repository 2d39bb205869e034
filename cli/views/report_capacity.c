/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The nodes that the host needs: the answer on the first page of a report, and its
 * section. */
#include "cli/views/fleet_view.h"
#include "cli/views/report_view.h"
#include "models/advice/words/decision_summary.h"

bool cli_report_leads_with_nodes(const struct cli_report_answer *a)
{
    const struct ha_fleet_case *c = a->nodes != NULL ? a->nodes->focus->fleet : NULL;

    return c != NULL &&
           (a->fleet_flags != NULL || a->on_given_host != NULL ||
            !c->reserves.has_room[ha_capacity_top(&c->capacity)] ||
            ha_capacity_order(&c->capacity)->n > c->capacity.today.n_nodes ||
            c->fleet.contradiction != NULL);
}

static const char *advised_words(struct sim_arena *arena,
                                 const struct cli_report_answer *a)
{
    return a->n_advised_nodes == 0
               ? ""
               : sim_arena_printf(arena,
                                  " With the recommended steps it takes %u nodes.",
                                  a->n_advised_nodes);
}

/* The slides before have ordered the nodes of the current design. */
struct plot_lead cli_report_slide_lead(struct sim_arena *arena,
                                       const struct cli_report_answer *a)
{
    const struct ha_summary *s = a->compared.decision->summary;
    const struct ha_design *design = &s->recommended->row->finding.target->design;
    const uint32_t n_before = s->current->row->finding.target->design.host.n_nodes;
    const char *nodes = sim_arena_printf(arena, ", simulated on %u nodes.%s", n_before,
                                         advised_words(arena, a));

    if (design->host.n_nodes != n_before) {
        nodes = sim_arena_printf(
            arena, ". The recommended design takes %u nodes instead of %u.",
            a->n_advised_nodes > 0 ? a->n_advised_nodes : design->host.n_nodes,
            n_before);
    }
    return (struct plot_lead){sim_arena_printf(arena, "For each %s: %s",
                                               design->nouns.tenant, s->brief_action),
                              .subtitle =
                                  sim_arena_printf(arena, "Each row is one %s%s",
                                                   design->nouns.tenant, nodes),
                              .nodes = a->nodes};
}

void cli_report_nodes(struct cli_document *doc, const struct cli_report_answer *a)
{
    const struct ha_capacity_decision *d = a->nodes;
    const struct ha_fleet_case *c = ha_fleet_largest(d->focus->variant);
    const struct ha_design *design = &d->focus->variant->target->design;

    cli_add_nodes_head(doc, d);
    if (a->on_given_host != NULL) {
        cli_add(doc, " The downtime and failures below are for %u nodes%s.",
                a->compared.comparison->target->design.host.n_nodes,
                a->on_given_host->n_targets > 1
                    ? ", which the largest compared design needs"
                    : "");
    } else if (!c->reserves.fits && !a->is_cluster) {
        cli_add(doc, " The downtime and cost below are those of one %s that fits.",
                design->nouns.tenant);
    }
    cli_add(doc, "%s", advised_words(&doc->arena, a));
}

void cli_report_capacity(struct cli_document *doc, const struct cli_report_answer *a)
{
    const struct ha_capacity_decision *d = a->nodes;

    if (d == NULL) {
        return;
    }
    cli_heading(doc, "Capacity");
    if (!cli_report_leads_with_nodes(a)) {
        cli_add_nodes_head(doc, d);
        cli_report_add_picture(doc, cli_report_chart(a, "capacity"));
    }
    cli_add_nodes(doc, d);
    cli_add_order_details(doc, d);
}
