/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The report on a cluster without a design. Its first page has the answer of `nines
 * fleet`, the chart of the nodes, and what happens to today's pods in a failure. */
#include "cli/views/fleet_view.h"
#include "cli/views/report_view.h"

static void add_first_page(struct cli_document *doc, const struct cli_report_answer *a)
{
    const struct ha_capacity_decision *d = a->nodes;
    const struct ha_fleet_case *c = d->focus->variant->c;
    const char *ends =
        d->growth != NULL ? ha_growth_ends_words(&doc->arena, d->growth) : NULL;

    cli_report_nodes(doc, a);
    cli_report_add_picture(doc, cli_report_chart(a, "capacity"));
    cli_paragraph(doc, "Today. ")->role = CLI_STRONG;
    cli_add(doc, "Pods request %s", cli_requested_words(doc, c));
    cli_add_worst_loss(doc, &c->fleet, &c->reserves);
    cli_line(doc, "%s", ends != NULL ? ends : "");
    cli_add_losses(doc, &c->fleet, &c->reserves);
}

static void document(struct cli_document *doc, const void *answer)
{
    const struct cli_report_answer *a = answer;
    const struct ha_fleet_variant *v = a->nodes->focus->variant;

    cli_report_title(doc, a);
    add_first_page(doc, a);
    cli_heading(doc, "Nodes needed");
    cli_add_nodes(doc, a->nodes);
    cli_add_note_list(doc, cli_fleet_notes(&doc->arena, v->c));
    cli_paragraph(doc,
                  "This report has no design, so it judges no downtime and no SLO.");
    cli_add_warnings(doc, &v->target->design);
    cli_report_repeat(doc, a);
}

const struct cli_view cli_cluster_report_view = {.document = document};
