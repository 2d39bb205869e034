/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The verdict, the worst services, the changes that help most, and then the rest. */
#include "cli/views/audit_view.h"

#include <math.h>
#include <string.h>

#include "models/drills/stops.h"

#define MOST_CHANGES 5 /* on the first screen, as are these */
#define MOST_LISTED  3
#define USUAL_ROWS   10

#define TEXT(...) sim_arena_printf(arena, __VA_ARGS__)

static uint32_t most_of(const struct cli_document *doc, uint32_t usual)
{
    return doc->has_detail ? UINT32_MAX : usual;
}

/* ---- words ---- */

static double stop_frac(const struct ha_audit_row *row, enum ha_survives survives)
{
    return survives == HA_SURVIVES_NONE ? row->shape->node_frac.value
                                        : row->shape->zone_frac.value;
}

/* The service at the end of the needs that this loss stops most often; or NULL. */
static const struct ha_audit_row *weakest_need(const struct ha_audit_row *row)
{
    const enum ha_survives survives = ha_row_survives(row);
    const struct ha_audit_row *weakest = NULL;

    for (const struct ha_audit_row *last = NULL; row != last;) {
        double most = stop_frac(row, survives) / 2;

        last = row;
        for (uint32_t i = 0; i < last->n_needs; i++) {
            const struct ha_audit_row *need = last->need[i];

            if (ha_row_has_figures(need) && stop_frac(need, survives) > most) {
                most = stop_frac(need, survives);
                weakest = row = need;
            }
        }
    }
    return weakest;
}

const char *cli_audit_stop_words(struct sim_arena *arena,
                                 const struct ha_audit_row *row)
{
    const enum ha_survives survives = ha_row_survives(row);

    if (survives == HA_SURVIVES_ZONE) {
        return "no node or zone";
    }
    const double frac = stop_frac(row, survives);
    const struct ha_audit_row *need = weakest_need(row);

    return TEXT("a %s%s%s%s", survives == HA_SURVIVES_NONE ? "node" : "zone",
                frac < 1 ? TEXT(" (%.0f %%)", fmin(fmax(100 * frac, 1), 99)) : "",
                need != NULL ? ", via " : "", need != NULL ? need->name : "");
}

const char *cli_audit_refusal_words(struct sim_arena *arena,
                                    const struct ha_audit_row *row)
{
    const struct sim_err *err = row->refusal;

    if (err == NULL) {
        return "not simulated: the audit was stopped";
    }
    return TEXT("cannot be %s: %s%s",
                row->is_unplaced      ? "placed"
                : row->is_unreachable ? "reached"
                                      : "read",
                err->line > 0 ? TEXT("%s:%d:%d: ", err->file, err->line, err->column)
                              : "",
                err->message);
}

const char *cli_audit_demand_words(struct sim_arena *arena,
                                   const struct ha_audit_row *row)
{
    if (!ha_row_has_figures(row)) {
        return cli_audit_refusal_words(arena, row);
    }
    if (ha_row_misses_today(row) && ha_row_survives(row) >= row->demand.survive) {
        return TEXT("must survive %s, but today %s",
                    ha_survives_words(row->demand.survive), row->today.why);
    }
    if (row->is_unsure && ha_row_judge(row) == HA_SLO_OPEN) {
        return "undecided: the folder is not one deployment";
    }
    if (row->settling != NULL && ha_row_judge(row) == HA_SLO_OPEN) {
        return TEXT(
            "undecided; it is a guess that %s. To settle it, add %s to the command",
            row->guess, row->settling);
    }
    if (ha_row_survives(row) < row->demand.survive) {
        return TEXT("must survive %s, and stops with %s",
                    ha_survives_words(row->demand.survive),
                    cli_audit_stop_words(arena, row));
    }
    const struct sim_estimate met = row->shape->cell.slo_met_share;
    const bool is_open = ha_row_judge(row) == HA_SLO_OPEN;

    return TEXT("%s%s %% of the periods meet %s %% (target %.0f %%)",
                is_open ? "undecided: " : "",
                (is_open ? ha_of_100_interval(met) : ha_of_100(met)).s,
                row->demand.slo.text, 100 * row->demand.slo.sure);
}

static const char *joined(struct sim_arena *arena, struct ha_words words)
{
    const char *text = "";

    for (uint32_t i = 0; i < words.n && i < MOST_LISTED; i++) {
        text = TEXT("%s%s%s", text, i > 0 ? ", " : "", words.word[i]);
    }
    return words.n > MOST_LISTED ? TEXT("%s and %u more", text, words.n - MOST_LISTED)
                                 : text;
}

static const char *today_words(struct sim_arena *arena, const struct ha_today *today)
{
    if (!today->is_known || today->is_down) {
        return today->is_down ? "it is down" : "no pods";
    }
    if (today->nodes.n > 0) {
        struct ha_words names = {0, NULL};

        for (uint32_t i = 0; i < today->nodes.n; i++) {
            ha_words_add(&names, arena,
                         TEXT("%s", ha_node_words(today->nodes.word[i]).s));
        }
        return TEXT("node %s", joined(arena, names));
    }
    return today->zones.n > 0
               ? TEXT("zone %s", joined(arena, (struct ha_words){today->zones.n,
                                                                 today->zones.word}))
               : "nothing";
}

/* ---- the verdict ---- */

struct counts {
    uint32_t n, zone, node, n_unplaced;
    uint32_t n_today, zone_today, node_today, down_today;
    uint32_t n_demands, verdict[HA_SLO_OPEN + 1];
};

static struct counts count(const struct ha_audit *a)
{
    struct counts c = {0};

    for (uint32_t i = 0; i < a->n_rows; i++) {
        const struct ha_audit_row *row = a->row[i];

        if (ha_row_has_figures(row)) {
            c.n++;
            c.zone += ha_row_survives(row) < HA_SURVIVES_ZONE;
            c.node += ha_row_survives(row) < HA_SURVIVES_NODE;
        }
        c.n_unplaced += row->is_unplaced;
        c.n_today += row->today.is_known;
        c.zone_today += row->today.zones.n > 0;
        c.node_today += row->today.nodes.n > 0;
        c.down_today += row->today.is_down;
        c.n_demands += ha_row_has_demand(row);
        c.verdict[ha_row_judge(row)] += ha_row_has_demand(row);
    }
    return c;
}

static void add_verdict(struct cli_document *doc, const struct ha_audit *a)
{
    const struct counts c = count(a);

    cli_paragraph(doc, "%u of %u service%s stop%s with a zone; %u with a node.", c.zone,
                  c.n, cli_plural(c.n), c.zone == 1 || c.n == 1 ? "s" : "", c.node)
        ->role = c.zone > 0 || c.n == 0 ? CLI_BAD : CLI_GOOD;
    doc->last->is_answer = true;
    if (c.n < a->n_rows) {
        cli_add(doc, " %u more could not be judged.", a->n_rows - c.n);
    }
    if (c.n_unplaced > 1 && 2 * c.n_unplaced > a->n_rows) {
        cli_below(doc, "Most workloads find no node. Are these the files of one "
                       "cluster, with all its nodes?");
    }
    if (c.n_today > 0) {
        cli_below(doc,
                  "With the pods where they are today: %u with a zone; %u with a node",
                  c.zone_today, c.node_today);
        cli_add(doc, "%s.",
                c.down_today > 0 ? cli_text(doc, "; %u down now", c.down_today) : "");
    }
    if (c.n_demands > 0) {
        const uint32_t n_open = c.verdict[HA_SLO_OPEN];

        cli_below(doc, "Requirements: %u of %u met, %u missed%s.",
                  c.verdict[HA_SLO_MET], c.n_demands, c.verdict[HA_SLO_MISSED],
                  n_open > 0 ? cli_text(doc, ", %u undecided", n_open) : "")
            ->role = c.verdict[HA_SLO_MET] == c.n_demands ? CLI_GOOD : CLI_BAD;
    }
}

/* ---- tables ---- */

/* The title of a step without the namespace of its row. */
static const char *near_title(struct cli_document *doc, const struct ha_audit_row *row,
                              const struct ha_audit_step *step)
{
    const char *space = cli_text(doc, " %s/", row->space);
    const char *at = strstr(step->title, space);

    return at == NULL ? step->title
                      : cli_text(doc, "%.*s %s", (int)(at - step->title), step->title,
                                 at + strlen(space));
}

static const char *step_words(struct cli_document *doc, const struct ha_audit_row *row)
{
    const struct ha_audit_step *best = ha_row_best_step(row);

    if (best != NULL) {
        const char *title = near_title(doc, row, best);
        const char *fixes = /* a terminal has them in the table of changes */
            doc->is_page || doc->has_detail ? NULL : strstr(title, ", with ");

        return cli_text(doc, "%.*s: saves %s",
                        (int)(fixes != NULL ? (size_t)(fixes - title) : strlen(title)),
                        title, ha_step_time(best->saved_s.value).s);
    }
    for (const struct ha_audit_step *s = row->step; s < row->step + row->n_steps; s++) {
        if (s->state == HA_STEP_BY_HAND ||
            (s->state == HA_STEP_UNTRIED && !row->shape->has_steps)) {
            return cli_text(doc, "%s: %s",
                            s->state == HA_STEP_BY_HAND ? "by hand" : "not tried",
                            near_title(doc, row, s));
        }
    }
    return row->shape->has_steps ? "none found" : "-";
}

static void add_service(struct cli_document *doc, const struct ha_audit_row *row)
{
    const struct sim_estimate down_s = ha_row_downtime_s(row);

    cli_item(doc, "%s%s", row->title, row->is_guest ? " (vCluster)" : "");
    cli_cell(doc, "%s",
             doc->has_detail ? cli_duration_words(doc, down_s) : ha_duration(down_s).s);
    cli_cell(doc, "%s", cli_audit_stop_words(&doc->arena, row));
    cli_cell(doc, "%s", step_words(doc, row));
    if (row->guess != NULL) {
        cli_line(doc, "a guess: %s", row->guess)->role = CLI_QUIET;
    }
    if (row->other != NULL && row->other->cell.state >= HA_CELL_DONE) {
        const struct ha_cell *cell = &row->other->cell;

        cli_add(doc, "; if it %s: %s", row->other_words,
                ha_duration(ha_scaled(cell->unavailability, cell->year_s)).s)
            ->role = CLI_QUIET;
    }
    if (row->unread != NULL) {
        cli_line(doc, "%s", row->unread)->role = CLI_QUIET;
    }
    for (uint32_t i = 0; doc->has_detail && i < row->warnings.n; i++) {
        cli_line(doc, "%s", row->warnings.word[i])->role = CLI_QUIET;
    }
    if (row->shape->cell.is_flagged) {
        cli_line(doc, "its interval is not reliable")->role = CLI_QUIET;
    }
}

static void add_services(struct cli_document *doc, const struct ha_audit *a,
                         uint32_t most)
{
    struct cli_block *table =
        cli_table(doc, "SERVICE", "DOWN A YEAR", "STOPS WITH", "BEST STEP");

    table->column[1].is_right = true;
    table->has_long_texts = true;
    for (uint32_t i = 0; i < a->n_rows && i < most && ha_row_has_figures(a->row[i]);
         i++) {
        add_service(doc, a->row[i]);
    }
}

static void add_changes(struct cli_document *doc, const struct ha_audit *a)
{
    struct cli_block *table =
        cli_table(doc, "FIX FIRST", "SERVICES", "THEY SAVE A YEAR", "A MONTH");

    for (uint32_t k = 1; k < 4; k++) {
        table->column[k].is_right = true;
    }
    for (uint32_t i = 0; i < a->n_changes && i < most_of(doc, MOST_CHANGES); i++) {
        const struct ha_audit_change *c = &a->change[i];
        const struct ha_audit_step *step = c->step;

        cli_item(doc, "%s%s", step->title, c->n_tried == 0 ? ", by hand" : "");
        cli_cell(doc, "%u", c->n_services);
        cli_cell(doc, "%s%s",
                 c->n_tried == 0              ? "up to "
                 : c->n_tried < c->n_services ? "about "
                                              : "",
                 ha_step_time(c->saved_s).s);
        cli_cell(doc, "%s",
                 !step->has_price                       ? "no price"
                 : fabs(step->usd_month) < HA_LEAST_USD ? "free"
                                                        : ha_money(step->usd_month).s);
    }
}

/* Is it worse today than on most placements? */
static bool is_skewed(const struct ha_audit_row *row)
{
    const struct ha_today *t = &row->today;

    return t->is_down || (ha_row_has_figures(row) &&
                          ((t->nodes.n > 0 && row->shape->node_frac.value < 1) ||
                           (t->zones.n > 0 && row->shape->zone_frac.value < 1 &&
                            row->shape->node_frac.value < 1)));
}

/* Such rows come first: the list of the worst services does not have them. */
static bool is_surprise(const struct ha_audit_row *row)
{
    return row->today.is_down ||
           (ha_row_has_figures(row) &&
            ha_row_survives(row) >=
                (row->today.nodes.n > 0 ? HA_SURVIVES_NODE : HA_SURVIVES_ZONE));
}

static void add_today(struct cli_document *doc, const struct ha_audit *a)
{
    uint32_t n = 0;

    cli_table(doc, "PODS TODAY", "STOPS NOW WITH", "IN THE LONG RUN");
    for (uint32_t i = 0; i < 2 * a->n_rows; i++) {
        const struct ha_audit_row *row = a->row[i < a->n_rows ? i : i - a->n_rows];
        const bool is_shown =
            is_surprise(row) == (i < a->n_rows) &&
            (is_skewed(row) || (doc->has_detail && row->today.zones.n > 0));

        if (is_shown && n++ < most_of(doc, MOST_CHANGES)) {
            cli_row(doc, row->title, today_words(&doc->arena, &row->today),
                    ha_row_has_figures(row) ? cli_audit_stop_words(&doc->arena, row)
                                            : "not known");
        }
    }
    if (n > most_of(doc, MOST_CHANGES)) {
        cli_below(doc, "and %u more (-v)", n - MOST_CHANGES)->role = CLI_QUIET;
    }
}

/* The rows that miss a requirement, and then those without figures. */
static void add_faults(struct cli_document *doc, const struct ha_audit *a,
                       bool is_unread)
{
    const uint32_t most = doc->is_page ? UINT32_MAX : most_of(doc, MOST_LISTED);
    uint32_t n = 0;

    cli_table(doc, is_unread ? "NOT JUDGED" : "NOT MET", "WHY")->has_long_texts = true;
    for (uint32_t i = 0; i < a->n_rows; i++) {
        const struct ha_audit_row *row = a->row[i];

        if (ha_row_has_figures(row) != is_unread &&
            (is_unread || ha_row_judge(row) != HA_SLO_MET) && n++ < most) {
            cli_row(doc, row->title, cli_audit_demand_words(&doc->arena, row));
        }
    }
    if (n > most) {
        cli_below(doc, "and %u more (-v)", n - most)->role = CLI_QUIET;
    }
}

/* ---- the rest ---- */

static void add_notes(struct cli_document *doc, const struct ha_audit *a)
{
    const struct ha_cluster *c = &a->cluster;
    const struct ha_host *host = &c->design.host;
    uint32_t n_warned = 0;

    cli_paragraph(doc, "%u workload%s on %u node%s in %u zone%s%s, %s failure rates%s.",
                  c->survey.n_workloads, cli_plural(c->survey.n_workloads),
                  host->n_nodes, cli_plural(host->n_nodes), host->n_zones,
                  cli_plural(host->n_zones),
                  host->is_default ? " (assumed: add your nodes with -f)" : "",
                  c->design.catalog.name,
                  strcmp(c->design.catalog.name, "on-prem") == 0 ? " (--catalog)" : "");
    doc->last->is_quiet = true;
    for (uint32_t i = 0; i < a->n_rows; i++) {
        n_warned += a->row[i]->warnings.n > 0;
    }
    if (n_warned > 0 && !doc->has_detail) {
        cli_add(doc, " -v has warnings about %u service%s.", n_warned,
                cli_plural(n_warned));
    }
    if (c->n_charts > 0) {
        cli_below(doc,
                  "%u object%s charts or clusters, whose workloads count only if "
                  "the input has them.",
                  c->n_charts, c->n_charts == 1 ? " installs" : "s install");
    }
    if (doc->has_detail || doc->is_page) {
        cli_below(
            doc,
            "The services have %u shape%s. Steps were tried for the worst ones "
            "(--top). Dependencies are guessed from addresses; nines show lists "
            "them. The answer covers the infrastructure and roll-outs, not faults "
            "of the programs themselves.",
            a->n_shapes, cli_plural(a->n_shapes));
    }
    if (doc->has_detail && c->n_other_documents > 0) {
        cli_below(doc, "%u documents in folders are no Kubernetes objects.",
                  c->n_other_documents);
    }
}

static void add_next(struct cli_document *doc, const struct cli_audit_answer *v)
{
    const struct ha_audit *a = v->audit;
    const struct ha_audit_row *row = a->row[0];

    if (doc->is_quiet || row->service == NULL) {
        return;
    }
    cli_begin_commands(doc, "Next:");
    cli_add_design_command(doc, "nines run", v->request);
    fputs(" --service ", doc->more);
    cli_put_word(doc->more, row->service);
    cli_cell(doc, "%s",
             a->cluster.unread != NULL
                 ? "its causes and steps, once the whole input can be read"
                 : "its causes, and its steps as a diff");
}

static void add_picture(struct cli_document *doc, const struct plot_picture *picture)
{
    if (doc->is_page && picture->has_finding) {
        cli_figure(doc, "", picture->wide, picture->narrow);
    }
}

static void document(struct cli_document *doc, const void *answer)
{
    const struct cli_audit_answer *v = answer;
    const struct ha_audit *a = v->audit;
    const uint32_t n_shown = a->wishes.n_top > 0 ? a->wishes.n_top : USUAL_ROWS;

    if (v->before != NULL) {
        cli_audit_add_revisions(doc, v);
        if (!doc->is_page && !doc->has_detail) {
            return;
        }
        cli_appendix(doc, "The new revision");
        doc->last->is_folded = true;
    } else if (doc->is_page && v->ranking.has_finding) {
        cli_title(doc, "Audit of %u service%s", a->n_rows, cli_plural(a->n_rows));
    }
    add_verdict(doc, a);
    add_picture(doc, &v->ranking);
    add_services(doc, a, most_of(doc, n_shown));
    add_changes(doc, a);
    add_today(doc, a);
    add_faults(doc, a, false);
    add_faults(doc, a, true);
    add_picture(doc, &v->map);
    add_notes(doc, a);
    add_next(doc, v);
    if (doc->is_page && !doc->has_detail && v->before == NULL && count(a).n > n_shown) {
        cli_appendix(doc, "All services");
        doc->last->is_folded = true;
        add_services(doc, a, UINT32_MAX);
    }
}

const struct cli_view cli_audit_view = {.document = document,
                                        .tree = cli_audit_tree,
                                        .rows = cli_audit_rows,
                                        .tests = cli_audit_tests,
                                        .own = {{"sarif", cli_audit_sarif}}};
